//! Fuzzing by mutation. Random words seldom get past the reader, so working programs are changed in a few
//! words; those that can still be read are run, with the messages that they send.
//!
//! The seed is fixed. `MUTANTS` sets the number of inputs (tests/benches/results.md).

use language::{Effect, Event, Program, Surroundings, Value};
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};

const PROGRAMS: [&str; 9] = [
    "A, B = 0, [1]\ncluster(nodes=2, may_crash=[0])\nghost(x=[1])\ndisk(x=B, y=2)\n\
     def action_a():\n    a, *y = choose([[1, 2]])\n    ghost.x[0:1:1] = [a ** 2]\n    \
     assert 0 < a <= 7, f'{a!r:>3} {y}'\ndef always_a(everyone, before):\n    \
     return max(everyone, key=lambda a: a.y).up\n",
    "def f(a: int, y=1):\n    while (a := a - 1) > 0:\n        print(a, {1}.union([y]))\n\
     def on_start():\n    x = [*'ab'[1::2], next((a for a in [1]), 0)]\n    del x[0::2]\n    \
     f(y='a'.replace('a', 'b'), a=3)\n",
    include_str!("../../../examples/lock.py"),
    "disk(x = [1, 2], y = {})\ndef on_start():\n    for a in range(3):\n        \
     my.x.append(my.x[-1:] * a)\n        my.y[a] = my.x\n    send(1, M(my.y))\n\
     def on_M(sender, a):\n    my.x = sorted(a) + list(a.items())\n",
    "memory(x = {1}, y = 'a')\ndef timeout_t():\n    my.x = {a % 2 for a in my.x | {7}}\n    \
     my.y += '%s' % len(my.x)\n    set_timer('t', 1, random(2, 7))\n\
     def always_a(nodes):\n    return all(a.x != None for a in nodes)\n",
    "settings(y = 2)\ndisk(x = 0)\ndef f(a):\n    return 1 if a <= 0 else a * f(a - 1) // y\n\
     def command_c(a):\n    my.x -= max(f(3), abs(a))\n",
    "disk(x = {'a': (1, [2])})\ndef client_get(client, a):\n    x, y = my.x.get(a, (0, []))\n    \
     y.insert(x, a[0:1])\n    reply(client, str(y.pop(0)) in a or not rule('a'))\n",
    "def on_start():\n    x = [[0] * 2, (1, 'a')]\n    for a, y in enumerate(zip(x, x)):\n        \
     x[a] = {a: y}\n    y = sum([int('7'), min(1, 2)]) == x\n",
    "disk(x = [1])\ndef on_start():\n    broadcast(M(2))\ndef on_M(sender, a):\n    my.x.append(a)\n\
     def obsolete_M(a):\n    return a in my.x or len(my.x) > 2\n\
     def lies(nodes):\n    return [M(y + 1) for a in nodes for y in sorted(a.x)] + [M(0)] * 2\n",
];
const VALUES: &str = "0 1 -1 7 9999 4294967296 9223372036854775807 (-9223372036854775807-1) \
                      None True '' 'é' '%d%' [] {} () set() [[]] a x y me my.x my.y [my.x]";
const MARKS: &str =
    "+ - * // % | & ^ << >> < == != = += *= , : . ( ) [ ] { } ' \"\"\" \\ # \n \t \0";
/// Messages that are delivered after each event.
const DELIVERIES_MAX: usize = 3;

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Splits a text into names, numbers and single marks.
fn words(mut text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    while let Some(first) = text.chars().next() {
        let length = text.find(|letter| !is_letter(letter)).unwrap_or(text.len());
        let (word, rest) = text.split_at(length.max(first.len_utf8()));
        words.push(word);
        text = rest;
    }
    words
}

/// Calls every handler and invariant, and delivers lies. Returns the number of events that did not fail.
fn run(program: &Program) -> u64 {
    let arguments = vec![Value::text("a"); 8];
    let mut events = vec![Event::Start];
    events.extend((0..program.timers.len()).map(Event::Timer));
    events.extend((0..program.commands.len()).map(|command| Event::Command { command, node: 1 }));
    events.extend(program.operations.iter().enumerate().map(|(operation, handler)| {
        let arguments = &arguments[..handler.inputs.len() - 1];
        Event::Request { client: [0, 1, 1, 0], operation, arguments }
    }));
    fn around(random: &mut dyn FnMut(i64, i64) -> i64) -> Surroundings<'_> {
        Surroundings { nodes: 3, rules: 0, settings: &[], random }
    }
    let (mut node, mut count) = (program.node(0, None), 0);
    let mut happen = |event: &Event<'_>| {
        let Ok(done) = program.happen(&node, event, around(&mut i64::max)) else { return vec![] };
        (node, count) = (done.node, count + 1);
        for invariant in &program.invariants {
            let _ = program.check(invariant, &[&node, &node], around(&mut i64::max));
        }
        (1..=program.fields.len()).for_each(|field| drop(program.printed(&node, field)));
        done.effects
    };
    for event in &events {
        for effect in happen(event).iter().take(DELIVERIES_MAX) {
            if let Effect::Send { message, .. } | Effect::Broadcast { message } = effect {
                happen(&Event::Message { from: 1, message });
            }
        }
    }
    program.node_projection(&node);
    let lies = program.lies(1, &[&node], around(&mut i64::max)).unwrap_or_default();
    for (_, message) in lies.iter().take(DELIVERIES_MAX) {
        let event = Event::Message { from: 1, message };
        count += u64::from(program.happen(&node, &event, around(&mut i64::max)).is_ok());
    }
    count
}

#[test]
fn no_mutant_of_a_working_program_panics() {
    let inputs: u64 = std::env::var("MUTANTS").map_or(20_000, |count| count.parse().unwrap());
    for source in PROGRAMS {
        let program = Program::read(source).unwrap_or_else(|problem| panic!("{problem}\n{source}"));
        assert!(run(&program) > 0, "{source}");
    }
    let programs = PROGRAMS.map(words);
    let [values, marks] = [VALUES, MARKS].map(|all| all.split(' ').collect::<Vec<_>>());
    let mut random = TestRng::deterministic_rng(RngAlgorithm::XorShift);
    let mut below = |bound: usize| random.next_u32() as usize % bound;
    let (mut read, mut events) = (0, 0);
    for _ in 0..inputs {
        let mut words = programs[below(programs.len())].clone();
        for _ in 0..=below(4) {
            let mut place = below(words.len());
            // Most changes put a word in the place of one of its kind, which the reader may accept.
            let is_wild = below(8) == 0;
            let choices: &[&str] = loop {
                match words[place] {
                    _ if is_wild => break &marks,
                    "+" | "-" | "*" | "%" | "|" => break &marks[..13],
                    word if language::BUILTINS.contains(&word) => break language::BUILTINS,
                    word if language::METHODS.contains(&word) => break language::METHODS,
                    word if word == "a" || word.parse::<u8>().is_ok() => break &values,
                    _ => place = below(words.len()),
                }
            };
            words[place] = choices[below(choices.len())];
        }
        let source = words.concat();
        let ran = std::panic::catch_unwind(|| Program::read(&source).map(|program| run(&program)));
        if let Ok(count) = ran.unwrap_or_else(|_| panic!("this text panics:\n{source}")) {
            (read, events) = (read + 1, events + count);
        }
    }
    println!("{inputs} inputs, {read} read and run, {events} events without a failure");
    assert!(read * 10 > inputs, "only {read} of {inputs} inputs reach the interpreter");
}
