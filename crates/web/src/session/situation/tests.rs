//! Tests of the situation headline on small runs. tests/wasm/situation.test.mjs tries random faults in every
//! protocol.

use crate::session::Session;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::{Language, presets};
use consensus_playground::timeline::BranchId;

const RAFT: &str = "protocol raft\nnodes 5\nclients 2\ntimeout n1 election\n\
    run 150\ninvoke A put x 1 to n1\nrun 150\n";

/// Only n1 stores a write, and n2 answers reads once n1 is down.
const ONE_COPY: &str = "memory(data = {})\n\
    def client_put(client, key, value):\n    my.data[key] = value\n    reply(client, True)\n\
    def client_get(client, key):\n    if me == 0 or not is_up(0):\n        reply(client, my.data.get(key))\n";

fn at_end(text: &str) -> Session {
    let mut session = Session::from_text(text).unwrap();
    session.timeline_mut().seek(BranchId(0), u64::MAX);
    session
}

fn said_in(session: &mut Session, language: Language) -> String {
    let view =
        std::iter::repeat_with(|| session.situation(language).unwrap()).find(|it| !it.is_pending);
    Vec::from_iter(view.unwrap().sentences.iter().map(|sentence| sentence.as_str())).join(" ")
}

fn said(text: &str) -> String {
    said_in(&mut at_end(text), Language::En)
}

/// A subject's free play, after further steps.
fn played(id: &str, steps: &str) -> Session {
    let text = presets::find(id).unwrap().text;
    at_end(&text.replacen("\nmove ", &format!("\n{steps}\n\nmove "), 1))
}

#[test]
fn a_failure_in_the_authors_words_waits_for_an_attempt_that_still_succeeds() {
    // n1 has left, and its reply lets n2 enter.
    let mut session = played("written/ricart-agrawala-play", "step 4\npause n1");
    assert!(!said_in(&mut session, Language::En).contains("cannot enter"));
    session.timeline_mut().run_until(2000);
    assert!(said_in(&mut session, Language::En).contains("cannot enter until n1 resumes"));
}

#[test]
fn a_message_that_a_crash_has_lost_is_not_blamed_on_the_network() {
    let mut session = played("written/wal-play", "crash n3\nrestart n3\nstep 1");
    let text = session.sentence(session.cursor().index).unwrap().text;
    assert!(text.as_str().ends_with("is lost: it was in flight during a crash."), "{text}");
}

#[test]
fn a_chosen_value_is_named_from_the_step_at_which_a_client_learns_it() {
    let mut session = played("paxos/play", "");
    assert!(!said_in(&mut session, Language::En).contains("chosen"));
    session.timeline_mut().run_until(1000);
    assert_eq!(said_in(&mut session, Language::En), "“tea” is chosen.");
}

#[test]
fn a_repair_that_helps_only_while_a_message_is_in_flight_is_not_offered() {
    let mut session = played("written/wal-play", "partition n3");
    assert!(!said_in(&mut session, Language::En).contains("until the network heals"));
    session.timeline_mut().run_until(1000);
    let later = said_in(&mut session, Language::En);
    assert!(later.ends_with("Repairs alone would not change that."), "{later}");
}

#[test]
fn a_stuck_run_names_the_repairs_that_were_tried() {
    for (faults, expected) in [
        ("", "n1 is the leader. Writes and reads of x succeed."),
        ("crash n4 n5", "n4 and n5 are down. n1 is the leader. Writes and reads of x succeed."),
        (
            "crash n1 n2 n3",
            "Only 2 of 5 nodes run. No write or read of x succeeds until one returns.",
        ),
        (
            "crash n1 n2 n3 n4",
            "Only n5 is running. No write or read of x succeeds. One way out: n1 and n2 restart.",
        ),
        (
            "crash n1 n2\npause n3",
            "n1 and n2 are down. n3 is paused. \
             No write or read of x succeeds until n3 resumes or n1 or n2 restarts.",
        ),
        (
            "crash n1 n2 n3\npartition n1",
            "Only 2 of 5 nodes run. No write or read of x succeeds. One way out: n2 or n3 restarts.",
        ),
    ] {
        assert_eq!(said(&format!("{RAFT}{faults}\nrun 700")), expected, "{faults}");
    }
}

#[test]
fn a_run_has_no_situation_before_its_election_ends() {
    assert_eq!(said(&format!("{RAFT}crash n1")), "");
}

#[test]
fn the_experiments_change_no_run_and_an_action_outdates_them() {
    let mut session = at_end(RAFT);
    let state = |session: &Session| {
        (session.timeline().world().fingerprint(), session.timeline().length(BranchId(0)))
    };
    let before = state(&session);
    assert!(said_in(&mut session, Language::En).starts_with("n1 is the leader"));
    assert_eq!(state(&session), before);
    session.timeline_mut().forward();
    assert!(
        !session.situation(Language::En).unwrap().is_pending,
        "a step by itself keeps the result"
    );
    session.timeline_mut().act_now(ActionKind::Crash(NodeId(0))).unwrap();
    assert!(session.situation(Language::En).unwrap().sentences.is_empty());
}

#[test]
fn a_write_on_one_replica_is_in_danger_and_then_missed() {
    let quorum = "protocol quorum\nnodes 3\nclients 1\nset write-quorum 1\nset read-quorum 1\n";
    let write = "invoke A put x 1 to n1\nrun 200\n";
    let alone = format!("{quorum}crash n2 n3\n{write}");
    assert!(
        said(&format!("{alone}crash n1\nrestart n2"))
            .ends_with("A read sent to n2 misses the acknowledged write x = 1.")
    );
    let stale = said(&format!("{quorum}partition n1\n{write}"));
    assert!(stale.ends_with("A read sent to n2 misses the acknowledged write x = 1."), "{stale}");
    let danger = said(&format!("protocol written\nnodes 2\nclients 1\n{write}program\n{ONE_COPY}"));
    assert!(
        danger.ends_with("If n1 crashes, a read misses the acknowledged write x = 1."),
        "{danger}"
    );
    assert!(!said(&format!("{quorum}{write}")).contains("misses"));
}

#[test]
fn an_acknowledged_append_above_a_frozen_high_watermark_is_missed() {
    let kafka = "protocol written kafka\nnodes 4\nclients 1\nwithout acks-all\n\
        invoke A append log tea to n2\nrun 1000\n";
    assert!(!said(kafka).contains("misses"));
    let alone =
        said(&format!("{kafka}crash n3 n4\nrun 3000\ninvoke A append log jam to n2\nrun 200"));
    assert!(alone.ends_with("misses the acknowledged append of “jam”."), "{alone}");
}

#[test]
fn a_users_protocol_is_judged_by_its_liveness() {
    let source = "program\nmemory(heard = False)\ndef on_start():\n    set_timer(\"again\", 100)\n\
        def timeout_again():\n    broadcast(Hello())\n    set_timer(\"again\", 100)\n\
        def on_Hello(sender):\n    my.heard = True\n\
        def eventually_heard(nodes):\n    \"\"\"All have heard.\"\"\"\n    \
        return all(a.heard for a in nodes)\n";
    let run = |steps: &str| {
        said(&format!("protocol written\nnodes 3\nclients 0\n{steps}\nrun 300\n{source}"))
    };
    assert_eq!(run(""), "“All have heard.” holds.");
    assert_eq!(
        run("partition n3"),
        "n3 is cut off. “All have heard.” stays false until the network heals."
    );
}

#[test]
fn a_claim_about_liveness_covers_only_the_named_property_and_no_untried_action() {
    let run = |more: &str| {
        said(&format!(
            "protocol written\nnodes 2\nclients 0\ncrash n2\nprogram\nmemory(done = False)\n\
             def eventually_both(nodes):\n    return len(nodes) == 2\n\
             def eventually_done(nodes):\n    return nodes[0].done\n{more}"
        ))
    };
    assert_eq!(run(""), "n2 is down. “both” stays false until n2 restarts.");
    assert_eq!(
        run("def action_finish():\n    my.done = True\n"),
        "n2 is down. Without a further action, “both” stays false until n2 restarts."
    );
}

#[test]
fn a_clock_that_is_far_off_is_named() {
    let run = |ms: u32| said(&format!("protocol abd\nclock n2 ahead {ms}"));
    assert!(run(250).starts_with("n2’s clock is off by 250 ms."), "{}", run(250));
    assert!(!run(20).contains("clock"));
}

#[test]
fn a_run_that_waits_for_a_long_timer_is_not_stuck() {
    let text = "protocol written\nnodes 1\nclients 0\nprogram\nmemory(done = False)\n\
        def on_start():\n    set_timer(\"tick\", 1000)\n    set_timer(\"short\", 100)\n\
        def timeout_tick():\n    set_timer(\"tick\", 1000)\n\
        def timeout_short():\n    set_timer(\"long\", 60000)\n\
        def timeout_long():\n    my.done = True\n\
        def eventually_done(nodes):\n    return all(a.done for a in nodes)\n";
    assert_eq!(said(text), "");
}

#[test]
fn a_job_block_gives_its_words_and_its_repair_ends_what_they_say() {
    let jobs = "job pair\n  if n4 crashed\n  fails n4 serves nobody.\n  fails.zh n4 不提供服务。\n\
        job pair\n  if n5 crashed\n  fails n5 serves nobody.\n";
    let text = format!("{RAFT}crash n4 n5\n{jobs}");
    assert_eq!(
        said(&text),
        "n4 and n5 are down. n1 is the leader. n4 serves nobody until n4 restarts."
    );
    assert!(said_in(&mut at_end(&text), Language::Zh).contains("n4 不提供服务 until"));
}

#[test]
fn a_fault_without_a_cure_is_said_to_have_none() {
    let text = "protocol written vr\nnodes 3\nclients 1\nrun 300\n\
        invoke A put x 1\nrun 300\ncrash n1 n2\nrun 100";
    assert!(
        said(text)
            .ends_with("No write or read of x succeeds. Repairs alone would not change that.")
    );
}

#[test]
fn a_job_with_a_mistake_is_refused_with_its_line() {
    for (body, expected) in [
        ("if n1 up", "`works`"),
        ("crash n1\n  works Fine.", "`goal`"),
        ("goal n1 up\n  works Fine.", "`fails`"),
        ("run 10\n  works Fine.", "takes no time"),
        ("if every $n up\n  works Fine.", "=>"),
        ("if live now\n  works Fine.", "now"),
    ] {
        let error =
            at_end(&format!("protocol raft\njob a\n  {body}")).situation(Language::En).unwrap_err();
        assert!(format!("{error:?}").contains(expected), "{body}: {error:?}");
    }
}
