//! Turns a file's bytes into text. Nothing is guessed, because a wrong guess can change a verdict.
//!
//! A byte-order mark decides. Without one, valid UTF-8 is UTF-8, and any other file has the encoding that the
//! user chose. So one choice serves a folder in which only some files are UTF-8.
//!
//! `www/lib/file-text.js` follows the same rules. `decode/cases.txt` tests both.

#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::str::FromStr;

use encoding_rs::{DecoderResult, ISO_2022_JP, UTF_8, UTF_16BE, UTF_16LE};
use stdx::text_file;

use crate::Diagnostic;

/// An encoding of the WHATWG standard, parsed from any of its labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding(&'static encoding_rs::Encoding);

impl FromStr for Encoding {
    type Err = &'static str;

    fn from_str(label: &str) -> Result<Self, Self::Err> {
        encoding_rs::Encoding::for_label_no_replacement(label.as_bytes()).map(Encoding).ok_or(
            "expected an encoding such as gbk, big5, shift_jis, euc-kr, windows-1251, windows-1252 or \
             utf-16le",
        )
    }
}

/// A file's text, and a warning if the chosen encoding would have given another.
pub(crate) struct Decoded {
    pub text: String,
    pub warning: Option<String>,
}

fn is_utf8(bytes: &[u8], may_be_cut: bool) -> bool {
    !str::from_utf8(bytes).is_err_and(|error| !may_be_cut || error.error_len().is_some())
}

/// `None` for a file that has no mark, is not UTF-8, and has no chosen encoding.
fn encoding_of(
    bytes: &[u8],
    chosen: Option<Encoding>,
    may_be_cut: bool,
) -> Option<&'static encoding_rs::Encoding> {
    let chosen = chosen.map(|chosen| chosen.0);
    // UTF-16 without its mark is often valid UTF-8 too, and only its NUL bytes tell.
    let may_be_utf16 = chosen.is_none_or(|chosen| chosen == UTF_16LE || chosen == UTF_16BE);
    match encoding_rs::Encoding::for_bom(bytes) {
        Some((marked, _)) => Some(marked),
        None if may_be_utf16 && bytes.contains(&0) => chosen,
        // This encoding spells every character in ASCII.
        None if chosen == Some(ISO_2022_JP) && bytes.is_ascii() => chosen,
        None if is_utf8(bytes, may_be_cut) => Some(UTF_8),
        None => chosen,
    }
}

/// The start of a file, to classify it. U+FFFD replaces what cannot be decoded.
pub(crate) fn preview(head: &[u8], chosen: Option<Encoding>) -> Cow<'_, str> {
    encoding_of(head, chosen, true).unwrap_or(UTF_8).decode(head).0
}

/// Decodes a file. With `may_be_cut`, half a character at the end is left out.
pub(crate) fn decode(
    name: &str,
    mut bytes: Vec<u8>,
    chosen: Option<Encoding>,
    may_be_cut: bool,
) -> Result<Decoded, Diagnostic> {
    let encoding = encoding_of(&bytes, chosen, may_be_cut);
    let is_marked = encoding_rs::Encoding::for_bom(&bytes).is_some();
    if encoding == Some(UTF_8) && !is_marked && is_utf8(&bytes, may_be_cut) {
        let warning =
            chosen.filter(|chosen| chosen.0 != UTF_8 && !bytes.is_ascii()).map(|chosen| {
                format!("{name} is valid UTF-8, and was read as UTF-8, not as {}", chosen.0.name())
            });
        // The usual case keeps its buffer, since a recording may have gigabytes.
        bytes.truncate(encoding_rs::Encoding::utf8_valid_up_to(&bytes));
        let text = String::from_utf8(bytes).expect("the valid part remains");
        return Ok(Decoded { text: plain(text), warning });
    }
    let mut decoder = encoding.unwrap_or(UTF_8).new_decoder_with_bom_removal();
    let capacity = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(capacity.expect("the size of an input is limited"));
    let (result, _) = decoder.decode_to_string_without_replacement(&bytes, &mut text, !may_be_cut);
    let message = match encoding {
        Some(_) if result == DecoderResult::InputEmpty => {
            return Ok(Decoded { text: plain(text), warning: None });
        }
        Some(marked) if is_marked => format!(
            "the file has the byte-order mark of {}, but this character is damaged; save the file again",
            marked.name()
        ),
        Some(chosen) => format!(
            "the file is not valid {}; save it as UTF-8, or give --encoding the encoding that it has",
            chosen.name()
        ),
        None if bytes.contains(&0) => {
            text.truncate(text.find('\0').unwrap_or(text.len()));
            "the file is not UTF-8 text, and may be binary data; for UTF-16 without a byte-order mark, \
             give --encoding utf-16le"
                .to_owned()
        }
        None => {
            "the file is not UTF-8; save it as UTF-8, or name its encoding, such as --encoding gbk \
                 or --encoding windows-1252"
                .to_owned()
        }
    };
    let before = plain(text);
    let line = before.split('\n').count() as u32;
    let column = before.chars().rev().take_while(|c| *c != '\n').count() as u32 + 1;
    let whole = encoding.unwrap_or(UTF_8).decode(&bytes).0;
    Err(Diagnostic::new(message).at(name, &text_file::plain(&whole), line, column))
}

/// [`text_file::plain`], without a copy if nothing changes.
fn plain(text: String) -> String {
    match text_file::plain(&text) {
        Cow::Borrowed(plain) if plain.len() == text.len() => text,
        plain => plain.into_owned(),
    }
}
