//! The claims of documents, and their positions.

use super::*;

fn of(document: &str) -> Vec<(usize, Claim)> {
    claims("", document).into_iter().map(|Found { line, claim, .. }| (line, claim)).collect()
}

fn block(text: &str) -> Claim {
    Claim::Text { text: text.to_owned(), is_block: true }
}

#[test]
fn fences_are_found_in_lists_and_quotations_and_others_are_not() {
    let document = "a\n```consensus\nprotocol raft\n```\n> ~~~~ consensus x\n\
                    > protocol abd\n> ~~~\n\
                    > ~~~~\n- ```{consensus}\n  nodes 3\n  ```\n```text\n\
                    ```consensus\n?scenario=a/b\n```\n\
                    ```consensus\nopen";
    assert_eq!(
        of(document),
        [
            (2, block("protocol raft\n")),
            (5, block("protocol abd\n~~~\n")),
            (9, block("nodes 3\n")),
            (14, Claim::Address("?scenario=a/b".into())),
            (16, block("open")),
        ]
    );
}

#[test]
fn a_poster_is_no_claim_and_a_block_of_a_slide_show_is_one() {
    let document = "<consensus-playground scenario='a/b'><img src='b.svg' alt='B'></consensus-playground>\n\
                    <pre><code class='consensus'>nodes 3</code></pre>";
    let found: Vec<_> = of(document).into_iter().map(|(_, claim)| claim).collect();
    assert_eq!(found.len(), 2);
    assert!(
        found.contains(&Claim::Address("?scenario=a/b".into()))
            && found.contains(&block("nodes 3"))
    );
}

#[test]
fn html_is_read_as_generators_write_it() {
    let document = "<pre><code class=\"hljs language-consensus\">protocol x\nnote a &lt; b &amp;lt;\n\
                    </code></pre>\n<consensus-playground scenario='a/b' at=3 autoplay>\n\
                    <consensus-playground protocol=raft nodes=\"5\" height=300>\n\
                    <consensus-playground scenario=\"v1.AAA\">";
    let text = "protocol raft\nnodes 5\n".to_owned();
    assert_eq!(
        of(document),
        [
            (0, block("protocol x\nnote a < b &lt;\n")),
            (4, Claim::Address("?scenario=a/b".into())),
            (5, Claim::Text { text, is_block: false }),
            (6, Claim::Address("#v1.AAA".into())),
        ]
    );
}

#[test]
fn links_are_found_without_the_text_around_them() {
    let document = "[a](https://x/#v1.AbC-_9).\n`#v1.…` and #v2 and ?protocol=raft&amp;nodes=3&at=4 \n\
                    <a href=\"embed/?lang=zh&amp;scenario=raft%2Fb\">, x/?protocol=raft#v1.Q what? #1";
    assert_eq!(
        of(document),
        [
            (1, Claim::Address("https://x/#v1.AbC-_9".into())),
            (2, Claim::Address("?protocol=raft&amp;nodes=3&at=4".into())),
            (3, Claim::Address("embed/?lang=zh&amp;scenario=raft%2Fb".into())),
            (3, Claim::Address("x/?protocol=raft#v1.Q".into())),
        ]
    );
}

#[test]
fn blocks_in_the_ways_of_generators_are_found() {
    let text = "protocol raft\nnodes 3\n";
    let indented = text.replace("protocol", "    protocol").replace("nodes", "    nodes");
    for (line, document) in [
        (3, format!("!!! note\n\n    ```consensus\n{indented}    ```\n")),
        (2, format!("=== \"Raft\"\n    ```consensus\n{indented}    ```\n")),
        (2, format!("<div markdown>\n```consensus\n{text}```\n</div>\n")),
        (2, format!("````{{note}}\n```{{consensus}}\n{text}```\n````\n")),
        (1, "<PRE>\n<pre class='x'><span>protocol</span> raft\nnodes 3\n</pre>".to_owned()),
        (1, format!("<!doctype html>\n<pre><code>{text}</code></pre>")),
    ] {
        let found = of(&document);
        assert!(found.iter().any(|one| *one == (line, block(text))), "{document}: {found:?}");
        assert_eq!(found.len(), 1, "{document}: {found:?}");
    }
}

#[test]
fn a_link_is_found_after_three_megabytes() {
    let section = "## What is a quorum?\n\nSee [a](b.md#c) and `x#1`, or <code>a < b</code>.\n\n";
    let page = section.repeat(40_000) + "[a](?scenario=raft/b)\n" + &"?a=#v1.".repeat(2_000);
    assert!(of(&page).contains(&(160_001, Claim::Address("?scenario=raft/b".into()))));
}

#[test]
fn columns_count_characters_and_margins() {
    for (document, position) in [
        ("见：https://a.org/?scenario=raft/b。", (1, 3)),
        ("> ```consensus\n> protocol raft\n> ```\n", (1, 3)),
        (".. code:: consensus\n   :name: a\n\n   nodes 3\n", (3, 4)),
    ] {
        let found: Vec<_> = claims("", document).iter().map(|it| (it.line, it.column)).collect();
        assert_eq!(found, [position], "{document}");
    }
}
