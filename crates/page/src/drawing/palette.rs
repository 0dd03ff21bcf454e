//! Colours and textures of nodes. Nothing depends on colour alone: each node also has its letter
//! and a texture, and nodes of the same colour have different textures.

use ringscope_engine::base::NodeId;

/// Number of node colours. The style sheet defines `--node-0` … and `--ink-0` ….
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

/// Returns a style that sets `--node` and `--ink` to the node's colours.
pub fn style(node: NodeId) -> String {
    let colour = colour(node);
    format!("--node:var(--node-{colour});--ink:var(--ink-{colour})")
}

/// The variables of the light theme that drawings use: `www/style/base.css` and `ring.css`.
const LIGHT: &str = "surface:#fff surface-2:#f1f2f5 text:#16181d muted:#5b6270 line:#e1e4ea border:#cdd2db \
    edge:#868d9b accent:#3b4fd8 accent-soft:#eef0fd good:#127a4b good-soft:#e8f5ee warn:#9a5b00 \
    warn-soft:#fdf3e1 amber:#c47f08 heat:#c2410c bad:#b3261e bad-soft:#fdecea node-0:#2f6fd6 \
    node-1:#c4502b node-2:#1c8460 node-3:#a5479c node-4:#986a0a node-5:#0e7f96 node-6:#6f56c9 node-7:#b8385e";

/// Returns the value of a variable for a picture on paper, whatever the page's theme is. The letters on
/// nodes are white.
pub fn on_paper(variable: &str) -> String {
    let mut all = LIGHT.split(' ').filter_map(|it| it.split_once(':'));
    all.find(|it| it.0 == variable).map_or("#fff", |it| it.1).to_owned()
}

/// The same in black, white and grey.
pub fn in_black(variable: &str) -> String {
    match variable {
        "line" => "#bbb",
        "muted" => "#555",
        _ if ["surface", "ink-"].iter().any(|it| variable.starts_with(it))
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
        let sheets = [
            include_str!("../../../../www/style/base.css"),
            include_str!("../../../../www/style/ring.css"),
        ];
        let light = sheets.map(|it| it.split("@media").next().unwrap()).concat();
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
