//! The five places beside the ring, and what a name in an address opens.

use crate::address::encoded;
use crate::address::{Destination, Panel, Place, Tab, choose_among, ignored, opened_name};
use crate::{cluster, data, history, learn, load, text};
use ringscope_engine::data::TableName;
use ringscope_lab::Anomaly;

pub const PLACES: [Place; 5] =
    [learn::PLACE, data::PLACE, cluster::PLACE, load::PLACE, history::PLACE];

/// Returns the tabs of all places, in their order.
pub fn tabs() -> impl Iterator<Item = Tab> {
    PLACES.iter().flat_map(|place| place.tabs).copied()
}

/// Returns the index in [`PLACES`] of a tab's place.
pub fn place_of(tab: Tab) -> usize {
    PLACES.iter().position(|place| place.tabs.contains(&tab)).expect("each tab is in a place")
}

/// Returns what a name in an address opens: a tab, a search such as `find-stale-read`, or one of the
/// panels that addresses have named since version 0.1.
pub fn destination_named(name: &str) -> Option<Destination> {
    let name = if name == "query" { data::ITEM.id } else { name };
    let tab = tabs().find(|tab| tab.id == name).map(Destination::Tab);
    let anomaly = || name.strip_prefix("find-").and_then(Anomaly::named).map(Destination::Find);
    tab.or_else(anomaly).or_else(|| Panel::named(name).map(destination_of))
}

/// Returns the part of the page that shows the content of a panel.
pub fn destination_of(panel: Panel) -> Destination {
    Destination::Tab(match panel {
        Panel::Trace => return Destination::Timeline,
        Panel::Inspect => return Destination::Inspector,
        Panel::Files => return Destination::Files,
        Panel::Share => return Destination::Share,
        Panel::Console => data::ITEM,
        Panel::Tables => data::INDEXES,
        Panel::Backups => data::BACKUPS,
        Panel::Code => data::CODE,
        Panel::Cluster => cluster::NODES,
        Panel::Workload => load::WORKLOAD,
        Panel::Faults => cluster::FAULTS,
        Panel::Charts => load::RESULTS,
        Panel::Run => history::EVENTS,
        Panel::Snapshots => history::SNAPSHOTS,
        Panel::Lessons => learn::LESSONS,
    })
}

/// Returns the panels in the order of their tabs, after the timeline and before the dialogs.
pub fn panels_in_order() -> [Panel; Panel::ALL.len()] {
    let mut panels = Panel::ALL;
    panels.sort_by_key(|panel| match destination_of(*panel) {
        Destination::Timeline => None,
        Destination::Tab(tab) => tabs().position(|it| it == tab),
        _ => Some(usize::MAX),
    });
    panels
}

/// Returns what a page with only this panel has beside the ring, in the words of its tabs.
pub fn label_of(panel: Panel) -> String {
    match destination_of(panel) {
        Destination::Tab(tab) => {
            let place = PLACES[place_of(tab)];
            let tabs: Vec<_> = place.tabs_among(&[panel]).into_iter().map(Tab::label).collect();
            if tabs.len() == place.tabs.len() {
                place.label().to_owned()
            } else {
                format!("{} → {}", place.label(), tabs.join(", "))
            }
        }
        Destination::Timeline => text!("none").to_owned(),
        _ => panel.label().to_owned(),
    }
}

/// Returns what a fragment opens, or an error if its name is unknown. None if the fragment names
/// nothing.
pub fn opens_of_fragment(fragment: &str) -> Option<Result<Destination, String>> {
    let name = opened_name(fragment)?;
    let advice = || choose_among(&tabs().map(|tab| tab.id).collect::<Vec<_>>());
    Some(destination_named(&name).ok_or_else(|| ignored("panel", &name, &advice())))
}

/// Returns the part of a link that opens the sender's tab and table. `fragment` is that of their address. A run
/// has no lesson, so Data opens instead of Learn.
pub fn end_of_link(fragment: &str, table: Option<&TableName>) -> String {
    let tab = match opens_of_fragment(fragment) {
        Some(Ok(Destination::Tab(tab))) if !learn::PLACE.tabs.contains(&tab) => tab,
        _ => data::ITEM,
    };
    let table = table.map(|it| format!("&table={}", encoded(it.as_str())));
    format!("&panel={}{}", tab.id, table.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_opens_the_senders_tab_unless_that_is_in_learn() {
        for (fragment, tab) in
            [("#explore&panel=workload", "workload"), ("#panel=lessons", "item"), ("", "item")]
        {
            let end = end_of_link(fragment, Some(&"Chat".parse().unwrap()));
            assert_eq!(end, format!("&panel={tab}&table=Chat"));
        }
    }

    #[test]
    fn every_panel_name_opens_a_place_that_shows_it() {
        for panel in Panel::ALL {
            let destination = destination_named(panel.id()).expect("old addresses have this name");
            if let Destination::Tab(tab) = destination {
                let shown = PLACES[place_of(tab)].tabs_among(&[panel]);
                assert!(shown.contains(&tab), "{panel:?} opens {tab:?}");
            }
        }
    }

    #[test]
    fn a_place_without_content_has_no_tabs() {
        let panels = [Panel::Faults, Panel::Console];
        assert_eq!(cluster::PLACE.tabs_among(&panels), [cluster::FAULTS]);
        assert_eq!(data::PLACE.tabs_among(&panels), [data::ITEM]);
        assert!(learn::PLACE.tabs_among(&panels).is_empty());
    }

    #[test]
    fn a_panel_is_labelled_by_its_tabs() {
        let labels = panels_in_order().map(label_of);
        assert_eq!(labels[..3], ["none", "Learn", "Data → Items"]);
        assert_eq!(label_of(Panel::Cluster), "Cluster → Nodes, Settings, Own ring");
        assert_eq!(labels[12..], ["Inspector", "Files", "Share"]);
    }

    #[test]
    fn each_tab_opens_by_its_own_name() {
        for tab in tabs() {
            assert_eq!(destination_named(tab.id), Some(Destination::Tab(tab)));
        }
    }

    #[test]
    fn a_fragment_opens_a_tab_or_lists_the_names() {
        assert_eq!(opens_of_fragment("#panel=console"), Some(Ok(Destination::Tab(data::ITEM))));
        for (name, tab) in [("query", data::ITEM), ("tables", data::INDEXES)] {
            assert_eq!(destination_named(name), Some(Destination::Tab(tab)));
        }
        let error = opens_of_fragment("#panel=nope").expect("it has a name").unwrap_err();
        assert!(error.contains("panel=nope: choose among lessons, challenges"), "{error}");
    }
}
