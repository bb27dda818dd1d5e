//! Finds and ranks *jumps*: the steps at which the fraction of failing random continuations rises
//! significantly.
//!
//! The chance of a failure is a product with a factor for each step, so a rise is ranked by its factor. The
//! same bad luck adds few percentage points early in a run, and many at its end.

use stdx::compact_sort;

use super::report::Share;

/// A rise in the chance of failure is reported if it is at least `POINTS_MIN` percentage points and its
/// squared z-score is at least `Z_SQUARED_MIN`. About one step in 4,000 passes the z-test by chance.
const POINTS_MIN: u32 = 5;
const Z_SQUARED_MIN: u128 = 12;

/// The counts of failing random continuations at two consecutive sampled steps.
#[derive(Clone, Copy)]
pub(super) struct Rise {
    pub before: Share,
    pub after: Share,
}

impl Rise {
    pub fn points(self) -> u32 {
        self.after.percent().saturating_sub(self.before.percent())
    }

    /// True if the rise exceeds the sampling error, by a two-proportion z-test.
    fn is_significant(self) -> bool {
        let Rise { before, after } = self;
        let [a, m, b, n] =
            [before.failed, before.futures, after.failed, after.futures].map(u128::from);
        let difference = (b * m).saturating_sub(a * n);
        difference > 0
            && difference * difference * (m + n)
                >= Z_SQUARED_MIN * m * n * (a + b) * (m + n - a - b)
    }

    pub fn is_jump(self) -> bool {
        self.points() >= POINTS_MIN && self.is_significant()
    }

    /// True if this rise spans one step and is large enough, but needs more samples to be significant.
    pub fn is_undecided(self) -> bool {
        self.before.step + 1 == self.after.step
            && self.points() >= POINTS_MIN
            && !self.is_significant()
    }

    /// A conservative estimate of the ratio of the failure rates after and before, in per cent. Each count is
    /// first moved two standard errors towards the other.
    fn factor(self) -> u64 {
        let [before, after] = [self.before, self.after].map(|it| 100 * u64::from(it.failed));
        let error = |hundredths: u64| 2 * (100 * hundredths).isqrt();
        let (low, high) = (after.saturating_sub(error(after)), before + error(before) + 200);
        100 * low * u64::from(self.before.futures) / (high * u64::from(self.after.futures))
    }
}

/// The significant, lasting rises in the chance of failure, in step order. `fault` is the step of the
/// suspected fault, at which a small rise counts too.
pub(super) fn jumps(curve: &[Share], fault: u32) -> Vec<Rise> {
    let jump = |index: usize| {
        let (earlier, later) = curve.split_at(index);
        let mut rise = Rise { before: earlier[index - 1], after: later[0] };
        // If nothing fails before the suspected fault, pool all earlier samples for the significance test.
        let is_onset = rise.after.step == fault && earlier.iter().all(|it| it.failed == 0);
        if is_onset {
            rise.before.futures = earlier.iter().map(|it| it.futures).sum();
        }
        // Ignore a rise if the chance of failure later falls back by three quarters of it or more.
        let lasts =
            |it: &Share| 4 * it.percent() > 3 * rise.before.percent() + rise.after.percent();
        (rise.before.step + 1 == rise.after.step
            && (rise.is_jump() || is_onset && rise.is_significant())
            && later.iter().all(lasts))
        .then_some(rise)
    };
    (1..curve.len()).filter_map(jump).collect()
}

/// Sorts jumps, the most important first. The step of the violation, `symptom`, explains nothing and comes
/// last. `is_inflated` marks steps that random continuations seldom take, such as requests. Their factors
/// would always be the largest, so they are ranked by percentage points, mapped to factors from 1 to 2.
pub(super) fn rank(jumps: &mut Vec<Rise>, symptom: u32, is_inflated: &dyn Fn(u32) -> bool) {
    compact_sort::by_number(jumps, |rise| match rise.after.step {
        step if step == symptom => u64::MAX,
        step if is_inflated(step) => !u64::from(100 + rise.points()),
        _ => !(1 + rise.factor()),
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    fn curve(failed: &[u32], futures: u32) -> Vec<Share> {
        (0..).zip(failed).map(|(step, &failed)| Share { step, futures, failed }).collect()
    }

    fn ranked(failed: &[u32], fault: u32, request: u32) -> Vec<u32> {
        let mut all = jumps(&curve(failed, 400), fault);
        rank(&mut all, failed.len() as u32 - 1, &|step| step == request);
        all.iter().map(|rise| rise.after.step).collect()
    }

    #[test]
    fn noise_and_falls_are_no_jumps() {
        let count = |failed: [u32; 2], futures| jumps(&curve(&failed, futures), 0).len();
        assert_eq!([count([0, 32], 400), count([0, 8], 8)], [1, 1]);
        assert_eq!([count([185, 215], 400), count([0, 3], 4), count([400, 0], 400)], [0, 0, 0]);
    }

    #[test]
    fn an_early_eighth_outranks_late_halves() {
        assert_eq!(ranked(&[6, 50, 100, 200, 400, 400], 0, 0)[0], 1);
        assert_eq!(ranked(&[20, 80, 400], 0, 0), [1, 2]);
        assert_eq!(ranked(&[0, 32, 104, 300, 400, 400], 0, 1)[0], 3);
    }

    #[test]
    fn a_small_rise_counts_only_at_a_fault_without_which_nothing_fails() {
        let failed = [0, 0, 0, 0, 10, 20, 100, 400];
        assert_eq!((ranked(&failed, 4, 0), ranked(&failed, 0, 0)), (vec![4, 6, 7], vec![6, 7]));
    }

    #[test]
    fn rounding_hides_no_future() {
        let shares = curve(&[0, 1, 102, 399, 400], 400).into_iter().map(Share::percent);
        assert_eq!(Vec::from_iter(shares), [0, 1, 26, 99, 100]);
    }
}
