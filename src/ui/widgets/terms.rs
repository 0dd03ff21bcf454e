//! The terms of the glossary in a text. `www/terms/meaning.js` shows the meaning of one that is clicked.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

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

thread_local! {
    /// The language that was asked for last, and its glossary once that has arrived.
    static GLOSSARY: RefCell<(&'static str, Rc<Glossary>)> = RefCell::default();
}

/// Returns the glossary of the page's language. It is empty until it has been fetched; then the page is
/// drawn again.
pub fn glossary(driver: &Handle) -> Rc<Glossary> {
    let (language, driver) = (text::language(), driver.clone());
    if GLOSSARY.with_borrow(|it| it.0 != language) {
        GLOSSARY.set((language, Rc::default()));
        wasm_bindgen_futures::spawn_local(async move {
            let code = if language == text::language::PSEUDO { "en" } else { language };
            // Without the file, terms are ordinary words.
            if let Ok(file) = platform::fetch_text(&format!("text/glossary-{code}.txt")).await
                && language == text::language()
            {
                GLOSSARY.set((language, Rc::new(Glossary::read(&file))));
                driver.redraw();
            }
        });
    }
    GLOSSARY.with_borrow(|it| Rc::clone(&it.1))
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
