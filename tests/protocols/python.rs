//! Protocols that a text defines: the shipped ones, and what goes for every text.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::view::Shape;
use consensus_playground::protocols::{PYTHON, REGISTRY};
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, program, text};
use consensus_playground::world::World;
use web::session::{Session, protocol_text, shipped_text};

use crate::common::subject::{Subject, carry_out};

const SUBJECT: Subject = Subject(PYTHON);

fn world(source: &str, steps: &str) -> World {
    let scenario = text::parse(&format!("protocol written\n{steps}\nprogram\n{source}"));
    let scenario = scenario.unwrap_or_else(|error| panic!("{error}\n{source}"));
    let mut world = SUBJECT.entry().world(scenario.config.clone()).unwrap();
    carry_out(&mut world, &scenario);
    world
}

#[test]
fn a_violation_names_the_nodes_and_values_to_blame() {
    let found = consensus_playground::scenario::presets::find("written/two-leaders").unwrap();
    let scenario = text::parse(found.text).unwrap();
    let mut world =
        REGISTRY[usize::from(scenario.protocol)].world(scenario.config.clone()).unwrap();
    carry_out(&mut world, &scenario);
    assert_eq!(
        world.violations()[0].why,
        "No two nodes lead in the same term. This fails: n1 and n2 have both won term 1."
    );
    assert_eq!(world.node_view(NodeId(0)).shape, Shape::Double);
}

#[test]
fn a_reason_comes_from_the_why_function_or_else_from_the_values_read() {
    let source = "ghost(total = 0)\nmemory(n = 0)\ndef command_add():\n    my.n += 1\n    ghost.total += 2\n\
                  def always_small():\n    return ghost.total < 2\ndef why_small():\n    return ";
    let default = "This is false after a step of n2. State: ghost.total 2.";
    for (result, expected) in [
        ("('{node} counts {}', me, my.n)", "This fails: n2 counts 1."),
        ("('the total is {}', ghost.total)", "This fails at n2: the total is 2."),
        ("None", default),
        ("[][0]", default),
    ] {
        let world = world(&format!("{source}{result}\n"), "nodes 2\ncommand n2 add");
        assert_eq!(world.violations()[0].why, format!("“small” must hold. {expected}"));
    }
}

#[test]
fn a_handler_that_fails_is_shown_at_its_line_and_leaves_the_node_as_it_was() {
    let source =
        "disk(count = 1)\n\ndef command_add(node):\n    my.count += 1\n    my.count = [][node]\n";
    let world = world(source, "nodes 2\ncommand n1 add n2\nexpect n1 count 1\ncommand n2 add n1");
    let [violation] = world.violations() else { panic!("{:?}", world.violations()) };
    let descriptor = world.descriptor();
    assert_eq!(descriptor.invariants[usize::from(violation.invariant)].id, "no-failure");
    assert!(violation.why.as_str().starts_with("n1 failed: line 5, column "), "{}", violation.why);
}

#[test]
fn several_texts_run_side_by_side() {
    let source =
        |by: u32| format!("disk(count = 0)\ndef command_add(node):\n    my.count += {by}\n");
    let [one, other] = [1, 10].map(|by| world(&source(by), "command n1 add n1\ncommand n1 add n1"));
    let count = |world: &World| world.node_view(NodeId(0)).durable[0].value.clone();
    assert_eq!((count(&one), count(&other)), ("2".into(), "20".into()));
}

#[test]
fn what_a_program_draws_is_the_same_in_every_replay_and_differs_with_the_seed() {
    let source = "disk(drawn = [])\ndef command_draw(node):\n    \
                  my.drawn = [random(1, 1000) for i in range(3)]\n";
    let drawn = |seed: u32| {
        let world = world(source, &format!("seed {seed}\ncommand n1 draw n1"));
        world.node_view(NodeId(0)).durable[0].value.clone()
    };
    assert_eq!(drawn(1), drawn(1));
    assert_ne!(drawn(1), drawn(2));
    let numbers: std::collections::BTreeSet<String> =
        drawn(1).as_str().trim_matches(['[', ']']).split(", ").map(str::to_owned).collect();
    assert_eq!(numbers.len(), 3, "{numbers:?}");
}

#[test]
fn a_crash_keeps_the_disk_alone_and_a_disk_can_be_given() {
    let source = "disk(term = 0, log = [])\nmemory(role = \"follower\")\ndef command_lead(node):\n    \
                  my.role = \"leader\"\n    my.term += 1\n";
    let steps = "disk n1 term = 4, log = [(3, \"x\"), (4, \"y\")]\ncommand n1 lead n1\n\
                 expect n1 role leader\nexpect n1 term 5\nexpect n1 log 3 4\ncrash n1\nexpect n1 term 5\n\
                 restart n1\nexpect n1 role follower\nexpect n1 log 3 4\ncrash n1\nlose-disk n1\n\
                 restart n1\n\
                 expect n1 term 0\nexpect n1 log empty";
    world(source, steps);
    let wrong = text::parse(&format!("protocol written\ndisk n1 trem = 4\nprogram\n{source}"));
    let error = wrong.unwrap_err();
    assert!(error.message.as_str().contains("no field “trem”; did you mean “term”?"), "{error}");
    assert_eq!((error.line, error.column), (2, 9));
}

#[test]
fn a_text_travels_in_scenarios_and_links_however_it_was_pasted() {
    let canonical =
        text::print(&text::parse("protocol written election\nnodes 5\nrun 300\n").unwrap());
    assert!(canonical.contains("\nrun 300\n\nprogram\n\"\"\"Raft's election"), "{canonical}");
    let scenario = text::parse(&canonical).unwrap();
    assert_eq!(text::print(&scenario), canonical);
    let indented: String = canonical.lines().map(|line| format!("    {line}\n")).collect();
    for pasted in
        [canonical.replace('\n', "\r\n"), indented, canonical.replace("program\n", "program\n\n\n")]
    {
        assert_eq!(text::parse(&pasted).unwrap(), scenario);
    }
    let packed = link::encode(&Link { scenario: scenario.clone(), recorded: None });
    assert!(packed.len() < canonical.len() / 2, "{} characters", packed.len());
    assert_eq!(link::decode(&packed).unwrap().scenario, scenario);
}

#[test]
fn a_wrong_text_is_told_at_its_line_with_the_nearest_name() {
    let source = "disk(term = 0)\n\ndef client_get(client, key):\n    reply(client, my.trem)\n";
    let error = program::read(source).unwrap_err();
    assert_eq!((error.line, error.column), (4, 22), "{error}");
    assert!(error.message.as_str().contains("did you mean “term”?"), "{error}");
    // Within a scenario the line is that of the scenario.
    let error = text::parse(&format!(
        "protocol written\nnodes 3\n\n  program\n\n  {}",
        source.replace('\n', "\n  ")
    ));
    assert_eq!(error.map_err(|error| (error.line, error.column)), Err((9, 24)));
    for (source, line, words) in [
        ("def client_lok(client, file):\n    pass\n", 1, "did you mean “lock”?"),
        ("\ndef client_put(client, key):\n    pass\n", 2, "“def client_put(client, key, value):”"),
        ("def on_Reply(sender):\n    pass\n", 1, "take another name, such as “MyReply”"),
        ("settings(\n    wait = -5)\n", 2, "a number from 0 to"),
        ("promises = \"sure\"\n", 1, "there is no consistency model “sure”"),
    ] {
        let error = program::read(source).unwrap_err();
        assert_eq!(error.line, line, "{error}");
        assert!(error.message.as_str().contains(words), "{error}");
    }
}

#[test]
fn a_scenario_says_which_text_it_means_and_in_which_version() {
    for (source, line, words) in [
        ("protocol written elecion\n", 1, "did you mean “election”?"),
        ("protocol written election\nprogram\ndisk(x = 1)\n", 2, "expected one of the two"),
        ("protocol raft\nprogram\ndisk(x = 1)\n", 2, "raft is built in"),
        (
            "protocol written\nprogram 2\ndisk(x = 1)\n",
            3,
            "reads version 1: open it in a newer one",
        ),
    ] {
        let error = text::parse(source).unwrap_err();
        assert_eq!(error.line, line, "{error}");
        assert!(error.message.as_str().contains(words), "{error}");
    }
}

#[test]
fn the_descriptor_has_the_words_of_the_text() {
    let source = "\"\"\"A toy: it does\nnothing.\"\"\"\n\
                  settings(wait = 100)  # How long it waits, in milliseconds.\n\
                  disk(epoch = 0)\ndef on_Vote(sender):\n    send(sender, Thanks())\n\
                  def on_Thanks(sender):\n    # Once is enough. Without it nothing ends.\n    \
                  if rule(\"once\"):\n        my.epoch = wait\n\
                  def timeout_tick():\n    \"\"\"Ticks.\"\"\"\n    broadcast(Vote())\n";
    let descriptor = program::read(source).unwrap().descriptor();
    assert_eq!((descriptor.title, descriptor.source), ("A toy", "A toy: it does nothing."));
    assert_eq!((descriptor.period, descriptor.timers[0].text), ("epoch", "Ticks."));
    let rule = &descriptor.rules[0];
    assert_eq!((rule.text, rule.without), ("Once is enough.", "Nothing ends."));
    assert_eq!(descriptor.settings[0].text, "How long it waits, in milliseconds.");
    assert_eq!(
        descriptor.messages.iter().map(|kind| kind.reply).collect::<Vec<_>>(),
        [false, true]
    );
    // An edit that changes no name or word changes no descriptor, and none is kept for it.
    let edited = program::read(&source.replace("my.epoch = wait", "my.epoch = 2")).unwrap();
    assert!(std::ptr::eq(edited.descriptor(), descriptor));
}

#[test]
fn clients_are_told_what_the_text_promises() {
    let lock_server: Scenario = SUBJECT.parse("");
    let runs = (1..=12).map(|seed| sweep_seed_of(&lock_server, seed, &[]).unwrap());
    let (answered, judged) =
        runs.fold((0, 0), |(answered, judged), run| (answered + run.answered, judged + run.judged));
    assert!(answered > 100 && judged >= 12, "{answered} answered, {judged} runs judged");
    let election = text::parse("protocol written election\n").unwrap();
    let run = sweep_seed_of(&election, 1, &[]).unwrap();
    assert!(
        run.unjudged[0].contains("guarantees its clients no consistency model"),
        "{:?}",
        run.unjudged
    );
}

const COUNTER: &str = "disk(count = 0)\n\ndef command_add(node):\n    my.count += 1\n    \
                       broadcast(Told(my.count))\n\n\
                       def on_Told(sender, count):\n    my.count = count\n";

fn opened() -> Session {
    let steps = "pace by-hand\n\nnote One counts.\ncommand n1 add n1\ndeliver n1->n2 Told\n\
                 deliver n1->n3 Told\nnote Two have heard.\n";
    Session::from_text(&format!("protocol written\n{steps}\nprogram\n{COUNTER}")).unwrap()
}

#[test]
fn a_text_is_answered_with_its_names_or_its_problem() {
    let read = protocol_text(COUNTER).unwrap();
    assert_eq!(read.problem, None);
    let told = read.names.iter().find(|name| name.text == "Told").unwrap();
    assert_eq!((told.kind, told.form.as_str()), ("message", "Told(count)"));
    assert!(read.names.iter().any(|name| (name.text.as_str(), name.kind) == ("count", "field")));
    let read = protocol_text(&COUNTER.replace("broadcast(Told", "broadcast(Tell")).unwrap();
    let problem = read.problem.unwrap();
    assert_eq!((problem.line, problem.column), (5, 15), "{}", problem.message);
    assert!(shipped_text("election").unwrap().starts_with("\"\"\"Raft's election"));
}

#[test]
fn the_same_run_is_replayed_with_another_text() {
    let session = opened();
    let same = session.rewritten(&COUNTER.replace("my.count = count", "my.count = count + 0"));
    let same = same.unwrap();
    assert_eq!((same.divergence(), same.cursor().length, same.notes().len()), (None, 3, 2));
    let silent = COUNTER.replace("    broadcast(Told(my.count))\n", "");
    let other = session.rewritten(&silent).unwrap();
    // Sentences about another course of things are not told of this one.
    assert_eq!((other.cursor().length, other.notes().len()), (1, 1));
    let why = other.divergence().unwrap();
    assert!(
        why.as_str().starts_with("From step 2 on the run goes another way: the end, not "),
        "{why}"
    );
    assert!(why.as_str().contains("Left out: `deliver n1->n2 Told` is impossible now"), "{why}");
    let later =
        |text: &str| text.replace("set_timer(\"election\", 150", "set_timer(\"election\", 170");
    let election = Session::from_text("protocol written election\n\nrun 600\n").unwrap();
    let why = election
        .rewritten(&later(election.program().unwrap()))
        .unwrap()
        .divergence()
        .unwrap()
        .to_owned();
    assert!(
        why.as_str().starts_with("From step 1 on the run goes another way: timeout n")
            && why.as_str().contains(" ms, not at "),
        "{why}"
    );
    let error = session.rewritten("disk(count = )\n").err().unwrap();
    assert_eq!((error.line, error.column), (Some(1), Some(14)), "{error}");
}

#[test]
fn a_liar_stays_one_and_forges_no_signature() {
    let refusal = |steps: &str| {
        Session::from_text(&format!("protocol {steps}\n")).err().map(|error| error.message)
    };
    let voted = "written hotstuff\nnodes 4\ncorrupt n1\nlie n1 n2 Propose(0, 'tea', ())\nsettle";
    let certificate = "lie n1 n4 Quorum(0, 1, 'tea')";
    for (steps, words) in [
        ("raft\ncorrupt n1", "def lies(nodes):"),
        ("written generals\nlie n1 n2 Order('attack')", "n1 is honest"),
        ("written generals\ncorrupt n1\ncrash n1\nlose-disk n1\nrestart n1\ncorrupt n1", "nothing"),
        (&format!("{voted}\n{certificate}"), "expected one of: Propose(0, 'tea', ())"),
        ("written\nprogram\ndef obsolete_Vote():\n    pass", "needs a handler “on_Vote”"),
    ] {
        assert!(
            refusal(steps).is_some_and(|said| said.as_str().contains(words)),
            "{:?}",
            refusal(steps)
        );
    }
    let second = "lie n1 n3 Propose(0, 'tea', ())\nsettle\ncrash n3";
    assert_eq!(refusal(&format!("{voted}\n{second}\n{certificate}")), None);
}

#[test]
fn a_cut_passes_where_each_node_records() {
    let steps = "command n1 pay n2\ncommand n3 count n3\ndeliver n1->n2\ndeliver n3->n1\n";
    let session = Session::from_text(&format!("protocol written snapshot\n{steps}")).unwrap();
    assert_eq!(session.snapshot_cut(), [4, 0, 2]);
    assert!(opened().snapshot_cut().is_empty());
}

#[test]
fn a_line_that_arrives_twice_stands_in_the_chat_once() {
    let steps = "command n1 write n1\nduplicate n1->n2\nsettle\nexpect n2 log 0";
    world(&shipped_text("causal-broadcast").unwrap(), steps);
}

#[test]
fn a_link_keeps_source_code_as_it_was_typed() {
    for typed in [COUNTER.trim_end().to_owned(), format!("\n \n{COUNTER}\n    ")] {
        let link = opened().rewritten(&typed).unwrap().link(true).unwrap();
        assert_eq!(Session::from_link(&link).unwrap().program(), Some(&*typed));
    }
}
