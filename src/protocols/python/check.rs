//! Checks the invariants and liveness properties of a user-defined protocol. Its source code states what must
//! hold; this module builds the sentence that explains a violation.

use std::any::Any;
use std::borrow::Cow;

use language::{FieldRead, Graph, Handler, Problem, Snapshot, Surroundings, Verdict};

use super::blame::Inquiry;
use super::figure::datum::Datum;
use super::figure::sentence;
use super::state::{Code, Disk, Message, Node, Setup};
use super::{Python, code_in};
use crate::model::ids::{NODES_MAX, NodeId, NodeSet};
use crate::model::view::Meter;
use crate::protocol::{Cluster, seen};
use stdx::{Phrase, Say, phrase};

/// The maximum number of nodes named in the explanation of a violation.
const NAMED_MAX: usize = 4;
/// The maximum interpreter work spent on finding the nodes responsible for one violated property.
const BLAME_WORK_MAX: u64 = 500_000;

/// A node as a property sees it.
struct Member<'a> {
    id: NodeId,
    state: Cow<'a, Graph>,
    is_up: bool,
    is_liar: bool,
}

impl<'a> Member<'a> {
    /// Creates a member from `state`, which is a running `Node` or the `Disk` of a crashed one.
    fn new(code: &Code, setup: &Setup, id: NodeId, state: &'a dyn Any) -> Self {
        match state.downcast_ref::<Node>() {
            Some(node) => {
                Member { id, state: Cow::Borrowed(&node.state), is_up: true, is_liar: node.is_liar }
            }
            None => {
                let disk: &Disk = seen(state);
                let state = Cow::Owned(setup.node(&code.program, id, disk));
                Member { id, state, is_up: false, is_liar: disk.is_liar }
            }
        }
    }
}

/// A property with its inputs.
pub(super) struct Checked<'a> {
    code: &'a Code,
    property: &'a Handler,
    /// The nodes that the property is checked on: all if it reads all nodes, or else the running honest ones,
    /// since nothing is guaranteed of Byzantine nodes.
    members: Vec<Member<'a>>,
    before: Vec<Member<'a>>,
    messages: Vec<(u16, u16, &'a language::Message)>,
    ghost: Option<&'a Graph>,
    now_ms: u64,
    symbolic_now: Option<&'a language::Value>,
    setup: Setup,
}

/// The messages in flight, in a canonical order that does not depend on the run: states that a search treats
/// as equal must get the same verdict. Messages on a FIFO link keep their order.
fn messages<'a>(
    code: &Code,
    cluster: &Cluster<'a, Python>,
) -> Vec<(u16, u16, &'a language::Message)> {
    let mut ranked = Vec::new();
    cluster.state.members.messages(&mut |from, to, message, is_ordered| {
        let held = &seen::<Message>(&**message).held;
        let rank = match is_ordered {
            true => stdx::compact_sort::pair(from.0.into(), to.0.into()),
            false => code.program.message_projection(from.0, to.0, held),
        };
        ranked.push((rank, (from.0, to.0, held)));
    });
    stdx::compact_sort::by_number(&mut ranked, |(rank, _)| *rank);
    ranked.into_iter().map(|(_, message)| message).collect()
}

impl<'a> Checked<'a> {
    pub fn new(code: &'a Code, cluster: &Cluster<'a, Python>, property: &'a Handler) -> Self {
        let setup = Setup::new(cluster.node_count(), cluster.settings);
        let sees_all = property.reads_everyone();
        let now = |id| match cluster.node(id) {
            Some(node) => (sees_all || !node.is_liar).then(|| Member::new(code, &setup, id, node)),
            None => sees_all.then(|| Member::new(code, &setup, id, cluster.disk(id))),
        };
        let before = cluster.ids().filter(|_| property.reads_before());
        Checked {
            code,
            property,
            members: cluster.ids().filter_map(now).collect(),
            before: before
                .map(|id| Member::new(code, &setup, id, cluster.state.members.before(id)))
                .collect(),
            messages: if property.reads_messages() { messages(code, cluster) } else { Vec::new() },
            ghost: code.ghost(cluster.state.variables),
            now_ms: cluster.state.now_ms,
            symbolic_now: cluster.state.symbolic_now,
            setup,
        }
    }

    /// The protocol's liveness properties (its `eventually_` functions) that apply to this cluster.
    pub fn goals(cluster: &Cluster<'a, Python>) -> impl Iterator<Item = Self> {
        let of = move |code: &'a Code| {
            code.program.goals.iter().map(move |goal| Self::new(code, cluster, goal))
        };
        code_in(cluster).into_iter().flat_map(of).filter(Self::has_subject)
    }

    /// False if the property is only about running nodes, and no honest node is running.
    pub fn has_subject(&self) -> bool {
        let property = self.property;
        self.members.iter().any(|member| member.is_up && !member.is_liar)
            || property.inputs.is_empty()
            || property.reads_everyone()
            || property.reads_messages()
            || property.reads_before()
    }

    pub fn states(&self) -> Vec<&Graph> {
        self.members.iter().map(|member| &*member.state).collect()
    }

    pub fn verdict(&self) -> Result<Verdict, Problem> {
        self.verdict_on(&self.states())
    }

    /// The verdict if the members had these states.
    fn verdict_on(&self, states: &[&Graph]) -> Result<Verdict, Problem> {
        self.with_inputs(states, |snapshot, surroundings| {
            self.code.program.evaluate(self.property, snapshot, surroundings)
        })
    }

    /// Calls `visit` with the inputs that the property would get if the nodes had these states.
    pub fn with_inputs<T>(
        &self,
        states: &[&Graph],
        visit: impl FnOnce(&Snapshot<'_>, Surroundings<'_>) -> T,
    ) -> T {
        let all = || states.iter().copied().zip(&self.members);
        let nodes: Vec<_> =
            all().filter(|(_, it)| it.is_up && !it.is_liar).map(|(state, _)| state).collect();
        let everyone: Vec<_> = all().map(|(state, member)| (state, member.is_up)).collect();
        let before: Vec<_> = self.before.iter().map(|it| (&*it.state, it.is_up)).collect();
        let mut snapshot = Snapshot::default();
        (snapshot.nodes, snapshot.everyone, snapshot.before) = (&nodes, &everyone, &before);
        (snapshot.messages, snapshot.ghost, snapshot.now_ms) =
            (&self.messages, self.ghost, self.now_ms as i64);
        snapshot.symbolic_now = self.symbolic_now;
        let mut random = |least, _| least;
        visit(&snapshot, self.setup.surroundings(&mut random))
    }

    /// Explains why the property does not hold; `None` if it holds. With `blames`, the explanation names the
    /// responsible nodes and values. `actor` is the node whose step made an invariant false.
    pub fn reason(&self, blames: bool, actor: Option<(NodeId, &dyn Any)>) -> Option<Phrase> {
        let (Checked { code, property, .. }, states) = (self, self.states());
        let why = match self.verdict_on(&states) {
            Ok(Verdict::Holds) => return None,
            Ok(Verdict::Broken(why)) => why,
            Err(problem) => format!("it cannot be checked: {problem}").into(),
        };
        let is_said = why != property.about.as_deref().unwrap_or(&property.name);
        let explanation = blames.then(|| self.explanation(actor)).flatten();
        if !blames || is_said && explanation.is_none() {
            return Some(self.with_hint(why));
        }
        let why = property.about.as_deref().unwrap_or(&property.name);
        let fields = code.program.fields_read_by(property);
        let holds = |states: &[&language::Node]| self.verdict_on(states) == Ok(Verdict::Holds);
        // Finding the responsible nodes has its own work limit, so that it does not use up the work that the
        // action's other invariants need.
        let meter = stdx::meter::Meter::start(BLAME_WORK_MAX);
        let mut blamed =
            Inquiry { program: &code.program, nodes: &states, holds: &holds }.blamed(&fields);
        if meter.stop() >= BLAME_WORK_MAX {
            blamed.clear();
        }
        let is_read =
            |place: &usize| code.program.reads_node(self.members[*place].id.0, self.setup.nodes);
        let read: Vec<usize> = (0..states.len()).filter(is_read).collect();
        let has_culprit = !blamed.is_empty() || read.len() == 1;
        let blamed = if blamed.is_empty() { read } else { blamed };
        let words = why.split_whitespace().collect::<Vec<_>>().join(" ");
        let promise = match property.about {
            None => phrase!("“{0}” must hold.", words.strip_prefix("always_").unwrap_or(&words)),
            Some(_) if words.ends_with('.') => Phrase::Plain(words),
            Some(_) => Phrase::Plain(words + "."),
        };
        let promise = self.with_hint(promise);
        // `blamed_in` parses the node names that follow “This fails”, so it depends on this wording.
        if let Some(clause) = explanation {
            if clause.as_str().split([' ', '’']).next().and_then(node_named).is_some() {
                return Some(phrase!("{0} This fails: {1}.", promise, clause));
            }
            let culprits = actor
                .filter(|_| !has_culprit)
                .map_or_else(|| self.names(&blamed), |(id, _)| id.said());
            return Some(phrase!("{0} This fails at {1}: {2}.", promise, culprits, clause));
        }
        let sentence = match actor {
            _ if has_culprit => phrase!("{0} This fails at {1}.", promise, self.names(&blamed)),
            Some((id, _)) => phrase!("{0} This is false after a step of {1}.", promise, id),
            None => phrase!("{0} This is false in the present state.", promise),
        };
        // The page recognises this template (www/run/reason.js) and collapses the “State” part.
        Some(match self.values_read(&blamed) {
            values if values.is_empty() => sentence,
            values => phrase!(
                "{0} State: {1}.",
                sentence,
                Phrase::data(Phrase::join(values, "; ").as_str())
            ),
        })
    }

    /// Adds a hint if an invariant has the name of a liveness property, such as `always_eventually_done`.
    fn with_hint(&self, reason: Phrase) -> Phrase {
        const LIVENESS: [&str; 4] = ["eventual", "finally", "infinitely_often", "leads_to"];
        let is_invariant =
            self.code.program.invariants.iter().any(|it| it.line == self.property.line);
        if !is_invariant || !LIVENESS.iter().any(|word| self.property.name.contains(word)) {
            return reason;
        }
        phrase!(
            "{0} (An always_ function must be true in every state. For “always eventually”, begin the name \
             with eventually_.)",
            reason
        )
    }

    /// The explanation that the invariant's `why_…` function gives, evaluated at the node that took the step,
    /// or else at the first node.
    fn explanation(&self, actor: Option<(NodeId, &dyn Any)>) -> Option<Phrase> {
        let actor = actor.map(|(id, state)| Member::new(self.code, &self.setup, id, state));
        let actor = actor.as_ref().or(self.members.first())?;
        let _meter = stdx::meter::Meter::start(BLAME_WORK_MAX);
        let result = self.with_inputs(&self.states(), |snapshot, surroundings| {
            self.code.program.explain(self.property, &actor.state, snapshot, surroundings)
        })?;
        sentence::text(
            &Datum::root(result.into(), 0)?,
            self.setup.nodes.into(),
            sentence::DEPTH_MAX,
        )
    }

    /// The fields that the property has read, each at its node, and the history variables that it reads.
    fn values_read(&self, blamed: &[usize]) -> Vec<Phrase> {
        let reads = self.with_inputs(&self.states(), |snapshot, surroundings| {
            let _meter = stdx::meter::Meter::start(language::WORK_MAX);
            self.code.program.reads_of(self.property, snapshot, surroundings)
        });
        let is_blamed = |node: u16| blamed.iter().any(|place| self.members[*place].id.0 == node);
        // A property that loops over all nodes reads the same fields at many that have no part in the
        // violation.
        let is_by_index =
            (0..self.setup.nodes).any(|node| !self.code.program.reads_node(node, self.setup.nodes));
        let is_telling = |read: &&FieldRead| {
            is_by_index
                || is_blamed(read.node)
                || !reads.iter().any(|it| it.field == read.field && is_blamed(it.node))
        };
        let nodes: NodeSet = reads.iter().filter(is_telling).map(|it| NodeId(it.node)).collect();
        let (first, rest): (Vec<_>, Vec<_>) = nodes.iter().partition(|id| is_blamed(id.0));
        let named: NodeSet = first.into_iter().chain(rest).take(NAMED_MAX).collect();
        let mut values = Vec::from_iter(named.iter().map(|id| self.facts(id, &reads)));
        values.extend((named != nodes).then(|| "…".into()));
        let ghosts = self.ghost.map(|ghost| self.code.program.ghosts_read_by(self.property, ghost));
        values.extend(
            ghosts.iter().flatten().map(|(name, value)| format!("ghost.{name} {value}").into()),
        );
        values
    }

    /// Formats the fields that were read at a node, such as `n1: role leader, before.term 3, term 2`.
    fn facts(&self, id: NodeId, reads: &[FieldRead]) -> Phrase {
        let (program, mut facts) = (&self.code.program, Vec::new());
        for (place, field) in program.fields.iter().enumerate() {
            for (is_before, members) in [(true, &self.before), (false, &self.members)] {
                let is_read =
                    |it: &FieldRead| (it.node, it.field, it.is_before) == (id.0, place, is_before);
                if reads.iter().any(is_read)
                    && let Some(member) = members.iter().find(|it| it.id == id)
                {
                    let value = super::view::shown_value(program, &member.state, place);
                    facts.push(format!(
                        "{}{} {value}",
                        if is_before { "before." } else { "" },
                        field.name
                    ));
                }
            }
        }
        phrase!("{0}: {1}", id, facts.join(", "))
    }

    /// Formats the nodes at these indexes of `members` as a list, such as `n1, n2 and n4`.
    fn names(&self, places: &[usize]) -> Phrase {
        let ids: Vec<NodeId> = places.iter().map(|place| self.members[*place].id).collect();
        match ids.as_slice() {
            _ if ids.len() > NAMED_MAX => phrase!("{0} nodes", ids.len()),
            [others @ .., last] if !others.is_empty() => {
                phrase!("{0} and {1}", Phrase::list(others), last)
            }
            _ => Phrase::list(&ids),
        }
    }

    /// A meter for a liveness property: 1 of 1 if it holds now, or else 0 of 1.
    pub fn meter(&self) -> Meter {
        let name = crate::protocols::interned::word(
            self.property.about.as_deref().unwrap_or(&self.property.name),
        );
        Meter { name, value: u64::from(self.verdict() == Ok(Verdict::Holds)), of: 1 }
    }
}

/// The nodes that the explanation of a violation names as responsible. They are parsed from the text, because
/// a violation stores nothing else.
pub fn blamed_in(reason: &str) -> Vec<u16> {
    let mut sentences = reason.split(['.', ':']);
    let names = sentences.find_map(|it| it.strip_prefix(" This fails at "));
    let names = names.or_else(|| Some(reason.rsplit_once(" This fails: ")?.1)).unwrap_or_default();
    let nodes: NodeSet = names.split([' ', ',', '.', '’']).filter_map(node_named).collect();
    nodes.iter().map(|node| node.0).collect()
}

fn node_named(word: &str) -> Option<NodeId> {
    NodeId::from_name(word, NODES_MAX)
}
