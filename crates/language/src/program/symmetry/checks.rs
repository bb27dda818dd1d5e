//! The last phase of the symmetry analysis, after all code was visited: applies the inference rules to the
//! types, and then runs the checks.

use super::Symmetry;
use super::types::{
    COLLECTION, DICT, IRREGULAR, Id, NEGATIVE, NODE, NODE_RECORD, Part, SEQUENCE, SET, SHUFFLED,
    TEXT,
};
use super::walk::Walk;
use crate::problem::Problem;
use crate::value::Graph;
use stdx::phrase;

/// A dependence between types.
#[derive(Clone, Copy)]
pub(super) enum Rule {
    /// `to` is filled in the order of `from`.
    Follows { from: Id, to: Id },
    /// `to` has one item for each member of `from`, at the same position.
    Aligned { from: Id, to: Id },
    /// `from` is an operand of an operator with the result `to`.
    Operand { from: Id, to: Id },
    /// If `to` is a dictionary, it gets the entries of `from`, which is a dictionary or has pairs.
    Entries { from: Id, to: Id },
    /// The members of a value are taken by their positions, even if it is a set or a dictionary.
    Unpacked(Id),
    /// `list` is sorted by `key`.
    Sorted { key: Id, list: Id },
    /// A literal sequence with different members, such as a list of all quorums.
    Listed(Id),
}

/// A use or origin of a value that puts a condition on its type, checked once the types are solved.
pub(super) enum Check {
    /// It is an operand of arithmetic, or a count.
    Arithmetic,
    /// It is compared by `<`.
    Ordered,
    /// The value is compared by `min` or `max`. Sets fail this check, because they are only partially
    /// ordered.
    Extreme,
    Truth,
    /// The value is converted to a string.
    Printed,
    /// A client sends or gets it.
    Client,
    /// It results from arithmetic or from a test.
    Computed,
    /// It has this value, which every renaming must keep.
    Literal(Graph),
    /// It is a number below the length of this collection.
    Below(Id),
    /// It is compared by `==`, as members of sets and keys are too.
    Equality,
    /// The value is indexed, as in `value[i]`.
    Indexed,
    /// Its order decides a result.
    InOrder,
    /// The order of the value's members decides a result, unless the value is a dictionary.
    InOrderOrKeyed,
    /// An expression that builds a printed string or a violation message has a side effect. This check always
    /// fails.
    Effect,
}

/// The categories of symmetry error, by priority. One misuse gives many values the wrong type, so only the
/// errors of the first category that occurs are reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Misuse,
    Origin,
    Order,
}

const ORDER: &str =
    "this depends on the order of node numbers; use a set, “choose(…)”, “all(…)” or “any(…)”";

impl Walk<'_> {
    /// Applies the rules until nothing changes. Returns false if that takes too long.
    pub fn solve(&mut self) -> bool {
        self.resolve_merges();
        // `Rule::Listed` asks whether indices are not nodes, so it waits for all unifications.
        for is_unified in [false, true] {
            self.types.has_changed = true;
            while std::mem::take(&mut self.types.has_changed) && !self.is_exhausted() {
                for id in 0..self.types.next_id() {
                    if self.types.class(id) == id {
                        self.types.close(id);
                    }
                }
                (0..self.rules.len()).for_each(|index| self.apply(self.rules[index], is_unified));
                self.shuffle_what_loops_fill();
            }
        }
        !self.is_exhausted() && self.can_compare_accesses()
    }

    fn apply(&mut self, rule: Rule, is_unified: bool) {
        let types = &mut self.types;
        let (result, is_shuffled) = match rule {
            Rule::Follows { from, to } => {
                (to, types.has(to, SEQUENCE | DICT) && types.is_unordered(from))
            }
            Rule::Aligned { from, to } => {
                if types.has(from, SEQUENCE) {
                    types.unify_parts((from, Part::Index), (to, Part::Index));
                }
                if types.has(from, IRREGULAR | SET | DICT | TEXT) {
                    types.mark(to, IRREGULAR);
                }
                (to, types.has(from, SET | DICT | SHUFFLED) && types.is_unordered(from))
            }
            Rule::Operand { from, to } => {
                types.mark(to, types.flags(from) & (COLLECTION | TEXT));
                if types.has(from, DICT) {
                    types.unify(from, to);
                } else if types.has(from, COLLECTION) {
                    types.unify_parts((from, Part::Member), (to, Part::Member));
                }
                (to, types.has(from, SEQUENCE) && types.is_unordered(from))
            }
            Rule::Entries { to, .. } if !types.has(to, DICT) => return,
            Rule::Entries { from, to } => {
                if types.has(from, DICT) {
                    types.unify(from, to);
                }
                if types.has(from, SEQUENCE | SET) {
                    let pair = types.part(from, Part::Member);
                    types.unify_parts((to, Part::Index), (pair, Part::Position(0)));
                    types.unify_parts((to, Part::Item), (pair, Part::Position(1)));
                }
                (to, types.is_unordered(from))
            }
            Rule::Unpacked(value) => {
                if types.has(value, SET | DICT) {
                    types.unify_parts((value, Part::Member), (value, Part::Item));
                }
                return;
            }
            Rule::Sorted { key, list } => (list, types.varies(key)),
            Rule::Listed(list) => {
                (list, is_unified && !types.is_by_node(list) && types.has_varying_members(list))
            }
        };
        if is_shuffled {
            types.mark(result, SHUFFLED);
        }
    }

    pub fn problems(&self, symmetry: &Symmetry) -> Vec<Problem> {
        let failed = self.checks.iter().filter_map(|(check, value, spot)| {
            self.failure(check, *value, symmetry).map(|(kind, why)| (kind, *spot, why))
        });
        let in_loops = self.loop_problems().map(|(spot, why)| (Kind::Order, spot, why));
        let mut all: Vec<_> = failed.chain(in_loops).collect();
        let first = all.iter().map(|(kind, ..)| *kind).min();
        all.retain(|(kind, ..)| Some(*kind) == first);
        let text = |why| phrase!("“symmetric=True” refuses code that tells nodes apart: {0}", why);
        all.into_iter().map(|(_, spot, why)| Problem { spot, text: text(why) }).collect()
    }

    fn failure(
        &self,
        check: &Check,
        value: Id,
        symmetry: &Symmetry,
    ) -> Option<(Kind, &'static str)> {
        let (types, is_node) = (&self.types, self.types.has(value, NODE));
        let contains = |stop, test: &dyn Fn(Id) -> bool| {
            types.find(value, &|it| !types.has(it, stop), test).is_some()
        };
        let is_only_set = |it| types.flags(it) & COLLECTION == SET;
        let has_no_order = || {
            types
                .find(value, &|it| !is_only_set(it), &|it| types.has(it, NODE | SHUFFLED))
                .is_some()
        };
        Some(match check {
            Check::Arithmetic if is_node => (Kind::Misuse, "this computes with a node number"),
            Check::Ordered | Check::Extreme if has_no_order() => {
                (Kind::Misuse, "this orders node numbers; compare them with “==” or “!=”")
            }
            Check::Extreme if contains(0, &|it| types.has(it, SET)) => (Kind::Order, ORDER),
            Check::Truth if is_node => {
                (Kind::Misuse, "as a condition only node 0 is false; write “is not None”")
            }
            Check::Printed if types.varies(value) => {
                (Kind::Misuse, "this makes a text of a node number; use a tuple")
            }
            Check::Client if types.varies(value) => {
                (Kind::Misuse, "a client gives or gets a node number here")
            }
            Check::Computed if is_node => (Kind::Origin, "this result is used as a node number"),
            Check::Below(of) if is_node && types.has(*of, !SEQUENCE) => {
                (Kind::Origin, "this result is used as a node number")
            }
            Check::Literal(graph) if !symmetry.keeps(graph, value) => (
                Kind::Origin,
                "this value singles out a node; use None for no node, and “range(node_count())” for all",
            ),
            // Two nodes of one state already differ in their numbers, so comparing them does not depend on
            // the order within their fields.
            Check::Equality if contains(self.compared_by_number(), &|it| types.is_bag(it)) => {
                (Kind::Order, ORDER)
            }
            Check::Indexed if types.is_by_node(value) => return self.misindexed(value),
            Check::Indexed if types.is_bag(value) => (Kind::Order, ORDER),
            Check::InOrder if types.is_unordered(value) => (Kind::Order, ORDER),
            Check::Effect => (
                Kind::Misuse,
                "a printed text or a reason changes the state here; do that in a statement of its own",
            ),
            Check::InOrderOrKeyed
                if types.has(value, SEQUENCE | SET) && types.is_unordered(value) =>
            {
                (Kind::Order, ORDER)
            }
            _ => return None,
        })
    }

    fn compared_by_number(&self) -> super::types::Flags {
        if self.program.properties().any(|it| it.reads_before()) { 0 } else { NODE_RECORD }
    }

    /// What is wrong with indexing a value by node.
    fn misindexed(&self, value: Id) -> Option<(Kind, &'static str)> {
        let types = &self.types;
        if types.is_bag(value) || types.has(value, TEXT) {
            let why =
                "this list need not have one item for each node; use a dictionary or “everyone”";
            return Some((Kind::Order, why));
        }
        (types.has(value, SEQUENCE) && types.has(types.known_part(value, &Part::Index)?, NEGATIVE))
            .then_some((Kind::Origin, "a negative index singles out a node; use None for no node"))
    }
}
