//! The part of the symmetry analysis that visits function calls.

use super::checks::{Check, Rule};
use super::idioms::mode_of;
use super::loops::{Location, Mode, Selector};
use super::types::{DICT, IRREGULAR, Id, NODE, Part, SEQUENCE, TEXT};
use super::walk::{ME, Walk};
use crate::tree::{Builtin, Call, Callee, Expression, Operator, Target};
use Builtin as B;

impl Walk<'_> {
    pub fn call(&mut self, call: &Call) -> Id {
        match call.callee {
            Callee::Function(function) => self.function_call(function, call, false),
            Callee::Message(kind) | Callee::Record(kind) => {
                let (record, fields) = (self.record(kind), self.fields_of(kind));
                let values = self.arguments(call, fields.len());
                for (field, value) in fields.into_iter().zip(&values) {
                    self.types.put(record, field, *value);
                }
                self.facts_mut(record).components = values;
                record
            }
            Callee::SetTimer(timer) | Callee::StopTimer(timer) => {
                self.plain_numbers(&call.arguments);
                self.access(Location::Timer(timer), mode_of(&call.arguments), Vec::new());
                self.types.fresh(0)
            }
            Callee::Builtin(builtin) => self.builtin(builtin, call),
            Callee::Sort => {
                let list = self.operand(&call.arguments[0]);
                self.sort(list, Some(call))
            }
            Callee::Rule(_) | Callee::Unknown => self.number(),
        }
    }

    pub(crate) fn function_call(&mut self, function: u16, call: &Call, gives_verdict: bool) -> Id {
        let inputs =
            self.arguments(call, self.program.functions[usize::from(function)].inputs.len());
        self.inline(function, inputs, gives_verdict)
    }

    /// A new record. All messages of a kind have one type, since one handler gets them.
    pub fn record(&mut self, kind: u16) -> Id {
        let record = self.object(0);
        if let Some(message) = self.records.get(usize::from(kind)) {
            self.types.unify(record, *message);
        }
        record
    }

    /// Visits a call's arguments, and returns a value for each of the callee's `count` parameters.
    fn arguments(&mut self, call: &Call, count: usize) -> Vec<Id> {
        let mut values = Vec::new();
        for (index, argument) in call.arguments.iter().enumerate() {
            let Expression::Star(of, _) = argument else {
                values.push(self.value(argument));
                continue;
            };
            let rest = match &call.arguments[index..] {
                [_] => self.operand(of),
                several => self.sequence(several, false),
            };
            self.check(Check::InOrder, rest);
            self.rules.push(Rule::Unpacked(rest));
            values.extend(
                (0..count.saturating_sub(index))
                    .map(|it| self.part_value(rest, Part::Position(it))),
            );
            break;
        }
        for (input, value) in call.order.iter().zip(values.clone()) {
            values[*input] = value;
        }
        values
    }

    pub(crate) fn plain_numbers(&mut self, all: &[Expression]) -> Vec<Id> {
        all.iter().map(|it| self.checked(Check::Arithmetic, it)).collect()
    }

    fn node(&mut self, expression: &Expression) -> Id {
        let node = self.value(expression);
        self.types.mark(node, NODE);
        node
    }

    fn builtin(&mut self, builtin: Builtin, call: &Call) -> Id {
        let arguments = &call.arguments[..];
        match builtin {
            B::Min | B::Max if arguments.len() > 1 => {
                let all = self.sequence(arguments, false);
                self.read_whole(all);
                self.fold(builtin, all, Some(call))
            }
            B::All
            | B::Any
            | B::Choose
            | B::Enumerate
            | B::Frozenset
            | B::Iter
            | B::Len
            | B::List
            | B::Max
            | B::Min
            | B::Next
            | B::Reversed
            | B::Set
            | B::Sorted
            | B::Sum
            | B::Tuple => {
                let of = match arguments.first() {
                    Some(of) => self.source(of),
                    None => self.object(SEQUENCE),
                };
                self.read_whole(of);
                self.fold(builtin, of, Some(call))
            }
            B::Combinations
            | B::CombinationsWithReplacement
            | B::Permutations
            | B::Product
            | B::Zip => self.tuples(builtin, call),
            B::Dict | B::Replace => self.with_keywords(builtin, call),
            B::Range | B::Random => self.within_bounds(builtin, arguments),
            B::Send | B::Broadcast | B::Reply | B::Redirect => self.send(builtin, arguments),
            B::Print => {
                arguments.iter().chain(call.keyword("sep")).for_each(|it| self.wording(it));
                self.types.fresh(0)
            }
            B::Str | B::Repr | B::Chr => {
                arguments.iter().for_each(|it| _ = self.checked(Check::Printed, it));
                self.types.fresh(TEXT)
            }
            B::DivMod => {
                self.plain_numbers(arguments);
                self.numbers()
            }
            B::Bool | B::IsUp | B::IsInstance => {
                match (builtin, arguments.first()) {
                    (B::IsUp, Some(node)) => _ = self.node(node),
                    (B::Bool, Some(condition)) => _ = self.test(condition),
                    (_, value) => _ = value.map(|it| self.value(it)),
                }
                self.number()
            }
            B::Abs
            | B::Int
            | B::Ord
            | B::Pow
            | B::Majority
            | B::NodeCount
            | B::Now
            | B::IsRestart
            | B::Nonce
            | B::Rule
            | B::SetTimer
            | B::StopTimer => {
                self.plain_numbers(arguments);
                self.number()
            }
        }
    }

    /// Visits a built-in function that takes one collection, such as `max` or `sorted`. `call` supplies its
    /// further arguments.
    pub fn fold(&mut self, builtin: Builtin, of: Id, call: Option<&Call>) -> Id {
        if builtin == B::Len {
            let length = self.number();
            self.facts_mut(length).length_of = Some(of);
            return length;
        }
        let member = self.part_value(of, Part::Member);
        let second = call.and_then(|it| it.arguments.get(1));
        match builtin {
            B::All | B::Any => {
                self.check(Check::Truth, member);
                self.number()
            }
            B::Choose => member,
            B::Next => {
                self.check(Check::InOrder, of);
                self.or_default(member, second)
            }
            B::Sum => {
                let start = second.map_or(member, |it| self.operand(it));
                let to = self.binary(Operator::Add, start, member);
                self.rules.push(Rule::Follows { from: of, to });
                to
            }
            B::Min | B::Max => {
                let key = self.key(of, call);
                self.check(Check::Extreme, key.unwrap_or(member));
                if key.is_some() {
                    // Among members with equal keys the first is returned, so the collection's order matters.
                    self.check(Check::InOrder, of);
                }
                self.or_default(member, call.and_then(|it| it.keyword("default")))
            }
            B::Sorted => {
                let key = self.key(of, call);
                // Members with equal keys keep their order.
                let list = if key.is_some() {
                    self.listing(of)
                } else {
                    self.collection(SEQUENCE | IRREGULAR, member)
                };
                self.rules.push(Rule::Sorted { key: key.unwrap_or(member), list });
                let (known, facts) = (self.facts(of), self.facts_mut(list));
                (facts.excludes_me, facts.pairs_of) = (known.excludes_me, known.pairs_of);
                list
            }
            B::Enumerate => self.enumerate(of, member, second),
            B::Reversed => self.listing(of),
            B::Set | B::Frozenset => self.set_of(of),
            B::Dict => {
                self.check(Check::InOrder, of);
                self.dictionary_of(of)
            }
            _ => {
                let list = self.aligned(of, member);
                self.copy_facts(of, list)
            }
        }
    }

    pub fn or_default(&mut self, value: Id, default: Option<&Expression>) -> Id {
        let Some(default) = default else { return value };
        let default = self.value(default);
        self.either(&[value, default])
    }

    /// The `key` of the members of a collection, if the call has one.
    fn key(&mut self, of: Id, call: Option<&Call>) -> Option<Id> {
        if let Some(reverse) = call?.keyword("reverse") {
            self.test(reverse);
        }
        let Expression::Lambda(input, body) = call?.keyword("key")? else { return None };
        let mut key = None;
        self.in_loop(Some((&Target::Name(input.clone()), of)), &[], &mut |it| {
            key = Some(it.operand(body))
        });
        key
    }

    fn enumerate(&mut self, of: Id, member: Id, start: Option<&Expression>) -> Id {
        let index = self.types.fresh(0);
        let pair = self.tuple(&[index, member]);
        let pairs = self.aligned(of, pair);
        if let Some(start) = start {
            self.checked(Check::Arithmetic, start);
            self.check(Check::Computed, index);
            return self.check(Check::InOrder, pairs);
        }
        self.types.put(pairs, Part::Index, index);
        self.facts_mut(pairs).pairs_of = Some(of);
        self.check(Check::Indexed, pairs)
    }

    /// `zip`, and the functions of `itertools`.
    pub fn tuples(&mut self, builtin: Builtin, call: &Call) -> Id {
        let count = if matches!(builtin, B::Zip | B::Product) { call.arguments.len() } else { 1 };
        let (given, lengths) = call.arguments.split_at(count);
        let sources: Vec<Id> = given.iter().map(|it| self.source(it)).collect();
        let members: Vec<Id> =
            sources.iter().map(|it| self.types.part(*it, Part::Member)).collect();
        let tuple = self.tuple(&members);
        lengths
            .iter()
            .chain(call.keyword("repeat"))
            .for_each(|it| _ = self.checked(Check::Arithmetic, it));
        if count == 1 || !call.named.is_empty() || given.iter().any(Expression::is_star) {
            self.types.part(tuple, Part::Member);
        }
        let to =
            self.collection(if builtin == B::Zip { SEQUENCE } else { SEQUENCE | IRREGULAR }, tuple);
        for from in sources {
            self.read_whole(from);
            self.rules.push(if builtin == B::Zip {
                Rule::Aligned { from, to }
            } else {
                Rule::Follows { from, to }
            });
            if matches!(builtin, B::Combinations | B::CombinationsWithReplacement) {
                self.rules.push(Rule::Follows { from, to: tuple });
            }
        }
        if builtin == B::Zip { self.check(Check::Indexed, to) } else { to }
    }

    /// `dict(…)` and `replace(…)`.
    fn with_keywords(&mut self, builtin: Builtin, call: &Call) -> Id {
        let result = match (builtin, call.arguments.first().map(|it| self.operand(it))) {
            (B::Dict, Some(from)) => {
                let to = self.object(DICT);
                self.rules.push(Rule::Entries { from, to });
                if self.facts(from).pairs_of.is_none() {
                    // Of two pairs with one key the later one wins.
                    self.check(Check::InOrderOrKeyed, from);
                }
                to
            }
            (_, Some(record)) => self.alias(record),
            _ => self.object(DICT),
        };
        for (name, value) in &call.named {
            let number = self
                .program
                .names
                .iter()
                .position(|it| *it == name.text)
                .filter(|_| builtin != B::Dict);
            let part =
                number.map_or_else(|| Part::Key(name.text.clone()), |it| Part::Field(it as u16));
            let value = self.value(value);
            self.types.put(result, part, value);
        }
        result
    }

    /// Visits `range(…)` or `random(…)`. The resulting numbers may be used as nodes only if the bounds cover
    /// all nodes.
    fn within_bounds(&mut self, builtin: Builtin, arguments: &[Expression]) -> Id {
        let bounds = self.plain_numbers(arguments);
        let numbers: Vec<_> = bounds.iter().map(|it| self.facts(*it).number).collect();
        match (builtin, &numbers[..]) {
            (B::Range, [_] | [Some(0), _]) => self.range(bounds[bounds.len() - 1]),
            (B::Range, _) => self.numbers(),
            (_, [Some(0), Some(last)]) if *last == i64::from(self.nodes) - 1 => self.types.fresh(0),
            _ => self.number(),
        }
    }

    /// Visits `range(count)`, and returns the resulting sequence.
    pub fn range(&mut self, count: Id) -> Id {
        self.check(Check::Arithmetic, count);
        let facts = self.facts(count);
        match facts.length_of {
            Some(from) => {
                let to = self.indices();
                let index = self.types.part(to, Part::Index);
                self.check(Check::Below(from), index);
                self.rules.push(Rule::Aligned { from, to });
                to
            }
            None if facts.number == Some(self.nodes.into()) => self.indices(),
            None => self.numbers(),
        }
    }

    fn send(&mut self, builtin: Builtin, arguments: &[Expression]) -> Id {
        let receiver = match builtin {
            B::Broadcast => None,
            B::Send => Some(self.node(&arguments[0])),
            _ => Some(self.checked(Check::Client, &arguments[0])),
        };
        match (builtin, &arguments[arguments.len() - 1]) {
            (B::Reply, answer) => _ = self.checked(Check::Client, answer),
            (B::Redirect, node) => _ = self.node(node),
            // The fields of a newly built message are read one by one, because their access paths distinguish
            // them from what other loop iterations write.
            (_, message @ Expression::Call(Call { callee: Callee::Message(_), .. })) => {
                let message = self.value(message);
                self.facts(message).components.into_iter().for_each(|it| _ = self.read_whole(it));
            }
            (_, message) => _ = self.operand(message),
        }
        let mode = if self.has_ordered_links { Mode::Write } else { Mode::Insert };
        self.access(
            Location::Network,
            mode,
            self.path(ME, receiver.map(|it| (Selector::Index, it))),
        );
        self.types.fresh(0)
    }
}
