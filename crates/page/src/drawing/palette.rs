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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sixty_four_nodes_look_different() {
        let looks: std::collections::BTreeSet<(usize, usize)> =
            (0..64).map(|node| (colour(NodeId(node)), texture(NodeId(node)))).collect();
        assert_eq!(looks.len(), 64);
    }
}
