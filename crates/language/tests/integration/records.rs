//! Dataclasses as messages and as state. `python.rs` compares their values with CPython's.

use language::{Effect, Environment, Event, Node, Program, Step, Surroundings};

const VOTE: &str = "@dataclass\nclass Vote:\n term: int = 7\n";

fn step(program: &Program, node: &Node, event: &Event<'_>) -> Step {
    let surroundings = Surroundings { nodes: 3, rules: 0, settings: &[], random: &mut i64::min };
    program.step(node, event, surroundings, Environment::default())
}

#[test]
fn a_handler_takes_the_fields_or_the_whole_record() {
    for (handler, expected) in [
        ("term): my.got = term", "7"),
        ("vote: Vote): my.got = vote", "Vote(term=7)"),
        ("vote): my.got = vote.term + term", "107"),
    ] {
        let start = "def on_start():\n vote = Vote()\n broadcast(vote)\n vote.term = 8";
        let source =
            format!("{VOTE}term = 100\nmemory(got=0)\n{start}\ndef on_Vote(sender, {handler}");
        let program = Program::read(&source).unwrap();
        let done = step(&program, &program.node(0, None), &Event::Start).result.unwrap();
        let [Effect::Broadcast { message }] = &done.effects[..] else { panic!("{done:?}") };
        let done = step(&program, &done.node, &Event::Message { from: 0, message }).result.unwrap();
        assert_eq!(program.printed(&done.node, 1), expected);
    }
}

#[test]
fn history_variables_hold_copies_and_constants_do_not_change() {
    let run = |body: &str| {
        let source =
            format!("{VOTE}FIRST = Vote()\ndisk(a=FIRST)\nghost(b=None)\ndef on_start(): {body}");
        let program = Program::read(&source).unwrap();
        let step = step(&program, &program.node(0, None), &Event::Start);
        step.result
            .map(|done| program.printed(&done.node, 1) + &program.printed(&step.ghost.unwrap(), 0))
    };
    assert_eq!(
        run("ghost.b = my.a; my.a.term = 1; ghost.b.term += 1").unwrap(),
        "Vote(term=1)Vote(term=8)"
    );
    assert!(run("FIRST.term = 1").unwrap_err().text.as_str().contains("cannot change"));
}

#[test]
fn a_scenario_can_put_records_on_a_disk() {
    let handlers = "def on_Ping(sender): pass\ndef on_Vote(sender, term): pass";
    let source =
        format!("@dataclass(frozen=True)\nclass Key: a: int\n{VOTE}disk(log=[])\n{handlers}");
    let program = Program::read(&source).unwrap();
    let disk = program.disk_with("log = [Vote(1), {Key(a=2)}]").unwrap();
    assert_eq!(program.printed(&disk, 1), "[Vote(term=1), {Key(a=2)}]");
}

#[test]
fn node_numbers_are_followed_through_records() {
    let body = "my.a = Vote(by=me, term=me)\n my.a.term = 2\n my.b = my.a.by";
    let source = format!("{VOTE} by: int = 0\nmemory(a=None, b=None)\ndef on_start():\n {body}");
    let program = Program::read(&source).unwrap();
    let record = program.nodes_in_field(0);
    assert!(
        !record.member(0).is_node()
            && record.member(1).is_node()
            && program.nodes_in_field(1).is_node()
    );
}

#[test]
fn an_unsupported_declaration_is_one_problem_with_an_alternative() {
    for (rest, line, says) in [
        (" by: int", 4, "come before"),
        (" by = 1", 4, "“term: int”"),
        (" MAX: ClassVar[int] = 1", 4, "outside the class"),
        (" term: int = 1", 4, "twice"),
        (" log: list = []", 4, "default_factory"),
        (" by: int = field(default=0, compare=False)", 4, "takes only"),
        (" def newer(self):\n  return self.term", 4, "write a function"),
        ("@dataclass\nclass Late(Vote):\n by: int", 5, "no base class"),
        ("@dataclass(froze=True)\nclass Key: pass", 4, "did you mean “frozen”"),
        ("@dataclass(eq=False)\nclass Key: pass", 4, "True"),
        ("@cache\ndef g(): pass", 4, "only decorator"),
        ("class Key(NamedTuple):\n a: int", 4, "@dataclass"),
        ("def on_Vote(sender, t): pass", 4, "“def on_Vote(sender, term):”"),
        (" by: int = 0\ndef on_Vote(sender, by, term): pass", 5, "(sender, term, by)"),
        ("def on_Vote(sender, v: Vote): on_Vote(me, v)", 4, "move its body"),
        ("from consensus_playground import my, sned", 4, "did you mean “send”"),
        ("c = settings(c=1)\nb, a = settings(a=c, b=2)", 5, "same names"),
        ("import consensus_playground", 4, "from consensus_playground import"),
    ] {
        let problems = Program::problems(&format!("{VOTE}{rest}\ndef f(): return Vote(1).term\n"));
        let [problem] = &problems[..] else { panic!("{rest}: {problems:?}") };
        assert!(
            problem.spot.line == line && problem.text.as_str().contains(says),
            "{rest}: {problem}"
        );
    }
}

#[test]
fn large_or_endless_values_end_at_a_bound() {
    for value in [
        "list(product([1, 2], repeat=2**62))",
        "list(permutations(range(20000)))",
        "list(combinations(range(60), 30))",
        "Endless()",
    ] {
        let class = "@dataclass\nclass Endless: a: int = field(default_factory=Endless)";
        let problem = Program::read(&format!("{class}\nA = {value}")).unwrap_err();
        assert!(
            problem.text.as_str().contains("more than")
                || problem.text.as_str().contains("too many"),
            "{problem}"
        );
    }
}
