//! The words of a diagram: labels of steps and of messages, and the values in a reason.

use consensus_playground::scenario::{Scenario, presets, text};

use crate::common::analyses::{analysed, given, python};

/// The text and the label of each step.
fn steps(scenario: &Scenario) -> Vec<(String, String)> {
    let analysis = analysed(scenario, 1);
    analysis.events(0).steps.iter().map(|it| (it.text.to_string(), it.label.to_string())).collect()
}

fn reason(header: &str, source: &str) -> String {
    given(&analysed(&python(header, source), 1)).reason.to_string()
}

#[test]
fn a_label_names_the_value_of_its_sentence() {
    let run = "protocol paxos\nnodes 3\nclients 2\nnetwork delay 20..40\nset retransmit 200
invoke A propose tea to n1\nat 37\nrule adopt-highest-accepted-value off\nat 164\ncrash n1\nrestart n1
invoke A propose milk to n1\ndeliver A->n1 Request\nat 269";
    let (text, label) = steps(&text::parse(run).unwrap()).pop().unwrap();
    assert_eq!(label, "accepts “milk”", "{text}");
}

#[test]
fn the_steps_of_built_in_protocols_have_short_labels() {
    for (name, expected) in [
        ("raft/vote-lost-in-a-restart", ["votes for n1", "leads", "crashed"]),
        ("paxos/accepted-value-lost", ["tries ballot 11", "promises ballot 11", "gets “tea”"]),
    ] {
        let steps = steps(&text::parse(presets::find(name).unwrap().text).unwrap());
        assert!(steps.iter().all(|it| it.1.chars().count() <= 30), "{steps:?}");
        assert!(expected.iter().all(|label| steps.iter().any(|it| it.1 == *label)), "{steps:?}");
    }
}

const ROWS: &str = "cluster(nodes=2)\nmemory(trim=None, rows={0: (0, None), 1: (0, None)}, sent=0)
def action_propose():
    my.trim = (me, 4 + my.sent)
    my.sent += 1
    send(0, Row(configuration=7, generation=9, trim=my.trim))
def on_Row(sender, configuration, generation, trim):
    my.rows[sender] = (0, trim)
def always_old(nodes): return nodes[0].rows[1][1] != (1, 5)";
const TWO_ROWS: &str =
    "pace by-hand\naction n2 propose\ndeliver n2->n1 Row\naction n2 propose\ndeliver n2->n1 Row";

#[test]
fn a_value_has_one_notation_as_a_field_and_as_a_part() {
    let steps = steps(&python(TWO_ROWS, ROWS));
    assert_eq!([&steps[0].1, &steps[1].1], ["trim = n2 · 4", "rows[1][1] = n2 · 4"]);
    assert!(steps[1].0.ends_with("(rows[1][1] none → n2 · 4)"), "{steps:?}");
}

#[test]
fn an_abridged_message_shows_the_field_that_has_changed() {
    let analysis = analysed(&python(TWO_ROWS, ROWS), 1);
    let labels = Vec::from_iter(analysis.events(0).messages.iter().map(|it| it.text.as_str()));
    assert_eq!(labels, ["Row: trim n2 · 4, …", "Row: trim n2 · 5, …"]);
}

#[test]
fn a_node_that_an_action_on_everyone_changes_has_a_label() {
    let source = "cluster(nodes=2)\nmemory(owner=None)
def action_take(everyone): everyone[1].owner = 4
def always_free(nodes): return nodes[1].owner is None";
    let analysis = analysed(&python("pace by-hand\naction n1 take", source), 1);
    // The labels of other lanes are not public.
    let step = format!("{:?}", analysis.events(0).steps[0]);
    assert!(step.contains("(1, \"owner = 4\")"), "{step}");
}

#[test]
fn a_reason_has_the_values_that_were_read_each_at_its_node() {
    let design = "cluster(nodes=3)\nmemory(acked=0, log=[])\ndef action_ack(): my.acked += 1\n";
    for (property, state) in [
        ("(everyone): return everyone[0].acked <= len(everyone[2].log)", "n1: acked 1; n3: log []"),
        ("(nodes): return all(n.acked == 0 for n in reversed(nodes))", "n1: acked 1"),
        (
            "(before, everyone): return everyone[0].acked == before[0].acked",
            "n1: before.acked 0, acked 1",
        ),
    ] {
        let reason =
            reason("pace by-hand\naction n1 ack", &format!("{design}def always_so{property}"));
        assert!(reason.ends_with(&format!(" State: {state}.")), "{reason}");
    }
}
