//! A user's names for the fields and the words that a reader knows.

use stdx::{Phrase, phrase};

use crate::table::title;
use crate::time::DateOrder;

/// The pseudo-field of `ignore=NAME`, which leaves a column out.
pub const IGNORE: &str = "ignore";
/// The wildcard for all columns or words that the reader does not know.
const OTHERS: &str = "*";

/// Pairs of a reader's name and the user's name for the same thing. Letter case does not count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mapping {
    columns: Vec<(String, String)>,
    words: Vec<(String, String)>,
    /// The order of day, month and year, if the user has stated it.
    pub date_order: Option<DateOrder>,
}

impl Mapping {
    /// Adds pairs such as `call=start,return=end`.
    ///
    /// # Errors
    /// The text is no such list.
    pub fn add_columns(&mut self, pairs: &str) -> Result<(), Phrase> {
        add(&mut self.columns, pairs, "call=start")
    }

    /// Adds pairs such as `write=put,aborted=failed`.
    ///
    /// # Errors
    /// The text is no such list.
    pub fn add_words(&mut self, pairs: &str) -> Result<(), Phrase> {
        add(&mut self.words, pairs, "write=put")
    }

    /// True if nothing is mapped.
    pub fn is_empty(&self) -> bool {
        self.columns.is_empty() && self.words.is_empty() && self.date_order.is_none()
    }

    /// The fields that are mapped, each with its column. Columns to be ignored are not among them.
    pub fn columns(&self) -> impl Iterator<Item = (&str, &str)> {
        pairs(&self.columns).filter(|(field, _)| *field != IGNORE)
    }

    /// The reader's words that are mapped, each with the user's word.
    pub fn words(&self) -> impl Iterator<Item = (&str, &str)> {
        pairs(&self.words)
    }

    /// True if the user ignores a column. `is_known` says that the reader has a use for it.
    pub fn ignores(&self, column: &str, is_known: bool) -> bool {
        pairs(&self.columns).any(|(field, name)| {
            field == IGNORE && (name.eq_ignore_ascii_case(column) || name == OTHERS && !is_known)
        })
    }

    /// The one of the `known` words that a user's word stands for.
    pub fn meaning(&self, word: &str, known: &[&'static str]) -> Option<&'static str> {
        let word = word.trim_matches([' ', '"', ':']);
        let own = |word: &str| known.iter().copied().find(|it| it.eq_ignore_ascii_case(word));
        let mapped = |word: &str| {
            let mut alike = self.words().filter(|(_, theirs)| theirs.eq_ignore_ascii_case(word));
            alike.find_map(|(ours, _)| own(ours))
        };
        mapped(word).or_else(|| own(word)).or_else(|| mapped(OTHERS))
    }
}

fn pairs(all: &[(String, String)]) -> impl Iterator<Item = (&str, &str)> {
    all.iter().map(|(ours, theirs)| (&**ours, &**theirs))
}

fn add(all: &mut Vec<(String, String)>, text: &str, example: &str) -> Result<(), Phrase> {
    let mut added: Vec<(&str, String)> = Vec::new();
    for piece in text.split(',') {
        match (piece.split_once('='), added.last_mut()) {
            (Some((ours, theirs)), _) => added.push((ours, theirs.to_owned())),
            // The title of a column may have commas.
            (None, Some((_, theirs))) => theirs.extend([",", piece]),
            (None, None) => {
                return Err(phrase!("expected a pair such as `{0}`, found “{1}”", example, text));
            }
        }
    }
    all.extend(added.iter().map(|(ours, theirs)| (title(ours), title(theirs))));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mapping_is_read_and_applied() {
        let mut mapping = Mapping::default();
        mapping.add_columns("call=Start,name=Last, first,ignore=*").unwrap();
        mapping.add_words("ok=200,aborted=OK,open=*").unwrap();
        assert_eq!(Vec::from_iter(mapping.columns()), [("call", "start"), ("name", "last, first")]);
        assert!(mapping.ignores("host", false) && !mapping.ignores("key", true));
        let known = ["ok", "aborted", "unknown", "open"];
        let meanings = ["200", "ok", "UNKNOWN", "503"].map(|word| mapping.meaning(word, &known));
        assert_eq!(meanings, ["ok", "aborted", "unknown", "open"].map(Some));
        assert_eq!(mapping.meaning("200", &["read"]), None);
        assert!(mapping.add_columns("start").unwrap_err().as_str().contains("`call=start`"));
    }
}
