//! The texts that take the place of the run: the API, a solution, and the link to share.

use yew::prelude::*;

use super::head::query;
use super::on_open;
use super::state::{Aside, Open};
use crate::ui::driver::Handle;
use crate::ui::{platform, share};
use ringscope_course::build::link::Link;
use ringscope_course::lessons::Origin;
use ringscope_page::share::{Wishes, task_frame, task_link};
use ringscope_page::{later, text};

/// The names that the editor completes, each with its parameters.
pub const COMPLETIONS: &str = "ask(node, name, ...args);atLeast(count, promises);replicas(key);ring(key);nodes;\
    disk.get(key);disk.set(key, value);disk.delete(key);disk.keys();now();sleep(ms);console.log(...values);Math.random();\
    crypto.randomUUID();structuredClone(value)";

const API: [(&str, &str); 9] = [
    (
        "put(key, value)\nget(key)\nremove(key)",
        later!(
            "You write these, and clients call them. Returning acknowledges the request, and throwing fails it."
        ),
    ),
    (
        "start(wiped)",
        later!("Runs whenever the node starts, if you write it. A crash loses all variables."),
    ),
    (
        "disk.get(key)\ndisk.set(key, value)\ndisk.delete(key)\ndisk.keys()",
        later!(
            "This node’s disk survives a crash, and needs no await. A missing key gives undefined."
        ),
    ),
    (
        "await ask(node, \"name\", ...args)",
        later!(
            "Calls your function on a node, and gives its result. Throws if that function throws, or after 200 ms."
        ),
    ),
    (
        "await atLeast(count, promises)",
        later!("Gives an array with the first results. Throws once too many have failed."),
    ),
    ("me\nnodes", later!("The name of this node, and the names of all nodes.")),
    (
        "ring(key)\nreplicas(key)",
        later!("All nodes in the order for this key, and the first three of them."),
    ),
    (
        "now()\nawait sleep(ms)\nMath.random()\ncrypto.randomUUID()",
        later!(
            "This node’s clock in milliseconds, a wait, a random number, and a random id. All are simulated."
        ),
    ),
    ("console.log(...values)", later!("Shows values in the run, at their node and turn.")),
];

impl Aside {
    pub fn title(self) -> &'static str {
        match self {
            Self::Api => text!("What a node can do"),
            Self::Solution => text!("A solution"),
            Self::Share => text!("Share"),
        }
    }
}

pub fn aside(aside: Aside, open: &Open, driver: &Handle) -> Html {
    let close = on_open(driver, Open::close_aside);
    let content = match aside {
        Aside::Api => html! {
            <>
                <p>{ text!("Each node runs your whole program, with its own variables. Messages and disks copy values as JSON.") }</p>
                <dl class="build-api">
                    { for API.map(|(code, words)| html! { <div><dt><code translate="no">{ code }</code></dt><dd>{ text::of(words) }</dd></div> }) }
                </dl>
            </>
        },
        Aside::Solution => {
            html! { <pre translate="no" class="listing" id="build-solution">{ open.file.solution.clone() }</pre> }
        }
        Aside::Share => html! {
            <>
                { share::local_notice() }
                <share::CopyBlock id="build-link" name={text!("Link to your code and the shown run")} rows="5" text={link(open)}
                    hint={text!("The code is in the link itself. It does not replace the code of a person who opens it.")} />
                { for without_code(open) }
            </>
        },
    };
    html! {
        <>
            <div class="time-head">
                <h3 id="aside-title" tabindex="-1">{ aside.title() }</h3>
                <button type="button" id="close-aside" onclick={close}>{ text!("Close") }</button>
            </div>
            <div class="build-aside" tabindex="0" role="group" aria-labelledby="aside-title"><div class="lesson">{ content }</div></div>
        </>
    }
}

fn without_code(open: &Open) -> Option<Html> {
    let (page, query, options) = (platform::page_address(), query(open, ""), Wishes::default());
    let (link, frame) =
        task_link(&page, &query, &options).zip(task_frame(&page, &query, &options))?;
    Some(html! {
        <>
            <share::CopyBlock id="level-link" name={text!("Link to the level without your code")} rows="1" text={link} />
            <share::CopyBlock id="level-frame" name={text!("HTML iframe with the level")} rows="3" text={frame} />
        </>
    })
}

fn link(open: &Open) -> String {
    let case = open.results.shown().map(|it| it.replay.case.clone());
    let level = matches!(open.origin, Origin::File(_)).then(|| open.text.clone());
    platform::page_address()
        + &query(open, "")
        + &Link { code: open.code.clone(), case, level }.fragment()
}
