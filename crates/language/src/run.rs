//! The interpreter. Each statement, call and created value costs a step from a fixed budget, so that an event
//! stops at the same point on every machine, and no source code can hang the host or exhaust its memory.

mod assign;
mod builtin;
mod call;
mod chain;
mod constant;
mod cursor;
mod design;
mod everyone;
pub(crate) mod fair_choice;
mod itertools;
mod method;
mod observer;
mod record;
mod slice;

use crate::event::{Effect, Environment, Surroundings};
use crate::footprint::{Location, Read};
use crate::problem::{Checked, Spot, follow_on, problem};
use crate::program::{NODE, Program};
use crate::tree::{
    Block, Comparison, Expression, Field, Function, Name, Operator, Place, Statement,
};
use crate::value::{Heap, Object, Value};
pub(crate) use design::{GHOST_IS_HIDDEN, Stop};
pub(crate) use everyone::ONLY_OWN_FIELDS;
pub(crate) use observer::{Observation, Observer};

/// The most steps of one event.
pub const STEPS_MAX: i64 = 100_000;
/// The most units of work of one function. Work counts what steps leave out: operators, long texts, copies
/// and messages. A [`stdx::meter::Meter`] around several functions gives them one limit together.
///
/// An action cannot be split, so this limit is also the longest that a page waits for one.
pub const WORK_MAX: u64 = 1_000_000;
/// The units of work of a step.
const STEP_WORK: u64 = 2;
/// The maximum nesting depth of calls and brackets.
const DEPTH_MAX: u32 = 150;
/// The maximum nesting depth of blocks, loops and assignment targets, summed over all active calls.
const NESTING_MAX: u32 = 600;

/// An event being run.
pub(crate) struct Run<'a, O = ()> {
    pub program: &'a Program,
    pub heap: Heap,
    /// The node's fields, its number first.
    pub my: Vec<Value>,
    pub others: everyone::Others,
    pub effects: Vec<Effect>,
    /// A bit for each rule that was tested and found enabled. `missed` has the bits of those found disabled.
    pub applied: u64,
    pub missed: u64,
    surroundings: Surroundings<'a>,
    /// Whether the code may change state and have effects. It is false for invariants, which only read.
    pub may_act: bool,
    /// True in a function that computes something for the drawing. It may test rules although it may not
    /// change anything.
    pub is_drawing: bool,
    /// True in handlers and properties, which may read the clock and test whether nodes have crashed.
    pub sees_world: bool,
    /// True during `on_start`.
    pub is_starting: bool,
    pub environment: Environment<'a>,
    pub ghost: design::Ghost,
    pub trace: design::Trace,
    pub stop: Option<Stop>,
    /// The object and the index of each field of a record that was read, if these are asked for.
    pub fields_read: Option<Vec<(u32, u16)>>,
    /// The objects that are crashed nodes.
    crashed: Vec<u32>,
    /// The objects that are messages in flight, ascending, each with its sender and its receiver.
    envelopes: Vec<(u32, [u16; 2])>,
    /// The constants that are being computed.
    computing: Vec<usize>,
    variables: Vec<Option<Value>>,
    first: usize,
    left: i64,
    work_max: u64,
    depth: u32,
    nesting: u32,
    observer: O,
}

impl<O> Drop for Run<'_, O> {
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
    pub fn new<'s: 'a>(program: &'a Program, surroundings: Surroundings<'s>) -> Self {
        Run::observed(program, surroundings, ())
    }
}

impl<'a, O: Observer> Run<'a, O> {
    pub fn observed<'s: 'a>(
        program: &'a Program,
        surroundings: Surroundings<'s>,
        observer: O,
    ) -> Self {
        let Surroundings { nodes, rules, settings, random } = surroundings;
        Run {
            program,
            heap: Heap::default(),
            my: Vec::new(),
            others: everyone::Others::default(),
            effects: Vec::new(),
            applied: 0,
            missed: 0,
            surroundings: Surroundings { nodes, rules, settings, random },
            may_act: true,
            sees_world: false,
            is_starting: false,
            environment: Environment::default(),
            ghost: design::Ghost::default(),
            trace: design::Trace::default(),
            stop: None,
            fields_read: None,
            crashed: Vec::new(),
            envelopes: Vec::new(),
            computing: Vec::new(),
            is_drawing: false,
            variables: Vec::new(),
            first: 0,
            left: STEPS_MAX,
            work_max: WORK_MAX.min(stdx::meter::left()),
            depth: 0,
            nesting: 0,
            observer,
        }
    }

    /// Calls a function of the program.
    pub fn call(&mut self, function: u16, inputs: Vec<Value>) -> Checked<Value> {
        self.note(Observation::Call(function, &inputs));
        self.enter(&self.program.functions[usize::from(function)], inputs)
    }

    fn enter(&mut self, function: &Function, inputs: Vec<Value>) -> Checked<Value> {
        let first = std::mem::replace(&mut self.first, self.variables.len());
        self.variables.extend(inputs.into_iter().map(Some));
        self.variables.resize(self.first + usize::from(function.variables), None);
        self.heap.charge(u64::from(function.variables) / 4);
        let flow = self.block(&function.body);
        self.note(Observation::Exit { has_failed: flow.is_err() });
        self.variables.truncate(self.first);
        self.first = first;
        match flow? {
            Flow::Return(value) => Ok(value),
            _ => Ok(Value::None),
        }
    }

    /// Deducts steps from the event's budget, and fails if it is used up.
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

    /// Runs a nested block, and fails beyond `NESTING_MAX` levels. The limit on calls and brackets alone
    /// would not bound the stack, because each call may open many blocks.
    fn inside<T>(&mut self, run: impl FnOnce(&mut Self) -> Checked<T>) -> Checked<T> {
        if self.nesting == NESTING_MAX {
            return problem(Spot::default(), "too many calls in one another");
        }
        self.nesting += 1;
        let result = run(self);
        self.nesting -= 1;
        result
    }

    fn deeper<T>(
        &mut self,
        spot: impl FnOnce() -> Spot,
        run: impl FnOnce(&mut Self) -> Checked<T>,
    ) -> Checked<T> {
        if self.depth == DEPTH_MAX {
            return problem(spot(), "too many calls in one another");
        }
        self.depth += 1;
        let result = run(self);
        self.depth -= 1;
        result
    }

    // ---- statements

    fn block(&mut self, block: &Block) -> Checked<Flow> {
        self.inside(|run| {
            for (line, statement) in block {
                if run.environment.traces_lines {
                    run.trace.visit(*line);
                }
                run.note(Observation::Statement(*line, statement));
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
            Statement::Assign(target, source, spot) => {
                let value = self.value(source)?;
                self.note(Observation::Result(Some(target), Some(source), &value));
                self.assign(target, value, *spot)?;
            }
            Statement::Change(operator, target, value, spot) => {
                self.change(*operator, target, value, *spot)?
            }
            Statement::If(arms, other) => {
                for (place, (test, body)) in arms.iter().enumerate() {
                    if place > 0 {
                        self.note(Observation::Elif(body));
                    }
                    if self.decides(test)? {
                        return self.block(body);
                    }
                }
                return self.block(other);
            }
            Statement::For(target, of, [body, other], spot) => {
                let mut cursor = self.cursor(of, *spot)?;
                while let Some(value) = self.next(&mut cursor, *spot)? {
                    self.assign(target, value, *spot)?;
                    self.note(Observation::Turn(target));
                    if let Some(flow) = self.turn(body, *spot)? {
                        return Ok(flow);
                    }
                }
                self.note(Observation::Decision(false));
                if !other.is_empty() {
                    return self.block(other);
                }
            }
            Statement::While(test, blocks, spot) => return self.repeat(test, blocks, *spot),
            Statement::Delete(target, spot) => self.delete(target, *spot)?,
            Statement::Assert(test, reason, spot) => self.assert(test, reason, *spot)?,
            Statement::Ghostly { inner, writes, spot } => self.ghostly(inner, *writes, *spot)?,
            Statement::Broken => return follow_on(),
            Statement::Return(source) => {
                let value = self.value(source)?;
                self.note(Observation::Result(None, Some(source), &value));
                return Ok(Flow::Return(value));
            }
            Statement::Break => return Ok(Flow::Break),
            Statement::Continue => return Ok(Flow::Continue),
            Statement::Do(value) => drop(self.value(value)?),
            Statement::Pass => {}
        }
        self.note(Observation::Completion(statement));
        Ok(Flow::Next)
    }

    /// Runs the body of a loop once. Returns the flow after the loop, if that ends.
    fn turn(&mut self, body: &Block, spot: Spot) -> Checked<Option<Flow>> {
        Ok(match self.block(body).map_err(|problem| problem.or_at(spot))? {
            Flow::Break => Some(Flow::Next),
            Flow::Next | Flow::Continue => {
                self.note(Observation::LoopHead(spot.line));
                None
            }
            flow => Some(flow),
        })
    }

    fn repeat(
        &mut self,
        test: &Expression,
        [body, other]: &[Block; 2],
        spot: Spot,
    ) -> Checked<Flow> {
        while self.decides(test)? {
            if let Some(flow) = self.turn(body, spot)? {
                return Ok(flow);
            }
        }
        self.block(other)
    }

    /// Tests the condition of a statement.
    #[inline(always)]
    fn decides(&mut self, test: &Expression) -> Checked<bool> {
        let holds = self.holds(test)?;
        self.note(Observation::Decision(holds));
        Ok(holds)
    }

    fn holds(&mut self, test: &Expression) -> Checked<bool> {
        let value = self.value(test)?;
        self.note(Observation::Test(test, &value));
        Ok(self.is_true(&value))
    }

    fn len_of(&self, value: &Value) -> usize {
        match value {
            Value::Text(text) => text.chars().count(),
            Value::Object(number) => self.heap.object(*number).len(),
            _ => 0,
        }
    }

    // ---- expressions

    fn variable(&mut self, name: &Name) -> Checked<Value> {
        match name.place {
            Place::Local(place) => match &self.variables[self.first + usize::from(place)] {
                Some(value) => Ok(value.clone()),
                None => problem(name.spot, format!("“{}” has no value yet", name.text)),
            },
            Place::Constant(place) => self.constant(place.into(), name.spot),
            Place::Unknown => problem(name.spot, format!("“{}” has no value", name.text)),
        }
    }

    fn own(&self, field: &Field) -> Value {
        let place = self.program.places[usize::from(NODE)][usize::from(field.number)];
        self.heap.log(Read::Cell(Location::Field(place.into())));
        self.note(Observation::Read(None, place));
        self.my.get(usize::from(place)).cloned().unwrap_or_default()
    }

    fn own_mut(&mut self, index: u16) -> &mut Value {
        self.heap.log(Read::Cell(Location::Field(index.into())));
        &mut self.my[usize::from(index)]
    }

    fn values(&mut self, all: &[Expression]) -> Checked<Vec<Value>> {
        let mut values = Vec::with_capacity(all.len());
        for one in all {
            match one {
                Expression::Star(of, spot) => values.extend(self.gathered(of, *spot)?),
                _ => values.push(self.value(one)?),
            }
        }
        Ok(values)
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
            _ => self.deeper(|| expression.spot(), |run| run.chain(expression)),
        }?;
        self.heap.charge(value.weight());
        self.note(Observation::Value(expression, &value));
        Ok(value)
    }

    /// Evaluates a compound expression, such as a list literal, that is not part of a chain of operators,
    /// fields or subscripts.
    fn composed(&mut self, expression: &Expression) -> Checked<Value> {
        match expression {
            Expression::List(all) => self.made(all, Object::List),
            Expression::Tuple(all) => self.made(all, Object::Tuple),
            Expression::Set(all, spot) => {
                let all = self.values(all)?;
                self.set(all, *spot)
            }
            Expression::Dict(all, spot) => self.entries(all, *spot),
            Expression::My(spot) => self.own_handle(*spot),
            Expression::Ghost(field) => self.ghost(field).cloned(),
            Expression::Format(pieces, spot) => self.f_string(pieces, *spot),
            Expression::Comparisons(first, rest) => self.comparisons(first, rest).map(Value::Bool),
            Expression::Walrus(name, value) => {
                self.value(value).inspect(|value| self.set_variable(name, Some(value.clone())))
            }
            Expression::Minus(one, spot) => {
                let value = self.value(one)?;
                if value.is_symbolic() {
                    return self.binary(Operator::Subtract, &Value::Int(0), &value, *spot);
                }
                match value.number().and_then(i64::checked_neg) {
                    Some(number) => Ok(Value::Int(number)),
                    None => {
                        problem(*spot, format!("“-” does not work before {}", self.kind(&value)))
                    }
                }
            }
            Expression::Not(one) => {
                let value = self.value(one)?;
                self.note(Observation::Test(one, &value));
                Ok(Value::Bool(!self.is_true(&value)))
            }
            Expression::Compare(how, one, other, spot) => {
                let one = self.value(one)?;
                let other = self.compared(*how, other, *spot)?;
                self.note(Observation::Operands(*spot, [&one, &other]));
                self.compare(*how, &one, &other, *spot).map(Value::Bool)
            }
            Expression::If(parts) => {
                let [test, value, other] = &**parts;
                if self.holds(test)? { self.value(value) } else { self.value(other) }
            }
            Expression::Call(call) => self.called(call),
            Expression::Comprehension(comprehension) => self.comprehension(comprehension),
            _ => problem(expression.spot(), "this has no value by itself"),
        }
    }

    fn entries(&mut self, all: &[(Expression, Expression)], spot: Spot) -> Checked<Value> {
        let number = self.heap.end();
        let dict = self.heap.make(Object::Dict(Vec::new()));
        for (key, value) in all {
            let key = if key.is_star() { None } else { Some(self.value(key)?) };
            let value = self.value(value)?;
            self.spend(1, spot)?;
            match key {
                Some(key) => self.put(number, key, value, spot)?,
                None => drop(self.change_object(Operator::Or, number, &value, spot)?),
            }
        }
        Ok(dict)
    }

    /// The right side of a comparison.
    fn compared(&mut self, how: Comparison, side: &Expression, spot: Spot) -> Checked<Value> {
        match how {
            Comparison::In | Comparison::NotIn => self.listed(side, spot),
            _ => self.value(side),
        }
    }

    fn comparisons(
        &mut self,
        first: &Expression,
        rest: &[(Comparison, Expression, Spot)],
    ) -> Checked<bool> {
        let mut left = self.value(first)?;
        for (how, right, spot) in rest {
            let right = self.compared(*how, right, *spot)?;
            self.note(Observation::Operands(*spot, [&left, &right]));
            if !self.compare(*how, &left, &right, *spot)? {
                return Ok(false);
            }
            left = right;
        }
        Ok(true)
    }

    fn made(&mut self, all: &[Expression], make: fn(Vec<Value>) -> Object) -> Checked<Value> {
        let all = self.values(all)?;
        self.spend(all.len(), Spot::default())?;
        Ok(self.heap.make(make(all)))
    }
}
