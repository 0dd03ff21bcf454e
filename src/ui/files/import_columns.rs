//! The first items of an import, with the type of each column.

use std::rc::Rc;

use yew::prelude::*;

use crate::data::KeyKind;
use crate::ui::widgets::fields::{chosen_value, edit, options};
use ringscope_page::files::columns::{Column, ColumnType, Columns};
use ringscope_page::text;

#[derive(Properties)]
pub struct Props {
    pub columns: Rc<Columns>,
    /// The columns that the user wants as numbers.
    pub numbers: UseStateHandle<Vec<Box<str>>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.columns, &other.columns)
    }
}

#[component]
pub fn ImportColumns(Props { columns, numbers }: &Props) -> Html {
    let columns = &columns.shown;
    let Some(first) = columns.first() else { return Html::default() };
    html! {
        <div class="sideways import-cells" role="group" tabindex="0" aria-label={text!("First items")}>
            <table id="import-cells" translate="no">
                <thead>
                    <tr>{ for columns.iter().map(|it| html! { <th scope="col">{ &*it.name }</th> }) }</tr>
                    if columns.iter().any(|it| it.kind != ColumnType::OfValues) {
                        <tr>{ for columns.iter().map(|it| html! { <td>{ type_of(it, numbers) }</td> }) }</tr>
                    }
                </thead>
                <tbody>
                    { for (0..first.cells.len()).map(|row| html! {
                        <tr>{ for columns.iter().map(|it| html! { <td>{ &it.cells[row] }</td> }) }</tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

fn type_of(column: &Column, numbers: &UseStateHandle<Vec<Box<str>>>) -> Html {
    let kind = match column.kind {
        ColumnType::OfValues => return Html::default(),
        ColumnType::Fixed(kind) => return type_name(kind).into(),
        ColumnType::Chosen(kind) => kind,
    };
    let name = column.name.clone();
    let onchange = edit(numbers, move |numbers, event| {
        numbers.retain(|other| *other != name);
        numbers.extend((chosen_value(&event) == KeyKind::N.descriptor()).then(|| name.clone()));
    });
    let choices = [KeyKind::S, KeyKind::N].map(|it| (it.descriptor(), type_name(it)));
    html! {
        <select class="small" aria-label={text!("Type of {column}", column = column.name)} {onchange}>
            { options(kind.descriptor(), choices) }
        </select>
    }
}

pub fn type_name(kind: KeyKind) -> &'static str {
    match kind {
        KeyKind::S => text!("string"),
        KeyKind::N => text!("number"),
        KeyKind::B => text!("binary"),
    }
}
