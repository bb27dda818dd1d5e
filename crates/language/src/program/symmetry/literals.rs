//! Values that are known before a run: literals, constants and initial values. However they were computed,
//! they are symmetric if every renaming keeps them, as it keeps `{0, 1, 2}` for three nodes.

use super::checks::{Check, Rule};
use super::idioms::is_constant;
use super::types::{DICT, IRREGULAR, Id, NEGATIVE, Part, SEQUENCE, SET, TEXT};
use super::walk::Walk;
use crate::tree::{Expression, Function};
use crate::value::{FROZENSET, Graph, Heap, Object, Value};

impl Walk<'_> {
    pub(crate) fn initial_values(&mut self) {
        let program = self.program;
        let fields = self.fields_of(0).into_iter().skip(1).map(|it| (self.records[0], it));
        let ghosts =
            (0..program.design.ghost_fields.len() as u16).map(|it| (self.ghost, Part::Field(it)));
        let owners: Vec<_> = fields.chain(ghosts).collect();
        let mut declared = owners.into_iter().zip(&program.design.field_spots);
        for initialiser in program.initialisers.iter().flatten() {
            let Ok(Graph { roots, objects }) =
                program.members(initialiser, self.nodes, self.settings)
            else {
                return self.give_up();
            };
            for (root, ((owner, field), spot)) in roots.into_iter().zip(&mut declared) {
                self.spot = *spot;
                let value = self.literal(Graph { roots: vec![root], objects: objects.clone() });
                self.types.put(owner, field, value);
            }
        }
    }

    /// The value of an expression, if no run can change it.
    pub fn evaluate(&self, expression: &Expression) -> Option<Graph> {
        if let Expression::Constant(value) = expression {
            return Some(Graph { roots: vec![value.clone()], objects: Vec::new() });
        }
        let function = is_constant(expression).then(|| Function::of(expression.clone()))?;
        self.program
            .run_outside(&function, self.nodes, self.settings, |run, it| run.graph_of(it))
            .ok()
    }

    /// Visits the collection that a loop iterates over. A constant that lists all nodes in order is treated
    /// like `range(node_count())`.
    pub fn source(&mut self, expression: &Expression) -> Id {
        let all = || (0..self.nodes.into()).map(Value::Int);
        let lists_all = |graph: Graph| match graph.objects.first().map(|it| &**it) {
            Some(
                Object::List(it)
                | Object::Tuple(it)
                | Object::Set(it)
                | Object::Record(FROZENSET, it),
            ) => it.iter().cloned().eq(all()),
            _ => false,
        };
        match self.evaluate(expression).is_some_and(lists_all) {
            true => self.indices(),
            false => self.value(expression),
        }
    }

    /// A sequence whose members are their own indices.
    pub fn indices(&mut self) -> Id {
        let range = self.object(SEQUENCE);
        self.types.unify_parts((range, Part::Member), (range, Part::Index));
        range
    }

    pub fn literal(&mut self, graph: Graph) -> Id {
        let mut heap = Heap::default();
        heap.load(&graph);
        let value = self.type_of(&heap, &graph.roots[0]);
        self.facts_mut(value).number = graph.roots[0].number();
        self.check(Check::Literal(graph), value)
    }

    fn type_of(&mut self, heap: &Heap, value: &Value) -> Id {
        match value {
            Value::Object(number) => {
                self.nested(self.spot, |walk| walk.type_of_object(heap, heap.object(*number)))
            }
            Value::Text(_) => self.types.fresh(TEXT),
            Value::Int(..0) => self.types.fresh(NEGATIVE),
            _ => self.types.fresh(0),
        }
    }

    fn type_of_object(&mut self, heap: &Heap, object: &Object) -> Id {
        let is_regular = [0, self.nodes.into()].contains(&object.len());
        let (flags, parts): (_, Vec<(Part, &Value)>) = match object {
            Object::Range(0, _, 1) if is_regular => return self.indices(),
            Object::Range(..) => return self.numbers(),
            Object::List(all) | Object::Tuple(all) => {
                let flags = if is_regular { SEQUENCE } else { SEQUENCE | IRREGULAR };
                (flags, (0..).map(Part::Position).zip(all).collect())
            }
            Object::Set(all) | Object::Record(FROZENSET, all) => {
                (SET, all.iter().map(|it| (Part::Member, it)).collect())
            }
            Object::Dict(all) => {
                let entries = all.iter().map(|(key, it)| [(Part::Index, key), (part_at(key), it)]);
                (DICT, entries.flatten().collect())
            }
            Object::Record(kind, all) => (0, self.fields_of(*kind).into_iter().zip(all).collect()),
        };
        let result = match object {
            Object::Record(kind, _) if flags == 0 => self.record(*kind),
            _ => self.object(flags),
        };
        let content = |index: usize| heap.graph(std::slice::from_ref(parts[index].1));
        if flags & SEQUENCE != 0 && (1..parts.len()).any(|index| content(index) != content(0)) {
            self.rules.push(Rule::Listed(result));
        }
        for (part, value) in parts {
            let value = self.type_of(heap, value);
            self.types.put(result, part, value);
        }
        result
    }

    /// A sequence of computed numbers.
    pub fn numbers(&mut self) -> Id {
        let number = self.number();
        self.collection(SEQUENCE | IRREGULAR, number)
    }
}

/// The part of a collection at a literal index.
pub(super) fn part_at(index: &Value) -> Part {
    match index {
        Value::Text(key) => Part::Key(key.clone()),
        other => {
            other.number().and_then(|it| it.try_into().ok()).map_or(Part::Item, Part::Position)
        }
    }
}
