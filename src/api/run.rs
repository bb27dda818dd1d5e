//! A scenario and the state that its steps lead to.

use std::fmt;

use super::protocol::{self, NodeView, Protocol};
use super::{Error, ErrorKind};
use crate::model::ids::NodeId;
use crate::scenario::line_reader::Line;
use crate::scenario::link::{self, Link};
use crate::scenario::{Scenario, Step, expect, presets, run, text, transcript};
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::World;
use stdx::Say;

/// A simulated cluster, and the scenario that led to its present state.
///
/// A run is deterministic: [`Run::text`] and [`Run::link`] replay it exactly. Clone it to try another future.
/// `docs/scenarios.md` in the repository lists the header lines and the steps.
#[derive(Clone)]
pub struct Run {
    pub(super) scenario: Scenario,
    pub(super) world: World,
    warnings: Vec<String>,
}

/// An invariant that became false.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Violation {
    /// The invariant's id, such as `election-safety`.
    pub invariant: String,
    /// Why it is false.
    pub reason: String,
    /// The number of the action that violated the invariant, counted from 1.
    pub action: u64,
}

/// A run that a search or a sweep found.
#[derive(Clone, Debug)]
pub struct Counterexample {
    pub(super) reason: String,
    pub(super) run: Run,
}

impl Run {
    /// Parses a scenario and carries out its steps.
    ///
    /// # Errors
    /// The first line that cannot be parsed, is impossible, or expects something false.
    pub fn parse(text: &str) -> Result<Run, Error> {
        let (scenario, lines) = text::parse_with_lines(text).map_err(Error::syntax)?;
        Run::checked(scenario, &lines)
    }

    /// As [`Run::parse`], for a scenario of your own protocol. The scenario's first line is `protocol` and
    /// the `id` of the protocol's [`Descriptor`](protocol::Descriptor). [`protocol`] has an example.
    ///
    /// # Errors
    /// As [`Run::parse`]; or the descriptor has the id of a built-in protocol, or exceeds a limit.
    pub fn parse_with<P: Protocol>(text: &str) -> Result<Run, Error> {
        let definition = protocol::definition::<P>()?;
        let (scenario, lines) = text::parse_native(text, definition).map_err(Error::syntax)?;
        Run::checked(scenario, &lines)
    }

    /// Starts a cluster of the WebAssembly module in this file (`docs/modules.md`). From then on, scenarios
    /// and links can name the module as the first line of [`Run::text`] does.
    ///
    /// # Errors
    /// The file is not a usable module. The error says what it lacks.
    pub fn from_module(file: &[u8]) -> Result<Run, Error> {
        let added = crate::protocols::wasm::add_module(file);
        let definition = added.map_err(|why| Error::new(ErrorKind::Protocol, why))?;
        Run::replayed(Scenario::defined(definition))
    }

    /// Opens a built-in scenario, such as `raft/figure-8`, at its end.
    ///
    /// # Errors
    /// There is none of that name.
    pub fn built_in(name: &str) -> Result<Run, Error> {
        let unknown = || {
            let expected = "a name that `consensus-playground list` prints, such as raft/figure-8";
            Error::new(
                ErrorKind::Scenario,
                format!("there is no scenario “{name}”; expected {expected}"),
            )
        };
        Run::parse(presets::find(name).ok_or_else(unknown)?.text)
    }

    /// Replays a share link to its end: a whole address, or its part from `v1.` on. As in the page, a false
    /// `expect` line does not keep a link from opening; see [`Run::warnings`].
    ///
    /// # Errors
    /// The link is damaged, or one of its steps is impossible.
    pub fn from_link(link: &str) -> Result<Run, Error> {
        let Link { scenario, recorded } = link::decode(link).map_err(link_error)?;
        let difference = match recorded {
            Some(recorded) => Timeline::open_recorded(scenario.clone(), &recorded).map(|it| it.1),
            None => Timeline::open(scenario.clone()).map(|_| None),
        };
        let difference = difference.map_err(link_error)?;
        let mut run = Run::replayed(scenario)?;
        run.warnings.extend(difference.as_ref().map(ToString::to_string));
        Ok(run)
    }

    /// Splits a scenario into the run before its first step and the list of its steps.
    fn start(mut scenario: Scenario) -> Result<(Run, Vec<Step>), Error> {
        // The scenario's blocks (moves and challenges) would not match the steps that the caller adds.
        scenario.blocks = Default::default();
        let world = scenario.entry().world(scenario.config.clone());
        let world = world.map_err(|error| Error::new(ErrorKind::Scenario, error))?;
        let steps = std::mem::take(&mut scenario.steps);
        Ok((Run { scenario, world, warnings: Vec::new() }, steps))
    }

    fn checked(scenario: Scenario, lines: &[u32]) -> Result<Run, Error> {
        let (mut run, steps) = Run::start(scenario)?;
        for (step, line) in steps.into_iter().zip(lines) {
            run.apply(step).map_err(|error| error.at_line(*line))?;
        }
        Ok(run)
    }

    /// Carries out a scenario that the caller did not write: false expectations become warnings.
    pub(super) fn replayed(scenario: Scenario) -> Result<Run, Error> {
        let (mut run, steps) = Run::start(scenario)?;
        for step in steps {
            match run.apply(step) {
                Err(error) if error.kind() == ErrorKind::Expectation => {
                    run.warnings.push(error.to_string())
                }
                other => other?,
            }
        }
        Ok(run)
    }

    /// Records a step and executes it. A step that fails may have been executed in part.
    fn apply(&mut self, step: Step) -> Result<(), Error> {
        let failure = match &step {
            Step::Expect(expectation) => expect::check(&self.world, expectation)
                .err()
                .map(|found| (ErrorKind::Expectation, "false", found)),
            step => (run::step(&mut self.world, self.scenario.pace, step).err())
                .map(|error| (ErrorKind::Step, "impossible", error.said())),
        };
        let failure = failure.map(|(kind, verdict, reason)| {
            let step = self.scenario.step_text(&step);
            Error::new(kind, format!("`{step}` is {verdict}: {reason}"))
        });
        self.scenario.steps.push(step);
        failure.map_or(Ok(()), Err)
    }

    /// Carries out steps, one a line, as a scenario writes them: `crash n1`, `run 500`, `invoke A put x 1`,
    /// `deliver n1->n2`, `expect leader n2`.
    ///
    /// # Errors
    /// The first line that cannot be parsed, is impossible, or expects something false. The run is then as it
    /// was before the call.
    pub fn step(&mut self, steps: &str) -> Result<(), Error> {
        let (world, length) = (self.world.clone(), self.scenario.steps.len());
        let mut lines =
            (1..).zip(steps.lines()).filter(|(number, line)| !Line::new(*number, line).is_empty());
        let result = lines.try_for_each(|(number, line)| {
            self.step_line(line).map_err(|error| error.at_line(number))
        });
        if result.is_err() {
            self.world = world;
            self.scenario.steps.truncate(length);
        }
        result
    }

    fn step_line(&mut self, line: &str) -> Result<(), Error> {
        let steps = text::parse_next_steps(&self.scenario, line).map_err(Error::syntax)?;
        steps.into_iter().try_for_each(|step| self.apply(step))
    }

    /// The number of actions so far: deliveries, timeouts, faults and requests.
    pub fn actions(&self) -> u64 {
        self.world.step()
    }

    /// The simulated time, in milliseconds.
    pub fn now_ms(&self) -> u64 {
        self.world.now_ms()
    }

    /// The state of a node as the page shows it, by a name such as `n1`; `None` if there is no such node.
    pub fn node(&self, name: &str) -> Option<NodeView> {
        NodeId::from_name(name, self.world.config().nodes).map(|node| self.world.node_view(node))
    }

    /// The invariants that became false, the earliest first.
    pub fn violations(&self) -> Vec<Violation> {
        let invariants = self.world.descriptor().invariants;
        let violations = self.world.violations().iter().map(|violation| Violation {
            invariant: invariants[usize::from(violation.invariant)].id.to_owned(),
            reason: violation.why.to_string(),
            action: violation.step,
        });
        violations.collect()
    }

    /// The verdict on this one run, as `consensus-playground run` gives it: on its expectations, its
    /// invariants, the protocol's consistency model, and liveness.
    pub fn conclusion(&self) -> super::Conclusion {
        crate::check::Replay::of(&self.scenario, None).conclusion()
    }

    /// The warnings for a run opened from a link: its false `expect` lines, and where the replay differs from
    /// the recorded run.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// The run as a scenario.
    pub fn text(&self) -> String {
        text::print(&self.scenario)
    }

    /// Every action and its effects, as `consensus-playground run` prints them.
    pub fn transcript(&self) -> String {
        transcript::report(&self.scenario).lines.join("\n")
    }

    /// The share link, from `v1.` on. Append it, after `#`, to the address of a playground.
    ///
    /// # Errors
    /// The run is too long for a link, or it is a run of your own [`Protocol`].
    pub fn link(&self) -> Result<String, Error> {
        if self.scenario.is_native() {
            let id = self.scenario.descriptor().id;
            let message = format!(
                "a run of “{id}” has no link, because the page cannot load a protocol that is defined in \
                 your program; expected a built-in protocol or `protocol written`. `Run::text` replays it"
            );
            return Err(Error::new(ErrorKind::Link, message));
        }
        let timeline = Timeline::open(self.scenario.clone()).map_err(link_error)?;
        let end = Moment { branch: BranchId(0), index: timeline.length(BranchId(0)) };
        let link = timeline.link(self.scenario.clone(), end, u64::MAX);
        link.map_err(|message| Error::new(ErrorKind::Link, message))
    }
}

fn link_error(error: impl Say) -> Error {
    Error::new(ErrorKind::Link, error.said())
}

impl fmt::Debug for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Run").field(&self.text()).finish()
    }
}

impl Counterexample {
    /// A description of the violation at the end of the run, or of the goal that the run reaches.
    pub fn reason(&self) -> &str {
        &self.reason
    }

    /// The run, at its end.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The share link of the run.
    ///
    /// # Errors
    /// As [`Run::link`].
    pub fn link(&self) -> Result<String, Error> {
        self.run.link()
    }
}
