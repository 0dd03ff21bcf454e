//! The picture with which Play invites to a challenge: a write that has not reached a replica yet.

use super::{boxes, network};
use crate::drawing::element::Element;
use crate::drawing::geometry::{FlightPath, Point, Rect};
use crate::drawing::picture::Ink;
use crate::ring::boxes::{Form, Label, NodeBox};
use crate::ring::rows::{Kind, Row};
use crate::ring::shapes::Shape;
use crate::ring::sprites::{PILL, Sprite};
use crate::story::Tone;
use crate::text;
use ringscope_engine::base::{MessageId, NodeId};
use ringscope_engine::protocol::MessageKind;

pub const VIEW_BOX: &str = "0 0 340 130";

pub fn poster() -> Element {
    let [new, old] = [
        replica(NodeId(0), Row::new(Kind::Version, Tone::Good, "gate 12"), 55.0),
        replica(NodeId(2), Row::new(Kind::Version, Tone::Warn, "gate 7"), 285.0),
    ];
    let control = Point::new(170.0, 45.0);
    let path = FlightPath { start: new.rect.edge(control), control, end: old.rect.edge(control) };
    let write = Sprite {
        message: MessageId(0),
        path,
        share: 0.6,
        rect: Rect { centre: path.at(0.6), size: [32.0, PILL] },
        shape: Shape::Pencil,
        kind: MessageKind::Write,
        label: Some("12".to_owned()),
        ink: Ink::Good,
        is_lost: false,
        is_delayed: false,
        is_strong: true,
        is_selected: false,
    };
    let parts = [client("Ann", &new), client("Bob", &old), boxes::node(&new), boxes::node(&old)];
    let mut all = parts.into_iter().fold(network::messages(&[write]), Element::child);
    super::keep_looks(&mut all, false);
    all
}

fn replica(node: NodeId, value: Row, x: f64) -> NodeBox {
    let (role, rows) = (text!("replica").to_owned(), vec![Row { is_alone: true, ..value }]);
    let it = NodeBox { role, rows, form: Some(Form::Full), ..NodeBox::new(node) };
    NodeBox { rect: Rect { centre: Point::new(x, 100.0), size: it.size_in(Form::Full) }, ..it }
}

fn client(name: &str, above: &NodeBox) -> Element {
    let rows = [(Kind::Figure, ""), (Kind::Client, name)];
    let mut label = Label::of(rows.map(|(kind, text)| Row::new(kind, Tone::Plain, text)).into());
    label.rect.centre = Point::new(above.rect.centre.x, 32.0);
    boxes::label(&label)
}
