//! Calls: functions of the program, messages, and the functions that the language has.

use super::Run;

use crate::event::{Effect, Message};
use crate::problem::{Checked, Spot, problem};
use crate::program::NODE;
use crate::tree::{Builtin, Call, Callee, Expression};
use crate::value::{Object, Value};
use stdx::worded;

/// The work of sending a message without values, in half units.
const SEND_WORK: u64 = 8;

impl Run<'_> {
    /// Refuses to act where only looking is allowed.
    pub(super) fn acting(&self, spot: Spot) -> Checked<()> {
        match self.may_act {
            true => Ok(()),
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
                let inputs = self.values(arguments)?;
                self.deeper(spot, |run| run.call(function, inputs))
            }
            Callee::Message(kind) => {
                let fields = self.values(arguments)?;
                Ok(self.heap.make(Object::Record(kind, fields)))
            }
            Callee::Rule(rule) => {
                if !self.is_drawing {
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
                let times = self.values(arguments)?;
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
            Callee::Builtin(builtin) => self.builtin(builtin, call),
            Callee::Unknown => problem(spot, worded!("there is no function “{0}”", call.name)),
        }
    }

    fn milliseconds(&self, value: &Value, spot: Spot) -> Checked<u32> {
        const MOST: i64 = 86_400_000;
        match value.number() {
            Some(time) if (1..=MOST).contains(&time) => Ok(time as u32),
            _ => problem(spot, format!("expected milliseconds from 1 to {MOST}")),
        }
    }

    fn builtin(&mut self, builtin: Builtin, call: &Call) -> Checked<Value> {
        use Builtin::{
            Abs, All, Any, Bool, Broadcast, Dict, Enumerate, Int, Len, List, Majority, Max, Min,
            NodeCount, Random, Range, Reply, Reversed, Rule, Send, Set, SetTimer, Sorted,
            StopTimer, Str, Sum, Tuple, Zip,
        };
        let Call { spot, arguments, is_reversed, .. } = call;
        let spot = *spot;
        match (builtin, arguments.len()) {
            (List | Tuple | Set | Sorted | Sum | Any | All, 0 | 1) | (Min | Max, 1) => {
                let all = match arguments.first() {
                    Some(of) => self.gathered(of, spot)?,
                    None => Vec::new(),
                };
                return self.fold(builtin, all, *is_reversed, spot);
            }
            (Dict, _) => return self.dict(arguments.first(), spot),
            _ => {}
        }
        let values = self.values(arguments)?;
        let first = values.first().cloned().unwrap_or_default();
        match builtin {
            Min | Max => self.fold(builtin, values, false, spot),
            Len => match &first {
                Value::Text(_) => Ok(Value::Int(self.len_of(&first) as i64)),
                Value::Object(number)
                    if !matches!(self.heap.object(*number), Object::Record(..)) =>
                {
                    Ok(Value::Int(self.len_of(&first) as i64))
                }
                _ => problem(spot, format!("{} has no length", self.kind(&first))),
            },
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
                let mut numbers = Vec::new();
                for value in &values {
                    match value.number() {
                        Some(number) => numbers.push(number),
                        None => {
                            return problem(
                                spot,
                                format!("expected a number, found {}", self.kind(value)),
                            );
                        }
                    }
                }
                let (from, to, step) = match numbers[..] {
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
                        Ok(Value::Int((self.surroundings.random)(least, most).clamp(least, most)))
                    }
                    _ => problem(spot, "expected two numbers, the smaller one first"),
                }
            }
            Send | Broadcast => {
                self.acting(spot)?;
                let before = self.heap.work();
                let message = self.message(&values[values.len() - 1], spot)?;
                // Each copy is hashed when it is sent.
                let copies = if builtin == Broadcast { self.surroundings.nodes } else { 1 };
                self.work(u64::from(copies) * (SEND_WORK + self.heap.work() - before) / 2, spot)?;
                if builtin == Broadcast {
                    self.effects.push(Effect::Broadcast { message });
                    return Ok(Value::None);
                }
                let nodes = i64::from(self.surroundings.nodes);
                match first.number() {
                    Some(to) if Some(to) == self.my[0].number() => {
                        problem(spot, "a node does not send to itself: call a function")
                    }
                    Some(to) if (0..nodes).contains(&to) => {
                        self.effects.push(Effect::Send { to: to as u16, message });
                        Ok(Value::None)
                    }
                    _ => {
                        let to = self.print(&first, spot)?;
                        problem(
                            spot,
                            format!(
                                "expected the number of a node, from 0 to {}, found {to}",
                                nodes - 1
                            ),
                        )
                    }
                }
            }
            Reply => {
                self.acting(spot)?;
                let client = self.client(&first, spot)?;
                let answer = self.heap.graph(&values[1..]);
                self.effects.push(Effect::Reply { client, answer });
                Ok(Value::None)
            }
            Dict | Enumerate | List | Reversed | Rule | Set | SetTimer | Sorted | StopTimer
            | Sum | Tuple | Zip | All | Any => {
                problem(spot, format!("write “list({}(…))”", call.name))
            }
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
                Value::Object(pair) if self.heap.object(*pair).len() == 2 => {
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
            && *kind != NODE
        {
            let fields: Vec<Value> =
                (0..fields.len()).map(|place| self.heap.at(*number, place)).collect();
            return Ok(Message { kind: kind - 1, fields: self.heap.graph(&fields) });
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
