//! Distinguishes an ordinary comment from a line that may be a heading, which switches to another connection.
//!
//! No list covers every wording of a heading. So these tests accept a line as an ordinary comment only where
//! the script's structure makes a heading unlikely; for all others, `attribution` asks the user to clarify.

use super::labels;
use super::split::Note;
use super::transcripts;
use crate::limits::OPERATORS_MAX;

/// Words that say that the connection changes.
const SWITCHING_WORDS: [&str; 9] = [
    "other",
    "another",
    "meanwhile",
    "elsewhere",
    "switch",
    "concurrent",
    "concurrently",
    "parallel",
    "simultaneously",
];
const SWITCHING_PHRASES: [&str; 10] =
    ["back to", "back in", "same time", "另", "同时", "此时", "这时", "回到", "切换", "其他"];

/// Words for a connection.
const CONNECTION_WORDS: [&str; 8] =
    ["session", "connection", "window", "terminal", "console", "thread", "worker", "client"];
const CONNECTION_PHRASES: [&str; 5] = ["会话", "连接", "窗口", "终端", "个事务"];

/// Word stems that say that a statement waits, or ends a wait. "Lock" is not one, since taking a lock need
/// not involve waiting.
const WAITING_STEMS: [&str; 12] = [
    "block",
    "unblock",
    "wait",
    "hang",
    "deadlock",
    "release",
    "locked by",
    "被锁",
    "阻塞",
    "等待",
    "死锁",
    "卡",
];

/// Words that announce the initial rows.
const SETUP_STEMS: [&str; 11] =
    ["setup", "set up", "data", "rows", "seed", "schema", "init", "prepar", "数据", "初始", "准备"];

/// The most words in a connection's name, such as "the second buyer".
const NAME_WORDS_MAX: usize = 3;

fn words(text: &str) -> impl Iterator<Item = String> {
    let all = text.split(|it: char| !it.is_alphanumeric() && it != '_');
    all.filter(|it| !it.is_empty()).map(str::to_lowercase)
}

impl Note {
    /// True for a client's message, or a statement that has been turned into a comment.
    pub fn is_quotation(&self) -> bool {
        let text = self.text.trim_matches(|it: char| it.is_whitespace() || "-#/*".contains(it));
        transcripts::is_report(text) || labels::starts_statement(text) && text.ends_with(';')
    }

    pub fn has_hint(&self) -> bool {
        self.announces_switch() || self.has_any(&CONNECTION_WORDS, &CONNECTION_PHRASES)
    }

    pub fn announces_switch(&self) -> bool {
        self.has_any(&SWITCHING_WORDS, &SWITCHING_PHRASES)
    }

    fn has_any(&self, whole_words: &[&str], stems: &[&str]) -> bool {
        words(&self.text).any(|word| whole_words.contains(&&*word)) || self.has_stem(stems)
    }

    /// True if a word begins with one of these stems, so that "changes" does not match "hang". A Chinese word
    /// can begin anywhere.
    fn has_stem(&self, stems: &[&str]) -> bool {
        let text = self.text.to_lowercase();
        let begins_word = |(at, stem): (usize, &str)| {
            !stem.is_ascii() || !text[..at].ends_with(|it: char| it.is_ascii_alphabetic())
        };
        stems.iter().flat_map(|stem| text.match_indices(stem)).any(begins_word)
    }

    /// True if the note has a name or a keyword of this statement.
    pub fn is_about(&self, sql: &str) -> bool {
        let own = Vec::from_iter(
            words(sql).take(OPERATORS_MAX).filter(|it| !it.starts_with(char::is_numeric)),
        );
        words(&self.text).any(|word| word.len() > 2 && own.iter().any(|it| it.starts_with(&word)))
    }

    /// True if the note is short enough to be a connection's name. Chinese words have about two characters.
    pub fn may_be_name(&self) -> bool {
        let length = |word: String| word.chars().filter(|&it| it >= '一').count().max(2);
        words(&self.text).map(length).sum::<usize>() <= 2 * NAME_WORDS_MAX
    }

    /// True for a note such as "blocked by the other session", which says what happens to its statement.
    pub fn reports_wait(&self) -> bool {
        self.has_stem(&WAITING_STEMS)
    }

    pub fn is_about_locks(&self) -> bool {
        self.reports_wait() || self.has_stem(&["lock", "锁"])
    }

    /// True for a name with a number or a letter, such as "Sesion 1".
    pub fn is_numbered_name(&self) -> bool {
        let is_number = |word: String| word.len() == 1 || word.ends_with(char::is_numeric);
        self.may_be_name() && words(&self.text).last().is_some_and(is_number)
    }

    pub fn announces_setup(&self) -> bool {
        self.has_stem(&SETUP_STEMS)
    }
}

/// True if a statement has this word.
pub(super) fn has_word(sql: &str, word: &str) -> bool {
    sql.split(|it: char| !it.is_alphanumeric() && it != '_').any(|it| it == word)
}
