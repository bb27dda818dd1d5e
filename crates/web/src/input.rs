//! Decides how the page opens a dropped file, and repairs URLs that other programs have altered.

use files::Kind;
use stdx::Phrase;

use consensus_playground::input::target::{Target, comparison_address};
use consensus_playground::scenario::link::address::Address;

/// Classifies a dropped file by its name and first bytes. A table with unknown columns counts as a history,
/// because the history page lets the user map the columns.
pub(crate) fn kind(name: &str, head: &[u8]) -> Kind {
    match files::classify(name, head) {
        Kind::Unknown if tables::is_table_name(name) => Kind::ForeignHistory,
        kind => kind,
    }
}

/// The name by which the page knows a kind of file. Kinds that the page treats alike share a name.
pub fn word(kind: Kind) -> &'static str {
    match kind {
        Kind::Scenario => "scenario",
        Kind::Source => "source",
        Kind::Sql => "script",
        Kind::Task => "task",
        Kind::Module => "module",
        Kind::History | Kind::ForeignHistory => "history",
        Kind::Recording | Kind::ForeignRecording => "recording",
        Kind::Link | Kind::Export | Kind::Replay => "run",
        Kind::Chapter => "chapter",
        Kind::Document => "document",
        Kind::Report => "report",
        Kind::Picture => "picture",
        _ => "unknown",
    }
}

pub fn repaired(address: &str) -> String {
    query_and_fragment(&Address::parse(address))
}

pub(super) fn query_and_fragment(address: &Address) -> String {
    let sign = if address.fragment.is_empty() { "" } else { "#" };
    format!("{}{sign}{}", address.query(&|_| true), address.fragment)
}

/// How to open the run in a file: a method (`link`, `text`, `query`, `page` or `draft`) and its argument.
/// `None` for a document without exactly one link. A `page` is always relative to this website, whichever
/// host the link names.
pub fn route(kind: Kind, mut text: &str) -> Result<Option<(&'static str, String)>, Phrase> {
    // The SQL may contain errors, so return an empty SQL scenario. The page opens the file as its draft.
    if kind == Kind::Sql {
        return Ok(Some((
            "draft",
            format!("protocol {}\npace manual\n", consensus_playground::protocols::sql::ID),
        )));
    }
    if kind == Kind::Document {
        let is_link = |word: &&str| {
            word.contains("://") && files::classify("", word.as_bytes()) == Kind::Link
        };
        let mut links = text.split([' ', '\t', '\r', '\n', '"', '<', '>']).filter(is_link);
        let (Some(only), None) = (links.next(), links.next()) else { return Ok(None) };
        text = only;
    }
    let (target, address) = Target::in_file(kind, text)?;
    let shown =
        address.query(&|name| ["at", "step", "view", "why"].contains(&name)).replace('?', "&");
    Ok(Some(match target {
        Target::Packed(_) if address.get("with").is_some() => {
            ("page", format!("compare.html{}", query_and_fragment(&address)))
        }
        Target::Packed(link) => ("link", link),
        Target::Text(text) => ("text", text),
        Target::BuiltIn(id) => ("query", format!("?scenario={id}{shown}")),
        Target::Lesson(id) => ("query", format!("?lesson={id}{shown}")),
        Target::Setup(query) => ("query", query),
        Target::Script(script) => ("page", format!("consistency.html#{script}")),
        Target::Comparison(name) => ("page", comparison_address(&name)),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_with_unknown_columns_is_a_history() {
        assert_eq!(
            ["a.CSV", "a.txt"].map(|name| word(kind(name, b"a,b,c\n"))),
            ["history", "unknown"]
        );
    }

    #[test]
    fn a_repair_keeps_free_text_and_invalid_values() {
        assert_eq!(repaired("?scenario=a/b&amp;at=20).?utm_source=x#_=_"), "?scenario=a/b&at=20");
        for kept in [
            "?scenario=protocol%20raft%0Anote%20Why%3F",
            "?scenario=a/b&at=-1",
            "?protocol=raft&loss=5%25",
        ] {
            assert_eq!(repaired(kept), kept);
        }
    }

    #[test]
    fn a_link_in_a_file_opens_on_this_site() {
        for (text, kind_word, way, value) in [
            ("https://a.org/embed/?scenario=a/b&at=2&loop", "run", "query", "?scenario=a/b&at=2"),
            ("https://a.org/consistency.html#s1.end", "run", "page", "consistency.html#s1.end"),
            ("See https://a.org/?lesson=copies.", "document", "query", "?lesson=copies"),
        ] {
            let kind = files::classify("", text.as_bytes());
            assert_eq!(
                (word(kind), route(kind, text)),
                (kind_word, Ok(Some((way, value.to_owned()))))
            );
        }
    }
}
