//! Converts values to strings, for `str(…)` and `"…" % …`.

use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::program::{NODE, Program};
use crate::run::{Observer, Run};
use crate::value::{FROZENSET, Object, Value};
use crate::work::TEXT_BYTES_MAX;

impl<O: Observer> Run<'_, O> {
    /// Formats values with the `%` operator, as in `"… %s …" % value`.
    pub fn format(&mut self, form: &Arc<str>, values: &Value, spot: Spot) -> Checked<String> {
        let mut given = match values {
            Value::Object(number) if matches!(self.heap.object(*number), Object::Tuple(_)) => (0
                ..self.heap.object(*number).len())
                .map(|place| self.heap.at(*number, place))
                .collect(),
            value => vec![value.clone()],
        }
        .into_iter();
        let mut text = String::new();
        let mut letters = form.chars();
        while let Some(letter) = letters.next() {
            if text.len() > TEXT_BYTES_MAX {
                return self.too_long(spot);
            }
            if letter != '%' {
                text.push(letter);
                continue;
            }
            let kind = letters.next();
            if kind == Some('%') {
                text.push('%');
                continue;
            }
            let Some(value) = given.next() else {
                return problem(spot, "there are more “%” than values for them");
            };
            match (kind, value.number()) {
                (Some('s'), _) => text += &self.print(&value, spot)?,
                (Some('d'), Some(number)) => text += &number.to_string(),
                (Some('d'), None) => {
                    return problem(
                        spot,
                        format!("“%d” takes a number, not {}", self.kind(&value)),
                    );
                }
                _ => return problem(spot, "expected %s, %d or %%"),
            }
        }
        match given.next() {
            Some(_) => problem(spot, "there are more values than “%” for them"),
            None => Ok(text),
        }
    }

    /// A value as `str(…)` prints it.
    pub fn print(&mut self, value: &Value, spot: Spot) -> Checked<String> {
        match value {
            Value::Text(text) => Ok(text.to_string()),
            value => self.repr(value, spot),
        }
    }

    /// A value as `repr(…)` prints it.
    pub fn repr(&mut self, value: &Value, spot: Spot) -> Checked<String> {
        let mut text = String::new();
        self.print_into(value, &mut text, spot, 0)?;
        Ok(text)
    }

    fn print_into(
        &mut self,
        value: &Value,
        text: &mut String,
        spot: Spot,
        depth: u32,
    ) -> Checked<()> {
        if text.len() > TEXT_BYTES_MAX {
            return self.too_long(spot);
        }
        self.work(2 * value.weight(), spot)?;
        let number = match value {
            Value::Object(number) => *number,
            plain => {
                print_plain(plain, text);
                return Ok(());
            }
        };
        self.nested(depth, spot)?;
        self.spend(1, spot)?;
        let len = self.heap.object(number).len();
        let Some(end) = self.program.print_opening(self.heap.object(number), text) else {
            return Ok(());
        };
        let is_dict = matches!(self.heap.object(number), Object::Dict(_));
        for place in 0..len {
            if place > 0 {
                *text += ", ";
            }
            self.program.print_field_name(self.heap.object(number), place, text);
            let (key, value) = self.heap.pair(number, place);
            self.print_into(&key, text, spot, depth + 1)?;
            if is_dict {
                *text += ": ";
                self.print_into(&value, text, spot, depth + 1)?;
            }
        }
        *text += end;
        Ok(())
    }
}

impl Program {
    /// Prints what comes before the members of an object, and returns what comes after them. A range is
    /// printed whole.
    pub(crate) fn print_opening(&self, object: &Object, text: &mut String) -> Option<&'static str> {
        let len = object.len();
        let (begin, end) = match object {
            Object::List(_) => ("[".to_owned(), "]"),
            Object::Tuple(_) => ("(".to_owned(), if len == 1 { ",)" } else { ")" }),
            Object::Set(_) if len == 0 => ("set(".to_owned(), ")"),
            Object::Set(_) | Object::Dict(_) => ("{".to_owned(), "}"),
            Object::Record(FROZENSET, _) if len == 0 => ("frozenset(".to_owned(), ")"),
            Object::Record(FROZENSET, _) => ("frozenset({".to_owned(), "})"),
            Object::Record(kind, _) => (format!("{}(", self.record_name(*kind)), ")"),
            Object::Range(from, to, step) => {
                let step = if *step == 1 { String::new() } else { format!(", {step}") };
                *text += &format!("range({from}, {to}{step})");
                return None;
            }
        };
        *text += &begin;
        Some(end)
    }

    /// Prints `name=` before a field of a dataclass.
    pub(crate) fn print_field_name(&self, object: &Object, index: usize, text: &mut String) {
        if let Object::Record(kind, _) = object
            && let Some(class) = self.class(*kind)
        {
            text.extend([&class.fields[index], "="]);
        }
    }

    pub(crate) fn record_name(&self, kind: u16) -> Arc<str> {
        match (kind, self.class(kind)) {
            (_, Some(class)) => Arc::clone(&class.name.text),
            (NODE, _) => "node".into(),
            (FROZENSET, _) => "frozenset".into(),
            _ => Arc::clone(&self.messages[usize::from(kind) - 1].name),
        }
    }
}

/// Prints a value that is no object.
pub(crate) fn print_plain(plain: &Value, text: &mut String) {
    match plain {
        Value::Bool(true) => *text += "True",
        Value::Bool(false) => *text += "False",
        Value::Int(number) => *text += &number.to_string(),
        Value::Symbolic(_) => *text += &plain.exact().unwrap_or_default().to_string(),
        Value::Text(words) => quote(words, text),
        _ => *text += "None",
    }
}

/// Appends a string in quotation marks, as it appears inside a printed list.
fn quote(words: &str, text: &mut String) {
    let mark = if words.contains('\'') && !words.contains('"') { '"' } else { '\'' };
    text.push(mark);
    for letter in words.chars() {
        match letter {
            '\n' => *text += "\\n",
            '\t' => *text += "\\t",
            '\\' => *text += "\\\\",
            _ if letter == mark => {
                text.push('\\');
                text.push(letter);
            }
            _ => text.push(letter),
        }
    }
    text.push(mark);
}
