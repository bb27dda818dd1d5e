//! Texts that are refused, with the place and the remedy; and texts that must neither hang nor crash.

mod mutation;

use language::{Event, Problem, Program, Surroundings, Value};
use proptest::prelude::*;

fn refused(source: &str) -> Problem {
    match Program::read(source) {
        Ok(_) => panic!("it was read:\n{source}"),
        Err(problem) => problem,
    }
}

#[test]
fn what_python_would_do_otherwise_is_refused_with_its_remedy() {
    let in_function =
        |line: &str| format!("disk(term = 0, log = [])\ndef client_run(client):\n    {line}\n");
    for (line, column, says) in [
        ("x = 1 / 2", 11, "“//”"),
        ("x = 1.5", 9, "whole numbers"),
        ("x = lambda y: y", 9, "“def”"),
        ("my.trem = 1", 8, "did you mean “term”"),
        ("x = trem", 9, "no “trem”"),
        ("x = term", 9, "my.term"),
        ("x = my", 9, "“my.”"),
        ("my = 1", 5, "“my.”"),
        ("x = {1: 2}.keys()", 9, "list(…)"),
        ("x = (a for a in [1])", 12, "square brackets"),
        ("x = len", 9, "len(…)"),
        ("len = 1", 5, "another name"),
        ("send(1, Vtoe())", 13, "def on_Vtoe"),
        ("set_timer(\"elction\", 1)", 5, "timeout_elction"),
        ("rule(\"One vote\")", 5, "small letters"),
        ("import os", 12, "import"),
        ("x = rnage(3)", 9, "did you mean “range”"),
        ("client.term = 1", 12, "own fields"),
        ("break", 5, "no loop"),
        ("x = my.log.push(1)", 16, ".push"),
    ] {
        let problem = refused(&in_function(line));
        assert_eq!((problem.spot.line, problem.spot.column), (3, column), "{line}: {problem}");
        assert!(problem.text.as_str().contains(says), "{line}: {problem}");
    }
    for (source, line, says) in [
        ("disk(a = 0)\ndisk(a = 1)", 2, "already"),
        ("def on_vote(sender):\n    pass", 1, "capital"),
        ("def on_Vote():\n    pass", 1, "sender"),
        ("def always_true(a, b):\n    pass", 1, "nodes"),
        ("def a():\n    pass\ndef a():\n    pass", 3, "already, on line 1"),
        ("settings(quorum = \"2\")", 1, "whole number"),
        ("show(message = \"Pong\")\ndef on_Ping(sender):\n    pass", 1, "expected one of: Ping"),
        ("show(message = \"A\", label = \"{b}\")\ndef on_A(sender):\n    pass", 1, "no field “b”"),
        ("show(message = \"A\", rows = 2)", 1, "message, label, colour"),
        ("show(span = \"a\", during = \"work\")\nmemory(a = 0)", 1, "no timer “work”"),
        ("show(phase = \"f\")\ndef f():\n    return 0", 1, "def f(message):"),
        ("show(shade = \"term\")", 1, "role, period"),
        ("show(arrange = \"row\")", 1, "circle, rows, tiers"),
        ("disk(log = [])\nshow(log = \"log\", first = 2)", 2, "from 0 to 1"),
        ("show(first = 0)", 1, "expected one of: log"),
        ("disk(log = [])\nshow(ends = \"log\")", 2, "expected one of: arrange"),
        ("show(arcs = \"behind\")", 1, "no field or function “behind”"),
        ("show(arrange = \"ring\", keys = \"keys\")", 1, "expected one of: ticks"),
        ("show(arrange = \"line\", apart = \"n1\")", 1, "a number from 0 to 8"),
        ("show(table = \"nothing\")", 1, "no field or function “nothing”"),
        ("show(table = 3)", 1, "in quotation marks"),
        ("show(need = 2)", 1, "expected one of: tally"),
        ("show(table = \"f\")\ndef f(a, b):\n    pass", 1, "“def f():” or “def f(nodes):”"),
        ("A = B\nB = A", 1, "defined by itself"),
        ("clustre(nodes=2)", 1, "did you mean “cluster”"),
        ("cluster(orderd=True)", 1, "did you mean “ordered”"),
        ("cluster(nodes=0)", 1, "1 … 1000"),
        ("cluster(timers=1)", 1, "in-order"),
        ("cluster(nodes=['a'], may_crash=[1])", 1, "0 … 0, \"a\""),
        ("budget(drops=1)\nbudget(drops=2)", 2, "already"),
        ("A = now()", 1, "only handlers and properties"),
        ("def f(now): now()", 1, "rename"),
        ("def f(a): f(1, a=2)", 1, "twice"),
        ("def on_M(sender, term): M(trem=1)", 1, "did you mean “term”"),
        ("def f(): assert (1, 'a')", 1, "always true"),
        ("def f(): ghost.a = 1", 1, "“ghost(…)”"),
        ("disk(a = [1)\n", 1, "expected"),
        ("if True:\n    pass", 1, "def"),
    ] {
        let problem = refused(source);
        assert_eq!(problem.spot.line, line, "{source}: {problem}");
        assert!(problem.text.as_str().contains(says), "{source}: {problem}");
    }
}

#[test]
fn all_errors_are_found_at_once_and_none_follows_from_another() {
    for source in [
        "disk(a=X) #!\nmemory(b=Y) #!\ndef f():\n if c: #!\n  my.d = 1 #!\n e = 1 / 2 #!\n return e",
        "disk(a=1.5, #!\n b=2)\nshow(role='b')\ndef f():\n my.a = my.b\n my.c = 1 #!",
        "def on_M(sender, a) #!\n b = 'c #!\ndef f():\n M(1)\n N() #!\ndef obsolete_M(a): pass",
        "def on_vote(sender): pass #!\ndef timeout_t(a): #!\n Vote()\n set_timer('t', 1)",
        "A = 1 // 0 #!\nB = A\ndisk(a=B)\ncluster(nodes=B, may_crash=['a'])\nbudget(drops='1') #!",
        "def f():\n if 1 = 2: #!\n  a = 1\n elif a:\n  pass\n else:\n  a ? 1 #!\n return a",
        "def f():\n print(1 #!\ndef g():\n f(1) #!",
        "def f():\n print(1 #!\n a = 2\n a = b #!\n if a:\n  pass",
        "def f():\n print(f'{1') #!\n print(f'{1:.2f}') #!\n print('\\d') #!\n print(f'{a}') #!",
        "def f():\n\ta = 1 #!\n\treturn a\ndef g():\n b #!",
        "class A: #!\n def f(self): pass\ndef g():\n A()\n for a in: #!\n  break",
    ] {
        let marked = (1..).zip(source.lines()).filter(|it| it.1.ends_with("#!")).map(|it| it.0);
        let problems = Program::problems(source);
        assert!(problems.iter().map(|it| it.spot.line).eq(marked), "{source}\n{problems:#?}");
        assert_eq!(problems[0], refused(source));
    }
    assert_eq!(Program::problems(&"?\n".repeat(999)).len(), 50);
}

/// Runs the first operation, if the text has one.
fn run(source: &str) -> Result<String, Problem> {
    let program = Program::read(source)?;
    // No text makes the inference of node numbers panic either.
    program.nodes_in_field(0);
    let mut random = |least, _| least;
    let surroundings = Surroundings { nodes: 3, rules: 0, settings: &[], random: &mut random };
    if program.operations.first().is_none_or(|operation| operation.inputs.len() != 1) {
        return Ok(String::new());
    }
    let event = Event::Request { client: [0, 1, 1, 0], operation: 0, arguments: &[] };
    let done = program.happen(&program.node(0, None), &event, surroundings)?;
    Ok(program.printed(&done.node, 1))
}

#[test]
fn a_hostile_text_ends_with_a_sentence() {
    let body = |body: &str| {
        format!(
            "disk(x = [1])\ndef client_run(client):\n{body}\ndef again(n):\n    return again(n)\n"
        )
    };
    for (source, says) in [
        (body("    for i in range(9000000000):\n        pass"), "steps"),
        (body("    for i in my.x:\n        my.x.append(i)"), "steps"),
        (body("    for i in range(90):\n        my.x = my.x + my.x"), "steps"),
        (
            body("    for i in range(90):\n        my.x = [my.x, my.x]\n    my.x = str(my.x)"),
            "in one another",
        ),
        (body("    my.x = \"ab\"\n    for i in range(90):\n        my.x += my.x"), "at most"),
        (body("    my.x = \"ab\" * 9000000000"), "at most"),
        (body("    my.x = [0] * 9000000000"), "steps"),
        (body("    again(1)"), "calls in one another"),
        (body("    my.x = list(range(20000))"), "keeps more than"),
        (body("    my.x = 9223372036854775807 + 1"), "64 bits"),
        (format!("x = {}1", "not ".repeat(10_000)), "in one another"),
        (format!("x = {}1{}", "(".repeat(20_000), ")".repeat(20_000)), "in one another"),
        (format!("x = {}1", "- ".repeat(20_000)), "in one another"),
        (format!("x = \"{}\"", "a".repeat(70_000)), "at most"),
    ] {
        let problem = run(&source)
            .map_or_else(|problem| problem.text, |found| format!("it ended: {found}").into());
        assert!(problem.as_str().contains(says), "{problem}\n{}", &source[..source.len().min(300)]);
    }
    // A list that holds itself is kept, compared by identity, and can be left again.
    assert_eq!(run(&body("    my.x.append(my.x)\n    my.x = len(my.x[1][1])")).unwrap(), "2");
}

/// Pieces that texts are made of, so that many of them are nearly right.
fn text() -> impl Strategy<Value = String> {
    const WORDS: [&str; 58] = [
        "disk(",
        "memory(",
        "def ",
        "client_run(client)",
        ":\n    ",
        "\n    ",
        "\n",
        "\n        ",
        "my.x",
        "x",
        "y",
        "=",
        "==",
        "+=",
        "+",
        "-",
        "*",
        "//",
        "%",
        "(",
        ")",
        "[",
        "]",
        "{",
        "}",
        ",",
        ":",
        ".",
        "if ",
        "else",
        "elif ",
        "for ",
        " in ",
        "range(",
        "not ",
        "and ",
        " or ",
        "return ",
        "0",
        "1",
        "7",
        "-3",
        "'a'",
        "\"",
        "None",
        "True",
        "len(",
        "sorted(",
        "append(",
        "pop(",
        "set(",
        "rule(\"a\")",
        "send(1, ",
        "M(",
        "def on_M(sender, x):\n    ",
        "é",
        "\\",
        "#",
    ];
    prop::collection::vec(prop::sample::select(&WORDS[..]), 0..60).prop_map(|words| words.concat())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(
        std::env::var("TEXTS").ok().and_then(|count| count.parse().ok()).unwrap_or(4_000)
    ))]

    #[test]
    fn no_text_makes_it_panic(source in text()) {
        let _ = run(&source);
        let _ = run(&format!("disk(x = 0)\ndef client_run(client):\n    {}", source.replace('\n', "\n    ")));
    }

    #[test]
    fn no_bytes_make_it_panic(source in "\\PC{0,60}") {
        let _ = run(&source);
    }
}

#[test]
fn a_setting_can_be_another_number_and_is_one_of_the_programs_own_otherwise() {
    let source = "settings(step = 2)\nLIMIT = step * 10\ndisk(x = 0)\n\
                  def client_run(client):\n    my.x = step + LIMIT\n";
    let program = Program::read(source).unwrap();
    assert_eq!(program.settings[0].1, 2);
    let with = |settings: &[i64]| {
        let mut random = |least, _| least;
        let surroundings = Surroundings { nodes: 1, rules: 0, settings, random: &mut random };
        let event = Event::Request { client: [0, 1, 1, 0], operation: 0, arguments: &[] };
        program.happen(&program.node(0, None), &event, surroundings).unwrap().node.roots[1].clone()
    };
    assert_eq!((with(&[]), with(&[5])), (Value::Int(22), Value::Int(25)));
}

#[test]
fn a_design_cannot_compare_with_what_is_never_there() {
    for (code, says) in [
        ("def always_x(messages): return [m for m in messages if m.kind == 'vote']", "mean “Vote”"),
        ("def always_x(messages): return messages[0].kind in ('Vote', 'Ack')", "kind “Ack”"),
        ("def always_x(messages): return 'db' != messages[0].sender", "node's number"),
        ("def action_x(): print(me == 'db')", "node's number"),
        ("def action_x(): send('db', Vote())", "node's number"),
        ("memory(leads=me == 0)", "“on_start”"),
        ("A = 1; def f(): pass", "the end of the line"),
    ] {
        let problem =
            refused(&format!("cluster(nodes=['db'])\ndef on_Vote(sender): pass\n{code}\n"));
        assert!(
            problem.spot.line == 3 && problem.text.as_str().contains(says),
            "{code}: {problem}"
        );
    }
    Program::read("cluster()\nmemory(kind='')\ndef always_x(nodes): return nodes[0].kind != 'a'")
        .unwrap();
}
