//! Recognises the text around pasted statements: connection labels and client prompts.
//!
//! Each function takes the rest of a line, and measures lengths in characters.

/// The words that may come before a connection's number or letter. A longer word precedes its prefixes.
const KINDS: [&str; 21] = [
    "transaction",
    "connection",
    "terminal",
    "session",
    "console",
    "process",
    "client",
    "thread",
    "window",
    "conn",
    "txn",
    "trx",
    "tx",
    "客户端",
    "事务",
    "会话",
    "连接",
    "窗口",
    "终端",
    "t",
    "s",
];

/// The words that may come before a label in a comment.
const LEADS: [&str; 10] =
    ["now ", "then ", "switch ", "back ", "in ", "on ", "to ", "the ", "回到", "在"];

/// The words that may follow a label in a comment.
const TAILS: [&str; 4] = ["again", "continues", "continued", "继续"];

/// The words that may stand between a label and a colon, to announce that connection's statements.
const CAPTIONS: [&str; 8] =
    ["does", "runs", "executes", "commits", "commits first", "commits next", "执行", "提交"];

/// The remarks that may stand in parentheses after a statement.
const ASIDES: [&str; 8] =
    ["block", "blocks", "blocked", "waits", "waiting", "hangs", "阻塞", "等待"];

const ORDINALS: [&str; 4] = ["first ", "second ", "third ", "fourth "];

/// The first words of statements, also of some that are refused.
const VERBS: [&str; 24] = [
    "abort",
    "alter",
    "begin",
    "call",
    "commit",
    "create",
    "delete",
    "drop",
    "end",
    "if",
    "insert",
    "lock",
    "release",
    "replace",
    "rollback",
    "savepoint",
    "select",
    "set",
    "show",
    "start",
    "truncate",
    "update",
    "use",
    "with",
];

/// A connection that a comment names.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mention {
    pub name: String,
    /// True if the comment is a label, such as "T2" or "T2 runs:". False for a remark, such as "T2 waits".
    pub is_alone: bool,
    /// The name as the comment has it.
    pub written: String,
    /// The text after the name.
    pub rest: String,
}

impl Mention {
    /// True for `T1` or `s2`, which can also denote a point in time or a table.
    pub fn is_abbreviated(&self) -> bool {
        self.written.get(1..).is_some_and(|it| it.starts_with(char::is_numeric))
    }
}

/// The connection name that precedes a statement on its line, as in `T1:`.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Prefix {
    pub name: String,
    /// True for `T1` or `Session A`, which can only be a connection. False for `alice` or `Hibernate`.
    pub is_numbered: bool,
}

pub(super) fn first_word(text: &str) -> String {
    let letters =
        text.trim_start().chars().take_while(|it| it.is_ascii_alphanumeric() || *it == '_');
    letters.collect::<String>().to_ascii_lowercase()
}

pub(super) fn starts_statement(text: &str) -> bool {
    VERBS.contains(&first_word(text).as_str())
}

/// Reads `T1`, `Session A` or `事务 2` as `T1`, `A` and `T2`, and returns the rest.
fn numbered(text: &str) -> Option<(String, &str)> {
    KINDS.iter().find_map(|kind| {
        let rest =
            text.get(kind.len()..).filter(|_| text[..kind.len()].eq_ignore_ascii_case(kind))?;
        let is_abbreviated = kind.len() == 1;
        let id = if is_abbreviated { rest } else { rest.trim_start_matches([' ', '_', '#', '-']) };
        let length = id.bytes().take_while(u8::is_ascii_alphanumeric).count();
        let name = match id[..length].trim_start_matches(['T', 't']) {
            digits if digits.parse::<u16>().is_ok() => format!("T{digits}"),
            // The test for `s` keeps the word "sessions" from being read as session S.
            _ if length == 1 && !is_abbreviated && (id != rest || !id.starts_with('s')) => {
                id[..1].to_ascii_uppercase()
            }
            "" if length == 0 => {
                let (position, numeral) =
                    ["一", "二", "三", "四"].iter().enumerate().find(|it| id.starts_with(it.1))?;
                return Some((format!("T{}", position + 1), &id[numeral.len()..]));
            }
            _ => return None,
        };
        Some((name, &id[length..]))
    })
}

/// The connection with which a comment begins.
pub(super) fn mention(comment: &str) -> Option<Mention> {
    let mut text = comment.trim_start_matches(|it: char| !it.is_alphanumeric());
    // Skips "Step 3:".
    if first_word(text) == "step" {
        text = text["step".len()..].trim_start_matches(|it: char| !it.is_alphabetic());
    }
    for lead in LEADS {
        if text.get(..lead.len()).is_some_and(|start| start.eq_ignore_ascii_case(lead)) {
            text = &text[lead.len()..];
        }
    }
    let lower = text.to_ascii_lowercase();
    let (name, rest) = numbered(&lower).or_else(|| counted(&lower))?;
    let written = text[..text.len() - rest.len()].to_owned();
    let rest = TAILS.iter().fold(rest.trim_start(), |rest, tail| rest.trim_start_matches(tail));
    let is_caption =
        rest.trim_end().strip_suffix(':').is_some_and(|it| CAPTIONS.contains(&it.trim()));
    let is_alone = is_caption || !rest.trim_start().starts_with(char::is_alphanumeric);
    Some(Mention { name, is_alone, written, rest: rest.to_owned() })
}

/// Reads `second session` as `T2`, and returns the rest.
fn counted(text: &str) -> Option<(String, &str)> {
    let (number, rest) =
        (1..).zip(ORDINALS).find_map(|(it, word)| Some((it, text.strip_prefix(word)?)))?;
    let rest =
        KINDS.iter().filter(|kind| kind.len() > 1).find_map(|kind| rest.strip_prefix(kind))?;
    Some((format!("T{number}"), rest))
}

/// All connections that a comment names. Skips `t1` and `s1`, which are more likely tables, and "a", which is
/// more likely an article.
pub(super) fn all_mentions(comment: &str) -> Vec<String> {
    let named = |(offset, letter): (usize, char)| {
        let starts_word = !comment[..offset].ends_with(|it: char| it.is_ascii_alphanumeric());
        let (name, rest) =
            numbered(&comment[offset..]).filter(|_| starts_word || !letter.is_ascii())?;
        let written = &comment[offset..comment.len() - rest.len()];
        (!(written.len() <= 3 && letter.is_lowercase() || written.ends_with(" a"))).then_some(name)
    };
    comment.char_indices().filter_map(named).collect()
}

/// The words of a heading that names a connection such as `T1` or `A`.
pub(super) fn heading_for(name: &str) -> String {
    if name.len() == 1 { format!("Session {name}") } else { name.to_owned() }
}

/// True for a heading such as `session A` or `Session 1 (blocks):` that is written without a comment marker.
pub(super) fn is_bare_heading(line: &str) -> bool {
    let is_caption =
        line.trim_end().ends_with(':') && mention(line).is_some_and(|it| it.rest.trim() == ":");
    let is_plain = line.trim_start().starts_with(char::is_alphabetic);
    is_caption && is_plain
        || numbered(line.trim()).is_some_and(|(_, rest)| {
            let rest = rest.trim().trim_end_matches(':').trim_end();
            rest.is_empty() || rest.starts_with('(') && rest.ends_with(')') && !rest.contains(';')
        })
}

/// The name and the length of `T1:` or `alice>` at the start of a line.
pub(super) fn prefix(line: &str) -> Option<(Prefix, usize)> {
    let text = line.trim_start();
    let (name, rest, is_known) = match numbered(text) {
        Some((name, rest)) => (name, rest, true),
        None => {
            let length = text.find(|it: char| !it.is_alphanumeric() && it != '_')?;
            (text[..length].to_owned(), &text[length..], false)
        }
    };
    let rest =
        rest.trim_start().strip_prefix([':', '>']).filter(|it| !it.starts_with([':', '=']))?;
    let is_client = ["mysql", "statement", ""].contains(&name.to_ascii_lowercase().as_str());
    let is_label = is_known || !is_client && (starts_statement(rest) || prompt(rest).is_some());
    is_label.then(|| {
        (Prefix { name, is_numbered: is_known }, line.chars().count() - rest.chars().count())
    })
}

/// True for a remark such as `(blocks)` after a statement.
pub(super) fn is_aside(rest: &str) -> bool {
    let inner = rest.trim().strip_prefix('(').and_then(|it| it.strip_suffix(')'));
    inner.is_some_and(|it| ASIDES.iter().any(|aside| aside.eq_ignore_ascii_case(it)))
}

/// A prompt of `mysql` or `psql`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Prompt {
    pub length: usize,
    pub is_continuation: bool,
}

pub(super) fn prompt(line: &str) -> Option<Prompt> {
    let text = line.trim_start();
    // Such as `root@localhost [shop]>`, or the bare prompts of tutorials.
    let custom =
        text.split_once("]>").filter(|(before, _)| before.contains('@') && !before.contains('\''));
    let after = custom
        .map(|it| it.1)
        .or_else(|| text.strip_prefix("=>"))
        .or_else(|| text.strip_prefix('>'));
    if let Some(rest) = after.filter(|rest| starts_statement(rest)) {
        return Some(Prompt {
            length: line.chars().count() - rest.chars().count(),
            is_continuation: false,
        });
    }
    let (name, rest) = text.split_at(text.find(|it: char| !it.is_alphanumeric() && it != '_')?);
    let (rest, is_continuation) = match name.to_ascii_lowercase().as_str() {
        "" => (rest.strip_prefix("->")?, true),
        "mysql" | "mariadb" if rest.starts_with(" [") => (rest.split_once("]>")?.1, false),
        "mysql" if rest.starts_with('>') => (&rest[1..], false),
        _ => {
            let state = rest.strip_prefix(['=', '-', '('])?;
            let after = state.strip_prefix(['*', '!']).unwrap_or(state).strip_prefix(['#', '>'])?;
            (after, !rest.starts_with('='))
        }
    };
    Some(Prompt { length: line.chars().count() - rest.chars().count(), is_continuation })
}

/// The length of the frame before `CREATE TABLE` in the output of `SHOW CREATE TABLE`.
pub(super) fn frame(line: &str) -> Option<usize> {
    let before = &line[..line.find("CREATE TABLE ")?];
    let is_frame = before.trim() == "Create Table:"
        || before.trim().starts_with('|') && before.trim().ends_with('|')
        || before.ends_with('\t')
            && before.split_whitespace().count() == 1
            && !before.contains([':', '>', '-']);
    is_frame.then(|| before.chars().count())
}
