//! Runs our programs in Python itself: what the language does not refuse it does alike.

mod tracing;

use std::io::Write;
use std::process::{Command, Stdio};

use language::{Event, Program, Surroundings};

/// Runs programs in Python, by a script of this folder.
fn in_python(script: &str, sources: &[String]) -> Vec<String> {
    let harness = format!("{}/tests/{script}", env!("CARGO_MANIFEST_DIR"));
    let mut child = Command::new("python3")
        .args(["-B", &harness])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("these tests compare with CPython, and need `python3`");
    let lines: String = sources.iter().map(|source| format!("{}\n", quoted(source))).collect();
    let mut input = child.stdin.take().unwrap();
    // Written beside the reading, or both sides would wait for each other.
    let writer = std::thread::spawn(move || input.write_all(lines.as_bytes()));
    let output = child.wait_with_output().unwrap();
    writer.join().unwrap().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    let found: Vec<String> = text.lines().map(unquoted).collect();
    assert_eq!(found.len(), sources.len(), "Python stopped at\n{}", sources[found.len()]);
    found
}

fn quoted(text: &str) -> String {
    format!("{text:?}")
}

fn unquoted(line: &str) -> String {
    let mut text = String::new();
    let mut letters = line[1..line.len() - 1].chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => match letters.next() {
                Some('u') => {
                    let code: String = letters.by_ref().take(4).collect();
                    text.extend(char::from_u32(u32::from_str_radix(&code, 16).unwrap()));
                }
                Some('n') => text.push('\n'),
                Some(other) => text.push(other),
                None => {}
            },
            _ => text.push(letter),
        }
    }
    text
}

/// Runs a program here: what it leaves in `my.out`, or what is wrong.
fn here(source: &str) -> Result<String, String> {
    let program = Program::read(source).map_err(|problem| format!("read: {problem}"))?;
    let node = program.node(0, None);
    let mut random = |least, _| least;
    let surroundings =
        Surroundings { nodes: 3, rules: u64::MAX, settings: &[], random: &mut random };
    let event = Event::Request { client: [0, 1, 1, 0], operation: 0, arguments: &[] };
    let done =
        program.happen(&node, &event, surroundings).map_err(|problem| problem.to_string())?;
    Ok(program.printed(&done.node, 1))
}

fn program(body: &str) -> String {
    let lines: String = body.lines().map(|line| format!("    {line}\n")).collect();
    format!(
        "memory(out = None, a = 0, b = [])\n\n\
         def twice(x):\n    return x + x\n\n\
         def client_run(client):\n{lines}"
    )
}

/// Bodies that must give the same value here and in Python.
const BODIES: &[&str] = &[
    // Lists have an identity.
    "a = [1]\nb = a\nb.append(2)\nmy.out = [a, b, a == b]",
    "a = [1]\nb = a\nb += [2]\nc = a\nc = c + [3]\nmy.out = (a, b, c)",
    "my.b = [1]\na = my.b\na.append(2)\nmy.out = my.b",
    "a = [[0]] * 3\na[0].append(1)\nmy.out = a",
    "a = [1, 2]\na.extend(a)\na += a\nmy.out = a",
    "a = [1, 2, 3, 4]\nfor x in a:\n    a.remove(x)\nmy.out = a",
    "a = {1: [0]}\nb = a.copy()\nb[1].append(1)\nb[2] = 0\nmy.out = [a, b]",
    // Numbers.
    "my.out = [7 // 2, -7 // 2, 7 // -2, -7 // -2, 7 % 3, -7 % 3, 7 % -3, -7 % -3, -6 % 3]",
    "my.out = [True + True, True == 1, 1 in {True}, {1: 'a'}[True], True & False, True & 1, 5 ^ 3, \
     6 | 1, -True]",
    "my.out = [1 < 2, 1 <= 1, 2 > 3, not 0, not [], 1 and 2, 0 or [], None or False, 3 if 0 else 4]",
    "my.out = [abs(-3), min(3, 1, 2), max([4, 9, 2]), sum([1, 2, True]), int('12'), int(True), bool([0])]",
    "my.out = [1 - -1, - - 2, 2 * -3, 10 // 3 * 3 + 10 % 3, -2 * 3 % 5]",
    // Order of evaluation and of comparison.
    "a = [3, 1, 2]\nmy.out = [sorted(a), a, sorted(a, reverse = True), [1, 2] < [1, 3], (1,) < (1, \
     0), 'a' < 'b']",
    "my.out = [{1, 2} <= {1, 2, 3}, {1} < {1}, {1, 2} > {2}, {1} == {True}]",
    "my.out = sorted([(2, 'b'), (1, 'z'), (2, 'a')])",
    // Sets and dictionaries.
    "a = {3, 1}\na.add(2)\na.discard(9)\na |= {7}\nmy.out = [a, a & {1, 9}, a - {1}, a ^ {1, 5}, \
     len(a), 3 in a]",
    "a = {'x': 1}\na['y'] = 2\na['x'] = 3\nmy.out = [a, list(a), list(a.items()), a.get('z'), \
     a.get('z', 0), a.pop('x'), a]",
    "a = {}\na.setdefault(1, []).append(2)\na.setdefault(1, []).append(3)\nmy.out = a",
    "a = {1: 2, 3: 4}\nmy.out = [k + v for k, v in a.items()]\nmy.out.append({v: k for k, v in a.items()})",
    "my.out = [{1: 2, 3: 4} == {3: 4, 1: 2}, dict([(1, 2)]), dict({1: 2}), {1: 2} | {1: 3}]",
    "a = {(1, 2): 'x'}\na[3, 4] = 'y'\nmy.out = [a[1, 2], a]",
    // Texts.
    "a = 'héllo'\nmy.out = [len(a), a[1], a[-1], a[1:3], a[:-1], 'l' in a, a * 2, a + '!', str([a, \
     \"it's\", 'a\"b'])]",
    "my.out = ['a,b'.split(','), ' a  b '.split(), '-'.join(['x', 'y']), 'abc'.startswith('ab'), \
     'n%d: %s %%' % (3, [1])]",
    "my.out = [str(None), str(1) + 'a', str((1,)), str(True), '%s' % 'x', str({}), str([''])]",
    // Loops and comprehensions.
    "a = []\n\
     for i in range(10):\n    if i == 2:\n        continue\n    if i == 5:\n        break\n    a.append(i)\n\
     my.out = [a, i]",
    "x = 5\na = [x for x in range(3)]\nmy.out = [a, x, [(x, y) for x in range(2) for y in range(x)]]",
    "my.out = [any(x > 1 for x in [1, 2]), all(x for x in []), sum(x * x for x in range(4)), \
     list(range(5, 0, -2))]",
    "my.out = [list(enumerate(['a', 'b'])), list(zip([1, 2, 3], 'ab')), list(reversed([1, 2])), \
     len(range(9))]",
    "a, (b, c) = 1, (2, 3)\na, b = b, a\nmy.out = [a, b, c]",
    "my.out = [twice(2), twice('a'), twice([1])]",
    "a = [1, 2, 3]\na[0], a[1] = a[1], a[0]\na[-1] += 5\nmy.out = [a, a[0:2], a.index(1), \
     a.count(9), a.pop(), a.pop(0), a]",
    "a = [5]\na.insert(0, 4)\na.insert(99, 6)\na.insert(-1, 0)\na.sort()\nmy.out = a",
    "my.a += 1\nmy.a *= 5\nmy.a -= 2\nmy.a //= 2\nmy.a %= 2\nmy.out = my.a",
    "my.out = range(3) == range(0, 3), 2 in range(0, 9, 2), (), (1,), [[]], 1",
    // A program that fails there fails here.
    "my.out = [][0]",
    "my.out = {}[1]",
    "my.out = 1 // 0",
    "my.out = 'a' + 1",
    "my.out = 1 < 'a'",
    "my.out = {[1]}",
    "if False:\n    x = 1\nmy.out = x",
    "a = {1: 2}\nfor k in a:\n    a[k + 1] = 0\nmy.out = a",
    "a = {1, 2}\nfor k in a:\n    a.discard(k)\nmy.out = a",
    "my.out = [1].remove(2)",
    "a, b = [1, 2, 3]\nmy.out = a",
    "my.out = min([])",
    "my.out = None < 1",
    "my.out = {1}.remove(2)",
    "my.out = '%d' % 'a'",
    "my.out = sorted([1, 'a'])",
    "my.out = len(3)",
    "assert 1 > 2",
    "a = 1\ndel a\nmy.out = a",
    "del {}[1]",
    "del (1,)[0]",
    "a, b, *c = [1]",
    "[1, 2, 3][::2] = [1]",
    "my.out = [1][::0]",
    "my.out = 1 << -1",
    "my.out = next(x for x in [])",
    "my.out = f'{None:3}'",
    "my.out = f'{1:s}'",
    "my.out = {**[1]}",
    "my.out = twice(*[1, 2])",
    "my.out = max(1, *[])",
    "my.out = sum(['a'], '')",
];

fn compare(sources: &[String]) -> (usize, usize) {
    let expected = in_python("harness.py", sources);
    let (mut values, mut errors) = (0, 0);
    for (source, expected) in sources.iter().zip(expected) {
        match (here(source), expected.starts_with("error: ")) {
            (Ok(found), false) => {
                assert_eq!(found, expected, "\n{source}");
                values += 1;
            }
            (Err(problem), true) => {
                assert!(!problem.starts_with("read"), "{problem}\n{source}");
                errors += 1;
            }
            // Bounds of its own: numbers, texts and steps.
            (Err(problem), false)
                if ["64 bits", "at most", "steps"].iter().any(|bound| problem.contains(bound)) => {}
            (found, _) => panic!("{found:?} here, {expected} in Python\n{source}"),
        }
    }
    (values, errors)
}

#[test]
fn what_it_does_python_does() {
    let sources: Vec<String> = BODIES.iter().map(|body| program(body)).collect();
    let (values, errors) = compare(&sources);
    assert!(values > 30 && errors > 15, "{values} values, {errors} errors");
}

const OUTSIDE: &str = "from typing import Optional
import dataclasses, itertools, itertools as it
from dataclasses import dataclass, field, replace
from itertools import combinations, permutations, product, product as cross
LOW, HIGH = 0, 1
LIMIT: int = 10
RED, GREEN, BLUE = range(3)
PEERS = [1, 2]
NAMES = ('a', 'b')
WEIGHTS = {name: len(name) for name in NAMES}
QUORUM = {1, 2}
def scaled(x: int, by: Optional[int] = LIMIT, plus=0) -> int: return x * by + plus
def on_Vote(sender, term, granted=True): pass
@dataclass
class Entry:
    'A docstring.'
    term: int
    value: Optional[str] = None
    acks: list[int] = field(default_factory=list)
    seen: dict = dataclasses.field(default_factory=lambda: {'x': [LIMIT]})
@dataclasses.dataclass(frozen=True, order=True)
class Ballot: round: int; node: int = field(default=HIGH)
@dataclass()
class Empty: pass
def on_Ballot(sender, round, node): pass
ZERO = Ballot(0)
";
const SETUP: &str = "n = 3\nxs = [3, 1, 2]\ns = {1, 2, 4}\nd = {'a': 1, 'b': 2}\n\
    pairs = [(1, 'b'), (2, 'c'), (2, 'a')]";

#[test]
fn records_and_frozen_sets_fail_where_python_does() {
    let cases = [
        ("Ballot(1).node = 2", "replace(record, node=…)"),
        ("{Entry(1)}", "frozen=True"),
        ("{Ballot([])}", "tuples and frozensets"),
        ("Entry(1) < Entry(2)", "order=True"),
        ("Ballot(1) < (2, 1)", "no order"),
        ("Entry(1).node", "no field"),
        ("replace(ZERO, term=1)", "no field “term”"),
        ("replace((1,))", "expected a record"),
        ("a, b = ZERO", "go through"),
        ("dict([ZERO])", "pairs"),
        ("len(ZERO)", "no length"),
        ("frozenset().add(1)", "new one"),
        ("frozenset([1]).term", "no field"),
        ("frozenset([1])[0]", "no places"),
        ("set().add({1})", "frozenset(…)"),
        ("{1} in {}", "frozenset(…)"),
        ("set().update(a=1)", "no names"),
        ("list(combinations([1], -1))", "found -1"),
    ];
    let sources = cases.map(|(body, _)| format!("{OUTSIDE}{}", program(body)));
    assert_eq!(compare(&sources), (0, cases.len()));
    for (source, (body, says)) in sources.iter().zip(cases) {
        let problem = here(source).unwrap_err();
        assert!(problem.contains(says), "{body}: {problem}");
    }
}

#[test]
fn everyday_constructs_work_as_in_python_or_name_an_alternative() {
    let (mut sources, mut refusals) = (Vec::new(), 0);
    for line in
        include_str!("everyday.txt").lines().filter(|it| !it.is_empty() && !it.starts_with('#'))
    {
        let (code, alternative) = line.split_once(" ⇒ ").unwrap_or((line, ""));
        let (statements, value) = code.rsplit_once('⏎').unwrap_or(("", code));
        let body = format!("{SETUP}\n{}\nmy.out = [{value}]", statements.replace('⏎', "\n"));
        let source = format!("{OUTSIDE}{}", program(&body));
        match &Program::problems(&source)[..] {
            [] if alternative.is_empty() => sources.push(source),
            [only] if !alternative.is_empty() && only.text.as_str().contains(alternative) => {
                refusals += 1
            }
            problems => panic!("{line}: {problems:?}"),
        }
    }
    assert_eq!(compare(&sources), (sources.len(), 0));
    println!("{} constructs work, {refusals} are refused", sources.len());
}

/// A generator of programs, by a seed.
struct Maker {
    seed: u64,
    loops: u32,
}

impl Maker {
    fn below(&mut self, bound: u64) -> u64 {
        self.seed = self
            .seed
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.seed >> 33) % bound
    }

    fn one<'a>(&mut self, all: &[&'a str]) -> &'a str {
        all[self.below(all.len() as u64) as usize]
    }

    fn number(&mut self, depth: u32) -> String {
        if depth == 0 || self.below(4) == 0 {
            return match self.below(3) {
                0 => self.one(&["i", "j"]).to_owned(),
                _ => (self.below(9) as i64 - 3).to_string(),
            };
        }
        let (one, other) = (self.number(depth - 1), self.number(depth - 1));
        match self.below(9) {
            0..4 => {
                format!(
                    "({one} {} {other})",
                    self.one(&["+", "-", "*", "//", "%", "&", "|", "^", ">>"])
                )
            }
            4 => format!("len({})", self.list(depth - 1)),
            5 => format!("({one} if {} else {other})", self.truth(depth - 1)),
            6 => format!("{}[{one}]", self.one(&["x", "y"])),
            7 => format!("sum({})", self.list(depth - 1)),
            _ => format!("{}({one}, {other})", self.one(&["min", "max"])),
        }
    }

    fn truth(&mut self, depth: u32) -> String {
        let compare = self.one(&["==", "!=", "<", "<=", ">", ">="]);
        match self.below(6) {
            0 => format!(
                "({} in {})",
                self.number(depth.saturating_sub(1)),
                self.list(depth.saturating_sub(1))
            ),
            1 => format!("({} {compare} {})", self.list(0), self.list(0)),
            2 if depth > 0 => format!("(not {})", self.truth(depth - 1)),
            3 if depth > 0 => {
                format!(
                    "({} {} {})",
                    self.truth(depth - 1),
                    self.one(&["and", "or"]),
                    self.truth(depth - 1)
                )
            }
            4 => format!("({} in s)", self.number(0)),
            _ => format!("({} {compare} {})", self.number(depth.min(1)), self.number(0)),
        }
    }

    fn list(&mut self, depth: u32) -> String {
        if depth == 0 || self.below(3) == 0 {
            return self
                .one(&["x", "y", "[]", "[1, 2]", "list(s)", "list(d)", "list(d.values())"])
                .to_owned();
        }
        let list = self.list(depth - 1);
        match self.below(10) {
            7 => format!("{list}[{}]", self.slice()),
            8 => format!(
                "sorted({list}, key=lambda i: {}, reverse={})",
                self.number(1),
                self.truth(0)
            ),
            9 => format!("[*{list}, max(y, key=abs, default=j)]"),
            0 => format!("({list} + {})", self.list(depth - 1)),
            1 => format!("{list}[{}:{}]", self.number(0), self.number(0)),
            2 => format!("[{} for i in {list} if {}]", self.number(1), self.truth(0)),
            3 => format!("sorted({list}, reverse = {})", self.one(&["True", "False"])),
            4 => format!("[{}, {}]", self.number(1), self.number(1)),
            5 => format!("list(reversed({list}))"),
            _ => format!("sorted(set({list}))"),
        }
    }

    fn slice(&mut self) -> String {
        [(); 3].map(|()| if self.below(2) == 0 { String::new() } else { self.number(0) }).join(":")
    }

    fn statement(&mut self, indent: usize, lines: &mut Vec<String>) {
        let number = self.number(2);
        let text = match self.below(18) {
            15 => format!("del x[{}]", self.slice()),
            16 => format!("y[{}] = {}", self.slice(), self.list(1)),
            17 => format!("i, *y = {}", self.list(1)),
            0 => format!("i = {number}"),
            1 => format!("j {}= {number}", self.one(&["+", "-", "*", "//", "%", "|"])),
            2 => format!("{} = {}", self.one(&["x", "y"]), self.list(2)),
            3 => "x = y".to_owned(),
            4 => format!("{}.append({number})", self.one(&["x", "y"])),
            5 => format!("{} += {}", self.one(&["x", "y"]), self.list(1)),
            6 => format!("x[{}] = {number}", self.number(0)),
            7 => format!("s.{}({number})", self.one(&["add", "discard", "remove"])),
            8 => format!("d[{}] = {number}", self.number(0)),
            9 => format!(
                "j = d.{}({}, {number})",
                self.one(&["get", "pop", "setdefault"]),
                self.number(0)
            ),
            10 => format!("s {}= set({})", self.one(&["|", "&", "-", "^"]), self.list(1)),
            11 => format!("{}.pop()", self.one(&["x", "y"])),
            12 | 13 if indent < 3 && self.loops < 2 => {
                let head = match self.below(2) {
                    0 => format!("if {}:", self.truth(2)),
                    _ => {
                        self.loops += 1;
                        // Python leaves open what a loop sees of a set that its body changes.
                        format!(
                            "for i in {}:",
                            self.one(&["range(3)", "list(x)", "y", "sorted(s)", "d"])
                        )
                    }
                };
                lines.push("    ".repeat(indent) + &head);
                for _ in 0..=self.below(2) {
                    self.statement(indent + 1, lines);
                }
                return;
            }
            _ => "i, j = j, i".to_owned(),
        };
        lines.push("    ".repeat(indent) + &text);
    }
}

fn generated(seed: u64) -> String {
    let mut maker = Maker { seed: seed.wrapping_mul(0x9E37_79B9_7F4A_7C15), loops: 0 };
    let start = "i = 1\nj = 2\nx = [3, 1]\ny = [2]\ns = {1, 4}\nd = {1: 5, 0: 6}";
    let mut lines: Vec<String> = start.lines().map(str::to_owned).collect();
    for _ in 0..3 + maker.below(7) {
        maker.statement(0, &mut lines);
    }
    lines.push("my.out = [i, j, x, y, s, d]".to_owned());
    program(&lines.join("\n"))
}

#[test]
fn generated_programs_do_the_same() {
    let count: u64 =
        std::env::var("PROGRAMS").ok().and_then(|count| count.parse().ok()).unwrap_or(1_500);
    let sources: Vec<String> = (0..count).map(generated).collect();
    let (values, errors) = compare(&sources);
    println!("{values} values, {errors} errors of {count}");
    assert!(values as u64 > count / 4, "{values} values, {errors} errors");
}
