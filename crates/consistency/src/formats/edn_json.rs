//! A streaming parser for EDN (github.com/edn-format/edn) and JSON (RFC 8259) that tracks line numbers.
//!
//! One parser for both is smaller than two dependencies. It reads one value at a time, so a file is
//! never held as a tree.
//!
//! EDN is simplified: sets become lists, tags such as `#inst` are dropped, and characters and
//! non-integer numbers keep their spelling ([`Value::Other`]).

use std::borrow::Cow;

use stdx::phrase;

use super::error::FileError;

/// A callback that receives each parsed map with its line number.
pub(super) type Sink<'s, 'a> = &'s mut dyn FnMut(u32, Value<'a>) -> Result<(), FileError>;

/// The maximum nesting depth, which prevents a stack overflow. Real histories nest about four deep.
const DEPTH_MAX: u32 = 32;

/// The syntax to parse.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Notation {
    /// Clojure's data notation: it has keywords, treats commas as whitespace, and starts comments with `;`.
    Edn,
    Json,
}

/// A parsed EDN or JSON value.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value<'a> {
    /// EDN's `nil` or JSON's `null`.
    Nil,
    Boolean(bool),
    Integer(i64),
    /// A quoted string, with its escapes decoded.
    Text(Cow<'a, str>),
    /// A keyword without its colon, or a symbol.
    Name(&'a str),
    /// The source text of a non-integer number, an integer beyond 64 bits, or a character literal.
    Other(&'a str),
    /// A list, vector or set.
    List(Vec<Value<'a>>),
    /// A map's keys and values, in source order.
    Map(Vec<(Value<'a>, Value<'a>)>),
}

impl Value<'_> {
    /// Looks up a keyword or string key in a map; `None` if the key is absent or this is not a map.
    pub(super) fn field(&self, name: &str) -> Option<&Self> {
        let Value::Map(entries) = self else { return None };
        entries.iter().find(|(key, _)| key.word() == Some(name)).map(|(_, value)| value)
    }

    /// The fields of a map whose names are not in `known`.
    pub(super) fn others(&self, known: &[&str]) -> impl Iterator<Item = (&str, &Self)> {
        let entries = if let Value::Map(entries) = self { &entries[..] } else { &[] };
        let named = entries.iter().map(|(name, value)| (name.word().unwrap_or_default(), value));
        named.filter(|(name, _)| !known.contains(name))
    }

    /// The text of a keyword, symbol or string; `None` for other values.
    pub(super) fn word(&self) -> Option<&str> {
        match self {
            Value::Name(name) => Some(name),
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    /// True for nil, false, an empty string or an empty list, which recorders write into unused fields.
    pub(super) fn is_blank(&self) -> bool {
        match self {
            Value::Nil | Value::Boolean(false) => true,
            Value::Text(text) => text.is_empty(),
            Value::List(items) => items.is_empty(),
            _ => false,
        }
    }

    /// Refuses a map that has a field twice, since one of the two would be dropped.
    pub(super) fn check_distinct(&self, line: u32) -> Result<(), FileError> {
        let Value::Map(entries) = self else { return Ok(()) };
        let mut names: Vec<&str> = entries.iter().filter_map(|(name, _)| name.word()).collect();
        stdx::compact_sort::by(&mut names, Ord::cmp);
        match names.windows(2).find(|both| both[0] == both[1]) {
            Some(both) => Err(FileError {
                line,
                message: phrase!("expected each field once, found `{0}` twice", both[0]),
            }),
            None => Ok(()),
        }
    }

    /// The text of a scalar, which is empty for nil; a sign for a list or a map.
    pub(super) fn spelling(&self) -> Cow<'_, str> {
        Cow::Borrowed(match self {
            Value::Nil => "",
            Value::Boolean(true) => "true",
            Value::Boolean(false) => "false",
            Value::Integer(number) => return Cow::Owned(number.to_string()),
            Value::Text(text) => text,
            Value::Name(text) | Value::Other(text) => text,
            Value::List(_) => "[…]",
            Value::Map(_) => "{…}",
        })
    }

    /// The value's type, as error messages name it.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Value::Nil => "nil",
            Value::Boolean(_) => "true or false",
            Value::Integer(_) => "a whole number",
            Value::Text(_) => "a text",
            Value::Name(_) => "a name",
            Value::Other(_) => "another number or a character",
            Value::List(_) => "a list",
            Value::Map(_) => "a map",
        }
    }
}

/// A parser that reads EDN or JSON values from a text, one at a time.
pub(super) struct Reader<'a> {
    text: &'a str,
    at: usize,
    line: u32,
    notation: Notation,
}

impl<'a> Reader<'a> {
    /// Starts parsing `text`, whose first line has the number `line` in its file.
    pub(super) fn new(text: &'a str, line: u32, notation: Notation) -> Self {
        Reader { text, at: 0, line, notation }
    }

    /// The number of the line that the parser has reached.
    pub(super) fn line(&self) -> u32 {
        self.line
    }

    /// Skips whitespace and comments, and returns the next byte without consuming it; `None` at the end.
    pub(super) fn peek(&mut self) -> Result<Option<u8>, FileError> {
        self.next_byte(DEPTH_MAX)
    }

    /// Consumes the byte that [`Reader::peek`] returned.
    pub(super) fn step(&mut self) {
        self.at += 1;
    }

    /// True if the parser is at whitespace or at the end of the text.
    pub(super) fn is_apart(&self) -> bool {
        self.byte().is_none_or(|byte| byte.is_ascii_whitespace())
    }

    /// Parses the next value.
    pub(super) fn read(&mut self) -> Result<Value<'a>, FileError> {
        self.value(DEPTH_MAX)
    }

    /// The text that has not been read.
    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// An error that says what was expected, and quotes the rest of the current line.
    pub(super) fn unexpected(&self, expected: &str) -> FileError {
        let rest = self.rest().lines().next().unwrap_or_default();
        match rest {
            "" => FileError::expected(self.line, expected, "the end"),
            rest => FileError::instead(self.line, expected, rest),
        }
    }

    fn byte(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn next_byte(&mut self, depth: u32) -> Result<Option<u8>, FileError> {
        loop {
            self.blanks();
            // In EDN, `#_` comments out the value that follows it.
            if self.notation == Notation::Json || !self.text[self.at..].starts_with("#_") {
                return Ok(self.byte());
            }
            self.at += 2;
            self.value(depth)?;
        }
    }

    fn blanks(&mut self) {
        let is_edn = self.notation == Notation::Edn;
        let mut is_comment = false;
        while let Some(byte) = self.byte() {
            match byte {
                b'\n' => {
                    self.line += 1;
                    is_comment = false;
                }
                _ if is_comment => {}
                b' ' | b'\t' | b'\r' => {}
                b',' if is_edn => {}
                b';' if is_edn => is_comment = true,
                _ => return,
            }
            self.at += 1;
        }
    }

    fn value(&mut self, depth: u32) -> Result<Value<'a>, FileError> {
        let Some(depth) = depth.checked_sub(1) else {
            return Err(self.unexpected("values that are nested less deeply"));
        };
        let Some(byte) = self.next_byte(depth)? else { return Err(self.unexpected("a value")) };
        let is_edn = self.notation == Notation::Edn;
        match byte {
            b'[' => self.list(b']', depth),
            b'(' if is_edn => self.list(b')', depth),
            b'{' => self.map(depth),
            b'"' => self.quoted(),
            b'#' if is_edn => {
                self.step();
                match self.byte() {
                    Some(b'{') => self.list(b'}', depth),
                    // Skip an EDN tag such as `#inst`, and return the tagged value.
                    Some(byte) if byte.is_ascii_alphabetic() => {
                        self.word();
                        self.value(depth)
                    }
                    _ => Err(self.unexpected("`{`, `_` or a tag after `#`")),
                }
            }
            _ => self.atom(),
        }
    }

    fn list(&mut self, closing: u8, depth: u32) -> Result<Value<'a>, FileError> {
        self.step();
        let mut items = Vec::new();
        while !self.closes(closing, items.is_empty(), depth)? {
            items.push(self.value(depth)?);
        }
        Ok(Value::List(items))
    }

    fn map(&mut self, depth: u32) -> Result<Value<'a>, FileError> {
        self.step();
        let mut entries = Vec::new();
        while !self.closes(b'}', entries.is_empty(), depth)? {
            let key = self.value(depth)?;
            if self.notation == Notation::Json {
                self.blanks();
                if !matches!(key, Value::Text(_)) || self.byte() != Some(b':') {
                    return Err(self.unexpected("a text and `:` before each value of an object"));
                }
                self.step();
            } else if self.next_byte(depth)? == Some(b'}') {
                return Err(self.unexpected("a value for each key of a map"));
            }
            entries.push((key, self.value(depth)?));
        }
        Ok(Value::Map(entries))
    }

    /// Consumes the closing bracket of a list or map and returns true. Otherwise consumes JSON's comma
    /// before the next item.
    fn closes(&mut self, closing: u8, is_first: bool, depth: u32) -> Result<bool, FileError> {
        let Some(byte) = self.next_byte(depth)? else {
            return Err(self.unexpected("the end of a list or map that was begun"));
        };
        if byte == closing {
            self.step();
            return Ok(true);
        }
        if self.notation == Notation::Json && !is_first {
            if byte != b',' {
                return Err(self.unexpected("`,` or the end of the list or object"));
            }
            self.step();
        }
        Ok(false)
    }

    /// Consumes and returns the text up to the next whitespace or delimiter.
    fn word(&mut self) -> &'a str {
        let text = self.text;
        let rest = &text[self.at..];
        let is_end = |c: char| c.is_whitespace() || c.is_control() || "[](){}\",;".contains(c);
        let word = &rest[..rest.find(is_end).unwrap_or(rest.len())];
        self.at += word.len();
        word
    }

    fn atom(&mut self) -> Result<Value<'a>, FileError> {
        let start = self.at;
        let is_edn = self.notation == Notation::Edn;
        if is_edn && self.byte() == Some(b'\\') {
            // In an EDN character literal, the character after the backslash may even be a delimiter.
            self.step();
            let Some(next) = self.text[self.at..].chars().next() else {
                return Err(self.unexpected("a character after `\\`"));
            };
            if next == '\n' {
                return Err(self.unexpected("a character after `\\`"));
            }
            self.at += next.len_utf8();
            self.word();
            return Ok(Value::Other(&self.text[start..self.at]));
        }
        let word = self.word();
        let value = match word {
            "nil" if is_edn => Value::Nil,
            "null" if !is_edn => Value::Nil,
            "true" => Value::Boolean(true),
            "false" => Value::Boolean(false),
            _ => match number(word, is_edn) {
                Some(value) => value,
                None => match word.strip_prefix(':').unwrap_or(word) {
                    name if is_edn && name.starts_with(is_of_name) => Value::Name(name),
                    _ => {
                        self.at = start;
                        return Err(self.unexpected("a value"));
                    }
                },
            },
        };
        Ok(value)
    }

    fn quoted(&mut self) -> Result<Value<'a>, FileError> {
        self.step();
        let (text, begun) = (self.text, self.line);
        let mut found = Cow::Borrowed("");
        let mut from = self.at;
        loop {
            let Some(byte) = self.byte() else {
                return Err(FileError::expected(begun, "the end of a text in quotes", "the end"));
            };
            match byte {
                b'"' => break,
                b'\\' => {
                    found += &text[from..self.at];
                    let c = self.escape()?;
                    found.to_mut().push(c);
                    from = self.at;
                    continue;
                }
                b'\n' if self.notation == Notation::Json => {
                    return Err(self.unexpected("the end of a text in quotes on its line"));
                }
                b'\n' => self.line += 1,
                _ => {}
            }
            self.step();
        }
        found += &text[from..self.at];
        self.step();
        Ok(Value::Text(found))
    }

    /// Decodes one backslash escape in a string.
    fn escape(&mut self) -> Result<char, FileError> {
        let start = self.at;
        self.step();
        let letter = self.byte();
        self.step();
        let found = match letter {
            Some(b'n') => Some('\n'),
            Some(b't') => Some('\t'),
            Some(b'r') => Some('\r'),
            Some(b'b') => Some('\u{8}'),
            Some(b'f') => Some('\u{c}'),
            Some(letter @ (b'"' | b'\\' | b'/')) => Some(char::from(letter)),
            Some(b'u') => self.code_unit().and_then(|first| match first {
                // A character above U+FFFF is escaped as a UTF-16 surrogate pair.
                0xd800..=0xdbff if self.text[self.at..].starts_with("\\u") => {
                    self.at += 2;
                    let second =
                        self.code_unit().filter(|half| (0xdc00..=0xdfff).contains(half))?;
                    char::from_u32(0x1_0000 + ((first - 0xd800) << 10) + (second - 0xdc00))
                }
                other => char::from_u32(other),
            }),
            _ => None,
        };
        found.ok_or_else(|| {
            self.at = start;
            self.unexpected("one of \\n \\t \\r \\b \\f \\\" \\\\ \\/ \\u0000 after a backslash")
        })
    }

    fn code_unit(&mut self) -> Option<u32> {
        let digits = self.text.get(self.at..self.at + 4)?;
        if !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return None;
        }
        self.at += 4;
        u32::from_str_radix(digits, 16).ok()
    }
}

fn is_of_name(c: char) -> bool {
    c.is_alphabetic() || "*!_?$%&=<>+-./".contains(c)
}

/// Parses a token as a number; `None` if it is not one.
fn number(word: &str, is_edn: bool) -> Option<Value<'_>> {
    let digits = word.strip_prefix(if is_edn { &['-', '+'][..] } else { &['-'] }).unwrap_or(word);
    if !digits.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let is_whole = digits.bytes().all(|digit| digit.is_ascii_digit());
    let is_padded =
        digits.starts_with('0') && digits[1..].starts_with(|c: char| c.is_ascii_digit());
    match word.parse() {
        Ok(whole) if is_whole && !is_padded => Some(Value::Integer(whole)),
        _ => {
            let is_number = |c: char| c.is_ascii_digit() || "+-.eE".contains(c);
            let is_other = digits.chars().all(|c| is_number(c) || is_edn && "/MN".contains(c));
            (is_other && (is_edn || !is_padded)).then_some(Value::Other(word))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, notation: Notation) -> Result<Value<'_>, FileError> {
        Reader::new(text, 1, notation).read()
    }

    #[test]
    fn edn_is_read() {
        let text = "{:process 3, :type :ok ; a word\n :value [1 -2 \"a\\\"b\"] #_[no] :s #{nil}}";
        let value = read(text, Notation::Edn).unwrap();
        assert_eq!(value.field("process"), Some(&Value::Integer(3)));
        assert_eq!(value.field("type"), Some(&Value::Name("ok")));
        let list = [Value::Integer(1), Value::Integer(-2), Value::Text("a\"b".into())];
        assert_eq!(value.field("value"), Some(&Value::List(list.to_vec())));
        assert_eq!(value.field("s"), Some(&Value::List(vec![Value::Nil])));
        let tagged =
            read("#jepsen.history.Op{:index 0, :at #inst \"2020\"}", Notation::Edn).unwrap();
        assert_eq!(tagged.field("at"), Some(&Value::Text("2020".into())));
        for other in ["1.5", "2/3", "12N", "1e9", "\\a", "\\newline", "99999999999999999999"] {
            assert_eq!(read(other, Notation::Edn), Ok(Value::Other(other)));
        }
    }

    #[test]
    fn json_is_read_and_edn_is_not_json() {
        let value = read(r#"{"a": [1, null, true], "b\u00e9\ud83d\ude00": "x"}"#, Notation::Json);
        let value = value.unwrap();
        let list = [Value::Integer(1), Value::Nil, Value::Boolean(true)];
        assert_eq!(value.field("a"), Some(&Value::List(list.to_vec())));
        assert_eq!(value.field("bé😀"), Some(&Value::Text("x".into())));
        for other in ["0.5", "-0.25", "0e3", "17.0"] {
            assert_eq!(read(other, Notation::Json), Ok(Value::Other(other)));
        }
        for wrong in ["[1 2]", "{\"a\" 1}", "{a: 1}", "nil", "[1,]", "01", "+1", "\"\\ud800\"", ""]
        {
            assert!(read(wrong, Notation::Json).is_err(), "{wrong}");
        }
    }

    #[test]
    fn what_is_wrong_is_said_with_its_line() {
        for (text, line, part) in [
            ("[1\n2", 2, "the end of a list"),
            ("\n\"abc\n", 2, "the end of a text"),
            ("{:a}", 1, "a value for each key"),
            ("[\n)", 2, "a value"),
            ("\"\\q\"", 1, "after a backslash"),
        ] {
            let error = read(text, Notation::Edn).unwrap_err();
            assert_eq!(error.line, line, "{text}: {error}");
            assert!(error.to_string().contains(part), "{text}: {error}");
        }
        let deep = "[".repeat(100_000);
        assert!(read(&deep, Notation::Edn).unwrap_err().to_string().contains("less deeply"));
        // Nested `#_` comments recurse like nested values, so the depth limit must stop them too.
        let deep = "#_".repeat(100_000);
        assert!(read(&deep, Notation::Edn).is_err());
    }
}
