//! The tab Items: finds and lists the items of the current table, and edits one of them.

mod call;
mod find;
mod form;
mod grid;
mod list;
mod request;

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use yew::prelude::*;

use super::controls::{Shared, button};
use super::{no_tables, use_attributes};
use crate::browser::driver::Handle;
use crate::browser::platform;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::hooks::disclose;
use crate::browser::widgets::hooks::reveal;
use crate::data::{TableName, TableSchema};
use crate::storage::ItemKey;
use ringscope_page::data::items::{Grid, ItemsTab, Refresh};
use ringscope_page::data::table::current_table;
use ringscope_page::data::tables::Clause;
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;
use ringscope_page::shell::view::View;
use ringscope_page::text;

/// The id of the suggestions for the name of an attribute.
const ATTRIBUTES: &str = "attribute-names";

#[derive(Clone, Copy, Default, PartialEq)]
enum Mode {
    #[default]
    Find,
    Item,
    Request,
}

/// The inputs and results of one table.
#[derive(Default)]
struct State {
    mode: Mode,
    tab: ItemsTab,
    clauses: Vec<Clause>,
    found: Option<find::Search>,
    /// The cluster in which that was found.
    cluster: u64,
    /// The number of the table's indexes. A new one leads back to Find.
    indexes: usize,
    editor: call::Editor,
    /// The number of the form's last write in the command history, and its cost.
    cost: Option<(u64, String)>,
}

impl State {
    fn has_conditions(&self) -> bool {
        self.clauses.iter().any(|it| !it.attribute.is_empty())
    }
}

/// The shared state of the tab's event handlers.
#[derive(Clone)]
struct Context {
    shared: Rc<Shared<State>>,
    schema: Rc<TableSchema>,
    view: Rc<View>,
    driver: Handle,
}

impl Context {
    /// Returns an event handler, after which the tab is drawn again. The driver may draw it too, so the
    /// handler must not hold the state while it runs a command.
    fn on<E: 'static>(&self, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let context = self.clone();
        Callback::from(move |event| {
            handle(&context, event);
            context.shared.1.force_update();
        })
    }

    fn read(&self) -> Ref<'_, State> {
        self.shared.0.borrow()
    }

    fn state(&self) -> RefMut<'_, State> {
        self.shared.0.borrow_mut()
    }

    /// Changes the mode, and moves the focus to one of its elements.
    fn open(&self, mode: Mode, focus: &'static str) {
        self.state().mode = mode;
        platform::focus_when_drawn(focus);
    }

    fn edit(&self, key: &ItemKey) {
        self.state().tab.draft.fill(key.clone());
        self.open(Mode::Item, "item-fields");
        self.driver.perform(Action::Focus(key.clone()));
        reveal("#item-fields");
    }

    /// Draws a grid whose rows lead to the form, and whose replicas to the inspector.
    fn grid(
        &self,
        id: &'static str,
        grid: Rc<Grid>,
        nothing: &'static str,
        [on_scroll, on_toggle]: [Callback<usize>; 2],
    ) -> Html {
        let focus = self.view.scene.focus.as_ref().map(|focus| focus.key.in_region(None));
        let on_edit = self.on(|context, key| context.edit(&key));
        let on_inspect = self.driver.on(|driver, key| {
            driver.select(Some(Selection::Item(key)));
            disclose("#replica-search");
        });
        let key = format!("{id} {}", self.schema.name);
        html! { <grid::ItemGrid {key} {id} {grid} {focus} {nothing} {on_scroll} {on_toggle} {on_edit} {on_inspect} /> }
    }
}

type States = Vec<(TableName, Rc<RefCell<State>>)>;

fn state_of(states: &mut States, schema: &TableSchema, cluster: u64) -> Rc<RefCell<State>> {
    let (table, indexes) = (&schema.name, schema.indexes.len());
    let at = states.iter().position(|(name, _)| name == table).unwrap_or_else(|| {
        let state = State { clauses: vec![find::new_clause()], ..State::default() };
        states.push((table.clone(), Rc::new(state.into())));
        states.len() - 1
    });
    let mut state = states[at].1.borrow_mut();
    if std::mem::replace(&mut state.cluster, cluster) != cluster {
        state.found = None;
    }
    if std::mem::replace(&mut state.indexes, indexes) < indexes && state.mode == Mode::Item {
        state.mode = Mode::Find;
    }
    Rc::clone(&states[at].1)
}

#[component]
pub fn ItemsPanel(props: &PanelProps) -> Html {
    let PanelProps { view, driver, is_hidden } = props.clone();
    let (states, update) = (use_mut_ref(States::new), use_force_update());
    let request = request::use_options();
    let schema = driver.ask(current_table).map(Rc::new);
    let (room, rows) = grid::use_room(schema.is_some());
    let attributes = use_attributes(props, schema.as_deref());
    let Some(schema) = schema else { return no_tables(props) };
    let state = state_of(&mut states.borrow_mut(), &schema, view.scene.cluster);
    let clock_ms = platform::clock_ms();
    let refresh = || driver.ask(Refresh { tab: &mut state.borrow_mut().tab, rows, clock_ms });
    let page = if is_hidden { None } else { refresh() };
    let context = Context { shared: Rc::new(Shared(state, update)), schema, view, driver };

    let columns = page.iter().flat_map(|page| &page.grid.columns.others);
    let columns: Vec<_> =
        columns.filter(|it| !it.has_parts).take(2).map(|it| it.path.title()).collect();
    let new_item = context.on(move |context, _| {
        context.state().tab.draft.clear(&columns);
        context.state().cost = None;
        context.open(Mode::Item, "key");
        reveal("#item-fields");
    });
    let open_request = context.on(|context, _| {
        let Some(plan) = find::plan(context) else { return };
        context.state().editor = call::Editor::of(&plan.request(None));
        context.open(Mode::Request, "call-verb");
    });
    let found = find::results(&context, rows).filter(|_| !is_hidden);
    let state = context.read();
    let found = found.filter(|_| state.mode != Mode::Request);
    let has_list = found.is_none() && state.mode != Mode::Request;
    let is_empty = page.as_ref().is_some_and(|page| page.is_table_empty);
    html! {
        <section class="item-form">
            <datalist id={ATTRIBUTES}>{ for attributes.iter().map(|(name, _)| html! { <option value={name.clone()} /> }) }</datalist>
            if state.mode == Mode::Find { { find::conditions(&context) } }
            if let Some((summary, _)) = &found { { summary.clone() } }
            <div class="item-list" ref={room} hidden={state.mode == Mode::Request}>
                if let Some((_, grid)) = found {
                    { grid }
                } else if let Some(page) = page.as_ref().filter(|_| has_list) {
                    { list::rows(&context, page) }
                }
            </div>
            <div class="item-count" hidden={!has_list}>if let Some(page) = &page { { list::footer(&context, page, rows) } }</div>
            if state.mode == Mode::Item {
                <div class="item-editor">{ form::form(&context, &request, is_empty, new_item) }</div>
            } else if state.mode == Mode::Request {
                { call::editor(&context) }
            } else {
                <div class="buttons pinned spread">
                    { button("new-item", if is_empty { "primary" } else { "" }, text!("New item"), new_item) }
                    if !is_empty { <span class="hint">{ text!("Click a row to edit it") }</span> }
                    { button("open-request", "link", text!("API request"), open_request) }
                </div>
            }
        </section>
    }
}

/// The button that returns to the conditions.
fn close(context: &Context) -> Html {
    let close = context.on(|context, _| {
        context.open(Mode::Find, "find-items");
        // A write has dropped the result, and the whole list would look like a new one.
        if context.read().found.is_none() && context.read().has_conditions() {
            find::find(context);
        }
    });
    button("close-form", "link", text!("Find items"), close)
}
