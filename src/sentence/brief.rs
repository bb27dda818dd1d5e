//! The main change of a step in a few words, for a lane of a diagram. It is a clause of the step's sentence
//! or a shorter form of one, so the two cannot disagree.

use super::{Sentence, Transition, WordedStep, effects};
use crate::model::ids::NodeId;
use crate::protocol::wording::{Event, Form};
use crate::world::bounds::ACTION_WORK_MAX;
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// The characters that a diagram has room for. It cuts off a longer text.
pub(crate) const CHARS_MAX: usize = 30;

impl WordedStep<'_> {
    /// The main change of `sentence`, which is this step's; `None` if there is none.
    pub fn brief(&self, sentence: &Sentence) -> Option<Phrase> {
        let (transition, marked) = (self.transition, sentence.marked.as_ref());
        let Some(step) = &self.step else { return marked.map(shortened) };
        let last = transition.after.last();
        let is_refused = matches!(step.event, Event::Command(..)) && last.refused.is_some();
        // In the caption of a rejection, the highlighted part is the reason, which makes no sense on its own.
        let own = match self.wording.as_ref().map(|it| &it.form) {
            Some(Form::Says(_)) => None,
            Some(Form::Refuses(_)) => Some(phrase!("refuses")),
            Some(Form::Ignores(_)) => transition.action.message().map(|_| phrase!("ignores it")),
            _ if is_refused => Some(phrase!("refuses")),
            _ => marked.map(|clause| with_values(transition, step.node, clause)),
        };
        let generic = || transition.brief_at(step.node);
        match own {
            // The clauses of source code have no short forms, but its fields say what has changed.
            Some(long) if !fits(&long) && transition.after.config().source().is_some() => {
                generic().filter(fits).or(Some(long))
            }
            _ => own.or_else(generic),
        }
    }
}

impl Transition<'_> {
    /// The main change at a node, as a sentence has it if the protocol has no words of its own.
    pub fn brief_at(self, node: NodeId) -> Option<Phrase> {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let main =
            effects::has_changed(self, node).then(|| effects::changes(self, node).pop())??;
        Some(with_values(self, node, &main))
    }
}

fn fits(text: &Phrase) -> bool {
    text.as_str().chars().count() <= CHARS_MAX
}

/// The short form of a clause. A clause that only names a changed field is replaced by the new value of a
/// part of that field.
fn with_values(transition: Transition<'_>, node: NodeId, clause: &Phrase) -> Phrase {
    let (Some("updates “{0}”" | "updates “{0}” ({1})"), values) =
        (clause.template(), clause.values())
    else {
        return shortened(clause);
    };
    let part = effects::changed_parts(transition, node, values[0].as_str()).pop();
    let part = part.map(|it| Phrase::Plain(format!("{} {}", it.path, it.assignment())));
    part.filter(fits).unwrap_or_else(|| phrase!("updates “{0}”", values[0]))
}

/// A clause without its circumstances and reasons. Each short form must follow from the long one.
fn shortened(clause: &Phrase) -> Phrase {
    match (clause.template().unwrap_or_default(), clause.values()) {
        ("now has {0}", [both]) if both.template() == Some("{0} and {1}") => {
            both.values()[0].clone()
        }
        (
            "now has {0}" | "now has “{0}”" | "is now “{0}”" | "changes its status to “{0}”",
            [state],
        ) => state.clone(),
        ("now has “{0}” ({1})", [row, note]) => phrase!("{0}: {1}", *row, *note),
        ("sets “{0}” to {1}", [field, value]) => phrase!("{0} = {1}", *field, *value),
        ("its {0} returns {1}" | "its {0} returns the siblings {1}", [_, value]) => {
            phrase!("gets {0}", *value)
        }
        ("its {0} finds no value", _) => phrase!("gets no value"),
        ("its {0} is acknowledged", _) => phrase!("succeeds"),
        (
            "its {0} is refused" | "its {0} is aborted" | "its {0} did not find the expected value",
            _,
        ) => phrase!("does not succeed"),
        (
            "has {0} of the {1} {2} that it needs"
            | "has {0} of the {1|vote|votes} that it needs"
            | "has {0} of the {1|pre-vote|pre-votes} that it needs"
            | "knows of {0} of the {1|copy|copies} that entry {2} needs"
            | "counts {0} of {1|acceptance|acceptances} for {2}’s vote",
            [count, needed, ..],
        ) => phrase!("has {0} of {1}", *count, *needed),
        ("begins round {0} with ballot {1}", [_, ballot]) => phrase!("tries ballot {0}", *ballot),
        ("promises to accept no ballot below {0}", [ballot]) => {
            phrase!("promises ballot {0}", *ballot)
        }
        ("proposes {0} in ballot {1}" | "must propose the accepted value {0}", [value, ..]) => {
            phrase!("proposes {0}", *value)
        }
        (
            "accepts {0} in ballot {1}"
            | "accepts {0} for slot {1}"
            | "completes a quorum that chooses {0} in ballot {1}",
            [value, _],
        ) => phrase!("accepts {0}", *value),
        ("learns that {0} is chosen", [value]) => phrase!("learns {0}", *value),
        (
            "backs off, because its own acceptor has promised the higher ballot {0}"
            | "backs off, because ballot {0} is higher than its own",
            _,
        ) => phrase!("backs off"),
        ("asks whether it could win term {0}", _) => phrase!("asks for pre-votes"),
        ("starts an election for term {0}", [term]) => phrase!("stands for term {0}", *term),
        ("votes for {0} in term {1}", [node, _]) => phrase!("votes for {0}", *node),
        ("follows {0} in term {1}", [node, _]) => phrase!("follows {0}", *node),
        (
            "becomes the leader of term {0}"
            | "becomes the leader with ballot {0}"
            | "becomes the primary of view {0}"
            | "becomes the sequencer of epoch {0}",
            _,
        ) => phrase!("leads"),
        (
            "steps down, because no majority has answered it"
            | "learns that it is no longer the primary",
            _,
        ) => phrase!("steps down"),
        ("may not commit an older term’s entry by counting its copies", _) => {
            phrase!("may not commit yet")
        }
        ("makes {0} the primary of view {1}", [node, _]) => phrase!("promotes {0}", *node),
        ("stores {0} with timestamp {1}" | "stores {0} with tag {1}", [value, _]) => {
            phrase!("stores {0}", *value)
        }
        ("discards the write because of its stored timestamp {0}", _) => {
            phrase!("discards the write")
        }
        ("commits {0} because every yes is chosen", [id]) => phrase!("commits {0}", *id),
        (
            "aborts {0} because a no is chosen"
            | "aborts {0} for lack of a vote from {1}"
            | "releases its lock by aborting {0}",
            [id, ..],
        ) => phrase!("aborts {0}", *id),
        ("notes that {0} has its log up to entry {1}", [node, index]) => {
            phrase!("{0} has entry {1}", *node, *index)
        }
        (
            "must first confirm that it still leads"
            | "must first confirm that it is still the primary",
            _,
        ) => phrase!("checks that it leads"),
        ("adds {0} to the backups in view {1}", [node, _]) => phrase!("adds {0}", *node),
        ("removes {0} from the backups in view {1}", [node, _]) => phrase!("removes {0}", *node),
        ("first looks for the highest tag" | "must first learn which versions to replace", _) => {
            phrase!("reads first")
        }
        (
            "keeps {0} with the higher tag {1}"
            | "keeps {0}, whose tag has the same counter"
            | "keeps {0}, whose writer’s higher id breaks the tie"
            | "keeps {0}, which has the higher timestamp"
            | "keeps {0}, which this version does not supersede",
            [value, ..],
        ) => phrase!("keeps {0}", *value),
        ("drops the expired death certificate of {0}", _) => phrase!("drops the certificate"),
        ("needs {0} of {1|acceptor|acceptors} to finish {2} as leader", [.., id]) => {
            phrase!("tries to finish {0}", *id)
        }
        ("proposes no for lack of a vote from {0}", _) => phrase!("proposes no"),
        ("holds it back until it is stable" | "holds it back until message {0} arrives", _) => {
            phrase!("holds it back")
        }
        (
            "must wait, because {0} has locked account {1}"
            | "must wait, because it found the lock held by {0}"
            | "must wait, because an odd counter means a write in progress"
            | "waits for {0}, or for its own timeout",
            _,
        ) => phrase!("must wait"),
        _ => clause.clone(),
    }
}
