//! Name resolution. As in Python, a name that is assigned anywhere in a function is local to the whole
//! function, and the variables of a comprehension are visible only inside it.

mod call;
mod comparison;
mod ghost;

use std::sync::Arc;

use crate::problem::{Checked, Problems, Spot, follow_on, perhaps, problem};
use crate::program::{Mentions, Program};
use crate::tree::{
    Block, Builtin, Comprehension, Ends, Expression, Field, Function, Method, Name, Operator,
    Place, Statement, Target,
};
use crate::value::Value;
pub(crate) use call::{no_handler, unknown_keyword};
use stdx::phrase;

/// Fields that properties see beside those that a source declares.
const IMPLIED_FIELDS: [&str; 4] = ["up", "kind", "sender", "receiver"];

/// What a call needs to know of a function or a dataclass.
pub(crate) struct Signature {
    pub name: Arc<str>,
    pub inputs: Vec<Arc<str>>,
    /// The defaults of the last inputs: constants, or calls of factories.
    pub defaults: Vec<Expression>,
    /// See [`Function::takes_record`].
    pub takes_record: bool,
}

/// Names that the resolver looks up, and its findings so far.
pub(crate) struct Known<'a> {
    /// The program being built, which does not contain its functions yet.
    pub program: &'a Program,
    pub functions: &'a [Signature],
    /// The numbers of the fields that a node has.
    pub node: &'a [u16],
    pub problems: &'a mut Problems,
    pub rules: Vec<Arc<str>>,
    pub mentions: Mentions,
}

impl Function {
    /// A function that returns an expression.
    pub fn of(expression: Expression) -> Self {
        Function {
            name: "".into(),
            spot: Spot::default(),
            inputs: Vec::new(),
            defaults: Vec::new(),
            bound: Vec::new(),
            about: None,
            body: vec![(0, Statement::Return(expression))],
            variables: 0,
        }
    }
}

/// Resolves every name in a function to a variable or constant. A statement with an error is replaced by
/// `Broken`.
pub(crate) fn resolve(function: &mut Function, known: &mut Known<'_>) {
    let mut scope = Scope { known, names: Vec::new(), variables: 0, walrus: None };
    for input in &mut function.inputs {
        if input.place != Place::Unknown {
            scope.variables += 1;
            continue;
        }
        if Builtin::reserves(&input.text) {
            scope.known.problems.note(taken(input));
        }
        input.place = scope.add(&input.text);
    }
    scope.collect(&function.body);
    function.bound.iter().for_each(|name| scope.declare(name));
    scope.block(&mut function.body);
    function.variables = scope.variables;
}

pub(crate) fn taken(name: &Name) -> Checked<()> {
    problem(name.spot, phrase!("“{0}” has a meaning already: take another name", name.text))
}

struct Scope<'a, 'k> {
    known: &'a mut Known<'k>,
    /// The local names with their variable indices. A later entry shadows an earlier one of the same name.
    names: Vec<(Arc<str>, u16)>,
    variables: u16,
    /// The last `:=` so far.
    walrus: Option<Spot>,
}

impl Scope<'_, '_> {
    fn add(&mut self, name: &Arc<str>) -> Place {
        self.names.push((Arc::clone(name), self.variables));
        self.variables += 1;
        Place::Local(self.variables - 1)
    }

    fn local(&self, name: &str) -> Option<u16> {
        self.names.iter().rev().find(|(known, _)| **known == *name).map(|(_, place)| *place)
    }

    /// Adds the names that these statements give a value to.
    fn collect(&mut self, block: &Block) {
        for (_, statement) in block {
            if let Statement::Assign(target, ..)
            | Statement::Change(_, target, ..)
            | Statement::For(target, ..)
            | Statement::Delete(target, _) = statement
            {
                target
                    .leaves()
                    .into_iter()
                    .filter_map(Target::name)
                    .for_each(|it| self.declare(it));
            }
            match statement {
                Statement::For(.., blocks, _) | Statement::While(_, blocks, _) => {
                    blocks.iter().for_each(|block| self.collect(block))
                }
                Statement::If(arms, other) => {
                    arms.iter().for_each(|(_, body)| self.collect(body));
                    self.collect(other);
                }
                _ => {}
            }
        }
    }

    fn is_function(&self, name: &str) -> bool {
        Builtin::reserves(name) || self.known.functions.iter().any(|it| *it.name == *name)
    }

    /// True if an action has the input `everyone`. Only then can a handler have a node as a value.
    fn has_shared_actions(&self) -> bool {
        let mut actions = self.known.functions.iter().filter(|it| it.name.starts_with("action_"));
        actions.any(|it| matches!(&it.inputs[..], [input] if **input == *"everyone"))
    }

    fn constant(&self, name: &str) -> Option<usize> {
        self.known.program.constants.iter().position(|(constant, _)| **constant == *name)
    }

    fn declare(&mut self, name: &Name) {
        if self.local(&name.text).is_none() {
            if self.is_function(&name.text) {
                self.known.problems.note(taken(name));
            }
            self.add(&name.text);
        }
    }

    fn block(&mut self, block: &mut Block) {
        for (line, statement) in block {
            self.known.mentions.lines.push(*line);
            if let Statement::Assert(test, ..) = statement {
                let is_false = matches!(test, Expression::Constant(Value::Bool(false)));
                self.known.mentions.asserts.push((*line, is_false));
            }
            let before = self.position();
            let result = self.statement(statement).and_then(|()| self.seal(statement, before));
            if self.known.problems.note(result).is_none() {
                *statement = Statement::Broken;
            }
        }
    }

    /// Resolves the expression before a block, so that the block is read even if that has a problem.
    fn header(&mut self, expression: &mut Expression) -> Checked<()> {
        let result = self.expression(expression);
        self.known.problems.note(result).map_or_else(follow_on, Ok)
    }

    fn statement(&mut self, statement: &mut Statement) -> Checked<()> {
        match statement {
            Statement::Assign(target, value, _) | Statement::Change(_, target, value, _) => {
                self.target(target)?;
                self.expression(value)
            }
            Statement::If(arms, other) => {
                let mut result = Ok(());
                for (test, body) in arms {
                    result = result.and(self.header(test));
                    self.block(body);
                }
                self.block(other);
                result
            }
            Statement::For(target, of, blocks, _) => {
                let result = self.header(of).and(self.target(target));
                blocks.iter_mut().for_each(|block| self.block(block));
                result
            }
            Statement::While(test, blocks, _) => {
                let result = self.header(test);
                blocks.iter_mut().for_each(|block| self.block(block));
                result
            }
            Statement::Delete(target, _) => self.target(target),
            Statement::Assert(test, reason, _) => {
                self.expression(test)?;
                self.expression(reason)
            }
            Statement::Return(value) | Statement::Do(value) => self.expression(value),
            Statement::Break
            | Statement::Continue
            | Statement::Pass
            | Statement::Broken
            | Statement::Ghostly { .. } => Ok(()),
        }
    }

    fn target(&mut self, target: &mut Target) -> Checked<()> {
        match target {
            Target::Name(name) | Target::Rest(name) => self.name(name),
            Target::Own(field) => self.own(field),
            Target::Field(_, field)
                if !self.has_shared_actions()
                    && !self.known.program.is_dataclass_field(&field.text) =>
            {
                if self.known.program.dataclasses().next().is_some() {
                    self.field(field)?;
                }
                self.known.problems.unless_doubtful(&field.text)?;
                problem(field.spot, crate::run::ONLY_OWN_FIELDS)
            }
            Target::Field(of, field) => {
                self.expression(of)?;
                self.field(field)
            }
            Target::Ghost(field) => self.ghost(field),
            Target::Item(of, place, _) => {
                self.expression(of)?;
                self.expression(place)
            }
            Target::Slice(of, ends, _) => self.slice(of, ends),
            Target::Many(all, _) | Target::Each(all) => {
                all.iter_mut().try_for_each(|one| self.target(one))
            }
        }
    }

    fn slice(&mut self, of: &mut Expression, ends: &mut Ends) -> Checked<()> {
        self.expression(of)?;
        ends.iter_mut().flatten().try_for_each(|end| self.expression(end))
    }

    /// True if the source gives this field to its nodes, a message or a dataclass.
    fn is_declared(&self, field: &Field) -> bool {
        self.known.node.contains(&field.number)
            || self.known.program.messages.iter().any(|kind| kind.fields.contains(&field.text))
            || self.known.program.is_dataclass_field(&field.text)
    }

    /// Checks the name of a field that is read of a node or a message.
    fn field(&mut self, field: &Field) -> Checked<()> {
        self.known.mentions.fields.push(field.number);
        if self.is_declared(field) {
            return Ok(());
        }
        if IMPLIED_FIELDS.contains(&&*field.text) {
            self.known.mentions.has_implied_field = true;
            return Ok(());
        }
        if self.known.program.dataclasses().next().is_none() {
            return self.own(field);
        }
        self.known.problems.unless_doubtful(&field.text)?;
        let program = self.known.program;
        let known = program
            .dataclasses()
            .flat_map(|it| it.2)
            .chain(program.fields.iter().map(|it| &it.name));
        let text = phrase!("no node, message or dataclass has a field “{0}”", field.text);
        problem(field.spot, perhaps(&field.text, known.map(|it| &**it)).after(text))
    }

    fn name(&mut self, name: &mut Name) -> Checked<()> {
        if name.place != Place::Unknown {
            return Ok(());
        }
        if let Some(place) = self.local(&name.text) {
            name.place = Place::Local(place);
            return Ok(());
        }
        if let Some(place) = self.constant(&name.text) {
            name.place = Place::Constant(place as u16);
            self.known.mentions.constants.push(place as u16);
            return Ok(());
        }
        self.known.problems.unless_doubtful(&name.text)?;
        let uncalled = || {
            problem(name.spot, phrase!("“{0}” is a function: write “{1}(…)”", name.text, name.text))
        };
        if self.is_function(&name.text) {
            return uncalled();
        }
        if self
            .known
            .node
            .iter()
            .any(|field| self.known.program.names[usize::from(*field)] == name.text)
        {
            return problem(
                name.spot,
                phrase!(
                    "there is no “{0}” here: a field of the node is “my.{1}”",
                    name.text,
                    name.text
                ),
            );
        }
        if Builtin::of(&name.text).is_some() {
            return uncalled();
        }
        if *name.text == *"self" {
            return problem(
                name.spot,
                phrase!("there is no “{0}”: {1}", "self", "the node is “my”"),
            );
        }
        let locals = self.names.iter().map(|(local, _)| &**local);
        let constants = self.known.program.constants.iter().map(|(constant, _)| &**constant);
        let near = perhaps(&name.text, locals.chain(constants));
        problem(name.spot, near.after(phrase!("there is no “{0}” here", name.text)))
    }

    fn own(&self, field: &Field) -> Checked<()> {
        if self.known.node.contains(&field.number) {
            return Ok(());
        }
        self.known.problems.unless_doubtful(&field.text)?;
        let fields =
            self.known.node.iter().map(|field| &*self.known.program.names[usize::from(*field)]);
        let near = perhaps(&field.text, fields);
        let text = near.after(phrase!(
            "a node has no field “{0}”: name it in “disk(…)” or “memory(…)”",
            field.text
        ));
        problem(field.spot, text)
    }

    fn all(&mut self, all: &mut [Expression]) -> Checked<()> {
        all.iter_mut().try_for_each(|one| self.expression(one))
    }

    fn expression(&mut self, expression: &mut Expression) -> Checked<()> {
        match expression {
            Expression::Constant(_) | Expression::Ghost(_) => Ok(()),
            Expression::Me => {
                self.known.mentions.has_me = true;
                Ok(())
            }
            Expression::My(_) if self.has_shared_actions() => Ok(()),
            Expression::My(spot) => {
                problem(*spot, "“my” is the node: write “my.” and the name of a field")
            }
            Expression::Name(name) => {
                self.known.mentions.variables.extend(self.local(&name.text));
                self.name(name)
            }
            Expression::Own(field) => self.own(field),
            Expression::Field(of, field) if self.is_ghost(of) => {
                self.ghost(field)?;
                *expression = Expression::Ghost(field.clone());
                Ok(())
            }
            Expression::Field(of, field) => {
                self.expression(of)?;
                self.field(field)
            }
            Expression::Comparisons(first, rest) => {
                self.expression(first)?;
                rest.iter_mut().try_for_each(|it| self.expression(&mut it.1))
            }
            Expression::Format(pieces, _) => {
                pieces.iter_mut().try_for_each(|it| self.expression(&mut it.0))
            }
            Expression::Walrus(name, value) => {
                self.walrus = Some(name.spot);
                self.name(name)?;
                self.expression(value)
            }
            Expression::Lambda(input, body) => {
                input.place = self.add(&input.text);
                let result = self.expression(body);
                self.names.pop();
                result
            }
            Expression::Binary(
                Operator::Or | Operator::And | Operator::Either | Operator::Subtract,
                one,
                other,
                _,
            ) => {
                self.expression(one)?;
                self.expression(other)?;
                keys_as_set(one);
                keys_as_set(other);
                Ok(())
            }
            Expression::Item(one, other, _)
            | Expression::Binary(_, one, other, _)
            | Expression::Both(one, other)
            | Expression::Any(one, other) => {
                self.expression(one)?;
                self.expression(other)
            }
            Expression::Compare(how, one, other, spot) => self.comparison(*how, one, other, *spot),
            Expression::Slice(of, ends, _) => self.slice(of, ends),
            Expression::List(all) | Expression::Tuple(all) | Expression::Set(all, _) => {
                self.all(all)
            }
            Expression::Dict(all, _) => all.iter_mut().try_for_each(|(key, value)| {
                self.expression(key)?;
                self.expression(value)
            }),
            Expression::Minus(one, _) | Expression::Not(one) | Expression::Star(one, _) => {
                self.expression(one)
            }
            Expression::If(parts) => self.all(&mut **parts),
            Expression::Method(of, _, arguments, _) => {
                self.expression(of)?;
                self.all(arguments)
            }
            Expression::Call(call) => self.call(call),
            Expression::Comprehension(comprehension) => self.comprehension(comprehension),
        }
    }

    fn comprehension(&mut self, comprehension: &mut Comprehension) -> Checked<()> {
        let before = self.names.len();
        for clause in &mut comprehension.clauses {
            // The iterable is resolved first, because it cannot see the variables that its own clause
            // introduces.
            self.expression(&mut clause.of)?;
            for name in clause.target.leaves().into_iter().filter_map(Target::name) {
                self.add(&name.text);
            }
            self.target(&mut clause.target)?;
            self.all(&mut clause.only)?;
        }
        self.expression(&mut comprehension.value)?;
        if let Some(second) = &mut comprehension.second {
            self.expression(second)?;
        }
        self.names.truncate(before);
        Ok(())
    }
}

/// Rewrites an operand `d.keys()` as a set, because Python's set operators accept a dictionary's keys.
fn keys_as_set(operand: &mut Expression) {
    if let Expression::Method(_, Method::Keys, _, spot) = *operand {
        *operand = Expression::Set(vec![Expression::Star(Box::new(operand.clone()), spot)], spot);
    }
}
