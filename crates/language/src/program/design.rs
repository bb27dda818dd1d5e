//! What a source declares for a search: its cluster, its budget, and the features that it uses.

use std::sync::Arc;

use super::{Handler, Program};
use crate::problem::{Checked, Spot, problem};
use crate::resolve::unknown_keyword;
use crate::tree::{Builtin, Name};
use crate::value::{Graph, Heap, Object, Value};
use stdx::{Phrase, phrase};

/// The most nodes that a source can ask for.
const NODES_MAX: u16 = 1000;
/// The longest name of a role, in characters.
const ROLE_MAX: usize = 40;
const CLUSTER: [&str; 10] = [
    "nodes",
    "ordered",
    "may_crash",
    "restarts",
    "symmetric",
    "crash_loses_messages",
    "timers",
    "messages_outrun_timers",
    "max_copies",
    "constraint",
];

/// What a source declares for model checking, and which of the related features it uses. A source with such
/// declarations is called a design.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Design {
    /// True if the source uses any declaration, call or parameter that is specific to model checking. Plain
    /// Python syntax does not count.
    pub is_declared: bool,
    /// The number of nodes.
    pub nodes: Option<u16>,
    /// The role of each node, or nothing.
    pub roles: Vec<Arc<str>>,
    /// The position of `symmetric=True` in the source.
    pub(super) symmetric: Option<Spot>,
    /// The source positions at which the fields, and then the history variables, are declared.
    pub(super) field_spots: Vec<Spot>,
    /// True if each link delivers in order.
    pub is_ordered: bool,
    is_stream: bool,
    /// The nodes that may crash, ascending; `None` for all.
    pub may_crash: Option<Vec<u16>>,
    /// True if a crashed node never restarts.
    pub stays_down: bool,
    /// Whether a crash loses the node's messages in flight, if the source says.
    pub crash_loses_messages: Option<bool>,
    /// True if timers fire only as their durations allow.
    pub has_ordered_timers: bool,
    /// The kinds and numbers in `budget(…)`, which the language does not check.
    pub budget: Option<Vec<(Arc<str>, i64, Spot)>>,
    /// The number of actions, which are the last entries of [`Program::commands`].
    pub actions: usize,
    /// The properties that must be true in some state.
    pub sometimes: Vec<Handler>,
    /// True if the source has an `assert`.
    pub has_asserts: bool,
    /// True if it calls `choose`.
    pub has_choices: bool,
    /// True if it calls `now`.
    pub reads_clock: bool,
    /// True if it calls `is_up`.
    pub detects_failures: bool,
    /// The initial values of the history variables, each as one root of the graph.
    pub ghost: Option<Graph>,
    /// The names of the history variables.
    pub ghost_fields: Vec<Arc<str>>,
    /// The largest integer literal, product of literals, constant or setting.
    pub largest_number: i64,
    /// The declared fairness of actions, by index.
    pub(super) fairness: Vec<(usize, super::Fairness)>,
    has_fair_choices: bool,
    messages_outrun_timers: bool,
    max_copies: Option<u8>,
    /// The value of `cluster(constraint=…)`, and its position in the source.
    pub(super) constraint: Option<(Arc<str>, Spot)>,
}

impl Program {
    /// True if it calls `nonce`, whose result depends on the number of a node's restarts.
    pub fn has_nonces(&self) -> bool {
        self.mentions.iter().any(|it| it.calls(Builtin::Nonce))
    }

    pub(super) fn note_features(&mut self) {
        let calls = |builtin| self.mentions.iter().any(|it| it.calls(builtin));
        let design = &mut self.design;
        design.has_asserts = self.mentions.iter().any(|it| !it.asserts.is_empty());
        design.has_choices = calls(Builtin::Choose);
        design.has_fair_choices = self.mentions.iter().any(|it| it.has_fair_choice);
        design.reads_clock = calls(Builtin::Now);
        design.detects_failures = calls(Builtin::IsUp);
        design.is_declared |= design.has_asserts
            || design.has_choices
            || design.reads_clock
            || design.detects_failures
            || !design.sometimes.is_empty()
            || self.commands.iter().any(|it| it.inputs.is_empty())
            || self.goals.iter().any(|it| it.name.starts_with("always_"))
            || self.mentions.iter().any(|it| it.has_implied_field);
    }
}

impl Design {
    /// The design before `cluster(…)`, `budget(…)` and `fairness(…)` are applied.
    pub(super) fn without_declarations(&self) -> Design {
        Design {
            is_declared: self.is_declared,
            field_spots: self.field_spots.clone(),
            budget: self.budget.as_ref().map(|_| Vec::new()),
            actions: self.actions,
            sometimes: self.sometimes.clone(),
            has_asserts: self.has_asserts,
            has_choices: self.has_choices,
            reads_clock: self.reads_clock,
            detects_failures: self.detects_failures,
            ghost: self.ghost.clone(),
            ghost_fields: self.ghost_fields.clone(),
            largest_number: self.largest_number,
            has_fair_choices: self.has_fair_choices,
            ..Design::default()
        }
    }

    pub(super) fn take_budget(&mut self, name: &Name, value: &Graph) -> Checked<()> {
        let Value::Int(number) = value.roots[0] else { return expected(name, "0, 1, 2, …") };
        self.budget.get_or_insert_default().push((Arc::clone(&name.text), number, name.spot));
        Ok(())
    }

    /// The name of the function that bounds the states of a search.
    pub fn constraint(&self) -> Option<&str> {
        self.constraint.as_ref().map(|(name, _)| &**name)
    }

    /// True if a link between nodes loses only a suffix of its messages, as a TCP connection does.
    pub fn is_stream(&self) -> bool {
        self.is_stream
    }

    /// True if the source calls `choose(…, fair=True)`.
    pub fn has_fair_choices(&self) -> bool {
        self.has_fair_choices
    }

    /// True if, after the end of faults, no timer fires while a message could arrive.
    pub fn messages_outrun_timers(&self) -> bool {
        self.messages_outrun_timers
    }

    /// The declared number of copies in flight at which a retransmission waits.
    pub fn max_copies(&self) -> Option<u8> {
        self.max_copies
    }

    /// Applies one keyword of `cluster(…)`. `nodes` is the size of the cluster.
    pub(super) fn take(&mut self, name: &Name, graph: &Graph, nodes: u16) -> Checked<()> {
        match (&*name.text, &graph.roots[0]) {
            ("nodes", _) if self.take_nodes(graph).is_some() => {}
            ("nodes", _) => {
                return expected(name, &format!("1 … {NODES_MAX}, [\"db\", \"cache\", …]"));
            }
            ("may_crash", _) => self.take_may_crash(name, graph, nodes)?,
            ("ordered", Value::Bool(value)) => self.is_ordered = *value,
            ("symmetric", Value::Bool(value)) => self.symmetric = value.then_some(name.spot),
            ("ordered", Value::Text(word)) if **word == *"stream" => {
                (self.is_ordered, self.is_stream) = (true, true)
            }
            ("ordered", _) => return expected(name, "True, False, \"stream\""),
            ("restarts", Value::Bool(value)) => self.stays_down = !value,
            ("crash_loses_messages", Value::Bool(value)) => {
                self.crash_loses_messages = Some(*value)
            }
            ("messages_outrun_timers", Value::Bool(value)) => self.messages_outrun_timers = *value,
            ("max_copies", Value::Int(count @ 1..=99)) => self.max_copies = Some(*count as u8),
            ("max_copies", _) => return expected(name, "1 … 99"),
            ("constraint", Value::Text(function)) => {
                self.constraint = Some((Arc::clone(function), name.spot))
            }
            ("constraint", Value::None) => {}
            ("constraint", _) => return expected(name, "\"function\", None"),
            ("timers", Value::Text(word)) if ["in-order", "any-order"].contains(&&**word) => {
                self.has_ordered_timers = **word == *"in-order"
            }
            ("timers", _) => return expected(name, "\"in-order\", \"any-order\""),
            (word, _) if CLUSTER.contains(&word) => return expected(name, "True, False"),
            _ => return unknown_keyword("cluster", name, &CLUSTER),
        }
        Ok(())
    }

    /// True if the nodes are declared to be interchangeable.
    pub fn is_symmetric(&self) -> bool {
        self.symmetric.is_some()
    }

    fn take_nodes(&mut self, graph: &Graph) -> Option<()> {
        let is_role = |role: &str| {
            (1..=ROLE_MAX).contains(&role.chars().count()) && !role.contains(char::is_control)
        };
        let count = match graph.roots[0] {
            Value::Int(count) => count,
            _ if graph.objects.first()?.is_set() => return None,
            _ => {
                for member in members(graph)? {
                    match member {
                        Value::Text(role) if is_role(&role) => self.roles.push(role),
                        _ => return None,
                    }
                }
                self.roles.len() as i64
            }
        };
        self.nodes = Some(u16::try_from(count).ok().filter(|it| (1..=NODES_MAX).contains(it))?);
        Some(())
    }

    fn take_may_crash(&mut self, name: &Name, graph: &Graph, count: u16) -> Checked<()> {
        let nodes = 0..self.nodes.unwrap_or(NODES_MAX).max(count);
        let means = |member: &Value, node: u16| match member {
            Value::Text(role) => self.roles.get(usize::from(node)) == Some(role),
            other => *other == Value::Int(node.into()),
        };
        let is_known = |member: &Value| nodes.clone().any(|node| means(member, node));
        let Some(all) = members(graph).filter(|all| all.iter().all(is_known)) else {
            let mut known = vec![format!("0 … {}", nodes.end - 1)];
            known.extend(self.roles.iter().map(|role| format!("\"{role}\"")));
            known.dedup();
            return problem(
                name.spot,
                phrase!(
                    "“{0}” takes a list of these: {1}",
                    name.text,
                    Phrase::data(&known.join(", "))
                ),
            );
        };
        self.may_crash = Some(nodes.filter(|node| all.iter().any(|it| means(it, *node))).collect());
        Ok(())
    }
}

/// The members of a list, tuple, set or range; `None` for any other value, or if there are more than
/// `NODES_MAX`.
fn members(graph: &Graph) -> Option<Vec<Value>> {
    let mut heap = Heap::default();
    let Value::Object(number) = heap.load(graph)[0] else { return None };
    let object = heap.object(number);
    let fits = object.len() <= NODES_MAX.into()
        && !matches!(object, Object::Dict(_))
        && !object.is_record();
    fits.then(|| heap.members(number))
}

pub(super) fn expected<T>(name: &Name, values: &str) -> Checked<T> {
    problem(
        name.spot,
        phrase!("“{0}” takes one of these: {1}", name.text, Phrase::choices(&values)),
    )
}
