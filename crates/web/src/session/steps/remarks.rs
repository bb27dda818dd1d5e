//! Splits a note's text into *remarks* and joins them again. A remark is the headline, a question, its answer
//! or a callout, as in `n1 leads. @ask: Who is next? @answer: n3. @n2: It is behind.`

use serde::Serialize;

use super::words_at;
use crate::fields::Fields;
use crate::session::annotations::words;
use crate::session::figure::callouts::address;
use crate::session::{Session, SessionError};
use consensus_playground::scenario::{Language, Words};
use consensus_playground::timeline::{Moment, Note};

/// The labels of the headline (empty), the question and the answer, in the order in which they precede
/// callouts.
const LABELS: [&str; 3] = ["", "ask", "answer"];

#[derive(Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Remark {
    /// Empty for the headline; `ask`; `answer`; or the target of a callout, such as `n2` or `n2[3]`.
    pub label: String,
    /// The remark's English and Chinese text. One of the two may be empty.
    pub texts: [String; 2],
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct ListedNote {
    pub index: u64,
    pub remarks: Vec<Remark>,
    /// True if an edit has left out or changed the step for which the note was written.
    pub is_orphan: bool,
}

impl Session {
    /// The notes of the current branch, each split into its remarks.
    pub(crate) fn listed_notes(&self) -> Vec<ListedNote> {
        let listed = |note: &Note| ListedNote {
            index: note.index,
            remarks: remarks_of(&note.words),
            is_orphan: self.edit_marks().is_some_and(|it| it.orphans.contains(note)),
        };
        self.notes_of(self.timeline.cursor().branch).iter().map(listed).collect()
    }

    /// Replaces the note at index `position` among the notes of step `at`, or adds one, and moves it to step
    /// `to`. The form has the parallel lists `label`, `en` and `zh`, with one element per remark.
    pub(crate) fn write_note(
        &mut self,
        at: Moment,
        position: usize,
        to: u64,
        form: Fields<'_>,
    ) -> Result<(), SessionError> {
        let remarks = form.all("label").into_iter().zip(texts_of(form));
        let note = joined(&remarks.collect::<Vec<_>>())?;
        let (notes, to) = (self.notes_of(at.branch), to.min(self.timeline.length(at.branch)));
        let mut here = words_at(&notes, at.index);
        here.resize(here.len().max(position + 1), Words::new());
        here[position] = note;
        if to != at.index {
            let mut there = words_at(&notes, to);
            there.push(here.remove(position));
            self.replace_notes(Moment { index: to, ..at }, there);
        }
        self.replace_notes(at, here);
        Ok(())
    }

    /// Replaces all notes of a step by the whole texts in the lists `en` and `zh`.
    pub(crate) fn restore_notes(
        &mut self,
        at: Moment,
        form: Fields<'_>,
    ) -> Result<(), SessionError> {
        self.replace_notes(at, texts_of(form).map(words).collect::<Result<_, _>>()?);
        Ok(())
    }
}

fn texts_of(form: Fields<'_>) -> impl Iterator<Item = [&str; 2]> {
    form.all("en").into_iter().zip(form.all("zh")).map(|(en, zh)| [en.trim(), zh.trim()])
}

/// Joins labelled remarks into a note's English and Chinese text. A remark that lacks one language uses its
/// text in the other, unless all remarks lack that language.
fn joined(remarks: &[(&str, [&str; 2])]) -> Result<Words, SessionError> {
    let rank = |label: &str| LABELS.iter().position(|it| *it == label).unwrap_or(LABELS.len());
    let [en, zh] = [0, 1].map(|language| {
        let mut whole = String::new();
        if remarks.iter().all(|(_, texts)| texts[language].is_empty()) {
            return whole;
        }
        let in_order = (0..=LABELS.len())
            .flat_map(|wanted| remarks.iter().filter(move |(label, _)| rank(label) == wanted));
        for (label, texts) in in_order {
            let text =
                if texts[language].is_empty() { texts[1 - language] } else { texts[language] };
            if !label.is_empty() && !text.is_empty() {
                whole.extend([" @", label, ": "]);
            }
            whole += text;
        }
        whole
    });
    words([&en, &zh])
}

/// Splits a note into remarks, pairing the English and Chinese texts by their labels.
fn remarks_of(note: &Words) -> Vec<Remark> {
    let mut remarks: Vec<Remark> = Vec::new();
    for (language, whole) in note.iter() {
        let column = usize::from(*language == Language::Zh);
        for (label, text) in split(whole).into_iter().filter(|(_, text)| !text.is_empty()) {
            let is_free = |it: &Remark| it.label == label && it.texts[column].is_empty();
            let position = remarks.iter().position(is_free).unwrap_or_else(|| {
                remarks.push(Remark { label: label.to_owned(), ..Remark::default() });
                remarks.len() - 1
            });
            remarks[position].texts[column] = text.to_owned();
        }
    }
    remarks
}

/// Splits a note's text in one language into the label and text of each remark, the headline first.
fn split(whole: &str) -> Vec<(&str, &str)> {
    let (mut parts, mut end) = (Vec::new(), whole.len());
    for (start, _) in
        whole.rmatch_indices('@').filter(|(at, _)| *at == 0 || whole[..*at].ends_with(' '))
    {
        let part = &whole[start..end];
        let Some((label, text)) = part[1..].split_once([':', '：']) else { continue };
        let is_question = part.starts_with("@ask: ") || part.starts_with("@answer: ");
        if is_question || address(part).is_some() {
            parts.insert(0, (label, text.trim()));
            end = start;
        }
    }
    parts.insert(0, ("", whole[..end].trim()));
    parts
}
