//! `check` on documents: reStructuredText, the attributes of embedded runs, and links of other sites.

use files::{Kind, kind_of};

use crate::common::command::{ends, playground};
use crate::common::scratch::Scratch;

const VALID: &str = "\n<consensus-playground protocol=\"raft\"></consensus-playground>\n";

/// Checks a document, and returns both output streams.
fn check(status: i32, name: &str, document: &str) -> String {
    let file = Scratch::new(name, document.as_bytes());
    let output = playground(&["check", file.path()], None);
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(status), "{document}\n{printed}");
    printed
}

#[test]
fn a_failure_in_restructured_text_is_reported_at_its_line() {
    for opening in [
        ".. code-block:: consensus",
        ".. code:: text",
        ".. sourcecode:: consensus\n     :caption: A run",
        "A run::",
        ".. note::\n\n  .. code-block:: consensus",
    ] {
        let document = format!(
            "Notes\n~~~~~\n\n{opening}\n\n     protocol raft\n\n     expect leader n1\n\nThe end.\n"
        );
        for name in ["notes.RST", "notes.txt"] {
            let printed = check(1, name, &document);
            assert!(
                printed.contains(&format!("{name}:{}:", 7 + opening.lines().count())),
                "{printed}"
            );
        }
    }
    check(2, "a.rst", ".. highlight:: consensus\n\n::\n\n  protocl raft\n");
    check(2, "a.rst", "`A run <https://example.org/?scenario=raft/none>`_\n");
    check(2, "a.rst", ".. raw:: html\n\n   <consensus-playground\n     scenario=\"raft/none\">\n");
    check(
        1,
        "a.md",
        "```{code-block} consensus\n:caption: A\n\nprotocol raft\nexpect leader n1\n```\n",
    );
}

#[test]
fn each_mistake_in_an_element_or_an_address_is_reported() {
    let cases = [
        ("<consensus-playground senario='raft/figure-8'>", "did you mean “scenario”"),
        ("<consensus-playground scenario='raft/figure-8' view='lane'>", "did you mean “lanes”"),
        ("<consensus-playground consistency='s1.cut-n3-100'>", "cut off"),
        ("[A lesson](https://playground.example/?lesson=nope)", "no lesson “nope”"),
        ("<consensus-playground scenario='raft/figure-8' nodes=3>", "`nodes` needs `protocol`"),
        ("<CONSENSUS-PLAYGROUND height=300>", "shows nothing"),
        ("<iframe src='https://a.org/embed/?protocol=raft&amp;speed=9'>", "`speed`"),
        ("https://a.org/?scenario=raft/figure-8 https://a.org/?lesson=7", "no lesson “7”"),
        ("https://a.org/any.html#v1.GwAEcmFmdAMB", "characters are missing"),
    ];
    let printed = check(2, "wrong.md", &cases.map(|(line, _)| line).join("\n"));
    for (line, (_, message)) in (1..).zip(cases) {
        assert!(
            printed.contains(message) && printed.contains(&format!("wrong.md:{line}:")),
            "{message}: {printed}"
        );
    }
}

#[test]
fn foreign_links_and_attributes_are_no_mistakes() {
    let lines = [
        "[a](https://example.org/CHANGELOG.html#v1.2.0) [b](#v2.0) [c](#v1.x) [d](rfc.html#s1.2)",
        "https://example.org/api.html#v1.PodSpec https://example.org/?protocol=https",
        "https://example.org/learn/?lesson=3 https://example.org/plan?scenario=best/case",
        "https://example.org/s/abc/file `?lesson=NAME` `<consensus-playground>`",
        "<consensus-playground id=a class=b data-c aria-label=d :scenario='e' @ready='f' v-if='g'>",
        "<consensus-playground scenario='{{ page.run }}' at={step + one}>",
        VALID,
    ];
    check(0, "foreign.md", &lines.join("\n"));
}

#[test]
fn a_wrapped_link_is_whole_in_a_mail_and_broken_in_markdown() {
    let link = ends(0, &["link", "raft/figure-8"], None);
    let (start, end) = link.trim().split_at(60);
    let mail = format!("Ann wrote:\n> {start}\n> {end} is my run.\n");
    check(0, "mail.txt", &mail);
    check(2, "mail.md", &mail);
}

#[test]
fn each_output_has_its_own_kind() {
    for (kind, arguments) in [
        (Kind::History, ["run", "quorum/stale-read", "--history"]),
        (Kind::Picture, ["why", "raft/two-votes-in-a-term", "--svg"]),
        (Kind::Report, ["history", "tests/stored/files/stale.jsonl", "--html"]),
    ] {
        let file = Scratch::new("output", b"");
        playground(&[&arguments[..], &[file.path()]].concat(), None);
        assert_eq!(kind_of(file.path().as_ref()), kind);
    }
}
