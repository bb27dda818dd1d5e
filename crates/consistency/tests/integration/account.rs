//! Tests that each row and column of a history is used, ignored for a stated reason, or an error.

use consistency::Limits;
use consistency::report::Judging;

/// The verdict's line, or the error. `options` has the lines of [`Judging::open`], separated by `; `.
fn line(text: &str, options: &str) -> String {
    let options = format!("\n{}", options.replace("; ", "\n"));
    match Judging::open(text, None, Some(&options), "linearizable", Limits::default()) {
        Ok(mut judging) => {
            while judging.advance(u64::MAX).verdict.is_none() {}
            judging.conclusion().to_string()
        }
        Err((_, message)) => message.to_string(),
    }
}

/// `expected` is the start of the line, and any later parts of it after ` … `.
#[track_caller]
fn says(text: &str, options: &str, expected: &str) {
    let (found, mut parts) = (line(text, options), expected.split(" … "));
    let is_expected =
        found.starts_with(parts.next().unwrap()) && parts.all(|it| found.contains(it));
    assert!(is_expected, "{text}\n{options}\n  found    {found}\n  expected {expected}");
}

/// Events with one more column, which has these cells: a stale read, in rows that are sorted by process.
fn stale_by(column: &str, cell: impl Fn(u32) -> String) -> String {
    let rows = [
        "0,invoke,write,1",
        "0,ok,write,1",
        "0,invoke,read,",
        "0,ok,read,1",
        "1,invoke,write,2",
        "1,ok,write,2",
    ];
    let rows =
        rows.iter().zip([1, 2, 5, 6, 3, 4]).map(|(row, time)| format!("{row},{}\n", cell(time)));
    format!("process,type,f,value,{column}\n{}", String::from_iter(rows))
}

/// A write and a read of its value, with one more column.
fn seen_with(column: &str, of_write: &str, of_read: &str) -> String {
    format!(
        "client,call,return,do,key,value,found,{column}\n\
         A,1,2,write,x,1,,{of_write}\nB,3,4,read,x,,1,{of_read}\n"
    )
}

#[test]
fn a_time_is_read_or_is_an_error() {
    says(&stale_by("time", |at| format!("2026-03-01 10:00:0{at}+00")), "", "violated");
    says(&stale_by("time", |at| format!("2026-03-01 1{at}:00:00+0{at}")), "", "holds");
    says(&stale_by("Time", |at| format!("13/03/2026 10:00:0{at}")), "", "violated");
    says(
        &stale_by("time", |at| format!("01/02/2026 10:00:0{at}")),
        "",
        "line 2: the date “01/02/2026 10:00:01” may",
    );
    let mixed = |at| format!("2026-03-01 10:00:0{at}{}", if at == 5 { "" } else { "Z" });
    says(&stale_by("time", mixed), "", "line 4: the time “2026-03-01 10:00:05” cannot be compared");
    says(&stale_by("time", |at| format!("10:00:0{at}")), "", "violated");
    let days = stale_by("date,time", |at| format!("2026-03-0{at},10:00:0{}", 9 - at));
    says(&days, "", "line 2: the times have no dates, and `date` has several");
    let words = stale_by("time", |at| format!("tick {at}"));
    says(&words, "", "line 2: expected a number from 0 on or a date … as time, found “tick 1”");
    says(&words, "column ignore=time", "holds … Ignored fields on request: `time`.");
    let event =
        |kind, time| format!("{{:process 0 :type :{kind} :f :write :value 1 :time {time}}}\n");
    says(&(event("invoke", "-1") + &event("ok", "[2]")), "", "line 2: expected a number from 0 on");
    let dates = "client,call,return,do,key,value,found\n\
        B,2026-03-01 10:00:01.5+00,2026-03-01 10:00:02.5+00,read,x,,\n\
        A,2026-03-01 10:00:03.5+00,2026-03-01 10:00:04.5+00,write,x,1,\n\
        B,2026-03-01 10:00:05.5+00,2026-03-01 10:00:06.5+00,read,x,,1\n";
    says(dates, "", "holds");
}

#[test]
fn only_jepsen_s_index_lets_the_order_of_the_file_outweigh_the_times() {
    let events =
        [("0 :type :invoke :f :write :value 1", 10), ("0 :type :ok :f :write :value 1", 21)];
    let events =
        [events, [("1 :type :invoke :f :read", 20), ("1 :type :ok :f :read", 30)]].concat();
    let with =
        |name: &str| {
            let lines = events.iter().enumerate();
            String::from_iter(lines.map(|(at, (event, time))| {
                format!("{{:process {event} :time {time} :{name} {at}}}\n")
            }))
        };
    says(&with("index"), "", "violated");
    says(&with("line"), "", "holds");
}

#[test]
fn an_unknown_column_that_may_hold_the_times_needs_a_mapping() {
    for (name, prefix) in
        [("at", "2026-03-01 10:00:0"), ("时间", "17000"), ("index", ""), ("x", "1h0m")]
    {
        let text = stale_by(name, |at| format!("{prefix}{at}"));
        says(
            &text,
            "",
            &format!("line 2: the unknown field `{name}` may hold … `time` … time={name}"),
        );
        says(&text, &format!("column ignore={name}"), "holds … on request");
    }
    says(&stale_by("at", |at| at.to_string()), "column time=at", "violated");
    says(&stale_by("elapsed_ms", |at| at.to_string()), "", "line … --column time=elapsed_ms");
    says(&stale_by("latency_ms", |at| at.to_string()), "", "holds … no check uses: `latency_ms`.");
    let ended = "client,call,end,do,value,found\nA,1,2,write,1,\nB,3,4,read,,\n";
    says(ended, "", "line 2: the unknown field `end` may hold … --column return=end");
    says(ended, "column return=end", "violated");
}

#[test]
fn an_unknown_column_that_may_hold_the_outcomes_needs_a_mapping() {
    for (name, failure, success) in [
        ("status", "FAILED", "OK"),
        ("state", "KO", "OK"),
        ("状态", "失败", "成功"),
        ("http", "503", "200"),
        ("rc", "1", "0"),
        ("committed", "f", "t"),
        ("sqlstate", "40P01", ""),
        ("note", "timed out", "fine"),
        ("comment", "rolled back", ""),
    ] {
        let text = seen_with(name, failure, success);
        says(&text, "", &format!("line 2: … result={name} … ignore={name}"));
        let mapped = format!("column result={name}; word ok={success}");
        says(&text, &format!("{mapped}; word aborted={failure}"), "violated");
        says(&text, &format!("{mapped}; word open=*"), "holds");
        says(&text, "column ignore=*", &format!("holds … Ignored fields on request: `{name}`."));
    }
    says(
        &seen_with("status", "FAILED", "OK"),
        "column result=status",
        "line 2: expected ok, … MEANING=FAILED",
    );
    says(&seen_with("result,err", ",deadline", "ok,"), "", "line 2: the unknown field `err`");
    let timed_out = "client,call,return,do,key,value,found,status\n\
        A,1,2,write,x,1,,ok\nB,3,4,read,x,,,timeout\nB,5,6,read,x,,1,ok\n";
    says(timed_out, "", "line 3: expected the result in `result`, found `status`");
    for meaning in ["unknown", "open"] {
        says(timed_out, &format!("column result=status; word {meaning}=timeout"), "holds");
    }
}

#[test]
fn a_write_that_was_given_up_may_take_effect_later() {
    let text = "client,call,return,do,value,found,result\n\
        A,1,2,write,1,,open\nA,3,4,read,,,\nA,5,6,read,,1,\n";
    says(text, "", "holds");
    says(&text.replace("open", "unknown"), "", "violated");
}

#[test]
fn other_columns_are_named_and_change_nothing() {
    for (name, one, other) in [
        ("host", "east", "west"),
        ("db", "db1", "db2"),
        ("status", "OK", "OK"),
        ("took", "0.25", "1.5"),
        ("request_id", "7", "3"),
        ("logged", "2026-03-01 10:00:01", "2026-03-01 10:00:02"),
        ("empty", "", ""),
    ] {
        says(
            &seen_with(name, one, other),
            "",
            &format!("holds … Ignored fields that no check uses: `{name}`."),
        );
    }
    let jepsen = "{:index 0 :time 1 :process 0 :type :invoke :f :write :value 1 :node :a}\n\
        {:index 1 :time 2 :process 0 :type :ok :f :write :value 1 :node :a :debug {:tries 2}}\n\
        {:index 2 :time 3 :process 1 :type :invoke :f :read :value nil :node :b}\n\
        {:index 3 :time 4 :process 1 :type :ok :f :read :value 1 :node :b :error :slow}";
    says(jepsen, "", "holds … no check uses: `index`, `node`, `debug`, `error`.");
    says(&jepsen.replace(":node", ":account"), "", "line 1: the unknown field `account` may hold");
    let framed = format!("Monday's run\n{}(2 rows)\n", seen_with("", "", ""));
    says(
        &framed,
        "",
        "holds: The history of 2 operations is linearizable. Ignored 2 lines without an operation: 1, 5.",
    );
}

#[test]
fn an_unknown_column_that_may_hold_the_keys_or_values_needs_a_mapping() {
    let keyed =
        "client,call,return,do,k,value,found,result\nA,1,2,write,k1,1,,ok\nB,3,4,read,k2,,1,ok\n";
    says(keyed, "", "line 2: the unknown field `k` may hold what the history lacks: `key`");
    says(keyed, "column key=k", "violated");
    let events =
        "process,type,f,data\n0,invoke,write,1\n0,ok,write,1\n1,invoke,read,\n1,ok,read,2\n";
    says(events, "", "line 2: the unknown field `data` may hold what the history lacks: `value`");
    says(events, "column value=data", "violated");
}

#[test]
fn the_table_shows_how_it_spells_nil() {
    let events = |unset: &str, found: &str| {
        format!(
            "process\ttype\tf\tvalue\n0\tinvoke\tread\t{unset}\n0\tok\tread\t{found}\n\
             1\tinvoke\twrite\t1\n1\tok\twrite\t1\n"
        )
    };
    for null in ["\\N", "NULL", "NA", "#N/A", "(null)", "-"] {
        says(&events(null, null), "", "holds");
    }
    for (unset, found) in [("missing", "missing"), ("", "?")] {
        says(&events(unset, found), "", &format!("line 3: nobody wrote “{found}” … nil={found}"));
        says(&events(unset, found), &format!("word nil={found}"), "holds");
    }
    // Here NA is a region, and the read of nil is stale.
    let region = "client,call,return,do,value,found\nA,1,2,write,NA,\nB,3,4,read,,";
    says(region, "", "violated");
    says(&format!("{region}NA"), "", "holds");
}

#[test]
fn booleans_and_lists_are_read_or_refused() {
    let set = |present: &str, items: &str| {
        format!(
            "client,call,return,do,value,present,items\nA,1,2,add,1,,\nA,3,4,add,2,,\n\
             B,5,6,contains,1,{present},\nB,7,8,read-all,,,\"{items}\"\n"
        )
    };
    for (present, items) in [("t", "{1,2}"), ("1", "1,2"), ("T", "c(1, 2)"), ("yes", "1:2")] {
        says(&set(present, items), "", "holds");
    }
    for (present, items) in [("f", "{1,2}"), ("t", "{}"), ("t", "2")] {
        says(&set(present, items), "", "violated");
    }
    says(&set("WAHR", "{1,2}"), "", "line 4: expected true or false as present");
    says(&set("WAHR", "{1,2}"), "word true=wahr", "holds");
    says(&set("t", "1 and 2"), "", "line 5: expected a list");
}

#[test]
fn a_user_maps_columns_and_words() {
    let own = "client_id,start,end,op,key,value\nA,1,2,PUT,x,1\nB,3,4,get,x,1\n";
    let columns = "column client=client_id,call=start,return=end,do=op";
    says(
        own,
        "",
        "line 1: expected a column for each of `client call do` … --column client=NAME,call=NAME,do=NAME",
    );
    says(own, columns, "line 2: expected read, write … --word MEANING=PUT");
    let words = format!("{columns}; word write=put,read=get");
    says(own, &words, "line 3: expected the result in `found` … --column found=value");
    let all = format!("{words}; column found=value");
    says(own, &all, "holds");
    says(&own.replace("get,x,1", "get,x,"), &all, "violated");
    let json = r#"[{"client_id":"A","start":1,"end":2,"op":"put","value":1},
        {"client_id":"B","start":3,"end":4,"op":"get","value":2}]"#;
    says(json, &all, "violated");
    says(own, "column call=begin", "line 1: the file has no column or field `begin`");
    says(own, "column cal=start", "line 1: expected one of `client session call … found “cal”");
    says("0 :invoke :read nil", "column time=at", "line 1: expected a table, JSON or EDN");
}

#[test]
fn a_user_states_the_order_of_ambiguous_dates() {
    let table = "client,call,return,do,value,found\n\
                 A,01/02/2026 10:00:01,01/02/2026 10:00:02,write,1,\n\
                 B,02/01/2026 10:00:01,02/01/2026 10:00:02,read,,1\n";
    let json = r#"[{"client":"A","call":"01/02/2026","return":"01/02/2026","do":"write","value":1},
        {"client":"B","call":"02/01/2026","return":"02/01/2026","do":"read","found":1}]"#;
    let is_asked = |text: &str, options: &str| {
        let preview = Judging::preview(text, &format!("\n{options}"), false);
        serde_json::to_value(preview).unwrap()["needsDateOrder"].as_bool().unwrap()
    };
    for text in [table, json] {
        says(
            text,
            "",
            "line … may begin with its day or its month … add --date-order dmy, mdy or ymd",
        );
        assert!(line(text, "for page").ends_with("state the order of day, month and year"));
        says(text, "date-order mdy", "holds");
        says(text, "date-order dmy", "violated");
        assert!(is_asked(text, "") && !is_asked(text, "date-order dmy"));
    }
    let late = table.replace("02/01", "13/01");
    says(
        &late,
        "date-order mdy",
        "line 3: “13/01/2026 10:00:01” is no date in the stated order: month",
    );
    assert!(!is_asked(&late, "") && !is_asked(&late.replace("write", "put"), ""));
    says(table, "date-order european", "expected dmy, mdy or ymd");
    says("0 :invoke :read nil", "date-order dmy", "line 1: expected a table, JSON or EDN");
}

#[test]
fn a_field_of_etcd_s_report_has_its_type() {
    let read =
        r#"{"ClientId":0,"Input":{"Type":"range","Range":{}},"Call":3,"Output":?,"Return":4}"#;
    says(
        &read.replace('?', r#"{"Range":{},"Error":{"code":4}}"#),
        "",
        "line 1: expected a text as Error",
    );
    says(&read.replace('?', r#"{"Range":{"KVs":"x"}}"#), "", "line 1: expected a list as KVs");
    says(&read.replace('?', r#"{"Range":{}},"Metadata":1"#), "", "inconclusive … `Metadata`");
}
