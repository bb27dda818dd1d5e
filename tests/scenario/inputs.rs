//! The one reader: the kinds of real files, and every form of link and export.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use consensus_playground::input::{check_address, embed, run_in};
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{presets, text};
use files::{Kind, classify};
use proptest::prelude::*;
use serde_json::json;

use crate::common::command::{self, lacks_node};

const NAME: &str = "raft/figure-8";

fn run(source: &str) -> Link {
    Link { scenario: text::parse(source).unwrap(), recorded: None }
}

#[test]
fn the_files_of_the_repository_have_their_kind_with_and_without_a_name() {
    let folders = [
        "scenarios",
        "content/course",
        "docs",
        "examples",
        "content/subjects",
        "src",
        "crates",
        "www",
        "content/words",
        "pkg/words",
        "tests/stored/files",
    ];
    let mut paths = folders.map(PathBuf::from).to_vec();
    let (mut count, mut wrong) = (0, Vec::new());
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            if !["node_modules", "target", ".venv"].iter().any(|name| path.ends_with(name)) {
                paths.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
            }
            continue;
        }
        let (name, bytes) = (path.to_str().unwrap(), fs::read(&path).unwrap());
        let (named, unnamed) = (classify(name, &bytes), classify("", &bytes));
        let is_prose = matches!(unnamed, Kind::Document | Kind::Unknown);
        let is = |kinds: &[Kind]| kinds.contains(&named) && named == unnamed;
        let is_right = match name.rsplit('.').next().unwrap() {
            "txt" if path.ends_with("figures.txt") => is_prose,
            "txt" if path.starts_with("content/course") => is(&[Kind::Chapter]),
            "txt" if path.starts_with("scenarios") || path.starts_with("tests") => {
                is(&[Kind::Scenario])
            }
            "py" if path.ends_with("conf.py") => named == Kind::Source,
            "py" => is(&[Kind::Source, Kind::Task]),
            "md" | "rst" | "html" => named == Kind::Document && is_prose,
            "svg" => (named == Kind::Picture) == path.ends_with("figure-8.svg"),
            "jsonl" => {
                is(&[Kind::History, Kind::ForeignHistory, Kind::Recording, Kind::ForeignRecording])
            }
            "js" | "mjs" | "css" | "go" | "toml" | "yml" | "json" => is_prose,
            _ => continue,
        };
        count += 1;
        if !is_right {
            wrong.push(format!("{name}: {named:?}, without its name {unnamed:?}"));
        }
    }
    assert!(wrong.is_empty() && count > 500, "of {count}: {wrong:#?}");
}

#[test]
fn every_form_of_link_survives_chat_and_mail() {
    let built_in = run(presets::find(NAME).unwrap().text);
    let (packed, setup) = (link::encode(&built_in), run("protocol raft\nnodes 4\n"));
    for (form, expected) in [
        (format!("#{packed}"), Some(&built_in)),
        (format!("?view=lanes&lang=zh#{packed}"), Some(&built_in)),
        (format!("compare.html?with=raft&at=30&set.reads=lease#{packed}"), Some(&built_in)),
        (format!("embed/?scenario={packed}"), Some(&built_in)),
        (format!("?scenario={NAME}"), Some(&built_in)),
        (format!("index.html?scenario={NAME}&at=20"), Some(&built_in)),
        (format!("embed/?scenario={NAME}&at=300ms&autoplay"), Some(&built_in)),
        ("?protocol=raft&nodes=4".into(), Some(&setup)),
        ("embed/?protocol=raft&nodes=4&speed=2".into(), Some(&setup)),
        ("?lesson=copies&step=2".into(), None),
        ("consistency.html#s1.A-write-140.B-read-300.end".into(), None),
        ("embed/?consistency=s1.A-write-140.end".into(), None),
        ("compare.html?ready=library".into(), None),
    ] {
        let url = format!("https://example.org/play/{form}");
        let encoded: String = (url.chars())
            .map(|c| {
                if c.is_alphanumeric() || ".-".contains(c) {
                    c.into()
                } else {
                    format!("%{:02X}", c as u8)
                }
            })
            .collect();
        let (start, end) = url.split_at(url.len() - 3);
        let ends = [
            "",
            ".",
            ").",
            "!",
            "?",
            "**",
            "/",
            "。",
            "），请看",
            "%E3%80%82",
            "?utm_source=x",
            "&fbclid=a_1",
            "#_=_",
        ];
        let texts = ends.iter().map(|end| format!("{url}{end}")).chain([
            format!("<{url}>\n"),
            format!("[run]({url})"),
            format!("{start} {end}"),
            format!("{start}%20{end}"),
            format!("> {start}\r\n> {end}"),
            url.replace('&', "&amp;"),
            format!("https://filter.example/?url={encoded}&data=1"),
            encoded.replace('%', "%25"),
        ]);
        for text in texts {
            assert_eq!(classify("", text.as_bytes()), Kind::Link, "{text}");
            assert!(
                check_address(&text) == Ok(expected.cloned()),
                "{text}: {:?}",
                check_address(&text).err()
            );
            assert!(
                expected.is_none() || run_in(Kind::Link, &text).ok().as_ref() == expected,
                "{text}"
            );
        }
    }
    for text in [
        format!("https://example.org/s/{NAME}/"),
        format!("{packed} and words"),
        format!("?scenario={NAME}&at=x"),
    ] {
        assert!(run_in(Kind::Link, &text).unwrap() == built_in, "{text}");
    }
}

#[test]
fn stored_links_and_the_pages_comparisons_are_valid() {
    let stored = ["s1", "compare"]
        .map(|name| fs::read_to_string(format!("tests/stored/links/{name}.txt")).unwrap());
    let ids = "consensus leaders library reads loss quorums gossip commit views".split(' ');
    let ready = ids.flat_map(|id| {
        [format!("compare.html?ready={id}"), format!("https://a.org/embed/?compare={id}")]
    });
    let stored = stored.concat();
    for address in
        stored.lines().filter_map(|line| line.split('\t').next()).map(str::to_owned).chain(ready)
    {
        assert_eq!(classify("", address.as_bytes()), Kind::Link, "{address}");
        assert_eq!(check_address(&address).err(), None, "{address}");
    }
    for id in ["copies", "two-leaders", "write-a-vote"] {
        assert_eq!(run_in(Kind::Link, &format!("?lesson={id}")).err(), None);
    }
}

#[test]
fn a_wrong_address_names_its_mistake() {
    for (address, message) in [
        ("?scenario=raft/figure8", "did you mean “raft/figure-8”"),
        ("?senario=raft/figure-8", "did you mean “scenario”"),
        ("?scenario=raft/figure-8&at=2x", "`at`: expected a number"),
        ("?scenario=raft/figure-8&at=2…", "`at`: expected a number"),
        ("?scenario=raft/figure-8&view=lane", "did you mean “lanes”"),
        ("embed/?scenario=raft/figure-8&autopaly", "did you mean “autoplay”"),
        ("?protocol=raft&autoplay=1", "`autoplay`"),
        ("?lesson=copies&step=99", "`step`"),
        ("compare.html?ready=libary", "did you mean “library”"),
        ("compare.html?with=raft&set.reads=fast#v1.A", "`set.reads`"),
        ("#v1.GwAEcmFmdAMB?utm_source=x", "cut off"),
    ] {
        let error = check_address(address).unwrap_err();
        assert!(error.as_str().contains(message), "{address}: {error}");
    }
}

#[test]
fn exports_open_by_their_link_or_their_text() {
    let source = "protocol raft\nrun 100\n";
    let packed = link::encode(&run(source));
    let open = |export: serde_json::Value| run_in(Kind::Export, &export.to_string());
    assert_eq!(open(json!({ "version": 1, "link": packed })), Ok(run(source)));
    assert_eq!(open(json!({ "version": 1, "link": null, "scenario": source })), Ok(run(source)));
    assert!(
        open(json!({ "version": 2, "link": packed })).unwrap_err().as_str().contains("version 2")
    );
    assert!(run_in(Kind::Export, "{\n\"version\": 1,").unwrap_err().as_str().contains("line 2"));
    assert_eq!(
        run_in(Kind::Replay, &format!("<a href=\"https://a.org/#{packed}\">")),
        Ok(run(source))
    );
    assert!(run_in(Kind::Replay, "<p>").unwrap_err().as_str().contains("no link"));
}

#[test]
fn check_and_the_element_accept_the_same_attributes() {
    if lacks_node("the comparison with the element's attributes") {
        return;
    }
    let values = "|0|1|8|8.01|0.25|.5|0.24|2.|-1|+1|199|200px|2000|2001|100000|100001|300ms|\
        300 ms|10000001ms|true|no|\
        loop|all|watch|play|none|auto|light|dark|Dark|lazy|eager|click|figure|circle|lanes|\
        en|ZH-Hans|de|a/b|a/b.|\
        v1.A B|protocol raft|https://a|ftp://a|data:image/png|data:text|blob:a";
    let script = r#"import { ATTRIBUTES, readAttributes } from "./www/embed/attributes.js";
        const refused = (name) => process.argv[1].split("|").filter((value) => {
          const get = (key) => ({ protocol: "raft", [name]: value })[key] ?? null;
          return readAttributes(get, "en").diagnostics.some((one) => one.name === name);
        });
        console.log(JSON.stringify(ATTRIBUTES.map((name) => [name, refused(name)])));"#;
    let output =
        Command::new("node").args(["--input-type=module", "-e", script, values]).output().unwrap();
    let element = command::json(&String::from_utf8_lossy(&output.stdout));
    assert_eq!(element.as_array().unwrap().len(), embed::ATTRIBUTES.len());
    for (index, name) in embed::ATTRIBUTES.iter().enumerate() {
        let is_refused =
            |value: &&str| !embed::mistakes(&[(name.to_string(), value.to_string())]).is_empty();
        assert_eq!(
            element[index],
            json!([name, values.split('|').filter(is_refused).collect::<Vec<_>>()])
        );
    }
}

proptest! {
    #[test]
    fn no_address_causes_a_panic(text in "(v1\\.|s1\\.|AQAA|scenario=|=http|%E4|[#?&=%/>) \n。中a1]){0,16}") {
        let _ = (classify("", text.as_bytes()), check_address(&text), link::decode(&text));
    }
}
