//! A run that costs too much ends with the line of its step.

use crate::common::command::ends;

/// Long texts count as much work and take little time.
const COSTLY: &str = "protocol written\nrun 1\nrun 10000\nprogram\ndef on_start():\n set_timer('t', 1)\n\
                      def timeout_t():\n set_timer('t', 1)\n t = 'a' * 10000\n for i in range(3000): t\n";
const BOUND: &str = "run 10000: at most 100000000 units of work in a run (after action 105)";

#[test]
fn run_and_check_name_the_line_at_which_a_bound_is_reached() {
    let printed = ends(3, &["run", "-"], Some(COSTLY));
    assert!(printed.contains(&format!("failed: {BOUND}\n --> -:3:1\n")), "{printed}");
    let printed = ends(3, &["check", "-"], Some(&format!("```consensus\n{COSTLY}```\n")));
    assert!(printed.contains(&format!("{BOUND}\n --> -:4:1\n")), "{printed}");
}

#[test]
fn a_loop_that_takes_too_many_steps_is_named_by_its_line() {
    for body in ["x = 1", "pass", "[1, 2, 3]"] {
        let source =
            format!("def on_start():\n for i in range(999):\n  for j in range(999): {body}\n");
        let printed = ends(1, &["run", "-"], Some(&format!("protocol written\nprogram\n{source}")));
        assert!(printed.contains("n1 failed: line 3, column"), "{printed}");
    }
}
