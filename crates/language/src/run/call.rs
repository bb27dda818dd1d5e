//! Calls: functions of the program, messages, and the functions that the language has.

use super::{Observation, Observer, Run};

use crate::event::{Effect, Message};
use crate::problem::{Checked, Spot, problem};
use crate::resolve::no_handler;
use crate::symbolic;
use crate::tree::{Builtin, Call, Callee, Expression, Operator};
use crate::value::{Object, Value};
use stdx::phrase;

/// The work charged for sending a message without fields. It is halved after the work for the fields is
/// added.
const SEND_WORK: u64 = 8;
const DELAY_MS_MAX: i64 = 86_400_000;

impl<O: Observer> Run<'_, O> {
    /// Fails if the running code may only read, as in a property or a statement that uses history variables.
    pub(super) fn acting(&self, spot: Spot) -> Checked<()> {
        match self.may_act {
            true => Ok(()),
            false if self.ghost.writes.is_some() => problem(
                spot,
                "a statement with “ghost” does nothing else: do this in a statement of its own",
            ),
            false => problem(
                spot,
                "only a node's handler can do that: here one looks and changes nothing",
            ),
        }
    }

    pub(super) fn called(&mut self, call: &Call) -> Checked<Value> {
        let Call { spot, arguments, .. } = call;
        let spot = *spot;
        self.spend(1, spot)?;
        match call.callee {
            Callee::Function(function) => {
                let inputs =
                    self.inputs(call, self.program.functions[usize::from(function)].inputs.len())?;
                self.deeper(|| spot, |run| run.call(function, inputs))
            }
            Callee::Message(kind) => {
                let fields =
                    self.inputs(call, self.program.messages[usize::from(kind) - 1].fields.len())?;
                Ok(self.heap.make(Object::Record(kind, fields)))
            }
            Callee::Record(kind) => {
                let fields =
                    self.inputs(call, self.program.class(kind).map_or(0, |it| it.fields.len()))?;
                Ok(self.heap.make(Object::Record(kind, fields)))
            }
            Callee::Rule(rule) => {
                if !self.is_drawing && self.ghost.writes.is_none() {
                    self.acting(spot)?;
                }
                let is_on = self.surroundings.rules >> rule & 1 == 1;
                match is_on {
                    true => self.applied |= 1 << rule,
                    false => self.missed |= 1 << rule,
                }
                Ok(Value::Bool(is_on))
            }
            Callee::SetTimer(timer) => {
                self.acting(spot)?;
                let mut times = self.values(arguments)?;
                if self.environment.symbolic_now.is_some() {
                    symbolic::take_delays(&mut times, DELAY_MS_MAX);
                }
                let least = self.milliseconds(&times[0], spot)?;
                let most = times.get(1).map_or(Ok(least), |most| self.milliseconds(most, spot))?;
                if most < least {
                    return problem(spot, format!("{most} ms is less than {least} ms"));
                }
                self.effects.push(Effect::SetTimer { timer, least, most });
                Ok(Value::None)
            }
            Callee::StopTimer(timer) => {
                self.acting(spot)?;
                self.effects.push(Effect::StopTimer { timer });
                Ok(Value::None)
            }
            Callee::Builtin(Builtin::Print) => {
                symbolic::printing(arguments, || self.builtin(Builtin::Print, call))
            }
            Callee::Builtin(builtin) => self.builtin(builtin, call),
            Callee::Sort => self.sort(call),
            Callee::Unknown => problem(spot, phrase!("there is no function “{0}”", call.name)),
        }
    }

    /// Evaluates the arguments of a function or message in source order, and returns them in parameter order.
    fn inputs(&mut self, call: &Call, count: usize) -> Checked<Vec<Value>> {
        let values = self.values(&call.arguments)?;
        if values.len() != count {
            return problem(
                call.spot,
                phrase!("“{0}” takes {1} arguments, found {2}", call.name, count, values.len()),
            );
        }
        if call.order.is_empty() {
            return Ok(values);
        }
        let mut inputs = vec![Value::None; count];
        call.order.iter().zip(values).for_each(|(place, value)| inputs[*place] = value);
        Ok(inputs)
    }

    pub(super) fn number(&self, value: &Value, spot: Spot) -> Checked<i64> {
        value.number().map_or_else(
            || problem(spot, format!("expected a number, found {}", self.kind(value))),
            Ok,
        )
    }

    fn node_number(&mut self, value: &Value, spot: Spot) -> Checked<u16> {
        let last = i64::from(self.surroundings.nodes) - 1;
        match value.number() {
            Some(node) if (0..=last).contains(&node) => Ok(node as u16),
            _ => {
                let found = self.print(value, spot)?;
                problem(
                    spot,
                    format!("expected the number of a node, from 0 to {last}, found {found}"),
                )
            }
        }
    }

    fn is_instance(&self, value: &Value, name: &Value) -> bool {
        let Value::Text(name) = name else { return false };
        match (&**name, value, self.object(value)) {
            (name, ..) if value.is_symbolic() => name == "int",
            ("bool" | "int", Value::Bool(_), _)
            | ("int", Value::Int(_), _)
            | ("str", Value::Text(_), _)
            | ("list", _, Some(Object::List(_)))
            | ("tuple", _, Some(Object::Tuple(_)))
            | ("set", _, Some(Object::Set(_)))
            | ("dict", _, Some(Object::Dict(_))) => true,
            (_, _, Some(Object::Record(kind, _))) => self.program.record_name(*kind) == *name,
            _ => false,
        }
    }

    fn milliseconds(&self, value: &Value, spot: Spot) -> Checked<u32> {
        match value.number() {
            Some(time) if (1..=DELAY_MS_MAX).contains(&time) => Ok(time as u32),
            _ => problem(spot, format!("expected milliseconds from 1 to {DELAY_MS_MAX}")),
        }
    }

    fn builtin(&mut self, builtin: Builtin, call: &Call) -> Checked<Value> {
        use Builtin::{
            All, Any, Choose, Dict, Frozenset, Len, List, Max, Min, Next, Set, Sorted, Sum, Tuple,
        };
        let spot = call.spot;
        match (builtin, &call.arguments[..]) {
            (List | Tuple | Set | Frozenset, []) => self.fold(builtin, Vec::new(), spot),
            (List | Tuple | Set | Frozenset | Sum | Any | All, [of]) => {
                self.note(Observation::Fold(builtin, of));
                let all = self.gathered(of, spot)?;
                self.fold(builtin, all, spot)
            }
            (Sorted | Min | Max, [of]) => {
                let all = self.gathered(of, spot)?;
                self.ordered_by(builtin, &all, call)
            }
            (Sum, _) => self.sum_from(call),
            (Next, _) => self.first(call),
            (Dict, arguments) => {
                let dict = self.dict(arguments.first(), spot)?;
                for (name, value) in &call.named {
                    let value = self.value(value)?;
                    self.set_item(&dict, Value::text(&name.text), value, spot)?;
                }
                Ok(dict)
            }
            (Len | Choose, [of]) => {
                let of = self.listed(of, spot)?;
                self.applied(builtin, &[of], call)
            }
            (_, arguments) => {
                let values = self.values(arguments)?;
                self.applied(builtin, &values, call)
            }
        }
    }

    /// A built-in function whose arguments have been computed.
    fn applied(&mut self, builtin: Builtin, values: &[Value], call: &Call) -> Checked<Value> {
        use Builtin::{
            Abs, Bool, Broadcast, Choose, Chr, DivMod, Int, IsInstance, IsUp, Len, Majority, Max,
            Min, NodeCount, Now, Ord, Pow, Print, Random, Range, Reply, Repr, Send, Str,
        };
        let (first, spot) = (values.first().cloned().unwrap_or_default(), call.spot);
        match builtin {
            // `max(a, *rest)` may have one argument after all.
            Min | Max if values.len() == 1 => {
                let all = self.members(&first, spot)?;
                self.ordered_by(builtin, &all, call)
            }
            Min | Max => self.ordered_by(builtin, values, call),
            Choose => {
                let is_fair = self.keyword(call, "fair")?.is_some_and(|it| self.is_true(&it));
                self.choose(&first, is_fair, spot)
            }
            Now | IsUp if !self.sees_world => {
                problem(spot, format!("only handlers and properties can call “{}”", call.name))
            }
            Now => Ok(self
                .environment
                .symbolic_now
                .clone()
                .unwrap_or(Value::Int(self.environment.now_ms))),
            IsUp => {
                Ok(Value::Bool(!self.environment.down.contains(&self.node_number(&first, spot)?)))
            }
            Builtin::Replace => self.replaced(&first, call),
            Print => self.print_line(values, call),
            Builtin::IsRestart | Builtin::Nonce if !self.is_starting => {
                problem(spot, format!("only “on_start” can call “{}”", call.name))
            }
            Builtin::IsRestart => Ok(Value::Bool(self.environment.restarts > 0)),
            Builtin::Nonce => Ok(Value::Int(i64::from(self.environment.restarts) + 1)),
            Builtin::Redirect => {
                self.acting(spot)?;
                let [client, session, sequence, _] = self.client(&first, spot)?;
                let to = self.node_number(&values[1], spot)?;
                let answer = self.graph_of(Value::Int(to.into()));
                self.effects.push(Effect::Reply {
                    client: [client, session, sequence, Effect::REDIRECT],
                    answer,
                });
                Ok(Value::None)
            }
            Repr => {
                let text = self.repr(&first, spot)?;
                self.text(&[&text], spot)
            }
            Pow => self.binary(Operator::Power, &first, &values[1], spot),
            DivMod => {
                let quotient = self.binary(Operator::Divide, &first, &values[1], spot)?;
                let remainder = self.binary(Operator::Remainder, &first, &values[1], spot)?;
                Ok(self.heap.make(Object::Tuple(vec![quotient, remainder])))
            }
            IsInstance => Ok(Value::Bool(
                self.members(&values[1], spot)?.iter().any(|name| self.is_instance(&first, name)),
            )),
            Chr => match self.number(&first, spot)? {
                code @ 32..=126 => self.text(&[&char::from(code as u8).to_string()], spot),
                code => problem(
                    spot,
                    format!("expected a code of at least 32 and at most 126, found {code}"),
                ),
            },
            Ord => match &first {
                Value::Text(text) if self.len_of(&first) == 1 => {
                    Ok(Value::Int(text.chars().map(|it| it as i64).sum()))
                }
                _ => problem(spot, "expected a text of one letter"),
            },
            Len => match &first {
                Value::Text(_) => Ok(Value::Int(self.len_of(&first) as i64)),
                Value::Object(number) if !self.heap.object(*number).is_record() => {
                    Ok(Value::Int(self.len_of(&first) as i64))
                }
                _ => problem(spot, format!("{} has no length", self.kind(&first))),
            },
            Abs if first.is_symbolic() => {
                match self.less(&first, &Value::Int(0), spot, 0, false)? {
                    true => self.binary(Operator::Subtract, &Value::Int(0), &first, spot),
                    false => Ok(first),
                }
            }
            Int if first.is_symbolic() => Ok(first),
            Abs => match first.number().and_then(i64::checked_abs) {
                Some(number) => Ok(Value::Int(number)),
                None => problem(spot, format!("expected a number, found {}", self.kind(&first))),
            },
            Bool => Ok(Value::Bool(self.is_true(&first))),
            Str if values.is_empty() => Ok(Value::text("")),
            Str => {
                let text = self.print(&first, spot)?;
                self.text(&[&text], spot)
            }
            Int if values.is_empty() => Ok(Value::Int(0)),
            Int => {
                let read = match &first {
                    Value::Text(text) => {
                        text.trim().parse().ok().filter(|_| !text.trim().starts_with('+'))
                    }
                    value => value.number(),
                };
                match read {
                    Some(number) => Ok(Value::Int(number)),
                    None => problem(spot, "expected a whole number, or a text that is one"),
                }
            }
            Range => {
                let mut numbers = [0; 3];
                for (number, value) in numbers.iter_mut().zip(values) {
                    *number = self.number(value, spot)?;
                }
                let (from, to, step) = match numbers[..values.len()] {
                    [to] => (0, to, 1),
                    [from, to] => (from, to, 1),
                    _ => (numbers[0], numbers[1], numbers[2]),
                };
                if step == 0 {
                    return problem(spot, "a range cannot go on by steps of 0");
                }
                Ok(self.heap.make(Object::Range(from, to, step)))
            }
            Majority => Ok(Value::Int(i64::from(self.surroundings.nodes) / 2 + 1)),
            NodeCount => Ok(Value::Int(i64::from(self.surroundings.nodes))),
            Random => {
                self.acting(spot)?;
                match (values[0].number(), values[1].number()) {
                    (Some(least), Some(most)) if least <= most => {
                        self.heap.log(crate::Read::Choice);
                        Ok(Value::Int((self.surroundings.random)(least, most).clamp(least, most)))
                    }
                    _ => problem(spot, "expected two numbers, the smaller one first"),
                }
            }
            Send | Broadcast => {
                self.acting(spot)?;
                let before = self.heap.work();
                let message = self.message(&values[values.len() - 1], spot)?;
                // A broadcast is charged once per node, because each copy is hashed when it is sent.
                let copies = if builtin == Broadcast { self.surroundings.nodes } else { 1 };
                self.work(u64::from(copies) * (SEND_WORK + self.heap.work() - before) / 2, spot)?;
                if builtin == Broadcast {
                    self.effects.push(Effect::Broadcast { message });
                    return Ok(Value::None);
                }
                let to = self.node_number(&first, spot)?;
                self.effects.push(Effect::Send { to, message });
                Ok(Value::None)
            }
            Reply => {
                self.acting(spot)?;
                let client = self.client(&first, spot)?;
                let answer = self.heap.graph(&values[1..]);
                self.effects.push(Effect::Reply { client, answer });
                Ok(Value::None)
            }
            _ => problem(spot, format!("write “list({}(…))”", call.name)),
        }
    }

    fn dict(&mut self, of: Option<&Expression>, spot: Spot) -> Checked<Value> {
        let dict = self.heap.make(Object::Dict(Vec::new()));
        let (Some(of), Value::Object(number)) = (of, &dict) else { return Ok(dict) };
        let is_pairs = of.is_iterator();
        let given = if is_pairs { Value::None } else { self.value(of)? };
        if let Value::Object(from) = given
            && matches!(self.heap.object(from), Object::Dict(_))
        {
            self.spend(self.heap.object(from).len(), spot)?;
            return Ok(self.copy(from));
        }
        let mut cursor =
            if is_pairs { self.cursor(of, spot)? } else { self.cursor_of(&given, spot)? };
        while let Some(pair) = self.next(&mut cursor, spot)? {
            match &pair {
                entry @ Value::Object(pair)
                    if self.heap.object(*pair).len() == 2 && self.class_of(entry).is_none() =>
                {
                    let (key, value) = (self.heap.at(*pair, 0), self.heap.at(*pair, 1));
                    self.put(*number, key, value, spot)?;
                }
                _ => return problem(spot, "expected pairs of a key and a value"),
            }
        }
        Ok(dict)
    }

    /// A message as it leaves the node: a copy, as everything that crosses a network.
    pub(crate) fn message(&self, value: &Value, spot: Spot) -> Checked<Message> {
        if let Value::Object(number) = value
            && let Object::Record(kind, fields) = self.heap.object(*number)
            && self.program.is_message(*kind)
        {
            let fields: Vec<Value> =
                (0..fields.len()).map(|place| self.heap.at(*number, place)).collect();
            return Ok(Message { kind: kind - 1, fields: self.heap.graph(&fields) });
        }
        if let Some(class) = self.class_of(value) {
            return problem(spot, no_handler(&class.name.text));
        }
        problem(spot, format!("expected a message such as “Vote(…)”, found {}", self.kind(value)))
    }

    fn client(&self, value: &Value, spot: Spot) -> Checked<[i64; 4]> {
        if let Value::Object(number) = value
            && let Object::Tuple(all) = self.heap.object(*number)
            && let [client, session, sequence, kind] = &all[..]
            && let (Some(client), Some(session), Some(sequence), Some(kind)) =
                (client.number(), session.number(), sequence.number(), kind.number())
        {
            return Ok([client, session, sequence, kind]);
        }
        problem(
            spot,
            format!("expected a client as a handler was given it, found {}", self.kind(value)),
        )
    }
}
