//! The part of the symmetry analysis that visits method calls.

use super::checks::{Check, Rule};
use super::idioms::mode_of;
use super::loops::{Mode, Selector};
use super::types::{IRREGULAR, Id, Part, SEQUENCE, TEXT};
use super::walk::Walk;
use crate::tree::{Builtin, Call, Expression, Method, Operator};
use Method as M;

impl Walk<'_> {
    pub fn method(&mut self, of: &Expression, method: Method, arguments: &[Expression]) -> Id {
        let of = self.value(of);
        match method {
            M::Get | M::SetDefault | M::Pop | M::PopItem => self.entry(of, method, arguments),
            M::Add
            | M::Append
            | M::Clear
            | M::Discard
            | M::Extend
            | M::Insert
            | M::Remove
            | M::Reverse
            | M::Sort => {
                let given: Vec<Id> = arguments.iter().map(|it| self.operand(it)).collect();
                self.change(of, method, &given);
                self.types.fresh(0)
            }
            M::Update
            | M::DifferenceUpdate
            | M::IntersectionUpdate
            | M::Union
            | M::Difference
            | M::Intersection
            | M::SymmetricDifference
            | M::IsDisjoint
            | M::IsSubset
            | M::IsSuperset => self.set_operation(of, method, arguments),
            M::Copy => {
                self.read_whole(of);
                self.copy(of)
            }
            M::Keys | M::Values | M::Items => self.view(of, method),
            M::Count | M::Index => {
                for argument in arguments {
                    let member = self.value(argument);
                    self.look_up(of, member, Mode::Read);
                }
                if method == M::Index {
                    self.read_whole(of);
                    self.check(Check::InOrder, of);
                }
                self.number()
            }
            M::EndsWith
            | M::Find
            | M::Join
            | M::Lower
            | M::RemovePrefix
            | M::Replace
            | M::Split
            | M::StartsWith
            | M::Strip
            | M::Upper => {
                arguments.iter().for_each(|it| _ = self.checked(Check::Printed, it));
                let text = self.types.fresh(TEXT);
                match method {
                    M::Split => self.collection(SEQUENCE | IRREGULAR, text),
                    M::EndsWith | M::Find | M::StartsWith => self.number(),
                    _ => text,
                }
            }
        }
    }

    fn entry(&mut self, of: Id, method: Method, arguments: &[Expression]) -> Id {
        let value = match (method, arguments) {
            _ if arguments.iter().any(Expression::is_star) => {
                self.give_up();
                of
            }
            (M::Get, [key, ..]) => self.item(of, key, Mode::Read),
            (M::SetDefault, [key, default @ ..]) => {
                let mode = match mode_of(default) {
                    // `setdefault` keeps an existing value, so it does not commute with an assignment of the
                    // same constant and needs a different hash.
                    Mode::Constant(hash) => Mode::Constant(!hash),
                    other => other,
                };
                self.item(of, key, mode)
            }
            (M::PopItem, _) => {
                let pair = [self.take_out(of, None), self.part_value(of, Part::Item)];
                self.tuple(&pair)
            }
            _ => self.take_out(of, arguments.first()),
        };
        self.or_default(value, arguments.get(1));
        value
    }

    /// Removes the item at an index, or else the member that comes first or last.
    pub(crate) fn take_out(&mut self, of: Id, index: Option<&Expression>) -> Id {
        let Some(index) = index else {
            self.check(Check::InOrder, of);
            self.rearrange(of, Mode::Write, None);
            return self.part_value(of, Part::Member);
        };
        self.check(Check::InOrderOrKeyed, of);
        self.types.mark(of, IRREGULAR);
        self.types.part(of, Part::Member);
        self.item(of, index, Mode::Pop)
    }

    /// Records a change that moves the members of a list.
    pub(crate) fn rearrange(&mut self, of: Id, mode: Mode, member: Option<Id>) {
        self.types.mark(of, IRREGULAR);
        let members = self.types.part(of, Part::Member);
        self.types.unify(members, member.unwrap_or(members));
        self.touch(of, mode, member.map(|it| (Selector::Member, it)));
    }

    pub fn extend(&mut self, to: Id, from: Id, mode: Mode) {
        self.types.unify_parts((to, Part::Member), (from, Part::Member));
        self.rules.push(Rule::Follows { from, to });
        self.rearrange(to, mode, None);
    }

    pub fn sort(&mut self, list: Id, call: Option<&Call>) -> Id {
        let sorted = self.fold(Builtin::Sorted, list, call);
        self.extend(list, sorted, Mode::Write);
        self.types.fresh(0)
    }

    fn change(&mut self, of: Id, method: Method, given: &[Id]) {
        match (method, given) {
            (M::Add, &[member]) => self.look_up(of, member, Mode::Insert),
            (M::Append, &[member]) => self.rearrange(of, Mode::Insert, Some(member)),
            (M::Discard | M::Remove, &[member]) => {
                self.types.mark(of, IRREGULAR);
                self.look_up(of, member, Mode::Remove);
            }
            (M::Extend, &[from]) => self.extend(of, from, Mode::Insert),
            (M::Insert, &[index, ..]) => {
                self.check(Check::Arithmetic, index);
                self.rearrange(of, Mode::Insert, given.last().copied());
            }
            (M::Sort, _) => _ = self.sort(of, None),
            _ => self.rearrange(of, Mode::Write, None),
        }
    }

    fn set_operation(&mut self, of: Id, method: Method, arguments: &[Expression]) -> Id {
        let operator = match method {
            M::Update => Some(Operator::Or),
            M::DifferenceUpdate => Some(Operator::Add),
            M::IntersectionUpdate => Some(Operator::And),
            _ => None,
        };
        for argument in arguments {
            // The order of the sets in `union(*sets)` does not count.
            let all = self.sequence(std::slice::from_ref(argument), true);
            let from = self
                .facts(all)
                .components
                .pop()
                .unwrap_or_else(|| self.part_value(all, Part::Member));
            self.read_whole(from);
            let members = self.set_of(from);
            self.types.unify_parts((of, Part::Member), (members, Part::Member));
            self.rules.push(Rule::Entries { from, to: of });
        }
        self.touch(of, operator.map_or(Mode::Read, |it| Mode::Operator(it, of)), None);
        match method {
            M::IsDisjoint | M::IsSubset | M::IsSuperset => self.number(),
            _ => self.combined(&[of], 0),
        }
    }

    /// `keys()`, `values()` and `items()`.
    fn view(&mut self, of: Id, method: Method) -> Id {
        self.touch(of, Mode::Read, None);
        let key = self.types.part(of, Part::Member);
        if method == M::Keys {
            return self.aligned(of, key);
        }
        let value = self.types.part(of, Part::Item);
        if method == M::Values {
            let values = self.aligned(of, value);
            self.facts_mut(values).values_of = Some(of);
            return values;
        }
        let pair = self.tuple(&[key, value]);
        let pairs = self.aligned(of, pair);
        self.facts_mut(pairs).pairs_of = Some(of);
        pairs
    }
}
