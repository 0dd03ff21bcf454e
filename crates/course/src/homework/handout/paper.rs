//! An exam as one HTML file for printing: the questions of all variants, and then their answers.

use super::{Stock, Variant, Weighted, drawing, variants, written};
use crate::practice::{Choice, Exercise, Input, Part, Reply};
use ringscope_engine::base::{Result, joined};
use ringscope_page::drawing::element::Element;
use ringscope_page::drawing::palette;
use ringscope_page::text;

/// # Errors
/// If the assignment has no exercises, or the variants are too many.
pub fn paper(stock: &Stock, count: usize) -> Result<String> {
    let (variants, title) = (variants(stock, count)?, &stock.title);
    let mut body = Element::new("body");
    for has_answers in [false, true] {
        for variant @ Variant { name, .. } in &variants {
            let heading = match (has_answers, count) {
                (false, 1) => title.clone(),
                (true, 1) => text!("{title} · Answers", title),
                (false, _) => text!("{title} · Variant {name}", title, name),
                (true, _) => text!("{title} · Answers to variant {name}", title, name),
            };
            body.children.push(sheet(&heading, variant, has_answers));
        }
    }
    let [title, body] = [tag("title", title), body].map(|it| written(&it, &palette::in_black));
    Ok(format!(
        "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n{title}<style>\n{}</style>\n{body}</html>\n",
        text::language(),
        include_str!("paper.css")
    ))
}

fn tag(name: &'static str, text: &str) -> Element {
    Element::new(name).with_text(text)
}

fn parent(name: &'static str, children: impl IntoIterator<Item = Element>) -> Element {
    children.into_iter().fold(Element::new(name), Element::child)
}

fn points(count: usize) -> String {
    if count == 1 { text!("1 point").into() } else { text!("{count} points", count) }
}

/// It is a table, because browsers repeat the head of a table on each of its pages.
fn sheet(heading: &str, Variant { exercises, .. }: &Variant, has_answers: bool) -> Element {
    let total = points(exercises.iter().map(|it| it.worth).sum());
    let beside = match has_answers {
        true => tag("span", text!("The cells of a table earn equal shares.")),
        false => tag("span", text!("Name:")).class("name"),
    };
    let row = |content| parent("tr", [parent("td", [content])]);
    let head = row(parent("header", [tag("h1", heading), tag("i", &total), beside]));
    let rows = (1..).zip(exercises).map(|(number, it)| row(section(number, it, has_answers)));
    let sheet = parent("table", [parent("thead", [head]), parent("tbody", rows)]);
    sheet.class(if has_answers { "sheet answers" } else { "sheet" }).set("role", "presentation")
}

fn section(number: usize, Weighted { exercise, worth }: &Weighted, has_answers: bool) -> Element {
    let question = [
        tag("b", &format!("{number}.")),
        tag("span", &exercise.question()),
        tag("i", &format!("({})", points(*worth))),
    ];
    let beside = parent("div", [drawing(exercise, None), table(exercise, has_answers)]);
    parent("section", [parent("p", question), beside])
}

/// Parts with one label share a row.
fn table(exercise: &Exercise, has_answers: bool) -> Element {
    let (parts, places) = (&exercise.parts, Vec::from_iter(0..exercise.parts.len()));
    let rows = || places.chunk_by(|one, next| parts[*one].label == parts[*next].label);
    let details = rows().next().filter(|it| it.len() > 1).map(|first| {
        parent(
            "tr",
            [""].into_iter()
                .chain(first.iter().map(|at| parts[*at].detail))
                .map(|it| tag("th", it)),
        )
    });
    let cell = |at: &usize| match has_answers {
        true => with_other_answers(cell(&parts[*at], &parts[*at].key), exercise, *at),
        false => cell(&parts[*at], &Reply::Missing),
    };
    let row = |own: &[usize]| {
        let cells = own.iter().map(cell);
        parent("tr", [tag("th", &parts[own[0]].label)].into_iter().chain(cells))
    };
    parent("table", details.into_iter().chain(rows().map(row)))
}

/// Names the options of a single choice that are right although they are not its key.
fn with_other_answers(cell: Element, exercise: &Exercise, at: usize) -> Element {
    let part = &exercise.parts[at];
    let Input::Choice(Choice { options, count: Some(1), .. }) = &part.input else { return cell };
    let replies = (0..options.len()).map(|option| Reply::Chosen(vec![option]));
    let others = replies.filter(|reply| *reply != part.key && exercise.is_right(at, reply));
    match joined(others.map(|reply| part.written(&reply)), ", ") {
        others if others.is_empty() => cell,
        others => cell.child(tag("small", &text!("Also right: {others}", others))),
    }
}

/// Returns a blank to write in, or boxes to mark.
fn cell(part: &Part, reply: &Reply) -> Element {
    let Input::Choice(Choice { options, count, none }) = &part.input else {
        return tag("td", &part.written(reply));
    };
    let is_list = count.is_some_and(|it| it > 1);
    if is_list && none.is_none() {
        return tag("td", &part.written(reply));
    }
    let option = |sign: Option<String>, label: &str| {
        parent("label", [tag("b", &sign.unwrap_or_default()), tag("span", label)])
    };
    let boxes = options.iter().enumerate().map(|(at, label)| {
        let place = reply.chosen().iter().position(|it| *it == at);
        option(place.map(|it| if is_list { (it + 1).to_string() } else { "✕".into() }), label)
    });
    let none = none.map(|it| option((*reply == Reply::Chosen(Vec::new())).then(|| "✕".into()), it));
    let hint = match reply {
        _ if !is_list => None,
        Reply::Missing => Some(text!("Number the operations, or mark the last box.")),
        _ => (!reply.chosen().is_empty()).then(|| text!("If another order fits, it is right too.")),
    };
    let cell = parent("td", boxes.chain(none).chain(hint.map(|it| tag("small", it))));
    cell.class(if is_list { "boxes list" } else { "boxes" })
}
