//! Scans the code that fills a gap of a task, just enough to tell whether it is syntactically complete and
//! what it modifies.

/// The methods that modify a list, a set or a dictionary in place. `COPYING` lists methods that return a new
/// one.
const CHANGING: [&str; 11] = [
    "add",
    "append",
    "clear",
    "discard",
    "extend",
    "insert",
    "pop",
    "remove",
    "setdefault",
    "sort",
    "update",
];
const COPYING: [&str; 3] = ["copy", "split", "union"];

/// The assignments and deletions of a gap, and its calls of methods that change their object.
pub struct Gap {
    /// For each assignment, deletion or modifying call: its line and the expression that it modifies, without
    /// strings, indices and arguments.
    targets: Vec<(u32, String)>,
    /// Each word outside comments, with its line. Those in strings count, since an f-string holds code.
    words: Vec<(u32, Vec<u8>)>,
}

fn is_of_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || !byte.is_ascii()
}

/// True if `code` mentions `my.<field>`.
pub fn names(code: &str, field: &str) -> bool {
    let name = ["my.", field].concat();
    code.match_indices(&name)
        .any(|(at, _)| !code.as_bytes().get(at + name.len()).copied().is_some_and(is_of_name))
}

impl Gap {
    /// Reads code that begins on this line; `None` if it leaves a string or a bracket open.
    pub fn read(code: &str, first_line: u32) -> Option<Gap> {
        const QUOTES: [&[u8]; 4] = [b"\"\"\"", b"'''", b"\"", b"'"];
        let (mut rest, mut quote, mut line) = (code.as_bytes(), None, first_line);
        // For each open bracket that holds an index or arguments, the code before it.
        let mut brackets: Vec<Option<Vec<u8>>> = Vec::new();
        let (mut statement, mut targets, mut is_in_name) = (Vec::new(), Vec::new(), false);
        let mut words = Vec::new();
        while let Some(byte) = rest.first() {
            let mut length = 1;
            if !is_in_name && is_of_name(*byte) {
                words.push((
                    line,
                    rest.iter().copied().take_while(|byte| is_of_name(*byte)).collect(),
                ));
            }
            match (quote, byte) {
                (_, b'\\') => length = 2,
                (Some(open), _) if rest.starts_with(open) => (length, quote) = (open.len(), None),
                (Some(_), _) => {}
                (None, b'#') => length = rest.iter().take_while(|byte| **byte != b'\n').count(),
                (None, b'"' | b'\'') => {
                    quote = QUOTES.into_iter().find(|quote| rest.starts_with(quote));
                    length = quote.map_or(1, <[u8]>::len);
                }
                (None, b'(' | b'[' | b'{') => {
                    let is_suffix = ends_with_name(&statement);
                    targets.extend(changed_object(&statement).map(|object| (line, object)));
                    brackets.push(is_suffix.then(|| std::mem::take(&mut statement)));
                }
                (None, b')' | b']' | b'}') => statement = brackets.pop()?.unwrap_or(statement),
                // An annotation follows the target of an assignment.
                (None, b':') if brackets.is_empty() && statement.starts_with(b"my.") => {
                    statement.push(b':')
                }
                (None, b'\n' | b':') if brackets.is_empty() => {
                    if statement.starts_with(b"del ") {
                        targets.push((line, String::from_utf8_lossy(&statement).into_owned()));
                    }
                    statement.clear();
                }
                (None, b'=' | b'!' | b'<' | b'>') if is_comparison(rest, &statement) => length = 2,
                (None, b'=') if brackets.is_empty() => {
                    targets.push((line, String::from_utf8_lossy(&statement).into_owned()));
                }
                _ if byte.is_ascii_whitespace() => {}
                _ => {
                    // Only two names need a blank between them.
                    if !is_in_name
                        && is_of_name(*byte)
                        && statement.last().is_some_and(|last| is_of_name(*last))
                    {
                        statement.push(b' ');
                    }
                    statement.push(*byte);
                }
            }
            is_in_name = is_of_name(*byte);
            let (taken, after) = rest.split_at(length.min(rest.len()));
            line += taken.iter().filter(|byte| **byte == b'\n').count() as u32;
            rest = after;
        }
        (quote.is_none() && brackets.is_empty()).then_some(Gap { targets, words })
    }

    /// The number of the first line of the gap that mentions `name`.
    pub fn line_with(&self, name: &str) -> Option<u32> {
        self.words.iter().find(|(_, word)| word == name.as_bytes()).map(|(line, _)| *line)
    }

    /// The first line that changes a field, or an item of it.
    pub fn change_of(&self, field: &str) -> Option<u32> {
        self.targets.iter().find(|(_, target)| names(target, field)).map(|(line, _)| *line)
    }
}

/// True if a bracket after this code holds an index or arguments.
fn ends_with_name(code: &[u8]) -> bool {
    const KEYWORDS: [&str; 10] =
        ["", "and", "del", "elif", "else", "if", "in", "not", "or", "return"];
    let word = code.rsplit(|byte| !is_of_name(*byte)).next().unwrap_or_default();
    KEYWORDS.iter().all(|keyword| keyword.as_bytes() != word)
}

/// If `code` ends with the name of a method that modifies its receiver, returns that receiver.
fn changed_object(code: &[u8]) -> Option<String> {
    let path = code.rsplit(|byte| !is_of_name(*byte) && *byte != b'.').next()?;
    let (object, method) = std::str::from_utf8(path).ok()?.rsplit_once('.')?;
    let is_copy = object.split('.').skip(2).any(|name| COPYING.contains(&name));
    (CHANGING.contains(&method) && !is_copy).then(|| object.to_owned())
}

/// True if code begins with `==`, `!=`, `<=` or `>=`, and that is not the end of `<<=` or `>>=`.
fn is_comparison(code: &[u8], before: &[u8]) -> bool {
    code.get(1) == Some(&b'=') && before.last() != code.first()
}
