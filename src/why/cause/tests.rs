//! Tests the cause reported for Python models that have no rules to switch off: its step, source line and
//! values, and whether it is claimed to be exact.

use super::Cause;
use crate::explore::{self, Progress};
use crate::scenario::{Scenario, text};
use crate::testing::analyses::{analysed, given, python};
use crate::testing::templates::generate;
use crate::why::{Analysis, picture};

/// A model with a bug: the next leader proposes without waiting for the state of the other nodes.
const VIEW_CHANGE: &str = "cluster(nodes=3, ordered='stream', may_crash=[0], restarts=False)
budget(crashes=1)
memory(leader=0, trim=None, rows={}, proposed=False, acted=None)
ghost(acted=set())
def push():
    my.rows[me] = (my.leader, my.trim)
    broadcast(Row(leader=my.leader, trim=my.trim))
def action_suspect():
    if my.leader == 0 and not is_up(0):
        my.leader = 1
        push()
def action_propose():
    if me != my.leader or my.proposed:
        return
    known = [trim for _, trim in my.rows.values() if trim]
    my.proposed = True
    my.trim = (me, max(known)[1] if known else choose([3, 4]))
    push()
def on_Row(sender, leader, trim):
    if sender < my.leader:
        return
    my.rows[sender] = (leader, trim)
def action_echo():
    _, trim = my.rows.get(my.leader, (None, None))
    if trim and trim[0] == my.leader and trim != my.trim:
        my.trim = trim
        push()
def action_act():
    if my.trim and my.acted is None and sum(t == my.trim for _, t in my.rows.values()) >= majority():
        my.acted = my.trim[1]
        ghost.acted.add(my.acted)
def always_one_trim():
    return len(ghost.acted) <= 1\n";

/// A model with a bug: every node treats an expired tombstone as new, and so passes it on for ever.
const TOMBSTONE: &str = "cluster(nodes=3, symmetric=True)
budget(waits=1)
KEEP = 300_000
memory(tombstone=None, left=False)
def action_leave(everyone):
    if not any(n.left for n in everyone):
        my.left, my.tombstone = True, now()
        broadcast(Left(at=now()))
def on_Left(sender, at):
    old = now() - at > KEEP
    if my.tombstone is None:
        my.tombstone = at
        send(choose([n for n in range(node_count()) if n != me]), Left(at=at))
    if old:
        my.tombstone = None
def eventually_always_quiet(messages):
    return not messages\n";

/// A model with a bug: the broker acknowledges a repeated message that the store may not have yet.
const BROKER: &str = "PRODUCER, BROKER, STORE = 0, 1, 2
cluster(nodes=['producer', 'broker', 'store'], ordered='stream')
budget(timers=2)
memory(seq=0, acked=0, pushed=0, persisted=0)
disk(log=[])
def action_produce():
    if me == PRODUCER and my.seq == my.acked < 2:
        my.seq += 1
        timeout_resend()
def timeout_resend():
    send(BROKER, Publish(seq=my.seq))
    set_timer('resend', 100)
def on_Publish(sender, seq):
    if seq > my.pushed:
        my.pushed = seq
        send(STORE, Add(seq=seq))
    else:
        send(PRODUCER, Ack(seq=seq))
def on_Add(sender, seq):
    ok = choose([True, False], fair=True)
    if ok:
        my.log.append(seq)
    send(BROKER, Added(seq=seq, ok=ok))
def on_Added(sender, seq, ok):
    if ok:
        my.persisted = seq
        send(PRODUCER, Ack(seq=seq))
def on_Ack(sender, seq):
    if seq == my.seq:
        my.acked = seq
        stop_timer('resend')
def always_acked_is_stored(everyone):
    return all(s in everyone[STORE].log for s in range(1, everyone[PRODUCER].acked + 1))\n";

/// Searches the model `source`, and returns its counterexample as a scenario, if there is one.
fn found(source: &str) -> Option<Scenario> {
    let mut search = explore::open(&python("", source), "").unwrap();
    while search.advance(1000) == Progress::Running {}
    let counterexample =
        explore::counterexample_of(search.scenario(), &search.run().unwrap()?).unwrap();
    Some(text::parse(&counterexample.text).unwrap())
}

fn explained(source: &str) -> (Analysis, Cause) {
    let analysis = analysed(&found(source).expect(source), 1);
    let cause = analysis.report().runs.remove(0).cause.unwrap();
    (analysis, cause)
}

/// The name of the blamed handler, and the text of the blamed source line.
fn line(cause: &Cause) -> (&str, &str) {
    let code = cause.code.as_ref().unwrap();
    let (number, text) = code.lines.last().unwrap();
    assert_eq!(*number, code.line);
    (&code.function, text)
}

fn values(cause: &Cause) -> String {
    let values = cause.code.iter().flat_map(|code| &code.values);
    Vec::from_iter(values.map(|(name, value)| format!("{name}={value}"))).join(" ")
}

fn occasion(analysis: &Analysis, cause: &Cause) -> String {
    analysis.events(0).steps[cause.occasion.unwrap() as usize - 1].text.to_string()
}

#[test]
fn a_crash_is_the_occasion_of_the_step_that_dooms_the_run() {
    let (analysis, cause) = explained(VIEW_CHANGE);
    assert_eq!((cause.step, cause.unavoidable_from, cause.is_exact), (Some(11), Some(11), true));
    assert_eq!((cause.occasion, cause.race), (Some(7), None));
    assert!(line(&cause).1.starts_with("my.trim = (me, max(known)"), "{cause:?}");
    assert!(values(&cause).ends_with("my.rows={n2: (1, None)}"), "{cause:?}");
    let run = given(&analysis);
    assert!(
        run.summary
            .as_str()
            .starts_with("The violation becomes unavoidable at step 11, line 17: n2 ")
    );
    assert_eq!(run.suspect, 11);
}

#[test]
fn a_wait_is_the_occasion_of_the_first_step_that_acts_on_it() {
    let (analysis, cause) = explained(TOMBSTONE);
    assert_eq!((cause.step, cause.occasion, cause.unavoidable_from), (Some(4), Some(2), Some(2)));
    assert_eq!(values(&cause), "sender=n1 at=0 now()=300001 my.tombstone=None");
    let escape = analysis.escape(0, 2).unwrap().summary;
    assert!(escape.as_str().contains(" ms instead of 300001 ms: "), "{escape}");
}

#[test]
fn the_answer_to_a_retry_is_blamed_and_not_its_arrival() {
    let (analysis, cause) = explained(BROKER);
    assert_eq!(line(&cause), ("on_Publish", "send(PRODUCER, Ack(seq=seq))"));
    assert_eq!((cause.step, cause.occasion, cause.unavoidable_from), (Some(4), Some(3), None));
    assert_eq!(values(&cause), "sender=n1 seq=1 my.pushed=1");
    assert!(given(&analysis).summary.as_str().starts_with("The main suspect is step 4, line "));
}

#[test]
fn a_duplication_that_is_the_occasion_has_a_label_and_a_dot() {
    let (analysis, cause) = explained(
        "cluster(nodes=2)\nbudget(duplicates=1)\nmemory(total=0)
def on_start():\n  if me == 0: send(1, Pay(7))\ndef on_Pay(sender, amount): my.total += amount
def always_once(everyone): return everyone[1].total <= 7\n",
    );
    let mut unlabelled = analysis.events(0).clone();
    let label = std::mem::take(&mut unlabelled.steps[cause.occasion.unwrap() as usize - 1].label);
    assert_eq!(label, "duplicated");
    let dots = |events| {
        picture::svg(&given(&analysis), events, &ToString::to_string).matches("<circle").count()
    };
    assert_eq!(dots(analysis.events(0)), dots(&unlabelled) + 1);
}

#[test]
fn a_field_that_a_crash_loses_leads_to_the_step_that_set_it_and_to_its_declaration() {
    let (analysis, cause) = explained(
        "cluster(nodes=1)\nbudget(crashes=1)\nmemory(taken=False)\ndisk(grants=0)
def action_grant():\n  if not my.taken:\n    my.taken = True\n    my.grants += 1\n  assert my.grants < 2\n",
    );
    assert_eq!((cause.step, line(&cause).0), (Some(1), "memory"));
    assert!(occasion(&analysis, &cause).starts_with("n1 crashes"));
    assert!(
        cause.notes.iter().any(|it| it.as_str().starts_with("Had step 2 come before step 1, ")),
        "{cause:?}"
    );
}

/// A server that charges each key once, and keeps the keys that it has seen only in memory.
const KEYS: &str = "cluster(nodes=2, may_crash=[1])\nbudget(timers=1, crashes=1)
memory(requests=0,\n       keys=set())\ndisk(charged=0)
def on_start():\n  if me == 0: timeout_retry()
def timeout_retry():\n  send(1, Pay(key=1))\n  set_timer('retry', 100)
def on_Pay(sender, key):\n  my.requests += 1\n  if key not in my.keys:\n    my.keys.add(key)
    my.charged += 1
def always_once(everyone): return everyone[1].charged <= 1\n";

#[test]
fn a_handler_that_misses_an_erased_field_is_not_blamed() {
    let source = KEYS.replace("  my.requests += 1\n", "");
    let (analysis, cause) = explained(&source);
    assert_eq!(line(&cause), ("memory", "keys=set())"));
    assert_eq!(
        given(&analysis).summary,
        "The main suspect is step 5, line 4: n2 keeps “keys” only in memory, so the crash at step 3 \
         erases it. This violates “once”."
    );
}

#[test]
fn of_several_erased_fields_the_one_that_decides_a_condition_is_named() {
    assert_eq!(line(&explained(KEYS).1), ("memory", "keys=set())"));
}

#[test]
fn a_field_whose_loss_is_the_violation_is_named() {
    let (_, cause) = explained(
        "cluster(nodes=1)\nbudget(crashes=1)\nmemory(keys=set())\nghost(stored=False)
def action_store():\n  my.keys.add(1)\n  ghost.stored = True
def always_kept(everyone): return not ghost.stored or 1 in everyone[0].keys\n",
    );
    assert_eq!(line(&cause), ("memory", "memory(keys=set())"));
}

#[test]
fn an_erased_field_that_changes_no_decision_is_not_blamed() {
    let (_, cause) = explained(
        "cluster(nodes=1)\nbudget(crashes=1)\nmemory(calls=0)\ndisk(starts=0, done=False)
def on_start(): my.starts += 1
def action_work():\n  my.calls = min(my.calls + 1, 1)\n  assert not my.done or my.starts < 2
  my.done = True\n",
    );
    assert!(line(&cause).0 != "memory" && !format!("{cause:?}").contains("erases"), "{cause:?}");
}

#[test]
fn a_late_message_is_blamed_with_the_race_that_it_lost() {
    let (_, cause) = explained(
        "cluster(nodes=2)\nmemory(data=0, acks=0)
def on_start():\n  if me == 0:\n    send(1, Copy(1))\n    send(1, Copy(2))
def on_Copy(sender, version):\n  my.data = version\n  send(0, Ack())
def on_Ack(sender): my.acks += 1
def always_newest(everyone): return everyone[0].acks < 2 or everyone[1].data == 2\n",
    );
    assert_eq!((cause.step, cause.race, cause.unavoidable_from), (Some(2), Some([1, 2]), Some(1)));
    assert_eq!((line(&cause).1, &*values(&cause)), ("my.data = version", "sender=n1 version=1"));
}

#[test]
fn a_retry_that_is_ignored_is_blamed_for_a_stall() {
    let (analysis, cause) = explained(
        "cluster(nodes=2, messages_outrun_timers=True, max_copies=1)\nbudget(drops=1, timers=1)
memory(done=False)\ndef on_start():\n  if me == 0: timeout_again()
def timeout_again():\n  send(1, Job())\n  set_timer('again', 50)
def on_Job(sender):\n  if my.done:\n    return\n  my.done = True\n  send(0, Done())
def on_Done(sender):\n  my.done = True\n  stop_timer('again')
def eventually_done(everyone): return everyone[0].done\n",
    );
    assert_eq!(line(&cause), ("on_Job", "return"));
    assert_eq!(cause.code.as_ref().unwrap().lines[0].1, "if my.done:");
    assert!(occasion(&analysis, &cause).ends_with("is dropped") && cause.is_exact, "{cause:?}");
}

#[test]
fn a_modelled_failure_leads_to_its_handler() {
    let (_, cause) = explained(
        "cluster(nodes=2)\nmemory(locked=True)\ndef on_start():\n  if me == 0: send(1, Write())
def on_Write(sender):\n  if choose([True, False]):\n    send(0, Done())\n  else:\n    send(0, Failed())
def on_Done(sender): my.locked = False\ndef on_Failed(sender): send(1, Log())
def on_Log(sender): my.locked = False
def eventually_free(everyone): return not everyone[0].locked\n",
    );
    assert_eq!(line(&cause).0, "on_Failed");
}

#[test]
fn an_action_on_everyone_shows_the_fields_of_other_nodes() {
    let (_, cause) = explained(
        "cluster(nodes=3)\nbudget(crashes=0)\nmemory(total=0, seen=None, done=False)
def action_read(everyone):\n  if me > 0 and my.seen is None: my.seen = everyone[0].total
def action_write(everyone):\n  if my.seen is not None and not my.done:
    everyone[0].total, my.done = my.seen + 1, True
def always_counted(everyone): return everyone[0].total == sum(n.done for n in everyone)\n",
    );
    assert_eq!((line(&cause).0, &*values(&cause)), ("action_read", "my.seen=None n1.total=0"));
}

#[test]
fn an_endless_graph_gives_a_sample_and_says_so() {
    let source = "cluster(nodes=1)\nmemory(count=0, is_bad=False)
def action_count(): my.count += 1
def action_toss():\n  if my.count == 0 and not my.is_bad: my.is_bad = True
def always_sound(nodes): return not (nodes[0].is_bad and nodes[0].count == 3)\n";
    let steps = format!("pace by-hand\naction n1 toss\n{}", "action n1 count\n".repeat(3));
    let analysis = analysed(&python(&steps, source), 1);
    let cause = analysis.report().runs.remove(0).cause.unwrap();
    assert_eq!((cause.step, cause.unavoidable_from, cause.is_exact), (Some(1), Some(1), false));
    assert!(cause.notes.last().unwrap().as_str().ends_with("This is a sample, not a proof."));
    assert!(given(&analysis).summary.as_str().starts_with("The main suspect is step 1, "));
}

/// A template for models in which three messages race, and each changes a number in a different way.
const RACES: &str = "cluster(nodes=2, ordered=<<False|False|True>>)\nbudget(crashes=0)
memory(x=0, seen=0)
def on_start():\n  if me == 0:\n    send(1, A())\n    send(1, B())\n  else:\n    send(1, C())
def note(x):\n  my.x, my.seen = x, my.seen + 1\n  if my.seen == 3: send(0, Result(my.x))
def on_A(sender): note(<<my.x + 1|1|choose([0, 2])>>)
def on_B(sender): note(<<my.x * 2|my.x|2>>)
def on_C(sender): note(<<my.x + 2|my.x * 3|0>>)
def on_Result(sender, x): my.x, my.seen = x, 1
def <<always_fine(everyone): return not everyone[0].seen or\
|eventually_fine(everyone): return everyone[0].seen and>> everyone[0].x != <<2|3|4>>\n";

#[test]
fn the_graph_agrees_with_random_futures_on_generated_designs() {
    let mut turns = Vec::new();
    for source in (0..60).map(|seed| generate(RACES, seed)) {
        let Some(scenario) = found(&source) else { continue };
        let analysis = analysed(&scenario, 200);
        let (run, cause) = (given(&analysis), analysis.report().runs.remove(0).cause.unwrap());
        assert!(cause.is_exact, "{source}");
        assert_eq!(cause.unavoidable_from, run.no_escape_from, "{source}");
        turns.push(cause.unavoidable_from);
    }
    turns.sort();
    turns.dedup();
    assert!(turns.len() >= 3, "{turns:?}");
}

#[test]
fn outcomes_that_the_graph_cannot_list_make_no_exact_claim() {
    let large_draw = "cluster(nodes=1)\nmemory(x=0)\ndef on_start(): send(0, Roll())
def on_Roll(sender): send(0, Got(v=random(1, 1000)))\ndef on_Got(sender, v): my.x = v
def always_small(everyone): return everyone[0].x < 60\n";
    let deadline = "cluster(nodes=1)\nmemory(at=None, done=False)
def action_begin():\n  if my.at is None: my.at = now()
def action_end():\n  if my.at is not None and my.at + 10 <= now() < my.at + 20: my.done = True
def eventually_done(everyone): return everyone[0].done\n";
    for source in [large_draw, deadline] {
        let (_, cause) = explained(source);
        assert!(!cause.is_exact, "{cause:?}");
    }
}

#[test]
fn a_restart_that_may_choose_well_keeps_the_run_open() {
    let (_, cause) = explained(
        "cluster(nodes=1)\nbudget(crashes=1)\nmemory(x=0)
def on_start():\n  if not is_restart() or choose([False] * 7 + [True]): my.x = 1
def eventually_always_set(everyone): return everyone[0].x == 1\n",
    );
    assert!(cause.is_exact && cause.unavoidable_from > Some(1), "{cause:?}");
}

#[test]
fn a_violation_of_the_first_state_claims_no_escape() {
    let (_, cause) = explained("cluster(nodes=1)\ndef always_never(nodes): return False\n");
    assert_eq!((cause.step, cause.notes), (None, Vec::new()));
}
