//! The observer that makes a trace of a run.

use std::cell::RefCell;
use std::mem::{replace, take};
use std::sync::Arc;

use stdx::Phrase;
use stdx::sorted_map::SortedMap;

use super::conditions::{Conditions, decisive_truth, is_condition, relation};
use super::layout::Layout;
use super::lines::{Lines, Ticket};
use super::printer::{Printer, abridged};
use super::{Change, Condition, EFFECTS_MAX, Line, LineEffect, Trace, Tracer, Variable};
use crate::program::Typing;
use crate::run::{Observation, Observer};
use crate::tree::{
    Builtin, Callee, Comparison, Comprehension, Expression, Method, Name, Shape, Statement, Target,
};
use crate::{NodeNumbers, Object, Program, Spot, Value};

/// The most bytes of fields that are printed in order to find the changes of lines. A list may have several
/// names, so any write can change any field.
const COMPARED_BYTES_MAX: usize = 4 << 20;
/// The bytes that each condition counts towards the trace's size limit, in addition to its printed values.
const CONDITION_BYTES: usize = 32;

type Run<'a, 'b, 'c> = crate::run::Run<'a, &'b RefCell<Recorder<'c>>>;

/// A function that is running, and its present line.
#[derive(Default)]
struct Frame {
    function: u16,
    ticket: Ticket,
    line: Line,
    conditions: Conditions,
    /// The operands of the comparisons that are being computed.
    operands: Vec<(Spot, [Value; 2])>,
    /// The lists that this line passes to `all` or `any`, each with the truth value of an element that would
    /// decide the result.
    quantified: SortedMap<Spot, bool>,
    /// The variables of the `for` statements around the line, with the first and the last line of each.
    loops: Vec<([u32; 2], Vec<Variable>)>,
}

pub(super) struct Recorder<'a> {
    layout: &'a Layout,
    printer: Printer<'a>,
    typing: Typing<'a>,
    has_values: bool,
    has_failed: bool,
    trace: Trace,
    lines: Lines,
    frame: Frame,
    /// The frames of the calling functions. The first one stands for the simulator.
    callers: Vec<Frame>,
    /// The fields as they were last printed, to detect changes.
    fields: Vec<Variable>,
    is_written: bool,
    /// The values that the step read as inputs: arguments, the clock, and fields that it had not changed yet.
    pub inputs: Vec<Variable>,
    changed: Vec<Arc<str>>,
    compared_bytes: usize,
    /// The number of the run's effects that have been recorded.
    effects: usize,
    /// The span and the node numbers of expressions, by their addresses.
    known: SortedMap<usize, (Option<[Spot; 2]>, NodeNumbers)>,
}

impl Observer for &RefCell<Recorder<'_>> {
    #[inline(never)]
    fn observe(&self, run: &crate::run::Run<'_, Self>, observation: Observation<'_>) {
        let mut recorder = self.borrow_mut();
        if !run.is_in_constant() && !recorder.has_failed {
            recorder.record(run, observation);
        }
    }
}

fn kind_of(statement: &Statement) -> &'static str {
    match statement {
        Statement::Ghostly { inner, .. } => kind_of(inner),
        Statement::If(..) => "branch",
        Statement::For(..) | Statement::While(..) => "loop",
        Statement::Assert(..) => "assert",
        Statement::Return(_) => "return",
        _ => "statement",
    }
}

/// The `a` of `a[1].append(2)`.
fn root_of(expression: &Expression) -> Option<&Name> {
    match std::iter::successors(Some(expression), |it| it.head()).last()? {
        Expression::Name(name) => Some(name),
        Expression::Call(call) if call.callee == Callee::Sort => root_of(&call.arguments[0]),
        _ => None,
    }
}

fn add_once<T: PartialEq>(all: &mut Vec<T>, new: T) {
    if !all.contains(&new) {
        all.push(new);
    }
}

impl<'a> Recorder<'a> {
    pub fn new(tracer: &'a Tracer, program: &'a Program, nodes: u16, has_values: bool) -> Self {
        Recorder {
            layout: &tracer.layout,
            printer: Printer::new(program, nodes),
            typing: Typing::new(program, &tracer.types),
            has_values,
            has_failed: false,
            trace: Trace::default(),
            lines: Lines::default(),
            frame: Frame::default(),
            callers: Vec::new(),
            fields: Vec::new(),
            is_written: true,
            inputs: Vec::new(),
            changed: Vec::new(),
            compared_bytes: 0,
            effects: 0,
            known: SortedMap::new(),
        }
    }

    /// True if a function did not run to its end.
    pub fn has_failed(&self) -> bool {
        self.has_failed
    }

    pub fn finish(mut self, mut error: Option<Phrase>) -> Trace {
        if error.is_some() || self.has_failed {
            self.trace.effects.clear();
        }
        while !self.callers.is_empty() {
            self.frame.line.error = error.take();
            self.leave();
        }
        let (mut lines, is_abridged) = self.lines.finish();
        // An error can arise after the handler has returned, when the node's size is checked. It is attached
        // to the last line.
        if let (Some(last), Some(_)) = (lines.last_mut(), &error) {
            last.error = error;
        }
        self.trace.is_abridged |= is_abridged || self.printer.is_exhausted();
        Trace { lines, ..self.trace }
    }

    /// The number and the kind of the line that an observation begins.
    fn line_of(&self, observation: Observation<'_>) -> Option<(u32, &'static str)> {
        Some(match observation {
            Observation::Call(function, _) => {
                (self.printer.program.functions[usize::from(function)].spot.line, "def")
            }
            Observation::Statement(line, statement) => (line, kind_of(statement)),
            Observation::Elif(body) => (self.layout.elif_before(body.first()?.0), "branch"),
            Observation::LoopHead(line) => (line, "loop"),
            _ => return None,
        })
    }

    fn record(&mut self, run: &Run, observation: Observation<'_>) {
        let Some((number, kind)) = self.line_of(observation) else {
            if self.has_values {
                self.add_to_line(run, observation);
            }
            return;
        };
        let (ticket, mut line) =
            (self.lines.begin(number), Line { line: number, kind, ..Line::default() });
        if !self.has_values {
            if ticket.is_first_visit {
                self.lines.end(ticket, line);
            }
            return;
        }
        self.find_changes(run);
        match observation {
            Observation::Call(function, arguments) => {
                let is_handler = self.callers.is_empty();
                line.variables = self.enter(run, function, arguments);
                if is_handler && run.others.fields.is_empty() {
                    self.inputs.clone_from(&line.variables);
                }
            }
            _ => self.end_line(),
        }
        (line.end_line, line.depth) = (self.layout.end_line(number), self.callers.len() - 1);
        self.frame.loops.retain(|([first, last], _)| (*first..=*last).contains(&number));
        (self.frame.ticket, self.frame.line) = (ticket, line);
    }

    /// Begins a frame, and returns its arguments.
    fn enter(&mut self, run: &Run, function: u16, arguments: &[Value]) -> Vec<Variable> {
        let called = &run.program.functions[usize::from(function)];
        if self.callers.is_empty() {
            self.trace.name = called.name.clone();
        }
        add_once(&mut self.frame.line.calls, called.spot.line);
        self.callers.push(replace(&mut self.frame, Frame { function, ..Frame::default() }));
        let inputs = called.inputs.iter().zip(arguments.iter().enumerate());
        inputs.map(|(name, argument)| self.variable(run, name, argument)).collect()
    }

    fn leave(&mut self) {
        self.end_line();
        self.frame = self.callers.pop().unwrap_or_default();
    }

    fn end_line(&mut self) {
        let frame = &mut self.frame;
        let (mut line, findings) = (take(&mut frame.line), take(&mut frame.conditions).finish());
        if line.kind == "return" || self.has_failed {
            line.witnesses.extend(frame.loops.drain(..).flat_map(|(_, variables)| variables));
        }
        line.witnesses.extend(findings.witnesses);
        line.conditions = findings.conditions;
        self.lines.end(frame.ticket, line);
    }

    fn add_to_line(&mut self, run: &Run, observation: Observation<'_>) {
        match observation {
            Observation::Exit { has_failed } => {
                self.find_changes(run);
                self.has_failed = has_failed;
                if !has_failed {
                    self.leave();
                }
            }
            Observation::Completion(
                Statement::Assign(target, ..)
                | Statement::Change(_, target, ..)
                | Statement::Delete(target, _),
            ) => self.set_variables(self.variables_of(run, target)),
            Observation::Completion(Statement::Do(call)) => {
                self.set_variables(self.variables(run, root_of(call).as_slice()))
            }
            Observation::Turn(target) => {
                let (first, variables) = (self.frame.line.line, self.variables_of(run, target));
                let former = self.frame.loops.pop_if(|(lines, _)| lines[0] == first);
                let lines = former.map_or_else(|| [first, self.layout.block_end(first)], |it| it.0);
                self.frame.loops.push((lines, variables.clone()));
                self.frame.line.taken = Some(true);
                self.set_variables(variables);
            }
            Observation::Decision(taken) => self.frame.line.taken = Some(taken),
            Observation::Result(target, source, value) => {
                let function = self.frame.function;
                let numbers = match target {
                    Some(Target::Own(field)) => {
                        self.typing.expression(function, &Expression::Own(field.clone()))
                    }
                    Some(Target::Name(name)) => {
                        self.typing.expression(function, &Expression::Name(name.clone()))
                    }
                    _ => source.map(|it| self.facts_of(it).1).unwrap_or_default(),
                };
                self.frame.line.value = Some(self.printer.value(&run.heap, value, &numbers));
            }
            Observation::Value(expression, value) => self.add_value(run, expression, value),
            Observation::Test(test, value) if !is_condition(test) => {
                self.add_condition(run, test, value)
            }
            Observation::Operands(spot, sides) => {
                self.frame.operands.push((spot, sides.map(Value::clone)))
            }
            Observation::Fold(builtin, Expression::Comprehension(list)) => {
                self.frame
                    .quantified
                    .extend(decisive_truth(builtin).map(|truth| (list.spot, truth)));
            }
            Observation::ClauseStart => self.frame.conditions.start_clause(),
            Observation::ClauseTurn => self.frame.conditions.start_turn(),
            Observation::ClauseEnd => self.frame.conditions.end_clause(),
            Observation::Element(comprehension, value) => {
                self.add_element(run, comprehension, value)
            }
            Observation::Read(handle, index) => _ = self.add_read(run, handle, index.into()),
            Observation::Write => self.is_written = true,
            _ => {}
        }
    }

    fn add_read(&mut self, run: &Run, handle: Option<u32>, index: usize) -> Option<()> {
        let field = &self.printer.program.fields.get(index.checked_sub(1)?)?.name;
        let other = handle.map(|it| run.heap.at(it, 0)).filter(|it| run.my.first() != Some(it));
        let (owner, fields) = match other {
            Some(number) => {
                let number = number.number()? as usize;
                (format!("n{}.", number + 1), run.others.fields.get(number)?)
            }
            None => (String::new(), &run.my),
        };
        if !self.changed.iter().any(|it| it.strip_prefix(&owner) == Some(field)) {
            let name = format!("{}{field}", if owner.is_empty() { "my." } else { &owner });
            let numbers = self.printer.program.nodes_in_field(index - 1);
            self.add_input(run, &name, fields.get(index)?, &numbers);
        }
        Some(())
    }

    fn add_input(&mut self, run: &Run, name: &str, value: &Value, numbers: &NodeNumbers) {
        if self.inputs.iter().all(|(known, _)| **known != *name) {
            self.inputs.push((name.into(), self.printer.value(&run.heap, value, numbers)));
        }
    }

    fn facts_of(&mut self, expression: &Expression) -> (Option<[Spot; 2]>, NodeNumbers) {
        let find = || {
            (self.layout.span(expression), self.typing.expression(self.frame.function, expression))
        };
        self.known.entry(std::ptr::from_ref(expression).addr()).or_insert_with(find).clone()
    }

    fn variable(&self, run: &Run, name: &Name, (index, value): (usize, &Value)) -> Variable {
        let numbers = self.typing.variable(self.frame.function, index);
        (name.text.clone(), self.printer.value(&run.heap, value, &numbers))
    }

    fn variables(&self, run: &Run, names: &[&Name]) -> Vec<Variable> {
        names.iter().filter_map(|name| Some(self.variable(run, name, run.local(name)?))).collect()
    }

    fn variables_of(&self, run: &Run, target: &Target) -> Vec<Variable> {
        let names = target.leaves().into_iter().filter_map(|leaf| match leaf {
            Target::Field(of, _) | Target::Item(of, ..) | Target::Slice(of, ..) => root_of(of),
            other => other.name(),
        });
        self.variables(run, &names.collect::<Vec<_>>())
    }

    fn set_variables(&mut self, variables: Vec<Variable>) {
        for variable in variables {
            self.frame.line.variables.retain(|(name, _)| *name != variable.0);
            self.frame.line.variables.push(variable);
        }
    }

    fn find_changes(&mut self, run: &Run) {
        if !take(&mut self.is_written) {
            return;
        }
        if self.compared_bytes > COMPARED_BYTES_MAX {
            self.trace.is_abridged = true;
            return;
        }
        let ghost = run.ghost.written.as_ref().or(run.environment.ghost);
        let mut fields = self.printer.fields(&run.heap, &run.my, ghost);
        for (number, roots) in (1..).zip(&run.others.fields) {
            let named = |(name, value)| (format!("n{number}.{name}").into(), value);
            fields.extend(self.printer.fields(&run.heap, roots, None).into_iter().map(named));
        }
        let before = replace(&mut self.fields, fields);
        for ((name, old), (_, new)) in before.iter().zip(&self.fields) {
            self.compared_bytes += name.len() + new.len();
            if old != new {
                self.frame.line.changes.push(Change::new(name, old, new));
                add_once(&mut self.changed, name.clone());
            }
        }
    }

    fn add_value(&mut self, run: &Run, expression: &Expression, value: &Value) {
        if is_condition(expression) {
            return self.add_condition(run, expression, value);
        }
        let callee = match expression {
            Expression::Walrus(name, _) => return self.set_variables(self.variables(run, &[name])),
            Expression::Method(of, Method::Pop | Method::PopItem | Method::SetDefault, ..) => {
                return self.set_variables(self.variables(run, root_of(of).as_slice()));
            }
            Expression::Call(call) => call.callee,
            _ => return,
        };
        let effect = match callee {
            Callee::Builtin(builtin @ (Builtin::Choose | Builtin::Random)) => {
                let (_, numbers) = self.facts_of(expression);
                let text = self.printer.value(&run.heap, value, &numbers);
                let choice = run.trace.choices.last().filter(|_| builtin == Builtin::Choose);
                let detail = choice.map(|it| abridged(&it.options.join(", ")));
                LineEffect { kind: "choice", text, detail, client: None }
            }
            Callee::Builtin(Builtin::Now) => {
                return self.add_input(run, "now()", value, &NodeNumbers::default());
            }
            Callee::Builtin(Builtin::Print) => {
                let text = abridged(run.trace.printed.last().map_or("", |text| text));
                LineEffect { kind: "print", text, detail: None, client: None }
            }
            _ => match run.effects.get(replace(&mut self.effects, run.effects.len())) {
                Some(effect) => self.printer.effect(effect),
                None => return,
            },
        };
        if self.trace.effects.len() == EFFECTS_MAX {
            self.trace.is_abridged = true;
            return;
        }
        self.trace.effects.push(effect.clone());
        self.frame.line.effects.push(effect);
    }

    fn add_element(&mut self, run: &Run, comprehension: &Comprehension, value: &Value) {
        let decisive = match comprehension.shape {
            Shape::Into(builtin) => decisive_truth(builtin),
            _ => self.frame.quantified.get(&comprehension.spot).copied(),
        };
        if decisive == Some(run.is_true(value)) {
            self.add_to_line(run, Observation::Test(&comprehension.value, value));
            let clauses = &comprehension.clauses;
            let witnesses =
                clauses.iter().flat_map(|it| self.variables_of(run, &it.target)).collect();
            self.frame.conditions.decide(clauses.len(), witnesses);
        }
    }

    fn add_condition(&mut self, run: &Run, expression: &Expression, value: &Value) {
        let ((span, numbers), holds, mut rule) =
            (self.facts_of(expression), run.is_true(value), None);
        let detail = match expression {
            Expression::Compare(how, left, right, spot) => {
                self.comparison(run, left, &[(*how, right, *spot)], holds)
            }
            Expression::Comparisons(first, rest) => {
                let links: Vec<_> =
                    rest.iter().map(|(how, right, spot)| (*how, right, *spot)).collect();
                self.comparison(run, first, &links, holds)
            }
            Expression::Call(call) if let Callee::Rule(index) = call.callee => {
                add_once(&mut self.frame.line.rules, *rule.insert((index, holds)));
                None
            }
            _ if matches!(value, Value::Bool(_)) => None,
            _ => Some(self.printer.value(&run.heap, value, &numbers)),
        };
        self.printer.charge(CONDITION_BYTES);
        if let Some([start, end]) = span.filter(|_| !self.printer.is_exhausted()) {
            self.frame.conditions.add(expression, Condition { start, end, holds, detail, rule });
        }
    }

    /// What is true of the operands of a chain of comparisons, as far as it was computed.
    fn comparison(
        &mut self,
        run: &Run,
        first: &Expression,
        links: &[(Comparison, &Expression, Spot)],
        holds: bool,
    ) -> Option<String> {
        let start = self.frame.operands.iter().rposition(|(spot, _)| *spot == links[0].2)?;
        let operands = self.frame.operands.split_off(start);
        let (mut text, mut previous) = (String::new(), self.facts_of(first).1);
        for (index, ((how, right, _), (_, sides))) in links.iter().zip(&operands).enumerate() {
            let right = self.facts_of(right).1;
            let left = replace(&mut previous, right.clone());
            // Both sides are printed as node names or both as numbers, because “n1 = 0” would look false.
            let numbers = match how {
                _ if links.len() > 1 => Default::default(),
                Comparison::In | Comparison::NotIn
                    if matches!(run.object(&sides[1]), Some(Object::Range(..))) =>
                {
                    Default::default()
                }
                Comparison::In | Comparison::NotIn => match run.object(&sides[1]) {
                    Some(Object::Dict(_)) if run.is_true(&sides[1]) => [right.key(), right],
                    _ => [left.or(&right.key()), left.or(&right.key()).collected()],
                },
                Comparison::Equal | Comparison::Different | Comparison::Is | Comparison::IsNot => {
                    [left.or(&right), left.or(&right)]
                }
                _ if left.is_node() != right.is_node() => Default::default(),
                _ => [left.or(&right), left.or(&right)],
            };
            if index == 0 {
                text = self.printer.value(&run.heap, &sides[0], &numbers[0]);
            }
            let are_sets = run.object(&sides[0]).is_some_and(Object::is_set);
            let sign = relation(*how, holds || index + 1 < operands.len(), are_sets);
            text += &format!(" {sign} {}", self.printer.value(&run.heap, &sides[1], &numbers[1]));
        }
        Some(text)
    }
}
