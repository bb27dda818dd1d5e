//! The assertions (`expect` lines) of a scenario, and the code that checks them. They read only what a user
//! sees (views, replies, verdicts), so they need no protocol-specific code.

use crate::history::{earned_verdict, judge_is_ready};
use crate::model::ids::{ClientId, NodeId, RuleId};
use crate::model::view::{NodeView, Shape, WholeLog};
use crate::scenario::{Selector, Step, run};
use crate::world::{Status, World};
use consistency::{Model, Verdict};
use stdx::{Phrase, Say, phrase};

/// An assertion about the state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expectation {
    /// This node is the running leader with the highest term; `None` expects that there is no leader.
    Leader(Option<NodeId>),
    /// A node runs, is paused or is crashed.
    Status(NodeId, Status),
    /// Something about a node: `role`, `term`, `log`, `committed`, `value KEY`, or a field of the
    /// inspector with hyphens for spaces.
    Fact {
        /// The node.
        node: NodeId,
        /// The fact.
        fact: String,
        /// The expected value.
        value: String,
    },
    /// The answer to a client's last operation: a result, `open`, or `gave-up`.
    Reply(ClientId, String),
    /// An invariant, by index, is violated (true) or holds (false).
    Invariant(u8, bool),
    /// Every invariant holds.
    AllHold,
    /// The last action was an operator's command, and its node refused it.
    Refused,
    /// With `true`, a matching message is in flight; with `false`, none is. If the selector has a number, at
    /// least that many are in flight (`true`), or fewer (`false`).
    InFlight(Selector, bool),
    /// The history so far satisfies a consistency model (true) or violates it (false). Both forms fail if the
    /// checker gives up, or if the history could not have shown a violation.
    History(Model, bool),
    /// The last action was decided by this rule (true), or would have been had the rule not been
    /// switched off (false).
    Rule(RuleId, bool),
}

/// Checks an expectation.
///
/// # Errors
/// A description of the actual state, if the expectation is not met.
pub fn check(sim: &World, expectation: &Expectation) -> Result<(), Phrase> {
    let violation =
        |place: u8| sim.violations().iter().find(move |violation| violation.invariant == place);
    match expectation {
        Expectation::Leader(expected) => {
            let found = leader(sim);
            let name = |node: Option<NodeId>| node.map_or("none".to_owned(), |id| id.to_string());
            same(name(*expected), name(found))
        }
        Expectation::Status(node, expected) => {
            same(status_word(*expected).to_owned(), status_word(sim.status(*node)).to_owned())
        }
        Expectation::Fact { node, fact: name, value } => match fact(sim, *node, name) {
            Some(found) => same(value.clone(), found),
            None => Err(phrase!("{0} has no “{1}”", node, name)),
        },
        Expectation::Reply(client, expected) => {
            let last = sim.history().records().iter().rev().find(|record| record.client == *client);
            let Some(last) = last else {
                return Err(phrase!("client {0} has sent no request", client));
            };
            same(
                expected.clone(),
                match (&last.completion, last.gave_up_step) {
                    (Some(completion), _) => completion.outcome.to_string(),
                    (None, Some(_)) => "gave-up".to_owned(),
                    (None, None) => "open".to_owned(),
                },
            )
        }
        Expectation::Invariant(place, violated) => match (violation(*place), violated) {
            (Some(_), true) | (None, false) => Ok(()),
            (None, true) => Err("it holds".into()),
            (Some(violation), false) => Err(violation.why.clone()),
        },
        Expectation::AllHold => match sim.violations().first() {
            None => Ok(()),
            Some(violation) => {
                let id = sim.descriptor().invariants[usize::from(violation.invariant)].id;
                Err(phrase!("{0}: {1}", id, violation.why))
            }
        },
        Expectation::Refused => match sim.last().refused {
            Some(_) => Ok(()),
            None => Err("no command was refused".into()),
        },
        Expectation::InFlight(selector, expected) => {
            let (count, nth) = (run::matching(sim, selector).len(), selector.nth as usize);
            match (count > nth, expected) {
                (true, true) | (false, false) => Ok(()),
                (false, true) if count == 0 => Err("no such message is in flight".into()),
                _ => Err(phrase!("{0} in flight", count)),
            }
        }
        Expectation::History(model, holds) => history(sim, *model, *holds),
        Expectation::Rule(rule, applied) => {
            let last = sim.last();
            let set = if *applied { last.applied } else { last.missed };
            if set.contains(*rule) {
                Ok(())
            } else {
                Err(phrase!("it was not {0}", if *applied { "applied" } else { "missed" }))
            }
        }
    }
}

/// True if an unmet expectation says nothing about the protocol, since the simulator or the checker of
/// histories has reached a limit. A violation is real with or without one.
pub(super) fn is_undecided(sim: &World, expectation: &Expectation) -> bool {
    let has_limit = sim.coverage().cutoffs.has_limit();
    match expectation {
        Expectation::AllHold | Expectation::Invariant(_, false) => false,
        Expectation::History(model, _) => match earned_verdict(sim, *model) {
            Ok(Verdict::GaveUp(_)) => true,
            Ok(Verdict::Violated(_)) => false,
            _ => has_limit,
        },
        _ => has_limit,
    }
}

/// The value of a fact about a node, as [`Expectation::Fact`] compares it.
pub(crate) fn fact(sim: &World, node: NodeId, name: &str) -> Option<String> {
    let whole = match name {
        "log" | "committed" => sim.whole_log(node).map(|log| of_log(&log, name)),
        _ => None,
    };
    let drawn = |name| {
        fact_of(&sim.node_view(node), sim.descriptor().period, name).map(|it| it.to_string())
    };
    whole
        .or_else(|| drawn(name))
        .or_else(|| sim.fact(node, name))
        .or_else(|| drawn(sim.config().present_name(name)))
}

/// Checks that the history checker is loaded, if an expectation among these steps needs it. The page fetches
/// the checker only in that case, not whenever a run is opened.
pub fn require_checker(steps: &[Step]) -> Result<(), &'static str> {
    let is_about_history = |step: &Step| matches!(step, Step::Expect(Expectation::History(..)));
    if steps.iter().any(is_about_history) { judge_is_ready() } else { Ok(()) }
}

fn history(sim: &World, model: Model, expected: bool) -> Result<(), Phrase> {
    match (earned_verdict(sim, model)?, expected) {
        (Verdict::Holds(_), true) | (Verdict::Violated(_), false) => Ok(()),
        (Verdict::Holds(_), false) => Err(phrase!("it is {0}", model.info().id)),
        (Verdict::Violated(violation), true) => Err(violation.explanation),
        (Verdict::GaveUp(why), _) => Err(phrase!("the check gave up: {0}", why)),
        (Verdict::NotApplicable(why), _) => Err(why.into()),
    }
}

/// The running leader of the highest term, ballot or view.
pub fn leader(sim: &World) -> Option<NodeId> {
    (0..sim.config().nodes)
        .map(NodeId)
        .filter(|node| sim.status(*node) == Status::Up && sim.node_shape(*node) == Shape::Double)
        .max_by_key(|node| sim.node_view(*node).period)
}

/// The keyword for a node's status in scenarios.
pub fn status_word(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Down => "crashed",
    }
}

fn same(expected: String, found: String) -> Result<(), Phrase> {
    if expected == found { Ok(()) } else { Err(phrase!("it is {0}", found)) }
}

/// The value of the fact `committed` (the commit index) or `log` (the term of each entry).
fn of_log(log: &WholeLog, fact: &str) -> String {
    match fact {
        "committed" => log.committed.to_string(),
        _ if log.periods.is_empty() => "empty".to_owned(),
        _ => log.periods.iter().map(u64::to_string).collect::<Vec<_>>().join(" "),
    }
}

fn fact_of(view: &NodeView, period: &str, fact: &str) -> Option<Phrase> {
    if fact == "role" {
        return Some(view.role.into());
    }
    if fact == period {
        return Some(view.period.said());
    }
    if fact == "log" || fact == "committed" {
        let cells = &view.logs.first()?.cells;
        let last = cells.iter().rev().find(|cell| cell.committed);
        let (periods, committed) = (cells.iter().map(|cell| cell.period).collect(), last);
        let committed = committed.map_or(0, |cell| cell.index);
        return Some(of_log(&WholeLog { periods, committed }, fact).into());
    }
    if let Some(key) = fact.strip_prefix("value ") {
        let found = view.data.iter().find(|field| field.name == key);
        return Some(found.map_or("absent".into(), |field| field.value.clone()));
    }
    let named = |field: &&crate::model::view::Field| field.name.as_str().replace(' ', "-") == fact;
    let field = view.durable.iter().find(named).or_else(|| view.volatile.iter().find(named))?;
    Some(field.value.clone())
}
