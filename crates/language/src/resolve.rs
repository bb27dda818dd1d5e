//! Looks up names. As in Python, a name that a function gives a value to anywhere is its own
//! everywhere in it, and the names of a comprehension are known in that alone.

use std::sync::Arc;

use crate::problem::{Checked, Spot, perhaps, problem};
use crate::program::Known;
use crate::tree::{
    Builtin, Call, Callee, Comprehension, Expression, Field, Function, Name, Place, Statement,
    Target,
};
use crate::value::Value;
use stdx::worded;

impl Function {
    /// A function that returns an expression.
    pub fn of(expression: Expression) -> Self {
        Function {
            name: "".into(),
            spot: Spot::default(),
            inputs: Vec::new(),
            about: None,
            body: vec![Statement::Return(expression)],
            variables: 0,
        }
    }
}

/// Finds the place of every name in a function.
pub(crate) fn resolve(function: &mut Function, known: &mut Known<'_>) -> Checked<()> {
    let mut scope = Scope { known, names: Vec::new(), variables: 0 };
    for input in &mut function.inputs {
        if Builtin::of(&input.text).is_some() {
            return problem(
                input.spot,
                worded!("“{0}” has a meaning already: take another name", input.text),
            );
        }
        input.place = scope.add(&input.text);
    }
    scope.collect(&function.body)?;
    scope.block(&mut function.body)?;
    function.variables = scope.variables;
    Ok(())
}

struct Scope<'a, 'k> {
    known: &'a mut Known<'k>,
    /// Names with their places; the last of one name counts.
    names: Vec<(Arc<str>, u16)>,
    variables: u16,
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
    fn collect(&mut self, block: &[Statement]) -> Checked<()> {
        for statement in block {
            match statement {
                Statement::Assign(target, ..) | Statement::Change(_, target, ..) => {
                    self.collect_target(target)?
                }
                Statement::For(target, _, body, _) => {
                    self.collect_target(target)?;
                    self.collect(body)?;
                }
                Statement::If(arms, other) => {
                    arms.iter().try_for_each(|(_, body)| self.collect(body))?;
                    self.collect(other)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn collect_target(&mut self, target: &Target) -> Checked<()> {
        match target {
            Target::Name(name) if self.local(&name.text).is_none() => {
                let is_taken = Builtin::of(&name.text).is_some()
                    || self.known.functions.iter().any(|(function, _)| *function == name.text);
                if is_taken {
                    return problem(
                        name.spot,
                        worded!("“{0}” has a meaning already: take another name", name.text),
                    );
                }
                self.add(&name.text);
                Ok(())
            }
            Target::Many(all, _) => all.iter().try_for_each(|one| self.collect_target(one)),
            _ => Ok(()),
        }
    }

    fn block(&mut self, block: &mut [Statement]) -> Checked<()> {
        block.iter_mut().try_for_each(|statement| self.statement(statement))
    }

    fn statement(&mut self, statement: &mut Statement) -> Checked<()> {
        match statement {
            Statement::Assign(target, value, _) | Statement::Change(_, target, value, _) => {
                self.target(target)?;
                self.expression(value)
            }
            Statement::If(arms, other) => {
                for (test, body) in arms {
                    self.expression(test)?;
                    self.block(body)?;
                }
                self.block(other)
            }
            Statement::For(target, of, body, _) => {
                self.expression(of)?;
                self.target(target)?;
                self.block(body)
            }
            Statement::Return(value) | Statement::Do(value) => self.expression(value),
            Statement::Break | Statement::Continue | Statement::Pass => Ok(()),
        }
    }

    fn target(&mut self, target: &mut Target) -> Checked<()> {
        match target {
            Target::Name(name) => self.name(name),
            Target::Own(field) => self.own(field),
            Target::Item(of, place, _) => {
                self.expression(of)?;
                self.expression(place)
            }
            Target::Many(all, _) => all.iter_mut().try_for_each(|one| self.target(one)),
        }
    }

    fn name(&mut self, name: &mut Name) -> Checked<()> {
        if let Some(place) = self.local(&name.text) {
            name.place = Place::Local(place);
            return Ok(());
        }
        if let Some(place) =
            self.known.constants.iter().position(|(constant, _)| *constant == name.text)
        {
            name.place = Place::Constant(place as u16);
            self.known.uses.mentions.constants.push(place as u16);
            return Ok(());
        }
        let is_function = Builtin::of(&name.text).is_some()
            || self.known.functions.iter().any(|(function, _)| *function == name.text);
        if is_function {
            return problem(
                name.spot,
                worded!("“{0}” is a function: write “{1}(…)”", name.text, name.text),
            );
        }
        if self.known.node.iter().any(|field| self.known.names[usize::from(*field)] == name.text) {
            return problem(
                name.spot,
                worded!(
                    "there is no “{0}” here: a field of the node is “my.{1}”",
                    name.text,
                    name.text
                ),
            );
        }
        let locals = self.names.iter().map(|(local, _)| &**local);
        let constants = self.known.constants.iter().map(|(constant, _)| &**constant);
        let near = perhaps(&name.text, locals.chain(constants));
        problem(name.spot, near.after(worded!("there is no “{0}” here", name.text)))
    }

    fn own(&self, field: &Field) -> Checked<()> {
        if self.known.node.contains(&field.number) {
            return Ok(());
        }
        let fields = self.known.node.iter().map(|field| &*self.known.names[usize::from(*field)]);
        let near = perhaps(&field.text, fields);
        let text = near.after(worded!(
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
            Expression::Constant(_) | Expression::Me => Ok(()),
            Expression::Name(name) => self.name(name),
            Expression::Own(field) => self.own(field),
            Expression::Field(of, field) => {
                let is_of_message =
                    self.known.messages.iter().any(|kind| kind.fields.contains(&field.text));
                if !is_of_message {
                    self.own(field)?;
                }
                self.known.uses.mentions.fields.push(field.number);
                self.expression(of)
            }
            Expression::Item(one, other, _)
            | Expression::Binary(_, one, other, _)
            | Expression::Compare(_, one, other, _)
            | Expression::Both(one, other)
            | Expression::Any(one, other) => {
                self.expression(one)?;
                self.expression(other)
            }
            Expression::Slice(of, ends, _) => {
                self.expression(of)?;
                ends.iter_mut().flatten().try_for_each(|end| self.expression(end))
            }
            Expression::List(all) | Expression::Tuple(all) | Expression::Set(all, _) => {
                self.all(all)
            }
            Expression::Dict(all, _) => all.iter_mut().try_for_each(|(key, value)| {
                self.expression(key)?;
                self.expression(value)
            }),
            Expression::Minus(one, _) | Expression::Not(one) => self.expression(one),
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
            // The values that are gone through know nothing of the new names.
            self.expression(&mut clause.of)?;
            self.fresh(&clause.target)?;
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

    fn fresh(&mut self, target: &Target) -> Checked<()> {
        match target {
            Target::Name(name) => {
                self.add(&name.text);
                Ok(())
            }
            Target::Many(all, _) => all.iter().try_for_each(|one| self.fresh(one)),
            Target::Own(Field { spot, .. }) | Target::Item(_, _, spot) => {
                problem(*spot, "expected a name")
            }
        }
    }

    fn call(&mut self, call: &mut Call) -> Checked<()> {
        self.all(&mut call.arguments)?;
        let Call { name, spot, arguments, .. } = &*call;
        let (spot, count) = (*spot, arguments.len());
        if let Callee::Builtin(builtin) = call.callee {
            call.callee = self.builtin(builtin, call)?;
            // Rules and timers are numbers from here on.
            if !matches!(call.callee, Callee::Builtin(_)) {
                call.arguments.remove(0);
            }
            return Ok(());
        }
        let wants = |wanted: usize, form: &[Arc<str>]| match count == wanted {
            true => Ok(()),
            false => problem(
                spot,
                worded!("expected “{0}({1})”, found {2} arguments", name, form.join(", "), count),
            ),
        };
        if let Some(place) = self.known.messages.iter().position(|kind| kind.name == *name) {
            let fields = &self.known.messages[place].fields;
            wants(fields.len(), fields)?;
            call.callee = Callee::Message(place as u16 + 1);
            return Ok(());
        }
        if let Some(place) = self.known.functions.iter().position(|(function, _)| function == name)
        {
            let wanted = self.known.functions[place].1;
            if count != wanted {
                return problem(
                    spot,
                    worded!("“{0}” takes {1} arguments, found {2}", name, wanted, count),
                );
            }
            call.callee = Callee::Function(place as u16);
            self.known.uses.mentions.functions.push(place as u16);
            return Ok(());
        }
        if name.starts_with(|c: char| c.is_ascii_uppercase()) {
            let near = perhaps(name, self.known.messages.iter().map(|kind| &*kind.name));
            let text = near.after(worded!(
                "no node would understand “{0}”: there is no “def on_{1}(sender, …)”",
                name,
                name
            ));
            return problem(spot, text);
        }
        let functions = self.known.functions.iter().map(|(function, _)| &**function);
        let near = perhaps(name, functions.chain(Builtin::WORDS.iter().copied()));
        problem(spot, near.after(worded!("there is no function “{0}”", name)))
    }

    /// Checks the number of arguments, and looks up the names of rules and timers.
    fn builtin(&mut self, builtin: Builtin, call: &Call) -> Checked<Callee> {
        use Builtin::{
            Abs, All, Any, Bool, Broadcast, Dict, Enumerate, Int, Len, List, Majority, Max, Min,
            NodeCount, Random, Range, Reply, Reversed, Rule, Send, Set, SetTimer, Sorted,
            StopTimer, Str, Sum, Tuple, Zip,
        };
        let (least, most, form) = match builtin {
            Abs | Len | Any | All | Sum | Enumerate | Reversed | Sorted => (1, 1, "value"),
            Bool | Dict | Int | List | Set | Str | Tuple => (0, 1, "value"),
            Max | Min => (1, 20, "a, b, …"),
            Range => (1, 3, "from, below, step"),
            Zip => (2, 2, "a, b"),
            Send => (2, 2, "node, message"),
            Broadcast => (1, 1, "message"),
            Reply => (2, 2, "client, answer"),
            SetTimer => (2, 3, "\"name\", least, most"),
            StopTimer => (1, 1, "\"name\""),
            Rule => (1, 1, "\"name\""),
            Majority | NodeCount => (0, 0, ""),
            Random => (2, 2, "least, most"),
        };
        let Call { name, spot, arguments, .. } = call;
        if !(least..=most).contains(&arguments.len()) {
            return problem(
                *spot,
                worded!("expected “{0}({1})”, found {2} arguments", name, form, arguments.len()),
            );
        }
        self.known.uses.is_randomised |= builtin == Random;
        if !matches!(builtin, SetTimer | StopTimer | Rule) {
            return Ok(Callee::Builtin(builtin));
        }
        let Expression::Constant(Value::Text(word)) = &arguments[0] else {
            return problem(
                *spot,
                worded!("expected “{0}({1})” with the name in quotation marks", name, form),
            );
        };
        if builtin == Rule {
            let is_plain =
                word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
            if word.is_empty() || !is_plain {
                return problem(
                    *spot,
                    worded!("a rule's name has small letters and hyphens, found “{0}”", word),
                );
            }
            let rules = &mut self.known.uses.rules;
            let place = rules.iter().position(|rule| rule == word).unwrap_or_else(|| {
                rules.push(Arc::clone(word));
                rules.len() - 1
            });
            return Ok(Callee::Rule(place as u8));
        }
        match self.known.timers.iter().position(|timer| timer.name == *word) {
            Some(place) if builtin == SetTimer => Ok(Callee::SetTimer(place as u8)),
            Some(place) => Ok(Callee::StopTimer(place as u8)),
            None => {
                let near = perhaps(word, self.known.timers.iter().map(|timer| &*timer.name));
                problem(
                    *spot,
                    near.after(worded!(
                        "nothing would happen then: there is no “def timeout_{0}()”",
                        word
                    )),
                )
            }
        }
    }
}
