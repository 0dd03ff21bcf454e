//! Shows parsed Markdown as HTML elements.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::goal::link;
use super::on;
use crate::lab::Anomaly;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::side_by_side;
use crate::ui::widgets::terms::Terms;
use ringscope_course::lessons::formula::mathml;
use ringscope_course::lessons::prose::{self, Passage, RingPlace, Span};
use ringscope_course::lessons::{LessonProgress, Shown};
use ringscope_page::text;
use ringscope_page::views::side_by_side::PROTOCOLS_LINK;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTemplateElement};

/// How a text shows its references to events and to places on the ring.
pub struct Marks<'a> {
    /// Shows an event, by its number.
    pub event: &'a dyn Fn(usize) -> Html,
    /// Shows words that refer to a place on the ring.
    pub spot: &'a dyn Fn(&RingPlace, Html) -> Html,
    /// Shows words that open the search for an anomaly.
    pub search: &'a dyn Fn(Anomaly, Html) -> Html,
    /// Shows words that open Dynamo beside DynamoDB.
    pub protocols: &'a dyn Fn(Html) -> Html,
    /// None where a term could not be clicked, as in a link or an answer.
    pub terms: Option<&'a Terms>,
}

/// Omits events, and shows references to the ring and searches as plain words.
const PLAIN: Marks<'_> = Marks {
    event: &|_| Html::default(),
    spot: &|_, words| words,
    search: &|_, words| words,
    protocols: &|words| words,
    terms: None,
};

/// Shows a text without references to events.
pub fn words(spans: &[Span]) -> Html {
    marked(spans, &PLAIN)
}

/// Like [`words`], with the terms of the glossary marked.
pub fn with_terms(spans: &[Span], terms: &Terms) -> Html {
    marked(spans, &Marks { terms: Some(terms), ..PLAIN })
}

/// Shows a text; `event` shows an event by its number.
pub fn with_events(spans: &[Span], event: &dyn Fn(usize) -> Html, terms: Option<&Terms>) -> Html {
    marked(spans, &Marks { event, terms, ..PLAIN })
}

fn marked(spans: &[Span], marks: &Marks<'_>) -> Html {
    let label = |words: &[Span]| marked(words, &Marks { terms: None, ..*marks });
    let to_html = |span: &Span| match span {
        Span::Text(text) => plain(text, marks.terms),
        Span::Term { name, words } => {
            marks.terms.map_or_else(|| label(words), |it| it.named(name, label(words)))
        }
        Span::Code(code) => html! { <code translate="no">{ code.clone() }</code> },
        Span::Emphasis(inner) => html! { <em>{ marked(inner, marks) }</em> },
        Span::Strong(inner) => html! { <strong>{ marked(inner, marks) }</strong> },
        Span::Link { to, words } if to == PROTOCOLS_LINK => (marks.protocols)(label(words)),
        Span::Link { to, words } => html! {
            <a href={to.clone()} target="_blank" rel="noopener noreferrer">{ label(words) }</a>
        },
        Span::Event(number) => (marks.event)(*number),
        Span::Spot { of, words } => (marks.spot)(of, label(words)),
        Span::Search { anomaly, words } => (marks.search)(*anomaly, label(words)),
        Span::Image { address, description } => html! {
            <img referrerpolicy="no-referrer" src={address.clone()} alt={description.clone()} />
        },
        Span::Formula { latex, is_block } => {
            html! { <Formula latex={latex.clone()} is_block={*is_block} /> }
        }
        Span::LineBreak => html! { <br /> },
        Span::Nested(passage) => marked_passages(std::slice::from_ref(passage), marks),
    };
    spans.iter().map(to_html).collect()
}

/// Shows text in which no line ends inside a setting such as "R = 1".
fn plain(text: &str, terms: Option<&Terms>) -> Html {
    let piece = |text: &str| terms.map_or_else(|| text.to_owned().into(), |it| it.find_in(text));
    let (mut pieces, mut end) = (Vec::new(), 0);
    for (at, bytes) in text.as_bytes().windows(5).enumerate() {
        if matches!(bytes, [b'N' | b'R' | b'W', b' ', b'=', b' ', b'0'..=b'9']) {
            pieces.push(piece(&text[end..at]));
            end = at + bytes.len();
            pieces.push(html! { <span class="unbroken">{ piece(&text[at..end]) }</span> });
        }
    }
    pieces.into_iter().chain([piece(&text[end..])]).collect()
}

/// Shows prose without links to the cluster.
pub fn passages(passages: &[Passage]) -> Html {
    marked_passages(passages, &PLAIN)
}

/// The same for a text that was not parsed yet, with its terms.
pub fn markdown(text: &str, driver: &Handle) -> Html {
    let passages = prose::passages(text, &[]);
    marked_passages(&passages, &Marks { terms: Some(&Terms::new(driver)), ..PLAIN })
}

/// Shows prose of the open lesson. Events that have happened are links to their time, references to
/// the ring show the place when clicked, and searches open the tab Find.
pub fn live_passages(
    passages: &[Passage],
    open: &LessonProgress,
    terms: &Terms,
    driver: &Handle,
) -> Html {
    let event = |number: usize| {
        let (goal, at) = open.sheet.events[number];
        match &open.goals[goal] {
            Shown::Reached(points) => link(open, points, at, driver),
            _ => html! { <span title={text!("This has not happened yet.")}>{ "…" }</span> },
        }
    };
    let spot = |spot: &RingPlace, words: Html| {
        let spot = spot.clone();
        let onclick = on(driver, move |it| it.show_spot(&spot));
        html! { <button type="button" class="link spot" title={text!("Show on the ring")} {onclick}>{ words }</button> }
    };
    let search = |anomaly: Anomaly, words: Html| {
        let onclick = on(driver, move |it| it.search_own_cluster(anomaly));
        html! { <button type="button" class="link" {onclick}>{ words }</button> }
    };
    let protocols = |words: Html| html! { <side_by_side::Link {words} /> };
    marked_passages(
        passages,
        &Marks {
            event: &event,
            spot: &spot,
            search: &search,
            protocols: &protocols,
            terms: Some(terms),
        },
    )
}

fn marked_passages(passages: &[Passage], marks: &Marks<'_>) -> Html {
    let items = |items: &[Vec<Span>]| -> Html {
        items.iter().map(|item| html! { <li>{ marked(item, marks) }</li> }).collect()
    };
    let to_html = |passage: &Passage| match passage {
        Passage::Paragraph(spans) => html! { <p>{ marked(spans, marks) }</p> },
        Passage::List { is_numbered: true, items: all } => html! { <ol>{ items(all) }</ol> },
        Passage::List { items: all, .. } => html! { <ul>{ items(all) }</ul> },
        Passage::ListFrom { first, items: all } => {
            html! { <ol start={first.to_string()}>{ items(all) }</ol> }
        }
        // The title of a lesson is the third level of the page.
        Passage::Heading { level, words } => {
            html! { <@{format!("h{}", (level + 2).clamp(4, 6))}>{ marked(words, marks) }</@> }
        }
        Passage::Quote(inner) => html! { <blockquote>{ marked(inner, marks) }</blockquote> },
        Passage::Code(code) => {
            html! { <pre translate="no" class="listing" tabindex="0">{ code.clone() }</pre> }
        }
        Passage::Table { columns, rows } => table(columns, rows, marks),
        Passage::Rule => html! { <hr /> },
    };
    passages.iter().map(to_html).collect()
}

fn table(columns: &[&'static str], rows: &[Vec<Vec<Span>>], marks: &Marks<'_>) -> Html {
    let rows = rows.iter().enumerate().map(|(at, cells)| {
        let tag = if at == 0 { "th" } else { "td" };
        let cells = cells
            .iter()
            .zip(columns)
            .map(|(cell, side)| html! { <@{tag} data-side={*side}>{ marked(cell, marks) }</@> });
        html! { <tr>{ for cells }</tr> }
    });
    html! { <div class="prose-table" tabindex="0"><table><tbody>{ for rows }</tbody></table></div> }
}

part!(TYPESET: fn(&str, bool) -> Option<Element> = typeset, in formulas);

const MATHML: &str = "http://www.w3.org/1998/Math/MathML";

/// A formula in a lesson. Until the converter has loaded, and if that refuses it, its source is shown.
#[autoprops]
#[component]
fn Formula(latex: &String, is_block: bool) -> Html {
    let math = use_state(|| None::<Element>);
    let setter = math.setter();
    use_effect_with((latex.clone(), is_block), move |formula| {
        let (latex, is_block) = formula.clone();
        wasm_bindgen_futures::spawn_local(async move {
            setter.set(TYPESET.load().await.ok().and_then(|typeset| typeset(&latex, is_block)));
        });
    });
    match &*math {
        Some(math) => Html::VRef(math.clone().into()),
        None => html! { <code translate="no">{ latex.clone() }</code> },
    }
}

/// The converter's markup is not trusted either: it is parsed where nothing runs, and then checked.
fn typeset(latex: &str, is_block: bool) -> Option<Element> {
    let template: HtmlTemplateElement =
        platform::document().create_element("template").ok()?.unchecked_into();
    template.set_inner_html(&mathml(latex, is_block)?);
    template.content().first_element_child().filter(is_only_math)
}

fn is_only_math(element: &Element) -> bool {
    let is_active = |name: String| name.starts_with("on") || name.ends_with("href");
    let mut children =
        std::iter::successors(element.first_element_child(), Element::next_element_sibling);
    element.namespace_uri().as_deref() == Some(MATHML)
        && !element.get_attribute_names().iter().filter_map(|name| name.as_string()).any(is_active)
        && children.all(|child| is_only_math(&child))
}
