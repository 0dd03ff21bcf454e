//! Ring, status and views state the same facts, after each command of each golden scenario.

use crate::views::flaws::picture_of;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::drawing::picture::{Ink, Picture, Shape};
use crate::ring::boxes::NodeBox;
use crate::ring::flaws::LAPTOP;
use crate::ring::headline::Headline;
use crate::ring::layout::Layout;
use crate::ring::marks::Mark;
use crate::ring::rows::{self, Row};
use crate::ring::scene::Scene;
use crate::session::{PageSession, opening, script};
use crate::sweep::Sweep;
use crate::views::Kind;

/// The name of a fact, what the ring says, and what the status or a view says.
type Comparison = (&'static str, String, String);

fn view(kind: Kind, session: &PageSession) -> Picture {
    picture_of(kind, session, [900.0, 600.0]).unwrap()
}

/// Compares a replica's box with the end of its lane in the view Item.
fn with_lane(node: &NodeBox, picture: &Picture) -> Option<[Comparison; 3]> {
    let is_version = |row: &&Row| matches!(row.kind, rows::Kind::Version | rows::Kind::Tombstone);
    let [row] = node.rows.iter().filter(is_version).collect::<Vec<_>>()[..] else { return None };
    let (x, is_up) = picture.shapes.iter().find_map(|shape| match shape {
        Shape::Node { at, node: own, is_up, .. } if *own == node.node => Some((at.x, *is_up)),
        _ => None,
    })?;
    let ink = picture.shapes.iter().rev().find_map(|shape| match shape {
        Shape::Bar { area: [from, to], ink, .. }
            if (from.x..to.x).contains(&x) && *ink != Ink::Accent =>
        {
            Some(*ink)
        }
        _ => None,
    });
    let value = if row.kind == rows::Kind::Tombstone { "deleted" } else { &row.texts[0] };
    let fact = picture.facts.rows.iter().find(|cells| cells[0] == node.node.to_string());
    Some([
        ("value", value.to_owned(), fact.map(|cells| cells[1].clone()).unwrap_or_default()),
        ("colour", format!("{:?}", Some(Ink::from(row.tone))), format!("{ink:?}")),
        ("up", node.is_up.to_string(), is_up.to_string()),
    ])
}

fn comparisons(session: &PageSession) -> Vec<Comparison> {
    let scene = Scene::of(session);
    let (Layout { nodes, labels, .. }, status) =
        (Layout::of(&scene, LAPTOP, &[]), Headline::of(session, &scene).status);
    let names = |has: &dyn Fn(&NodeBox) -> bool| {
        nodes.iter().filter(|it| has(it)).map(|it| it.node.to_string()).collect::<String>()
    };
    let notes: Vec<&Row> = labels.iter().flat_map(|label| &label.rows).collect();
    let item = view(Kind::Item, session);
    let mut all: Vec<Comparison> = nodes
        .iter()
        .filter(|it| it.is_replica)
        .filter_map(|it| with_lane(it, &item))
        .flatten()
        .collect();
    if scene.focus.as_ref().is_some_and(|focus| focus.partition.is_some()) {
        let leader_in = |title: &str| {
            [" leads ", " is elected "]
                .iter()
                .find_map(|it| Some(title.split_once(it)?.0.to_owned()))
        };
        let leader = names(&|it| it.role == "leader");
        all.extend(leader_in(&status.title).map(|it| ("leader in the status", leader.clone(), it)));
        all.push((
            "leader",
            leader,
            leader_in(&view(Kind::Log, session).title).unwrap_or_default(),
        ));
    }
    if let Some((_, voters)) = status.detail.split_once("Acknowledged by ") {
        let voters = voters.split('.').next().unwrap().replace(" and ", ", ");
        let said = names(&|it| {
            voters.split(", ").any(|name| name.split(" for ").next() == Some(&it.node.to_string()))
        });
        all.push(("votes", names(&|it| it.vote == Some(Mark::Counted)), said));
    }
    if let Some(value) = status.title.strip_prefix("Stale read: ") {
        let is_value = |short: &str| value.contains(short.trim_end_matches('…'));
        let has_note = notes.iter().any(|it| {
            it.tag == "stale read:" && is_value(&it.texts[0])
                || it.texts[0].strip_prefix("stale: ").is_some_and(is_value)
        });
        let has_pill = item.texts().filter_map(|it| it.strip_prefix("stale: ")).any(is_value);
        all.extend([has_note, has_pill].map(|it| ("stale read", it.to_string(), true.to_string())));
    }
    if let Some(node) = scene.newcomer {
        let facts = view(Kind::Movement, session).facts;
        let column =
            facts.columns.iter().position(|it| it.to_lowercase().contains("after")).unwrap();
        let row = facts.rows.iter().find(|cells| cells[0] == node.to_string()).unwrap();
        // A join without items has no caption.
        let caption = notes.iter().find_map(|it| Some(it.texts[0].split_once("item")?.0));
        let count = caption.unwrap_or("0").chars().filter(char::is_ascii_digit).collect();
        all.push(("moved items", count, row[column].clone()));
    }
    all
}

fn files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(folder) => folder.flat_map(|entry| files(&entry.unwrap().path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

#[test]
fn ring_status_and_views_agree_in_all_golden_scenarios() {
    let (mut found, mut compared) = (Vec::new(), BTreeSet::new());
    for file in Sweep::Small.sample(BTreeSet::from_iter(files(Path::new("../../tests/scenarios"))))
    {
        let mut session = opening::session();
        for (number, line) in script::commands(&fs::read_to_string(&file).unwrap()) {
            // The page refuses some commands of scripts, and must agree with itself after those too.
            let _ = session.act_and_wait(line);
            for (fact, ring, other) in comparisons(&session) {
                compared.insert(fact);
                found.extend(
                    (ring != other)
                        .then(|| format!("{}:{number}: {fact}: {ring} ≠ {other}", file.display())),
                );
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
    if Sweep::Small.is_whole() {
        assert_eq!(compared.len(), 8, "a fact was never compared: {compared:?}");
    }
}
