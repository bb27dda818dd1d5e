//! Traces: the same lines and values as CPython's, and bounds on their size.

use language::trace::{EFFECTS_MAX, LINES_MAX, Line, Trace, Tracer, VALUE_CHARS_MAX};
use language::{Environment, Event, Program, Surroundings};
use stdx::meter::Meter;

use super::{BODIES, generated, in_python, program};

/// Also checks that tracing changes neither the result nor the work.
fn traced(source: &str) -> Trace {
    let program = Program::read(source).unwrap();
    let node = program.node(0, None);
    let event = Event::Request { client: [0, 1, 1, 0], operation: 0, arguments: &[] };
    let (tracer, mut trace) = (Tracer::new(&program, source), Trace::default());
    let [plain, observed] = [false, true].map(|is_traced| {
        let (meter, random) = (Meter::start(u64::MAX), &mut |least, _| least);
        let surroundings = Surroundings { nodes: 3, rules: 0, settings: &[], random };
        if !is_traced {
            return (program.happen(&node, &event, surroundings), meter.stop());
        }
        let step;
        (step, trace) =
            tracer.step(&program, (&node, &event), surroundings, Environment::default(), true);
        (step.result, meter.stop())
    });
    assert_eq!(plain, observed, "{source}");
    trace
}

fn last_line(body: &str) -> Line {
    traced(&program(body)).lines.pop().unwrap()
}

/// A line as a tuple for settrace.py.
fn literal(it: &Line) -> String {
    let changes: Vec<_> = it.changes.iter().map(|it| (&it.name, &it.old, &it.new)).collect();
    let conditions = it.conditions.iter().map(|it| {
        let span = (it.start.line, it.start.column, it.end.line, it.end.column);
        (span, u8::from(it.holds), it.detail.as_deref().unwrap_or(""))
    });
    let (taken, value) = (it.taken.map_or(-1, i8::from), it.value.as_deref().unwrap_or(""));
    format!(
        "{:?},",
        (it.line, it.depth, taken, value, &it.variables, changes, Vec::from_iter(conditions))
    )
}

const CONTROL_FLOW: &str = r##"memory(out = None, log = [])
def size(n, unit = 1):
    """No line of a trace."""
    if n < 1:
        return "none"
    elif (
        n == 1 or  # a comment
        not (n > 0x2)
    ):
        my.log.append(n * unit)
    elif not not n % 2 and f"{n}" != "a, b # or c":
        return size(unit = 10, n = n - 1)
    else:
        pass
    return my.log

def client_run(client):
    n = 0
    while 0 <= n < 5:
        my.out = [size(n) is None, n not in (1, 2)]
        n += 1
    else:
        assert n and (m := n + 1) > 2, "small"
    for key, value in {1: [], 2: [3]}.items():
        if not (value and key):
            continue
        n = 1 if any(x > y for x in value for y in range(9) if y) else 2
    else:
        del my.log[0]
    assert all(size(x) == "none" for x in []) and n == 7
"##;

#[test]
fn lines_and_values_are_those_of_settrace() {
    let written = BODIES.iter().map(|body| program(body)).chain([CONTROL_FLOW.to_owned()]);
    let (mut claims, mut lines, mut conditions) = (Vec::new(), 0, 0);
    // Python leaves the order of a set open.
    let seeded = (0..300).map(|seed| generated(seed).replace("list(s)", "sorted(s)"));
    for source in written.chain(seeded) {
        let trace = traced(&source);
        let error =
            trace.lines.iter().find_map(|line| line.error.as_ref().map(stdx::Phrase::as_str));
        let all: String = trace.lines.iter().map(literal).collect();
        // Python has none of our bounds.
        if !all.contains('…')
            && !trace.is_abridged
            && error.is_none_or(|it| !it.contains("64 bits"))
        {
            claims.push(format!("({source:?}, {}, [{all}])", u8::from(error.is_some())));
            lines += trace.lines.len();
            conditions += trace.lines.iter().flat_map(|line| &line.conditions).count();
        }
    }
    for (claim, difference) in claims.iter().zip(in_python("settrace.py", &claims)) {
        assert_eq!(difference, "", "{}", claim.replace("\\n", "\n"));
    }
    println!("{} programs, {lines} lines, {conditions} conditions", claims.len());
    assert!(lines > 3_000 && conditions > 200);
}

#[test]
fn a_line_has_the_conditions_and_witnesses_that_decided_it() {
    for (code, expected) in [
        ("'é' == 'e' or not my.b or 1 > 2", "'é' == 'e' false 'é' ≠ 'e'; not my.b true []"),
        ("1 < 2 < 2 < 3", "1 < 2 < 2 < 3 false 1 < 2 ≥ 2"),
        ("not ({1} <= {2})", "not ({1} <= {2}) true {1} ⊈ {2}"),
        (
            "me == 1 or me in [2] or me < 3",
            "me == 1 false n1 ≠ n2; me in [2] false n1 ∉ [n3]; me < 3 true 0 < 3",
        ),
        ("all(a < 2 for a in range(5))", "a < 2 false 2 ≥ 2; a = 2"),
        ("all([a < 2 for a in range(5)])", "a < 2 false 2 ≥ 2; a = 2"),
        ("all(a < 9 for a in [1])", "all(a < 9 for a in [1]) true "),
        ("any(a > 1 or a < 0 for a in [1, 2])", "a > 1 true 2 > 1; a = 2"),
        ("not any(any(a == b for b in [3, 2]) for a in [1, 2])", "a == b true 2 = 2; a = 2; b = 2"),
        ("any(b for a in [0, 1] if a for b in [0, 5])", "b true 5; a true 1; a = 1; b = 5"),
        ("[a for a in [1] if a > 0], max([1], key = lambda a: a > 0)", ""),
    ] {
        let (line, text) = (last_line(&format!("return {code}")), format!("    return {code}"));
        let conditions = line.conditions.iter().map(|it| {
            let letters =
                text.chars().take(it.end.column as usize - 1).skip(it.start.column as usize - 1);
            format!(
                "{} {} {}",
                String::from_iter(letters),
                it.holds,
                it.detail.as_deref().unwrap_or("")
            )
        });
        let witnesses = line.witnesses.iter().map(|(name, value)| format!("{name} = {value}"));
        assert_eq!(Vec::from_iter(conditions.chain(witnesses)).join("; "), expected);
    }
    let line = last_line("for a in [1, 2]:\n for b in [7]:\n  pass\n if a == 2:\n  return False");
    assert_eq!(line.witnesses, [("a".into(), "2".into())]);
}

#[test]
fn an_endless_loop_keeps_its_ends_and_a_visit_of_each_line() {
    let trace =
        traced(&program("while True:\n my.a += 1\n if my.a == 9000:\n  my.out = 1\n print(my.a)"));
    assert!(trace.is_abridged);
    assert_eq!(trace.lines.len(), LINES_MAX + 1);
    let position = trace.lines.iter().position(|line| line.line == 10).unwrap();
    assert_eq!(position + trace.lines[position].skipped, 4 * 9000);
    assert!(trace.lines[LINES_MAX].error.as_ref().unwrap().as_str().contains("100000 steps"));
    assert_eq!(last_line("[print(a) for a in range(9000)]").effects.len(), EFFECTS_MAX);
}

#[test]
fn large_values_are_cut_and_their_changes_still_show() {
    let change = last_line("my.b = list(range(5000))\nmy.b.append('new')").changes.remove(0);
    assert!(change.old.starts_with("…, ") && change.old.ends_with("4999]"), "{change:?}");
    assert_eq!(change.new, change.old.replace(']', ", 'new']"));
    let cyclic = last_line("a = ['é']\na += [a, a]").value.unwrap();
    assert_eq!(cyclic.chars().count(), VALUE_CHARS_MAX + 1);
    let costly = traced(&program("my.b = ['x' * 900] * 90\nfor a in range(900):\n my.a += 1"));
    assert!(costly.is_abridged && costly.lines.len() == 1_803);
    let wordy =
        traced(&program("b = ['x' * 200]\nfor a in range(9000):\n c = b and b and b and b"));
    let [first, last] = [3, wordy.lines.len() - 2].map(|position| &wordy.lines[position]);
    assert_eq!(
        (first.conditions.len(), last.conditions.len(), last.value.as_deref()),
        (4, 0, Some("…"))
    );
}

#[test]
fn keywords_strings_and_comments_are_found_by_the_lexer() {
    let source = "'''é #\nif''' # a\ndef on_start(): return f'{me}#' # 'b'\n";
    let found = Tracer::new(&Program::read(source).unwrap(), source).highlights();
    let found = found
        .iter()
        .map(|(kind, start, end)| format!("{kind} {}:{}-{end}", start.line, start.column));
    assert_eq!(
        Vec::from_iter(found).join(", "),
        "string 1:1-7, string 2:1-6, comment 2:7-10, keyword 3:1-4, keyword 3:17-23, string 3:24-32, \
         comment 3:33-38"
    );
}
