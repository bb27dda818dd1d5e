//! Every command refuses a file that is not UTF-8, and reads it with `--encoding`.

use crate::common::command::{complains, playground};
use crate::common::scratch::Scratch;

/// A word's bytes, the word, and the encoding.
const WORDS: [(&[u8], &str, &str); 3] = [
    (b"\xd3\xe0\xb6\xee", "余额", "gbk"),
    (b"\x8e\x63\x8d\x82", "残高", "shift_jis"),
    (b"caf\xe9", "café", "windows-1252"),
];
const TABLE: &str = "client,call,return,do,key,found\nA,1,2,read,x,@\n";
const NOT_UTF8: &str = "the file is not UTF-8; save it as UTF-8, or name its encoding";

fn filled(template: &str, word: &[u8]) -> Vec<u8> {
    Vec::from_iter(template.split('@').map(str::as_bytes)).join(word)
}

/// The exit status, and standard output followed by standard error.
fn result(arguments: &[&str], input: &[u8]) -> (i32, String) {
    let output = playground(arguments, Some(input));
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), printed)
}

#[test]
fn every_command_needs_the_encoding_and_then_shows_the_letters() {
    for (command, template) in [
        (&["run", "-"][..], "protocol raft\nnote @\n"),
        (&["show", "-"], "protocol raft\ntitle @\n"),
        (&["history", "-"], TABLE),
        (&["check", "-"], "```consensus\nprotocol raft\nexpect leader n1 # @\n```\n"),
        (&["explore", "-", "--nodes=1"], "def action_go():\n    assert False, \"@\"\n"),
        (&["trace", "-"], "a {\"a\":1}\n@\n"),
        (
            &["sql", "-", "--level=mysql/serializable"],
            "CREATE TABLE t (a TEXT);\nT1: INSERT INTO t VALUES ('@');\n",
        ),
        (&["nodes", "--play=-", "--bin=false"], "crash @\n"),
        (&["test", "--nodes-file=-", "--bin=false"], "@! n2\n"),
    ] {
        for (bytes, text, encoding) in WORDS {
            let input = filled(template, bytes);
            let (status, printed) = result(command, &input);
            assert!(status != 0 && printed.contains(NOT_UTF8), "{command:?}: {printed}");
            let (_, printed) = result(&[command, &["--encoding", encoding]].concat(), &input);
            assert!(printed.contains(text) && !printed.contains("UTF-8"), "{command:?}: {printed}");
        }
    }
}

/// MySQL takes “Олег” and “олег” for one key. The same bytes in GBK are two different keys.
#[test]
fn russian_sql_keeps_its_duplicate_key() {
    let script = b"CREATE TABLE users (name VARCHAR(9) PRIMARY KEY);\n\
        T1: INSERT INTO users VALUES ('\xce\xeb\xe5\xe3');\n\
        T2: INSERT INTO users VALUES ('\xee\xeb\xe5\xe3');\n";
    let command = ["sql", "-", "--level=mysql/repeatable-read"];
    let error = complains(&command, script);
    assert!(error.contains(&format!(":2:32: {NOT_UTF8}")), "{error}");
    let (_, printed) = result(&[&command[..], &["--encoding=windows-1251"]].concat(), script);
    assert!(printed.contains("'олег'") && printed.contains("T2: duplicate key"), "{printed}");
}

#[test]
fn one_encoding_serves_a_folder_that_also_has_unicode() {
    let (gbk, word, _) = WORDS[0];
    let template = "protocol raft\nexpect leader n1 # @\n";
    let text = template.replace('@', word);
    let wide = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let folder = files::Scratch::with([
        ("gbk.txt", filled(template, gbk)),
        ("plain.txt", text.into_bytes()),
        ("wide.txt", wide),
    ])
    .unwrap();
    let (_, printed) = result(&["check", folder.path().to_str().unwrap(), "--encoding=gbk"], b"");
    assert_eq!(printed.matches(word).count(), 3, "{printed}");
    assert_eq!(printed.matches("warning").count(), 1, "{printed}");
    assert!(printed.contains("plain.txt is valid UTF-8, and was read as UTF-8, not as GBK"));
}

#[test]
fn a_class_list_is_read_in_the_encoding() {
    let (gbk, word, _) = WORDS[0];
    let list = Scratch::new("class.csv", &filled("name,link\n@,none\n", gbk));
    let command = ["check", "--task=tests/stored/files/task.py", list.path(), "--csv"];
    assert!(result(&command, b"").1.contains(NOT_UTF8));
    let (_, printed) = result(&[&command[..], &["--encoding=gbk"]].concat(), b"");
    assert!(printed.contains(&format!(",2,\"{word}\",")), "{printed}");
}

#[test]
fn utf16_without_its_mark_is_classified_after_decoding() {
    let source = "def action_go():\n    assert False, \"wide\"\n";
    let wide: Vec<u8> = source.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert!(complains(&["explore", "-"], &wide).contains("give --encoding utf-16le"));
    let (status, printed) = result(&["explore", "-", "--nodes=1", "--encoding=utf-16le"], &wide);
    assert!(status == 1 && printed.contains("wide"), "{printed}");
}

#[test]
fn a_wrong_encoding_is_refused() {
    for (encoding, message) in [
        ("cp936", "expected an encoding such as gbk"),
        ("hz-gb-2312", "expected an encoding such as gbk"),
        ("gbk", ":2:10: the file is not valid GBK"),
    ] {
        let error =
            complains(&["run", "-", "--encoding", encoding], b"protocol raft\ntitle caf\xe9\n");
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn damaged_text_and_office_files_get_their_own_message() {
    for command in ["run", "check", "history", "trace"] {
        for (name, bytes, message) in [
            (
                "a",
                &b"\xef\xbb\xbf\ncaf\xe9\n"[..],
                ":2:4: the file has the byte-order mark of UTF-8",
            ),
            ("a", b"\x89PNG\r\n\x1a\n\0\0", ":1:1: the file is not UTF-8 text, and may be binary"),
            ("a.xlsx", b"PK\x03\x04", "found a spreadsheet; save it as CSV"),
            ("a.docx", b"PK\x03\x04[Content_Types].xml", "found an office document"),
        ] {
            let error = complains(&[command, Scratch::new(name, bytes).path()], b"");
            assert!(error.contains(message), "{command}: {error}");
        }
    }
}
