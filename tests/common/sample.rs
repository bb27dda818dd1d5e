//! Fewer cases for `cargo xtask test --quick`.

/// A quick run takes one case in so many.
const QUICK_STEP: usize = 10;

/// All of these cases, or in a quick run every tenth.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let is_quick = std::env::var_os("PLAYGROUND_QUICK").is_some();
    cases.into_iter().step_by(if is_quick { QUICK_STEP } else { 1 })
}
