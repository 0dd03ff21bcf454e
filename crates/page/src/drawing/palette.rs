//! Colours and textures of nodes. Nothing depends on colour alone: each node also has its letter
//! and a texture, and nodes of the same colour have different textures.

use ringscope_engine::base::NodeId;

/// Number of node colours. The style sheet defines `--node-0` and so on.
pub const COLOURS: usize = 8;
/// Number of textures. The first one is plain.
pub const TEXTURES: usize = 8;

/// The index of a node's colour.
pub fn colour(node: NodeId) -> usize {
    node.index() % COLOURS
}

/// The index of a node's texture. Nodes of the same colour have different ones.
pub fn texture(node: NodeId) -> usize {
    (node.index() + node.index() / COLOURS) % TEXTURES
}

/// Returns a style that sets `--node` to the node's colour.
pub fn style(node: NodeId) -> String {
    format!("--node:var(--node-{})", colour(node))
}

/// The variables of the light theme that drawings use: `www/style/theme.css`.
const LIGHT: &str = "surface:#fff surface-2:#f1f0ec text:#171c2e muted:#5d6378 line:#e4e2da border:#c6c8d4 \
    edge:#83889c accent:#2447d6 accent-soft:#edeffb on-fill:#fff good:#0f7a48 good-soft:#dff3e7 warn:#935400 \
    warn-soft:#fdeecb amber:#bd7a06 bad:#c0261c bad-soft:#fde5e2 node-0:#2869d9 node-1:#8a3ab9 \
    node-2:#0a7a9b node-3:#c2368a node-4:#232f9e node-5:#6c5ed4 node-6:#6b2358 node-7:#527087";

/// Returns the value of a variable for a picture on paper, whatever the page's theme is.
pub fn on_paper(variable: &str) -> String {
    let mut all = LIGHT.split(' ').filter_map(|it| it.split_once(':'));
    all.find(|it| it.0 == variable).map_or("#fff", |it| it.1).to_owned()
}

/// The same in black, white and grey.
pub fn in_black(variable: &str) -> String {
    match variable {
        "line" => "#bbb",
        "muted" => "#555",
        _ if ["surface", "on-fill"].iter().any(|it| variable.starts_with(it))
            || variable.ends_with("-soft") =>
        {
            "#fff"
        }
        _ => "#000",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paper_has_the_colours_of_the_light_theme() {
        let light = include_str!("../../../../www/style/theme.css").split("@media").next().unwrap();
        for (variable, _) in LIGHT.split(' ').map(|it| it.split_once(':').unwrap()) {
            assert!(
                light.contains(&format!("--{variable}: {};", on_paper(variable))),
                "{variable}"
            );
        }
    }

    #[test]
    fn sixty_four_nodes_look_different() {
        let looks: std::collections::BTreeSet<(usize, usize)> =
            (0..64).map(|node| (colour(NodeId(node)), texture(NodeId(node)))).collect();
        assert_eq!(looks.len(), 64);
    }
}
