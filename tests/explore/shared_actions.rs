//! Actions with the input `everyone`.

use consensus_playground::scenario::{text, transcript};

use super::designs::{search, verdicts};

const COPY: &str = "cluster(nodes=3)
disk(kept=[])
memory(seen=0)
def action_copy(everyone):
    everyone[me].kept.append(me)
    for n in everyone[:2]:
        n.kept = my.kept
        n.seen += 1
def action_add():
    my.kept.append(7)
";

#[track_caller]
fn run(steps: &str) -> String {
    let steps = steps.replace("; ", "\n");
    let scenario = text::parse(&format!("protocol written\n{steps}\nprogram\n{COPY}")).unwrap();
    let report = transcript::report(&scenario);
    assert_eq!(report.failures, [""; 0]);
    report.lines.join("\n")
}

#[test]
fn each_node_gets_a_copy_and_the_transcript_shows_it() {
    let lines = run("action n3 copy; action n1 add; expect n2 kept [2]; expect n3 kept [2]");
    assert_eq!(lines.matches("seen").count() - run("").matches("seen").count(), 2, "{lines}");
}

#[test]
fn writes_to_another_disk_last_unless_it_is_held() {
    run("action n3 copy; crash n2; restart n2; expect n2 kept [2]; expect n2 seen 0");
    run(
        "hold-disk n2; action n3 copy; expect n2 kept [2]; crash n2; restart n2; expect n2 kept []",
    );
}

#[test]
fn a_node_that_does_not_run_cannot_be_changed() {
    for fault in ["crash", "pause"] {
        let lines =
            run(&format!("{fault} n2; action n3 copy; expect n1 seen 0; expect n3 kept []"));
        assert!(lines.contains("it would change n2"), "{lines}");
    }
    let source = "cluster(nodes=2)\nbudget(crashes=1)\ndisk(d=0)\nmemory(m=0)
def on_start(): my.d, my.m = 1, 1
def action_look(everyone): assert all((n.up, n.d, n.m) != $ for n in everyone)
def action_idle(): my.m = 2";
    verdicts(source, &[("(False, 1, 0)", "violated"), ("(False, 1, 1)", "holds")]);
}

#[test]
fn invariants_see_whole_steps_only() {
    let source = "cluster(nodes=3)\nbudget(crashes=0)\nmemory(coins=2)
def action_move(everyone):
    a, b = choose(everyone), choose(everyone)
    if me == 0 and a.coins > 0:
        a.coins -= 1
        b.coins += 1
def always_so(everyone, before): return $";
    let kept = "sum(n.coins for n in everyone) == sum(n.coins for n in before) == 6";
    verdicts(
        source,
        &[(kept, "holds"), ("(before[2].coins, everyone[2].coins) != (6, 5)", "violated")],
    );
    // The ways to share six coins among three nodes.
    assert_eq!(search(&source.replace('$', kept), "").states, 28);
}

#[test]
fn an_action_is_fair_once_another_node_enables_it() {
    let source = "cluster(nodes=2)\nbudget(crashes=0)\nmemory(x=0)
def action_start(): my.x = max(my.x, me)
def action_help(everyone):
    if me == 0 and everyone[1].x == $: everyone[1].x = 2
def eventually_done(everyone): return everyone[1].x == 2";
    verdicts(source, &[("1", "holds"), ("3", "violated")]);
}
