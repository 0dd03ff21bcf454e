//! The load of each node: its items, or its requests while a workload is running.

use super::scene::Scene;
use crate::text;
use crate::text::counts;
use ringscope_engine::sim::NodeStatus;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    /// Without index entries.
    pub items: usize,
    /// Its items once the current change of ownership is complete.
    pub after: usize,
    bytes: u64,
    /// Reads and writes per second, while a workload is running.
    pub served: Option<u32>,
    /// Whether to show bytes instead of items, because the load balancer evens out bytes.
    weighs_bytes: bool,
    /// Requests per second or else bytes, in percent of the mean of all nodes.
    percent: u64,
}

impl Load {
    /// Returns a function that gives the load of each node.
    pub fn of(scene: &Scene) -> impl Fn(&NodeStatus) -> Load {
        let (served, weighs_bytes) = (&scene.served, scene.weighs_bytes);
        let total: u64 = match served.is_empty() {
            true => scene.seated().map(|node| node.bytes).sum(),
            false => served.iter().map(|rate| u64::from(*rate)).sum(),
        };
        let count = scene.seated().count() as u64;
        let mut afterwards = scene.item_counts.clone();
        for stretch in scene.moving().iter().flat_map(|moving| &moving.stretches) {
            let [old, new] = stretch.items.map(|items| items as usize);
            let leaves = &mut afterwards[stretch.swap.leaves.index()];
            *leaves = leaves.saturating_sub(old);
            afterwards[stretch.swap.joins.index()] += old.saturating_sub(new);
        }
        move |node| {
            let (at, bytes) = (node.node.index(), node.bytes);
            let served = (!served.is_empty()).then(|| served.get(at).copied().unwrap_or(0));
            let value = served.map_or(bytes, u64::from);
            let percent = (value * count * 100).checked_div(total).unwrap_or(0);
            let (items, after) = (scene.item_counts[at], afterwards[at]);
            Load { items, after, bytes, served, weighs_bytes, percent }
        }
    }

    pub fn words(self) -> String {
        let Self { bytes, served, percent, .. } = self;
        let items = counts::items(self.items);
        if let Some(served) = served {
            let served = counts::grouped(served as usize);
            return text!(
                "{items}, {served} reads and writes/s ({percent}% of the mean)",
                items,
                served,
                percent
            );
        }
        let bytes = counts::grouped(bytes as usize);
        match percent {
            0 => items,
            _ => text!("{items}, {bytes} bytes ({percent}% of the mean)", items, bytes, percent),
        }
    }

    /// The load in a word or two, and in fewer characters.
    pub fn figures(self) -> [String; 2] {
        let grouped = |count: usize| text::number(counts::grouped(count));
        let [items, after] = [self.items, self.after];
        match self.served {
            Some(rate) => {
                [grouped(rate as usize), counts::short(rate as usize)].map(|it| it + "/s")
            }
            None if self.weighs_bytes => {
                [(); 2].map(|()| format!("{}B", counts::short(self.bytes as usize)))
            }
            None if after == items => [counts::items(items), counts::short(items)],
            None => [
                format!("{} → {}", grouped(items), counts::items(after)),
                format!("{}→{}", counts::short(items), counts::short(after)),
            ],
        }
    }

    /// The filled part of a bar that has room for twice the mean.
    pub fn share(self) -> f64 {
        (self.percent as f64 / 200.0).min(1.0)
    }

    /// Whether a bar shows the figure, because the mean is what counts.
    pub fn has_bar(self) -> bool {
        self.served.is_some() || self.weighs_bytes
    }
}
