//! Addresses and markup that open a run.

use quick_xml::escape::escape;

use std::fmt::Write;

use crate::address::Panel;

/// The colour theme of the page that a link opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Look {
    /// The theme of the user's system.
    #[default]
    System,
    Light,
    Dark,
}

/// Options of the page that a link opens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wishes {
    /// Whether it starts to play at once.
    pub plays: bool,
    pub look: Look,
    /// Whether it opens in present mode.
    pub projector: bool,
    /// The only panel to show beside the ring and the timeline. `trace` shows no panel.
    pub panel: Option<Panel>,
    /// The end of the fragment, which opens a tab and a table.
    pub place: String,
}

impl Wishes {
    /// A page with a single panel has no choice of tabs.
    fn place(&self) -> &str {
        if self.panel.is_some() { "" } else { &self.place }
    }

    /// The options as parameters of the address, which are also attributes of the `<ring-scope>`
    /// element.
    fn parameters(&self) -> Vec<(&'static str, &'static str)> {
        let look = match self.look {
            Look::System => None,
            Look::Light => Some("light"),
            Look::Dark => Some("dark"),
        };
        let parameters = [
            ("autoplay", self.plays.then_some("true")),
            ("show", self.panel.map(Panel::id)),
            ("theme", look),
            ("projector", self.projector.then_some("true")),
        ];
        parameters.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }
}

/// Returns the address that opens a run. `page` is the page's own address, without query and
/// fragment.
pub fn link(page: &str, run: &str, options: &Wishes) -> String {
    address(page, run, &options.parameters()) + options.place()
}

/// Returns the address of the chapter, lesson or challenge that a query opens, if it opens one. A fragment
/// after the query stays.
pub fn task_link(page: &str, query: &str, options: &Wishes) -> Option<String> {
    task_address(page, query, options, "")
}

fn task_in(query: &str) -> Option<&str> {
    let kinds = ["chapter=", "lesson=", "challenge=", "build="];
    query.split(['?', '&']).find(|pair| kinds.iter().any(|kind| pair.starts_with(kind)))
}

fn task_address(page: &str, query: &str, options: &Wishes, more: &str) -> Option<String> {
    let (query, fragment) = query.split_at(query.find('#').unwrap_or(query.len()));
    let task = task_in(query)?;
    // Its panel has to stay.
    let parameters = Wishes { panel: None, ..options.clone() }.parameters();
    let link = parameters
        .iter()
        .fold(format!("{page}?{task}"), |link, (name, value)| format!("{link}&{name}={value}"));
    Some(link + more + fragment)
}

fn address(page: &str, run: &str, parameters: &[(&str, &str)]) -> String {
    let mut text = page.to_owned();
    for (at, (name, value)) in parameters.iter().enumerate() {
        // Writing to a string cannot fail.
        let _ = write!(text, "{}{name}={value}", if at == 0 { '?' } else { '&' });
    }
    text + "#run=" + run
}

/// Returns the markup of a frame, to embed the run in another page.
pub fn frame(page: &str, run: &str, options: &Wishes) -> String {
    let mut parameters = options.parameters();
    parameters.push(("embed", "true"));
    iframe(&(address(page, run, &parameters) + options.place()))
}

/// Returns the markup of a frame with the lesson or challenge that a query opens, if it opens one.
pub fn task_frame(page: &str, query: &str, options: &Wishes) -> Option<String> {
    task_address(page, query, options, "&embed=true").map(|link| iframe(&link))
}

fn iframe(address: &str) -> String {
    let address = escape(address);
    format!(
        "<iframe src=\"{address}\" title=\"Ringscope\" width=\"100%\" height=\"800\" loading=\"lazy\" \
         allow=\"clipboard-write; fullscreen\"></iframe>"
    )
}

/// Returns the markup of a `<ring-scope>` element, which creates such a frame, and of the script
/// that it needs once per page.
pub fn element(page: &str, run: &str, options: &Wishes) -> String {
    element_with(page, ("run", run), options)
}

/// Returns that markup for the bundled lesson, challenge or level that a query opens, if it opens one.
pub fn task_element(page: &str, query: &str, options: &Wishes) -> Option<String> {
    let (kind, name) = task_in(query)?.split_once('=')?;
    let is_bundled = !query.contains('#') && !name.contains(['.', '%']);
    let options = Wishes { panel: None, ..options.clone() };
    is_bundled.then(|| element_with(page, (kind, &escape(name)), &options))
}

fn element_with(page: &str, (attribute, content): (&str, &str), options: &Wishes) -> String {
    let folder = page.rfind('/').map_or("", |at| &page[..=at]);
    let mut text =
        format!("<script src=\"{}ring-scope.js\" defer></script>\n<ring-scope", escape(folder));
    for (name, value) in options.parameters() {
        let _ = write!(text, " {name}=\"{value}\"");
    }
    format!("{text} {attribute}=\"{content}\"></ring-scope>")
}

/// Whether an address works only on the computer that shows it.
pub fn is_local(address: &str) -> bool {
    let host = address.split('/').nth(2).unwrap_or_default();
    let name = host.split(':').next().unwrap_or_default();
    address.starts_with("file:")
        || host.starts_with("[::1]")
        || ["localhost", "127.0.0.1", "0.0.0.0"].contains(&name)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "https://example.org/a%22b/index.html";

    #[test]
    fn an_element_names_a_bundled_task() {
        let element = |query| task_element(PAGE, query, &Wishes::default());
        assert!(
            element("?seed=1&lesson=01-ring").unwrap().contains("<ring-scope lesson=\"01-ring\">")
        );
        assert_eq!(
            ["?seed=1", "?lesson=a%2Fb.md", "?lesson=a#text=1"].map(element),
            [None, None, None]
        );
    }

    #[test]
    fn the_link_to_a_challenge_has_no_solution() {
        let dark = Wishes { look: Look::Dark, panel: Some(Panel::Trace), ..Wishes::default() };
        let link = task_link(PAGE, "?lang=de&challenge=a&moves=b", &dark);
        assert_eq!(link, Some(format!("{PAGE}?challenge=a&theme=dark")));
        assert_eq!(task_link(PAGE, "?seed=1", &dark), None);
        let frame = task_frame(PAGE, "?challenge=a&moves=b", &dark).unwrap();
        assert!(frame.contains("?challenge=a&amp;theme=dark&amp;embed=true\""), "{frame}");
    }

    #[test]
    fn links_frames_and_elements_contain_the_options() {
        let plain = Wishes::default();
        assert_eq!(link(PAGE, "AbC", &plain), format!("{PAGE}#run=AbC"));
        let place = Wishes { place: "&panel=item".into(), ..plain.clone() };
        assert_eq!(link(PAGE, "AbC", &place), format!("{PAGE}#run=AbC&panel=item"));
        let panel = Some(Panel::Console);
        let options =
            Wishes { plays: true, look: Look::Dark, projector: false, panel, ..plain.clone() };
        let query = "?autoplay=true&show=console&theme=dark";
        assert_eq!(link(PAGE, "AbC", &options), format!("{PAGE}{query}#run=AbC"));
        let frame = frame(PAGE, "AbC", &options);
        assert!(frame.contains("&amp;theme=dark&amp;embed=true#run=AbC\""), "{frame}");
        let element = element(PAGE, "AbC", &options);
        // Not a module script: on another origin, that would need a CORS header from the server.
        let script = "<script src=\"https://example.org/a%22b/ring-scope.js\" defer></script>\n";
        assert!(element.starts_with(script), "{element}");
        let attributes =
            "<ring-scope autoplay=\"true\" show=\"console\" theme=\"dark\" run=\"AbC\">";
        assert!(element.contains(attributes), "{element}");
    }
}
