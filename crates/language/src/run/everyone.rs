//! Actions with the input `everyone`, which read and write several nodes in one step.
//!
//! There a node is a *handle*: a record with the node's number and no other field. So `my` and `everyone[me]`
//! reach the same fields, and every access to another node passes through this module, which records it.

use super::{Observation, Observer, Run};
use crate::event::Node;
use crate::problem::{Checked, Spot, problem};
use crate::program::{ABSENT, NODE};
use crate::tree::Field;
use crate::value::{Object, Value};

pub(crate) const ONLY_OWN_FIELDS: &str =
    "a node changes its own fields only, which are those of “my”";

/// The state of the other nodes while one node runs an action on `everyone`.
#[derive(Clone, Default)]
pub(crate) struct Others {
    /// The fields of each node, by number; none for the node that acts.
    pub fields: Vec<Vec<Value>>,
    /// The nodes whose fields were read or written, in the order of their first access.
    accessed: Vec<u16>,
}

impl<O: Observer> Run<'_, O> {
    /// The argument `everyone` of an action.
    pub fn everyone(&mut self) -> Value {
        let mut handles = Vec::with_capacity(self.environment.everyone.len());
        for (number, (node, is_up)) in (0..).map(Value::Int).zip(self.environment.everyone) {
            let fields = if number == self.my[0] { Vec::new() } else { self.heap.load(node) };
            self.others.fields.push(fields);
            if !is_up {
                self.crashed.push(self.heap.end());
            }
            handles.push(self.heap.make(Object::Record(NODE, vec![number])));
        }
        self.heap.make(Object::List(handles))
    }

    /// `my` without a field.
    pub(super) fn own_handle(&mut self, spot: Spot) -> Checked<Value> {
        match self.my.first().cloned() {
            Some(me) => Ok(self.heap.make(Object::Record(NODE, vec![me]))),
            None => problem(spot, "there is no “my” here: look at the nodes that are given"),
        }
    }

    /// The field at an index of the node that a handle stands for.
    pub(super) fn member_field(
        &mut self,
        handle: u32,
        index: u16,
        spot: Spot,
    ) -> Checked<&mut Value> {
        let number = self.heap.at(handle, 0);
        if self.my.first() == Some(&number) {
            return Ok(self.own_mut(index));
        }
        let number = number.number().unwrap_or_default() as u16;
        let Some(fields) = self.others.fields.get_mut(usize::from(number)) else {
            return problem(
                spot,
                "a node cannot be kept for a later step: keep its “id” or its fields",
            );
        };
        if !self.others.accessed.contains(&number) {
            self.others.accessed.push(number);
            self.heap.log(crate::Read::Node(number));
        }
        Ok(&mut fields[usize::from(index)])
    }

    /// `of.field = value`.
    pub(super) fn set_field(&mut self, of: &Value, field: &Field, value: Value) -> Checked<()> {
        if let (Value::Object(number), Some(class)) = (of, self.class_of(of)) {
            return self.set_record_field(*number, class, field, value);
        }
        let (Value::Object(handle), Some(Object::Record(NODE, _))) = (of, self.object(of)) else {
            return problem(field.spot, ONLY_OWN_FIELDS);
        };
        self.acting(field.spot)?;
        match self.program.places[usize::from(NODE)][usize::from(field.number)] {
            0 | ABSENT => {
                return problem(
                    field.spot,
                    "only the fields in “disk(…)” and “memory(…)” can change",
                );
            }
            index => *self.member_field(*handle, index, field.spot)? = value,
        }
        self.note(Observation::Write);
        Ok(())
    }

    /// See [`crate::Step::others`]. Each node gets a graph of its own, so no object stays shared.
    pub(crate) fn accessed_nodes(&self) -> Vec<(u16, Option<Node>)> {
        let changed = |index: usize| {
            let node = self.heap.graph(&self.others.fields[index]);
            (node != *self.environment.everyone[index].0).then_some(node)
        };
        self.others.accessed.iter().map(|number| (*number, changed((*number).into()))).collect()
    }
}
