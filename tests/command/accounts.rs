//! Every form of output carries the account of the files, rows and columns that a history's check left out.

use crate::common::command::json;
use crate::common::scratch::Folder;

const WITH_HOST: &str =
    "client,call,return,do,value,found,host\nA,1,2,write,1,,db1\nB,3,4,read,,1,db2\n";
const IGNORED: &str = "Ignored fields that no check uses: `host`.";

#[test]
fn an_omission_is_stated_once_in_every_output() {
    let folder = Folder::with(&[("a.csv", WITH_HOST), ("b.csv", WITH_HOST)]);
    for line in [
        "$P history a.csv",
        "$P history a.csv --quiet",
        "$P history a.csv --consistency-model causal,sequential",
        "$P check a.csv",
        "$P check a.csv --quiet",
        "$P history a.csv --html a.html >/dev/null && grep Ignored a.html",
    ] {
        let (code, output, _) = folder.shell(line);
        assert_eq!((code, output.matches(IGNORED).count()), (0, 1), "{line}: {output}");
        assert!(output.lines().last().unwrap().contains(IGNORED), "{line}: {output}");
    }
    for line in
        ["$P history a.csv --json", "$P history a.csv --json -q", "$P check a.csv --json -q"]
    {
        let omitted = &json(&folder.shell(line).1)["conclusion"]["omitted"];
        assert_eq!(omitted[0]["kind"], "ignored");
        assert!(omitted[0]["text"].as_str().unwrap().ends_with(IGNORED) && omitted[1].is_null());
    }
    let both = folder.shell("$P history a.csv b.csv -q").1;
    assert!(both.ends_with(&format!("a.csv: {IGNORED} b.csv: {IGNORED}\n")), "{both}");
}

#[test]
fn the_latest_run_of_any_test_is_checked_and_the_others_are_counted() {
    let stale = WITH_HOST.replace(",,1,", ",,,");
    let folder = Folder::with(&[
        ("store/append/20260302T100000.000Z/history.csv", &stale),
        ("store/append/20260302T100000.000Z/n1/db.log", ""),
        ("store/register/20250101T100000.000Z/history.csv", WITH_HOST),
    ]);
    let link = "ln -s 20250101T100000.000Z store/register/latest";
    let (code, output, _) = folder.shell(&format!("{link}; $P history store -q"));
    let account = "Ignored 1 other run, since only `append/20260302T100000.000Z` is checked. \
                   Ignored files beside the history: `n1/`.";
    assert!(code == 1 && output.contains(account), "{output}");
    let links = "ln -s register/latest store/latest; ln -s register/latest store/current";
    let (code, output, _) = folder.shell(&format!("{links}; $P history store -q"));
    assert!(
        code == 0 && output.contains("Ignored 1 other run, since only `latest` is"),
        "{output}"
    );
}

#[test]
fn both_commands_ask_for_a_mapping_and_take_it() {
    let folder = Folder::with(&[(
        "own.csv",
        "client_id,start,end,op,key,value\nA,1,2,put,x,1\nB,3,4,read,x,1\n",
    )]);
    let mapping = "--column client=client_id,call=start,return=end,do=op --column found=value";
    for command in ["history", "check"] {
        let (code, _, error) = folder.shell(&format!("$P {command} own.csv"));
        assert!(code == 2 && error.contains("add --column client=NAME,call=NAME"), "{error}");
        let (code, _, error) = folder.shell(&format!("$P {command} own.csv {mapping}"));
        assert!(
            code == 2 && error.contains("own.csv:2:7") && error.contains("MEANING=put"),
            "{error}"
        );
        assert_eq!(folder.shell(&format!("$P {command} own.csv {mapping} --word write=put")).0, 0);
    }
}
