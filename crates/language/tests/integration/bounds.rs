//! No short text overflows the stack or keeps the interpreter busy: it is refused, or computed.

use language::{Event, Program, Surroundings};

/// The field `x` after the start of one of a hundred nodes, or the problem.
fn started(source: &str) -> Result<String, String> {
    let program = Program::read(&format!("memory(x = 0)\n{source}\n"));
    let program = program.map_err(|problem| format!("read: {}", problem.text))?;
    // The inference of node numbers walks the same trees.
    program.nodes_in_field(0);
    let random = &mut |least, _| least;
    let surroundings = Surroundings { nodes: 100, rules: u64::MAX, settings: &[], random };
    let done = program.happen(&program.node(0, None), &Event::Start, surroundings);
    Ok(program.printed(&done.map_err(|problem| problem.text.to_string())?.node, 1))
}

fn value(expression: &str) -> Result<String, String> {
    started(&format!("def on_start():\n    a = []\n    a.append(a)\n    my.x = {expression}"))
}

#[track_caller]
fn assert_fails(result: Result<String, String>, words: &str) {
    assert!(result.as_ref().is_err_and(|problem| problem.contains(words)), "{result:?}");
}

#[test]
fn a_chain_is_computed_up_to_its_bound_and_refused_when_read_beyond() {
    for (first, link, last, computed) in [
        ("0", "+1", "", "499"),
        ("1", "*1", "", "1"),
        ("0", "|1", "", "1"),
        ("0", " or 0", " or 7", "7"),
        ("1", " and 2", " and 0", "0"),
        ("len(a", "[0]", ")", "1"),
        ("'ab'", "[0:]", "", "ab"),
        ("[1]", ".copy()", "", "[1]"),
        ("[1", " for b in 'c'", "]", "[1]"),
    ] {
        let chain = |links| value(&format!("{first}{}{last}", link.repeat(links)));
        assert_eq!(chain(499).as_deref(), Ok(computed), "{link}");
        assert_fails(chain(4000), "read: a chain of more than 500 operators");
    }
    assert_fails(value(&format!("a{}", ".x".repeat(4000))), "read: a chain of more than 500");
    assert_fails(value(&format!("{}1", "1 if 0 else ".repeat(4000))), "read: more than 50 things");
    assert_eq!(value(&format!("1{} or 1 // 0", " or 1 // 0".repeat(100))).as_deref(), Ok("1"));
}

#[test]
fn chains_in_chains_add_up_and_chains_side_by_side_do_not() {
    let links = "+1".repeat(400);
    assert_fails(value(&format!("((0{links}){links}){links}")), "read: a chain of more than 500");
    assert_eq!(value(&format!("(0{links})+(0{links})")).as_deref(), Ok("800"));
    let arms = "    elif 0:\n        pass\n".repeat(2500);
    let source =
        format!("def on_start():\n    if 0:\n        pass\n{arms}    else:\n        my.x = 1");
    assert_eq!(started(&source).as_deref(), Ok("1"));
}

#[test]
fn calls_do_not_multiply_the_depth_of_blocks() {
    let recursion = |blocks: usize, calls: u32| {
        let ifs: String =
            (1..=blocks).map(|depth| format!("{}if n:\n", " ".repeat(depth))).collect();
        let body = format!("{ifs}{}return f(n - 1)\n return 5", " ".repeat(blocks + 1));
        started(&format!("def f(n):\n{body}\ndef on_start():\n my.x = f({calls})"))
    };
    assert_eq!(recursion(6, 70).as_deref(), Ok("5"));
    assert_fails(recursion(45, 70), "too many calls");
    let clauses = " for b in 'c'".repeat(400);
    let source = format!("def f():\n return [f(){clauses}]\ndef on_start():\n f()");
    assert_fails(started(&source), "too many calls");
}

#[test]
fn what_takes_few_steps_and_much_work_ends() {
    for body in [
        "t = ()\n for i in range(29): t = (t, t)\n s = {t}",
        "t = 'a' * 10000\n for i in range(40000): t == t",
        "m = M(list(range(9000)))\n for i in range(9000): broadcast(m)",
    ] {
        let source = format!("def on_M(sender, a):\n pass\ndef on_start():\n {body}");
        assert_fails(started(&source), "more than 1000000 units of work");
    }
    let constants: String =
        (0..900).map(|n| format!("A{n} = len(['a' * 10000 for i in 'b' * 99])\n")).collect();
    assert_fails(started(&constants), "read: this takes more than 1000000 units of work");
    assert_eq!(value("len([[] * 1000000 for i in range(9000)])").as_deref(), Ok("9000"));
    let (one, other) = ("b".repeat(30_000), "c".repeat(30_000));
    assert_fails(started(&format!("def f({one}):\n return {other}")), "read: there is no");
}

#[test]
fn loops_formats_and_constants_have_bounds() {
    for (body, words) in [
        ("while True: pass", "100000 steps"),
        ("while True: print('a' * 9000)", "100000 steps"),
        ("a = [1]\n while True: a[:0] = [*a]", "100000 steps"),
        ("a = [1]\n a.extend(b for b in a)", "100000 steps"),
        ("a = 'a'\n while True: a = f'{a}{a}'", "at most 10000 bytes"),
        ("a = 'a' * 9000\n a.replace('a', a)", "at most 10000 bytes"),
        ("2 ** 9000000000", "64 bits"),
        ("1 << 63", "64 bits"),
        ("ghost.a = list(range(20000))", "more than 10000 values"),
        ("a = A[0]\n a += [1]", "cannot change"),
    ] {
        assert_fails(started(&format!("A = [[]]\nghost(a=0)\ndef on_start():\n {body}")), words);
    }
    for link in ["1 ** ", "~", "f'{", "(a := ", "min(a, key=lambda a: ", "[*"] {
        assert_fails(value(&format!("{}1", link.repeat(2000))), "things in one another");
    }
    let chain: String = (0..2000).map(|at| format!("A{at} = A{}\n", at + 1)).collect();
    assert_fails(started(&format!("{chain}A2000 = 0")), "too many calls");
}

#[test]
fn deep_values_are_kept_and_not_compared() {
    let deep =
        "def on_start():\n a = []\n b = []\n for i in range(9000):\n  a = [a]\n  b = [b]\n my.x = ";
    assert_eq!(started(&format!("{deep}a")).as_deref(), Ok("…"));
    for (expression, problem) in
        [("a == b", "more than 30 values"), ("str(a)", "more than 30 values")]
    {
        assert_fails(started(&format!("{deep}{expression}")), problem);
    }
}

#[test]
fn the_inference_of_node_numbers_gives_up_where_it_would_take_long() {
    // Each pass carries `me` over one of these assignments.
    let is_node = |links: usize| {
        let chain: String = (0..links).map(|at| format!("    a{at} = a{}\n", at + 1)).collect();
        let noise = "    b = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0]\n".repeat(300);
        let source =
            format!("memory(x = 0)\ndef f():\n{noise}{chain}    a{links} = me\n    my.x = a0\n");
        Program::read(&source).unwrap().nodes_in_field(0).is_node()
    };
    assert!(is_node(10) && !is_node(50));
}
