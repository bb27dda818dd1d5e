//! Iterative deepening of a budget. Small budgets are searched first and quickly, so a counterexample has few
//! needless events; and a budget that was searched to its end covers all smaller ones.

use crate::model::budget::{Budget, MOST};

/// The maximum number of budgets that are searched one by one. If the target covers more combinations of
/// event counts, the counts of all kinds rise together instead.
const LEVELS_MAX: u32 = 24;

/// A sequence of increasing budgets that leads to a target budget. A kind of event that the target sets to
/// zero stays at zero, because the user assumes that it never happens.
#[derive(Clone, Copy, Debug)]
pub struct Ladder {
    target: Budget,
}

impl Ladder {
    /// Creates the sequence of budgets for the target budget that the user chose.
    pub fn new(target: Budget) -> Self {
        Ladder { target }
    }

    /// The first budget of a search that keeps raising its budget until a deadline: one event of each kind
    /// that the target allows.
    pub fn first(self) -> Budget {
        self.capped(1)
    }

    /// The budget after `budget` in a search that runs until a deadline, and so may exceed the target. It has
    /// one more event of the kind whose count minus the target's count is smallest. `None` if no count can
    /// rise.
    pub fn after(self, budget: Budget) -> Option<Budget> {
        let mut numbers: Vec<u8> = budget.numbers().collect();
        let open = numbers
            .iter_mut()
            .zip(self.target.numbers())
            .filter(|(now, _)| (1..MOST).contains(*now));
        *open.min_by_key(|(now, target)| i16::from(**now) - i16::from(*target))?.0 += 1;
        Some(Budget::of_numbers(&numbers))
    }

    /// The budgets of a search that ends at the target, smallest first.
    pub fn up_to_target(self) -> Vec<Budget> {
        let numbers: Vec<u8> = self.target.numbers().collect();
        let count = numbers
            .iter()
            .fold(1, |count: u32, number| count.saturating_mul(u32::from(*number) + 1));
        if count > LEVELS_MAX {
            return (1..=self.target.numbers().max().unwrap_or(0))
                .map(|cap| self.capped(cap))
                .collect();
        }
        let mut levels: Vec<Budget> = Vec::new();
        // Enumerate the budgets as mixed-radix numbers whose lowest digit is the last kind of event. So among
        // budgets with equal totals, the first kind rises last.
        for mut rest in 0..count {
            let mut digits = numbers.clone();
            for digit in digits.iter_mut().rev() {
                let base = u32::from(*digit) + 1;
                (*digit, rest) = ((rest % base) as u8, rest / base);
            }
            let level = Budget::of_numbers(&digits);
            levels.insert(levels.partition_point(|other| total(*other) <= total(level)), level);
        }
        levels
    }

    /// True if every run within `small` is a run within `large`.
    pub fn covers(large: Budget, small: Budget) -> bool {
        large.numbers().zip(small.numbers()).all(|(large, small)| small <= large)
    }

    fn capped(self, cap: u8) -> Budget {
        Budget::of_numbers(&self.target.numbers().map(|it| it.min(cap)).collect::<Vec<_>>())
    }
}

fn total(budget: Budget) -> u32 {
    budget.numbers().map(u32::from).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_small_target_is_reached_without_searching_a_covered_budget() {
        let all =
            || (0..64).map(|digits| Budget::of_numbers(&[digits % 4, digits / 4 % 4, digits / 16]));
        for target in all() {
            let ladder = Ladder::new(target);
            let bounded = ladder.up_to_target();
            assert_eq!(bounded.last(), Some(&target));
            let covered = Vec::from_iter(all().filter(|budget| Ladder::covers(target, *budget)));
            assert!(
                covered.len() > LEVELS_MAX as usize
                    || covered.iter().all(|it| bounded.contains(it))
            );
            let unbounded = std::iter::successors(Some(ladder.first()), |it| ladder.after(*it));
            for levels in [bounded, unbounded.take(20).collect()] {
                assert!(levels.contains(&target), "{target}");
                for (index, level) in levels.iter().enumerate() {
                    assert!(
                        !levels[..index].iter().any(|it| Ladder::covers(*it, *level)),
                        "{target}"
                    );
                }
            }
        }
    }
}
