//! Repeated cases in the two tiers of tests (docs/building.md).

/// The short tier takes one case in so many. A prime, so that a sample of seeds has odd and even ones: a
/// sweep loses disks and skews clocks only with even seeds.
const STEP: usize = 11;

/// True under `cargo xtask test --all`.
pub fn is_all() -> bool {
    std::env::var_os("PLAYGROUND_ALL").is_some_and(|value| value == "1")
}

/// All of these cases, or in the short tier a sample that starts with the first.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if is_all() { 1 } else { STEP })
}
