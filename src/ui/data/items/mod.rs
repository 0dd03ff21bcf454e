//! The tab Items: finds and lists the items of the current table, and edits one of them.

mod call;
mod find;
mod form;
mod grid;
mod list;
mod made_up;
mod request;
mod state;

use std::rc::Rc;

use yew::prelude::*;

use super::controls::button;
use super::{NextStart, Start, no_tables, use_attributes};
use crate::data::TableSchema;
use crate::storage::ItemKey;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::widgets::hooks::reveal;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::data::items::{Grid, Page, Refresh};
use ringscope_page::data::table::current_table;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::shell::view::View;
use ringscope_page::text;
use state::{Change, Mode, State, Tables};

/// The id of the suggestions for the name of an attribute.
const ATTRIBUTES: &str = "attribute-names";

/// The shared state of the tab's event handlers.
#[derive(Clone)]
struct Context {
    tables: UseReducerHandle<Tables>,
    schema: Rc<TableSchema>,
    view: Rc<View>,
    driver: Handle,
}

impl Context {
    fn on<E: 'static>(&self, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let context = self.clone();
        Callback::from(move |event| handle(&context, event))
    }

    /// Returns an event handler that changes the state.
    fn set<E: 'static>(&self, change: impl Fn(&mut State, E) + 'static) -> Callback<E> {
        self.on(move |context, event| context.change(|state| change(state, event)))
    }

    fn read(&self) -> Rc<State> {
        self.tables.of(&self.schema)
    }

    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let mut state = State::clone(&self.read());
        let result = change(&mut state);
        self.tables.dispatch(Change::Edited(self.schema.name.clone(), state));
        result
    }

    /// Brings the state up to date while it is drawn. Returns the visible part of the list, and of what
    /// was found.
    fn follow(&self, rows: usize, is_hidden: bool) -> (Option<Rc<Page>>, Option<Grid>) {
        let (mut state, clock_ms) = (State::clone(&self.read()), platform::clock_ms());
        state.follow(&self.schema, self.view.scene.cluster);
        state.editor.follow(&self.view);
        let refresh = Refresh { tab: &mut state.tab, rows, clock_ms };
        let page = if is_hidden { None } else { self.driver.ask(refresh) };
        let found = state.found.as_mut().map(|search| search.follow(self, rows));
        self.tables.dispatch(Change::Followed(self.schema.name.clone(), state));
        (page, found)
    }

    /// Changes the mode, and moves the focus to one of its elements.
    fn open(&self, mode: Mode, focus: &'static str) {
        self.change(|state| state.mode = mode);
        platform::focus_when_drawn(focus);
    }

    fn edit(&self, key: &ItemKey) {
        self.change(|state| state.tab.draft.fill(key.clone()));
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
        self.change(|state| state.tab.draft.clear(&names));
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
    let panel = &use_panel(props);
    let PanelContext { view, driver, is_hidden } = panel.clone();
    let _names = view.scene.names.apply();
    let tables = use_reducer_eq(Tables::default);
    let request = request::use_options();
    let schema = driver.ask(current_table).map(Rc::new);
    let (room, rows) = grid::use_room(schema.is_some());
    let attributes = use_attributes(panel, schema.as_deref());
    let context = schema.map(|schema| Context { tables, schema, view, driver: driver.clone() });
    let (page, found) = context.as_ref().map(|it| it.follow(rows, is_hidden)).unwrap_or_default();
    let in_form = context.as_ref().filter(|it| !is_hidden && it.read().mode == Mode::Item);
    let unwritten = in_form.and_then(|it| {
        driver.ask(|session: &PageSession| {
            it.read().tab.draft.unwritten_key(session.world(), &it.schema)
        })
    });
    use_unwritten_item(&driver, unwritten);
    let Some(context) = context else { return no_tables(panel) };
    if let Some((table, start)) = driver.get::<NextStart>().0.clone() {
        driver.store().set(NextStart(None));
        if table == context.schema.name {
            context.start(start);
        }
    }
    let columns = page.iter().flat_map(|page| &page.grid.columns.others);
    let columns: Vec<_> =
        columns.filter(|it| !it.has_parts).take(2).map(|it| it.path.title()).collect();
    let new_item = context.on(move |context, _| {
        context.change(|state| state.cost = None);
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
        context.change(|state| state.editor = call::Editor::of(&plan.request(None)));
        context.open(Mode::Request, "call-verb");
    });
    let found = find::results(&context, found).filter(|_| !is_hidden);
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
            context.change(|state| state.found = None);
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
