//! The result of any check: holds, violated or inconclusive, with reasons.
//!
//! A checker records what it saw in [`Findings`]. [`Findings::conclude`] is the only way to a [`Conclusion`],
//! so a checker that records nothing is inconclusive. Whatever a check leaves out is a *gap*, which rules
//! out a pass, or an *omission*, which stays with the verdict wherever it is shown.
//!
//! ```
//! use stdx::conclusion::{Findings, Outcome};
//!
//! let mut findings = Findings::default();
//! findings.evidence(0, "No violation in 0 runs.");
//! assert_eq!(findings.conclude().outcome(), Outcome::Inconclusive);
//! findings.evidence(20, "No violation in 20 runs.");
//! assert_eq!(findings.conclude().to_string(), "holds: No violation in 20 runs.");
//! findings.gap("limit", "The time limit was reached.");
//! assert!(!findings.conclude().holds());
//! ```

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::Phrase;

/// The kind of reason for a check without any evidence.
pub const NOTHING_CHECKED: &str = "nothing-checked";
/// The kind of reason for a check that a limit cut short.
pub const LIMIT: &str = "limit";
/// The kind of reason for a check that the user or the system stopped.
pub const INTERRUPTED: &str = "interrupted";
/// The kind of omission for files, rows or columns that a reader did not use.
pub const IGNORED: &str = "ignored";
/// The kind of omission for runs that a declared bound cut off.
pub const BOUND: &str = "bound";
const EVIDENCE: &str = "evidence";
/// The number of omissions that the line of a verdict spells out.
const OMISSIONS_IN_LINE: usize = 4;

/// The verdict of a [`Conclusion`], without its reasons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Outcome {
    /// The check was complete, could have failed, and did not.
    Holds,
    /// The check found a violation.
    Violated,
    /// The check found no violation, but was incomplete or could not have found one.
    Inconclusive,
}

impl Outcome {
    /// `holds`, `violated` or `inconclusive`.
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Holds => "holds",
            Outcome::Violated => "violated",
            Outcome::Inconclusive => "inconclusive",
        }
    }
}

/// One reason for a conclusion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Reason {
    /// A stable word for programs, such as `limit`.
    pub kind: String,
    /// A sentence for people.
    pub text: Phrase,
}

/// The observations of a check.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    checked: u64,
    evidence: Vec<Reason>,
    gaps: Vec<Reason>,
    violations: Vec<Reason>,
    omitted: Vec<Reason>,
}

impl Findings {
    /// Records `count` cases, such as states or reads, that could have failed. Zero cases are no evidence.
    pub fn evidence(&mut self, count: u64, text: impl Into<Phrase>) -> &mut Self {
        if count > 0 {
            self.checked = self.checked.saturating_add(count);
            self.evidence.push(Reason { kind: EVIDENCE.to_owned(), text: text.into() });
        }
        self
    }

    /// Records a part of the check that was not made.
    pub fn gap(&mut self, kind: &str, text: impl Into<Phrase>) -> &mut Self {
        self.gaps.push(Reason { kind: kind.to_owned(), text: text.into() });
        self
    }

    /// Records something that was left out for a stated reason, and that does not change the verdict.
    pub fn omission(&mut self, kind: &str, text: impl Into<Phrase>) -> &mut Self {
        self.omitted.push(Reason { kind: kind.to_owned(), text: text.into() });
        self
    }

    /// Records a violation.
    pub fn violation(&mut self, kind: &str, text: impl Into<Phrase>) -> &mut Self {
        self.violations.push(Reason { kind: kind.to_owned(), text: text.into() });
        self
    }

    /// Records the conclusion of a part of the check. The whole holds only if every part does.
    pub fn include(&mut self, part: &Conclusion) -> &mut Self {
        self.checked = self.checked.saturating_add(part.checked);
        self.reasons_for(part.verdict).extend_from_slice(&part.reasons);
        self.omitted.extend_from_slice(&part.omitted);
        self
    }

    fn reasons_for(&mut self, outcome: Outcome) -> &mut Vec<Reason> {
        match outcome {
            Outcome::Holds => &mut self.evidence,
            Outcome::Violated => &mut self.violations,
            Outcome::Inconclusive => &mut self.gaps,
        }
    }

    /// A violation outweighs a gap, and a gap outweighs any evidence.
    pub fn conclude(&self) -> Conclusion {
        let (verdict, reasons) = if !self.violations.is_empty() {
            (Outcome::Violated, &self.violations)
        } else if !self.gaps.is_empty() {
            (Outcome::Inconclusive, &self.gaps)
        } else if self.checked > 0 && !self.evidence.is_empty() {
            (Outcome::Holds, &self.evidence)
        } else {
            return self.clone().gap(NOTHING_CHECKED, "There was nothing to check.").conclude();
        };
        let summary = reasons[0].text.clone();
        let (reasons, omitted) = (reasons.clone(), self.omitted.clone());
        Conclusion { verdict, summary, checked: self.checked, reasons, omitted }
    }
}

/// A verdict with its reasons. It prints as one line, and serialises as the field `conclusion` of `--json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Serialised")]
#[must_use]
pub struct Conclusion {
    verdict: Outcome,
    summary: Phrase,
    checked: u64,
    reasons: Vec<Reason>,
    omitted: Vec<Reason>,
}

impl Conclusion {
    /// The conclusion from one violation.
    pub fn violated(kind: &str, text: impl Into<Phrase>) -> Self {
        Findings::default().violation(kind, text).conclude()
    }

    /// The conclusion from one gap.
    pub fn inconclusive(kind: &str, text: impl Into<Phrase>) -> Self {
        Findings::default().gap(kind, text).conclude()
    }

    /// The conclusion of a check with these parts; inconclusive if there are none.
    pub fn of_all<'a>(parts: impl IntoIterator<Item = &'a Conclusion>) -> Self {
        parts.into_iter().fold(&mut Findings::default(), Findings::include).conclude()
    }

    /// Replaces the summary, where the first reason does not speak for the others.
    pub fn with_summary(self, summary: impl Into<Phrase>) -> Self {
        Conclusion { summary: summary.into(), ..self }
    }

    /// Adds omissions of one kind, as [`Findings::omission`] does.
    pub fn omitting(mut self, kind: &str, texts: impl IntoIterator<Item: Into<Phrase>>) -> Self {
        self.omitted.extend(
            texts.into_iter().map(|text| Reason { kind: kind.to_owned(), text: text.into() }),
        );
        self
    }

    /// Separates the omissions, for a caller that adds them again with the name of their part.
    pub fn split_omissions(mut self) -> (Self, Vec<Reason>) {
        let omitted = std::mem::take(&mut self.omitted);
        (self, omitted)
    }

    /// The verdict.
    pub fn outcome(&self) -> Outcome {
        self.verdict
    }

    /// True for [`Outcome::Holds`].
    pub fn holds(&self) -> bool {
        self.verdict == Outcome::Holds
    }

    /// True for [`Outcome::Violated`].
    pub fn is_violated(&self) -> bool {
        self.verdict == Outcome::Violated
    }

    /// The main reason, as a sentence.
    pub fn summary(&self) -> &Phrase {
        &self.summary
    }

    /// The evidence, the violations or the gaps, according to the verdict. Never empty.
    pub fn reasons(&self) -> &[Reason] {
        &self.reasons
    }

    /// The input and the runs that the verdict does not cover.
    pub fn omitted(&self) -> &[Reason] {
        &self.omitted
    }

    /// The first line of the summary, followed by the omissions.
    pub fn statement(&self) -> String {
        let mut line = self.summary.as_str().lines().next().unwrap_or_default().to_owned();
        for omission in self.omitted.iter().take(OMISSIONS_IN_LINE) {
            line = format!("{line} {}", omission.text);
        }
        match self.omitted.len().saturating_sub(OMISSIONS_IN_LINE) {
            0 => line,
            more => format!("{line} Further omissions: {more} (--json lists them)."),
        }
    }
}

impl fmt::Display for Conclusion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.verdict.word(), self.statement())
    }
}

/// A conclusion from another process. It is concluded again, so that it too needs evidence to hold.
#[derive(Deserialize)]
struct Serialised {
    verdict: Outcome,
    summary: Phrase,
    checked: u64,
    reasons: Vec<Reason>,
    #[serde(default)]
    omitted: Vec<Reason>,
}

impl From<Serialised> for Conclusion {
    fn from(Serialised { verdict, summary, checked, reasons, omitted }: Serialised) -> Self {
        let mut findings = Findings { checked, omitted, ..Findings::default() };
        *findings.reasons_for(verdict) = reasons;
        let conclusion = findings.conclude();
        if conclusion.verdict == verdict { conclusion.with_summary(summary) } else { conclusion }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_part_decides_in_any_order() {
        let ranked = [
            Findings::default().evidence(1, "A state.").conclude(),
            Conclusion::inconclusive(LIMIT, "A limit."),
            Conclusion::violated("invariant", "Two leaders."),
        ];
        for (one, other) in (0..3).flat_map(|one| (0..3).map(move |other| (one, other))) {
            let whole = Conclusion::of_all([&ranked[one], &ranked[other]]);
            assert_eq!(whole.to_string(), ranked[one.max(other)].to_string());
        }
    }

    #[test]
    fn an_omission_stays_with_every_verdict() {
        let part =
            Findings::default().evidence(1, "Fine.").omission(IGNORED, "No row 2.").conclude();
        assert_eq!(part.to_string(), "holds: Fine. No row 2.");
        let whole = Conclusion::of_all([&part, &Conclusion::violated("invariant", "Wrong.")]);
        assert_eq!(
            whole.with_summary("One failure.").to_string(),
            "violated: One failure. No row 2."
        );
        let empty = Findings::default().omission(IGNORED, "No row 2.").conclude();
        assert_eq!(empty.to_string(), "inconclusive: There was nothing to check. No row 2.");
        let many = Conclusion::of_all([&part; 6]);
        assert!(many.to_string().ends_with("No row 2. Further omissions: 2 (--json lists them)."));
        assert_eq!(many.omitted().len(), 6);
    }

    #[test]
    fn nothing_holds_without_evidence() {
        let reasons = vec![Reason { kind: EVIDENCE.to_owned(), text: "Fine.".into() }];
        let (summary, omitted) = (String::new(), Vec::new());
        let claimed = Serialised {
            verdict: Outcome::Holds,
            summary: summary.into(),
            checked: 0,
            reasons,
            omitted,
        };
        let zero = Findings::default().evidence(0, "Fine.").conclude();
        for conclusion in [Conclusion::of_all([]), zero, claimed.into()] {
            assert_eq!(conclusion.to_string(), "inconclusive: There was nothing to check.");
        }
    }
}
