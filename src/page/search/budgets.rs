//! Iterative deepening of a budget. Small budgets are searched first and quickly, so a counterexample has few
//! needless events; and a budget that was searched to its end covers all smaller ones.

use crate::explore::Budget;

/// With more combinations than this, all kinds of event rise together.
const LEVELS_MAX: u32 = 24;

/// The budgets to search up to `most`, smallest first.
pub(super) fn levels(most: Budget) -> Vec<Budget> {
    let numbers: Vec<u8> = most.numbers().collect();
    let count =
        numbers.iter().fold(1, |count: u32, number| count.saturating_mul(u32::from(*number) + 1));
    if count > LEVELS_MAX {
        let capped =
            |cap: u8| Budget::of_numbers(&most.numbers().map(|it| it.min(cap)).collect::<Vec<_>>());
        return (1..=most.numbers().max().unwrap_or(0)).map(capped).collect();
    }
    let mut levels: Vec<Budget> = Vec::new();
    // Combinations are counted with the last kind as the lowest digit: of equal totals, the first kind rises
    // last.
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

fn total(budget: Budget) -> u32 {
    budget.numbers().map(u32::from).sum()
}

/// True if every run within `small` is a run within `large`.
pub(super) fn covers(large: Budget, small: Budget) -> bool {
    large.numbers().zip(small.numbers()).all(|(large, small)| small <= large)
}
