//! Runs functions. Each statement, call and value that is made costs a step, so that an event ends
//! at the same place everywhere, and no text can hang or swell whoever runs it.

mod call;
mod chain;
mod cursor;
mod method;

use crate::event::{Effect, Surroundings};
use crate::problem::{Checked, Spot, problem};
use crate::program::{NODE, Program};
use crate::tree::{Expression, Field, Function, Name, Operator, Place, Statement, Target};
use crate::value::{Graph, Heap, Object, Value};

/// The most steps of one event.
pub const STEPS_MAX: i64 = 100_000;
/// The most units of work of one function. Work counts what steps leave out: operators, long texts, copies
/// and messages. A [`stdx::meter::Meter`] around several functions gives them one limit together.
///
/// An action cannot be split, so this limit is also the longest that a page waits for one.
pub const WORK_MAX: u64 = 1_000_000;
/// The units of work of a step.
const STEP_WORK: u64 = 2;
/// The most calls and brackets in one another.
const DEPTH_MAX: u32 = 150;
/// The most blocks, loops and targets in one another, through all calls.
const NESTING_MAX: u32 = 600;

/// An event being run.
pub(crate) struct Run<'a> {
    pub program: &'a Program,
    pub heap: Heap,
    /// The node's fields, its number first.
    pub my: Vec<Value>,
    pub effects: Vec<Effect>,
    /// The rules that decided something, and those that would have.
    pub applied: u64,
    pub missed: u64,
    surroundings: Surroundings<'a>,
    /// False for invariants, which look and change nothing.
    pub may_act: bool,
    /// True in a function of a figure, which may ask for rules although it may not act.
    pub is_drawing: bool,
    variables: Vec<Option<Value>>,
    first: usize,
    left: i64,
    work_max: u64,
    depth: u32,
    nesting: u32,
}

impl Drop for Run<'_> {
    fn drop(&mut self) {
        stdx::meter::add(self.heap.work());
    }
}

/// The control flow after a statement.
enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
}

impl<'a> Run<'a> {
    pub fn new(program: &'a Program, surroundings: Surroundings<'a>) -> Self {
        Run {
            program,
            heap: Heap::default(),
            my: Vec::new(),
            effects: Vec::new(),
            applied: 0,
            missed: 0,
            surroundings,
            may_act: true,
            is_drawing: false,
            variables: Vec::new(),
            first: 0,
            left: STEPS_MAX,
            work_max: WORK_MAX.min(stdx::meter::left()),
            depth: 0,
            nesting: 0,
        }
    }

    /// The value of an expression outside the functions.
    pub fn constant(program: &Program, function: &Function) -> Checked<Value> {
        let mut random = |least, _| least;
        let mut run = Run::new(program, Surroundings::outside(&mut random));
        run.may_act = false;
        run.block_of(function)
    }

    /// The node as it first starts, from a tuple of its fields' values.
    pub fn initial(program: &Program, function: &Function) -> Checked<Graph> {
        let mut random = |least, _| least;
        let mut run = Run::new(program, Surroundings::outside(&mut random));
        run.may_act = false;
        let Value::Object(number) = run.block_of(function)? else { return Ok(Graph::default()) };
        let len = run.heap.object(number).len();
        let fields = (0..len).map(|place| run.heap.at(number, place));
        let roots: Vec<Value> = std::iter::once(Value::Int(0)).chain(fields).collect();
        Ok(run.heap.graph(&roots))
    }

    fn block_of(&mut self, function: &Function) -> Checked<Value> {
        self.variables.resize(usize::from(function.variables), None);
        match self.block(&function.body)? {
            Flow::Return(value) => Ok(value),
            _ => Ok(Value::None),
        }
    }

    /// Calls a function of the program.
    pub fn call(&mut self, function: u16, inputs: Vec<Value>) -> Checked<Value> {
        let program = self.program;
        let function = &program.functions[usize::from(function)];
        let first = std::mem::replace(&mut self.first, self.variables.len());
        self.variables.extend(inputs.into_iter().map(Some));
        self.variables.resize(self.first + usize::from(function.variables), None);
        self.heap.charge(u64::from(function.variables) / 4);
        let flow = self.block(&function.body);
        self.variables.truncate(self.first);
        self.first = first;
        match flow? {
            Flow::Return(value) => Ok(value),
            _ => Ok(Value::None),
        }
    }

    /// Takes steps from what is left.
    pub fn spend(&mut self, steps: usize, spot: Spot) -> Checked<()> {
        self.left -= steps as i64;
        match self.left < 0 {
            true => problem(spot, format!("this takes more than {STEPS_MAX} steps for one event")),
            false => self.work(STEP_WORK * steps as u64, spot),
        }
    }

    /// Counts units of work, and fails if there are too many by now.
    pub fn work(&self, work: u64, spot: Spot) -> Checked<()> {
        self.heap.charge(work);
        match self.heap.work() > self.work_max {
            true => problem(spot, format!("this takes more than {WORK_MAX} units of work at once")),
            false => Ok(()),
        }
    }

    /// Bounds the stack where no call or bracket does: each call may open many blocks.
    fn inside<T>(&mut self, run: impl FnOnce(&mut Self) -> Checked<T>) -> Checked<T> {
        if self.nesting == NESTING_MAX {
            return problem(Spot::default(), "too many calls in one another");
        }
        self.nesting += 1;
        let result = run(self);
        self.nesting -= 1;
        result
    }

    fn deeper<T>(&mut self, spot: Spot, run: impl FnOnce(&mut Self) -> Checked<T>) -> Checked<T> {
        if self.depth == DEPTH_MAX {
            return problem(spot, "too many calls in one another");
        }
        self.depth += 1;
        let result = run(self);
        self.depth -= 1;
        result
    }

    // ---- statements

    fn block(&mut self, block: &[Statement]) -> Checked<Flow> {
        self.inside(|run| {
            for statement in block {
                match run.statement(statement)? {
                    Flow::Next => {}
                    flow => return Ok(flow),
                }
            }
            Ok(Flow::Next)
        })
    }

    fn statement(&mut self, statement: &Statement) -> Checked<Flow> {
        self.spend(1, Spot::default())?;
        match statement {
            Statement::Assign(target, value, spot) => {
                let value = self.value(value)?;
                self.assign(target, value, *spot)?;
            }
            Statement::Change(operator, target, value, spot) => {
                self.change(*operator, target, value, *spot)?
            }
            Statement::If(arms, other) => {
                for (test, body) in arms {
                    let test = self.value(test)?;
                    if self.is_true(&test) {
                        return self.block(body);
                    }
                }
                return self.block(other);
            }
            Statement::For(target, of, body, spot) => {
                let mut cursor = self.cursor(of, *spot)?;
                while let Some(value) = self.next(&mut cursor, *spot)? {
                    self.assign(target, value, *spot)?;
                    match self.block(body).map_err(|problem| problem.or_at(*spot))? {
                        Flow::Break => break,
                        Flow::Return(value) => return Ok(Flow::Return(value)),
                        Flow::Next | Flow::Continue => {}
                    }
                }
            }
            Statement::Return(value) => return self.value(value).map(Flow::Return),
            Statement::Break => return Ok(Flow::Break),
            Statement::Continue => return Ok(Flow::Continue),
            Statement::Do(value) => drop(self.value(value)?),
            Statement::Pass => {}
        }
        Ok(Flow::Next)
    }

    fn assign(&mut self, target: &Target, value: Value, spot: Spot) -> Checked<()> {
        match target {
            Target::Name(name) => self.set_variable(name, value),
            Target::Own(field) => {
                self.acting(field.spot)?;
                let place = self.program.places[usize::from(NODE)][usize::from(field.number)];
                self.my[usize::from(place)] = value;
            }
            Target::Item(of, place, spot) => {
                let of = self.value(of)?;
                let place = self.value(place)?;
                self.set_item(&of, place, value, *spot)?;
            }
            Target::Many(all, _) => {
                let mut values = Vec::new();
                let mut cursor = self.cursor_of(&value, spot)?;
                while let Some(value) = self.next(&mut cursor, spot)? {
                    values.push(value);
                }
                if values.len() != all.len() {
                    return problem(
                        spot,
                        format!("expected {} values, found {}", all.len(), values.len()),
                    );
                }
                for (target, value) in all.iter().zip(values) {
                    self.inside(|run| run.assign(target, value, spot))?;
                }
            }
        }
        Ok(())
    }

    fn set_variable(&mut self, name: &Name, value: Value) {
        if let Place::Local(place) = name.place {
            self.variables[self.first + usize::from(place)] = Some(value);
        }
    }

    fn set_item(&mut self, of: &Value, place: Value, value: Value, spot: Spot) -> Checked<()> {
        let kind = self.kind(of);
        let Value::Object(number) = of else {
            return problem(spot, format!("there are no places to change in {kind}"));
        };
        match self.heap.object(*number) {
            Object::List(_) => {
                let place = self.place(*number, &place, spot)?;
                if let Object::List(all) = self.heap.change(*number) {
                    all[place] = value;
                }
                Ok(())
            }
            Object::Dict(_) => self.put(*number, place, value, spot),
            _ => problem(spot, format!("there are no places to change in {kind}")),
        }
    }

    /// `a += b` and its kin: lists, sets and dictionaries change themselves, so that all their names see it.
    fn change(
        &mut self,
        operator: Operator,
        target: &Target,
        value: &Expression,
        spot: Spot,
    ) -> Checked<()> {
        let (old, item) = match target {
            Target::Name(name) => (self.variable(name)?, None),
            Target::Own(field) => (self.own(field), None),
            Target::Item(of, place, spot) => {
                let of = self.value(of)?;
                let place = self.value(place)?;
                (self.item(&of, &place, *spot)?, Some((of, place)))
            }
            Target::Many(..) => (Value::None, None),
        };
        let value = self.value(value)?;
        let new = match &old {
            Value::Object(number) => self.change_object(operator, *number, &value, spot)?,
            _ => None,
        };
        let new = match new {
            Some(new) => new,
            None => self.binary(operator, &old, &value, spot)?,
        };
        match item {
            Some((of, place)) => self.set_item(&of, place, new, spot),
            None => self.assign(target, new, spot),
        }
    }

    fn change_object(
        &mut self,
        operator: Operator,
        number: u32,
        value: &Value,
        spot: Spot,
    ) -> Checked<Option<Value>> {
        match (operator, self.heap.object(number)) {
            (Operator::Add, Object::List(_)) => self.extend(number, value, spot)?,
            (
                Operator::Or | Operator::And | Operator::Subtract | Operator::Either,
                Object::Set(_),
            )
            | (Operator::Or, Object::Dict(_)) => {
                let Value::Object(new) =
                    self.binary(operator, &Value::Object(number), value, spot)?
                else {
                    return Ok(None);
                };
                let new = self.heap.change(new).clone();
                *self.heap.change(number) = new;
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::Object(number)))
    }

    fn extend(&mut self, number: u32, value: &Value, spot: Spot) -> Checked<()> {
        let mut cursor = self.cursor_of(value, spot)?;
        // A list that is put behind itself is gone through as it was.
        let most = self.len_of(value);
        let mut all = Vec::new();
        while all.len() < most {
            let Some(value) = self.next(&mut cursor, spot)? else { break };
            all.push(value);
        }
        if let Object::List(list) = self.heap.change(number) {
            list.extend(all);
        }
        Ok(())
    }

    fn len_of(&self, value: &Value) -> usize {
        match value {
            Value::Text(text) => text.chars().count(),
            Value::Object(number) => self.heap.object(*number).len(),
            _ => 0,
        }
    }

    // ---- expressions

    fn variable(&self, name: &Name) -> Checked<Value> {
        match name.place {
            Place::Local(place) => match &self.variables[self.first + usize::from(place)] {
                Some(value) => Ok(value.clone()),
                None => problem(name.spot, format!("“{}” has no value yet", name.text)),
            },
            Place::Constant(place) => {
                let place = usize::from(place);
                let setting = self
                    .surroundings
                    .settings
                    .get(place)
                    .filter(|_| place < self.program.settings.len());
                Ok(setting.map_or_else(
                    || self.program.constants[place].1.clone(),
                    |number| Value::Int(*number),
                ))
            }
            Place::Unknown => problem(name.spot, format!("“{}” has no value", name.text)),
        }
    }

    fn own(&self, field: &Field) -> Value {
        let place = self.program.places[usize::from(NODE)][usize::from(field.number)];
        self.my.get(usize::from(place)).cloned().unwrap_or_default()
    }

    fn values(&mut self, all: &[Expression]) -> Checked<Vec<Value>> {
        all.iter().map(|one| self.value(one)).collect()
    }

    pub fn value(&mut self, expression: &Expression) -> Checked<Value> {
        let value = match expression {
            Expression::Constant(value) => Ok(value.clone()),
            Expression::Name(name) => self.variable(name),
            Expression::Own(field) => match self.my.is_empty() {
                true => {
                    problem(field.spot, "there is no “my” here: look at the nodes that are given")
                }
                false => Ok(self.own(field)),
            },
            Expression::Me => match self.my.first() {
                Some(me) => Ok(me.clone()),
                None => problem(
                    Spot::default(),
                    "there is no “me” here: look at the nodes that are given",
                ),
            },
            _ => self.deeper(expression.spot(), |run| run.chain(expression)),
        }?;
        self.heap.charge(value.weight());
        Ok(value)
    }

    /// An expression with operands that is no link of a chain.
    fn composed(&mut self, expression: &Expression) -> Checked<Value> {
        match expression {
            Expression::List(all) => self.made(all, Object::List),
            Expression::Tuple(all) => self.made(all, Object::Tuple),
            Expression::Set(all, spot) => {
                let all = self.values(all)?;
                self.set(all, *spot)
            }
            Expression::Dict(all, spot) => {
                let dict = self.heap.make(Object::Dict(Vec::new()));
                let Value::Object(number) = dict else { return Ok(dict) };
                for (key, value) in all {
                    let key = self.value(key)?;
                    let value = self.value(value)?;
                    self.spend(1, *spot)?;
                    self.put(number, key, value, *spot)?;
                }
                Ok(dict)
            }
            Expression::Minus(one, spot) => {
                let value = self.value(one)?;
                match value.number().and_then(i64::checked_neg) {
                    Some(number) => Ok(Value::Int(number)),
                    None => {
                        problem(*spot, format!("“-” does not work before {}", self.kind(&value)))
                    }
                }
            }
            Expression::Not(one) => {
                let value = self.value(one)?;
                Ok(Value::Bool(!self.is_true(&value)))
            }
            Expression::Compare(how, one, other, spot) => {
                let one = self.value(one)?;
                let other = self.value(other)?;
                self.compare(*how, &one, &other, *spot).map(Value::Bool)
            }
            Expression::If(parts) => {
                let [test, value, other] = &**parts;
                let test = self.value(test)?;
                if self.is_true(&test) { self.value(value) } else { self.value(other) }
            }
            Expression::Call(call) => self.called(call),
            Expression::Comprehension(comprehension) => self.comprehension(comprehension),
            _ => self.value(expression),
        }
    }

    fn made(&mut self, all: &[Expression], make: fn(Vec<Value>) -> Object) -> Checked<Value> {
        let all = self.values(all)?;
        self.spend(all.len(), Spot::default())?;
        Ok(self.heap.make(make(all)))
    }
}
