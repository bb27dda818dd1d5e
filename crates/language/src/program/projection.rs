//! Hashes of the parts of nodes and messages that properties can read, by which a search caches verdicts.
//!
//! Fields are read by name, unless a whole node or message is compared or printed. A flow-insensitive taint
//! analysis finds out whether that can happen; in doubt it can.

use std::hash::{Hash, Hasher};

use super::{ABSENT, NODE, Program};
use crate::event::{Message, Node};
use crate::tree::{
    Block, Builtin, Call, Callee, Comparison, Expression, Input, Method, Name, Operator, Place,
    Shape, Statement, Target,
};
use crate::value::{Graph, Value};
use stdx::stable_hash::StableHasher;

/// Bits for what a value may be or contain.
type Taint = u8;
const NODES: Taint = 1;
const MESSAGES: Taint = 2;
/// The value is a property's parameter that lists all nodes. `RUNNING`, below, marks one that lists the
/// running nodes.
const BY_NUMBER: Taint = 4;
const RUNNING: Taint = 8;
/// The maximum number of expressions that the analysis visits. Beyond it, or beyond `NESTING_MAX`, every
/// field counts as read.
const VISITS_MAX: u32 = 100_000;
const NESTING_MAX: u32 = 60;

#[derive(Debug)]
pub(super) struct Projection {
    /// For each kind of record, the indices of the fields that properties read.
    places: Vec<Vec<usize>>,
    reads_sender: bool,
    reads_receiver: bool,
    /// The indices of the nodes that are read, if properties reach nodes only as in `everyone[0]`.
    indices: Option<Vec<i64>>,
}

impl Program {
    /// A hash that is equal for two states of a node only if no property can tell them apart.
    pub fn node_projection(&self, node: &Node) -> u64 {
        hash(StableHasher::default(), node, &self.projection().places[usize::from(NODE)])
    }

    /// False if no property can read the fields of node `number` in a cluster of `nodes` nodes.
    pub fn reads_node(&self, number: u16, nodes: u16) -> bool {
        let is_it = |index: &i64| index.rem_euclid(nodes.max(1).into()) == i64::from(number);
        self.projection().indices.as_ref().is_none_or(|indices| indices.iter().any(is_it))
    }

    /// As [`Program::node_projection`], for messages in flight.
    pub fn message_projection(&self, sender: u16, receiver: u16, message: &Message) -> u64 {
        let Projection { places, reads_sender, reads_receiver, .. } = self.projection();
        let mut hasher = StableHasher::default();
        (message.kind, reads_sender.then_some(sender), reads_receiver.then_some(receiver))
            .hash(&mut hasher);
        hash(hasher, &message.fields, &places[usize::from(message.kind) + 1])
    }

    fn projection(&self) -> &Projection {
        self.projection.get_or_init(|| {
            let Pass { whole, indices, reads_any_node, .. } = analysed(self);
            let mut is_read = vec![false; self.names.len()];
            for mentions in self.mentions_from(self.properties().map(|it| it.function)) {
                mentions.fields.iter().for_each(|field| is_read[usize::from(*field)] = true);
            }
            let places = (0..).zip(&self.places).map(|(kind, places)| {
                let is_whole = whole & if kind == NODE { NODES } else { MESSAGES } != 0;
                let read =
                    places.iter().zip(&is_read).filter(|it| *it.0 != ABSENT && (*it.1 || is_whole));
                read.map(|it| usize::from(*it.0)).collect()
            });
            let reads =
                |word: &str| self.names.iter().zip(&is_read).any(|it| **it.0 == *word && *it.1);
            Projection {
                places: places.collect(),
                reads_sender: reads("sender"),
                reads_receiver: reads("receiver"),
                indices: (!reads_any_node).then_some(indices),
            }
        })
    }
}

fn hash(mut hasher: StableHasher<'_>, graph: &Graph, places: &[usize]) -> u64 {
    // Object numbers depend on the fields that are left out of the hash, so the objects are renumbered.
    let (mut numbers, mut reached) =
        (vec![None; graph.objects.len()], Vec::with_capacity(graph.objects.len()));
    let mut renumber = |old: u32, reached: &mut Vec<u32>| {
        *numbers[old as usize].get_or_insert_with(|| {
            reached.push(old);
            reached.len() as u32
        })
    };
    for root in places.iter().filter_map(|place| graph.roots.get(*place)) {
        match root {
            Value::Object(old) => Value::Object(renumber(*old, &mut reached)).hash(&mut hasher),
            plain => plain.hash(&mut hasher),
        }
    }
    let mut next = 0;
    while let Some(&old) = reached.get(next) {
        graph.objects[old as usize]
            .hash_renumbered(&mut hasher, |child| renumber(child, &mut reached));
        next += 1;
    }
    hasher.finish()
}

fn analysed(program: &Program) -> Pass {
    let variables = program.functions.iter().map(|it| vec![0; usize::from(it.variables) + 1]);
    let mut pass = Pass { variables: variables.collect(), has_grown: true, ..Pass::default() };
    // A setting, and what is computed from one or from the cluster, may have another value in a run.
    let constants = program.constants.iter().enumerate();
    pass.constants = constants
        .map(|(place, it)| {
            it.1.number()
                .filter(|_| place >= program.settings.len() && program.computed[place].is_none())
        })
        .collect();
    for property in program.properties() {
        for (place, input) in property.given.iter().enumerate() {
            pass.widen(
                property.function.into(),
                place + 1,
                match input {
                    Input::Messages => MESSAGES,
                    Input::Everyone | Input::Before => NODES | BY_NUMBER,
                    _ => NODES | RUNNING,
                },
            );
        }
    }
    let is_reached = program.reached(program.properties().map(|it| it.function));
    while std::mem::take(&mut pass.has_grown) {
        for (number, function) in program.functions.iter().enumerate().filter(|it| is_reached[it.0])
        {
            pass.function = number;
            pass.block(&function.body);
        }
    }
    pass
}

#[derive(Default)]
struct Pass {
    /// For each function its result, and then its variables.
    variables: Vec<Vec<Taint>>,
    function: usize,
    /// The taint of all values that may be read as a whole, or that are put into a collection that may have
    /// aliases.
    whole: Taint,
    /// The constant indices into a list of all nodes, and whether a list of nodes has any other use.
    indices: Vec<i64>,
    reads_any_node: bool,
    constants: Vec<Option<i64>>,
    has_grown: bool,
    visits: u32,
    nesting: u32,
}

impl Pass {
    fn widen(&mut self, function: usize, place: usize, by: Taint) {
        let known = &mut self.variables[function][place];
        self.has_grown |= by & !*known != 0;
        *known |= by;
    }

    fn set(&mut self, name: &Name, taint: Taint) {
        if let Place::Local(place) = name.place {
            self.widen(self.function, usize::from(place) + 1, taint);
        }
    }

    fn block(&mut self, block: &Block) {
        block.iter().for_each(|it| self.statement(&it.1));
    }

    fn statement(&mut self, statement: &Statement) {
        match statement {
            Statement::Assign(target, value, _) => self.bind(target, value),
            Statement::Change(_, target, value, _) => {
                self.whole |= self.expression(value);
                self.assign(target, 0);
                if let Target::Name(name) = target {
                    self.expression(&Expression::Name(name.clone()));
                }
            }
            Statement::Delete(target, _) => self.assign(target, 0),
            Statement::If(arms, other) => {
                for (test, body) in arms {
                    self.expression(test);
                    self.block(body);
                }
                self.block(other);
            }
            Statement::For(target, of, blocks, _) => {
                self.bind_each(target, of);
                blocks.iter().for_each(|it| self.block(it));
            }
            Statement::While(test, blocks, _) => {
                self.expression(test);
                blocks.iter().for_each(|it| self.block(it));
            }
            Statement::Assert(test, reason, _) => {
                self.expression(test);
                self.whole |= self.expression(reason);
            }
            Statement::Return(value) => {
                let taint = self.expression(value);
                self.widen(self.function, 0, taint);
            }
            Statement::Do(value) => drop(self.expression(value)),
            Statement::Ghostly { inner, .. } => self.statement(inner),
            Statement::Break | Statement::Continue | Statement::Pass | Statement::Broken => {}
        }
    }

    fn bind(&mut self, target: &Target, value: &Expression) {
        let taint = self.expression(value);
        self.assign(target, taint);
    }

    /// Like [`Pass::bind`] for the target of a loop, except that the counter of `enumerate` is not tainted.
    fn bind_each(&mut self, target: &Target, of: &Expression) {
        match (target, of) {
            (Target::Many(all, _), Expression::Call(call))
                if call.callee == Callee::Builtin(Builtin::Enumerate)
                    && matches!(all[..], [Target::Name(_), _]) =>
            {
                self.bind(&all[1], of)
            }
            _ => self.bind(target, of),
        }
    }

    fn assign(&mut self, target: &Target, taint: Taint) {
        match target {
            Target::Name(name) | Target::Rest(name) => self.set(name, taint),
            Target::Many(all, _) | Target::Each(all) => {
                all.iter().for_each(|it| self.assign(it, taint))
            }
            Target::Item(of, key, _) => {
                self.all(vec![of, key]);
                self.whole |= taint;
            }
            Target::Slice(of, ends, _) => {
                self.all(ends.iter().flatten().map(|it| &**it).chain([of]).collect());
                self.whole |= taint;
            }
            Target::Field(of, _) => {
                self.expression(of);
                self.whole |= taint;
            }
            Target::Own(_) | Target::Ghost(_) => self.whole |= taint,
        }
    }

    fn all(&mut self, all: Vec<&Expression>) -> Taint {
        all.into_iter().fold(0, |taint, it| taint | self.expression(it))
    }

    fn expression(&mut self, expression: &Expression) -> Taint {
        self.visits += 1;
        if self.nesting == NESTING_MAX || self.visits > VISITS_MAX {
            self.reads_any_node = true;
            return self.consume(NODES | MESSAGES);
        }
        self.nesting += 1;
        let taint = self.visit(expression);
        self.nesting -= 1;
        self.reads_any_node |= taint & (BY_NUMBER | RUNNING) != 0;
        taint
    }

    /// Records that values with this taint are read as a whole, and returns no taint: all their fields are
    /// now hashed, so they need no further tracking.
    fn consume(&mut self, taint: Taint) -> Taint {
        self.whole |= taint;
        0
    }

    fn visit(&mut self, expression: &Expression) -> Taint {
        use Expression as E;
        match expression {
            E::Name(Name { place: Place::Local(place), .. }) => {
                self.variables[self.function][usize::from(*place) + 1]
            }
            E::Item(of, index, _)
                if matches!(**of, E::Name(_))
                    && let Some(index) = self.constant(index) =>
            {
                let taint = self.visit(of);
                self.indices.extend((taint & BY_NUMBER != 0).then_some(index));
                taint & !BY_NUMBER
            }
            E::Call(call) => self.call(call),
            E::Comprehension(it) => {
                for clause in &it.clauses {
                    self.bind_each(&clause.target, &clause.of);
                    self.all(clause.only.iter().collect());
                }
                let taint = self.all(it.second.iter().chain([&it.value]).collect());
                if let Shape::Into(builtin) = it.shape {
                    self.builtin(builtin, taint)
                } else {
                    taint
                }
            }
            _ => {
                let taint = self.all(expression.operands());
                match expression {
                    E::Field(..)
                    | E::Not(_)
                    | E::Compare(Comparison::Is | Comparison::IsNot, ..) => 0,
                    E::Walrus(name, _) => {
                        self.set(name, taint);
                        taint
                    }
                    E::Binary(Operator::Add, ..)
                    | E::Item(..)
                    | E::Slice(..)
                    | E::List(_)
                    | E::Tuple(_)
                    | E::Dict(..)
                    | E::Both(..)
                    | E::Any(..)
                    | E::If(_)
                    | E::Star(..)
                    | E::Method(_, Method::Get | Method::Values | Method::Items, ..) => taint,
                    _ => self.consume(taint),
                }
            }
        }
    }

    fn constant(&self, expression: &Expression) -> Option<i64> {
        match expression {
            Expression::Constant(value) => value.number(),
            Expression::Name(Name { place: Place::Constant(place), .. }) => {
                *self.constants.get(usize::from(*place))?
            }
            Expression::Minus(value, _) => self.constant(value)?.checked_neg(),
            _ => None,
        }
    }

    fn call(&mut self, call: &Call) -> Taint {
        if let Callee::Function(function) = call.callee {
            let has_star = call.arguments.iter().any(Expression::is_star);
            for (place, argument) in call.arguments.iter().enumerate() {
                let taint = self.expression(argument);
                match has_star {
                    true => self.whole |= taint,
                    false => self.widen(
                        function.into(),
                        call.order.get(place).unwrap_or(&place) + 1,
                        taint,
                    ),
                }
            }
            return self.variables[usize::from(function)][0];
        }
        let mut taint = self.all(call.arguments.iter().collect());
        let mut has_key = false;
        for (_, value) in &call.named {
            if let Expression::Lambda(input, _) = value {
                self.set(input, taint);
                has_key = true;
            }
            taint |= self.expression(value);
        }
        match call.callee {
            _ if has_key => taint,
            Callee::Builtin(builtin) => self.builtin(builtin, taint),
            _ => self.consume(taint),
        }
    }

    fn builtin(&mut self, builtin: Builtin, taint: Taint) -> Taint {
        use Builtin::{
            All, Any, Bool, Enumerate, IsInstance, Iter, Len, List, Next, Reversed, Tuple, Zip,
        };
        match builtin {
            All | Any | Bool | IsInstance | Len => 0,
            Enumerate | Iter | List | Next | Reversed | Tuple | Zip => taint,
            _ if builtin.is_combinatoric() => taint,
            _ => self.consume(taint),
        }
    }
}
