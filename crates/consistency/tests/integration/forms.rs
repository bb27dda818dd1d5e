//! Tests the CSV and JSON variants of a history, the types of its values, and the overall conclusion.

use consistency::Limits;
use consistency::formats::read;
use consistency::report::{Judging, judged};
use stdx::conclusion::Outcome;

const LINES: &str = r#"{"client":"A","call":1,"return":2,"do":"read","key":"x","found":null}
{"client":"A","call":3,"return":4,"do":"write","key":"x","value":7}
{"client":"B","call":5,"return":6,"do":"read","key":"x","found":7}
{"client":"B","call":8,"do":"read","key":"x"}"#;
const CSV: &str = "client,call,return,do,key,value,found\n\
    A,1,2,read,x,,\nA,3,4,write,x,7,\nB,5,6,read,x,,7\nB,8,,read,x,,\n";

fn holds(text: &str) -> Option<bool> {
    judged(text, None, None, "linearizable").unwrap().holds
}

/// A call and its return in EDN.
fn call(function: &str, argument: &str, result: &str) -> String {
    let event =
        |kind, value| format!("{{:process 0 :type :{kind} :f :{function} :value {value}}}\n");
    event("invoke", argument) + &event("ok", result)
}

#[test]
fn tables_and_arrays_read_like_json_lines() {
    let semicolons = CSV.replace(',', ";");
    for (text, last_line) in [
        (CSV.to_owned(), 5),
        (CSV.trim_end().to_owned(), 5),
        (format!("\u{feff}sep=;\n{semicolons}").replace('\n', "\r\n"), 6),
        (format!("Date,2026-01-01\n{}", CSV.replace("B,8", "B,8e+00")), 6),
        (semicolons.replace(";3;", ";2,5;"), 5),
        (CSV.replace(',', "\t").replace('\n', "\r"), 5),
        (CSV.replace(',', ", ").replace("client", "Client").replace("write", "Write"), 5),
        (CSV.lines().map(|it| format!("\"{}\"\n", it.replace(',', "\",\""))).collect(), 5),
        (format!("Monday's run,,\n\n{}", CSV.replace("\nB,8", "\n,,,\n\nB,8")), 9),
        (CSV.replace(",,7", ",NULL,7.0").replace(",,\n", "\n"), 5),
        (format!("[{}]", LINES.replace('\n', ",")), 1),
        (format!("[\n{{\"history\":1}},\n{}\n]", LINES.replace('\n', ",\n")), 6),
    ] {
        let found = read(&text, None, None).unwrap_or_else(|error| panic!("{error}: {text}"));
        assert_eq!(found.history, read(LINES, None, None).unwrap().history, "{text}");
        assert_eq!(found.lines[3], last_line, "{text}");
    }
}

#[test]
fn cells_hold_booleans_lists_and_events() {
    for (text, right, wrong) in [
        ("client,call,return,do,value,present\n1,1,2,add,a,\nB,3,4,contains,a,?", "TRUE", "FALSE"),
        ("client,call,return,do,value,found\n1,1,2,write,\"a \",\n1,3,4,read,,?", "\"a \"", "a"),
        (
            "client,call,return,do,value,found\n1,1,2,write,\"a\n\"\"\",\n1,3,4,read,,?",
            "\"a\n\"\"\"",
            "a",
        ),
        ("client,call,return,do,value,items\n1,1,2,add,1.0,\n1,3,4,read-all,,?", "[1.0]", "[1.5]"),
        ("client,call,return,do,value,items\n1,1,2,add,:a,\n1,3,4,read-all,,?", "[:a]", "[:b]"),
        (
            "process,type,f,value\n0,invoke,cas,\"[None, a]\"\n0,ok,cas,\"[None, a]\"\n\
            0,invoke,read,\n0,ok,read,?",
            "a",
            "None",
        ),
        (
            "client,call,return,do,value,items\n1,1,2,add,\"a,b\",\n2,3,4,read-all,,?",
            r#""[""a,b""]""#,
            "",
        ),
        (
            "process,type,f,value\n0,invoke,cas,[nil 1]\n0,ok,cas,[nil 1]\n0,:invoke,:read,\n0,ok,read,?",
            "1",
            "",
        ),
    ] {
        assert_eq!(
            [right, wrong].map(|it| holds(&text.replace('?', it))),
            [Some(true), Some(false)],
            "{text}"
        );
    }
}

#[test]
fn the_page_and_the_command_agree_on_eventual_consistency() {
    for (text, state) in [(CSV.to_owned(), "holds"), (CSV.replace(",,7", ",,"), "not-applicable")] {
        assert_eq!(
            judged(&text, None, None, "eventual").unwrap().holds == Some(true),
            state == "holds"
        );
        let mut judging = Judging::open(&text, None, None, "eventual", Limits::default()).unwrap();
        let verdict = std::iter::repeat_with(|| judging.advance(1000)).find_map(|it| it.verdict);
        assert_eq!(verdict.unwrap().state, state);
    }
}

#[test]
fn a_comment_is_no_header() {
    let events = call("write", "1", "1") + &call("read", "nil", "1");
    assert_eq!(holds(&format!("; index, process, type, f, value\n[{events}]")), Some(true));
}

#[test]
fn errors_name_their_cause_and_column() {
    for (text, line, column, part) in [
        (CSV.replace("B,8", "B,\"8,000\""), 5, Some(4), "thousands separator"),
        (CSV.replace("B,8", "B,1.7E+18"), 5, Some(3), "has rounded"),
        (CSV.replace("x,7,", "x,\"7,"), 3, Some(18), "text in quotes"),
        (CSV.replace("B,8", "B,1.7e+18"), 5, Some(3), "has rounded"),
        (CSV.replace(",,7", ",,1.23457E+17"), 4, Some(15), "has rounded"),
        (CSV.replace("x,7,", "x,\"7,").replace(",,7", ",\"7\","), 3, Some(18), "text in quotes"),
        (format!("C,9,10,read,x,,3\n{CSV}"), 1, Some(3), "the header above"),
        (
            "process,type,f,value\n0,invoke,read,nil\n0,ok,read".to_owned(),
            3,
            Some(10),
            "as many cells",
        ),
        (CSV.replace(",,7", ",,7,9"), 4, Some(17), "no more cells"),
        (CSV.replace(",,7", ",7,"), 4, None, "`read` has no field `value`"),
        (LINES.replace(":5", ":true"), 3, Some(22), "as call"),
        (call("echo", "1", "1"), 1, Some(31), "the echo workload"),
        (call("txn", "[[:poll]]", "[[:poll {}]]"), 1, Some(31), "the kafka workload"),
    ] {
        let error = read(&text, None, None).unwrap_err();
        assert!(error.message.as_str().contains(part), "{error}");
        let excerpt = text.lines().nth(line - 1).unwrap();
        assert_eq!((error.line as usize, error.column(excerpt)), (line, column), "{error}");
    }
}

#[test]
fn a_string_differs_from_other_values_of_its_spelling() {
    for form in [
        call("write", "W", "W") + &call("read", "nil", "R"),
        call("write", "W", "W") + &call("cas", "[R 5]", "[R 5]"),
        call("enqueue", "W", "W") + &call("dequeue", "nil", "R"),
        call("broadcast", "W", "W") + &call("read", "nil", "[R]"),
        call("txn", "[[:append 1 W]]", "[[:append 1 W]]")
            + &call("txn", "[[:r 1 nil]]", "[[:r 1 [R]]]"),
        LINES.replacen('7', "W", 1).replace('7', "R"),
    ] {
        let values = ["4", "\"4\"", "true", "\"true\""];
        for (written, found) in values.iter().flat_map(|one| values.map(|other| (*one, other))) {
            let text = form.replace('W', written).replace('R', found);
            assert_eq!(holds(&text), Some(written == found), "{text}");
        }
    }
    let appended = call("append", "1", "1") + &call("get", "nil", "\"1\"");
    assert_eq!(holds(&appended), Some(true));
    let mixed = call("read", "nil", "\"a\"") + &call("write", "1", "1");
    assert_eq!(
        judged(&mixed, None, Some("\ninitial a"), "linearizable").unwrap().holds,
        Some(true)
    );
}

#[test]
fn a_node_may_list_a_broadcast_message_twice() {
    let sent = call("broadcast", "7", "7") + &call("broadcast", "8", "8");
    assert_eq!(holds(&(sent.clone() + &call("read", "nil", "[7 8 7]"))), Some(true));
    assert_eq!(holds(&(sent + &call("read", "nil", "[7 7]"))), Some(false));
}

#[test]
fn a_history_holds_only_with_evidence_and_at_the_end() {
    let write = call("write", "1", "1");
    for (text, models, outcome) in [
        (CSV.to_owned(), "", Outcome::Holds),
        (CSV.to_owned(), "linearizable read-committed", Outcome::Inconclusive),
        (CSV.replace(",,7", ",,"), "", Outcome::Violated),
        (write.replace(":ok", ":fail"), "", Outcome::Inconclusive),
        (call("broadcast", "7", "7"), "", Outcome::Inconclusive),
        (write, "", Outcome::Inconclusive),
    ] {
        let mut judging = Judging::open(&text, None, None, models, Limits::default()).unwrap();
        loop {
            assert!(!judging.conclusion().holds(), "{text}");
            let standing = judging.advance(1000);
            if standing.judged == standing.of {
                break;
            }
        }
        assert_eq!(judging.conclusion().outcome(), outcome, "{text}");
    }
}
