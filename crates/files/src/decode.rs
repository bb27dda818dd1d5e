//! Turns a file's bytes into text: Unicode, or else a guessed legacy encoding.
//!
//! `www/lib/file-text.js` follows the same rules with the browser's tables. `decode/cases.txt` tests both.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, GBK, SHIFT_JIS, WINDOWS_1252};
use stdx::text_file;

use crate::Diagnostic;

/// With fewer different non-ASCII bytes, chardetng often takes Chinese for Korean, or French for Polish.
const DETECTOR_BYTES_MIN: usize = 24;
/// The part of a file, from its first non-ASCII byte, that decides the encoding.
const SAMPLE_BYTES: usize = 1 << 18;
/// The sample begins this much earlier, since the first non-ASCII byte may be in the middle of a word.
const CONTEXT_BYTES: usize = 16;
const CHARACTER_BYTES_MAX: usize = 4;

/// A file's text, and the name of its encoding if that is a guess.
pub(crate) struct Decoded {
    pub text: String,
    pub guess: Option<&'static str>,
}

/// Decodes a file. A guessed encoding is used only if `accepts` returns true for the decoded text.
pub(crate) fn decode(
    name: &str,
    bytes: Vec<u8>,
    accepts: fn(&str) -> bool,
) -> Result<Decoded, Diagnostic> {
    let is_utf16 =
        matches!(bytes[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, _, ..] | [_, 0, ..]);
    let unicode = |text| Decoded { text, guess: None };
    if !is_utf16 && str::from_utf8(&bytes).is_ok() {
        return Ok(unicode(text_file::decode(bytes).expect("it is UTF-8")));
    }
    let line = match text_file::decode(bytes.clone()) {
        Ok(text) => return Ok(unicode(text)),
        Err(line) => line,
    };
    let is_binary = bytes.iter().any(|byte| matches!(byte, 0..=6 | 0x0e..=0x19));
    let legacy = (!is_utf16 && !is_binary).then(|| decode_legacy(&bytes)).flatten();
    if let Some(decoded) = legacy.filter(|decoded| accepts(&decoded.text)) {
        return Ok(decoded);
    }
    let text = text_file::decode_lossy(&bytes);
    let wrong = text.lines().nth(line as usize - 1).unwrap_or_default();
    let column = text_file::plain(wrong).chars().take_while(|c| *c != '\u{fffd}').count();
    let message = match is_binary && !is_utf16 {
        true => "expected UTF-8 text, found binary data",
        false => "expected UTF-8 text, found a damaged character; save the file as UTF-8",
    };
    Err(Diagnostic::new(message).at(name, &text_file::plain(&text), line, column as u32 + 1))
}

fn decode_legacy(bytes: &[u8]) -> Option<Decoded> {
    if is_damaged_utf8(bytes) {
        return None;
    }
    let start = bytes.iter().position(|byte| !byte.is_ascii())?.saturating_sub(CONTEXT_BYTES);
    let sample = &bytes[start..bytes.len().min(start + SAMPLE_BYTES)];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, start + sample.len() == bytes.len());
    let different: BTreeSet<&u8> = sample.iter().filter(|byte| !byte.is_ascii()).collect();
    let patterned = by_pattern(sample).filter(|_| different.len() < DETECTOR_BYTES_MIN);
    let detected = detector.guess(None, Utf8Detection::Deny);
    patterned.into_iter().chain([detected, WINDOWS_1252]).find_map(|encoding| {
        let text = encoding.decode_without_bom_handling_and_without_replacement(bytes)?;
        // The bytes that a code page leaves undefined become these control characters.
        let is_text = !text.contains(|c| ('\u{80}'..='\u{9f}').contains(&c));
        (is_text && keeps_characters_apart(encoding, bytes)).then(|| Decoded {
            text: text_file::plain(&text).into_owned(),
            guess: Some(encoding.name()),
        })
    })
}

/// True for UTF-8 that was cut off, has stray bytes, or was joined with text in another encoding.
fn is_damaged_utf8(bytes: &[u8]) -> bool {
    let (mut valid, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    // Many Chinese and Japanese characters are valid UTF-8 by chance.
    let is_legacy = || pairs(bytes).all(is_common_chinese) || pairs(bytes).all(is_common_japanese);
    bytes.starts_with("\u{feff}".as_bytes())
        || bytes.iter().all(|byte| !(0x80..0xfe).contains(byte))
        || str::from_utf8(bytes).is_err_and(|error| error.error_len().is_none())
        || valid >= invalid && !is_legacy()
}

/// The encoding whose common characters make up most of the non-ASCII bytes.
fn by_pattern(bytes: &[u8]) -> Option<&'static Encoding> {
    fn is_most(votes: impl Iterator<Item = bool>) -> bool {
        votes.map(|vote| if vote { 1 } else { -1 }).sum::<i64>() > 0
    }
    let is_letter = |at: Option<&u8>| at.is_some_and(u8::is_ascii_alphabetic);
    let mut end = 0;
    let western = bytes.chunk_by(|a, b| a.is_ascii() == b.is_ascii()).filter_map(|run| {
        let before = is_letter(bytes[..end].last());
        end += run.len();
        (!run.is_ascii()).then(|| match run {
            [0xc0..=0xff] => true,
            [_] => before,
            [0xc0..=0xff, 0xdf..=0xff] => before || is_letter(bytes.get(end)),
            _ => false,
        })
    });
    if is_most(pairs(bytes).map(is_common_japanese)) {
        Some(SHIFT_JIS)
    } else if is_most(western) {
        Some(WINDOWS_1252)
    } else {
        is_most(pairs(bytes).map(is_common_chinese)).then_some(GBK)
    }
}

/// The non-ASCII characters of a text in a two-byte encoding, each after the ASCII byte before it, or 0.
fn pairs(bytes: &[u8]) -> impl Iterator<Item = [u8; 3]> {
    let mut rest = bytes;
    std::iter::from_fn(move || {
        let (ascii, pair) = rest.split_at(rest.iter().position(|byte| !byte.is_ascii())?);
        rest = pair.get(2..).unwrap_or_default();
        Some([ascii.last(), pair.first(), pair.get(1)].map(|byte| byte.copied().unwrap_or(0)))
    })
}

/// True for kana and common kanji. After a letter, the same bytes are more often Western, as in “it’s”.
fn is_common_japanese([before, pair @ ..]: [u8; 3]) -> bool {
    !before.is_ascii_alphabetic() && matches!(pair, [0x81..=0x83 | 0x88..=0x98, 0x40..=0xfc])
}

/// True for the characters of GB 2312.
fn is_common_chinese([_, pair @ ..]: [u8; 3]) -> bool {
    matches!(pair, [0xa1..=0xa9 | 0xb0..=0xf7, 0xa1..=0xfe])
}

/// False if the bytes spell one character in two ways, as GBK and Shift JIS allow. A checker would then take
/// two different values for equal.
fn keeps_characters_apart(encoding: &'static Encoding, mut bytes: &[u8]) -> bool {
    if encoding.is_single_byte() {
        return true;
    }
    let mut characters = BTreeMap::new();
    while let Some(start) = bytes.iter().position(|byte| !byte.is_ascii()) {
        let rest = &bytes[start..];
        let length = (1..=CHARACTER_BYTES_MAX.min(rest.len())).find(|length| {
            let spelling = &rest[..*length];
            let decode = || encoding.decode_without_bom_handling_and_without_replacement(spelling);
            characters.entry(spelling).or_insert_with(decode).is_some()
        });
        bytes = &rest[length.unwrap_or(1)..];
    }
    let mut seen = BTreeSet::new();
    characters.values().flatten().all(|character| seen.insert(character))
}
