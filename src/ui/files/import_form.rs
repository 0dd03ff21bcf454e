//! The form for an import: a preview of the items, the table for them, and its keys.

use std::rc::Rc;

use yew::prelude::*;

use super::entries::use_entry;
use super::import_columns::{ImportColumns, type_name};
use super::state::{Choice, Chosen};
use crate::data::{KeyAttribute, TableSchema};
use crate::files::FixedTypes;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::files::state::Files;
use crate::ui::widgets::fields::{check, chosen, chosen_value, list, problem, typed};
use crate::ui::widgets::hooks::use_message;
use ringscope_page::files::columns::{Columns, fixed_types};
use ringscope_page::files::preview::{Correction, Preview};
use ringscope_page::session::PageSession;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

#[derive(Properties)]
pub struct FormProps {
    pub chosen: Rc<Chosen>,
    /// Whether the files are being read again, with other settings than those of the preview.
    pub is_outdated: bool,
    pub view: Rc<View>,
}

impl PartialEq for FormProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.chosen, &other.chosen)
            && self.is_outdated == other.is_outdated
            && Rc::ptr_eq(&self.view, &other.view)
    }
}

/// Shows what the files were taken for, and chooses the table for their items, and its keys if the
/// table is new.
#[component]
pub fn ImportForm(props: &FormProps) -> Html {
    let Chosen { preview, name, options, .. } = &*props.chosen;
    let driver = use_driver();
    let candidates = &preview.proposal.candidates;
    let text_of = |at: Option<usize>| {
        at.and_then(|at| preview.proposed_key(at)).map(ToString::to_string).unwrap_or_default()
    };
    let table = use_entry(|it| &mut it.table, props.chosen.table.clone());
    let partition = use_entry(|it| &mut it.partition, text_of(Some(preview.proposal.partition)));
    let sort = use_entry(|it| &mut it.sort, text_of(preview.proposal.sort));
    let (stops, keeps) =
        (use_entry(|it| &mut it.stops, false), use_entry(|it| &mut it.keeps, false));
    let proposed_numbers = use_memo((), |()| preview.numbers());
    let numbers = use_entry(|it| &mut it.numbers, proposed_numbers.to_vec());
    let error = use_message();
    let known = props.view.tables.iter().find(|schema| schema.name.as_str() == table.trim());
    let named = |text: &str| candidates.iter().find(|it| it.to_string() == text).cloned();
    let new_keys = Vec::from_iter([named(&partition), named(&sort)].into_iter().flatten());
    let fixed = use_memo((known.cloned(), new_keys), |(known, keys)| match known {
        Some(schema) => driver.ask(|it: &PageSession| fixed_types(schema, it.world())),
        None => FixedTypes { keys: keys.clone(), ..FixedTypes::default() },
    });
    let columns = use_memo((fixed, (*numbers).clone()), |(fixed, numbers)| {
        Columns::of(preview, options, fixed, numbers)
    });
    let choice = Choice {
        table: table.to_string(),
        partition: named(&partition),
        sort: named(&sort),
        stops: *stops,
        columns: Rc::clone(&columns),
        keeps_empty_strings: *keeps,
    };
    let (files, report) = (Files::of(&driver), error.setter());
    let import = move |_| report.set(files.begin_import(&choice).err().map(|error| error.message));
    let keys = match known {
        Some(schema) => schema.key_attributes().map(ToString::to_string).collect(),
        None => vec![partition.to_string(), sort.to_string()],
    };
    let replaced = use_memo(keys, {
        let chosen = Rc::clone(&props.chosen);
        move |keys| replaced(&chosen.preview, keys)
    });
    let guesses = preview.guesses(&Vec::from_iter(props.chosen.files.iter().map(|it| &*it.path)));
    let is_in_doubt = !guesses.is_empty() || props.chosen.options.encoding.is_some();
    let (shown, folded): (Vec<_>, _) =
        Correction::ALL.into_iter().partition(|it| *it == Correction::Encoding && is_in_doubt);
    let correct = |it| correction(it, &props.chosen, &driver);
    html! {
        <form class="import-form" id="import-form" onsubmit={import}>
            <fieldset class="pair">
                <legend>{ text!("Import {name}", name) }</legend>
                { looked_at(preview, &columns, known.is_some()) }
                <ImportColumns columns={Rc::clone(&columns)} {numbers} />
                { for columns.warnings.iter().map(|it| html! { <p class="notice">{ it }</p> }) }
                { for guesses.iter().map(|it| html! { <p class="notice import-guess">{ it }</p> }) }
                { for shown.into_iter().map(correct) }
                if preview.is_csv() {
                    <details class="corrections">
                        <summary>{ text!("Correct how the file is read") }</summary>
                        { for folded.into_iter().map(correct) }
                        { check("import-empty", &keeps, text!("Import \"\" as an empty string")) }
                    </details>
                }
                { source_table(&props.chosen, &driver) }
                { table_field(&props.view, &table) }
                { match known {
                    Some(schema) => known_keys(schema),
                    None => html! {
                        <>
                            { key_choice("import-partition", text!("Partition key"), &partition, candidates) }
                            { key_choice("import-sort", text!("Sort key"), &sort, candidates) }
                        </>
                    },
                } }
                if *replaced > 0 {
                    <p class="notice" id="import-replaced">
                        { text!("Items that replace another one with the same key: {count}. A sort key can \
                           keep them apart.", count = grouped(*replaced)) }
                    </p>
                }
                if props.view.scene.seated().any(|node| !node.up) {
                    <p class="notice" id="import-down">
                        { text!("Not all nodes are up, so items may be rejected. You can restart them under Cluster → Faults.") }
                    </p>
                }
                { check("import-stops", &stops, text!("Stop on first error")) }
                { problem("import-problem", error.as_ref()) }
                { buttons(&driver, props.is_outdated) }
            </fieldset>
        </form>
    }
}

/// Returns how many items share their key with another one.
fn replaced(preview: &Preview, keys: &[String]) -> usize {
    let name = |key: &String| {
        key.trim_end_matches(":N").trim_end_matches(":B").trim_end_matches(":S").to_owned()
    };
    let names: Vec<String> = keys.iter().filter(|key| !key.is_empty()).map(name).collect();
    let sort = names.get(1).map(|name| &**name);
    names.first().and_then(|name| preview.survey.replaced(name, sort)).unwrap_or(0)
}

fn buttons(driver: &Handle, is_outdated: bool) -> Html {
    html! {
        <div class="buttons">
            <button id="import-begin" type="submit" class="primary" disabled={is_outdated}>{ text!("Import") }</button>
            <button type="button" onclick={driver.on_click(|driver| Files::of(driver).put_file_away())}>{ text!("Cancel") }</button>
        </div>
    }
}

/// A list with the recognised value, and the others to choose from.
fn correction(correction: Correction, of: &Rc<Chosen>, driver: &Handle) -> Html {
    let choices = correction.choices(&of.preview, &of.options);
    if choices.is_empty() {
        return Html::default();
    }
    let change = driver.on(move |driver, event| {
        Files::of(driver).correct(|options| correction.apply(&chosen_value(&event), options));
    });
    list(correction.id(), correction.label(), &correction.chosen(&of.options), choices, change)
}

/// The choice of one of several tables whose items the files have.
fn source_table(of: &Rc<Chosen>, driver: &Handle) -> Html {
    if of.tables.is_empty() {
        return Html::default();
    }
    let choices = of.tables.iter().map(|(name, items)| {
        (name.to_string(), text!("{name} (items: {items})", name, items = grouped(*items as usize)))
    });
    let change = driver.on(|driver, event| {
        Files::of(driver).correct(|options| options.table = Some(chosen_value(&event).into()));
    });
    let table = of.options.table.as_deref().unwrap_or_default();
    list("import-source", text!("Table in the file"), table, choices, change)
}

/// The name of the table: an existing one, or a new one.
fn table_field(view: &View, table: &UseStateHandle<String>) -> Html {
    html! {
        <>
            <label>{ text!("Table") }
                <input id="import-table" value={(**table).clone()} oninput={typed(table)}
                    list="import-tables" autocomplete="off" spellcheck="false"
                    aria-describedby="import-problem" />
            </label>
            <datalist id="import-tables">
                { for view.tables.iter().map(|schema| html! {
                    <option value={schema.name.to_string()} />
                }) }
            </datalist>
        </>
    }
}

/// Describes the items, and lists the rows that were skipped.
fn looked_at(preview: &Preview, columns: &Columns, is_known: bool) -> Html {
    let items = grouped(preview.survey.items);
    let mut words =
        vec![text!("Items checked: {items}. Each item is imported as a quorum write.", items)];
    if preview.is_csv() && is_known {
        words.push(text!("Each column gets the type that it has in the table’s items.").to_owned());
    }
    words.extend(columns.hints.iter().cloned());
    words.extend(preview.skipped());
    html! {
        <>
            <p class="hint">{ words.join(" ") }</p>
            if let Some(mistake) = preview.mistake() {
                <p class="notice">{ text!("Part of the file cannot be read: {mistake}.", mistake) }</p>
            }
        </>
    }
}

/// Shows the keys of an existing table.
fn known_keys(schema: &TableSchema) -> Html {
    let keys: Vec<String> = schema.key_attributes().map(described).collect();
    html! {
        <p class="hint">
            { text!("This table exists, with key {keys}. Imported items replace existing items \
               with the same key.", keys = keys.join(", ")) }
        </p>
    }
}

fn key_choice(
    id: &'static str,
    label: &'static str,
    state: &UseStateHandle<String>,
    candidates: &[KeyAttribute],
) -> Html {
    let none = (id == "import-sort").then(|| (String::new(), text!("no sort key").to_owned()));
    let choices = candidates.iter().map(|it| (it.to_string(), described(it)));
    list(id, label, state, none.into_iter().chain(choices), chosen(state))
}

fn described(key: &KeyAttribute) -> String {
    format!("{} ({})", key.name, type_name(key.kind))
}
