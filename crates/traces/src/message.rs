//! Messages as programs write and read them: one JSON object a line, with `src`, `dest` and `body`.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::Value;
use serde_json::value::{RawValue, to_raw_value};

/// The name of a node, a client or a service.
pub type Name = Arc<str>;

/// The most bytes of one line.
pub const LINE_BYTES_MAX: usize = 4 << 20;

/// A message's body. It travels as it was written, so that numbers keep all their digits.
#[derive(Clone)]
pub struct Body {
    raw: Arc<RawValue>,
    value: Arc<Value>,
}

impl Body {
    /// The body that holds these fields.
    pub fn new(value: Value) -> Self {
        // A value has text keys alone, so writing it cannot fail.
        let raw = to_raw_value(&value).unwrap_or_else(|_| RawValue::NULL.to_owned());
        Body { raw: raw.into(), value: Arc::new(value) }
    }

    fn read(raw: Box<RawValue>) -> serde_json::Result<Self> {
        let value = serde_json::from_str(raw.get())?;
        Ok(Body { raw: raw.into(), value: Arc::new(value) })
    }

    /// The text, as it was written.
    pub fn text(&self) -> &str {
        self.raw.get()
    }

    /// The value of a field; null where it is missing.
    pub fn field(&self, name: &str) -> &Value {
        &self.value[name]
    }

    /// True if there is such a field.
    pub fn has(&self, name: &str) -> bool {
        self.value.get(name).is_some()
    }

    /// The names of its fields.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.value.as_object().into_iter().flatten().map(|(name, _)| name.as_str())
    }

    /// The text of a field, as it was written.
    pub fn field_text(&self, name: &str) -> Option<String> {
        let fields: std::collections::BTreeMap<String, &RawValue> =
            serde_json::from_str(self.text()).ok()?;
        fields.get(name).map(|raw| raw.get().to_owned())
    }

    /// The kind of message: its field `type`.
    pub fn kind(&self) -> &str {
        self.value["type"].as_str().unwrap_or_default()
    }

    /// True if both say the same, whatever the order of their fields and the numbers of their requests.
    pub fn says_the_same(&self, other: &Body) -> bool {
        self.content().eq(other.content())
    }

    fn content(&self) -> impl Iterator<Item = (&String, &Value)> {
        let fields = self.value.as_object().into_iter().flatten();
        fields.filter(|(name, _)| !matches!(name.as_str(), "msg_id" | "in_reply_to"))
    }

    /// The number of the request that it answers.
    pub fn in_reply_to(&self) -> Option<u64> {
        self.value["in_reply_to"].as_u64()
    }
}

impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

impl PartialEq for Body {
    fn eq(&self, other: &Self) -> bool {
        self.text() == other.text()
    }
}

impl Serialize for Body {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.raw.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Body {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Body::read(Box::<RawValue>::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The sender that it names.
    pub src: Name,
    /// The receiver.
    pub dest: Name,
    /// The content.
    pub body: Body,
}

/// A line as a program wrote it.
#[derive(Deserialize)]
struct Line {
    src: Option<String>,
    dest: Option<String>,
    body: Option<Body>,
}

/// A message on its way into a program. Only programs that take the host's clock are told the time.
#[derive(Serialize)]
struct Told<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<u64>,
    src: &'a str,
    dest: &'a str,
    body: &'a Body,
    #[serde(skip_serializing_if = "Option::is_none")]
    time: Option<f64>,
}

impl Message {
    /// Reads a line of a program.
    ///
    /// # Errors
    /// The end of a sentence about that program: what is wrong with its line, and what was expected.
    pub fn read(line: &str) -> Result<Self, String> {
        let shown = shortened(line);
        // Serde would also fill the fields from an array.
        let is_object = line.trim_start().starts_with('{');
        let (Ok(read), true) = (serde_json::from_str::<Line>(line), is_object) else {
            let is_json = serde_json::from_str::<Value>(line).is_ok();
            return Err(if is_json {
                format!("wrote a line that is no message: {shown}; expected src, dest and body")
            } else {
                format!(
                    "wrote a line that is no JSON: {shown}; standard output is for messages, anything else \
                     belongs on standard error"
                )
            });
        };
        let missing = |field| format!("wrote a message without `{field}`: {shown}");
        let src = read.src.ok_or_else(|| missing("src"))?;
        let dest = read.dest.ok_or_else(|| missing("dest"))?;
        let body = read.body.ok_or_else(|| missing("body"))?;
        if body.kind().is_empty() {
            return Err(format!("wrote a message whose body has no `type`: {shown}"));
        }
        Ok(Message { src: src.into(), dest: dest.into(), body })
    }

    /// The line for a program, with the time in milliseconds where it takes the host's clock.
    pub fn line(&self, time: Option<f64>) -> String {
        self.numbered_line(None, time)
    }

    /// The same, with the message's number in the network as its `id`.
    pub fn numbered_line(&self, id: Option<u64>, time: Option<f64>) -> String {
        let told = Told { id, src: &self.src, dest: &self.dest, body: &self.body, time };
        // Texts and raw JSON can always be written.
        serde_json::to_string(&told).unwrap_or_default() + "\n"
    }
}

/// A text in quotes, cut to what fits into a sentence.
pub fn shortened(text: &str) -> String {
    const CHARS_MAX: usize = 100;
    let end = if text.chars().nth(CHARS_MAX).is_some() { "…”" } else { "”" };
    let start: String = text.chars().take(CHARS_MAX).collect();
    ["“", &start, end].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_body_travels_as_it_was_written() {
        let id = "340282366920938463463374607431768211455";
        let body = format!(r#"{{"type": "generate_ok", "id": {id}}}"#);
        let line = format!(r#"{{"src":"n0","dest":"c1","body":{body}}}"#);
        let message = Message::read(&line).unwrap();
        assert_eq!(message.body.field_text("id").unwrap(), id);
        assert_eq!(message.line(None).trim_end(), line);
        assert!(message.line(Some(2.5)).ends_with("\"time\":2.5}\n"));
    }

    #[test]
    fn a_wrong_line_is_told_with_what_was_expected() {
        let wrong = |line: &str| Message::read(line).unwrap_err();
        assert!(wrong("hello").contains("no JSON: “hello”; standard output is for messages"));
        assert!(wrong(r#"["n0","c1",{"type":"a"}]"#).contains("no message"));
        assert!(wrong("[1]").contains("no message: “[1]”; expected src, dest and body"));
        assert!(wrong(r#"{"src":"n0","body":{}}"#).contains("without `dest`"));
        assert!(wrong(r#"{"src":"n0","dest":"n1","body":{}}"#).contains("no `type`"));
        assert!(wrong(&"x".repeat(500)).len() < 250);
    }
}
