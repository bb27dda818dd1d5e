//! The steps and declarations of a design in texts, links and transcripts.

use consensus_playground::scenario::link::{Link, decode, encode};
use consensus_playground::scenario::{Scenario, TextError, text, transcript};

const SOURCE: &str = r#"cluster(nodes=["shop", "bank"], ordered=True)
ghost(paid=0)
memory(price=0, cart=[])
def on_start():
    if me == 0:
        my.price = choose([5, 7])
def action_buy():
    my.cart.append(choose(["tea", "rice"]))
    send(me, Pay(amount=my.price))
def on_Pay(sender, amount):
    ghost.paid += amount
    print("paid", amount)
def command_flush():
    my.cart = []
def command_greet(node):
    my.price = 1
"#;
const STEPS: &str = "choose n1 1 at start\nloop\nchoose n1 1\naction n1 buy\ndeliver n1->n1 Pay\n\
                     command n1 flush\ncommand n2 greet n1\n";

fn whole(lines: &str) -> String {
    format!("protocol written\n{lines}\nprogram\n{SOURCE}")
}

fn parse(lines: &str) -> Result<Scenario, TextError> {
    text::parse(&whole(lines))
}

#[test]
fn steps_and_overridden_declarations_survive_text_and_link() {
    for (lines, nodes, ordered) in [
        (&*format!("\n{STEPS}"), 2, true),
        ("\nchoose n2 1023 at start\nchoose n2 1023\n", 2, true),
        ("nodes 3\nnetwork unordered\n", 3, false),
        ("network loss 5%\n", 2, true),
    ] {
        let scenario = parse(lines).unwrap();
        assert_eq!((scenario.config.nodes, scenario.config.network.ordered), (nodes, ordered));
        assert_eq!(text::print(&scenario), whole(lines));
        let link = Link { scenario, recorded: None };
        assert_eq!(decode(&encode(&link)), Ok(link));
    }
}

#[test]
fn the_stored_link_replays_to_its_fingerprint() {
    let line =
        include_str!("../stored/links/v1.txt").lines().find(|line| line.contains("action n1 buy"));
    let Link { scenario, recorded } = decode(line.unwrap().split_once('\t').unwrap().0).unwrap();
    assert_eq!(transcript::report(&scenario).fingerprint, recorded.unwrap().fingerprint);
}

#[test]
fn a_step_must_fit_its_handler() {
    for (line, words) in [
        ("action n1 flush", "expected buy, found “flush”"),
        ("command n1 buy", "expected flush or greet, found “buy”"),
        ("command n1 flush n2", "expected the end of the line"),
        ("command n1 greet", "expected a node"),
        ("command n1 greet n3", "there is no n3"),
        ("action n3 buy", "there is no n3"),
        ("choose n1 1024", "from 0 to 1023"),
        ("choose n1 0 at once", "expected start"),
    ] {
        let error = parse(line).unwrap_err();
        assert!(error.line == 2 && error.message.as_str().contains(words), "{line}: {error}");
    }
}

#[test]
fn a_transcript_has_roles_choices_changes_and_output() {
    let report = transcript::report(&parse(STEPS).unwrap());
    let lines: Vec<&str> = report.lines.iter().map(|line| line.trim()).collect();
    let expected = [
        "start",
        "chooses 7",
        "n1 (shop): price 7 · cart []",
        "n2 (bank): price 0 · cart []",
        "ghost: paid 0",
        "-- loop: these steps repeat for ever",
        "4      0 ms  action n1 buy  [shop]",
        "chooses rice",
        "n1 (shop): cart [] → ['rice']",
        "sends Pay (amount 7) to n1 (shop)",
        "5      0 ms  deliver n1->n1 Pay (amount 7)  [shop → shop]",
        "prints paid 7",
        "ghost: paid 0 → 7",
        "6      0 ms  command n1 flush  [shop]",
        "n1 (shop): cart ['rice'] → []",
        "7      0 ms  command n2 greet n1  [bank]",
        "n2 (bank): price 0 → 1",
    ];
    assert_eq!(lines[1..lines.len() - 1], expected);
}
