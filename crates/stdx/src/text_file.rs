//! Text as people save it: behind a byte-order mark, in UTF-16, or with the line ends of Windows and of old
//! Macs. Scenarios, chapters, documents and histories are all read through here, on the command line and in
//! the page, where the browser has decoded a file's bytes.

use std::borrow::Cow;

const MARK: char = '\u{feff}';

/// The text in a file's bytes, ready to be read line by line.
///
/// # Errors
/// The line, from 1, on which it is neither UTF-8 nor UTF-16.
pub fn decode(bytes: Vec<u8>) -> Result<String, u32> {
    let text = match utf16(&bytes) {
        Some((units, unit)) => wide(units, unit)?,
        None => String::from_utf8(bytes).map_err(|error| {
            let good = &error.as_bytes()[..error.utf8_error().valid_up_to()];
            line_after(good.iter().map(|byte| char::from(*byte)))
        })?,
    };
    Ok(match plain(&text) {
        Cow::Borrowed(plain) if plain.len() == text.len() => text,
        plain => plain.into_owned(),
    })
}

/// The text in bytes that may be damaged or cut anywhere; U+FFFD replaces undecodable parts.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    let Some((units, unit)) = utf16(bytes) else { return String::from_utf8_lossy(bytes) };
    let units: Vec<u16> = units.as_chunks().0.iter().map(|pair| unit(*pair)).collect();
    String::from_utf16_lossy(&units).into()
}

type ByteOrder = fn([u8; 2]) -> u16;

/// The bytes after the byte-order mark and their order, if the text is UTF-16.
fn utf16(bytes: &[u8]) -> Option<(&[u8], ByteOrder)> {
    match bytes {
        [0xff, 0xfe, units @ ..] => Some((units, u16::from_le_bytes)),
        [0xfe, 0xff, units @ ..] => Some((units, u16::from_be_bytes)),
        // No text begins with a zero, and every format begins with ASCII.
        [1..=255, 0, ..] => Some((bytes, u16::from_le_bytes)),
        [0, 1..=255, ..] => Some((bytes, u16::from_be_bytes)),
        _ => None,
    }
}

fn wide(bytes: &[u8], unit: ByteOrder) -> Result<String, u32> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(bytes.len() / 2);
    for decoded in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        text.push(decoded.map_err(|_| line_after(text.chars()))?);
    }
    if rest.is_empty() { Ok(text) } else { Err(line_after(text.chars())) }
}

fn line_after(text: impl Iterator<Item = char>) -> u32 {
    let mut line = 1;
    text.for_each(|c| line += u32::from(c == '\n'));
    line
}

/// Text without a byte-order mark, in which a line feed ends every line; one of Windows has it already. A
/// carriage return stands for it only where no line feed does: elsewhere it is part of what was written.
pub fn plain(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix(MARK).unwrap_or(text);
    if text.contains('\r') && !text.contains('\n') {
        return Cow::Owned(text.replace('\r', "\n"));
    }
    Cow::Borrowed(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "protocol raft\ntitle 领导者 👩‍💻\n";

    fn wide_bytes(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn every_way_to_save_a_text_gives_the_same_text() {
        let marked = format!("{MARK}{TEXT}");
        for (way, bytes) in [
            ("UTF-8", TEXT.as_bytes().to_vec()),
            ("UTF-8 with a mark", marked.as_bytes().to_vec()),
            ("UTF-16, little-endian", wide_bytes(&marked, u16::to_le_bytes)),
            ("UTF-16, big-endian", wide_bytes(&marked, u16::to_be_bytes)),
            ("the same without a mark", wide_bytes(TEXT, u16::to_le_bytes)),
            ("the other without a mark", wide_bytes(TEXT, u16::to_be_bytes)),
            ("old Macs", TEXT.replace('\n', "\r").into_bytes()),
        ] {
            assert_eq!(decode(bytes).as_deref(), Ok(TEXT), "{way}");
        }
        let windows = TEXT.replace('\n', "\r\n");
        assert!(decode(windows.into_bytes()).unwrap().lines().eq(TEXT.lines()));
        assert_eq!(decode(Vec::new()).as_deref(), Ok(""));
    }

    #[test]
    fn what_is_no_text_is_told_with_its_line() {
        assert_eq!(decode(b"a\nb\xff".to_vec()), Err(2));
        let half = wide_bytes("\u{feff}a\nb", u16::to_le_bytes);
        assert_eq!(decode([half.as_slice(), b"c"].concat()), Err(2), "half a unit");
        assert_eq!(decode([half.as_slice(), &[0, 0xd8]].concat()), Err(2), "half a character");
    }
}
