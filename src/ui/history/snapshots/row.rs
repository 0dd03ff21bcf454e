//! A snapshot in the list: its picture, its facts, and its buttons.

use std::f64::consts::PI;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::Report;
use crate::base::tenths;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::history::snapshots::Snapshots;
use crate::ui::widgets::with_nodes;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::palette::style;
use ringscope_page::history::snapshots::{PictureNode, PictureState, SnapshotEntry, picture};
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped};

#[autoprops]
#[component]
pub fn SnapshotRow(
    entry: &SnapshotEntry,
    /// How long ago it was taken, in words.
    ago: &String,
    report: &Report,
) -> Html {
    let driver = &use_driver();
    let doing = |act: fn(&Handle, &SnapshotEntry) -> crate::base::Result<String>| {
        let (entry, driver, report) = (entry.clone(), driver.clone(), report.clone());
        move |_: MouseEvent| report.emit(act(&driver, &entry).map_err(|error| error.message))
    };
    let rename = {
        let (entry, driver, report) = (entry.clone(), driver.clone(), report.clone());
        Callback::from(move |event: Event| {
            let name = event.target_unchecked_into::<HtmlInputElement>().value();
            let done = Snapshots::of(&driver).change(|keeper| keeper.rename(&entry.id, &name));
            report.emit(done.map(|()| String::new()).map_err(|error| error.message));
        })
    };
    let restore = doing(|driver, entry| Snapshots::of(driver).restore_for_reader(entry));
    let export = doing(|driver, entry| {
        Snapshots::of(driver).export_snapshot(entry).map(|name| text!("Exported as {name}.", name))
    });
    let delete = doing(|driver, entry| {
        Snapshots::of(driver).change(|keeper| keeper.delete(&entry.id)).map(|()| String::new())
    });
    let name = &entry.name;
    html! {
        <li>
            { thumbnail(&entry.about.seats) }
            <div class="told">
                <input class="name" aria-label={text!("Snapshot name")} value={name.clone()}
                    maxlength="80" onchange={rename} />
                { facts(entry, ago) }
            </div>
            <div class="buttons">
                <button class="restore primary" aria-label={text!("Restore {name}", name)}
                    onclick={restore}>{ text!("Restore") }</button>
                <button class="export" aria-label={text!("Export {name}", name)}
                    onclick={export}>{ text!("Export") }</button>
                <button class="delete" aria-label={text!("Delete {name}", name)}
                    onclick={delete}>{ text!("Delete") }</button>
            </div>
        </li>
    }
}

/// Lists the facts that distinguish a snapshot from others.
fn facts(entry: &SnapshotEntry, ago: &str) -> Html {
    let about = &entry.about;
    let [n, r, w] = about.quorum;
    let mut facts = vec![
        text!("at {at}", at = about.at),
        counts::items(about.items),
        ago.to_owned(),
        format!("{} KB", grouped(entry.bytes.div_ceil(1024))),
    ];
    if n > 0 {
        facts.insert(2, counts::nodes(about.seats.len()));
        facts.insert(3, format!("N {n} R {r} W {w}"));
    }
    if entry.by_schedule {
        facts.push(text!("scheduled").to_owned());
    }
    if !about.branch.is_empty() && about.branch != "main" {
        facts.push(text!("branch {name}", name = about.branch));
    }
    html! {
        <p class="hint about" title={text!("state {digest}", digest = about.state_digest)}>
            { for facts.into_iter().map(|fact| html! { <span>{ fact }</span> }) }
            if !about.after.is_empty() {
                <span class="after" title={about.after.clone()}>
                    { with_nodes(text!("last command: {line}"), &[("line", html! { <code translate="no">{ about.after.clone() }</code> })]) }
                </span>
            }
        </p>
    }
}

/// Side length of the picture, its centre, and the distance of the nodes from the centre.
const SIDE: f64 = 56.0;
const MIDDLE: f64 = SIDE / 2.0;
const RADIUS: f64 = 21.0;
/// Length of the longest bar, which begins near the centre.
const MAX_BAR: f64 = 15.0;

/// Draws the nodes in a circle, with a bar for the amount of data on each.
fn thumbnail(seats: &[PictureNode]) -> Html {
    if seats.is_empty() {
        return html! { <span class="thumbnail"></span> };
    }
    let count = seats.len() as f64;
    let disc = (RADIUS * (PI / count.max(3.0)).sin() * 0.72).clamp(1.2, 5.6);
    let place = |at: usize, radius: f64| {
        let (sin, cos) = (2.0 * PI * at as f64 / count).sin_cos();
        Point::new(MIDDLE + radius * sin, MIDDLE - radius * cos)
    };
    let width = tenths((disc * 0.9).max(1.0));
    let one = |(at, seat): (usize, &PictureNode)| {
        let Point { x, y } = place(at, RADIUS);
        let end = place(at, 3.0 + f64::from(seat.share) / 255.0 * (MAX_BAR - disc * 0.6));
        let start = place(at, 3.0);
        let class = match seat.state {
            PictureState::Up => "seat",
            PictureState::Suspected => "seat is-suspected",
            PictureState::Paused => "seat is-paused",
            PictureState::Down => "seat is-down",
        };
        html! {
            <g {class} style={style(seat.node)}>
                if seat.share > 0 {
                    <path d={format!("M{start}L{end}")} stroke-width={width.clone()} />
                }
                <circle cx={tenths(x)} cy={tenths(y)} r={tenths(disc)} />
            </g>
        }
    };
    html! {
        <svg class="thumbnail" viewBox="0 0 56 56" role="img" aria-label={picture::words(seats)}>
            { for seats.iter().enumerate().map(one) }
        </svg>
    }
}
