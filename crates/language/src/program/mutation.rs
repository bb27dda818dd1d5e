//! Which kinds of object in a node can be changed in place. For the other kinds, no program can tell one
//! shared object from two equal ones.
//!
//! This is Steensgaard's points-to analysis: values that can flow into each other form one *class*, and all
//! members of a class's collections form another. Keys are not followed, because they cannot change.

use super::{ABSENT, NODE, Program};
use crate::tree::{
    Block, Builtin, Call, Callee, Comprehension, Expression, Function, Method, Name, Operator,
    Place, Shape, Statement, Target,
};
use crate::value::Object;

/// The analysis gives up at a deeper expression.
const NESTING_MAX: u32 = 60;

/// A bit set of object kinds, such as list, set and dictionary.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Kinds(u8);

const LIST: u8 = 1;
const SET: u8 = 2;
const DICT: u8 = 4;
const RECORD: u8 = 8;
const IMMUTABLE: u8 = 16;
const COLLECTIONS: u8 = LIST | SET | DICT;

impl Kinds {
    pub const ALL: Kinds = Kinds(u8::MAX);

    pub fn of(object: &Object) -> Self {
        Kinds(match object {
            Object::List(_) => LIST,
            Object::Set(_) => SET,
            Object::Dict(_) => DICT,
            record if record.is_record() => RECORD,
            _ => IMMUTABLE,
        })
    }

    pub fn overlaps(self, other: Kinds) -> bool {
        self.0 & other.0 != 0
    }
}

impl Program {
    /// The kinds of object whose sharing a search must preserve.
    pub(crate) fn kinds_with_identity(&self) -> Kinds {
        *self.kinds_with_identity.get_or_init(|| {
            // A counterexample is replayed in a simulation whose hashes, which must stay stable, depend on
            // all sharing of objects. The replay uses those hashes to find messages and to detect that a
            // cycle has closed.
            let is_hashed =
                !self.goals.is_empty() || self.messages.iter().any(|it| !it.fields.is_empty());
            // Any change of a crashed node, even in its sharing, disables an action on `everyone`.
            if is_hashed || self.commands.iter().any(|it| it.reads_everyone()) {
                Kinds::ALL
            } else {
                mutated_kinds(self).unwrap_or(Kinds::ALL)
            }
        })
    }
}

/// The kinds of object in a node that the program may change in place; `None` if the program does something
/// that the analysis cannot follow.
fn mutated_kinds(program: &Program) -> Option<Kinds> {
    let mut flow = Flow::new(program);
    let [fields, ghosts] = program.initialisers.as_ref()?;
    let own = (1..=program.fields.len()).map(|index| flow.field_at(NODE, index));
    let own: Vec<usize> = own.collect::<Option<_>>()?;
    for (class, _) in own.iter().zip(&program.fields).filter(|(_, field)| field.is_durable) {
        // A scenario can put any value on a disk.
        let anything = flow.class(COLLECTIONS);
        flow.add_member(anything, anything);
        flow.unify(*class, anything);
    }
    flow.initialise(fields, own)?;
    flow.initialise(ghosts, (flow.ghosts..flow.constants).collect())?;
    for (index, computed) in program.computed.iter().enumerate() {
        if let Some(computed) = computed {
            flow.frame = flow.new_frame(&computed.function);
            flow.unify(flow.frame, flow.constants + index);
            flow.block(&computed.function.body)?;
        }
    }
    for (index, function) in program.functions.iter().enumerate() {
        flow.frame = flow.frames[index];
        flow.block(&function.body)?;
    }
    let (mut kinds, mut is_seen) = (flow.records, vec![false; flow.classes.len()]);
    let mut stored: Vec<usize> = (0..flow.constants).collect();
    while let Some(class) = stored.pop().map(|class| flow.find(class)) {
        if !std::mem::replace(&mut is_seen[class], true) {
            let class = flow.classes[class];
            kinds |= class.kinds & class.mutated;
            stored.extend(class.member);
        }
    }
    Some(Kinds(kinds))
}

#[derive(Clone, Copy)]
struct Class {
    parent: usize,
    member: Option<usize>,
    /// `kinds` holds the object kinds that the values of this class can have, and `mutated` the kinds that
    /// the operations on them would change in place.
    kinds: u8,
    mutated: u8,
}

struct Flow<'a> {
    program: &'a Program,
    /// A union-find forest. It begins with a class for each name of a field, history variable and constant.
    classes: Vec<Class>,
    ghosts: usize,
    constants: usize,
    /// For each function, the class of its result. The classes of its variables follow.
    frames: Vec<usize>,
    frame: usize,
    /// The bit `RECORD` once an assignment to a record's field has been seen, and 0 until then.
    records: u8,
    nesting: u32,
}

impl<'a> Flow<'a> {
    fn new(program: &'a Program) -> Self {
        let ghosts = program.names.len();
        let constants = ghosts + program.design.ghost_fields.len();
        let (classes, frames) = (Vec::new(), Vec::new());
        let mut flow =
            Flow { program, classes, ghosts, constants, frames, frame: 0, records: 0, nesting: 0 };
        for _ in 0..constants + program.constants.len() {
            flow.class(0);
        }
        flow.frames = program.functions.iter().map(|function| flow.new_frame(function)).collect();
        flow
    }

    fn class(&mut self, kinds: u8) -> usize {
        let parent = self.classes.len();
        self.classes.push(Class { parent, member: None, kinds, mutated: 0 });
        parent
    }

    fn new_frame(&mut self, function: &Function) -> usize {
        let result = self.class(0);
        for _ in 0..function.variables {
            self.class(0);
        }
        result
    }

    fn find(&mut self, mut class: usize) -> usize {
        while self.classes[class].parent != class {
            self.classes[class].parent = self.classes[self.classes[class].parent].parent;
            class = self.classes[class].parent;
        }
        class
    }

    /// Makes two classes one, and returns that class.
    fn unify(&mut self, one: usize, other: usize) -> usize {
        let mut next = Some((one, other));
        while let Some((kept, merged)) = next.map(|pair| (self.find(pair.0), self.find(pair.1)))
            && kept != merged
        {
            self.classes[merged].parent = kept;
            let (merged, kept) = (self.classes[merged], &mut self.classes[kept]);
            next = kept.member.zip(merged.member);
            kept.member = kept.member.or(merged.member);
            kept.kinds |= merged.kinds;
            kept.mutated |= merged.mutated;
        }
        one
    }

    fn unify_all(&mut self, all: &[usize]) -> usize {
        let first = self.class(0);
        all.iter().fold(first, |one, other| self.unify(one, *other))
    }

    fn collection(&mut self, kind: u8, member: usize) -> usize {
        let class = self.class(kind);
        self.classes[class].member = Some(member);
        class
    }

    fn add_member(&mut self, class: usize, member: usize) -> usize {
        let collection = self.collection(0, member);
        self.unify(class, collection);
        member
    }

    fn member(&mut self, class: usize) -> usize {
        let member = self.class(0);
        self.add_member(class, member)
    }

    /// The members of all these collections.
    fn members(&mut self, all: &[usize]) -> usize {
        let member = self.class(0);
        all.iter().fold(member, |member, class| self.add_member(*class, member))
    }

    fn mutate(&mut self, class: usize, kinds: u8) {
        let class = self.find(class);
        self.classes[class].mutated |= kinds;
    }

    fn field_at(&self, kind: u16, index: usize) -> Option<usize> {
        let indices = self.program.places.get(usize::from(kind))?;
        indices.iter().position(|it| *it != ABSENT && usize::from(*it) == index)
    }

    fn name(&self, name: &Name) -> Option<usize> {
        match name.place {
            Place::Local(index) => Some(self.frame + 1 + usize::from(index)),
            Place::Constant(index) => Some(self.constants + usize::from(index)),
            Place::Unknown => None,
        }
    }

    fn initialise(&mut self, function: &Function, variables: Vec<usize>) -> Option<()> {
        let [(_, Statement::Return(Expression::Tuple(values)))] = &function.body[..] else {
            return None;
        };
        self.frame = self.new_frame(function);
        for (variable, value) in variables.into_iter().zip(self.values(values)?) {
            self.unify(variable, value);
        }
        Some(())
    }

    fn block(&mut self, block: &Block) -> Option<()> {
        block.iter().try_for_each(|(_, statement)| self.statement(statement))
    }

    fn statement(&mut self, statement: &Statement) -> Option<()> {
        match statement {
            Statement::Assign(target, value, _) => {
                let (target, value) = (self.target(target)?, self.value(value)?);
                self.unify(target, value);
            }
            Statement::Change(operator, target, value, _) => {
                let (target, value) = (self.target(target)?, self.value(value)?);
                self.unify(target, value);
                let is_of_list = matches!(operator, Operator::Add | Operator::Multiply);
                self.mutate(target, if is_of_list { LIST } else { SET | DICT });
            }
            Statement::If(arms, other) => {
                arms.iter().try_for_each(|(test, body)| self.value(test).and(self.block(body)))?;
                self.block(other)?;
            }
            Statement::For(target, of, [body, other], _) => {
                self.iterate(target, of).and(self.block(body)).and(self.block(other))?;
            }
            Statement::While(test, [body, other], _) => {
                self.value(test).and(self.block(body)).and(self.block(other))?;
            }
            Statement::Return(value) => {
                let value = self.value(value)?;
                self.unify(self.frame, value);
            }
            Statement::Delete(target, _) => drop(self.target(target)?),
            Statement::Assert(test, reason, _) => drop(self.values([test, reason])?),
            Statement::Do(value) => drop(self.value(value)?),
            Statement::Ghostly { inner, .. } => self.statement(inner)?,
            Statement::Break | Statement::Continue | Statement::Pass | Statement::Broken => {}
        }
        Some(())
    }

    fn iterate(&mut self, target: &Target, of: &Expression) -> Option<usize> {
        let (target, of) = (self.target(target)?, self.value(of)?);
        Some(self.add_member(of, target))
    }

    /// The class of the values that are assigned to a target.
    fn target(&mut self, target: &Target) -> Option<usize> {
        Some(match target {
            Target::Name(name) => self.name(name)?,
            Target::Own(field) => field.number.into(),
            Target::Ghost(field) => self.ghosts + usize::from(field.number),
            Target::Field(of, field) => {
                self.value(of)?;
                self.records = RECORD;
                field.number.into()
            }
            Target::Item(of, key, _) => {
                let of = self.values([of, key])?[0];
                self.mutate(of, LIST | DICT);
                self.member(of)
            }
            Target::Slice(of, ends, _) => {
                self.values(ends.iter().flatten().map(|end| &**end))?;
                let of = self.value(of)?;
                self.mutate(of, LIST);
                of
            }
            Target::Rest(name) => {
                let list = self.class(LIST);
                self.unify(list, self.name(name)?);
                self.member(list)
            }
            Target::Many(all, _) | Target::Each(all) => {
                let all: Vec<_> = all.iter().map(|it| self.target(it)).collect::<Option<_>>()?;
                let each = self.unify_all(&all);
                if matches!(target, Target::Each(_)) { each } else { self.collection(0, each) }
            }
        })
    }

    fn values<'e>(&mut self, all: impl IntoIterator<Item = &'e Expression>) -> Option<Vec<usize>> {
        all.into_iter().map(|expression| self.value(expression)).collect()
    }

    fn value(&mut self, expression: &Expression) -> Option<usize> {
        self.nesting += 1;
        let class = match expression {
            _ if self.nesting > NESTING_MAX => None,
            Expression::Comprehension(comprehension) => self.comprehension(comprehension),
            _ => self.values(expression.operands()).and_then(|all| self.result(expression, &all)),
        };
        self.nesting -= 1;
        class
    }

    /// The class of an expression whose [`Expression::operands`] have these classes.
    fn result(&mut self, expression: &Expression, operands: &[usize]) -> Option<usize> {
        use Expression as E;
        Some(match expression {
            E::Name(name) | E::Lambda(name, _) => self.name(name)?,
            E::Own(field) | E::Field(_, field) => field.number.into(),
            E::Ghost(field) => self.ghosts + usize::from(field.number),
            E::Walrus(name, _) => self.unify(self.name(name)?, operands[0]),
            E::Item(..) | E::Star(..) => self.member(operands[0]),
            E::Slice(..) => operands[0],
            E::Binary(..) | E::Both(..) | E::Any(..) => self.unify_all(operands),
            E::If(_) => self.unify_all(&operands[1..]),
            E::List(_) | E::Tuple(_) => {
                let member = self.unify_all(operands);
                self.collection(if matches!(expression, E::List(_)) { LIST } else { 0 }, member)
            }
            E::Set(..) => self.class(SET),
            E::Dict(entries, _) => {
                let dict = self.class(DICT);
                for ((key, _), pair) in entries.iter().zip(operands.chunks(2)) {
                    let value = if key.is_star() { self.member(pair[1]) } else { pair[1] };
                    self.add_member(dict, value);
                }
                dict
            }
            E::Call(call) => self.call(call, operands)?,
            E::Method(_, method, arguments, _) => self.method(*method, arguments, operands),
            E::Constant(_) | E::Me | E::My(_) | E::Minus(..) | E::Not(_) => self.class(0),
            E::Compare(..) | E::Comparisons(..) | E::Format(..) => self.class(0),
            E::Comprehension(_) => return None,
        })
    }

    fn comprehension(&mut self, comprehension: &Comprehension) -> Option<usize> {
        let Comprehension { shape, value, second, clauses, .. } = comprehension;
        for clause in clauses {
            self.iterate(&clause.target, &clause.of).and(self.values(&clause.only))?;
        }
        let member = self.values(second.iter().chain([value]))?[0];
        let all = self.collection(if second.is_some() { DICT } else { LIST }, member);
        match shape {
            Shape::Set => Some(self.class(SET)),
            Shape::Into(builtin) => self.builtin(*builtin, &[all], &[]),
            Shape::List | Shape::Dict | Shape::Generator => Some(all),
        }
    }

    fn call(&mut self, call: &Call, operands: &[usize]) -> Option<usize> {
        let (arguments, named) = operands.split_at(call.arguments.len());
        let input = |index: usize| *call.order.get(index).unwrap_or(&index);
        match call.callee {
            _ if call.arguments.iter().any(Expression::is_star) => None,
            Callee::Function(function) => {
                let frame = self.frames[usize::from(function)];
                for (index, argument) in arguments.iter().enumerate() {
                    self.unify(frame + 1 + input(index), *argument);
                }
                Some(frame)
            }
            Callee::Message(kind) | Callee::Record(kind) => {
                for (index, argument) in arguments.iter().enumerate() {
                    self.unify(self.field_at(kind, input(index))?, *argument);
                }
                Some(self.class(0))
            }
            Callee::Builtin(Builtin::Replace) => {
                for ((name, _), value) in call.named.iter().zip(named) {
                    self.unify(self.program.names.iter().position(|it| *it == name.text)?, *value);
                }
                Some(self.class(0))
            }
            Callee::Builtin(builtin) => self.builtin(builtin, arguments, named),
            Callee::Sort => {
                self.mutate(arguments[0], LIST);
                self.builtin(Builtin::Sorted, arguments, named)
            }
            Callee::Rule(_) | Callee::SetTimer(_) | Callee::StopTimer(_) => Some(self.class(0)),
            Callee::Unknown => None,
        }
    }

    /// The class of a built-in function's result. `named` holds the classes of the keyword arguments:
    /// defaults, dictionary values, and the parameters of `key` functions.
    fn builtin(&mut self, builtin: Builtin, arguments: &[usize], named: &[usize]) -> Option<usize> {
        use Builtin as B;
        let member = match (builtin, arguments) {
            (B::Min | B::Max, [_, _, ..]) => self.unify_all(arguments),
            (B::Next | B::Sum, [all, other]) => self.add_member(*all, *other),
            _ => self.members(arguments),
        };
        let member = named.iter().fold(member, |member, other| self.unify(member, *other));
        Some(match builtin {
            B::Choose | B::Min | B::Max | B::Next | B::Sum => member,
            B::List | B::Sorted | B::Reversed | B::Iter => self.collection(LIST, member),
            B::Tuple => self.collection(0, member),
            B::Set => self.class(SET),
            B::Dict => {
                // The argument may be a dictionary or pairs.
                self.add_member(member, member);
                self.collection(DICT, member)
            }
            B::Enumerate | B::Zip => self.tuples(member),
            _ if builtin.is_combinatoric() => self.tuples(member),
            B::Abs | B::All | B::Any | B::Bool | B::Int | B::Len | B::Range | B::Str => {
                self.class(0)
            }
            B::Send | B::Broadcast | B::Reply | B::Majority | B::NodeCount => self.class(0),
            B::Random | B::IsUp | B::Now | B::IsInstance | B::Print | B::Frozenset => self.class(0),
            _ => return None,
        })
    }

    fn tuples(&mut self, member: usize) -> usize {
        let tuple = self.collection(0, member);
        self.collection(LIST, tuple)
    }

    fn method(&mut self, method: Method, arguments: &[Expression], operands: &[usize]) -> usize {
        use Method as M;
        let (of, given) = (operands[0], &operands[1..]);
        let mutated = match method {
            M::Append | M::Extend | M::Insert | M::Reverse | M::Sort => LIST,
            M::Add | M::Discard | M::DifferenceUpdate | M::IntersectionUpdate => SET,
            M::PopItem | M::SetDefault => DICT,
            M::Clear | M::Pop | M::Remove | M::Update => COLLECTIONS,
            M::Copy | M::Count | M::Get | M::Index | M::Items | M::Keys | M::Values => 0,
            M::Difference | M::Intersection | M::SymmetricDifference | M::Union => 0,
            M::IsDisjoint | M::IsSubset | M::IsSuperset => 0,
            M::EndsWith | M::Find | M::Join | M::Lower | M::RemovePrefix | M::Replace => 0,
            M::Split | M::StartsWith | M::Strip | M::Upper => 0,
        };
        self.mutate(of, mutated);
        let member = self.member(of);
        match method {
            M::Append | M::Insert | M::Get | M::Pop | M::SetDefault => {
                given.last().map_or(member, |value| self.unify(member, *value))
            }
            M::Extend | M::Update => {
                if method == M::Update && !matches!(arguments, [Expression::Dict(..)]) {
                    // The argument may be pairs.
                    self.add_member(member, member);
                }
                self.members(operands)
            }
            M::Keys | M::Values | M::Split | M::PopItem => self.collection(LIST, member),
            M::Items => self.tuples(member),
            // The other methods return a copy of the collection, or a value that is not a collection.
            _ => of,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kinds(body: &str) -> u8 {
        let source = format!(
            "cluster(nodes=1)\nmemory(a=[{{'k': {{1}}}}], b=None)\n\
             def same(x):\n    return x\ndef action_go():\n    {body}\n"
        );
        Program::read(&source).expect(body).kinds_with_identity().0
    }

    #[test]
    fn only_changes_of_stored_objects_count() {
        assert_eq!(kinds("my.b = my.a[0]['k'] | {2}"), 0);
        assert_eq!(kinds("x = set()\n    x.add(1)\n    my.b = len(x)"), 0);
        assert_eq!(kinds("my.a[0].update({'k': {2}})"), DICT);
        assert_eq!(kinds("my.a += []"), LIST);
    }

    #[test]
    fn a_set_is_followed_to_its_change() {
        for path in [
            "s",
            "same(x=s)",
            "[s][:][0]",
            "([] + [*[s]]).pop()",
            "choose((s, 1))",
            "{}.get(1, s)",
            "{**{1: s}}.copy()[1]",
            "dict([(1, s)])[1]",
            "dict(x=s)['x']",
            "[v for _, v in {1: s}.items()][0]",
            "{i: v for i, v in enumerate([s])}[0]",
            "max([], default=s)",
            "max(s, s)",
            "next(v for v in [s])",
            "sum([[s]], [])[0]",
            "(None or (y := s) if s else 1)",
        ] {
            let body = format!("s = my.a[0]['k']\n    {path}.update({{'k': 1}})");
            assert_ne!(kinds(&body) & SET, 0, "{path}");
        }
        assert_ne!(kinds("sorted(my.a, key=lambda d: d['k'].pop())") & SET, 0);
        assert_ne!(kinds("*r, _ = my.a\n    r[0]['k'] -= {1}") & SET, 0);
    }
}
