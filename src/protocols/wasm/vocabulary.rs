//! The words of a module's author, which a page must not translate.
//!
//! A compiled module cannot be read for its strings, so the views note the words that they show. No run
//! depends on these notes.

use std::sync::{Mutex, PoisonError};

use guest::{Descriptor, View};

/// The maximum number of words noted. It bounds the memory and time used by a module that keeps producing new
/// texts.
const WORDS_MAX: usize = 2_000;
const WORD_BYTES_MAX: usize = 120;

/// Words in the order of their first appearance.
#[derive(Default)]
pub(crate) struct Vocabulary(Mutex<Vec<String>>);

impl Vocabulary {
    pub fn of(descriptor: &Descriptor) -> Self {
        let Descriptor { epoch, messages, timers, commands, rules, settings, .. } = descriptor;
        let names = (messages.iter().flat_map(|kind| kind.fields.iter().chain([&kind.name])))
            .chain(timers.iter().chain(commands).map(|(name, _)| name))
            .chain(rules.iter().map(|rule| &rule.name))
            .chain(settings.iter().map(|setting| &setting.name))
            .chain([epoch]);
        let vocabulary = Vocabulary::default();
        for name in names {
            vocabulary.note(name);
            vocabulary.note(&name.replace(['_', '-'], " "));
        }
        vocabulary
    }

    pub fn note_view(&self, view: &View, entries_shown: usize) {
        self.note(&view.role);
        for (name, value) in view.fields.iter().chain(&view.data) {
            self.note(name);
            self.note_value(value);
        }
        let newest_first = view.log.iter().flat_map(|log| log.entries.iter().rev());
        newest_first.take(entries_shown).for_each(|(_, text)| self.note_value(text));
    }

    /// Notes a displayed value, unless it has two or more digits, because a counter would fill the list.
    /// Values with one digit are noted, because the translation tables have some of them, such as “phase 1”.
    pub fn note_value(&self, value: &str) {
        if value.bytes().filter(u8::is_ascii_digit).count() <= 1 {
            self.note(value);
        }
    }

    /// Notes a name or a template.
    pub fn note(&self, word: &str) {
        if word.len() > WORD_BYTES_MAX {
            return;
        }
        let mut words = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if words.len() < WORDS_MAX && words.iter().all(|known| known != word) {
            words.push(word.to_owned());
        }
    }

    pub fn without_first(&self, count: usize) -> Vec<String> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).iter().skip(count).cloned().collect()
    }
}
