//! `cluster(constraint=…)`, many initial states, and declarations that depend on the settings.

use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::text;

use crate::explore::designs::{search, search_with, verdicts};

const RISING: &str = "cluster(nodes=1, constraint='small')\nbudget()\nmemory(t=0)
def action_tick(): my.t += 1\ndef small(everyone): return everyone[0].t <= 3\n";

#[test]
fn a_constraint_bounds_the_states_and_is_an_assumption() {
    let source = format!("{RISING}def always_so(nodes): return nodes[0].t < $");
    // As in TLC, the first state beyond the constraint is checked, but not counted.
    verdicts(&source, &[("4", "violated"), ("5", "holds")]);
    let searched = search(&source.replace('$', "5"), "");
    assert_eq!((searched.states, searched.dead_end), (4, None));
    assert!(searched.conclusion.to_string().ends_with("cut off runs: constraint=\"small\"."));
    assert!(
        searched.report.assumptions.iter().any(|it| it.as_str().contains("the constraint small"))
    );
    let idle = source.replace("my.t += 1", "my.t = 1").replace('$', "5");
    assert!(search(&idle, "").conclusion.to_string().ends_with("No bound cut off a run."));
}

#[test]
fn a_constraint_may_read_messages_and_the_clock() {
    let counts = "cluster(nodes=1, constraint='few')\nbudget()\ndef action_a(): send(0, M())
def on_M(sender): pass\ndef few(messages): return len(messages) <= 5
def always_so(messages): return len(messages) < $";
    verdicts(counts, &[("6", "violated"), ("7", "holds")]);
    let early = "cluster(nodes=1, constraint='early')\nbudget()\ndef early(): return now() < 500
def on_start(): send(0, M())\ndef on_M(sender): assert now() < $";
    verdicts(early, &[("499", "violated"), ("500", "holds")]);
}

#[test]
fn no_pass_rests_on_a_constraint_that_excludes_everything() {
    let always = format!("{RISING}def always_so(nodes): return nodes[0].t < 99");
    for wrong in ["False", "everyone[0].t < 2 or everyone[7].t"] {
        assert!(!search(&always.replace("everyone[0].t <= 3", wrong), "").conclusion.holds());
    }
    let eventually = format!("{RISING}def eventually_so(nodes): return nodes[0].t $");
    verdicts(&eventually, &[(">= 2", "holds"), ("< 0", "undecided")]);
    let may_stop = format!("fairness(tick='none')\n{eventually}");
    verdicts(&may_stop, &[(">= 2", "violated")]);
}

#[test]
fn a_wrong_constraint_is_an_error_with_its_line() {
    for (right, wrong) in
        [("'small'", "'smal'"), ("'small'", "3"), ("small(everyone)", "small(a, b)")]
    {
        let source = RISING.replace(right, wrong).replace("everyone[0].t", "0");
        let error = text::parse(&format!("protocol written\nprogram\n{source}")).unwrap_err();
        assert_eq!(error.line, 3, "{error}");
    }
}

fn starts(nodes: u32) -> String {
    format!(
        "cluster(nodes={nodes})\nbudget()\nmemory(v=0)\ndef on_start(): my.v = choose(range({nodes}))
def always_so(nodes): return any(a.v < {nodes} - $ for a in nodes)"
    )
}

#[test]
fn all_initial_states_are_tried() {
    verdicts(&starts(5), &[("1", "violated"), ("0", "holds")]);
    assert!(search(&starts(9).replace('$', "0"), "").caveat("sampled").inconclusive);
}

#[test]
#[ignore = "large"]
fn six_nodes_may_start_with_six_values_each() {
    let searched = search(&starts(6).replace('$', "0"), "");
    assert_eq!((searched.verdict(), searched.states), ("holds", 46_656 + 1));
}

const BY_MODE: &str = "settings(mode=['calm', 'rough'], spare=0)\nROUGH = mode == 'rough'
cluster(nodes=['db'] + ['app'] * (1 + ROUGH + spare), ordered=not ROUGH)\nbudget(crashes=100 * spare + ROUGH)
def on_start(): assert not is_restart()";

#[test]
fn declarations_follow_the_settings() {
    assert_eq!(search_with("", BY_MODE, "").verdict(), "holds");
    let rough = search_with("set mode rough", BY_MODE, "");
    assert_eq!((rough.verdict(), &*rough.report.budget), ("violated", &[("crashes", 1)][..]));
    assert!(rough.report.assumptions.contains(&"Roles: n1 db, n2 app, n3 app.".into()));

    let fair = "settings(lazy=0)\ncluster(nodes=1)\nfairness(go='none' if lazy else 'weak')\nbudget()
memory(done=False)\ndef action_go(): my.done = True\ndef eventually_done(nodes): return nodes[0].done";
    assert_eq!(search_with("", fair, "").verdict(), "holds");
    assert_eq!(search_with("set lazy 1", fair, "").verdict(), "violated");

    let by_size = "cluster(nodes=3)\nbudget(crashes=node_count() // 2)\ndef on_start(): pass";
    assert_eq!(search_with("nodes 5", by_size, "").report.budget, [("crashes", 2)]);
}

#[test]
fn a_declaration_that_a_setting_makes_invalid_is_no_pass() {
    assert!(search_with("set spare 1", BY_MODE, "").caveat("declarations").inconclusive);
}

#[test]
fn texts_and_links_keep_the_cluster_of_their_settings() {
    for (header, nodes, is_ordered) in [
        ("", 2, true),
        ("set mode rough", 3, false),
        ("nodes 2\nset mode rough", 2, false),
        ("set mode rough\nnetwork ordered", 3, true),
        ("network delay 1..2\nset mode rough", 3, false),
    ] {
        let scenario =
            text::parse(&format!("protocol written\n{header}\nprogram\n{BY_MODE}")).unwrap();
        assert_eq!((scenario.config.nodes, scenario.config.network.ordered), (nodes, is_ordered));
        assert_eq!(text::parse(&text::print(&scenario)).unwrap(), scenario, "{header}");
        let encoded = link::encode(&Link { scenario: scenario.clone(), recorded: None });
        assert_eq!(link::decode(&encoded).unwrap().scenario, scenario, "{header}");
    }
}
