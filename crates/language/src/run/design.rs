//! The interpreter's support for model checking: `choose`, assertions, history variables, and the arguments
//! of properties.

use std::mem::replace;

use super::{Observation, Observer, Run};
use crate::event::{Choice, Message, NODE_VALUES_MAX, Node};
use crate::problem::{Checked, Spot, problem};
use crate::program::NODE;
use crate::tree::{Expression, Field, Statement};
use crate::value::{Graph, Object, Value};

pub(crate) const GHOST_IS_HIDDEN: &str = "only properties, “assert” and statements that write “ghost” \
    can read it: keep what a node needs in “my”";
/// The maximum number of options of a `choose` that are recorded in printed form.
const OPTIONS_MAX: usize = 64;

/// A reason to end early that is no mistake in the code.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Stop {
    Assert,
    NoOption,
}

/// The history variables during an event.
#[derive(Default)]
pub(crate) struct Ghost {
    /// The values of the history variables, while the running code may access them.
    pub roots: Vec<Value>,
    /// The history variables after the last statement that wrote them; `None` if none has.
    pub written: Option<Graph>,
    /// While a handler's statement uses history variables, it may not change objects with a number below
    /// this.
    pub floor: u32,
    /// While a handler's statement uses history variables, whether it writes them; otherwise `None`.
    pub writes: Option<bool>,
}

/// What is recorded of an event beside its outcome.
#[derive(Default)]
pub(crate) struct Trace {
    pub printed: Vec<String>,
    pub lines: Vec<u32>,
    pub choices: Vec<Choice>,
    pub fair_choices: Vec<crate::FairChoice>,
    pub footprint: Option<crate::Footprint>,
    /// The work spent on printing the options of `choose`. It is counted separately, so that recording them
    /// cannot change an outcome.
    naming_work: u64,
}

impl Trace {
    pub fn visit(&mut self, line: u32) {
        if let Err(place) = self.lines.binary_search(&line) {
            self.lines.insert(place, line);
        }
    }
}

impl<O: Observer> Run<'_, O> {
    pub(super) fn assert(
        &mut self,
        test: &Expression,
        reason: &Expression,
        spot: Spot,
    ) -> Checked<()> {
        if self.decides(test)? {
            return Ok(());
        }
        let reason = self.value(reason)?;
        let reason = self.print(&reason, spot)?;
        self.stop = Some(Stop::Assert);
        problem(spot, if reason.is_empty() { "assert" } else { &reason })
    }

    pub(super) fn ghost(&mut self, field: &Field) -> Checked<&mut Value> {
        self.ghost
            .roots
            .get_mut(usize::from(field.number))
            .map_or_else(|| problem(field.spot, GHOST_IS_HIDDEN), Ok)
    }

    /// Runs a statement on a copy of the history variables, and copies them back if it writes them. So they
    /// never share an object with the node.
    pub(super) fn ghostly(&mut self, inner: &Statement, writes: bool, spot: Spot) -> Checked<()> {
        if !self.may_act && self.ghost.writes != Some(false) {
            return if writes { self.acting(spot) } else { self.statement(inner).map(drop) };
        }
        let floor = replace(&mut self.ghost.floor, self.heap.end());
        let graph = self.ghost.written.as_ref().or(self.environment.ghost);
        let roots = graph.map(|graph| self.heap.load(graph)).unwrap_or_default();
        let roots = replace(&mut self.ghost.roots, roots);
        let outer = (replace(&mut self.may_act, false), self.ghost.writes.replace(writes));
        self.inside(|run| run.statement(inner))?;
        if writes {
            let graph = self.heap.graph(&self.ghost.roots);
            if graph.size() > NODE_VALUES_MAX {
                return problem(spot, format!("“ghost” keeps more than {NODE_VALUES_MAX} values"));
            }
            self.ghost.written = Some(graph);
            self.note(Observation::Write);
        }
        (self.may_act, self.ghost.writes) = outer;
        (self.ghost.floor, self.ghost.roots) = (floor, roots);
        Ok(())
    }

    pub(super) fn choose(&mut self, options: &Value, is_fair: bool, spot: Spot) -> Checked<Value> {
        self.acting(spot)?;
        let number = match options {
            Value::Object(number) if !self.heap.object(*number).is_record() => *number,
            _ => {
                return problem(
                    spot,
                    format!(
                        "expected a list, tuple, range or set to choose from, found {}",
                        self.kind(options)
                    ),
                );
            }
        };
        let Some(last) = self.heap.object(number).len().checked_sub(1) else {
            self.stop = Some(Stop::NoOption);
            return problem(
                spot,
                "“choose(…)” has no option: outside an action, test for that first",
            );
        };
        if last > 0 {
            self.heap.log(crate::Read::Choice);
        }
        let place = match &mut self.environment.choose {
            Some(choose) => choose(last + 1),
            None => (self.surroundings.random)(0, last as i64) as usize,
        }
        .min(last);
        if is_fair && self.environment.traces_lines {
            self.record_fair_choice(number, place, spot);
        }
        if self.environment.names_options {
            self.name_options(number, place, spot);
        } else if self.environment.traces_lines {
            let line = spot.line;
            self.trace.choices.push(Choice { line, value: String::new(), options: Vec::new() });
        }
        Ok(self.heap.at(number, place))
    }

    fn name_options(&mut self, number: u32, chosen: usize, spot: Spot) {
        let (left, work) = (self.left, self.heap.replace_work(self.trace.naming_work));
        let (are_nodes, count) = (self.program.chooses_node(spot), self.heap.object(number).len());
        let mut name = |place| {
            self.work(8, spot).ok()?;
            Some(match self.heap.at(number, place) {
                Value::Int(node)
                    if are_nodes && (0..self.surroundings.nodes.into()).contains(&node) =>
                {
                    format!("n{}", node + 1)
                }
                value => {
                    self.heap.charge(value.weight());
                    self.print(&value, spot).unwrap_or_else(|_| "…".into())
                }
            })
        };
        let value = name(chosen).unwrap_or_else(|| "…".into());
        let options = (0..count.min(OPTIONS_MAX)).map_while(name).collect();
        self.trace.choices.push(Choice { line: spot.line, value, options });
        (self.left, self.trace.naming_work) = (left, self.heap.replace_work(work));
    }

    /// A list of these nodes, each of which is up or not.
    pub fn nodes<'n>(&mut self, nodes: impl Iterator<Item = (&'n Node, bool)>) -> Value {
        let record = |(node, is_up): (&Node, bool)| {
            let fields = self.heap.load(node);
            if !is_up {
                self.crashed.push(self.heap.end());
            }
            self.heap.make(Object::Record(NODE, fields))
        };
        let all = nodes.map(record).collect();
        self.heap.make(Object::List(all))
    }

    /// A list of these messages in flight.
    pub fn messages(&mut self, messages: &[(u16, u16, &Message)]) -> Value {
        let mut all = Vec::with_capacity(messages.len());
        self.heap.charge(messages.len() as u64);
        for (sender, receiver, message) in messages {
            let fields = self.heap.load(&message.fields);
            self.envelopes.push((self.heap.end(), [*sender, *receiver]));
            all.push(self.heap.make(Object::Record(message.kind + 1, fields)));
        }
        self.heap.make(Object::List(all))
    }

    /// A field of a node or a message that the source does not declare.
    pub(super) fn implied(&self, number: u32, kind: u16, field: &str) -> Option<Value> {
        match field {
            "up" if kind == NODE && self.sees_world => {
                Some(Value::Bool(!self.crashed.contains(&number)))
            }
            "kind" if self.program.is_message(kind) => {
                Some(Value::Text(self.program.record_name(kind)))
            }
            "sender" | "receiver" => {
                let place = self.envelopes.binary_search_by_key(&number, |it| it.0).ok()?;
                Some(Value::Int(self.envelopes[place].1[usize::from(field == "receiver")].into()))
            }
            _ => None,
        }
    }
}
