//! The tab in which a lecturer makes an assignment.

use std::rc::Rc;

use gloo::file::File;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{back, files, on, problem, use_homework};
use super::numbers::Numbers;
use super::outputs;
use super::state::{Homework, SLICE_MS, read, read_bytes};
use crate::base::{Error, Result};
use crate::ui::driver::{Driver, Handle, Service};
use crate::ui::lessons::Lessons;
use crate::ui::lessons::course::Index;
use crate::ui::widgets::draft as stored;
use crate::ui::widgets::fields::typed_value;
use crate::ui::widgets::hooks::{use_carried, use_text};
use crate::ui::widgets::{Handover, PanelProps, use_panel};
use crate::ui::{platform, practice};
use ringscope_course::chapters::{Chapter, Course};
use ringscope_course::homework::handout::{BankSize, Stock};
use ringscope_course::homework::{Assignment, Content, Kind, Task, image_type};
use ringscope_course::lessons::{Listed, slips};
use ringscope_course::practice::Kind as Skill;
use ringscope_page::learn::ASSIGN;
use ringscope_page::session::on_demand::Code;
use ringscope_page::text;

/// The storage key of the assignment that is being made.
const DRAFT_KEY: &str = "ringscope/assignment-draft";
/// In the list of what can be added, it stands before the line of an exercise.
const EXERCISE: &str = "exercise:";

#[component]
pub fn Author(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (homework, options) = (use_homework(panel, ASSIGN), use_state(Html::default));
    let counts = [use_text("3"), use_text(&BankSize::USUAL_QUESTIONS.to_string())];
    let (cleared, state) = (use_state(Assignment::default), homework.store.get());
    let stock = use_stock(&state.draft);
    let (fetching, setter) = (Rc::clone(&homework), options.setter());
    use_effect_with(panel.is_hidden, move |is_hidden| {
        if !is_hidden {
            fetching.spawn(async move |it| {
                it.restore_draft();
                if let Some(line) = Handover::change(&it.driver, |it| it.exercise.take()) {
                    it.add_exercise(&line)?;
                }
                let course = Index::fetch(&it.driver).await?;
                setter.set(bundled(&course));
                let wanted = Handover::change(&it.driver, |it| it.chapter.take());
                it.add_bundled(&wanted.unwrap_or_default()).await
            });
        }
    });
    let follow = panel.driver.on(|driver, text: Option<String>| {
        if let Some(draft) = text.and_then(|it| Assignment::parse(&it).ok()) {
            Homework::of(driver).store.reduce_mut(|state| state.draft = Rc::new(draft));
        }
    });
    stored::use_other_tabs(DRAFT_KEY.to_owned(), follow);
    if panel.is_hidden {
        return Html::default();
    }
    let (draft, typing) = (&*state.draft, Rc::clone(&homework));
    let oninput = move |event| typing.change_draft(|draft| draft.title = typed_value(&event));
    html! {
        <div class="lesson homework">
            { back(&panel.driver) }
            <h3>{ ASSIGN.label() }</h3>
            <p class="hint">{ text!("Add tasks, and then save them as homework. Exercises can also become an exam on paper, or a question bank for Moodle.") }</p>
            <label>{ text!("Title") }
                <input id="assignment-title" value={draft.title.clone()} placeholder={text!("Homework")} maxlength="200" {oninput} />
            </label>
            { total(draft, &cleared, &panel.driver) }
            <ol id="assigned" class="unmarked">{ for draft.tasks.iter().enumerate().map(|(at, it)| task(at, it, &panel.driver)) }</ol>
            { additions(&options, &homework) }
            if let Some((words, [done, all])) = &state.checking {
                <label id="checking-task">{ words }<progress max={all.to_string()} value={done.to_string()} /></label>
            }
            { problem(&homework) }
            { stored::warning("assignment-unsaved", DRAFT_KEY, "assignment.json".to_owned()) }
            if !draft.tasks.is_empty() {
                { outputs::for_homework(draft, &homework) }
                { outputs::handouts(draft, &stock, &counts, &homework) }
            }
        </div>
    }
}

/// Returns the exercises that the tasks of a draft can draw. Those of unchanged tasks are not drawn again.
#[hook]
fn use_stock(draft: &Rc<Assignment>) -> Rc<Stock> {
    let (_, stock) = use_carried(|last: Option<(Rc<Assignment>, Rc<Stock>)>| {
        let (known, mut stock) = last.unwrap_or_default();
        if !Rc::ptr_eq(&known, draft) {
            // The button that saves a file reports a damaged pool.
            let _ = Rc::make_mut(&mut stock).follow(draft);
        }
        (Rc::clone(draft), stock)
    });
    stock
}

/// Returns the exercises, chapters, lessons and challenges of the page as options, whose values are their names.
fn bundled(course: &Course) -> Html {
    let option =
        |name: &str, label: String| html! { <option value={name.to_owned()}>{ label }</option> };
    let group = |chapter: &Chapter| {
        html! {
            <optgroup label={chapter.title.clone()}>
                { option(&chapter.name, text!("The whole chapter: {title}", title = chapter.title)) }
                { for chapter.tasks().map(|it| option(it.name(), it.title.clone())) }
            </optgroup>
        }
    };
    let exercises = Skill::ALL.map(|it| option(&[EXERCISE, it.name()].concat(), it.title().into()));
    html! {
        <>
            <optgroup label={text!("Exercises")}>{ for exercises }</optgroup>
            { for course.chapters.iter().map(group) }
        </>
    }
}

/// Shows the size of the draft, which may still have the tasks of an earlier visit. `cleared` keeps it for Undo.
fn total(draft: &Assignment, cleared: &UseStateHandle<Assignment>, driver: &Handle) -> Html {
    let (tasks, points) = (draft.tasks.len(), draft.tasks.iter().map(Task::points).sum::<usize>());
    let (label, next) = match tasks {
        0 if cleared.tasks.is_empty() => return Html::default(),
        0 => (text!("Undo"), (**cleared).clone()),
        _ => (text!("Start again"), Assignment::default()),
    };
    let keep = cleared.setter();
    let onclick = driver.on_click(move |driver| {
        keep.set(Homework::of(driver).change_draft(|draft| std::mem::replace(draft, next.clone())));
    });
    html! {
        <div class="lesson-place">
            <b id="assignment-total" role="status">{ text!("Tasks: {tasks}. Points: {points}.", tasks, points) }</b>
            <button type="button" id="clear-assignment" class="link" {onclick}>{ label }</button>
        </div>
    }
}

fn task(at: usize, task: &Task, driver: &Handle) -> Html {
    let numbers = match task.varies() {
        true => text!("Other numbers for each student"),
        false => text!("The same for all students"),
    };
    let change = |change: fn(&mut Vec<Task>, usize)| {
        driver.on_click(move |driver| {
            Homework::of(driver).change_draft(|draft| change(&mut draft.tasks, at));
        })
    };
    html! {
        <li key={task.name.clone()}>
            <span>
                <b>{ task.title_for("").unwrap_or_default() }</b>
                <small>{ text!("Points: {count}", count = task.points()) }{ " · " }{ numbers }</small>
                if task.pool.is_none() {
                    for slip in slips(&task.text) { <small class="missing" lang="en">{ slip.to_string() }</small> }
                }
                for address in task.missing_images() {
                    <small class="missing">{ text!("The image {address} is missing. Add its file.", address) }</small>
                }
            </span>
            if at > 0 {
                <button type="button" class="icon" aria-label={text!("Move up")} onclick={change(|tasks, at| tasks.swap(at, at - 1))}>{ "↑" }</button>
            }
            <button type="button" class="icon" aria-label={text!("Remove")} onclick={change(|tasks, at| drop(tasks.remove(at)))}>{ "✕" }</button>
            if task.pool.is_some() { <Numbers {at} task={task.clone()} /> }
        </li>
    }
}

fn additions(options: &Html, homework: &Rc<Homework>) -> Html {
    let choosing = Rc::clone(homework);
    let onchange = move |event: Event| {
        let list = event.target_unchecked_into::<HtmlSelectElement>();
        let name = list.value();
        list.set_value("");
        choosing.spawn(async move |it| it.add_bundled(&name).await);
    };
    let add_draft = on(homework, async |it| {
        let text = Lessons::of(&it.driver).draft().unwrap_or_default();
        it.add(&platform::file_name(Content::parse(&text)?.title(), "md"), Ok(text)).await
    });
    html! {
        <>
            <select id="add-task" aria-label={text!("Add an exercise, lesson or challenge")} {onchange}>
                <option value="" selected=true>{ text!("Add an exercise, lesson or challenge") }</option>{ options.clone() }
            </select>
            <div class="buttons">
                { files("add-task-files", text!("Add your own files"), homework, Homework::add_files) }
                if Lessons::of(&homework.driver).draft().is_some() {
                    <button type="button" id="add-draft" onclick={add_draft}>{ text!("Add your draft") }</button>
                }
            </div>
        </>
    }
}

impl Homework {
    pub fn drafted(&self) -> Assignment {
        let draft = Assignment::clone(&self.store.get().draft);
        let title =
            Some(draft.title.trim()).filter(|it| !it.is_empty()).unwrap_or(text!("Homework"));
        Assignment { title: title.to_owned(), ..draft }
    }

    fn restore_draft(&self) {
        if *self.store.get().draft == Assignment::default() {
            let draft = stored::read(DRAFT_KEY).and_then(|it| Assignment::parse(&it).ok());
            self.store.reduce_mut(|state| state.draft = Rc::new(draft.unwrap_or_default()));
        }
    }

    pub fn change_draft<T>(&self, change: impl FnOnce(&mut Assignment) -> T) -> T {
        let result = self.store.reduce_mut(|state| change(Rc::make_mut(&mut state.draft)));
        stored::keep(DRAFT_KEY, Some(&self.store.get().draft.to_text()));
        result
    }

    fn has_task(&self, name: &str) -> bool {
        self.store.get().draft.tasks.iter().any(|it| it.name == name)
    }

    /// It gets a random seed, so that students cannot draw the same variants.
    fn add_exercise(&self, line: &str) -> Result<()> {
        self.change_draft(|draft| draft.add_exercise(line, practice::seed() as u32))
    }

    /// Adds an exercise, a lesson or a challenge of the page, or those of a chapter that the assignment lacks.
    async fn add_bundled(&self, name: &str) -> Result<()> {
        if let Some(line) = name.strip_prefix(EXERCISE) {
            return self.add_exercise(line);
        }
        let course = Index::fetch(&self.driver).await?;
        let is_missing = |it: &&Listed| !self.has_task(it.name());
        let tasks: Vec<&Listed> = match course.chapter(name) {
            Some(chapter) => {
                self.change_draft(|draft| {
                    if draft.title.is_empty() {
                        draft.title.clone_from(&chapter.title);
                    }
                });
                chapter.tasks().filter(is_missing).collect()
            }
            None => course.entries().filter(|it| it.name() == name).collect(),
        };
        for task in tasks {
            let text = platform::fetch_text(&task.address()).await;
            Driver::fetch_code(&Code::missing(text.iter().flat_map(|it| it.lines()))).await;
            self.add(&format!("{}.md", task.name()), text).await?;
        }
        let mut kinds = course.chapter(name).into_iter().flat_map(Chapter::exercises);
        kinds.try_for_each(|kind| match self.has_task(kind.name()) {
            true => Ok(()),
            false => self.add_exercise(kind.name()),
        })
    }

    /// Adds a lesson, a challenge, or the title, the rules and the tasks of a saved assignment.
    async fn add(&self, name: &str, text: Result<String>) -> Result<()> {
        // The tasks keep the order in which they were chosen.
        while self.store.get().checking.is_some() {
            platform::pause(SLICE_MS as u32).await;
        }
        let added = async {
            let text = text?;
            let tasks = match Kind::of(&text) {
                Some(_) => {
                    let Assignment { title, tasks, any_answer, tries } = Assignment::parse(&text)?;
                    self.change_draft(|draft| {
                        (draft.title, draft.any_answer, draft.tries) = (title, any_answer, tries)
                    });
                    tasks
                }
                None => vec![Task::new(name, text)],
            };
            for task in tasks {
                self.check(&task).await?;
                self.change_draft(|draft| draft.add(task))?;
            }
            Ok(())
        };
        added.await.map_err(|error| not_added(name, &error))
    }

    /// Tries the solution with all values, which can take seconds, so the page shows the progress.
    async fn check(&self, task: &Task) -> Result<()> {
        let (mut checks, mut drawn_ms, mut result) = (task.checks()?, platform::clock_ms(), Ok(()));
        let all = checks.len();
        while result.is_ok()
            && let Some(checked) = checks.next()
        {
            result = checked;
            if platform::clock_ms() - drawn_ms > SLICE_MS {
                let words =
                    text!("Trying the solution of {task} with all values", task = task.name);
                self.store.reduce_mut(|it| it.checking = Some((words, [all - checks.len(), all])));
                platform::breathe().await;
                drawn_ms = platform::clock_ms();
            }
        }
        self.store.reduce_mut(|state| state.checking = None);
        result
    }

    /// Adds an image to each task that lacks one of this name. The browser does not tell a file's folder.
    fn add_image(&self, name: &str, bytes: Result<Vec<u8>>) -> Result<()> {
        let is_named = |address: &String| {
            let file = address.rsplit('/').next().unwrap_or_default();
            file == name || js_sys::decode_uri_component(file).is_ok_and(|it| it == name)
        };
        let add = |draft: &mut Assignment| {
            let mut added = Err(Error::invalid(text!("no task lacks this image")));
            for task in &mut draft.tasks {
                if let Some(address) = task.missing_images().into_iter().find(is_named) {
                    task.add_image(&address, || bytes.clone())?;
                    added = Ok(());
                }
            }
            added
        };
        self.change_draft(add).map_err(|error| not_added(name, &error))
    }

    fn add_files(self: &Rc<Self>, files: Vec<(String, File)>) {
        self.spawn(async move |it| {
            let (images, texts): (Vec<_>, Vec<_>) =
                files.into_iter().partition(|(name, _)| image_type(name).is_some());
            let mut results = Vec::new();
            for (name, file) in texts {
                results.push(it.add(&name, read(&file).await).await);
            }
            for (name, file) in images {
                results.push(it.add_image(&name, read_bytes(&file).await));
            }
            let problems: Vec<_> =
                results.into_iter().filter_map(|it| Some(it.err()?.message)).collect();
            if problems.is_empty() { Ok(()) } else { Err(Error::invalid(problems.join("\n"))) }
        });
    }
}

fn not_added(name: &str, error: &Error) -> Error {
    Error::invalid(text!("{name} was not added: {why}", name, why = error.message))
}
