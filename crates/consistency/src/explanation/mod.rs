//! Explains a violation: finds a few operations that prove it, and describes them in a sentence.

pub(crate) mod immediate;
pub(crate) mod minimise;
mod sentences;
