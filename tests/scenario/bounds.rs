//! The bounds on the work and the memory of a whole run, and a user's text in its transcript.

use consensus_playground::scenario::{text, transcript};
use web::session::Session;

/// A scenario in which each node runs `body` every millisecond.
fn ticking(steps: &str, body: &str) -> String {
    format!(
        "protocol written\nnodes 5\n{steps}\nprogram\ndef on_start():\n set_timer('t', 1)\n\
         def timeout_t():\n set_timer('t', 1)\n {body}\ndef on_M(sender, x):\n pass\n"
    )
}

/// Asserts that the page and the command line refuse the fourth line for this reason.
#[track_caller]
fn assert_refused(source: &str, reason: &str) {
    let error = Session::from_text(source).err().expect("it is refused");
    assert_eq!((error.line, &*error.code), (Some(4), "bound"), "{error}");
    assert!(error.message.as_str().ends_with(reason), "{error}");
    let (report, end) = transcript::report_with_end(&text::parse(source).unwrap());
    assert_eq!(end, Some((1, 0)));
    assert!(report.failures[0].contains(reason), "{:?}", report.failures);
}

/// Long texts count as much work and take little time.
const COSTLY: &str = "t = 'a' * 10000\n for i in range(3000): t";

#[test]
fn a_run_ends_at_its_bound_on_work() {
    assert_refused(
        &ticking("pause n3\nrun 10000", COSTLY),
        "at most 100000000 units of work in a run",
    );
}

#[test]
fn a_run_ends_at_its_bound_on_memory() {
    let reason = "at most 10000000 values in the memory of a run";
    for steps in ["pause n3\nrun 1200", "hold-disk n3\nrun 1200"] {
        assert_refused(&ticking(steps, "broadcast(M(['a' * 10000] * 40))"), reason);
    }
}

#[test]
fn an_edit_that_is_too_costly_keeps_the_run_up_to_the_bound_and_says_why() {
    let before = Session::from_text(&ticking("run 100", "pass")).unwrap();
    let source = ticking("", COSTLY);
    let mut after = before.rewritten(source.split_once("program\n").unwrap().1).unwrap();
    let why = after.divergence().unwrap();
    assert!(
        why.as_str().ends_with("the rest of `run 100`: at most 100000000 units of work in a run."),
        "{why}"
    );
    let (cursor, timeline) = (after.cursor(), after.timeline_mut());
    assert_eq!(cursor.length, 105);
    timeline.seek(timeline.cursor().branch, cursor.length);
    assert!(!timeline.forward());
    assert_eq!(after.bounds(), ["at most 100000000 units of work in a run"]);
}

#[test]
fn no_text_of_a_program_begins_a_line_of_the_transcript() {
    let source = "protocol written\nrun 50\nprogram\nFORGED = 'a\\n= all held'\ndisk(a = 0, b = '')\n\
                  def on_start():\n set_timer('t', 1)\ndef timeout_t():\n my.b = FORGED\n \
                  broadcast(M(FORGED))\ndef on_M(sender, x):\n pass\n\
                  def always_ok(nodes):\n return nodes[0].b\n";
    let lines = transcript::report(&text::parse(source).unwrap()).lines;
    for part in
        ["VIOLATED ok: a\\u000a= all held", "| b a\\u000a= all held", "sends M: a\\u000a= all held"]
    {
        assert!(lines.iter().any(|line| line.contains(part)), "{part}: {lines:#?}");
    }
    assert!(lines.iter().all(|line| !line.trim_start().contains('\n')));
}
