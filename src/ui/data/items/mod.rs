//! The tab Items: finds and lists the items of the current table, and edits one of them.

mod call;
mod find;
mod form;
mod grid;
mod list;
mod made_up;
mod request;

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use yew::prelude::*;

use super::controls::{Shared, button};
use super::{NextStart, Start, no_tables, use_attributes};
use crate::data::{TableName, TableSchema};
use crate::storage::ItemKey;
use crate::ui::driver::{Feature, Handle};
use crate::ui::platform;
use crate::ui::widgets::PanelProps;
use crate::ui::widgets::hooks::reveal;
use ringscope_page::address::opened_name;
use ringscope_page::data::find::Order;
use ringscope_page::data::items::{Grid, ItemsTab, Refresh};
use ringscope_page::data::made_up::MadeUp;
use ringscope_page::data::table::current_table;
use ringscope_page::data::tables::Clause;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::shell::view::View;
use ringscope_page::text;

/// The id of the suggestions for the name of an attribute.
const ATTRIBUTES: &str = "attribute-names";

#[derive(Clone, Copy, Default, PartialEq)]
enum Mode {
    #[default]
    List,
    Find,
    Item,
    MakeUp,
    Request,
}

/// The inputs and results of one table.
#[derive(Default)]
struct State {
    mode: Mode,
    tab: ItemsTab,
    clauses: Vec<Clause>,
    order: Order,
    made_up: MadeUp,
    found: Option<find::Search>,
    /// The cluster in which that was found.
    cluster: u64,
    /// The number of the table's indexes. A new one leads back to the list.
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

    /// Opens the form for a new item, with these attributes and those of the table's indexes.
    fn begin_item(&self, mut names: Vec<String>) {
        for key in self.schema.indexes.iter().flat_map(|it| it.key_attributes()) {
            let is_new = self.schema.key_attributes().all(|it| it != key)
                && names.iter().all(|it| *it != *key.name);
            names.extend(is_new.then(|| key.name.to_string()));
        }
        self.state().tab.draft.clear(&names);
        self.open(Mode::Item, "key");
        reveal("#item-fields");
    }

    fn start(&self, start: Start) {
        match start {
            Start::NewItem => self.begin_item(Vec::new()),
            Start::Find(names) => find::begin(self, names),
        }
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
        let on_inspect = self.driver.on(|driver, key| driver.select(Some(Selection::Item(key))));
        let key = format!("{id} {}", self.schema.name);
        let names = Rc::clone(&self.view.scene.names);
        html! { <grid::ItemGrid {key} {id} {grid} {names} {focus} {nothing} {on_scroll} {on_toggle} {on_edit} {on_inspect} /> }
    }
}

type States = Vec<(TableName, Rc<RefCell<State>>)>;

fn state_of(states: &mut States, schema: &TableSchema, cluster: u64) -> Rc<RefCell<State>> {
    let (table, indexes) = (&schema.name, schema.indexes.len());
    let at = states.iter().position(|(name, _)| name == table).unwrap_or_else(|| {
        let is_query = opened_name(&platform::fragment()).is_some_and(|it| it == "query");
        let mode = if is_query { Mode::Find } else { Mode::List };
        let state = State { mode, clauses: vec![find::new_clause()], indexes, ..State::default() };
        states.push((table.clone(), Rc::new(state.into())));
        states.len() - 1
    });
    let mut state = states[at].1.borrow_mut();
    if std::mem::replace(&mut state.cluster, cluster) != cluster {
        state.found = None;
    }
    if std::mem::replace(&mut state.indexes, indexes) < indexes && state.mode == Mode::Item {
        state.mode = Mode::List;
    }
    Rc::clone(&states[at].1)
}

/// Tells the button below the ring which item the form would write.
#[hook]
fn use_unwritten_item(driver: &Handle, key: Option<ItemKey>) {
    let driver = driver.clone();
    use_effect_with(key, move |key| {
        if driver.ask(|it: &PageSession| it.item_in_form != *key) {
            driver.perform(Action::NoteItemInForm(key.clone()));
        }
    });
}

#[component]
pub fn ItemsPanel(props: &PanelProps) -> Html {
    let PanelProps { view, driver, is_hidden } = props.clone();
    let _names = view.scene.names.apply();
    let (states, update) = (use_mut_ref(States::new), use_force_update());
    let request = request::use_options();
    let schema = driver.ask(current_table).map(Rc::new);
    let (room, rows) = grid::use_room(schema.is_some());
    let attributes = use_attributes(props, schema.as_deref());
    let state =
        schema.as_ref().map(|it| state_of(&mut states.borrow_mut(), it, view.scene.cluster));
    let (shown, clock_ms) = (state.as_ref().filter(|_| !is_hidden), platform::clock_ms());
    let page =
        shown.and_then(|it| driver.ask(Refresh { tab: &mut it.borrow_mut().tab, rows, clock_ms }));
    let in_form = shown.filter(|it| it.borrow().mode == Mode::Item).zip(schema.as_ref());
    use_unwritten_item(
        &driver,
        in_form.and_then(|(state, schema)| {
            driver
                .ask(|it: &PageSession| state.borrow().tab.draft.unwritten_key(it.world(), schema))
        }),
    );
    let Some((schema, state)) = schema.zip(state) else { return no_tables(props) };
    let context = Context { shared: Rc::new(Shared(state, update)), schema, view, driver };

    let start =
        NextStart::of(&context.driver).0.take().filter(|(table, _)| *table == context.schema.name);
    start.into_iter().for_each(|(_, start)| context.start(start));
    let columns = page.iter().flat_map(|page| &page.grid.columns.others);
    let columns: Vec<_> =
        columns.filter(|it| !it.has_parts).take(2).map(|it| it.path.title()).collect();
    let new_item = context.on(move |context, _| {
        context.state().cost = None;
        context.begin_item(columns.clone());
    });
    let open_find = context.on(|context, _| {
        let TableSchema { partition_key, sort_key, indexes, .. } = &*context.schema;
        // Such a table is made for one question.
        match sort_key.is_some() && indexes.is_empty() && !context.read().has_conditions() {
            true => find::begin(context, vec![partition_key.name.to_string()]),
            false => context.open(Mode::Find, "find-name-1"),
        }
    });
    let open_request = context.on(|context, _| {
        let Some(plan) = find::plan(context) else { return };
        context.state().editor = call::Editor::of(&plan.request(None));
        context.open(Mode::Request, "call-verb");
    });
    let found = find::results(&context, rows).filter(|_| !is_hidden);
    let state = context.read();
    let has_grid = !matches!(state.mode, Mode::Request | Mode::MakeUp);
    let found = found.filter(|_| has_grid);
    let has_list = found.is_none() && has_grid;
    let is_empty = page.as_ref().is_some_and(|page| page.is_table_empty);
    html! {
        <section class="item-form">
            <datalist id={ATTRIBUTES}>{ for attributes.iter().map(|(name, _)| html! { <option value={name.clone()} /> }) }</datalist>
            if state.mode == Mode::Find { { find::conditions(&context) } }
            if let Some((summary, _)) = &found { { summary.clone() } }
            <div class="item-list" ref={room} hidden={!has_grid}>
                if let Some((_, grid)) = found {
                    { grid }
                } else if let Some(page) = page.as_ref().filter(|_| has_list) {
                    { list::rows(&context, page) }
                }
            </div>
            <div class="item-count" hidden={!has_list}>if let Some(page) = &page { { list::footer(&context, page, rows) } }
                if state.mode == Mode::List { { made_up::opener(&context) } }
            </div>
            if state.mode == Mode::Item {
                <div class="item-editor">{ form::form(&context, &request, is_empty, new_item) }</div>
            } else if state.mode == Mode::MakeUp {
                { made_up::form(&context) }
            } else if state.mode == Mode::Request {
                { call::editor(&context) }
            } else {
                if state.mode == Mode::List { { list::reason(&context) } }
                <div class="buttons pinned spread">
                    { button("new-item", if is_empty { "primary" } else { "" }, text!("New item"), new_item) }
                    if !is_empty { <span class="hint">{ text::for_pointer(text!("Click a row to edit it")) }</span> }
                    if state.mode == Mode::List && find::is_possible(&context.schema) {
                        { button("open-find", "", text!("Find"), open_find) }
                    } else {
                        { button("open-request", "link", text!("API request"), open_request) }
                    }
                </div>
            }
        </section>
    }
}

/// The button that returns to the conditions, or to the list if there are none.
fn close(context: &Context) -> Html {
    let close = context.on(|context, _| {
        if !context.read().has_conditions() {
            context.state().found = None;
            return context.open(Mode::List, "new-item");
        }
        context.open(Mode::Find, "find-items");
        // A write has dropped the result, and the whole list would look like a new one.
        if context.read().found.is_none() {
            find::find(context);
        }
    });
    button("close-form", "link", text!("Close"), close)
}
