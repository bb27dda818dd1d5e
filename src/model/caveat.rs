//! What a checker says beside its verdict: what it did not check, and what the verdict assumes.

use serde::Serialize;
use stdx::Phrase;
use stdx::conclusion::{BOUND, Findings};

/// The kind of caveat for protocol rules that are turned off, if the checked runs never tested the situation
/// that those rules guard against.
pub(crate) const UNTESTED_RULES: &str = "rules";

/// A limitation of a verdict: something that was not checked, or an assumption.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Caveat {
    /// A stable, machine-readable identifier; `docs/search-reference.md` lists them.
    pub kind: &'static str,
    /// The explanation for the user.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// True if something declared was not checked, so that finding no violation does not count as a pass.
    pub inconclusive: bool,
}

impl Caveat {
    /// Records the inconclusive caveats as gaps, and the bounds that cut off runs as omissions.
    pub(crate) fn record_all(caveats: &[Caveat], findings: &mut Findings) {
        for caveat in caveats {
            if caveat.inconclusive {
                findings.gap(caveat.kind, &caveat.text);
            } else if caveat.is_omission() {
                findings.omission(BOUND, &caveat.text);
            }
        }
    }

    /// True if this caveat reports a bound that cut off runs, which the verdict's summary line mentions.
    pub fn is_omission(&self) -> bool {
        self.kind == BOUND
    }

    /// Makes a caveat that limits the scope of the verdict, but leaves it valid.
    pub(crate) fn note(kind: &'static str, text: Phrase) -> Self {
        Caveat { kind, text, inconclusive: false }
    }

    /// Makes a caveat that renders the verdict inconclusive.
    pub(crate) fn gap(kind: &'static str, text: Phrase) -> Self {
        Caveat { kind, text, inconclusive: true }
    }
}
