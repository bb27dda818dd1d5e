//! Explanations of designs: early causes of late failures, and steps in the terms of the source code.

use consensus_playground::scenario::transcript;
use consensus_playground::why::picture;

use crate::common::analyses::{analysed, given, python};

/// The backup keeps the copy that arrives last. It takes over after three rounds, for one of several reasons.
const BACKUP: &str = "cluster(nodes=['primary', 'backup', 'operator'])
disk(data=0, rounds=0, leads=False)
def on_start():
    if me == 0 and not is_restart():
        send(1, Copy(1))
        send(1, Copy(2))
def on_Copy(sender, version):
    my.data = version
    if version == 1: send(2, Done())
def on_Done(sender):
    my.rounds += 1
    if my.rounds < 4: send(0, Work())
def on_Work(sender): send(2, Done())
def action_fail_over():
    if my.rounds == 3 and not is_up(0): my.leads = True
def command_promote(): my.leads = True
def always_newest(everyone, messages):
    is_stuck = everyone[2].rounds == 3 and not messages
    return everyone[1].data == 2 or not (everyone[2].leads or is_stuck)
";

#[test]
fn an_early_cause_is_named_whatever_exposes_it() {
    let rounds = "deliver n3->n1 Work\ndeliver n1->n3 Done\n".repeat(2);
    for cause in ["deliver", "drop"] {
        for trigger in ["crash n1\naction n3 fail-over", "drop n3->n1 Work", "command n3 promote"] {
            let steps = format!(
                "pace by-hand\n{cause} n1->n2 Copy #2\ndeliver n1->n2 Copy\ndeliver n2->n3 Done\n\
                 {rounds}{trigger}"
            );
            let run = given(&analysed(&python(&steps, BACKUP), 60));
            assert_eq!(run.turning_step, Some(1), "{cause}, {trigger}: {run:?}");
            assert!(run.fault_model.as_str().contains("later faults"), "{run:?}");
        }
    }
}

#[test]
fn a_rule_is_marked_at_the_job_that_stalls() {
    let source = "cluster(nodes=1)\nmemory(jobs=0, locked=False)
def action_work():
    if my.jobs < 12:
        my.jobs += 1
        if not rule('unlock') and my.jobs == 3: my.locked = True
def eventually_always_free(nodes): return not nodes[0].locked";
    let steps = format!("pace by-hand\nwithout unlock\n{}loop", "action n1 work\n".repeat(12));
    assert_eq!(
        analysed(&python(&steps, source), 4).report().runs.remove(0).remedy.unwrap().step,
        Some(3)
    );
}

#[test]
fn futures_do_not_escape_by_an_action_that_need_not_happen() {
    let source = "cluster(nodes=1)\nfairness(submit='none')\nmemory(batch=0)
def action_submit(): my.batch = (my.batch + 1) % 4
def eventually_flushed(nodes): return nodes[0].batch == 0";
    let run = given(&analysed(&python("pace by-hand\naction n1 submit\nloop", source), 20));
    assert_eq!((run.turning_step, run.no_escape_from), (Some(1), Some(1)));
}

#[test]
fn a_picture_has_roles_and_values_but_no_steps_for_choices() {
    let source = "cluster(nodes=['store'])\nmemory(log=[])\nghost(count=0)
def action_add():
    my.log.append({'type': 'data', 'txn': sum([choose([1, 2]) for _ in range(4)])})
    ghost.count += 1
def always_empty(): return ghost.count == 0";
    let steps = format!("pace by-hand\n{}action n1 add", "choose n1 1\n".repeat(4));
    let analysis = analysed(&python(&steps, source), 4);
    let (run, events) = (given(&analysis), analysis.events(0));
    assert_eq!(events.steps[4].label, "stores “type: data, txn: 8”");
    assert!(run.reason.as_str().contains("ghost.count 1"), "{}", run.reason);
    assert!(events.steps.iter().any(|step| step.text.as_str().ends_with("(choices: 2, 2, 2, 2)")));
    assert!(picture::svg(&run, events, &ToString::to_string).contains("n1 store"));
}

#[test]
fn a_transcript_has_only_the_changed_part_of_a_value() {
    for (value, statement, change) in [
        ("[{'v': 1}, {'v': 1, 'w': [0]}]", "X[1]['v'] = 2", "s[1][\"v\"] 1 → 2"),
        ("{(1, 2): 0, 3: 0}", "X[(1, 2)], X[4] = 5, 6", "s[(1, 2)] 0 → 5 · s += {4: 6}"),
        ("{1: Vote(1, 2)}", "X[1].term = 3", "s[1].term 1 → 3"),
        ("{1, 2, 3, 4}", "X ^= {2, 7}", "s -= {2} · s += {7}"),
        ("[(1, 'a')]", "X.append((2, 'b'))", "s += [(2, 'b')]"),
        ("[1, 2, 3, 4]", "X.pop(0)", "s -= [1]"),
        ("[1, 2, 3, 4]", "X.insert(1, 9)", "s[1:1] += [9]"),
        ("[1]", "X.append(2)", "s [1] → [1, 2]"),
        ("{1: 0, 2: 0}", "X = {2: 0, 1: 0}", "s {1: 0, 2: 0} → {2: 0, 1: 0}"),
        ("[[1]]", "X = None", "s [[1]] → None"),
    ] {
        for (declaration, variable, owner) in
            [("memory", "my.s", "n1"), ("ghost", "ghost.s", "ghost")]
        {
            let source = format!(
                "from dataclasses import dataclass\n@dataclass\nclass Vote:\n    term: int\n    node: int\n\
                 cluster(nodes=1)\n{declaration}(s={value})\ndef action_go(): {}",
                statement.replace('X', variable)
            );
            let lines = transcript::report(&python("action n1 go", &source)).lines;
            assert!(lines.iter().any(|it| it.trim() == format!("{owner}: {change}")), "{lines:#?}");
        }
    }
}
