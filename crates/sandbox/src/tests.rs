//! States are values, whichever instance runs them; and each limit ends a step.

use stdx::stable_hash::hash_of;

use crate::State;

/// A module whose step runs this code for any input but the empty one. Its output is its first 16 bytes.
fn file(extra: &str, body: &str) -> Vec<u8> {
    wat::parse_str(format!(
        r#"(module {extra} (memory (export "memory") 1) (global $length (mut i32) (i32.const 0))
        (func (export "playground_version") (result i32) i32.const 1)
        (func (export "playground_input") (param i32) (result i32)
          (global.set $length (local.get 0)) i32.const 64)
        (func $step (export "playground_step") (result i64)
          (if (global.get $length) (then {body})) i64.const 16))"#
    ))
    .unwrap()
}

fn load(file: &[u8]) -> Result<State, String> {
    State::load(file, 1, &[]).map(|(state, _)| state).map_err(|why| why.to_string())
}

#[test]
fn a_branch_sees_its_own_memory_globals_and_size() {
    // A sum in a private global, a count in the last page, and a new page for each input 0.
    let body =
        "(if (i32.eqz (i32.load8_u (i32.const 64))) (then (drop (memory.grow (i32.const 1)))))
        (global.set $sum (i32.add (global.get $sum) (i32.load8_u (i32.const 64))))
        (i32.store (call $end) (i32.add (i32.load (call $end)) (i32.const 1)))
        (i32.store (i32.const 0) (global.get $sum))
        (i32.store (i32.const 4) (i32.load (call $end)))
        (i32.store (i32.const 8) (memory.size))";
    let extra = "(global $sum (mut i32) (i32.const 0))
        (func $end (result i32) (i32.sub (i32.shl (memory.size) (i32.const 16)) (i32.const 4)))";
    let mut states = vec![(load(&file(extra, body)).unwrap(), [0_u32, 0, 1, 0])];
    for turn in 0..1000_u64 {
        // First one long run, past several checkpoints; then branches from anywhere.
        let from = if turn < 350 { turn } else { hash_of(&turn) % turn };
        let (state, [sum, count, pages, _]) = &states[from as usize];
        let input = (hash_of(&(turn, 0)) % 60) as u32;
        let expected =
            if input == 0 { [*sum, 1, pages + 1, 0] } else { [sum + input, count + 1, *pages, 0] };
        let (next, output) = state.step(&[input as u8]).result.unwrap();
        assert_eq!(output, expected.map(u32::to_le_bytes).concat(), "turn {turn}");
        assert!(next.recent_inputs().count() <= 100);
        states.push((next, expected));
    }
    assert!(states[350].1[2] > 2, "the memory has grown");
}

#[test]
fn the_first_call_of_a_function_takes_no_more_fuel() {
    let state = load(&file("(func $late (drop (i32.const 1)))", "(call $late)")).unwrap();
    assert_eq!(state.step(&[1]).fuel, state.step(&[2]).fuel);
}

#[test]
fn each_limit_ends_the_step_and_leaves_the_state_usable() {
    for (body, reason) in [
        (
            "(loop (memory.fill (i32.const 0) (i32.const 7) (i32.const 65536)) (br 0))",
            "100 million",
        ),
        ("(loop (drop (memory.grow (i32.const 300))) (br 0))", "more than 32 MiB"),
        ("(drop (call $step))", "call stack"),
        ("(i32.store (i32.const 0) (i32.const 7)) unreachable", "unreachable"),
        ("(return (i64.const 70000))", "outside its memory"),
        ("(return (i64.const -1))", "exceeds 1 MiB"),
    ] {
        let state = load(&file("", body)).unwrap();
        let why = state.step(&[1]).result.err().unwrap();
        assert!(why.as_str().contains(reason), "{body}: {why}");
        assert_eq!(state.step(&[]).result.unwrap().1, [0; 16], "{body}");
    }
}

#[test]
fn a_file_that_is_no_such_module_is_told_what_it_lacks() {
    let mistyped = r#"(module (memory (export "memory") 1) (func (export "playground_version")))"#;
    for (file, reason) in [
        (Vec::new(), "header is missing"),
        (b"protocol raft\n".to_vec(), "header is missing"),
        (vec![0; crate::FILE_BYTES_MAX + 1], "at most 16 MiB"),
        (
            wat::parse_str("(module)").unwrap(),
            "exports: memory, playground_version() -> i32, playground_input",
        ),
        (wat::parse_str(mistyped).unwrap(), "exports: playground_version() -> i32"),
        (file(r#"(import "env" "now" (func))"#, ""), "imports env.now; expected no imports"),
        (file("(table 1 funcref)", "(table.set (i32.const 0) (ref.null func))"), "changes a table"),
        (file("(memory 1)", ""), "unsupported feature"),
        (file("(func $start unreachable) (start $start)", ""), "does not start"),
    ] {
        let why = load(&file).err().unwrap();
        assert!(why.contains(reason), "{reason}: {why}");
    }
    let whole = file("", "");
    let newer = State::load(&whole, 2, &[]).err().unwrap();
    assert_eq!(newer, "the module has interface version 1; expected 2");
    // Only the names at its end are dispensable.
    assert_eq!((0..whole.len()).filter(|end| load(&whole[..*end]).is_ok()).count(), 1);
}
