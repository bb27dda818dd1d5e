//! The code in a gap, as far as a task must know it: that it is complete, and what it assigns to.

/// The assignments of a gap.
pub struct Gap {
    /// The line of each, and its left side without blanks, strings, indices and arguments.
    targets: Vec<(u32, String)>,
}

fn is_of_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || !byte.is_ascii()
}

/// True if code has `my.` and this field.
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
        // For each open bracket, whether it holds an index or arguments.
        let mut brackets: Vec<bool> = Vec::new();
        let (mut statement, mut targets) = (Vec::new(), Vec::new());
        while let Some(byte) = rest.first() {
            let mut length = 1;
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
                    brackets.push(statement.last().is_some_and(|last| is_of_name(*last)));
                }
                (None, b')' | b']' | b'}') => _ = brackets.pop()?,
                (None, b'\n' | b':') if brackets.is_empty() => statement.clear(),
                (None, b'=' | b'!' | b'<' | b'>') if is_comparison(rest, &statement) => length = 2,
                (None, b'=') if brackets.is_empty() => {
                    targets.push((line, String::from_utf8_lossy(&statement).into_owned()));
                }
                _ if byte.is_ascii_whitespace() || brackets.contains(&true) => {}
                _ => statement.push(*byte),
            }
            let (taken, after) = rest.split_at(length.min(rest.len()));
            line += taken.iter().filter(|byte| **byte == b'\n').count() as u32;
            rest = after;
        }
        (quote.is_none() && brackets.is_empty()).then_some(Gap { targets })
    }

    /// The first line that assigns to a field, or to an item of it.
    pub fn assignment_to(&self, field: &str) -> Option<u32> {
        self.targets.iter().find(|(_, target)| names(target, field)).map(|(line, _)| *line)
    }
}

/// True if code begins with `==`, `!=`, `<=` or `>=`, and that is not the end of `<<=` or `>>=`.
fn is_comparison(code: &[u8], before: &[u8]) -> bool {
    code.get(1) == Some(&b'=') && before.last() != code.first()
}
