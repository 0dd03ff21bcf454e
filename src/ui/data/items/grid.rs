//! A grid of items that scrolls. Only the rows near the view are in the document.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::storage::ItemKey;
use crate::ui::platform;
use ringscope_page::data::items::{Column, Grid, MOST_COLUMNS, Note, Row, RowReplica};
use ringscope_page::drawing::palette;
use ringscope_page::given_ring::RingNames;
use ringscope_page::text;

/// The height of a row in CSS pixels, as in `www/style/grid.css`.
const ROW_PX: i32 = 26;
/// The least part of a column that is worth showing, and the part that has no text, in CSS pixels.
const SLIVER_PX: f64 = 64.0;
const CELL_PADDING_PX: f64 = 6.0;
/// At most this many replicas of an item are drawn.
const MAX_REPLICAS: usize = 5;

/// Returns the reference for the element around a grid, and the number of rows that fit below its header.
#[hook]
pub fn use_room(has_grid: bool) -> (NodeRef, usize) {
    let (room, rows) = (use_node_ref(), use_state_eq(|| 1usize));
    let (element, setter) = (room.clone(), rows.setter());
    use_effect_with(has_grid, move |_| {
        let measured = element.clone();
        let watcher = platform::on_resize(&element, move || {
            let height = measured.cast::<Element>().map_or(0, |it| it.client_height());
            // A hidden tab has no height.
            if let fitting @ 2.. = height / ROW_PX {
                setter.set(fitting as usize - 1);
            }
        });
        move || drop(watcher)
    });
    (room, *rows)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: &'static str,
    pub grid: Rc<Grid>,
    pub names: Rc<RingNames>,
    pub focus: Option<ItemKey>,
    /// The text in place of rows.
    pub nothing: &'static str,
    /// Gets the first row in view.
    pub on_scroll: Callback<usize>,
    /// Gets the place of a column to fold or unfold.
    pub on_toggle: Callback<usize>,
    pub on_edit: Callback<ItemKey>,
    pub on_inspect: Callback<ItemKey>,
}

#[component]
pub fn ItemGrid(props: &Props) -> Html {
    let (Props { id, grid, .. }, element) = (props, use_node_ref());
    let _names = props.names.apply();
    let (scroller, top) = (element.clone(), grid.top as i32);
    use_effect_with(grid.moves, move |_| {
        let watcher = scroller.cast().and_then(|it| scroll_when_shown(it, top));
        move || drop(watcher)
    });
    use_effect_with((grid.columns.clone(), element.clone()), |(_, element)| {
        let watchers = element.cast().map(|grid| keep_sliver_covered(&grid));
        move || drop(watchers)
    });
    let on_scroll = props.on_scroll.clone();
    let onscroll = move |event: Event| {
        event.target_dyn_into().and_then(|it| cover_sliver(&it));
        let now = event.target_dyn_into::<Element>().map(|it| it.scroll_top().max(0) / ROW_PX);
        now.filter(|now| *now != top).into_iter().for_each(|now| on_scroll.emit(now as usize));
    };
    let marked = grid.rows.iter().position(|row| Some(&row.key) == props.focus.as_ref());
    let tab_stop =
        marked.unwrap_or((grid.top - grid.first.min(grid.top)).min(grid.rows.len().max(1) - 1));
    let one = |(at, it): (usize, &Row)| {
        row(props, it, grid.first + at, marked == Some(at), tab_stop == at)
    };
    let pixels = |rows: usize| rows * ROW_PX as usize;
    // The height does not depend on the drawn rows. If it shrank while they are replaced, the browser
    // would scroll back.
    let (above, height) = (grid.first, pixels(grid.total + 1));
    html! {
        <div id={*id} class="item-grid" ref={element} {onscroll} onkeydown={keys(id, grid.total)}>
            <div style={format!("min-block-size:{height}px")}>
                <table aria-label={text!("Items")} aria-rowcount={(grid.total + 1).to_string()}>
                    { head(props) }
                    <tbody aria-hidden="true"><tr style={format!("block-size:{}px", pixels(above))} /></tbody>
                    <tbody>{ for grid.rows.iter().enumerate().map(one) }</tbody>
                </table>
                if grid.total == 0 { <p class="hint">{ props.nothing }</p> }
            </div>
        </div>
    }
}

/// The column of the replicas grows with a note such as "deleted". Each observer also calls back at its start.
fn keep_sliver_covered(grid: &Element) -> [Option<platform::Watcher>; 2] {
    [Some(grid.clone()), replicas_title(grid)].map(|watched| {
        let grid = grid.clone();
        platform::watch_size(&watched?, move || _ = cover_sliver(&grid))
    })
}

fn replicas_title(grid: &Element) -> Option<Element> {
    grid.query_selector("thead .item-replicas").ok()?
}

/// The replicas stay in view, and so cover a part of some column. If only a sliver of that would be left,
/// they cover all of it: see `www/style/grid.css`.
fn cover_sliver(grid: &Element) -> Option<()> {
    let edge = replicas_title(grid)?.get_bounding_client_rect().left();
    let titles = grid.query_selector_all("thead th[lang]").ok()?;
    let titles = (0..titles.length()).filter_map(|at| titles.item(at)?.dyn_into::<Element>().ok());
    let cut = titles
        .map(|it| it.get_bounding_client_rect())
        .find(|it| it.right() > edge + CELL_PADDING_PX);
    let left = cut.map(|it| edge - it.left()).filter(|left| (0.0..SLIVER_PX).contains(left));
    grid.set_attribute("style", &format!("--sliver:{}px", left.unwrap_or(0.0) as u32)).ok()
}

/// Scrolls to a row. A hidden grid, such as one behind the form for a new table, cannot scroll. It then
/// does so when it is shown, unless the result has been dropped.
fn scroll_when_shown(grid: Element, top: i32) -> Option<platform::Watcher> {
    let (watched, is_due) = (grid.clone(), Cell::new(true));
    let scroll = move || {
        if grid.client_height() > 0 && is_due.take() {
            grid.set_scroll_top(top * ROW_PX + grid.scroll_top() % ROW_PX);
        }
    };
    scroll();
    platform::watch_size(&watched, scroll)
}

fn head(Props { grid, on_toggle, .. }: &Props) -> Html {
    let width = |characters: usize| format!("--width:{characters}");
    let key = |(name, characters): &(String, usize)| {
        html! { <th scope="col" lang="" translate="no" class="is-key" style={width(*characters)}>{ name }</th> }
    };
    let other = |(at, column): (usize, &Column)| {
        let (title, is_open) = (column.path.title(), column.is_unfolded);
        html! {
            <th scope="col" lang="" translate="no" style={width(column.width)}>
                if column.has_parts {
                    <button type="button" class="link" aria-expanded={is_open.to_string()}
                        onclick={on_toggle.reform(move |_| at)}>{ title }</button>
                } else {
                    { title }
                }
            </th>
        }
    };
    let is_cut = grid.columns.others.len() >= MOST_COLUMNS;
    html! {
        <thead>
            <tr aria-rowindex="1">
                { for grid.columns.keys.iter().map(key) }
                { for grid.columns.others.iter().enumerate().map(other) }
                <td class="rest">if is_cut { { text::for_pointer(text!("Click a row for its other attributes")) } }</td>
                <th scope="col" class="item-replicas">{ text!("replicas") }</th>
            </tr>
        </thead>
    }
}

/// Together the rows are one tab stop for their keys, and one for their replicas.
fn row(props: &Props, row: &Row, place: usize, is_marked: bool, is_tab_stop: bool) -> Html {
    let with_key = |callback: &Callback<ItemKey>| {
        let key = row.key.clone();
        callback.reform(move |event: MouseEvent| {
            event.stop_propagation();
            key.clone()
        })
    };
    let is_gone = matches!(row.note, Some(Note::Deleted | Note::Expired));
    let tabindex = if is_tab_stop { "0" } else { "-1" };
    let mut key = row.key_parts().into_iter();
    html! {
        <tr key={row.key.key().to_string()} class={is_gone.then_some("is-gone")} aria-rowindex={(place + 2).to_string()}
            aria-current={is_marked.then_some("true")} onclick={with_key(&props.on_edit)}>
            <th scope="row" lang="" translate="no"><button type="button" class="item-key" {tabindex}>{ key.next() }</button></th>
            { for key.map(|sort| html! { <td lang="" translate="no" class="is-key">{ sort }</td> }) }
            { for row.cells.iter().map(|text| html! { <td lang="" translate="no">{ text }</td> }) }
            <td class="rest" />
            <td class="item-replicas">
                if let Some(note) = row.note { <em>{ note.words() }</em> }
                <button type="button" {tabindex} title={text!("Why these nodes?")} onclick={with_key(&props.on_inspect)}>
                    { for row.replicas.iter().take(MAX_REPLICAS).map(replica) }
                    if row.replicas.len() > MAX_REPLICAS { { "…" } }
                    if row.differs() {
                        <span class="differs" role="img" aria-label={text!("Replicas differ")}
                            title={text!("Replicas differ")}>{ "≠" }</span>
                    }
                </button>
            </td>
        </tr>
    }
}

fn replica(replica: &RowReplica) -> Html {
    let RowReplica { node, is_up, is_stale } = *replica;
    let class = classes!((!is_up).then_some("is-down"), is_stale.then_some("is-stale"));
    let title = match (is_up, is_stale) {
        (true, false) => None,
        (true, true) => Some(text!("Node {node}: stale", node)),
        (false, false) => Some(text!("Node {node}: down", node)),
        (false, true) => Some(text!("Node {node}: down and stale", node)),
    };
    html! { <i {class} {title} style={palette::style(node)}>{ text::name(node) }</i> }
}

/// The arrow keys, Home and End move the focus to another row, which may have to be drawn first.
fn keys(id: &'static str, total: usize) -> Callback<KeyboardEvent> {
    let handle = move |event: KeyboardEvent| {
        let row = event.target_dyn_into::<Element>()?.closest("tbody tr").ok()??;
        let at = row.get_attribute("aria-rowindex")?.parse::<usize>().ok()? - 2;
        let to = match event.key().as_str() {
            "ArrowDown" => (at + 1).min(total - 1),
            "ArrowUp" => at.saturating_sub(1),
            "Home" => 0,
            "End" => total - 1,
            _ => return None,
        };
        event.prevent_default();
        let selector = format!("#{id} [aria-rowindex='{}'] .item-key", to + 2);
        if platform::find(&selector).is_none() {
            let grid = platform::find(&format!("#{id}"))?;
            grid.set_scroll_top(to as i32 * ROW_PX);
            // The browser's own event would come only with the next frame.
            grid.dispatch_event(&Event::new("scroll").ok()?).ok()?;
            platform::when_drawn(move || platform::focus_on(platform::find(&selector)));
        } else {
            platform::focus_on(platform::find(&selector));
        }
        Some(())
    };
    Callback::from(move |event| _ = handle(event))
}
