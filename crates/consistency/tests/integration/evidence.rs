//! Tests that a file passes only if it could have shown a violation, and that no input is ignored silently.

use consistency::checker::{Answered, Checker};
use consistency::formats::{BYTES_MAX, HistoryFile, Reading, Subject};
use consistency::report::Judging;
use consistency::transactions::Isolation;
use consistency::{Bounds, Limits, Model, Verdict};

const NO_WRITE: &str = "undecided: no result depends on a write";

/// Builds a sequential EDN history from `PROCESS FUNCTION VALUE` entries separated by `; `. A suffix
/// such as `write!fail` sets the return's type.
fn edn(operations: &str) -> String {
    let events = operations.split("; ").map(|operation| {
        let [process, function, value] = operation.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!()
        };
        let (function, end) = function.split_once('!').unwrap_or((function, "ok"));
        let request = if ["read", "dequeue", "drain"].contains(&function) { "nil" } else { value };
        format!(
            "{{:process {process} :type :invoke :f :{function} :value {request}}}\n\
             {{:process {process} :type :{end} :f :{function} :value {value}}}\n"
        )
    });
    events.collect()
}

/// Builds a sequential EDN history of transactions from `PROCESS STEPS` entries separated by `; `.
fn transactions(all: &str) -> String {
    let all = all.split("; ").map(|one| one.replacen(' ', " txn [", 1) + "]");
    edn(&all.collect::<Vec<_>>().join("; "))
}

fn read(text: &str, subject: Option<&Subject>) -> Result<HistoryFile, String> {
    let reading = Reading { subject, ..Reading::default() };
    HistoryFile::read(text, &reading, BYTES_MAX).map_err(|error| error.to_string())
}

/// Checks `text` against the workload, model or isolation level `name`, and returns the verdict or
/// parse error as a string.
fn verdict(text: &str, name: &str) -> String {
    let subject = Subject::of(name);
    let file = match read(text, subject) {
        Ok(file) => file,
        Err(error) => return error,
    };
    let checker = Checker::new(&file, Limits::default());
    let answered: Answered = match (file.recorded().subject.invariant, Isolation::of(name)) {
        (Some(rule), _) => rule.judge(&file.recorded().history, &Bounds::default()).into(),
        (None, Some(level)) => checker.level(level),
        (None, None) => checker.model(Model::of_id(name).unwrap_or(Model::Linearizable)),
    };
    match answered.verdict {
        Verdict::Holds(_) => "holds".to_owned(),
        Verdict::Violated(violation) => format!("not: {}", violation.explanation),
        Verdict::GaveUp(why) | Verdict::NotApplicable(why) => format!("undecided: {why}"),
    }
}

#[track_caller]
fn says(text: &str, name: &str, expected: &str) {
    let found = verdict(text, name);
    assert!(
        found.starts_with(expected),
        "{name}\n{text}\n  found    {found}\n  expected {expected}"
    );
}

#[test]
fn a_result_in_json_lines_is_checked_or_refused() {
    let write = r#"{"client":"A","call":0.5,"return":1,"do":"write","value":1}"#;
    for (rest, expected) in [
        (
            r#""return":3,"do":"read","value":"7""#,
            "line 2: expected the result in `found`, found `value`",
        ),
        (r#""return":3,"do":"read","value":null"#, "line 2: expected the result in `found`"),
        (
            r#""return":3,"do":"read","got":7,"result":"ok""#,
            "line 2: expected the result in `found`",
        ),
        (r#""return":3,"do":"read-all","found":[7]"#, "line 2: expected the result in `items`"),
        (
            r#""return":3,"do":"read","found":"1","value":"7""#,
            "line 2: `read` has no field `value`",
        ),
        (r#""return":3,"do":"write","value":2,"found":7"#, "line 2: `write` has no field `found`"),
        (
            r#""return":3,"do":"read","found":7,"result":"aborted""#,
            "line 2: `found` contradicts `result`",
        ),
        (r#""end":3,"do":"read","found":"7""#, "line 2: an operation with a result needs `return`"),
        (r#""end":3,"do":"read","found":null"#, "line 2: an operation with a result needs"),
        (
            r#""do":"write","value":2,"result":"aborted""#,
            "line 2: an operation with a result needs",
        ),
        (
            r#""do":"transaction","steps":[["read","x",7]]"#,
            "line 2: an operation with a result needs",
        ),
        (r#""return":3,"do":"read","found":7,"result":"ok""#, "not: client B read 7, which nobody"),
        (r#""return":3,"do":"read","found":1,"found":7"#, "line 2: expected each field once"),
        (r#""return":3,"do":"read","found":7,"items":[1]"#, "line 2: `found` contradicts `items`"),
        (r#""return":3,"do":"read","found":"1|2","items":[1,2]"#, "not: "),
        (r#""return":3,"do":"read","found":7,"items":null"#, "not: client B read 7"),
        (
            r#""return":3,"do":"cas","expected":1,"value":2,"ok":false"#,
            "line 2: expected the result in `result`",
        ),
        (r#""return":3,"do":"read","found":null"#, "not: client B read nil after"),
        (r#""return":3,"do":"read","found":1,"value":null,"node":"n1""#, "holds"),
        (r#""return":3,"do":"read""#, "undecided: no operation has a result"),
        (r#""return":null,"do":"read","found":null"#, "undecided: no operation has a result"),
    ] {
        says(
            &format!("{write}\n{{\"client\":\"B\",\"call\":1.25,{rest}}}"),
            "linearizable",
            expected,
        );
    }
    let read = r#"{"client":"B","call":0.75,"return":0.875,"do":"read","found":null}"#;
    says(&format!("{write}\n{read}"), "linearizable", "holds");
}

#[test]
fn a_result_among_events_is_checked_or_refused() {
    says(&edn("0 write 1; :checker read 9"), "", "not: client checker read 9");
    says(&edn("\"a\" write 1; b read nil"), "", "not: client b read nil after client a");
    let log = "0 :invoke :write 1\n0 :ok :write 1\n:final :invoke :read nil\n:final :ok :read 9\n";
    says(log, "", "not: client final read 9");
    let text = edn("0 write 1; 1 read 7");
    says(
        &text.replace(":value 7", ":result 7"),
        "cas-register",
        "line 4: expected the result in `value`",
    );
    says(&text.replacen(":value 1", ":value 7", 1), "", "line 2: expected the value of the call");
    let text =
        edn("0 transfer {:from 0 :to 1 :amount 1}; 1 read {0 1, 1 1}; 1 txn [[:r 0 1] [:r 1 5]]");
    says(&text, "bank", "not: client 1 found 6 in all accounts");
}

#[test]
fn times_that_rule_out_the_order_of_the_file_are_refused() {
    let timed = |times: [u32; 4]| -> String {
        let text = edn("1 read nil; 0 write 1");
        text.lines()
            .zip(times)
            .map(|(line, time)| line.replace('}', &format!(" :time {time}}}\n")))
            .collect()
    };
    for times in [[50, 60, 10, 20], [10, 60, 20, 30]] {
        says(&timed(times), "", "line 4: this operation ended before the time of line 2");
    }
    let slight = timed([10, 21, 20, 30]);
    says(&slight, "", "holds");
    let remark = "The times count, not the order of the file; events out of time order: 1.";
    assert_eq!(read(&slight, None).unwrap().remarks(), [remark]);
}

#[test]
fn a_return_is_checked_or_refused_whatever_it_says() {
    let (misplaced, other) =
        ("line 2: expected the result in", "line 2: expected the value of the call");
    for (function, request, response, expected) in [
        ("read", "nil", "7 :value nil", "line 2: expected each field once, found `value` twice"),
        ("read", "nil", "nil :val 7", misplaced),
        ("read", "nil", "[] :items [7]", misplaced),
        ("txn", "[[:r :x nil]]", "[[:r :x nil]] :result [[:r :x 7]]", misplaced),
        ("cas", "[nil 1]", "[nil 1] :success false", "line 2: expected the result in `type`"),
        ("acquire", "nil", "false", other),
        ("add", "1", "2", other),
        ("enqueue", "1", "2", other),
        ("write", "\"a\"", "\"b\"", other),
        ("write", "\"a\"", "\"OK\"", "undecided"),
        ("txn", "[[:append :x 1]]", "[[:append :y 1]]", "line 2: expected the steps"),
        ("txn", "[[:w :x 1] [:append :y 1]]", "nil", "line 1: expected :append"),
    ] {
        let event =
            |kind, value| format!("{{:process 0 :type :{kind} :f :{function} :value {value}}}\n");
        says(&(event("invoke", request) + &event("ok", response)), "", expected);
    }
    says(&transactions("0 [:w :x 1]; 1 [:r :x nil]"), "list-append", "line 1: expected :append");
    says(&transactions("0 [:append :x 1]; 1 [:r :x nil]"), "rw-register", "line 1: expected :w");
    says(&edn("0 enqueue 1; 1 drain [1]").replace('}', " :key 5}"), "total-queue", "holds");
    let request = r#"{"client":1,"call":0,"return":1,"do":"contains","value":1,"present":true}"#;
    says(request, "set-full", "line 1: expected add or read-all");
}

#[test]
fn times_order_what_the_file_leaves_concurrent() {
    let events: Vec<String> = edn("0 write 1; 1 read nil").lines().map(str::to_owned).collect();
    let timed = |times: [&str; 4]| -> String {
        let event =
            |(at, time): (usize, &str)| events[at].replace('}', &format!(" :time {time}}}\n"));
        [0, 2, 1, 3].into_iter().zip(times).map(event).collect()
    };
    let stale = "not: client 1 read nil after";
    says(&timed(["0", "50", "10", "60"]), "", stale);
    says(&timed(["\"0\"", "\"50\"", "\"9\"", "\"60\""]), "", stale);
    let dates =
        ["00Z", "05.25Z", "05.1+00:00", "06Z"].map(|end| format!("\"2024-01-01T00:00:{end}\""));
    says(&timed(dates.each_ref().map(|date| &**date)), "", stale);
    says(&timed(["0", "50", "50", "60"]), "", "holds");
    // Returns that merely repeat their call's timestamp must not order the operations.
    says(&timed(["0", "50", "0", "50"]), "", "holds");
    let short = "{:process 0 :type :ok :value [[:r :x]] :time 9}\n\
                 {:process 0 :type :ok :value [[:w :x 1]] :time 3}";
    says(short, "serializable", "line 2: this operation ended before the time of line 1");
    says(&short.replacen(":process 0", ":process 1", 1), "serializable", "holds");
}

#[test]
fn skipped_input_is_named_with_its_place() {
    let log = "0 :invoke :write 1\nstarting\n0 :ok :write 1 7\n\ndone\n1 :invoke :read nil\n";
    let numbered =
        edn("0 write 1").replace(":invoke", ":invoke :index 0").replace(":ok", ":ok :index 1");
    let compaction = r#"{"ClientId":0,"Input":{"Type":"compact"},"Call":1,"Output":{},"Return":2}
{"ClientId":0,"Input":{"Type":"range","Range":{"Start":"x"}},"Call":3,"Output":{"Range":{}},"Return":4}"#;
    for (text, subject, expected) in [
        (log, "", "2 lines without an operation: 2, 5. Ignored fields that no check uses: `error`"),
        (&numbered, "", "fields that no check uses: `index`"),
        (compaction, "", "1 request that no model covers"),
        (&edn("0 add 1; 1 read #{1}; 0 add 2"), "set-full", "1 write after the last read"),
    ] {
        let remarks = read(text, Subject::of(subject)).unwrap().remarks();
        assert_eq!(stdx::Phrase::join(remarks, " "), format!("Ignored {expected}."));
    }
    says(&format!("{log}1 OK :read 7\n"), "", "line 7: expected one of :invoke, :ok");
}

#[test]
fn what_is_left_out_is_named_also_on_the_page() {
    let text = edn("0 write 1; :nemesis start!info nil; 1 read 1").replacen('}', " :shard 3}", 1);
    let mut judging = Judging::open(&text, None, Some(""), "", Limits::default()).unwrap();
    let verdict = judging.advance(1_000).verdict.unwrap();
    assert_eq!(
        (verdict.state, verdict.why.as_str()),
        ("holds", "Ignored fields that no check uses: `shard`. Ignored 2 events of no client.")
    );
}

#[test]
fn each_model_of_a_run_is_undecided_while_it_has_only_writes() {
    let run = r#"{"client":1,"call":0,"return":1,"do":"write","value":1}"#;
    let mut judging = Judging::open(run, None, None, "", Limits::default()).unwrap();
    assert!(judging.facts().models.contains(&"causal"));
    assert_eq!(judging.advance(1_000).verdict.unwrap().state, "not-applicable");
}

#[test]
fn a_model_that_the_page_asks_for_by_name_needs_evidence_too() {
    let mut judging =
        Judging::open(&edn("0 write 1"), None, None, "causal", Limits::default()).unwrap();
    let standing = judging.advance(1_000);
    assert_eq!(
        (standing.model, standing.verdict.unwrap().state),
        (Some("causal"), "not-applicable")
    );
}

#[test]
fn a_test_is_undecided_if_it_could_not_have_failed() {
    for (name, operations, expected) in [
        ("linearizable", "0 write 1; 1 write 2", "undecided"),
        ("linearizable", "0 write!fail 1; 1 read!info 2", "undecided"),
        ("cas-register", "0 write 1; 1 read nil", "undecided"),
        ("linearizable", "0 write!fail 1; 1 read nil; 1 read nil", NO_WRITE),
        ("causal", "0 write!info 1; 1 read nil", NO_WRITE),
        ("linearizable", "0 write!info 1; 1 read 1", "holds"),
        ("linearizable", "1 read 1", "not: client 1 read 1"),
        ("queue", "0 enqueue!fail 1; 1 dequeue nil; 1 dequeue nil", NO_WRITE),
        ("set", "0 add!info 1; 1 read #{}", NO_WRITE),
        ("mutex", "0 acquire nil", NO_WRITE),
        ("mutex", "0 acquire nil; 1 release nil", "holds"),
        ("read-atomic", "0 txn!fail [[:append 1 1]]; 1 txn [[:r 1 nil]]", NO_WRITE),
        ("serializable", "0 txn [[:w 1 1]]; 1 txn [[:r 2 nil]]", NO_WRITE),
        ("counter", "0 add!info 1; 0 read 0", NO_WRITE),
        ("counter", "0 add!info 1; 0 read 1", "holds"),
        ("counter", "0 add 1; 0 read nil", "not: client 0 read nil, where"),
        ("bank", "0 transfer!fail {:from 0 :to 1 :amount 1}; 0 read {0 6}; 0 read {0 6}", NO_WRITE),
        (
            "long-fork",
            "0 txn [[:w 1 1]]; 1 txn [[:r 1 1] [:r 2 nil]]; 1 txn [[:r 1 9] [:r 2 nil]]",
            "not: client 1 read 9, which nobody",
        ),
        ("serializable", "0 txn [[:w 1 1]]; 1 txn!fail [[:r 1 nil]]", "undecided"),
        ("bank", "0 read {0 6, 1 4}; 0 read {}", "not: client 0 found 0 in all accounts after"),
        ("bank", "0 read {0 6, 1 4}; 0 read nil", "not: client 0 found 0"),
        ("bank", "0 read {}; 0 read {}", "not: client 0 found no account."),
        (
            "bank",
            "0 read {0 6, 1 4}; 0 read {0 10, 1 nil}",
            "not: client 0 read 1=nil, which is no balance",
        ),
        (
            "bank",
            "0 read {0 6, 1 4}; 0 read!fail nil",
            "undecided: the accounts were read only once",
        ),
        ("bank", "0 transfer {:from 0 :to 1 :amount 1}", "undecided: nobody read"),
        ("counter", "0 add 1; 0 read!fail nil", "undecided"),
        ("set-full", "1 read #{}; 0 add 8", "undecided: no read found any item"),
        ("unique-ids", "0 generate 1; 0 generate!info 1", "undecided"),
        ("comments", "0 write 1; 1 read #{}", "undecided"),
        ("sequential", "1 read [7 [nil nil]]", "undecided"),
        ("long-fork", "0 txn [[:w 1 1]]; 1 txn [[:r 1 1] [:r 2 nil]]", "undecided"),
        ("total-queue", "0 enqueue!info 1; 1 drain []", "undecided"),
        ("total-queue", "0 enqueue 1; 0 enqueue 2; 1 dequeue 1", "not: 2 is lost"),
        ("total-queue", "0 enqueue 1; 0 enqueue 1; 1 dequeue 1", "not: 1 is lost"),
        ("total-queue", "0 enqueue 1; 1 drain [1 3]", "not: client 1 read 3, which nobody"),
        (
            "total-queue",
            "0 enqueue 1; 0 enqueue!fail 2; 0 enqueue!info 3; 1 drain [2 1 1]",
            "holds",
        ),
    ] {
        says(&edn(operations), name, expected);
    }
}

/// The outcome, such as `holds`, that the incremental `Judging` interface reports for a model.
fn state(text: &str, model: &str) -> &'static str {
    let mut judging = Judging::open(text, None, None, model, Limits::default()).unwrap();
    std::iter::repeat_with(|| judging.advance(1_000)).find_map(|now| now.verdict).unwrap().state
}

#[test]
fn evidence_counts_wherever_it_stands_and_on_the_page() {
    let idle = "1 read nil; ".repeat(100);
    assert_eq!(state(&edn(&format!("{idle}0 write!fail 1")), "causal"), "not-applicable");
    assert_eq!(state(&edn(&format!("{idle}0 write 1")), "causal"), "holds");
    let transfer =
        r#"{"client":1,"call":0,"return":1,"do":"transaction","steps":[["transfer","x","y",5]]"#;
    let initial = r#"{"history":1,"initial":{"x":"5"}}"#;
    says(&format!("{initial}\n{transfer}}}"), "", "holds");
    says(&format!("{initial}\n{transfer},\"result\":\"unknown\"}}"), "", "undecided: no operation");
}

#[test]
fn ignored_reads_of_nil_are_no_evidence() {
    let reading = Reading { nil_is_unknown: Some(true), ..Reading::default() };
    let holds = |operations| {
        let file = HistoryFile::read(&edn(operations), &reading, BYTES_MAX).unwrap();
        Checker::new(&file, Limits::default()).model(Model::Linearizable).verdict.holds()
    };
    assert_eq!(holds("0 write 1; 1 read nil"), None);
    assert_eq!(holds("0 write 1; 1 read nil; 1 read 1"), Some(true));
}

#[test]
fn a_model_that_another_verdict_decides_is_not_undecided() {
    // Neither history shows which write each result came from, so the verdict must be inferred from
    // another model.
    let twice = transactions("0 [:w :x 1]; 1 [:w :x 1]; 2 [:r :x 1]; 0 [:r :x nil]");
    for (text, model, holds) in
        [(edn("0 lock nil; 1 unlock nil"), "causal", false), (twice, "read-committed", true)]
    {
        let file = read(&text, None).unwrap();
        let answered = Checker::new(&file, Limits::default()).model(Model::of_id(model).unwrap());
        assert_eq!(answered.verdict.holds(), Some(holds), "{model}");
        assert_eq!(state(&text, model), if holds { "holds" } else { "violated" });
    }
    let store = r#"{"client":1,"call":0,"return":1,"do":"transaction","steps":[["write","x",1]]}
{"client":2,"call":2,"return":3,"do":"cas","key":"x","expected":1,"value":2}"#;
    says(store, "repeatable-read", "holds");
}

#[test]
fn counters_under_several_keys_are_checked_one_by_one() {
    let of = |key: &str, operations| edn(operations).replace('}', &format!(" :key {key}}}"));
    says(&(of("1", "0 add 5; 0 read 5") + &of("2", "0 read 0")), "counter", "holds");
    says(&(of("1", "0 add 5; 0 read 5") + &of("2", "0 read 5")), "counter", "not: client 0 read 5");
}

#[test]
fn the_most_specific_anomaly_is_named_by_a_true_sentence() {
    for (level, all, expected) in [
        (
            "read-committed",
            "0 [:append :x 4] [:r :x [4]]; 1 [:append :x 6] [:r :x [6]]",
            "incompatible order: client 0 and client 1 read x in orders",
        ),
        (
            "read-committed",
            "0 [:append :x 1] [:append :x 2]; 1 [:r :x [2 1]]",
            "incompatible order: client 1 read 2 in x without what client 0 had appended before it.",
        ),
        (
            "read-committed",
            "0 [:append :y 5] [:r :y [4 5]] [:append :y 4]",
            "future read: client 0 read 4 in y, which its own transaction wrote only later.",
        ),
        (
            "read-uncommitted",
            "0 [:append :x 3]; 1 [:r :x [3 3]]",
            "duplicate elements: client 1 read 3 in x twice",
        ),
        (
            "strong-session-read-atomic",
            "0 [:w :x 5]; 0 [:r :x nil]",
            "G-single-process: client 0 went on after this, client 0 read x and missed its own earlier",
        ),
        (
            "strict-serializable",
            "0 [:w :x 5]; 1 [:r :x nil]",
            "G-single-realtime: client 1 read x and missed the write of client 0",
        ),
        (
            "read-uncommitted",
            "0 [:append :x 1] [:append :x 2]; 1 [:r :x [1 2]]; 1 [:r :x [1 1]]",
            "duplicate elements",
        ),
        (
            "read-committed",
            "0 [:append :x 1]; 1 [:r :x [1]]; 1 [:r :x [9]]",
            "garbage read: client 1 read 9 in x",
        ),
        (
            "read-committed",
            "0 [:append :x 1]; 1 [:r :x [1]]; 2 [:r :x [2]] [:append :x 2]",
            "future read",
        ),
        (
            "read-committed",
            "0 [:append :x 1]; 0 [:append :x 2]; 1 [:r :x [1]]; 1 [:r :x [2]]",
            "incompatible order: client 1 read x twice",
        ),
        ("strong-read-atomic", "0 [:w :x 5]; 1 [:w :x 6]; 2 [:r :x 5]", "G-single-realtime: "),
        (
            "serializable",
            "0 [:append :x 7]; 1 [:append :y 1] [:r :x [7]] [:r :y [1]]; 2 [:r :x nil] [:append :y 2]",
            "G-single: ",
        ),
        (
            "serializable",
            "0 [:append :x 1]; 1 [:r :x nil] [:append :x 2]; 2 [:r :x [1 2]]",
            "lost update: client 1 read x and wrote it, and missed the write of client 0 in between.",
        ),
        (
            "serializable",
            "0 [:r :z [1 2]] [:append :x 1] [:r :y nil]; 1 [:append :y 1] [:r :x nil]",
            "garbage read: client 0 read 1 in z, which nobody had written. Apart from that, G2-item: ",
        ),
        (
            "parallel-snapshot-isolation",
            "0 [:w :x 1]; 1 [:w :x 2]; 2 [:r :x 1] [:r :x 2]",
            "fractured read: client 2 read two versions of x in one transaction.",
        ),
        // A value written twice prevents a dependency graph, so the violation must be inferred from a
        // weaker model.
        ("repeatable-read", "0 [:w :x 1]; 1 [:w :x 1]; 2 [:r :x 1] [:r :x nil]", ""),
    ] {
        says(&transactions(all), level, &format!("not: {expected}"));
    }
    let aborted = edn("0 txn!fail [[:append :x 2]]");
    let reads = transactions("0 [:append :x 1]; 1 [:r :x [1]]; 1 [:r :x [2]]");
    says(&(aborted + &reads), "read-committed", "not: G1a");
}

#[test]
fn short_forms_open_and_claim_no_order_that_they_do_not_tell() {
    let without = |text: &str, part: &str| -> String {
        text.split_inclusive('\n').filter(|line| !line.contains(part)).collect()
    };
    let skew = transactions("0 [:append :x 1] [:r :y]; 1 [:append :y 1] [:r :x]");
    let stale = transactions("0 [:append :x 1]; 1 [:r :x]");
    let nameless = |text: &str| text.replace(":process 0", "").replace(":process 1", "");
    for text in [
        skew.clone(),
        without(&skew, ":invoke"),
        nameless(&skew),
        nameless(&without(&skew, ":invoke")),
    ] {
        says(&text, "serializable", "not: G2-item");
        says(&text, "linearizable", "not: G2-item");
        says(&text, "snapshot-isolation", "holds");
    }
    says(&without(&stale, ":invoke"), "strong-session-serializable", "holds");
    says(&without(&stale, ":invoke"), "linearizable", "undecided: the file has no calls");
    says(&nameless(&stale), "strict-serializable", "not: G-single-realtime");
    says(&nameless(&stale), "causal", "undecided: the file names no processes");
    says(&(without(&stale, ":invoke") + &stale), "", "line 1: process 0 returns without a call");
    says(&(nameless(&stale) + &stale), "", "line 1: expected :process");
}

#[test]
fn the_text_of_plume_is_read() {
    for (text, level, expected) in [
        ("r(1,0,1,1)\nw(2,1,1,1)\nr(2,0,2,2)\nw(1,1,2,2)", "serializable", "not: G2-item"),
        (
            "r(1,0,1,1)\nr(2,0,2,2)\nw(2,1,1,1)\nw(1,1,2,2)",
            "strong-session-snapshot-isolation",
            "holds",
        ),
        (
            "w(1,0,0,0)\nw(1,5,1,1)\nr(1,0,1,2)",
            "strong-session-read-atomic",
            "not: G-single-process",
        ),
        (
            "w(1,5,0,-1)\nr(1,5,1,1)",
            "read-committed",
            "not: G1a: client 1 read 5 in key 1, which client 0",
        ),
        ("r(1,5,1,1)\nw(1,5,2,2)", "strict-serializable", "undecided"),
        ("r(1,0,1,1)\nr(1,0,2,2)\nw(1,1,2,-1)", "serializable", NO_WRITE),
        ("r(1,0,1,1)\nr(1,0,1)", "serializable", "line 2: expected r(KEY,"),
    ] {
        says(text, level, expected);
    }
}

#[test]
fn a_long_history_of_snapshots_is_causal_without_a_search() {
    // In each round, two concurrent transactions each miss the other's append, which is write skew.
    let mut text = String::new();
    for round in 0..1_000 {
        for kind in ["invoke", "ok"] {
            for (client, own, other) in [(0, "x", "y"), (1, "y", "x")] {
                let steps = format!("[[:r {other}{round} nil] [:append {own}{round} 1]]");
                text += &format!("{{:process {client} :type :{kind} :value {steps}}}\n");
            }
        }
    }
    let file = read(&text, None).unwrap();
    let checker = Checker::new(&file, Limits { steps: 0, ..Limits::default() });
    for model in [Model::Causal, Model::ReadYourWrites, Model::MonotonicReads] {
        assert_eq!(checker.model(model).verdict.holds(), Some(true));
    }
    assert_eq!(checker.strongest().unwrap().holding, ["strong-snapshot-isolation"]);
}

#[test]
fn an_explanation_names_the_client_whose_view_fails() {
    let text = r#"
{"client":"Ann","call":0,"return":3,"do":"transaction","steps":[["read","x",null],["read","y","1"]]}
{"client":"Bob","call":1,"return":2,"do":"transaction","steps":[["write","x","1"],["write","y","1"]]}"#;
    let file = consistency::formats::read(text, None, None).unwrap();
    let verdict =
        consistency::judge(&file.history, file.object, Model::MonotonicReads, Limits::default());
    let consistency::Verdict::Violated(violation) = verdict else { panic!("{verdict:?}") };
    assert!(violation.explanation.as_str().contains("client Ann could have seen"), "{violation:?}");
}
