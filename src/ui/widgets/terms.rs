//! The terms of the glossary in a text. `www/terms/meaning.js` shows the meaning of one that is clicked.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;
use yewdux::Store;

use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use ringscope_course::lessons::glossary::{Glossary, Term};
use ringscope_page::text;

part!(
    /// Marks the terms of one text, for the code of the first screen.
    pub MARKED: fn(&Handle, &str) -> Html = |driver, text| Terms::new(driver).find_in(text),
    in inspector
);

/// The language that was asked for last, and its glossary once that has arrived.
#[derive(Default)]
struct Meanings {
    language: &'static str,
    glossary: Rc<Glossary>,
}

impl Store for Meanings {
    fn new(_: &yewdux::Context) -> Self {
        Self::default()
    }

    /// The first text with terms asks for the glossary while it is drawn.
    fn should_notify(&self, _: &Self) -> bool {
        !self.glossary.0.is_empty()
    }
}

/// Returns the glossary of the page's language. It is empty until it has been fetched.
pub fn glossary(driver: &Handle) -> Rc<Glossary> {
    let (language, store) = (text::language(), driver.store::<Meanings>());
    if store.get().language != language {
        store.set(Meanings { language, glossary: Rc::default() });
        let store = store.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let code = if language == text::language::PSEUDO { "en" } else { language };
            // Without the file, terms are ordinary words.
            if let Ok(file) = platform::fetch_text(&format!("text/glossary-{code}.txt")).await
                && language == text::language()
            {
                store.set(Meanings { language, glossary: Rc::new(Glossary::read(&file)) });
            }
        });
    }
    Rc::clone(&store.get().glossary)
}

/// Marks each term where it first appears in some texts, such as those of a step.
pub struct Terms {
    glossary: Rc<Glossary>,
    marked: RefCell<Vec<String>>,
}

impl Terms {
    pub fn new(driver: &Handle) -> Self {
        Self { glossary: glossary(driver), marked: RefCell::default() }
    }

    pub fn find_in(&self, text: &str) -> Html {
        let (mut pieces, mut end) = (Vec::<Html>::new(), 0);
        for (place, term) in self.glossary.find(text) {
            if !self.marked.borrow().contains(&term.name) {
                pieces.push(text[end..place.start].to_owned().into());
                end = place.end;
                pieces.push(self.mark(term, text[place].to_owned().into()));
            }
        }
        pieces.into_iter().chain([text[end..].to_owned().into()]).collect()
    }

    /// Shows words as the term with this name, if there is one.
    pub fn named(&self, name: &str, words: Html) -> Html {
        match self.glossary.named(name) {
            Some(term) => self.mark(term, words),
            None => words,
        }
    }

    /// No `button`, which could not break at the end of a line.
    fn mark(&self, Term { name, meaning, .. }: &Term, words: Html) -> Html {
        self.marked.borrow_mut().push(name.clone());
        html! {
            <span class="term" role="button" tabindex="0" data-name={name.clone()} data-meaning={meaning.clone()}>{ words }</span>
        }
    }
}
