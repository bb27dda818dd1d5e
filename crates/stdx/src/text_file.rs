//! Text as people save it: behind a byte-order mark, in UTF-16, or with the line ends of Windows and of old
//! Macs.

use std::borrow::Cow;

const MARK: char = '\u{feff}';

/// The text in UTF-8, or in UTF-16 after its mark, that may be damaged or cut anywhere. U+FFFD replaces what
/// cannot be decoded.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    let (units, unit): (_, fn([u8; 2]) -> u16) = match bytes {
        [0xff, 0xfe, units @ ..] => (units, u16::from_le_bytes),
        [0xfe, 0xff, units @ ..] => (units, u16::from_be_bytes),
        _ => return String::from_utf8_lossy(bytes),
    };
    let units: Vec<u16> = units.as_chunks().0.iter().map(|pair| unit(*pair)).collect();
    String::from_utf16_lossy(&units).into()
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
            ("old Macs", TEXT.replace('\n', "\r").into_bytes()),
        ] {
            assert_eq!(plain(&decode_lossy(&bytes)), TEXT, "{way}");
        }
        assert!(plain(&TEXT.replace('\n', "\r\n")).lines().eq(TEXT.lines()));
    }
}
