//! The tab in which a lecturer makes an assignment.

use std::rc::Rc;

use gloo::file::File;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{back, files, on, problem, use_homework};
use super::state::{Homework, SLICE_MS, read, read_bytes};
use crate::base::{Error, Result};
use crate::ui::driver::{Driver, Feature};
use crate::ui::lessons::course::Index;
use crate::ui::lessons::{Handover, Lessons};
use crate::ui::platform;
use crate::ui::widgets::PanelProps;
use crate::ui::widgets::draft as stored;
use crate::ui::widgets::fields::{checkbox, typed_value};
use ringscope_page::address::Destination;
use ringscope_page::course::{Chapter, Course};
use ringscope_page::homework::{Assignment, Exercise, Kind, Task, image_type, package};
use ringscope_page::lessons::{ASSIGN, HOMEWORK, Listed, slips};
use ringscope_page::session::on_demand::Code;
use ringscope_page::text;

/// The storage key of the assignment that is being made.
const DRAFT_KEY: &str = "ringscope/assignment-draft";

#[component]
pub fn Author(props: &PanelProps) -> Html {
    let (homework, options) = (use_homework(props, ASSIGN), use_state(Html::default));
    let (fetching, setter) = (Rc::clone(&homework), options.setter());
    use_effect_with(props.is_hidden, move |is_hidden| {
        if !is_hidden {
            fetching.spawn(async move |it| {
                it.restore_draft();
                let course = Index::of(&it.driver).fetch().await?;
                setter.set(bundled(&course));
                let wanted = Handover::of(&it.driver).to_assign.take();
                it.add_bundled(&wanted.unwrap_or_default()).await
            });
        }
    });
    let follow = props.driver.on(|driver, text: Option<String>| {
        if let Some(draft) = text.and_then(|it| Assignment::parse(&it).ok()) {
            Homework::of(driver).state.borrow_mut().draft = draft;
            driver.redraw();
        }
    });
    stored::use_other_tabs(DRAFT_KEY.to_owned(), follow);
    if props.is_hidden {
        return Html::default();
    }
    let (draft, typing) = (&homework.state.borrow().draft, Rc::clone(&homework));
    let oninput = move |event| typing.change_draft(|draft| draft.title = typed_value(&event));
    let ticking = Rc::clone(&homework);
    let set_any_answer = Callback::from(move |is_on| {
        ticking.change_draft(|draft| draft.any_answer = is_on);
        ticking.driver.redraw();
    });
    html! {
        <div class="lesson homework">
            { back(&props.driver) }
            <h3>{ ASSIGN.label() }</h3>
            <label>{ text!("Title") }
                <input id="assignment-title" value={draft.title.clone()} placeholder={text!("Homework")} maxlength="200" {oninput} />
            </label>
            <ol id="assigned" class="unmarked">{ for draft.tasks.iter().enumerate().map(|(at, it)| task(at, it, &homework)) }</ol>
            { additions(&options, &homework) }
            if let Some((words, [done, all])) = &homework.state.borrow().checking {
                <label id="checking-task">{ words }<progress max={all.to_string()} value={done.to_string()} /></label>
            }
            { problem(&homework) }
            { stored::warning("assignment-unsaved", DRAFT_KEY, "assignment.json".to_owned()) }
            { checkbox("any-answer", draft.any_answer, text!("Give the point for any prediction, right or wrong"), set_any_answer) }
            if !draft.tasks.is_empty() { { outputs(&homework) } }
        </div>
    }
}

/// Returns the chapters, lessons and challenges of the page as options, whose values are their names.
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
    course.chapters.iter().map(group).collect()
}

fn task(at: usize, task: &Task, homework: &Rc<Homework>) -> Html {
    let Ok(exercise) = Exercise::parse(&task.text) else { return Html::default() };
    let change = |change: fn(&mut Vec<Task>, usize)| {
        homework.driver.on_click(move |driver| {
            Homework::of(driver).change_draft(|draft| change(&mut draft.tasks, at));
            driver.redraw();
        })
    };
    html! {
        <li>
            <span>
                <b>{ exercise.title() }</b><small>{ text!("Points: {count}", count = exercise.points().len()) }</small>
                for slip in slips(&task.text) { <small class="missing" lang="en">{ slip.to_string() }</small> }
                for address in task.missing_images() {
                    <small class="missing">{ text!("The image {address} is missing. Add its file.", address) }</small>
                }
            </span>
            if at > 0 {
                <button type="button" class="icon" aria-label={text!("Move up")} onclick={change(|tasks, at| tasks.swap(at, at - 1))}>{ "↑" }</button>
            }
            <button type="button" class="icon" aria-label={text!("Remove")} onclick={change(|tasks, at| drop(tasks.remove(at)))}>{ "✕" }</button>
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
        it.add(&platform::file_name(Exercise::parse(&text)?.title(), "md"), Ok(text)).await
    });
    html! {
        <>
            <select id="add-task" aria-label={text!("Add a lesson or challenge")} {onchange}>
                <option value="" selected=true>{ text!("Add a lesson or challenge") }</option>{ options.clone() }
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

fn outputs(homework: &Rc<Homework>) -> Html {
    let output = |ending: &'static str, label: &'static str, about: &'static str| {
        let onclick = on(homework, async move |it| save(&it.drafted(), ending).await);
        html! {
            <li>
                <button type="button" id={format!("save-assignment-{ending}")} {onclick}>
                    <span class="number" aria-hidden="true">{ "↓" }</span>
                    <span class="what"><b>{ label }</b><span class="about">{ about }</span></span>
                </button>
            </li>
        }
    };
    let try_it = on(homework, async |it| {
        it.set_assignment(it.drafted()).await;
        it.driver.open(Destination::Tab(HOMEWORK));
        Ok(())
    });
    html! {
        <>
            <div class="lesson-list"><ol class="unmarked">
                { output("json", text!("Save as a file"), text!("Students drop it onto this page. Keep a copy for grading.")) }
                { output("html", text!("Save as a web page"), text!("One file with the simulator in it. It opens without a network.")) }
                { output("zip", text!("Save as a SCORM package"), text!("For Moodle, Canvas, Blackboard or ILIAS. It reports the score.")) }
            </ol></div>
            <div><button type="button" id="try-assignment" onclick={try_it}>{ text!("Try as a student") }</button></div>
            <p class="hint">{ text!("The page hides all solutions, but students can read them in these files. Only the web page and the package leave out the solutions of your own levels.") }</p>
        </>
    }
}

async fn save(assignment: &Assignment, ending: &str) -> Result<()> {
    let page = platform::fetch_text("ringscope.html");
    let bytes = match ending {
        "json" => assignment.to_text().into_bytes(),
        "html" => package::html(assignment, &page.await?)?.into_bytes(),
        _ => package::scorm(assignment, &page.await?)?,
    };
    platform::save_file(&platform::file_name(&assignment.title, ending), &bytes)
}

impl Homework {
    fn drafted(&self) -> Assignment {
        let draft = self.state.borrow().draft.clone();
        let title =
            Some(draft.title.trim()).filter(|it| !it.is_empty()).unwrap_or(text!("Homework"));
        Assignment { title: title.to_owned(), ..draft }
    }

    fn restore_draft(&self) {
        let draft = &mut self.state.borrow_mut().draft;
        if *draft == Assignment::default() {
            *draft = stored::read(DRAFT_KEY)
                .and_then(|it| Assignment::parse(&it).ok())
                .unwrap_or_default();
        }
    }

    fn change_draft<T>(&self, change: impl FnOnce(&mut Assignment) -> T) -> T {
        let draft = &mut self.state.borrow_mut().draft;
        let result = change(draft);
        stored::keep(DRAFT_KEY, Some(&draft.to_text()));
        result
    }

    /// Adds a lesson or a challenge of the page, or those of a chapter that the assignment lacks.
    async fn add_bundled(&self, name: &str) -> Result<()> {
        let course = Index::of(&self.driver).fetch().await?;
        let is_missing =
            |it: &&Listed| self.drafted().tasks.iter().all(|task| task.name != it.name());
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
            self.driver.redraw();
        }
        Ok(())
    }

    /// Adds a lesson, a challenge, or the title, the rules and the tasks of a saved assignment.
    async fn add(&self, name: &str, text: Result<String>) -> Result<()> {
        // The tasks keep the order in which they were chosen.
        while self.state.borrow().checking.is_some() {
            platform::pause(SLICE_MS as u32).await;
        }
        let added = async {
            let text = text?;
            let tasks = match Kind::of(&text) {
                Some(_) => {
                    let Assignment { title, tasks, any_answer } = Assignment::parse(&text)?;
                    self.change_draft(|draft| {
                        (draft.title, draft.any_answer) = (title, any_answer)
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
                self.state.borrow_mut().checking = Some((words, [all - checks.len(), all]));
                self.driver.redraw();
                platform::breathe().await;
                drawn_ms = platform::clock_ms();
            }
        }
        self.state.borrow_mut().checking = None;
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
