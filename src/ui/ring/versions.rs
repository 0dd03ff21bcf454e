//! The versions of the item in focus that a node stores, as a tag below the node. Shown if the node
//! is stale or has siblings.

use yew::prelude::*;

use super::Layout;
use crate::base::tenths;
use crate::sim::Replica;
use ringscope_page::drawing::paths::font_size;
use ringscope_page::text;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Versions {
    /// The version's dot, such as `A1.3`, or the number of siblings.
    version: Option<String>,
    /// The dots of siblings: versions written concurrently.
    siblings: Vec<String>,
    stale: bool,
}

impl Versions {
    /// Returns none if the node stores no version and misses none.
    pub fn of(replica: &Replica) -> Option<Self> {
        let versions = replica.held.as_ref().map_or(&[][..], |held| held.versions());
        let dots = || versions.iter().map(|version| version.dot().to_string());
        let (version, siblings) = match versions.len() {
            0 => (None, Vec::new()),
            1 => (dots().next(), Vec::new()),
            several => (Some(text!("{count} siblings", count = several)), dots().collect()),
        };
        let stale = replica.stale;
        (version.is_some() || stale).then_some(Self { version, siblings, stale })
    }

    /// Whether to show a tag. The latest version needs none.
    pub fn are_notable(&self) -> bool {
        self.stale || !self.siblings.is_empty()
    }

    fn text(&self) -> String {
        match (&self.version, self.stale) {
            (Some(_), true) => text!("stale").to_owned(),
            (Some(version), false) => version.clone(),
            (None, _) => text!("missing").to_owned(),
        }
    }

    fn font(layout: Layout) -> f64 {
        let is_crowded = layout.compact && layout.count > 8;
        layout.font() * if is_crowded { 0.72 } else { 0.86 }
    }

    /// The width and height of the tag.
    pub fn size(&self, layout: Layout) -> [f64; 2] {
        let font = Self::font(layout);
        if self.are_forked(layout) {
            let all = self.siblings.iter().map(|dot| tag_width(dot, font) + 4.0).sum();
            return [all, font * 3.0];
        }
        [tag_width(&self.text(), font), tag_height(font)]
    }

    /// The lower edge of the node with its tag. A single tag fits into the space that any text
    /// leaves below the node.
    pub fn bottom(&self, layout: Layout, radius: f64) -> f64 {
        if !self.are_forked(layout) {
            return radius;
        }
        let font = Self::font(layout);
        fork_top(radius, font) + tag_height(font)
    }

    pub fn are_forked(&self, layout: Layout) -> bool {
        (2..=3).contains(&self.siblings.len()) && layout.is_detailed() && !layout.compact
    }

    pub fn words(&self) -> String {
        match (&self.version, self.stale) {
            (Some(version), false) => text!("item version: {version}", version),
            (Some(version), true) => text!("item version: {version} (stale)", version),
            (None, _) => text!("item missing").into(),
        }
    }
}

fn tag_width(text: &str, font: f64) -> f64 {
    text.chars().count() as f64 * font * 0.6 + font
}

fn tag_height(font: f64) -> f64 {
    font * 1.35
}

/// The upper edge of the siblings' tags.
fn fork_top(radius: f64, font: f64) -> f64 {
    radius * 0.62 + font * 1.1
}

/// Draws the tag over the lower rim of the node.
pub(super) fn tag(versions: &Versions, layout: Layout, radius: f64) -> Html {
    let class = classes!("badge", versions.stale.then_some("badge-stale"));
    if !layout.is_detailed() {
        let r = tenths((radius * 0.45).max(4.5));
        return html! {
            <circle {class} cy={tenths(radius * 0.9)} {r} />
        };
    }
    if versions.are_forked(layout) {
        return fork(versions, class, layout, radius);
    }
    let font = Versions::font(layout);
    let [width, height] = versions.size(layout);
    let middle = radius * 0.86;
    html! {
        <g {class}>
            <rect x={tenths(-width / 2.0)} y={tenths(middle - height / 2.0)}
                width={tenths(width)} height={tenths(height)}
                rx={tenths(height / 2.0)} />
            <text y={tenths(middle)} dy=".35em" style={font_size(font)}>{ versions.text() }</text>
        </g>
    }
}

/// Draws one tag for each sibling, on a line that forks.
fn fork(versions: &Versions, class: Classes, layout: Layout, radius: f64) -> Html {
    let font = Versions::font(layout);
    let [all, _] = versions.size(layout);
    let (stem, top, height) = (radius * 0.62, fork_top(radius, font), tag_height(font));
    let mut left = -all / 2.0;
    let tags = versions.siblings.iter().map(|dot| {
        let width = tag_width(dot, font);
        let x = left + width / 2.0 + 2.0;
        left += width + 4.0;
        html! {
            <>
                <path class="fork" d={format!("M0 {}Q0 {} {} {}", tenths(stem), tenths(top),
                    tenths(x), tenths(top))} />
                <rect x={tenths(x - width / 2.0)} y={tenths(top)} width={tenths(width)}
                    height={tenths(height)} rx={tenths(height / 2.0)} />
                <text x={tenths(x)} y={tenths(top + height / 2.0)} dy=".35em"
                    style={font_size(font)}>{ dot.clone() }</text>
            </>
        }
    });
    html! {
        <g class={classes!(class, "badge-fork")}>
            <circle class="fork-root" cy={tenths(stem)} r="6" />
            { for tags }
        </g>
    }
}
