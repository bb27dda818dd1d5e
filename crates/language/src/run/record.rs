//! Instances of dataclasses, and frozen sets.

use super::{Observer, Run};
use crate::parse::Class;
use crate::problem::{Checked, Spot, problem};
use crate::tree::{Call, Field, Method};
use crate::value::{FROZENSET, Object, Value};
use stdx::{Phrase, phrase};

impl<'a, O: Observer> Run<'a, O> {
    /// The dataclass of which a value is an instance.
    pub fn class_of(&self, value: &Value) -> Option<&'a Class> {
        let Object::Record(kind, _) = self.object(value)? else { return None };
        self.program.class(*kind)
    }

    /// `record.field = value`.
    pub(super) fn set_record_field(
        &mut self,
        number: u32,
        class: &Class,
        field: &Field,
        value: Value,
    ) -> Checked<()> {
        let index = index_of(class, &field.text, field.spot)?;
        if class.is_frozen {
            let text = phrase!(
                "“{0}” is frozen: write “replace(record, {1}=…)”",
                class.name.text,
                field.text
            );
            return problem(field.spot, text);
        }
        if let Object::Record(_, fields) = self.mutable(number, field.spot)? {
            fields[index] = value;
        }
        Ok(())
    }

    /// `replace(record, field=value)`.
    pub(super) fn replaced(&mut self, record: &Value, call: &Call) -> Checked<Value> {
        let (Value::Object(number), Some(&Object::Record(kind, _)), Some(class)) =
            (record, self.object(record), self.class_of(record))
        else {
            return problem(
                call.spot,
                phrase!("expected {0}, found {1}", "a record", self.kind(record)),
            );
        };
        let mut changes = Vec::new();
        for (name, value) in &call.named {
            changes.push((index_of(class, &name.text, name.spot)?, self.value(value)?));
        }
        let mut fields = self.heap.members(*number);
        self.spend(fields.len(), call.spot)?;
        changes.into_iter().for_each(|(index, value)| fields[index] = value);
        Ok(self.heap.make(Object::Record(kind, fields)))
    }

    /// The frozen set with the members of a set. Any other value stays as it is.
    pub fn frozen(&mut self, set: Value) -> Value {
        match (&set, self.object(&set)) {
            (Value::Object(number), Some(Object::Set(_))) => {
                let members = self.heap.members(*number);
                self.heap.make(Object::Record(FROZENSET, members))
            }
            _ => set,
        }
    }

    /// A frozen set has those methods of a set that change nothing.
    pub(super) fn method_of_frozenset(
        &mut self,
        number: u32,
        method: Method,
        given: Vec<Value>,
        spot: Spot,
    ) -> Checked<Value> {
        use Method as M;
        let combines =
            matches!(method, M::Difference | M::Intersection | M::SymmetricDifference | M::Union);
        if !combines && !matches!(method, M::Copy | M::IsDisjoint | M::IsSubset | M::IsSuperset) {
            let text = phrase!(
                "a frozenset has no “.{0}(…)”: make a new one with “|” or “-”",
                method.word()
            );
            return problem(spot, text);
        }
        let members = self.heap.members(number);
        let set = self.heap.make(Object::Set(members));
        let result = self.method(&set, method, given, spot)?;
        Ok(self.frozen(result))
    }
}

fn index_of(class: &Class, field: &str, spot: Spot) -> Checked<usize> {
    let Some(index) = class.fields.iter().position(|it| **it == *field) else {
        let (name, fields) = (&class.name.text, class.fields.join(", "));
        return problem(
            spot,
            phrase!(
                "“{0}({1})” has no field “{2}”",
                Phrase::data(name),
                Phrase::data(&fields),
                field
            ),
        );
    };
    Ok(index)
}
