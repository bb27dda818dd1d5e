//! Follows `me` and `sender` through assignments, calls and messages, up to a fixed point. The analysis is
//! flow-insensitive, and misses changes to a collection that are made through a second name for it.

use super::{DEPTH_MAX, NodeNumbers, Type};
use crate::problem::Spot;
use crate::program::{NODE, Program};
use crate::tree::{
    Block, Builtin, Call, Callee, Comprehension, Expression, Field, Method, Name, Operator, Place,
    Shape, Statement, Target,
};
use crate::value::{FROZENSET, Graph, Object, Value};

/// The maximum number of expressions visited over all passes. For a program that needs more, no numbers are
/// shown as node names.
const VISITS_MAX: u32 = 100_000;
/// The maximum nesting depth analysed. A deeper expression gets the type `Any`.
const NESTING_MAX: u32 = 60;
/// An initial value with more members may be anything.
const MEMBERS_MAX: usize = 16;

/// The types of a program's fields and variables.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inferred {
    /// The types of a node's values, in the order in which they are stored: its number, then its fields.
    fields: Vec<Type>,
    /// For each function, its inputs first and its result last.
    variables: Vec<Vec<Type>>,
    /// The calls of `choose` among nodes.
    pub(super) node_choices: Vec<Spot>,
    /// True if `a.field` has the type of the field. Only traces and actions on `everyone` need that.
    follows_records: bool,
}

impl Inferred {
    pub(crate) fn of(program: &Program, follows_records: bool) -> Self {
        let follows_records = follows_records || program.has_shared_actions();
        let mut types = Inferred { follows_records, ..Inferred::default() };
        let initial = program.node(0, None);
        for value in &initial.roots {
            types.fields.push(of_value(&initial, value, DEPTH_MAX));
        }
        types.fields[0] = Type::Node;
        for function in &program.functions {
            types.variables.push(vec![Type::Neutral; usize::from(function.variables) + 1]);
        }
        let receivers = program.messages.iter().map(|kind| kind.function);
        let commands = program.commands.iter().filter(|it| !it.inputs.is_empty());
        for function in receivers.chain(commands.map(|it| it.function)) {
            types.variables[usize::from(function)][0] = Type::Node;
        }
        for handler in &program.operations {
            types.variables[usize::from(handler.function)][..handler.inputs.len()].fill(Type::Any);
        }
        let mut pass = Pass::new(program, types);
        while std::mem::take(&mut pass.has_grown) {
            pass.types.node_choices.clear();
            for (number, function) in program.functions.iter().enumerate() {
                pass.function = number;
                pass.block(&function.body);
            }
            if pass.visits > VISITS_MAX {
                return Inferred::default();
            }
        }
        pass.types
    }

    pub(super) fn field(&self, place: usize) -> Type {
        self.fields.get(place + 1).cloned().unwrap_or_default()
    }

    pub(super) fn input(&self, function: u16, place: usize) -> Type {
        let variables = self.variables.get(usize::from(function));
        variables.and_then(|all| all.get(place)).cloned().unwrap_or_default()
    }
}

fn of_constant(value: &Value) -> Type {
    if matches!(value, Value::Int(1..) | Value::Object(_)) { Type::Any } else { Type::Neutral }
}

fn of_value(graph: &Graph, value: &Value, depth: u8) -> Type {
    let Value::Object(number) = value else { return of_constant(value) };
    let inner = |value| of_value(graph, value, depth - 1);
    match &*graph.objects[*number as usize] {
        object if depth == 0 || object.len() > MEMBERS_MAX => Type::Any,
        Object::Tuple(all) => Type::tuple(all.iter().map(inner).collect()),
        Object::List(all) | Object::Set(all) | Object::Record(FROZENSET, all) => {
            Type::collection(all.iter().fold(Type::Neutral, |joined, it| joined.join(&inner(it))))
        }
        Object::Dict(all) => all.iter().fold(empty_dictionary(), |joined, (key, value)| {
            joined.join(&Type::dictionary(inner(key), inner(value)))
        }),
        Object::Record(_, all) => Type::tuple(all.iter().map(inner).collect()),
        Object::Range(..) => Type::Any,
    }
}

fn empty_dictionary() -> Type {
    Type::dictionary(Type::Neutral, Type::Neutral)
}

fn is_node_count(expression: &Expression) -> bool {
    matches!(expression, Expression::Call(call) if call.callee == Callee::Builtin(Builtin::NodeCount))
}

fn of_builtin(builtin: Builtin, arguments: &[Type]) -> Type {
    use Builtin::{All, Any, Bool, Dict, List, Max, Min, Reversed, Set, Sorted, Str, Tuple};
    let first = arguments.first().cloned().unwrap_or_default();
    match builtin {
        All | Any | Bool | Str | Builtin::IsUp | Builtin::IsInstance | Builtin::Repr => {
            Type::Neutral
        }
        Builtin::Iter => first,
        Builtin::Choose | Builtin::Next => first.element().join(&Type::join_all(&arguments[1..])),
        List | Reversed | Set | Sorted | Tuple | Builtin::Frozenset => {
            Type::collection(first.element())
        }
        Builtin::Combinations | Builtin::CombinationsWithReplacement | Builtin::Permutations => {
            Type::collection(Type::collection(first.element()))
        }
        Dict => first.join(&empty_dictionary()),
        Max | Min if arguments.len() == 1 => first.element(),
        Max | Min => Type::join_all(arguments),
        _ => Type::Any,
    }
}

/// An instance of a dataclass has the type of the tuple of its fields.
fn of_record(call: &Call, arguments: &[Type]) -> Type {
    if call.arguments.iter().any(Expression::is_star) {
        return Type::Any;
    }
    let mut fields = arguments.to_vec();
    call.order
        .iter()
        .zip(arguments)
        .for_each(|(index, argument)| fields[*index] = argument.clone());
    Type::tuple(fields)
}

/// A storage location, such as a field or a variable, for which a type is inferred.
#[derive(Clone, Copy)]
enum Slot {
    Field(usize),
    /// The index of a function, and the index of one of its variables.
    Variable(usize, usize),
}

struct Pass<'a> {
    program: &'a Program,
    types: Inferred,
    function: usize,
    has_grown: bool,
    visits: u32,
    nesting: u32,
}

/// The node numbers in the variables and expressions of functions.
pub(crate) struct Typing<'a>(Pass<'a>);

impl<'a> Typing<'a> {
    pub fn new(program: &'a Program, types: &Inferred) -> Self {
        Typing(Pass::new(program, types.clone()))
    }

    pub fn variable(&self, function: u16, place: usize) -> NodeNumbers {
        NodeNumbers(self.0.types.input(function, place))
    }

    pub fn expression(&mut self, function: u16, expression: &Expression) -> NodeNumbers {
        (self.0.function, self.0.visits) = (function.into(), 0);
        NodeNumbers(self.0.expression(expression))
    }
}

impl<'a> Pass<'a> {
    fn new(program: &'a Program, types: Inferred) -> Self {
        Pass { program, types, function: 0, has_grown: true, visits: 0, nesting: 0 }
    }

    /// The type of a field in all nodes and messages that have it.
    fn record_field(&mut self, field: &Field) -> Type {
        let mut all: Vec<Type> = self.known(self.field(field)).cloned().into_iter().collect();
        for kind in &self.program.messages {
            let place = kind.fields.iter().position(|name| *name == field.text);
            all.extend(place.map(|place| self.types.input(kind.function, place + 1)));
        }
        all.extend(matches!(&*field.text, "sender" | "receiver").then_some(Type::Node));
        Type::join_all(&all)
    }

    /// The index of a field in each dataclass that a record of this type can belong to.
    fn field_indices(&self, record: &[Type], field: &str) -> Vec<usize> {
        let classes = self.program.dataclasses().filter(|it| it.2.len() == record.len());
        classes.filter_map(|it| it.2.iter().position(|name| **name == *field)).collect()
    }

    /// The type of a record whose field may also have this value.
    fn with_field(&self, record: &Type, field: &str, value: &Type) -> Type {
        let Type::Tuple(fields) = record else {
            return if *record == Type::Neutral { Type::Neutral } else { Type::Any };
        };
        let mut fields = fields.to_vec();
        for index in self.field_indices(&fields, field) {
            fields[index] = fields[index].join(value);
        }
        Type::tuple(fields)
    }

    /// `of.field = value`, of a node or a dataclass.
    fn put_field(&mut self, of: &Expression, field: &Field, value: &Type) {
        self.widen(self.field(field), value);
        if self.program.is_dataclass_field(&field.text) {
            let record = self.expression(of);
            self.change(of, &self.with_field(&record, &field.text, value));
        }
    }

    fn known(&mut self, slot: Option<Slot>) -> Option<&mut Type> {
        match slot? {
            Slot::Field(place) => self.types.fields.get_mut(place),
            Slot::Variable(function, place) => {
                self.types.variables.get_mut(function)?.get_mut(place)
            }
        }
    }

    fn read(&mut self, slot: Option<Slot>) -> Type {
        self.known(slot).map_or(Type::Any, |known| known.clone())
    }

    fn widen(&mut self, slot: Option<Slot>, by: &Type) {
        let Some(known) = self.known(slot) else { return };
        let joined = known.join(by);
        if *known != joined {
            *known = joined;
            self.has_grown = true;
        }
    }

    fn field(&self, field: &Field) -> Option<Slot> {
        let place = self.program.places[usize::from(NODE)].get(usize::from(field.number))?;
        Some(Slot::Field((*place).into()))
    }

    fn variable(&self, name: &Name) -> Option<Slot> {
        let Place::Local(place) = name.place else { return None };
        Some(Slot::Variable(self.function, place.into()))
    }

    fn result(&self, function: usize) -> Option<Slot> {
        Some(Slot::Variable(function, self.program.functions.get(function)?.variables.into()))
    }

    fn block(&mut self, statements: &Block) {
        for (_, statement) in statements {
            match statement {
                Statement::Assign(target, value, _) => {
                    let value = self.expression(value);
                    self.assign(target, &value);
                }
                Statement::Change(_, target, value, _) => match self.expression(value) {
                    members @ Type::Collection(_) => self.assign(target, &members),
                    _ => self.assign(target, &Type::Any),
                },
                Statement::If(branches, otherwise) => {
                    for (condition, body) in branches {
                        self.expression(condition);
                        self.block(body);
                    }
                    self.block(otherwise);
                }
                Statement::While(test, blocks, _) => {
                    self.expression(test);
                    blocks.iter().for_each(|it| self.block(it));
                }
                Statement::For(target, of, blocks, _) => {
                    let element = self.expression(of).element();
                    self.assign(target, &element);
                    blocks.iter().for_each(|it| self.block(it));
                }
                Statement::Return(value) => {
                    let value = self.expression(value);
                    self.widen(self.result(self.function), &value);
                }
                Statement::Do(value) | Statement::Assert(value, ..) => drop(self.expression(value)),
                Statement::Break
                | Statement::Continue
                | Statement::Pass
                | Statement::Delete(..)
                | Statement::Ghostly { .. }
                | Statement::Broken => {}
            }
        }
    }

    fn assign(&mut self, target: &Target, value: &Type) {
        match target {
            Target::Name(name) => self.widen(self.variable(name), value),
            Target::Own(field) => self.widen(self.field(field), value),
            Target::Field(of, field) => self.put_field(of, field, value),
            Target::Item(of, key, _) => self.put(of, key, value),
            Target::Ghost(_) => {}
            Target::Slice(of, ..) => self.change(of, &Type::collection(value.element())),
            Target::Rest(name) => self.widen(self.variable(name), &Type::collection(value.clone())),
            Target::Each(all) => all.iter().for_each(|target| self.assign(target, value)),
            Target::Many(all, _) => {
                let is_fixed = !all.iter().any(|it| matches!(it, Target::Rest(_)));
                for (place, target) in all.iter().enumerate() {
                    self.assign(target, &value.member(is_fixed.then_some(place)));
                }
            }
        }
    }

    /// `of[key] = value`.
    fn put(&mut self, of: &Expression, key: &Expression, value: &Type) {
        let key = self.expression(key);
        match self.expression(of) {
            Type::Dictionary(_) => self.change(of, &Type::dictionary(key, value.clone())),
            Type::Neutral | Type::Any => {}
            _ => self.change(of, &Type::collection(value.clone())),
        }
    }

    /// Widens the type of a collection that is changed in place.
    fn change(&mut self, collection: &Expression, by: &Type) {
        match collection {
            Expression::Name(name) => self.widen(self.variable(name), by),
            Expression::Field(of, field) => self.put_field(of, field, by),
            Expression::Own(field) => self.widen(self.field(field), by),
            Expression::Item(of, key, _) => self.put(of, key, by),
            Expression::Method(of, Method::Get | Method::SetDefault, arguments, _) => {
                if let Some(key) = arguments.first() {
                    self.put(of, key, by);
                }
            }
            _ => {}
        }
    }

    fn each(&mut self, expressions: &[Expression]) -> Vec<Type> {
        expressions.iter().map(|it| self.expression(it)).collect()
    }

    fn expression(&mut self, expression: &Expression) -> Type {
        self.visits += 1;
        if self.nesting == NESTING_MAX || self.visits > VISITS_MAX {
            return Type::Any;
        }
        self.nesting += 1;
        let found = self.visit(expression);
        self.nesting -= 1;
        found
    }

    fn visit(&mut self, expression: &Expression) -> Type {
        match expression {
            Expression::Me => Type::Node,
            Expression::My(_) | Expression::Ghost(_) | Expression::Lambda(..) => Type::Any,
            Expression::Star(of, _) => self.expression(of).element(),
            Expression::Walrus(name, value) => {
                let value = self.expression(value);
                self.widen(self.variable(name), &value);
                value
            }
            Expression::Comparisons(..) | Expression::Format(..) => {
                expression.operands().into_iter().for_each(|it| drop(self.expression(it)));
                Type::Neutral
            }
            Expression::Tuple(all) if all.iter().any(Expression::is_star) => {
                Type::collection(Type::join_all(&self.each(all)))
            }
            Expression::Constant(value) => of_constant(value),
            Expression::Name(Name { place: Place::Constant(place), .. })
                if usize::from(*place) >= self.program.settings.len() =>
            {
                of_constant(&self.program.constants[usize::from(*place)].1)
            }
            Expression::Name(name) => self.read(self.variable(name)),
            Expression::Own(field) => self.read(self.field(field)),
            Expression::Minus(of, _) if matches!(**of, Expression::Constant(_)) => Type::Neutral,
            Expression::Field(of, field) if self.program.is_dataclass_field(&field.text) => {
                match self.expression(of) {
                    Type::Tuple(fields) => {
                        let indices = self.field_indices(&fields, &field.text).into_iter();
                        indices.fold(Type::Neutral, |joined, index| joined.join(&fields[index]))
                    }
                    _ if self.types.follows_records => self.record_field(field),
                    Type::Neutral => Type::Neutral,
                    _ => Type::Any,
                }
            }
            Expression::Field(of, field) if self.types.follows_records => {
                self.expression(of);
                self.record_field(field)
            }
            Expression::Field(of, _) | Expression::Minus(of, _) => {
                self.expression(of);
                Type::Any
            }
            Expression::Item(of, key, _) => {
                self.expression(key);
                self.expression(of).member(match **key {
                    Expression::Constant(Value::Int(place)) => place.try_into().ok(),
                    _ => None,
                })
            }
            Expression::Slice(of, ..) => Type::collection(self.expression(of).element()),
            Expression::List(all) | Expression::Set(all, _) => {
                Type::collection(Type::join_all(&self.each(all)))
            }
            Expression::Tuple(all) => Type::tuple(self.each(all)),
            Expression::Dict(all, _) => {
                all.iter().fold(empty_dictionary(), |joined, (key, value)| {
                    let value = self.expression(value);
                    joined.join(&if key.is_star() {
                        value
                    } else {
                        Type::dictionary(self.expression(key), value)
                    })
                })
            }
            Expression::Not(of) => {
                self.expression(of);
                Type::Neutral
            }
            Expression::Compare(_, left, right, _) => {
                self.either(left, right);
                Type::Neutral
            }
            // `(node + 1) % node_count()` and the like give a neighbour on a ring, which is a node. Other
            // remainders, such as a distance, are plain numbers.
            Expression::Binary(Operator::Remainder, left, right, _) if is_node_count(right) => {
                match &**left {
                    Expression::Binary(Operator::Add | Operator::Subtract, node, by, _)
                        if matches!(**by, Expression::Constant(_)) =>
                    {
                        self.expression(node)
                    }
                    other => self.expression(other).join(&Type::Any),
                }
            }
            Expression::Binary(_, left, right, _) => match self.either(left, right) {
                members @ Type::Collection(_) => members,
                _ => Type::Any,
            },
            Expression::Both(left, right) | Expression::Any(left, right) => {
                self.either(left, right)
            }
            // A condition is mostly a comparison, which is neutral.
            Expression::If(parts) => Type::join_all(&self.each(&parts[..])),
            Expression::Call(call) => self.call(call),
            Expression::Method(of, method, arguments, _) => self.method(of, *method, arguments),
            Expression::Comprehension(comprehension) => self.comprehension(comprehension),
        }
    }

    fn either(&mut self, left: &Expression, right: &Expression) -> Type {
        self.expression(left).join(&self.expression(right))
    }

    fn call(&mut self, call: &Call) -> Type {
        let (arguments, messages) = (self.each(&call.arguments), &self.program.messages);
        let mut pass_to = |function: u16, first: usize| {
            if call.arguments.iter().any(Expression::is_star) {
                let inputs = first..self.program.functions[usize::from(function)].inputs.len();
                return inputs.for_each(|place| {
                    self.widen(Some(Slot::Variable(function.into(), place)), &Type::Any)
                });
            }
            for (place, argument) in arguments.iter().enumerate() {
                let place = first + call.order.get(place).unwrap_or(&place);
                self.widen(Some(Slot::Variable(function.into(), place)), argument);
            }
        };
        match call.callee {
            Callee::Function(function) => {
                pass_to(function, 0);
                self.read(self.result(function.into()))
            }
            Callee::Message(kind) => {
                pass_to(messages[usize::from(kind - NODE - 1)].function, 1);
                self.program.class(kind).map_or(Type::Any, |_| of_record(call, &arguments))
            }
            Callee::Record(_) => of_record(call, &arguments),
            Callee::Builtin(Builtin::Replace) => {
                call.named.iter().fold(arguments[0].clone(), |record, it| {
                    let value = self.expression(&it.1);
                    self.with_field(&record, &it.0.text, &value)
                })
            }
            Callee::Builtin(Builtin::Range) if call.arguments.last().is_some_and(is_node_count) => {
                Type::collection(Type::Node)
            }
            Callee::Builtin(Builtin::Dict) if !call.named.is_empty() => Type::Any,
            Callee::Builtin(builtin) => {
                let result = of_builtin(builtin, &arguments);
                if builtin == Builtin::Choose && result == Type::Node {
                    self.types.node_choices.push(call.spot);
                }
                match call.keyword("default") {
                    Some(default) => result.join(&self.expression(default)),
                    None => result,
                }
            }
            _ => Type::Neutral,
        }
    }

    fn method(&mut self, of: &Expression, method: Method, arguments: &[Expression]) -> Type {
        let (own, given) = (self.expression(of), self.each(arguments));
        let last = given.last().cloned().unwrap_or_default();
        let default = given.get(1).cloned().unwrap_or_default();
        match method {
            Method::Add | Method::Append | Method::Insert => {
                self.change(of, &Type::collection(last))
            }
            Method::Extend | Method::Update => self.change(of, &last),
            Method::SetDefault if !arguments.is_empty() => self.put(of, &arguments[0], &default),
            _ => {}
        }
        match method {
            Method::Get | Method::Pop | Method::SetDefault => own.member(None).join(&default),
            Method::Difference | Method::Intersection => own,
            Method::Copy | Method::Union | Method::SymmetricDifference => {
                own.join(&Type::join_all(&given))
            }
            Method::Keys => Type::collection(own.element()),
            Method::Values => Type::collection(own.member(None)),
            Method::Items => Type::collection(Type::tuple(vec![own.element(), own.member(None)])),
            _ => Type::Any,
        }
    }

    fn comprehension(&mut self, comprehension: &Comprehension) -> Type {
        for clause in &comprehension.clauses {
            let element = self.expression(&clause.of).element();
            self.assign(&clause.target, &element);
            self.each(&clause.only);
        }
        let value = self.expression(&comprehension.value);
        match (&comprehension.second, comprehension.shape) {
            (Some(second), _) => Type::dictionary(value, self.expression(second)),
            (None, Shape::Into(builtin)) => of_builtin(builtin, &[Type::collection(value)]),
            (None, _) => Type::collection(value),
        }
    }
}
