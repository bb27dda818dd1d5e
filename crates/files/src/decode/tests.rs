//! The cases that the page's decoder must pass too, and the encodings that only this one knows.

use super::*;

fn decoded(bytes: &[u8]) -> String {
    match decode("a", bytes.to_vec(), |_| true) {
        Ok(Decoded { text, guess }) => format!("{} {text}", guess.unwrap_or("Unicode")),
        Err(Diagnostic { message, position, .. }) => {
            let (position, is_binary) = (position.unwrap(), message.contains("binary"));
            let word = if is_binary { "binary" } else { "damaged" };
            format!("{word} {}:{}", position.line, position.column)
        }
    }
}

#[test]
fn each_case_has_its_text_or_its_position() {
    for case in include_str!("cases.txt").lines().filter(|line| !line.starts_with('#')) {
        let (escaped, expected) = case.split_once(" => ").unwrap();
        let mut pieces = escaped.split('%');
        let mut bytes = pieces.next().unwrap().as_bytes().to_vec();
        for piece in pieces {
            bytes.push(u8::from_str_radix(&piece[..2], 16).unwrap());
            bytes.extend(piece[2..].bytes());
        }
        assert_eq!(decoded(&bytes).trim_end(), expected, "{escaped}");
    }
}

#[test]
fn a_sentence_is_enough_for_other_encodings() {
    for (encoding, text) in [
        (encoding_rs::WINDOWS_1251, "Лидер отправляет запись всем последователям."),
        (encoding_rs::BIG5, "領導者把這個條目傳送給所有的跟隨者。"),
        (encoding_rs::EUC_KR, "리더는 모든 팔로워에게 항목을 보냅니다."),
    ] {
        assert_eq!(decoded(&encoding.encode(text).0), format!("{} {text}", encoding.name()));
    }
}

#[test]
fn two_spellings_of_a_character_stay_different() {
    for bytes in [&b"\xa1\xa1,\xa3\xa0,\xd3\xe0\xb6\xee"[..], b"\x81\xe0,\x87\x90,\x82\xa0"] {
        let text = decode("a", bytes.to_vec(), |_| true).unwrap().text;
        let cells: Vec<&str> = text.split(',').collect();
        assert_ne!(cells[0], cells[1]);
    }
}

#[test]
fn the_first_letter_may_stand_far_into_the_file() {
    let bytes = [&b"a,b\n".repeat(SAMPLE_BYTES)[..], &GBK.encode("余额\n").0].concat();
    assert!(decoded(&bytes).ends_with("a,b\n余额\n"));
}
