//! Reads a file or standard input: decompressed, classified, decoded, and within a limit.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, Cursor, ErrorKind, Read};
use std::path::Path;
use std::sync::OnceLock;

use flate2::read::MultiGzDecoder;

use crate::decode::{Decoded, Encoding, decode, preview};
use crate::kind::{MODULE_START, office};
use crate::{Diagnostic, Kind, classify};

/// The part of an input that is read before its kind, and so its limit, is known.
const HEAD_BYTES: u64 = crate::kind::HEAD_BYTES as u64;
pub(crate) const GZIP: &[u8] = b"\x1f\x8b";
const OTHER_COMPRESSIONS: [(&[u8], &str); 5] = [
    (b"PK\x03\x04", "zip"),
    (b"BZh9", "bzip2"),
    (b"\xfd7zXZ", "xz"),
    (b"\x28\xb5\x2f\xfd", "zstd"),
    (b"7z\xbc\xaf", "7z"),
];

struct Choice {
    encoding: Encoding,
    warn: fn(&str),
}

static CHOICE: OnceLock<Choice> = OnceLock::new();

/// Sets the encoding of all inputs that have no byte-order mark and are not UTF-8. Text in another encoding
/// can be valid UTF-8 by chance, so `warn` gets a message for each input that this may have happened to.
pub fn choose_encoding(encoding: Encoding, warn: fn(&str)) {
    CHOICE.get_or_init(|| Choice { encoding, warn });
}

fn chosen_encoding() -> Option<Encoding> {
    CHOICE.get().map(|choice| choice.encoding)
}

/// An open input whose kind is known.
pub struct Input {
    name: String,
    kind: Kind,
    head: Vec<u8>,
    rest: Box<dyn Read>,
}

/// The kind of a file; [`Kind::Unknown`] if it cannot be read.
pub fn kind_of(path: &Path) -> Kind {
    Input::open(path).map_or(Kind::Unknown, |input| input.kind)
}

impl Input {
    /// Opens a file, or standard input for `-`.
    ///
    /// # Errors
    /// The file cannot be read, is an office file, or has a compression other than gzip.
    pub fn open(path: &Path) -> Result<Self, Diagnostic> {
        let name = path.display().to_string();
        let failed = |error| unreadable(&name, &error);
        let mut rest: Box<dyn Read> = match path == Path::new("-") {
            true => Box::new(io::stdin()),
            false => Box::new(File::open(path).map_err(failed)?),
        };
        let mut head = read_head(&mut rest).map_err(failed)?;
        if head.starts_with(GZIP) {
            rest = Box::new(MultiGzDecoder::new(Cursor::new(head).chain(rest)));
            head = read_head(&mut rest).map_err(failed)?;
        }
        if let Some(why) = office::refusal(&name, &head) {
            return Err(format!("{name}: {why}").into());
        }
        if let Some((_, method)) = OTHER_COMPRESSIONS.iter().find(|it| head.starts_with(it.0)) {
            return Err(
                format!("{name}: expected text or gzip, found {method}; unpack it first").into()
            );
        }
        let kind = match head.starts_with(MODULE_START) {
            true => Kind::Module,
            false => classify(&name, preview(&head, chosen_encoding()).as_bytes()),
        };
        Ok(Input { name, kind, head, rest })
    }

    /// The name for messages.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The kind of the content.
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// The start of the content as text. U+FFFD replaces what cannot be decoded.
    pub fn preview(&self) -> Cow<'_, str> {
        preview(&self.head, chosen_encoding())
    }

    /// The content, cut off after `limit` bytes.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn bytes(self, limit: u64) -> Result<Vec<u8>, Diagnostic> {
        let Input { name, head: mut bytes, rest, .. } = self;
        // A terminal would wait for a second end of input.
        if bytes.len() as u64 == HEAD_BYTES {
            let mut rest = rest.take(limit.saturating_sub(HEAD_BYTES));
            rest.read_to_end(&mut bytes).map_err(|error| unreadable(&name, &error))?;
        }
        bytes.truncate(limit.try_into().unwrap_or(usize::MAX));
        Ok(bytes)
    }

    /// The content as text. `what` names it in the error about the limit, as in "a scenario".
    ///
    /// # Errors
    /// The file cannot be read or decoded, or has more than `bytes_max` bytes in UTF-8.
    pub fn text(self, bytes_max: usize, what: &str) -> Result<String, Diagnostic> {
        self.decoded(bytes_max, what, false)
    }

    /// Like [`Input::text`], for a log whose writer may have been stopped within a character.
    ///
    /// # Errors
    /// As for [`Input::text`].
    pub fn log(self, bytes_max: usize, what: &str) -> Result<String, Diagnostic> {
        self.decoded(bytes_max, what, true)
    }

    fn decoded(self, bytes_max: usize, what: &str, may_be_cut: bool) -> Result<String, Diagnostic> {
        // UTF-16 takes twice the bytes, and a byte-order mark. One more byte shows that the file is too long.
        let limit = 2 * bytes_max as u64 + 3;
        let name = self.name.clone();
        let too_long = || format!("{name}: {what} has at most {bytes_max} bytes").into();
        let bytes = self.bytes(limit)?;
        if bytes.len() as u64 == limit {
            return Err(too_long());
        }
        let Decoded { text, warning } = decode(&name, bytes, chosen_encoding(), may_be_cut)?;
        if text.len() > bytes_max {
            return Err(too_long());
        }
        if let Some((choice, warning)) = CHOICE.get().zip(warning) {
            (choice.warn)(&warning);
        }
        Ok(text)
    }
}

fn read_head(source: &mut dyn Read) -> io::Result<Vec<u8>> {
    let mut head = Vec::new();
    source.take(HEAD_BYTES).read_to_end(&mut head)?;
    Ok(head)
}

fn unreadable(name: &str, error: &io::Error) -> Diagnostic {
    Diagnostic::new(match error.kind() {
        ErrorKind::NotFound => format!("{name}: there is no such file"),
        ErrorKind::IsADirectory => format!("{name}: expected a file, found a folder"),
        _ if error.raw_os_error().is_none() => format!("{name}: the gzip data is damaged: {error}"),
        _ => format!("{name}: {error}"),
    })
}
