//! Former methods, mostly of [`PageSession`], whose code now belongs to a feature. The former paths are in
//! `src/compat` of the package `ringscope`.

mod fields_of_request;
pub mod geometry;
pub mod recent;

use crate::cluster::ownership::PlanOf;
use crate::drawing::seats::Seats;
use crate::files::recording::Recording;
use crate::load::find;
use crate::ring::messages::flights;
use crate::ring::scene::Scene;
use crate::session::forecast::Plan;
use crate::session::motion::Motion;
use crate::session::pace::Pace;
use crate::session::{Done, PageSession, Query};
use ringscope_engine::base::{ClientId, Result};
use ringscope_engine::sim::NetworkPreset;
use ringscope_lab::Finding;
use ringscope_scenario::{Line, parse};

#[doc(hidden)]
impl PageSession {
    pub fn flights(&self) -> impl Iterator<Item = Motion> {
        flights(self)
    }

    pub fn seats(&self) -> Seats {
        Seats::of(self.world().standings())
    }

    pub fn scene(&self) -> Scene {
        Scene::of(self)
    }

    pub fn plan(&self, text: &str) -> Result<Option<Plan>> {
        PlanOf(&parse(text)?.0).view(self)
    }

    pub fn plan_line(&self, line: &Line) -> Result<Option<Plan>> {
        PlanOf(line).view(self)
    }

    pub fn show_finding(&mut self, finding: &Finding, name: &str) -> Result<()> {
        find::show(self, finding, name)
    }

    pub fn show_recording(&mut self, recording: Recording) -> Option<&'static str> {
        recording.show(self)
    }

    /// For the table `late::Late`.
    pub fn carry_out_any(&mut self, line: &Line, client: ClientId) -> Result<Done> {
        self.carry_out(line, client)
    }
}

#[doc(hidden)]
impl Pace {
    pub fn set_network(&mut self, network: NetworkPreset) {
        self.network = network;
    }
}
