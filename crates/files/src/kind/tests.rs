//! The kinds of clear, damaged and misleading contents.

use super::Kind::*;
use super::*;

const LINK: &str = "v1.GwAEcmFmdAMBx7Gq0ZkPqA9_bQ2";
/// Contents whose kind no name changes.
const CLEAR: &[(Kind, &str)] = &[
    (Scenario, "# 领导者\nprotocol raft # five\nnodes 5\nrun 100\n"),
    (Scenario, "protocol written\nnodes 2\nprogram\n#: task Do it\ndef on_start():\n    pass\n"),
    (Chapter, "chapter time\ntitle Time\n\nlesson clocks\n"),
    (Source, "cluster(nodes=2)\ndisk(n=0)\n"),
    (Source, "\"\"\"See ?scenario=raft/a.\n\nMore words.\"\"\"\ndef on_start(:\n"),
    (Source, "from consensus_playground import (\n    budget,\n    rule,\n)\n"),
    (Source, "import itertools\n\n@dataclass\nclass Vote:\n    term: int\n"),
    (Source, "@dataclass(\n    frozen=True,\n)\nclass Vote:\n    term: int\n"),
    (Task, "#: task Elect one\nLIMIT = 3\ndef on_start():\n    pass\n"),
    (History, "{\"history\":1,\"object\":\"kv\"}\n{\"client\":\"A\",\"call\":1}\n"),
    (ForeignHistory, "{\"history\": 1}\n{\"client\": \"A\", \"call\": 1}\n"),
    (ForeignHistory, "{\"history\":1}\n{\"call\":1,\"client\":\"A\"}\n"),
    (ForeignHistory, "{\"client\":\"A\",\"call\":2,\"do\":\"read\"}\n"),
    (ForeignHistory, "[\n {\n  \"process\" : 0,\n  \"type\" : \"invoke\"\n"),
    (ForeignHistory, "{\"ClientId\":1,\"Input\":{}}\n"),
    (ForeignHistory, "; etcd\n[{:process 0, :type :invoke, :f :read}]\n"),
    (ForeignHistory, "sep=;\n\"Client\";\"Call\";\"Return\";\"Do\"\n"),
    (ForeignHistory, "do\tclient\tcall\n"),
    (ForeignHistory, "0\t:invoke\t:read\tnil\n"),
    (ForeignHistory, "w(1,2,0,0)\n"),
    (Recording, "{\"trace\":1,\"nodes\":[\"n0\"],\"seed\":1}\n"),
    (ForeignRecording, "{\"nodes\": [\"a\"], \"trace\": 1}\n"),
    (ForeignRecording, "{\"event\":{\"nid\":\"1\",\"role\":\"StateLeader\"}}\n"),
    (Export, "{\n \"format\": \"consensus-playground/run\",\n"),
    (Document, "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<p>Mine"),
    (Document, "{\"cells\": [{\"cell_type\": \"raw\", \"metadata\": {\"type\": 1, \"f\": 2}"),
    (Link, "<https://example.org/?lang=zh&amp;scenario=raft/figure-8>\n"),
];

fn encodings(text: &str) -> [Vec<u8>; 5] {
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    [
        text.into(),
        text.replace('\n', "\r").into(),
        format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
        windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        windows.into(),
    ]
}

#[test]
fn clear_content_decides_under_any_name_and_encoding() {
    for (kind, text) in CLEAR {
        for name in ["", "-", "a.txt", "a.md", "a.py", "a.edn", "a.wasm", "a.scenario", "a.svg"] {
            for bytes in encodings(text) {
                assert_eq!(classify(name, &bytes), *kind, "{name}: {text}");
            }
        }
    }
}

#[test]
fn a_head_may_end_anywhere() {
    for (kind, start, rest) in [
        (Scenario, "protocol raft\n", "title 领导者 👩\nrun 100\n"),
        (History, "{\"history\":1}\n", "{\"client\":\"甲\",\"call\":1}\n"),
    ] {
        for (start, whole) in encodings(start).iter().zip(encodings(&format!("{start}{rest}"))) {
            for end in start.len()..whole.len() {
                assert_eq!(classify("", &whole[..end]), kind, "{end}");
            }
        }
    }
}

#[test]
fn damaged_files_keep_their_kind_and_prose_gets_none() {
    for (kind, name, text) in [
        (Source, "b.PY", "x = ("),
        (Source, "b.py.GZ", ""),
        (Module, "a.wasm", "404"),
        (Scenario, "a.scenario", "hello"),
        (Scenario, "", "protocl raft\nnodes 3\n"),
        (Scenario, "", "protocol raft\nfrobnicate n1\n"),
        (Scenario, "", "nodes 3\nprotocol raft\n"),
        (Chapter, "", "chaptre time\ntitle Time\n"),
        (ForeignHistory, "", "starting\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\n"),
        (ForeignRecording, "", "started\nalice {\"alice\":1}\n"),
        (ForeignRecording, "", "log\n{\"msg\":{\"state\":{\"current_view\":2}}}\n"),
        (Unknown, "", "protocol design is hard.\n"),
        (Unknown, "", "protocol buffers\nare a format for structured data.\n"),
        (Unknown, "", "chapter one\nIt was a dark night.\n"),
        (Unknown, "a.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"></svg>"),
        (Unknown, "a.json", "{\"name\": \"a\", \"type\": \"module\"}"),
        (Unknown, "a.csv", "name,grade\n"),
        (Unknown, "", "v1.2.0\n"),
        (Unknown, "", "raft/figure-8"),
        (Unknown, "", ""),
        (Document, "a.md", "# Notes\nprotocol overview\n"),
        (Document, "a.md", "# Notes\n\n    protocol raft\n    nodes 3\n"),
        (Document, "", "# Notes\n```python\n#: task a\ndef f():\n```\n"),
        (Document, "", "Notes::\n\n   protocol raft\n"),
    ] {
        assert_eq!(classify(name, text.as_bytes()), kind, "{name}: {text}");
    }
}

#[test]
fn one_link_is_a_link_and_more_is_a_document() {
    let (start, end) = LINK.split_at(12);
    for (kind, text) in [
        (Link, LINK),
        (Link, "v1.x"),
        (Link, &format!("（#{LINK}）。")),
        (Link, &format!("https://a.org/#{start}\n> {end}?utm_source=x")),
        (Link, &format!("https%3A%2F%2Fa.org%2F%23{LINK}")),
        (Link, "?protocol=raft"),
        (Link, "?lesson=copies"),
        (Link, "#s1.cut-n3-100"),
        (Link, "https://a.org/s/raft/figure-8/"),
        (Document, &format!("{LINK}\n{LINK}")),
        (Document, &format!("See #{LINK}")),
        (Document, &format!("#{LINK} is my answer")),
        (Document, "?scenario=a/b ?scenario=a/c"),
    ] {
        assert_eq!(classify("", text.as_bytes()), kind, "{text}");
    }
    for anchor in ["v1.2.0", "v2.0-beta", "v1.x", "v1.PodSecurityContext", "v1.10-API"] {
        assert!(!is_packed_run(anchor), "{anchor}");
    }
}

#[test]
fn a_spreadsheet_is_known_by_its_container_and_by_its_name_or_entries() {
    for (is_one, name, head) in [
        (true, "a.XLSX", &b"PK\x03\x04"[..]),
        (true, "a.numbers", b"PK\x03\x04"),
        (true, "a.xls", b"\xd0\xcf\x11\xe0"),
        (true, "-", b"PK\x03\x04...xl/workbook.xml"),
        (true, "a.csv", b"PK\x03\x04mimetypeapplication/vnd.oasis.opendocument.spreadsheet"),
        (false, "a.xls", b"client\tcall\treturn\tdo\n"),
        (false, "a.zip", b"PK\x03\x04history.edn"),
    ] {
        assert_eq!(is_spreadsheet(name, head), is_one, "{name}");
    }
}
