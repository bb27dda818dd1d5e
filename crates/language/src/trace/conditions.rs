//! Collects the conditions evaluated in one line. For a comprehension, it keeps only those of the iteration
//! that decided `all` or `any`.

use super::{Condition, Variable};
use crate::tree::{Builtin, Callee, Comparison, Expression, Shape};

/// The conditions and deciding variables recorded in a line, or in one iteration of a loop within it.
#[derive(Default)]
pub(super) struct Findings {
    pub conditions: Vec<Condition>,
    pub witnesses: Vec<Variable>,
}

#[derive(Default)]
struct Clause {
    turn: Findings,
    /// The findings of the first iteration that decided the comprehension. Only its first clause holds them.
    decisive: Option<Findings>,
}

#[derive(Default)]
pub(super) struct Conditions {
    line: Findings,
    clauses: Vec<Clause>,
}

/// The truth value of an element that decides the result: true for `any`, false for `all`, and `None` for
/// other functions.
pub(super) fn decisive_truth(builtin: Builtin) -> Option<bool> {
    matches!(builtin, Builtin::All | Builtin::Any).then_some(builtin == Builtin::Any)
}

fn is_quantifier(expression: &Expression) -> bool {
    match expression {
        Expression::Not(inner) => is_quantifier(inner),
        Expression::Call(call) => {
            matches!(call.callee, Callee::Builtin(Builtin::All | Builtin::Any))
        }
        Expression::Comprehension(it) => {
            matches!(it.shape, Shape::Into(Builtin::All | Builtin::Any))
        }
        _ => false,
    }
}

/// True if an expression is a condition wherever it stands.
pub(super) fn is_condition(expression: &Expression) -> bool {
    match expression {
        Expression::Compare(..) | Expression::Comparisons(..) | Expression::Not(_) => true,
        Expression::Call(call) if matches!(call.callee, Callee::Rule(_)) => true,
        other => is_quantifier(other),
    }
}

/// The operator that describes the actual relation between the operands of a comparison, given whether the
/// comparison held. Sets are only partially ordered.
pub(super) fn relation(how: Comparison, holds: bool, are_sets: bool) -> &'static str {
    let signs = match (how, are_sets) {
        (Comparison::Equal, _) => ["≠", "="],
        (Comparison::Different, _) => ["=", "≠"],
        (Comparison::Is, _) => ["is not", "is"],
        (Comparison::IsNot, _) => ["is", "is not"],
        (Comparison::In, _) => ["∉", "∈"],
        (Comparison::NotIn, _) => ["∈", "∉"],
        (Comparison::Less, false) => ["≥", "<"],
        (Comparison::LessOrEqual, false) => [">", "≤"],
        (Comparison::Greater, false) => ["≤", ">"],
        (Comparison::GreaterOrEqual, false) => ["<", "≥"],
        (Comparison::Less, true) => ["⊄", "⊂"],
        (Comparison::LessOrEqual, true) => ["⊈", "⊆"],
        (Comparison::Greater, true) => ["⊅", "⊃"],
        (Comparison::GreaterOrEqual, true) => ["⊉", "⊇"],
    };
    signs[usize::from(holds)]
}

impl Findings {
    fn take_from(&mut self, other: &mut Findings) {
        self.conditions.append(&mut other.conditions);
        self.witnesses.append(&mut other.witnesses);
    }
}

impl Conditions {
    fn innermost(&mut self) -> &mut Findings {
        self.clauses.last_mut().map_or(&mut self.line, |clause| &mut clause.turn)
    }

    /// Records a condition in place of those nested in it. An `all` or `any` instead keeps the nested
    /// conditions that decided it.
    pub fn add(&mut self, expression: &Expression, mut new: Condition) {
        let all = &mut self.innermost().conditions;
        // The nested conditions were evaluated last, so they are at the end of the list.
        let outside = all.iter().rposition(|it| it.end <= new.start || new.end <= it.start);
        let first = outside.map_or(0, |index| index + 1);
        if let Some(inner) = all.get_mut(first) {
            if is_quantifier(expression) {
                return;
            }
            if let Expression::Not(_) = expression {
                (new.detail, new.rule) = (inner.detail.take(), inner.rule);
            }
        }
        all.truncate(first);
        all.push(new);
    }

    pub(crate) fn start_clause(&mut self) {
        self.clauses.push(Clause::default());
    }

    pub(crate) fn start_turn(&mut self) {
        *self.innermost() = Findings::default();
    }

    /// Records the current iteration of the innermost `clauses` clauses as the one that decided their
    /// comprehension, unless an earlier one did.
    pub fn decide(&mut self, clauses: usize, witnesses: Vec<Variable>) {
        let first = self.clauses.len() - clauses;
        let mut found = Findings { witnesses, conditions: Vec::new() };
        self.clauses[first..].iter_mut().for_each(|clause| found.take_from(&mut clause.turn));
        self.clauses[first].decisive.get_or_insert(found);
    }

    pub(crate) fn end_clause(&mut self) {
        if let Some(mut found) = self.clauses.pop().and_then(|clause| clause.decisive) {
            self.innermost().take_from(&mut found);
        }
    }

    pub fn finish(mut self) -> Findings {
        let position = |it: &Condition| stdx::compact_sort::pair(it.start.line, it.start.column);
        stdx::compact_sort::by_number(&mut self.line.conditions, position);
        self.line
    }
}
