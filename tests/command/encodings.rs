//! Every command reads the same encodings, and names its guess.

use crate::common::command::{complains, playground};
use crate::common::scratch::Scratch;

/// The text “余额” in GBK, “残高” in Shift JIS and “café” in Windows-1252.
const WORDS: [(&[u8], &str, &str); 3] = [
    (b"\xd3\xe0\xb6\xee", "余额", "GBK"),
    (b"\x8e\x63\x8d\x82", "残高", "Shift_JIS"),
    (b"caf\xe9", "café", "windows-1252"),
];
const TABLE: &str = "client,call,return,do,key,found\nA,1,2,read,x,@\n";

#[test]
fn every_command_shows_the_letters_of_a_legacy_encoding() {
    for (command, template) in [
        (&["run", "-"][..], "protocol raft\nnote @\n"),
        (&["show", "-"], "protocol raft\ntitle @\n"),
        (&["history", "-"], TABLE),
        (&["check", "-"], "```consensus\nprotocol raft\nexpect leader n1 # @\n```\n"),
        (&["explore", "-", "--nodes=1"], "def action_go():\n    assert False, \"@\"\n"),
        (&["trace", "-"], "a {\"a\":1}\n@\n"),
    ] {
        for (bytes, text, encoding) in WORDS {
            let (start, end) = template.split_once('@').unwrap();
            let output =
                playground(command, Some(&[start.as_bytes(), bytes, end.as_bytes()].concat()));
            let [printed, errors] =
                [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
            assert!(printed.contains(text), "{command:?} {encoding}: {printed}{errors}");
            let guess = format!("- is not UTF-8, and was read as {encoding};");
            assert_eq!(errors.matches(&guess).count(), 1, "{command:?}: {errors}");
        }
    }
}

#[test]
fn damaged_text_and_office_files_get_their_own_message() {
    for command in ["run", "check", "history", "trace"] {
        for (name, bytes, message) in [
            ("a", &b"caf\xc3\xa9\ncaf\xe9\n"[..], ":2:4: expected UTF-8 text, found a damaged"),
            ("a", b"\x89PNG\r\n\x1a\n\0\0", ":1:1: expected UTF-8 text, found binary data"),
            ("a.xlsx", b"PK\x03\x04", "found a spreadsheet; save it as CSV"),
            ("a.docx", b"PK\x03\x04[Content_Types].xml", "found an office document"),
        ] {
            let error = complains(&[command, Scratch::new(name, bytes).path()], b"");
            assert!(error.contains(message), "{command}: {error}");
        }
    }
}
