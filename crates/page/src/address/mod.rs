//! Parameters of the page's address: visible content, open tab, and appearance.
//!
//! ```text
//!   ?show=console,faults   only this content          #panel=faults   the open tab
//!   ?hide=snapshots,trace  everything except this
//!   ?theme=dark            or light                   ?embed=true      no header, no footer
//!   ?projector=true        present mode: large, high contrast, no panels
//!   #run=…                 a run as a link: see `share`; other parameters of the run: see `run_options`
//!   #table=Messages        the current table of that run
//!   #compare=…             the text of a comparison: see `comparison`; &sides=1,2 shows two of its runs
//!   #explore               the cluster of Explore, unless the reader has saved one
//!   ?view=merkle           the view beside the ring: see `views`
//!   ?chapter=quorums       opens the course at a chapter
//!   ?lesson=05-stale-read  opens a lesson, by its name or address
//!   ?challenge=one-copy    the same for a challenge; &moves= plays a solution
//!   ?build=versions        the same for a level; #code=… has a program and its run
//!   ?practice=replicas     exercises of a kind, or of a line: see `practice`
//!   ?assignment=week.json  opens homework
//! ```
//!
//! An invalid value is reported to the user and ignored. Unknown parameters, such as `utm_source`,
//! are ignored without a message. Must not depend on: the browser's window and history, DOM
//! elements.

mod activity;
pub mod run_options;
mod tabs;

pub use activity::{Activity, moves_of_query, with_moves, without_activity};
pub use tabs::{Destination, Place, Tab};

use crate::text;
use crate::text::language;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use ringscope_engine::base::named;
use run_options::RunOptions;

named! {
    /// Content that an address can name. [`Destination`] gives its place on the page.
    Panel:
    /// The timeline.
    Trace = "trace",
    Console = "console",
    Tables = "tables",
    Code = "code",
    Cluster = "cluster",
    Workload = "workload",
    Faults = "faults",
    Inspect = "inspect",
    Charts = "charts",
    Run = "run",
    Backups = "backups",
    Snapshots = "snapshots",
    Lessons = "lessons",
    Files = "files",
    Share = "share"
}

impl Panel {
    /// The name in addresses and element ids.
    pub fn id(self) -> &'static str {
        self.name()
    }

    /// Whether it is more than a lesson and its pictures.
    pub fn is_tool(self) -> bool {
        !matches!(self, Panel::Lessons | Panel::Trace)
    }

    /// The name in words.
    pub fn label(self) -> &'static str {
        match self {
            Panel::Trace => text!("Trace"),
            Panel::Console => text!("Console"),
            Panel::Tables => text!("Tables"),
            Panel::Code => text!("Code"),
            Panel::Cluster => text!("Cluster"),
            Panel::Workload => text!("Workload"),
            Panel::Faults => text!("Faults"),
            Panel::Inspect => text!("Inspector"),
            Panel::Charts => text!("Charts"),
            Panel::Run => text!("History"),
            Panel::Backups => text!("Backups"),
            Panel::Snapshots => text!("Snapshots"),
            Panel::Lessons => text!("Lessons"),
            Panel::Files => text!("Files"),
            Panel::Share => text!("Share"),
        }
    }
}

/// The parameters of an address.
#[derive(Clone, PartialEq, Eq)]
pub struct Address {
    /// The available panels, in the order of their tabs.
    pub panels: Vec<Panel>,
    /// Whether the page has no header and footer, and is as high as its content.
    pub embed: bool,
    pub projector: bool,
    /// Options of the run and of its playback.
    pub run_options: RunOptions,
    /// Invalid parameters, in words.
    pub mistakes: Vec<String>,
}

impl Address {
    /// Parses a query, with or without its question mark.
    pub fn of_query(query: &str) -> Self {
        let mut mistakes = Vec::new();
        let mut panels = Panel::ALL.to_vec();
        let (mut embed, mut projector) = (false, false);
        let mut options = RunOptions::default();
        for (name, value) in pairs(query) {
            let result = match name {
                "show" => {
                    let shown = parse_panels(name, &value, &mut mistakes);
                    // The trace belongs to the ring, so it stays unless it is hidden explicitly.
                    let stays = |panel: &Panel| *panel == Panel::Trace || shown.contains(panel);
                    if !shown.is_empty() {
                        panels.retain(stays);
                    }
                    Ok(())
                }
                "hide" => {
                    let hidden = parse_panels(name, &value, &mut mistakes);
                    panels.retain(|panel| !hidden.contains(panel));
                    Ok(())
                }
                "theme" if !matches!(&*value, "light" | "dark") => {
                    Err(text!("choose light or dark").to_owned())
                }
                "lang" if language::named(&value).is_none() => {
                    Err(choose_among(&language::ALL.map(|language| language.code)))
                }
                "embed" => switch(&value).map(|is_on| embed = is_on),
                "projector" => switch(&value).map(|is_on| projector = is_on),
                _ => options.read(name, &value),
            };
            mistakes.extend(result.err().map(|advice| ignored(name, &value, &advice)));
        }
        if pairs(query).any(|(name, _)| {
            matches!(name, "chapter" | "assignment") || Activity::named(name).is_some()
        }) {
            // A lesson in the address needs the panel for lessons, even if `show` or `hide` removes
            // it.
            let shown = std::mem::replace(&mut panels, Panel::ALL.to_vec());
            panels.retain(|panel| shown.contains(panel) || *panel == Panel::Lessons);
        }
        Self { panels, embed, projector, run_options: options, mistakes }
    }
}

/// Whether an address with a lesson asks for the tools of the playground: by choosing among them, or by
/// opening one.
pub fn asks_for_tools(query: &str, fragment: &str) -> bool {
    let count = |panels: &[Panel]| panels.iter().filter(|it| it.is_tool()).count();
    let is_chosen = (1..count(&Panel::ALL)).contains(&count(&Address::of_query(query).panels));
    is_chosen
        || opened_name(fragment)
            .is_some_and(|it| !matches!(&*it, "course" | "lessons" | "homework"))
}

/// Returns the query of an embedded page for a tab of its own.
pub fn without_embed(query: &str) -> String {
    with_parameters(query, &["embed"], &[])
}

/// Whether an address brings a cluster of its own: by a link, a script or settings.
pub fn names_cluster(query: &str, fragment: &str) -> bool {
    let options = Address::of_query(query).run_options;
    run_of_fragment(fragment).is_some() || options.scenario.is_some() || !options.is_any_cluster()
}

/// Returns the query of the playground with the reader's own cluster.
pub fn without_cluster(query: &str) -> String {
    let removed =
        ["scenario", "nodes", "n", "r", "w", "seed", "show", "hide", "view", "autoplay", "speed"];
    with_parameters(&without_activity(query), &removed, &[])
}

/// The name of the chapter in a query.
pub fn chapter_of_query(query: &str) -> Option<String> {
    value_of(query, "chapter")
}

/// The address of the assignment in a query.
pub fn assignment_of_query(query: &str) -> Option<String> {
    value_of(query, "assignment")
}

/// The program in a fragment, still encoded.
pub fn code_of_fragment(fragment: &str) -> Option<String> {
    value_of(fragment, "code")
}

fn with_parameters(query: &str, removed: &[&str], parameters: &[(&str, Option<&str>)]) -> String {
    let is_other =
        |it: &&str| !it.is_empty() && !removed.contains(&it.split('=').next().unwrap_or(it));
    let own = parameters
        .iter()
        .filter_map(|(name, value)| Some(format!("{name}={}", encoded((*value)?))));
    let others = query.trim_start_matches('?').split('&').filter(is_other).map(str::to_owned);
    others.chain(own).fold(String::new(), |query, parameter| {
        let separator = if query.is_empty() { "?" } else { "&" };
        query + separator + &parameter
    })
}

/// The name of the tab or panel that a fragment opens.
pub fn opened_name(fragment: &str) -> Option<String> {
    value_of(fragment, "panel")
}

/// The table that a fragment makes the current one.
pub fn table_of_fragment(fragment: &str) -> Option<String> {
    value_of(fragment, "table")
}

/// Begins the fragment of Explore.
pub const EXPLORE: &str = "#explore";

/// Whether a fragment is that of Explore, with any open tab.
pub fn explores(fragment: &str) -> bool {
    value_of(fragment, &EXPLORE[1..]).is_some()
}

/// Begins the fragment with which `ringscope play FILE` opens a recording or a snapshot.
pub const SERVED: &str = "#served=";

/// The name of that file.
pub fn served_of_fragment(fragment: &str) -> Option<String> {
    value_of(fragment, "served")
}

/// The run in a fragment, still encoded.
pub fn run_of_fragment(fragment: &str) -> Option<String> {
    value_of(fragment, "run")
}

/// The text of a comparison in a fragment.
pub fn comparison_of_fragment(fragment: &str) -> Option<String> {
    value_of(fragment, "compare")
}

/// The two configurations of a comparison that a fragment shows side by side, counted from 0.
///
/// # Errors
///
/// A message for the reader, if the fragment does not name two of the `count` configurations.
pub fn sides_of_fragment(fragment: &str, count: usize) -> Result<Option<[usize; 2]>, String> {
    let Some(value) = value_of(fragment, "sides") else { return Ok(None) };
    let place = |number: &str| {
        number.trim().parse::<usize>().ok()?.checked_sub(1).filter(|place| *place < count)
    };
    let sides = value.split_once(',').and_then(|(left, right)| Some([place(left)?, place(right)?]));
    sides.map(Some).ok_or_else(|| {
        ignored("sides", &value, &text!("choose two numbers from 1 to {count}, such as 1,2", count))
    })
}

/// Returns the fragment that opens a comparison, with two of its configurations side by side if they
/// are given.
pub fn fragment_of_comparison(text: &str, sides: Option<[usize; 2]>) -> String {
    let sides = sides.map(|[left, right]| format!("&sides={},{}", left + 1, right + 1));
    format!("#panel=compare&compare={}{}", encoded(text), sides.unwrap_or_default())
}

/// Returns the fragment with another open tab. Its other parts stay.
pub fn with_tab(fragment: &str, tab: Tab) -> String {
    let parameters = fragment.trim_start_matches('#').split('&');
    let others = parameters.filter(|it| !it.is_empty() && !it.starts_with("panel="));
    others.fold("#".to_owned(), |text, parameter| text + parameter + "&") + "panel=" + tab.id
}

fn switch(value: &str) -> Result<bool, String> {
    match value {
        // Moodle appends `?embed=1` to the address of a file.
        "true" | "1" | "" => Ok(true),
        "false" | "0" => Ok(false),
        _ => Err(text!("choose true or false").to_owned()),
    }
}

fn parse_panels(name: &str, value: &str, mistakes: &mut Vec<String>) -> Vec<Panel> {
    let names = value.split(',').map(str::trim).filter(|it| !it.is_empty());
    names.filter_map(|it| parse_panel(name, it).map_err(|why| mistakes.push(why)).ok()).collect()
}

fn parse_panel(name: &str, value: &str) -> Result<Panel, String> {
    Panel::named(value)
        .ok_or_else(|| ignored(name, value, &choose_among(&Panel::ALL.map(Panel::id))))
}

pub(crate) fn choose_among(names: &[&str]) -> String {
    text!("choose among {names}", names = names.join(", "))
}

pub(crate) fn ignored(name: &str, value: &str, advice: &str) -> String {
    text!("Ignored URL parameter {name}={value}: {choose}.", name, value, choose = advice)
}

/// Returns the names and decoded values of a query or fragment.
fn pairs(text: &str) -> impl Iterator<Item = (&str, String)> {
    let parameters =
        text.trim_start_matches(['?', '#']).split('&').filter(|parameter| !parameter.is_empty());
    parameters.map(|parameter| {
        let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
        (name, decoded(value))
    })
}

pub fn value_of(text: &str, wanted: &str) -> Option<String> {
    pairs(text).find(|(name, _)| *name == wanted).map(|(_, value)| value)
}

/// Encodes a value for a query. The slashes and colons of a URL stay readable.
pub fn encoded(text: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~')
        .remove(b'/')
        .remove(b':');
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// Decodes a value of a query. Invalid sequences stay as they are.
fn decoded(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

/// Returns the name that a build gives code which is fetched on first use: `xtask/src/hosts/version.rs`.
/// `version` is the content of the page's element `ringscope-version`, which pages before 0.6 lack.
pub fn versioned(name: &str, version: Option<&str>) -> String {
    let hash = version.and_then(|it| it.strip_prefix("version")).unwrap_or_default();
    name.replacen('.', &format!("{hash}."), 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(query: &str) -> Vec<&'static str> {
        Address::of_query(query).panels.into_iter().map(Panel::id).collect()
    }

    #[test]
    fn panels_are_shown_and_hidden_by_name() {
        assert_eq!(ids("").len(), Panel::ALL.len());
        assert_eq!(ids("?show=faults,console"), ["trace", "console", "faults"]);
        assert_eq!(ids("?hide=trace&show=console%2Cfaults"), ["console", "faults"]);
        assert_eq!(ids("?show=console&hide=console,trace"), [""; 0]);
        assert_eq!(ids("?show=faults&lesson=01-ring"), ["trace", "faults", "lessons"]);
    }

    #[test]
    fn a_lesson_gets_the_playground_if_the_address_names_its_tools() {
        for rest in ["", "&embed=true", "&hide=trace", "&show=lessons", "&show=trace"] {
            assert!(!asks_for_tools(&format!("?lesson=a{rest}"), "#panel=lessons"), "{rest}");
        }
        for (rest, fragment) in
            [("&show=console", ""), ("&hide=snapshots", ""), ("", "#panel=inspect")]
        {
            assert!(asks_for_tools(&format!("?lesson=a{rest}"), fragment), "{rest}{fragment}");
        }
        assert_eq!(without_embed("?embed=true&lesson=a"), "?lesson=a");
    }

    #[test]
    fn invalid_values_are_reported_and_ignored() {
        let query = "?show=consol&theme=blue&embed=maybe&utm_source=x&projector=true";
        let address = Address::of_query(query);
        assert_eq!(address.panels.len(), Panel::ALL.len());
        assert!(!address.embed && address.projector);
        let mistakes = address.mistakes.join("\n");
        assert_eq!(address.mistakes.len(), 3, "{mistakes}");
        assert!(mistakes.contains("show=consol: choose among trace, console"));
        assert!(mistakes.contains("theme=blue") && mistakes.contains("embed=maybe"), "{mistakes}");
        assert!(Address::of_query("?theme=dark&embed").mistakes.is_empty());
    }

    #[test]
    fn the_fragment_names_the_open_panel_and_keeps_the_rest() {
        assert!(opened_name("").is_none() && opened_name("#run=abc").is_none());
        assert_eq!(opened_name("#panel=faults").as_deref(), Some("faults"));
        assert_eq!(run_of_fragment("#panel=faults&run=a-B_"), Some("a-B_".to_owned()));
        let charts = Tab::new("charts", "", &[]);
        assert_eq!(with_tab("", charts), "#panel=charts");
        assert!(explores(&with_tab(EXPLORE, charts)) && !explores("#panel=explore"));
        let moved = with_tab("#run=a%20b&panel=faults&x=1", Tab::new("branches", "", &[]));
        assert_eq!(moved, "#run=a%20b&x=1&panel=branches");
    }

    #[test]
    fn encoding_is_undone_and_invalid_encoding_is_kept() {
        assert_eq!(decoded("a+b%2Cc%C3%A9"), "a b,cé");
        assert_eq!(decoded("100%&%2".trim_end()), "100%&%2");
    }

    #[test]
    fn a_fragment_brings_back_a_comparison_and_its_sides() {
        let text = "workload 1s # a & b\nr=1\nr=2\n";
        for sides in [None, Some([2, 0])] {
            let fragment = fragment_of_comparison(text, sides);
            assert_eq!(comparison_of_fragment(&fragment).as_deref(), Some(text));
            assert_eq!(sides_of_fragment(&fragment, 3), Ok(sides));
        }
        for wrong in ["0,1", "1,4", "1", "1,2,3", "a,b", ""] {
            let advice = "choose two numbers from 1 to 3, such as 1,2";
            let message = format!("Ignored URL parameter sides={wrong}: {advice}.");
            assert_eq!(sides_of_fragment(&format!("#sides={wrong}"), 3), Err(message));
        }
    }
}
