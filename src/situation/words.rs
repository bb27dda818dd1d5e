//! A situation in words: the faults, the leader, the jobs that work, and the job that fails with its remedy.

use super::Situation;
use super::acknowledged::{Danger, Miss};
use super::job::{Claim, Verdict};
use super::probe::{chosen, nodes_where, running};
use super::remedy::Remedy;
use super::steady::leaders;
use crate::model::action::ActionKind;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Operation;
use crate::protocol::wording::listed;
use crate::scenario::Language;
use crate::world::{Status, World};
use stdx::{Phrase, Say, phrase};

/// The leading roles whose holder the sentences name.
const OFFICES: [&str; 4] = ["leader", "primary", "sequencer", "holder"];
/// A smaller offset of a clock is ordinary skew, and not worth a sentence.
const CLOCK_OFFSET_MS_MIN: u64 = 200;

/// The sentences, and the clause among them that says what fails.
pub type Sentences = (Vec<Phrase>, Option<Phrase>);

impl Situation {
    /// The language is that of a scenario's own wording; the page translates the rest.
    pub fn words(&self, language: Language) -> Sentences {
        let world = &self.world;
        let failure = self.failure(language);
        let heals = match &self.remedy {
            Some(Remedy::Any { repairs, .. } | Remedy::Together { repairs, .. }) => {
                repairs.contains(&ActionKind::HealAll)
            }
            _ => false,
        };
        let mut clauses = faults(world);
        clauses.extend(cuts(world, heals));
        clauses.extend(leadership(
            world,
            self.verdicts.iter().any(|it| matches!(it.claim, Claim::Declared(..))),
        ));
        clauses.extend(self.successes(language));
        if let Some(failure) = &failure {
            clauses.extend(with_remedy(failure.clone(), self.remedy.as_ref(), world));
        }
        clauses.extend(self.danger.as_ref().map(danger));
        clauses.extend(
            world
                .violations()
                .first()
                .map(|it| phrase!("A guarantee was broken at step {0}", it.step)),
        );
        (clauses.iter().map(|clause| phrase!("{0}.", *clause)).collect(), failure)
    }

    /// The operations that succeed, or fail, for every client that tried them.
    fn operations(&self, works: bool) -> Vec<&Operation> {
        let requests = self.verdicts.iter().filter_map(|verdict| match &verdict.claim {
            Claim::Request(_, operation) => Some((operation, verdict.works)),
            _ => None,
        });
        let mut operations = Vec::from_iter(requests.clone().map(|(operation, _)| operation));
        operations.dedup();
        operations
            .retain(|operation| requests.clone().all(|it| it.0 != *operation || it.1 == works));
        operations
    }

    fn successes(&self, language: Language) -> Vec<Phrase> {
        let others =
            self.verdicts.iter().filter(|it| it.works && !matches!(it.claim, Claim::Request(..)));
        let served = match chosen(&self.world).filter(|_| self.world.violations().is_empty()) {
            Some(value) => Some(phrase!("“{0}” is chosen", value)),
            None => requests(&self.operations(true), true),
        };
        served.into_iter().chain(others.flat_map(|it| self.clauses(it, language))).collect()
    }

    fn failure(&self, language: Language) -> Option<Phrase> {
        self.clauses(self.verdicts.iter().find(|verdict| !verdict.works)?, language)
            .into_iter()
            .next()
    }

    fn clauses(&self, verdict: &Verdict, language: Language) -> Vec<Phrase> {
        match (&verdict.claim, verdict.works) {
            (Claim::Request(_, operation), _) => Vec::from_iter(self.failed_requests(operation)),
            (Claim::Copies(key), true) => {
                vec![phrase!("All running copies of {0} have the same value", key)]
            }
            (Claim::Copies(key), false) => vec![phrase!("The copies of {0} differ", key)],
            (Claim::Liveness(names), true) => {
                names.iter().map(|name| phrase!("“{0}” holds", name)).collect()
            }
            (Claim::Liveness(names), false) if !self.world.possible_actions().is_empty() => names
                .iter()
                .map(|name| phrase!("Without a further action, “{0}” stays false", name))
                .collect(),
            (Claim::Liveness(names), false) => {
                names.iter().map(|name| phrase!("“{0}” stays false", name)).collect()
            }
            (Claim::Declared(words, _), _) => {
                let text = if language == Language::En { &words.en } else { &words.zh };
                Vec::from_iter(
                    Some(text.trim_end_matches(['.', '。']))
                        .filter(|it| !it.is_empty())
                        .map(|it| it.said()),
                )
            }
        }
    }

    fn failed_requests(&self, operation: &Operation) -> Option<Phrase> {
        let failing_for_all = self.operations(false);
        if failing_for_all.contains(&operation) {
            return requests(&failing_for_all, false);
        }
        let clients = self.verdicts.iter().filter_map(|verdict| match &verdict.claim {
            Claim::Request(client, asked) if asked == operation && !verdict.works => Some(client),
            _ => None,
        });
        Some(phrase!(
            "Other clients can complete “{1}”, but {0} cannot",
            listed(clients),
            operation.kind().name
        ))
    }
}

fn requests(operations: &[&Operation], works: bool) -> Option<Phrase> {
    use Operation::{Get, Lock, Propose, Transfer, Unlock};
    let key = operations.first()?.key();
    Some(match (operations, works) {
        ([_, _], true) => phrase!("Writes and reads of {0} succeed", key),
        ([_, _], false) => phrase!("No write or read of {0} succeeds", key),
        ([Get { .. }], true) => phrase!("Reads of {0} succeed", key),
        ([Get { .. }], false) => phrase!("No read of {0} succeeds", key),
        ([Transfer { .. }], true) => phrase!("A new transfer can commit"),
        ([Transfer { .. }], false) => phrase!("No new transfer commits"),
        ([Propose { .. }], true) => phrase!("A new proposal gets an answer"),
        ([Propose { .. }], false) => phrase!("No proposal is answered"),
        ([Lock { .. } | Unlock { .. }], true) => {
            phrase!("Requests to lock and unlock are answered")
        }
        ([Lock { .. } | Unlock { .. }], false) => {
            phrase!("No request to lock or unlock is answered")
        }
        (_, true) => phrase!("Writes of {0} succeed", key),
        (_, false) => phrase!("No write of {0} succeeds", key),
    })
}

fn faults(world: &World) -> Vec<Phrase> {
    let with_status = |status| nodes_where(world, |node| world.status(node) == status);
    let [up, paused, down] = [Status::Up, Status::Paused, Status::Down].map(with_status);
    let mut faults = Vec::from_iter(match (&down[..], &up[..]) {
        ([], _) => None,
        ([node], _) => Some(phrase!("{0} is down", node)),
        (_, []) if paused.is_empty() => Some(phrase!("All nodes are down")),
        ([_, _, _, ..], [node]) if paused.is_empty() => Some(phrase!("Only {0} is running", node)),
        _ if paused.is_empty() && down.len() > up.len().max(2) => {
            Some(phrase!("Only {0} of {1|node|nodes} run", up.len(), world.config().nodes))
        }
        _ => Some(phrase!("{0} are down", listed(&down))),
    });
    faults.extend(paused.iter().map(|node| phrase!("{0} is paused", node)));
    faults.extend(match &liars(world)[..] {
        [] => None,
        [node] => Some(phrase!("{0} is Byzantine", node)),
        nodes => Some(phrase!("{0} are Byzantine", listed(nodes))),
    });
    let stalled = up.iter().filter(|node| world.is_disk_held(**node));
    faults.extend(stalled.map(|node| phrase!("{0}’s disk is stalled", node)));
    faults.extend(wrong_clock(world, &up));
    faults
}

fn liars(world: &World) -> Vec<NodeId> {
    nodes_where(world, |node| world.status(node) == Status::Up && world.is_liar(node))
}

/// Names one clock only, since a protocol about clocks may give each node its own error.
fn wrong_clock(world: &World, running: &[NodeId]) -> Option<Phrase> {
    let offset_ms = |node: &NodeId| world.clock(*node).0.abs_diff(world.now_ms());
    let node = running.iter().copied().max_by_key(offset_ms)?;
    match world.clock(node) {
        (_, ..=999) => Some(phrase!("{0}’s clock runs slow", node)),
        (_, 1001..) => Some(phrase!("{0}’s clock runs fast", node)),
        _ if offset_ms(&node) < CLOCK_OFFSET_MS_MIN => None,
        // A command may have corrected the clock within the node, where the world does not see it.
        _ if !world.descriptor().commands.is_empty() => None,
        _ => Some(phrase!("{0}’s clock is off by {1} ms", node, offset_ms(&node))),
    }
}

/// Names the smaller side of a partition into two. A cut around crashed nodes alone matters only if the
/// remedy heals it.
fn cuts(world: &World, is_in_remedy: bool) -> Option<Phrase> {
    let all = NodeSet::all(world.config().nodes);
    let unreachable = |node: NodeId| world.cuts()[node.index()].nodes();
    let far = unreachable(NodeId(0));
    let near = all.without(far);
    if far.is_empty()
        || all.iter().any(|node| unreachable(node) != if far.contains(node) { near } else { far })
    {
        return world.has_cuts().then(|| phrase!("Some links are cut"));
    }
    let side = if near.len() < far.len() { near } else { far };
    match Vec::from_iter(
        side.iter().filter(|node| is_in_remedy || world.status(*node) != Status::Down),
    )[..]
    {
        [] => None,
        [node] => Some(phrase!("{0} is cut off", node)),
        ref nodes => Some(phrase!("{0} are cut off", listed(nodes))),
    }
}

/// Names the leaders. Their absence is left out beside `job` blocks, which would repeat it.
fn leadership(world: &World, has_own_words: bool) -> Option<Phrase> {
    let role_of = |node: &NodeId| world.node_view(*node).role;
    let leaders =
        Vec::from_iter(leaders(world).into_iter().filter(|node| OFFICES.contains(&role_of(node))));
    match &leaders[..] {
        [] if has_own_words => None,
        [] => running(world)
            .iter()
            .any(|node| role_of(node) == "candidate")
            .then(|| phrase!("No running node leads")),
        [node] => Some(phrase!("{0} is the {1}", node, role_of(node))),
        [first, ..] => (leaders.iter().all(|node| role_of(node) == role_of(first)))
            .then(|| phrase!("{0} each act as {1}", listed(&leaders), role_of(first))),
    }
}

/// Describes a failure together with its remedy. The word “until” implies that nothing else helps, so it is
/// used only if all other repairs were tried and there is no Byzantine node, whose messages are never tried.
fn with_remedy(failure: Phrase, remedy: Option<&Remedy>, world: &World) -> Vec<Phrase> {
    let (condition, is_needed) = match remedy {
        None | Some(Remedy::NoFault) => return vec![failure],
        Some(Remedy::Incurable) => {
            return vec![failure, phrase!("Repairs alone would not change that")];
        }
        Some(Remedy::Any { repairs, is_needed }) => (any_of(repairs, world), *is_needed),
        // After repairs one by one, a command may still help.
        Some(Remedy::Together { repairs, is_simultaneous: true, .. }) => {
            (phrase!("{0}, all while the run is paused", all_of(repairs, world)), false)
        }
        Some(Remedy::Together { repairs, is_needed, .. }) => (all_of(repairs, world), *is_needed),
    };
    match is_needed && liars(world).is_empty() {
        true => vec![phrase!("{0} until {1}", failure, condition)],
        false => vec![failure, phrase!("One way out: {0}", condition)],
    }
}

/// The nodes that restart, and the other repairs in words.
fn split_restarts(repairs: &[ActionKind], world: &World) -> (Vec<NodeId>, Vec<Phrase>) {
    let (mut nodes, mut others) = (Vec::new(), Vec::new());
    for repair in repairs {
        match repair {
            ActionKind::Restart(node) => nodes.push(*node),
            _ => others.push(event(repair, world)),
        }
    }
    (nodes, others)
}

fn any_of(repairs: &[ActionKind], world: &World) -> Phrase {
    let either = |options: Vec<Phrase>| {
        options.into_iter().reduce(|one, other| phrase!("{0} or {1}", one, other))
    };
    let (nodes, mut events) = split_restarts(repairs, world);
    if events.is_empty()
        && nodes.len() > 1
        && nodes.len() == crate::world::repair::repairs(world).len()
    {
        return phrase!("one returns");
    }
    events.extend(
        either(nodes.iter().map(Say::said).collect()).map(|nodes| phrase!("{0} restarts", nodes)),
    );
    either(events).unwrap_or_default()
}

fn all_of(repairs: &[ActionKind], world: &World) -> Phrase {
    let (nodes, events) = split_restarts(repairs, world);
    let others = events.into_iter().reduce(|one, other| phrase!("{1} and {0}", other, one));
    match (others, &nodes[..]) {
        (others, []) => others.unwrap_or_default(),
        (None, [node]) => phrase!("{0} restarts", node),
        (None, _) => phrase!("{0} restart", listed(&nodes)),
        (Some(others), [node]) => phrase!("{0} and {1} restarts", others, node),
        (Some(others), _) => phrase!("{0} and {1} restart", others, listed(&nodes)),
    }
}

fn event(repair: &ActionKind, world: &World) -> Phrase {
    match repair {
        ActionKind::Resume(node) => phrase!("{0} resumes", node),
        ActionKind::SyncDisk(node) => phrase!("{0}’s disk works again", node),
        ActionKind::SetClockRate { node, .. } => {
            phrase!("{0}’s clock runs at true speed", node)
        }
        &ActionKind::RecoverSite(site) => {
            phrase!("the site {0} is back", world.sites()[usize::from(site)].name)
        }
        _ => phrase!("the network heals"),
    }
}

fn danger(Danger { key, value, miss }: &Danger) -> Phrase {
    match miss {
        Miss::At(node) => {
            phrase!("A read sent to {2} misses the acknowledged write {0} = {1}", key, value, node)
        }
        Miss::AppendAt(node) => {
            phrase!("A read sent to {1} misses the acknowledged append of “{0}”", value, node)
        }
        Miss::AfterCrashOf(node) => phrase!(
            "If {2} crashes, a read misses the acknowledged write {0} = {1}",
            key,
            value,
            node
        ),
    }
}
