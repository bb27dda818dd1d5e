//! Converts a verdict into a [`Conclusion`]: holds, violated or inconclusive, with a summary sentence.

use stdx::conclusion::{Conclusion, Findings, IGNORED, LIMIT, NOTHING_CHECKED};
use stdx::wording::counted;

use crate::formats::HistoryFile;
use crate::history::evidence::{NO_RESULT, NO_WRITE};
use crate::model::Model;
use crate::verdict::Verdict;

const CONSISTENCY: &str = "consistency";
const NOT_APPLICABLE: &str = "not-applicable";

impl HistoryFile {
    /// Summarises the verdict on the model or isolation level `name`. A workload with its own invariant
    /// is named instead of the model. A vacuous pass is inconclusive.
    pub fn conclusion(&self, name: &str, verdict: &Verdict) -> Conclusion {
        self.bare_conclusion(name, verdict).omitting(IGNORED, self.omissions())
    }

    /// The same without the file's omissions, for a caller that joins several checks and states them once.
    pub fn bare_conclusion(&self, name: &str, verdict: &Verdict) -> Conclusion {
        let subject = &self.recorded.subject;
        let is_test = subject.invariant.is_some();
        let is_adjective = name.ends_with("able");
        let name = match Model::of_id(name) {
            _ if is_test => format!("the {} test", subject.name),
            Some(model) if !is_adjective && model < Model::StrictSerializable => {
                format!("{name} consistency")
            }
            _ => name.to_owned(),
        };
        let (passes, fails) = match (is_test, is_adjective) {
            (true, _) => ("passes", "fails"),
            (_, true) => ("is", "is not"),
            _ => ("satisfies", "violates"),
        };
        let unknown = |kind, why: &str| {
            Conclusion::inconclusive(
                kind,
                format!("Cannot tell whether the history {passes} {name}: {why}."),
            )
        };
        // Workload invariants detect vacuous passes themselves, so the general test for evidence is
        // skipped for them.
        match (verdict, self.lack.filter(|_| !is_test)) {
            (Verdict::Violated(_), _) => {
                Conclusion::violated(CONSISTENCY, format!("The history {fails} {name}."))
            }
            (Verdict::GaveUp(why), _) => unknown(LIMIT, why),
            (Verdict::NotApplicable(why), _) if is_test || [NO_RESULT, NO_WRITE].contains(why) => {
                unknown(NOTHING_CHECKED, why)
            }
            (Verdict::NotApplicable(why), _) => unknown(NOT_APPLICABLE, why),
            (Verdict::Holds(_), Some(why)) => unknown(NOTHING_CHECKED, why),
            (Verdict::Holds(_), None) => {
                let count = self.recorded.history.records.len() as u64;
                let text =
                    format!("The history of {} {passes} {name}.", counted(count, "operation"));
                Findings::default().evidence(count, text).conclude()
            }
        }
    }
}
