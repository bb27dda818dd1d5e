//! Checks a step's effects before any is applied. A module's output may be anything.

use guest::wire::Effect;
use guest::{Configuration, EntryContent, Invariant, Outcome, RaftRole, RaftState, Request, View};

use super::state::Node;
use super::step::{Input, host_outcome};
use crate::model::operation::Operation;
use crate::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, phrase};

const MESSAGES_MAX: u64 = 1000;
const DISK_BYTES_MAX: u64 = 8 << 20;
/// The maximum number of records on a disk, of decided values, and of entries in a Raft log.
const RECORDS_MAX: u64 = 10_000;
const FIELDS_MAX: u64 = 1000;
/// The limit on numbers that a module reports. JavaScript's numbers are exact only a little beyond this.
const NUMBER_MAX: u64 = 1 << 52;

type Checked = Result<(), Phrase>;

struct Validator<'a> {
    node: &'a Node,
    input: &'a Input,
    messages: u64,
    /// The last index of the Raft log, after the effects validated so far.
    last_index: u64,
}

pub fn check(node: &Node, input: &Input, effects: &[Effect]) -> Checked {
    let raft = node.disk.raft().filter(|_| !input.is_boot);
    let last_index = raft.map_or(0, |raft| raft.disk.log.last_index());
    let mut validator = Validator { node, input, messages: 0, last_index };
    effects.iter().try_for_each(|effect| validator.effect(effect))?;
    at_most("messages in a step", validator.messages, MESSAGES_MAX)?;
    at_most("bytes on the disk", node.disk.records.bytes() as u64, DISK_BYTES_MAX)?;
    let lengths = [&node.disk.records, &node.decided, &node.led].map(|it| it.iter().len() as u64);
    at_most(
        "records or entries",
        lengths.into_iter().fold(validator.last_index, u64::max),
        RECORDS_MAX,
    )
}

fn at_most(what: &str, found: impl Into<u64>, most: u64) -> Checked {
    match found.into() {
        found if found > most => {
            Err(phrase!("{0}: expected at most {1}, found {2}", what, most, found))
        }
        _ => Ok(()),
    }
}

fn index(what: &str, found: impl Into<usize>, count: impl Into<usize>) -> Checked {
    match (found.into(), count.into()) {
        (found, count) if found < count => Ok(()),
        (found, count) => {
            Err(phrase!("{0}: expected an index below {1}, found {2}", what, count, found))
        }
    }
}

impl Validator<'_> {
    fn effect(&mut self, effect: &Effect) -> Checked {
        let descriptor = self.node.disk.module().descriptor;
        match effect {
            Effect::Send(to, message) => {
                self.messages += 1;
                index("receiver", *to, self.input.nodes)?;
                index("kind of message", message.kind, descriptor.messages.len())?;
                at_most("epoch", message.epoch, NUMBER_MAX)
            }
            Effect::Arm(timer, min_ms, max_ms) => {
                index("timer", *timer, descriptor.timers.len())?;
                if ![1, *min_ms, *max_ms, SPAN_MS_MAX].is_sorted() {
                    return Err(phrase!("a timer needs 1 ≤ min_ms ≤ max_ms ≤ {0}", SPAN_MS_MAX));
                }
                Ok(())
            }
            Effect::Disarm(timer) => index("timer", *timer, descriptor.timers.len()),
            Effect::Reply(request, outcome, as_of) => {
                check_outcome(&self.operation(request)?, outcome)?;
                at_most("index", *as_of, NUMBER_MAX)
            }
            Effect::Redirect(request, to) => self.operation(request).and(self.node_id(*to)),
            Effect::Enforces(rule) => index("rule", *rule, descriptor.rules.len()),
            Effect::Leads(_) => self.declares(Invariant::ElectionSafety, "ElectionSafety"),
            Effect::Decides(..) => self.declares(Invariant::Agreement, "Agreement"),
            Effect::Executes(_, request) => {
                self.operation(request).and(self.declares(Invariant::Raft, "Raft"))
            }
            Effect::RaftState(state) => self.raft_state(state),
            Effect::RaftEntry(index, term, content) => self.raft_entry(*index, *term, content),
            Effect::Show(view) => check_view(view),
            _ => Ok(()),
        }
    }

    /// Rejects a fact whose invariant the module has not declared, because it would look checked when it is
    /// not.
    fn declares(&self, invariant: Invariant, name: &str) -> Checked {
        match self.node.disk.module().declaration.invariants.contains(&invariant) {
            true => Ok(()),
            false => Err(phrase!(
                "it reports a fact for {0}, but its descriptor lacks that invariant",
                name
            )),
        }
    }

    fn node_id(&self, node: Option<u16>) -> Checked {
        node.map_or(Ok(()), |node| index("node", node, self.input.nodes))
    }

    fn node_set(&self, bits: u16) -> Checked {
        self.node_id(bits.checked_ilog2().map(|highest| highest as u16))
    }

    fn configuration(&self, it: &Configuration) -> Checked {
        self.node_set(it.voters | it.outgoing | it.learners)
    }

    fn operation(&self, request: &Request) -> Result<Operation, Phrase> {
        index("client", request.client, self.input.clients)?;
        Operation::parse(&request.words()).map_err(|_| {
            phrase!(
                "expected a client's request, found “{0}”",
                format!("{:.60}", request.operation)
            )
        })
    }

    fn raft_state(&self, state: &RaftState) -> Checked {
        self.declares(Invariant::Raft, "Raft")?;
        at_most("term", state.term, NUMBER_MAX)?;
        at_most("commit index", state.commit, RECORDS_MAX)?;
        self.node_id(state.voted_for.max(state.leader))?;
        self.configuration(&state.configuration)?;
        match &state.role {
            RaftRole::PreCandidate(votes) | RaftRole::Candidate(votes) => self.node_set(*votes),
            RaftRole::Leader { progress, active, transferee } => {
                at_most("nodes", progress.len() as u64, self.input.nodes.into())?;
                self.node_set(*active).and(self.node_id(*transferee))
            }
            _ => Ok(()),
        }
    }

    fn raft_entry(&mut self, index: u64, term: u64, content: &EntryContent) -> Checked {
        self.declares(Invariant::Raft, "Raft")?;
        let next = self.last_index + 1;
        if !(1..=next).contains(&index) {
            return Err(phrase!("expected a log index from 1 to {0}, found {1}", next, index));
        }
        self.last_index = index;
        at_most("term", term, NUMBER_MAX)?;
        match content {
            EntryContent::Request(request) => self.operation(request).map(drop),
            EntryContent::Configuration(configuration) => self.configuration(configuration),
            _ => Ok(()),
        }
    }
}

fn check_outcome(operation: &Operation, outcome: &Outcome) -> Checked {
    use Outcome::{Absent, Done, Found, NotSwapped, Refused, Swapped};
    let fits = match operation {
        Operation::Get { .. } | Operation::Dequeue { .. } => matches!(outcome, Found(_) | Absent),
        Operation::Cas { .. } => matches!(outcome, Swapped | NotSwapped),
        Operation::Propose { .. } => matches!(outcome, Found(_)),
        Operation::Stamp { .. } => matches!(outcome, Found(_) | Done),
        _ => matches!(outcome, Done),
    };
    match fits || *outcome == Refused {
        true => Ok(()),
        false => {
            Err(phrase!("“{0}” is no answer to “{1}”", host_outcome(outcome.clone()), operation))
        }
    }
}

fn check_view(view: &View) -> Checked {
    at_most("fields in a view", (view.fields.len() + view.data.len()) as u64, FIELDS_MAX)?;
    let epochs = view.log.iter().flat_map(|log| &log.entries).map(|(epoch, _)| *epoch);
    at_most("epoch", epochs.fold(view.epoch, u64::max), NUMBER_MAX)
}
