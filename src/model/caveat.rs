//! What a checker says beside its verdict: what it did not check, and what the verdict assumes.

use serde::Serialize;
use stdx::Phrase;
use stdx::conclusion::{BOUND, Findings};

/// The kind of caveat for rules that are off, in runs that do not show what they are for.
pub(crate) const UNTESTED_RULES: &str = "rules";

/// One limit of a verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Caveat {
    /// A stable word for programs; `docs/search-reference.md` lists them.
    pub kind: &'static str,
    /// A sentence.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// True if something declared was not checked, so that finding nothing is no pass.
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

    /// True if the line of the verdict states this note.
    pub fn is_omission(&self) -> bool {
        self.kind == BOUND
    }

    /// A limit within which the verdict stands.
    pub(crate) fn note(kind: &'static str, text: Phrase) -> Self {
        Caveat { kind, text, inconclusive: false }
    }

    /// A reason why there is no verdict.
    pub(crate) fn gap(kind: &'static str, text: Phrase) -> Self {
        Caveat { kind, text, inconclusive: true }
    }
}
