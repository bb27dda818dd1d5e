//! Files of WebAssembly modules on the command line.

use crate::common::command::{complains, ends, json};
use crate::common::scratch::Scratch;

const ELECTION: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/pkg/modules/election.wasm");

#[test]
fn run_explore_and_sweep_take_a_module() {
    assert!(ends(0, &["run", ELECTION], None).contains("timeout n"));
    assert_eq!(json(&ends(0, &["sweep", ELECTION, "--seeds", "1..3", "--json"], None))["seeds"], 3);
    let [one, two] =
        ["1", "2"].map(|it| json(&ends(0, &["explore", ELECTION, "--json", "-j", it], None)));
    assert_eq!(one["distinct"], two["distinct"]);
    assert!(two["caveats"].to_string().contains("by the module's digest"));
}

#[test]
fn a_link_names_its_module_by_hash_and_asks_for_the_file() {
    let found = json(&ends(1, &["explore", ELECTION, "--without", "durable-vote", "--json"], None));
    let (link, mut bytes) = (found["link"].as_str().unwrap(), std::fs::read(ELECTION).unwrap());
    let hash = hmac_sha256::Hash::hash(&bytes).map(|byte| format!("{byte:02x}")).concat();
    let asked = complains(&["run", "--link", link], b"");
    assert!(
        asked.contains(&format!("election@{hash}")) && asked.contains("--module FILE"),
        "{asked}"
    );
    assert!(ends(0, &["run", "--link", link, "--module", ELECTION], None).contains("VIOLATED"));

    // An empty custom section makes another build.
    bytes.extend([0, 1, 0]);
    let other = Scratch::new("other.wasm", &bytes);
    assert!(complains(&["show", link, "--module", other.path()], b"").contains("another build"));
    let unpinned = found["scenario"].as_str().unwrap().replace(&format!("@{hash}"), "");
    ends(0, &["run", "-", "--module", other.path()], Some(&unpinned));
}

#[test]
fn a_file_that_is_no_module_is_told_what_it_lacks() {
    let empty = Scratch::new("empty.wasm", b"\0asm\x01\0\0\0");
    for command in ["run", "explore", "sweep"] {
        let why = complains(&[command, empty.path()], b"");
        assert!(why.contains("empty.wasm: the module lacks these exports: memory, "), "{why}");
    }
}

#[test]
fn a_printed_replay_command_works() {
    let output = ends(1, &["explore", ELECTION, "--without", "durable-vote"], None);
    let (_, command) = output.split_once("replay: consensus-playground run ").unwrap();
    let words = command.lines().next().unwrap().split_terminator('\'').map(str::trim);
    ends(0, &["run"].into_iter().chain(words).collect::<Vec<_>>(), None);
}

#[test]
fn check_finds_the_scenario_of_a_module_in_a_document() {
    let document =
        Scratch::new("module.md", b"```\nprotocol wasm raft-rs\nexpect leader n1\n```\n");
    ends(1, &["check", document.path()], None);
}
