//! The conclusion of a run, from the events of its verdict. So a run and its recording have the same one.

use stdx::Phrase;
use stdx::conclusion::{Conclusion, Findings, IGNORED, INTERRUPTED, LIMIT, NOTHING_CHECKED};
use stdx::wording::counted;

use crate::trace::{Event, Kind, NOTE, Trace};

/// The conclusion that these events state; inconclusive if they have no verdict.
pub fn conclude(events: &[Event]) -> Conclusion {
    let mut findings = Findings::default();
    for event in events.iter().filter(|event| is_reason(event)) {
        let phrase = event.phrase.as_deref();
        let kind = match phrase.map_or("recorded", |phrase| &phrase.key) {
            "stopped" | "cut-off" => INTERRUPTED,
            key if key.ends_with("-limit") => LIMIT,
            key => key,
        };
        let count = phrase.and_then(|phrase| phrase.values.get("count")?.parse().ok());
        match event.result() {
            Some(true) => findings.evidence(count.unwrap_or(1), full_sentence(event)),
            Some(false) => findings.violation(kind, full_sentence(event)),
            None => findings.gap(kind, full_sentence(event)),
        };
    }
    findings.conclude()
}

impl Trace {
    /// The conclusion of the recorded run, with the input that its reader did not use.
    pub fn conclusion(&self) -> Conclusion {
        let omitted = self.events.iter().filter(|event| event.is_omission()).map(full_sentence);
        let unknown = self.events.iter().filter(|event| event.kind == Kind::Other).count();
        let unknown = (unknown > 0)
            .then(|| format!("Skipped {} of an unknown kind.", counted(unknown, "event")).into());
        self.stated_conclusion().omitting(IGNORED, omitted.chain(unknown))
    }

    fn stated_conclusion(&self) -> Conclusion {
        if self.events.iter().any(is_reason) {
            conclude(&self.events)
        } else if self.header.source.is_empty() && !self.header.workload.is_empty() {
            let text = "The recording ends before its verdict, so nothing was checked.";
            Conclusion::inconclusive(INTERRUPTED, text)
        } else {
            let text = "This log has no known properties, so nothing was checked.";
            Conclusion::inconclusive(NOTHING_CHECKED, text)
        }
    }
}

fn is_reason(event: &Event) -> bool {
    event.kind == Kind::Verdict && event.why.as_deref() != Some(NOTE)
}

/// The text with a full stop, and with a capital unless it starts with a name or a value.
fn full_sentence(event: &Event) -> Phrase {
    let mut text = event.text.clone().unwrap_or_default();
    let word = text.split([' ', ':']).next().unwrap_or_default();
    let mut values = event.phrase.iter().flat_map(|phrase| phrase.values.values());
    if word.bytes().all(|byte| byte.is_ascii_lowercase())
        && !values.any(|value| value.split([' ', ',']).next() == Some(word))
        && let Some(first) = text.get_mut(..1)
    {
        first.make_ascii_uppercase();
    }
    if !text.ends_with(['.', '?', '!']) {
        text.push('.');
    }
    text.into()
}
