//! What designs add to the language, and that sources of the first release keep their meaning beside it.

use language::{
    Effect, Environment, Event, Graph, Message, Program, Snapshot, Step, Surroundings, Value,
    Verdict,
};

const FIRST: Event<'_> = Event::Command { command: 0, node: 0 };

fn read(source: &str) -> Program {
    Program::read(source).unwrap_or_else(|problem| panic!("{problem}\n{source}"))
}

fn around(random: &mut dyn FnMut(i64, i64) -> i64) -> Surroundings<'_> {
    Surroundings { nodes: 3, rules: u64::MAX, settings: &[], random }
}

/// The first command at n1, at 70 ms and while n3 is down. Each choice is the last option.
fn step(program: &Program) -> Step {
    let (mut environment, last) = (Environment::default(), &mut |count| count - 1);
    (environment.now_ms, environment.down) = (70, &[2]);
    environment.choose = Some(last);
    (environment.traces_lines, environment.names_options) = (true, true);
    program.step(&program.node(0, None), &FIRST, around(&mut i64::min), environment)
}

/// A source with an action whose body begins on line 4.
fn action(body: &str) -> String {
    let helpers = "def on_M(sender): pass\ndef keep(a): my.x = a\ndef peek(): return ghost.n";
    format!(
        "memory(x=[])\nghost(n=0, m={{}})\ndef action_a():\n {}\n{helpers}",
        body.replace('\n', "\n ")
    )
}

fn graph(numbers: &[i64]) -> Graph {
    Graph { roots: numbers.iter().copied().map(Value::Int).collect(), objects: Vec::new() }
}

/// The reason that the first invariant gives while n1 is down.
fn reason(source: &str) -> String {
    let program = read(&format!("disk(x=0)\ndef on_M(sender, a): pass\n{source}"));
    let [one, two, earlier] = [[0, 5], [1, 6], [0, 4]].map(|it| graph(&it));
    let message = Message { kind: 0, fields: graph(&[9]) };
    let parts = ([&two], [(&one, false), (&two, true)], [(&earlier, true)], [(1, 0, &message)]);
    let mut snapshot = Snapshot::default();
    (snapshot.nodes, snapshot.everyone, snapshot.before) = (&parts.0, &parts.1, &parts.2);
    (snapshot.messages, snapshot.now_ms) = (&parts.3, 70);
    match program.evaluate(&program.invariants[0], &snapshot, around(&mut i64::min)) {
        Ok(Verdict::Broken(reason)) => reason.to_string(),
        other => panic!("{other:?}\n{source}"),
    }
}

#[test]
fn declarations_stand_in_any_order() {
    let program = read(
        "def action_a(): pass\ndef command_b(): pass\ndef sometimes_c(): return True\n\
         cluster(may_crash=['app', DB], nodes=['db', 'cache'] + ['app'] * APPS, restarts=False)\n\
         budget(timers=APPS)\nmemory(a=1)\ndisk(b=2)\nAPPS = k * k\nDB = 0\nsettings(k=2)",
    );
    let design = program.design();
    assert_eq!((design.nodes, design.may_crash.as_deref()), (Some(6), Some(&[0, 2, 3, 4, 5][..])));
    assert_eq!((design.actions, &*program.commands[1].name, design.sometimes.len()), (1, "a", 1));
    assert_eq!((design.budget.as_ref().unwrap()[0].1, design.largest_number), (4, 4));
    assert!(design.is_declared && design.stays_down && program.uncalled().is_empty());
    assert_eq!(program.disk(&program.node(0, None)), graph(&[0, 2]));
}

#[test]
fn constants_and_initial_values_follow_the_cluster_only_in_a_design() {
    for (declaration, initial, later) in [("", 2, 2), ("cluster(nodes=2)", 20, 6)] {
        let program = read(&format!(
            "settings(k=2)\nN = k * node_count()\ndisk(x=N)\ndef command_a(n): my.x = N\n{declaration}"
        ));
        assert_eq!(program.node_in(1, None, 4, &[5]), Ok(graph(&[1, initial])));
        assert_eq!(step(&program).result.unwrap().node, graph(&[0, later]));
    }
    let program = read("ghost(n=node_count())");
    assert_eq!(program.ghost_in(4, &[]), Ok(Some(graph(&[4]))));
}

#[test]
fn a_step_tells_what_it_chose_printed_and_ran() {
    let program = read(&action(
        "print(choose({'a', 'b'}), choose(range(node_count())), now(), is_up(2))\n\
         assert (my.x ==  # Why.\n '#')  # Why.\nkeep(1)",
    ));
    let Step { result, is_failed_assert, printed, lines, choices, .. } = step(&program);
    assert_eq!((result.unwrap_err().text.as_str(), is_failed_assert), ("(my.x == '#')", true));
    assert_eq!(printed, ["b 2 70 False"]);
    assert_eq!((lines, program.handler_lines()), (vec![4, 5], vec![4, 5, 7, 8, 9]));
    assert_eq!((&*choices[0].value, &*choices[1].options.join(" ")), ("b", "n1 n2 n3"));
    let effects = step(&read(&action("send(me, M())"))).result.unwrap().effects;
    assert!(matches!(effects[..], [Effect::Send { to: 0, .. }]));
}

#[test]
fn naming_options_costs_no_work() {
    let program = read(&action("choose([[1, 2]] * 99)"));
    let meter = stdx::meter::Meter::start(u64::MAX);
    assert_eq!(step(&program).choices[0].options.len(), 64);
    let (work, meter) = (meter.stop(), stdx::meter::Meter::start(u64::MAX));
    program.happen(&program.node(0, None), &FIRST, around(&mut i64::min)).unwrap();
    assert_eq!(meter.stop(), work);
}

#[test]
fn without_an_option_an_action_is_not_possible_and_a_command_fails() {
    let source = action("my.x = 1\nghost.n = 1\nsend(1, M())\nchoose([])");
    let program = read(&source);
    let Step { result: Ok(done), ghost: None, .. } = step(&program) else { panic!() };
    assert_eq!((done.node, done.effects), (program.node(0, None), Vec::new()));
    let failed = step(&read(&source.replace("action_", "command_")));
    assert!(
        failed.result.unwrap_err().text.as_str().contains("no option") && !failed.is_failed_assert
    );
}

#[test]
fn history_variables_hold_copies() {
    let program = read(&action(
        "ghost.n += 1\nghost.n = max(peek(), 0) + rule('r')\nghost.m[0] = my.x\nmy.x.append(1)\n\
         if 0 in ghost.m:\n ghost.m[0].append(2)\n ghost.m.setdefault(1, set()).add(ghost.n)\n\
         assert ghost.n == 2",
    ));
    let Step { result: Ok(done), ghost: Some(ghost), .. } = step(&program) else { panic!() };
    assert_eq!(program.printed(&ghost, 1), "{0: [2], 1: {2}}");
    assert_eq!(program.printed(&done.node, 1), "[1]");
    assert_eq!(step(&read(&action("ghost.n = 0"))).ghost, None);
}

#[test]
fn history_variables_cannot_influence_a_node() {
    for body in [
        "my.x = ghost.n",
        "my.x = peek()",
        "if ghost.n: return",
        "a = ghost.n = 1",
        "assert (a := ghost.n)",
        "for a in ghost.m: pass",
    ] {
        assert_eq!(Program::problems(&action(body)).len(), 1, "{body}");
    }
    for body in [
        "ghost.n = keep(ghost.n)",
        "ghost.n or send(1, M())",
        "assert my.x.append(ghost.n)",
        "ghost.m.get(0, my.x).append(1)",
        "ghost.n = choose([1])",
    ] {
        assert!(
            step(&read(&action(body))).result.unwrap_err().text.as_str().contains("of its own"),
            "{body}"
        );
    }
}

#[test]
fn a_property_gets_its_inputs_by_name() {
    for (inputs, value, expected) in [
        ("", "now(), is_up(0), is_up(1)", "(70, False, True)"),
        ("before, nodes", "before[0].x, nodes[0].x", "(4, 6)"),
        ("everyone", "[(a.x, a.up) for a in everyone]", "[(5, False), (6, True)]"),
        ("messages", "[(m.kind, m.sender, m.receiver) for m in messages]", "[('M', 1, 0)]"),
        ("messages", "messages[0].a, M(9) in messages", "(9, True)"),
    ] {
        assert_eq!(reason(&format!("def always_a({inputs}): return str(({value}))")), expected);
    }
    assert_eq!(reason("def always_a(): assert False, 'why'"), "why");
}

#[test]
fn a_lone_input_is_the_running_nodes_unless_the_source_has_something_new() {
    let first = |input: &str, more: &str| {
        reason(&format!("def always_a({input}): return str({input}[0].x)\n{more}"))
    };
    for input in ["everyone", "before", "messages", "servers"] {
        assert_eq!(first(input, "A = len(sorted([1], reverse=True))"), "6");
    }
    for new in [
        "budget()",
        "A, B = 0, 1",
        "A = [1]",
        "A = f''",
        "A = 1 is None",
        "settings(k=1)",
        "def f(a=1): pass",
        "def action_a(): pass",
        "def always_b(): pass",
    ] {
        assert_eq!([first("everyone", new), first("servers", new)], ["5", "6"], "{new}");
    }
}

#[test]
fn a_source_may_use_the_new_names_for_something_else() {
    let program = read(
        "budget = 1\ncluster = 2\ndisk(up=0, kind=3)\nshow(role='action_shown')\n\
         def choose(a, b): return a\ndef now(): return 4\ndef next(is_up): return is_up\n\
         def action_called(): return 5\ndef action_shown(): pass\ndef action_with(a): pass\n\
         def sometimes_two(a, b): pass\ndef always_a(all_): return all(ghost.up for ghost in all_)\n\
         def command_a(node): my.up = choose(budget, cluster) + next(now()) + action_called()",
    );
    assert!(!program.design().is_declared);
    assert_eq!(step(&program).result.unwrap().node, graph(&[0, 10, 3]));
    assert_eq!(
        program.uncalled(),
        [("action_with".into(), false), ("sometimes_two".into(), false)]
    );
}

#[test]
fn a_design_names_what_was_meant_to_be_called() {
    let program = read(
        "budget()\ndef action_a(node): pass\ndef alway_b(messages, before): pass\ndef c(): pass",
    );
    assert_eq!(program.uncalled().iter().map(|it| it.1).collect::<Vec<_>>(), [true, true, false]);
}

#[test]
fn a_projection_has_what_a_property_can_see() {
    for (body, expected) in [
        ("any(a.x for a in nodes) or any(m.kind == 'M' for m in messages)", "x"),
        ("[f'{i}' for i, a in enumerate(nodes) if same(a).y]", "y"),
        ("max(nodes, key=lambda a: a.x) is None or messages[0].sender", "x sender"),
        ("messages[0].a", "a"),
        ("M(1) in messages", "a"),
        ("same(nodes[0]) == nodes[1]", "x y"),
        ("f'{nodes[:1]}'", "x y"),
        ("'%s' % same(a=messages)", "a"),
        ("sorted((0, a) for a in nodes)", "x y"),
        ("min(nodes, key=str)", "x y"),
        ("(b := []).append(nodes) or str(b)", "x y"),
    ] {
        let program = read(&format!(
            "disk(x=0, y=0)\ndef on_M(sender, a): pass\ndef same(a): return a\n\
             def sometimes_a(nodes, messages): return {body}"
        ));
        let hashes = |[x, y, a, sender]: [i64; 4]| {
            let message = Message { kind: 0, fields: graph(&[a]) };
            (
                program.node_projection(&graph(&[0, x, y])),
                program.message_projection(sender as u16, 0, &message),
            )
        };
        let parts = ["x", "y", "a", "sender"];
        let is_seen = |part: &&str| hashes(parts.map(|it| (it == *part).into())) != hashes([0; 4]);
        assert_eq!(
            parts.into_iter().filter(is_seen).collect::<Vec<_>>().join(" "),
            expected,
            "{body}"
        );
    }
    let program = read("disk(x=0, y=0)\ndef always_a(nodes): return nodes[0].y");
    let hash = |values| program.node_projection(&program.disk_with(values).unwrap());
    assert!(hash("y=[1]") == hash("x=[], y=[1]") && hash("y=[1]") != hash("y=[2]"));
}

#[test]
fn node_numbers_are_followed_through_keywords_and_choices() {
    let program = read(
        "disk(x=None)\ndef on_M(sender, a, b): pass\ndef on_start():\n while True:\n  \
         c = my.x = next(n for n in [choose([me])])\n  send(0, M(b=c, a=7))",
    );
    assert!(program.nodes_in_field(0).is_node());
    assert_eq!([0, 1].map(|place| program.nodes_in_message(0, place).is_node()), [false, true]);
}

#[test]
fn a_node_is_unread_only_if_every_index_is_a_constant() {
    for (body, read) in [
        ("return everyone[A].x == before[-1].x", [true, false, true]),
        ("a = everyone[1]\n  return a.x", [false, true, false]),
        ("return everyone[which].x", [true; 3]),
        ("return everyone[B].x", [true; 3]),
        ("return everyone[everyone[0].x].x", [true; 3]),
        ("return nodes[0].x", [true; 3]),
        ("return everyone[1:][0].x", [true; 3]),
        ("everyone.pop(0)\n  return everyone[0].x", [true; 3]),
        ("del everyone[0]\n  return everyone[0].x", [true; 3]),
        ("everyone += [0]\n  return everyone[-2].x", [true; 3]),
    ] {
        let source = format!(
            "settings(which=0)\nA = 0\nB = node_count() - 1\nmemory(x=0)\n\
             def always_so(nodes, everyone, before):\n  {body}\n"
        );
        let program = Program::read(&source).unwrap();
        assert_eq!([0, 1, 2].map(|node| program.reads_node(node, 3)), read, "{body}");
    }
}
