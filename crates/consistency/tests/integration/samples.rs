//! Tests the verdict and the explanation on small histories of each supported format and workload.

use consistency::formats::{Format, Reading, Recorded, Subject, read_as};
use consistency::report::{Judging, VerdictView};
use consistency::{Bounds, Limits, Model, Verdict, judge};

/// A call and its return by one process, in EDN.
fn done(process: u32, function: &str, request: &str, response: &str) -> String {
    event(process, "invoke", function, request) + &event(process, "ok", function, response)
}

fn event(process: u32, kind: &str, function: &str, value: &str) -> String {
    format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}}}\n")
}

fn reads(text: &str, subject: &str, reading: Reading<'_>) -> Recorded {
    let subject = match subject {
        "" => None,
        name => Some(Subject::of(name).unwrap_or_else(|| panic!("there is no {name}"))),
    };
    read_as(text, &Reading { subject, ..reading }).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// The explanation of a history's violation; `None` if the model or the workload's invariant holds.
fn fault(recorded: &Recorded, model: Model) -> Option<String> {
    let verdict = match recorded.subject.invariant {
        Some(invariant) => invariant.judge(&recorded.history, &Bounds::default()),
        None => judge(&recorded.history, recorded.object, model, Limits::default()),
    };
    match verdict {
        Verdict::Holds(_) => None,
        Verdict::Violated(violation) => Some(violation.explanation.to_string()),
        other => panic!("{other:?}\n{recorded:?}"),
    }
}

#[track_caller]
fn holds(text: &str, subject: &str) {
    assert_eq!(
        fault(&reads(text, subject, Reading::default()), Model::Linearizable),
        None,
        "{text}"
    );
}

#[track_caller]
fn breaks(text: &str, subject: &str, reason: &str) {
    let found = fault(&reads(text, subject, Reading::default()), Model::Linearizable);
    assert!(found.as_ref().is_some_and(|why| why.contains(reason)), "{found:?}\n{text}");
}

#[test]
fn a_read_of_nil_is_a_value_or_unknown() {
    let text = done(0, "write", "8", "8") + &done(1, "read", "nil", "nil");
    breaks(&text, "", "client 1 read nil after client 0 had already written 8");
    breaks(&text, "register", "client 1 read nil");
    holds(&text, "cas-register");
    let unknown = Reading { nil_is_unknown: Some(true), ..Reading::default() };
    assert_eq!(fault(&reads(&text, "", unknown), Model::Linearizable), None);
    let value = Reading { nil_is_unknown: Some(false), ..Reading::default() };
    assert!(fault(&reads(&text, "cas-register", value), Model::Linearizable).is_some());
    let steps = done(0, "txn", "[[:write :a 8]]", "[[:write :a 8]]")
        + &done(1, "txn", "[[:read :a nil]]", "[[:read :a nil]]");
    holds(&steps, "multi-register");
    assert!(
        fault(&reads(&steps, "rw-register", Reading::default()), Model::Linearizable).is_some()
    );
}

#[test]
fn registers_may_begin_with_a_value() {
    let text = done(0, "read", "nil", "5") + &done(1, "cas", "[5 6]", "[5 6]");
    breaks(&text, "", "client 0 read 5, which nobody had written.");
    let five = Reading { initial: Some("5"), ..Reading::default() };
    assert_eq!(fault(&reads(&text, "", five), Model::Linearizable), None);
    let steps = done(0, "txn", "[[:r :a nil] [:r :b nil]]", "[[:r :a 5] [:r :b 5]]");
    assert_eq!(fault(&reads(&steps, "", five), Model::Linearizable), None);
    let queue = done(0, "enqueue", "1", "1");
    let error = read_as(&queue, &five).unwrap_err();
    assert!(error.message.as_str().contains("registers and keys"), "{error}");
}

#[test]
fn a_mutex_is_taken_once() {
    let taken = done(3, "acquire", "nil", "nil");
    breaks(
        &(taken.clone() + &taken),
        "",
        "client 3 took the lock after it had already taken the lock",
    );
    let given = done(4, "release", "nil", "nil");
    holds(&[&*taken, &given, &taken].concat(), "");
    breaks(&given, "mutex", "gave back the lock");
    // Unlike a `mutex`, a `lock` is re-entrant, and only its holder can release it.
    holds(&(taken.clone() + &taken), "lock");
    breaks(&(taken + &given), "lock", "gave back the lock");
}

#[test]
fn what_nobody_wrote_is_said_first() {
    // Values repeat, so many operations could be blamed instead of the one read of a never-written value.
    let mut text = String::new();
    for round in 0..150 {
        let value = (round % 4).to_string();
        text += &event(0, "invoke", "write", &value);
        text += &done(1, "read", "nil", &((round + 3) % 4).to_string());
        text += &event(0, "ok", "write", &value);
        if round == 110 {
            text += &done(2, "read", "nil", "99");
        }
    }
    for model in [Model::Linearizable, Model::Sequential, Model::Causal, Model::MonotonicReads] {
        let found = fault(&reads(&text, "", Reading::default()), model);
        assert_eq!(
            found.as_deref(),
            Some("client 2 read 99, which nobody had written."),
            "{model:?}"
        );
    }
    let queue = done(0, "enqueue", "1", "1") + &done(1, "dequeue", "nil", "2");
    breaks(&queue, "", "client 1 dequeued 2");
}

#[test]
fn every_format_of_jepsen_is_read() {
    let events = [
        "4\t:invoke\t:write\t7",
        "4\t:ok\t:write\t7",
        ":nemesis\t:info\t:start\tnil",
        "5\t:invoke\t:read\tnil",
        "5\t:ok\t:read\t7",
        "6\t:invoke\t:cas\t[7 8]",
        "6\t:info\t:cas\t[7 8]\t[:timed-out \"no answer\"]",
    ];
    let logged = |before: &str| -> String {
        let remark = "INFO starting 3 nodes\n".to_owned();
        events.iter().fold(remark, |log, event| log + before + event + "\n")
    };
    let plain = events.join("\n");
    for (text, format) in [
        (plain.clone(), Format::Log),
        (plain.replace('\t', "   "), Format::Log),
        (logged("INFO [2019-05-01 10:00:00,001] jepsen worker 4 - jepsen.util "), Format::Log),
        (
            logged("2025-05-01 10:00:00,001{GMT}\tINFO\t[jepsen worker 4] jepsen.util: "),
            Format::Log,
        ),
        (logged("INFO  jepsen.util - "), Format::Etcd),
        (logged("INFO  jepsen.util - ").replace('\t', "  "), Format::Etcd),
    ] {
        let found = reads(&text, "", Reading::default());
        assert_eq!((found.format, found.history.records.len()), (format, 3), "{text}");
        assert_eq!(fault(&found, Model::Linearizable), None);
        let wrong = text.replace("read\t7", "read\t6").replace("read  7", "read  6");
        let wrong = wrong.replace("read   7", "read   6");
        assert!(fault(&reads(&wrong, "", Reading::default()), Model::Linearizable).is_some());
    }
}

#[test]
fn events_in_json_are_read() {
    let one = |kind: &str, value: &str| {
        format!("{{\"process\":2,\"type\":\"{kind}\",\"f\":\"txn\",\"value\":{value}}}")
    };
    let call = one("invoke", "[[\"append\",\"k\",4],[\"r\",\"k\",null]]");
    let good = one("ok", "[[\"append\",\"k\",4],[\"r\",\"k\",[4]]]");
    let nemesis = "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\",\"value\":null}";
    for text in [
        format!("[{call},\n {nemesis},\n {good}]\n"),
        format!("[\n  {call},\n  {good}\n]"),
        format!("{call}\n{good}\n"),
    ] {
        let found = reads(&text, "", Reading::default());
        assert_eq!(found.format, Format::Json, "{text}");
        assert_eq!(fault(&found, Model::Linearizable), None);
        let wrong = reads(&text.replace("[4]]", "[5]]"), "", Reading::default());
        assert!(fault(&wrong, Model::Linearizable).is_some());
    }
    let error = read_as(&format!("[{call} {good}]"), &Reading::default()).unwrap_err();
    assert!(error.to_string().starts_with("line 1: expected `,`"), "{error}");
}

#[test]
fn transactions_need_no_function_and_may_read_nothing() {
    let append = "{:process 0, :type :invoke, :value [[:append 3 1]]}\n\
                  {:process 0, :type :ok, :value [[:append 3 1]]}\n";
    let read = |found: &str| {
        format!(
            "{{:process 1, :type :invoke, :value [[:r 3 nil]]}}\n\
             {{:process 1, :type :ok, :value [[:r 3 {found}]]}}\n"
        )
    };
    holds(&(append.to_owned() + &read("[1]")), "");
    assert!(
        fault(
            &reads(&(append.to_owned() + &read("[]")), "", Reading::default()),
            Model::Linearizable
        )
        .is_some()
    );
    holds(&read("[]"), "");
    holds(&read("[]"), "list-append");
    // Knossos writes `:write` and `:read` where Elle writes `:w` and `:r`.
    let named = done(0, "txn", "[[:write :a 1]]", "[[:write :a 1]]");
    holds(&(named + &done(1, "txn", "[[:read :a nil]]", "[[:read :a 1]]")), "multi-register");
    // A transaction's function may be `read` or `write` instead of `txn`.
    let written = done(0, "write", "[[:w 8 1]]", "[[:w 8 1]]");
    let text = written + &done(1, "read", "[[:r 8 nil] [:r 9 nil]]", "[[:r 8 1] [:r 9 nil]]");
    holds(&text, "");
    holds(&(text + &done(1, "read", "[[:r 8] [:r 9]]", "[[:r 8 1] [:r 9 nil]]")), "long-fork");
}

#[test]
fn a_process_goes_on_after_an_open_call_in_another_session() {
    let text = event(0, "invoke", "write", "1") + &event(0, "info", "write", "1");
    let read = |value: &str| text.clone() + &done(0, "read", "nil", value);
    for value in ["1", "nil"] {
        let found = reads(&read(value), "", Reading::default());
        let sessions: Vec<u32> =
            found.history.records.iter().map(|record| record.session).collect();
        assert_eq!(sessions, [0, 1]);
        assert_eq!(fault(&found, Model::Linearizable), None);
    }
    breaks(&read("2"), "", "nobody had written");
    let back = text + &event(0, "ok", "write", "1");
    let error = read_as(&back, &Reading::default()).unwrap_err();
    assert!(error.to_string().contains("returns, though `:info` on line 2"), "{error}");
}

#[test]
fn a_history_in_which_all_failed_is_idle() {
    let text = event(0, "invoke", "write", "1") + &event(0, "fail", "write", "1");
    let found = reads(&text, "", Reading::default());
    assert!(found.is_idle() && found.failed == 1);
    assert_eq!(fault(&found, Model::Linearizable), None);
}

#[test]
fn accounts_hold_the_same_together() {
    let transfer = "{:from :a, :to :b, :amount 4}";
    let text = done(0, "read", "nil", "{:a 9, :b 1}") + &done(1, "transfer", transfer, transfer);
    holds(&(text.clone() + &done(0, "read", "nil", "{:a 5, :b 5}")), "");
    let wrong = text.clone() + &done(0, "read", "nil", "{:a 5, :b 1}");
    breaks(&wrong, "", "client 0 found 6 in all accounts after client 0 had found 10.");
    breaks(&wrong, "bank", "found 6 in all accounts");
    let negative = text + &done(0, "read", "nil", "{:a 11, :b -1}");
    breaks(&negative, "", "client 0 read b=-1, less than nothing.");
    let found = reads(&negative, "", Reading::default());
    let judged =
        |bounds: Bounds| found.subject.invariant.unwrap().judge(&found.history, &bounds).holds();
    assert_eq!(judged(Bounds { negative: true, ..Bounds::default() }), Some(true));
    assert_eq!(
        judged(Bounds { negative: true, total: Some(11), ..Bounds::default() }),
        Some(false)
    );
}

#[test]
fn a_counter_is_read_within_its_bounds() {
    let open = event(1, "invoke", "add", "5");
    let text = done(0, "add", "2", "2") + &open;
    for (found, is_right) in [("1", false), ("2", true), ("7", true), ("8", false)] {
        let text = text.clone() + &done(0, "read", "nil", found);
        match is_right {
            true => holds(&text, "counter"),
            false => breaks(&text, "", "where the counter was from 2 to 7."),
        }
    }
    let less = done(0, "add", "-3", "-3") + &done(0, "read", "nil", "-3");
    holds(&less, "");
}

#[test]
fn ids_are_given_once() {
    let text = done(0, "generate", "nil", "\"x-1\"") + &done(1, "generate", "nil", "\"x-2\"");
    holds(&text, "");
    breaks(
        &(text + &done(2, "generate", "nil", "\"x-1\"")),
        "",
        "client 2 got the id x-1, which client 0",
    );
}

#[test]
fn what_was_added_lasts() {
    let text = done(0, "broadcast", "3", "3") + &done(1, "broadcast", "4", "4");
    holds(&(text.clone() + &done(1, "read", "nil", "[4 3]")), "");
    // A read may miss an item, provided that the final read contains it.
    let stale = text + &done(1, "read", "nil", "[4]");
    breaks(&stale, "", "client 1 did not find 3 at the end, which client 0 had added.");
    holds(&(stale.clone() + &done(1, "read", "nil", "[3 4]")), "");
    breaks(&(stale + &done(1, "read", "nil", "[3 4 9]")), "", "read 9, which nobody had written.");
    let pairs = done(0, "add", "[0 1]", "[0 1]");
    holds(&(pairs.clone() + &done(1, "read", "nil", "#{[0 1]}")), "set-full");
    breaks(&(pairs + &done(1, "read", "nil", "#{}")), "set-full", "did not find [0 1]");
}

#[test]
fn writes_come_into_sight_in_their_order() {
    let text = done(0, "write", "3", "3") + &done(0, "write", "4", "4");
    holds(&(text.clone() + &done(1, "read", "nil", "#{3}")), "comments");
    breaks(&(text + &done(1, "read", "nil", "#{4}")), "comments", "read 4 without 3");
    let read = |found: &str| done(1, "read", "7", &format!("[7 {found}]"));
    holds(&read("[nil \"7_1\" \"7_0\"]"), "sequential");
    breaks(
        &read("[\"7_1\" nil]"),
        "sequential",
        "a later write of a client without an earlier one",
    );
}

#[test]
fn two_reads_do_not_fork() {
    let write = |key: u32| done(0, "txn", &format!("[[:w {key} 1]]"), &format!("[[:w {key} 1]]"));
    let read = |one: &str, other: &str| {
        done(1, "txn", "[[:r 8 nil] [:r 9 nil]]", &format!("[[:r 8 {one}] [:r 9 {other}]]"))
    };
    let text = write(8) + &write(9) + &read("1", "nil") + &read("1", "1");
    holds(&text, "long-fork");
    breaks(&(text + &read("nil", "1")), "long-fork", "a long fork");
}

#[test]
fn queues_give_their_items_in_order_or_in_any() {
    let text = done(0, "enqueue", "1", "1") + &done(0, "enqueue", "2", "2");
    let crossed = text.clone() + &done(1, "dequeue", "nil", "2") + &done(1, "dequeue", "nil", "1");
    breaks(&crossed, "", "dequeued");
    breaks(&crossed, "fifo-queue", "dequeued");
    holds(&crossed, "unordered-queue");
    breaks(&(crossed.clone() + &done(1, "dequeue", "nil", "1")), "unordered-queue", "dequeued 1");
    holds(&(crossed.clone() + &done(1, "dequeue", "nil", "nil")), "unordered-queue");
    breaks(&(text.clone() + &done(1, "dequeue", "nil", "nil")), "unordered-queue", "found no item");
    // A drain must return every item left in the queue.
    holds(&(text.clone() + &done(1, "drain", "nil", "[1 2]")), "");
    breaks(&(text + &done(1, "drain", "nil", "[1]")), "", "found no item");
    holds(&(crossed + &done(1, "drain", "nil", "[]")), "unordered-queue");
}

/// The first verdict that the incremental `Judging` interface reports, with the id of its model.
fn on_the_page(text: &str, options: &str) -> (&'static str, VerdictView) {
    let mut judging = Judging::open(text, None, Some(options), "", Limits::default()).unwrap();
    let mut standings = std::iter::repeat_with(|| judging.advance(1_000));
    standings.find_map(|standing| standing.model.zip(standing.verdict)).unwrap()
}

#[test]
fn the_page_judges_tests_with_their_options() {
    let (bank, zero) = (done(0, "read", "nil", "{0 -1, 1 11}"), done(0, "read", "nil", "0"));
    let failed = event(0, "invoke", "write", "1") + &event(0, "fail", "write", "1");
    for (text, options, expected) in [
        (&bank, "", ("rule", "violated")),
        (&bank, "\nnegative-balances allowed", ("rule", "not-applicable")),
        (&bank, "\nnegative-balances allowed\ntotal-amount 10", ("rule", "holds")),
        (&bank, "bank\nnegative-balances allowed\ntotal-amount 9", ("rule", "violated")),
        (&zero, "", ("linearizable", "violated")),
        (&zero, "\ninitial 0", ("linearizable", "holds")),
        (&failed, "", ("idle", "not-applicable")),
    ] {
        let (model, verdict) = on_the_page(text, options);
        assert_eq!((model, verdict.state), expected, "{text}{options}");
    }
}

#[test]
fn each_anomaly_is_found_under_its_name() {
    // Each case lists sequential transactions by different clients; `!` marks an aborted one.
    for (name, transactions) in [
        ("G0", "[:append 1 1][:append 2 1]; [:append 1 2][:append 2 2]; [:r 1 [1 2]][:r 2 [2 1]]"),
        ("G1a", "![:append 1 1]; [:r 1 [1]]"),
        ("G1a dirty update", "![:append 1 1]; [:append 1 2]; [:r 1 [1 2]]"),
        ("G1a dirty update", "![:w 1 1]; [:r 1 1][:w 1 2]"),
        ("G1b", "[:w 1 1][:w 1 2]; [:r 1 1]"),
        ("G1c", "[:w 1 1][:r 2 1]; [:w 2 1][:r 1 1]"),
        ("G-single fractured read", "[:w 1 1][:w 2 1]; [:r 1 1][:r 2 nil]"),
        ("G-single-realtime", "[:w 1 1]; [:w 1 2]; [:r 1 1]"),
        ("G-nonadjacent long fork", "[:w 1 1]; [:w 2 1]; [:r 1 1][:r 2 nil]; [:r 1 nil][:r 2 1]"),
        ("G2-item write skew", "[:r 1 nil][:w 2 1]; [:r 2 nil][:w 1 1]"),
        ("lost update", "[:r 1 nil][:w 1 1]; [:r 1 nil][:w 1 2]"),
        ("duplicate elements", "[:append 1 1]; [:r 1 [1 1]]"),
        ("incompatible order", "[:append 1 1]; [:append 1 2]; [:r 1 [1 2]]; [:r 1 [2 1]]"),
        ("internal", "[:w 1 1][:r 1 nil]"),
        ("future read", "[:r 1 [1]][:append 1 1]"),
    ] {
        let events = (0..).zip(transactions.split("; ")).map(|(client, steps)| {
            let end = if steps.starts_with('!') { "fail" } else { "ok" };
            let steps = format!("[{}]", steps.trim_start_matches('!'));
            event(client, "invoke", "txn", &steps) + &event(client, end, "txn", &steps)
        });
        let (_, verdict) =
            on_the_page(&events.collect::<String>(), "\nguarantee strict-serializable");
        let anomaly = verdict.anomaly.expect(name);
        assert_eq!(format!("{} {}", anomaly.name, anomaly.also.unwrap_or_default()).trim(), name);
    }
}
