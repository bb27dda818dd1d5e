//! Small designs with known mistakes, in `designs/`: a search finds them, or says what it did not check.

use serde_json::{Value, json as object};

use crate::common::command::{complains, ends, json};
use crate::common::scratch::Scratch;

fn path(name: &str) -> String {
    format!("{}/tests/command/designs/{name}.py", env!("CARGO_MANIFEST_DIR"))
}

/// The result of a command on a file. `~` is a blank within an option.
fn result(code: i32, command: &str, file: &str, options: &str) -> Value {
    let options: Vec<String> =
        options.split_whitespace().map(|word| word.replace('~', " ")).collect();
    let options = options.iter().map(String::as_str);
    let arguments: Vec<&str> = [command, file, "--json"].into_iter().chain(options).collect();
    json(&ends(code, &arguments, None))
}

fn design(code: i32, name: &str, options: &str) -> Value {
    result(code, "explore", &path(name), options)
}

pub(super) fn source(code: i32, command: &str, text: &str, options: &str) -> Value {
    result(code, command, Scratch::new("design.py", text.as_bytes()).path(), options)
}

/// The sentences of the caveats of a kind.
pub(super) fn caveat(result: &Value, kind: &str) -> String {
    let all = result["caveats"].as_array().unwrap().iter();
    all.filter(|caveat| caveat["kind"] == kind)
        .map(|caveat| caveat["text"].as_str().unwrap())
        .collect()
}

fn why(result: &Value) -> &str {
    result["violated"]["why"].as_str().unwrap()
}

/// `content/answers/update-or-delete-cache.md` says so, but its table has only one circumstance in each cell.
#[test]
fn the_change_log_with_leases_survives_two_writers_a_slow_reader_and_a_crash_at_once() {
    let model = concat!(env!("CARGO_MANIFEST_DIR"), "/content/subjects/cache/model.py");
    let options = "--nodes 5 --set quick-reader=0 --budget crashes=1";
    assert_eq!(result(0, "explore", model, options)["result"], "exhausted");
}

/// The model declares no such property, because its table would then take nine times as long in the page.
#[test]
#[ignore = "large"]
fn redlock_frees_every_key_and_ends_every_attempt() {
    let model = include_str!("../../content/subjects/redlock/model.py");
    let property = "def eventually_all_ended(everyone):\n    \
        return all(node.lock is None and node.phase != 'asking' for node in everyone)\n";
    let text = format!("{model}\n{property}");
    assert_eq!(source(0, "explore", &text, "--nodes 6")["result"], "exhausted");
    let keeps_keys = text.replace("set_timer(\"expiry\", ttl)", "pass");
    assert_eq!(source(1, "explore", &keeps_keys, "--nodes 6")["violated"]["property"], "liveness");
}

#[test]
fn invariants_are_checked_once_all_nodes_have_started() {
    let coins = design(1, "coins", "--budget commands=1");
    assert_eq!((&coins["length"], coins.get("alreadyViolated")), (&1.into(), None));
    let cache = design(1, "cache_lease_by_index", "--nodes 4 --without leases --budget commands=2");
    assert_eq!(cache["length"], 12);
    design(0, "cache_lease_by_index", "--nodes 4 --budget commands=2");
    let constant =
        "memory(coins = 1)\ndef always_all(nodes):\n    return len(nodes) == node_count()\n";
    let file = Scratch::new("all.py", constant.as_bytes());
    // A check and a sweep get as far as the first crash.
    assert!(ends(1, &["check", file.path()], None).contains("violated all"));
    let swept = result(1, "sweep", file.path(), "--seeds 1");
    assert!(swept["actions"].as_u64().unwrap() > 0);
    let link = swept["failures"][0]["link"].as_str().unwrap();
    assert!(ends(1, &["run", "--link", link], None).contains(" crash n"));
}

#[test]
fn a_violation_in_the_initial_state_is_found() {
    let never = "def always_never(nodes):\n    return False\n";
    let found = source(1, "explore", never, "");
    assert_eq!((&found["length"], &found["violated"]["property"]), (&0.into(), &"never".into()));
    assert!(found["scenario"].as_str().unwrap().contains("\nexpect violated never\n"));
    assert!(caveat(&source(3, "explore", never, "--goal leaders~2"), "ignored").contains("never"));
    source(1, "sweep", never, "--seeds 1");
}

#[test]
fn a_plain_search_checks_all_that_is_declared_and_a_property_adds_to_it() {
    let lost = design(1, "outbox", "--nodes 2 --without outbox --budget commands=1,drops=1");
    assert_eq!(lost["lookedFor"], object!(["property invariants", "property liveness"]));
    assert_eq!((&lost["length"], &lost["afterwards"]), (&2.into(), &object!(["run 10000"])));
    let twice = "--nodes 2 --without idempotency-key --budget commands=1,timers=1";
    let found = design(1, "outbox", &format!("{twice} --property converged"));
    assert_eq!(found["violated"]["property"], "charged-once");
    let narrow = design(3, "outbox", &format!("{twice} --property converged --only"));
    assert_eq!(caveat(&narrow, "unchecked"), "These properties were not checked: invariants.");
    assert_eq!(design(1, "promise", "")["violated"]["property"], "linearizable");
    let eventual =
        std::fs::read_to_string(path("promise")).unwrap().replace("linearizable", "eventual");
    assert_ne!(source(3, "explore", &eventual, "--budget operations=1")["result"], "found");
    let both = design(3, "promise", "--goal leaders~2 --property causal --budget operations=1");
    assert!(caveat(&both, "unchecked").contains("causal"));
}

#[test]
fn the_default_budget_has_each_kind_with_a_handler_and_an_offer_brings_its_own() {
    assert_eq!(design(1, "coins", "")["budget"], "crashes=1,commands=2");
    let offers =
        "--nodes 4 --without leases --allow command~n3~read~n1 --allow command~n4~write~n1";
    let found = design(1, "cache_lease_by_index", &format!("{offers} --budget timers=1"));
    assert_eq!(found["budget"], "timers=1,commands=2");
    let named = design(3, "cache_lease_by_index", &format!("{offers} --budget commands=0"));
    assert!(caveat(&named, "allowed").ends_with(": command n3 read n1; command n4 write n1."));
    let deletes = "memory(gone = False)\ndef client_put(client, key, value):\n    reply(client, True)\n\
                   def client_delete(client, key):\n    my.gone = True\n\
                   def always_there(nodes):\n    return not any(a.gone for a in nodes)\n";
    assert_eq!(source(1, "explore", deletes, "")["actions"][0], "invoke A delete x to n1");
    let error = complains(&["explore", &path("promise"), "--allow", "lock x"], b"");
    assert!(error.contains("expected an operation of this protocol (put, get)"), "{error}");
}

#[test]
fn liveness_sees_consumed_messages_and_those_that_a_crash_loses() {
    assert_eq!(design(1, "lost_wakeup", "--budget timers=1 --property converged")["length"], 2);
    let crash =
        "--nodes 2 --without outbox --budget commands=1,crashes=1 --property liveness --only";
    let found = design(1, "outbox", crash);
    assert_eq!(
        found["actions"],
        object!(["command n1 order n1", "crash n2", "drop n1->n2 Placed"])
    );
    assert_eq!(found["afterwards"], object!(["restart n2", "run 10000"]));
}

#[test]
fn an_ordered_link_keeps_its_order_with_copies_and_losses() {
    let program = std::fs::read_to_string(path("alternating_bit")).unwrap();
    for (network, budget, code) in [
        ("", "timers=2", 1),
        ("network ordered", "timers=2,duplicates=1", 0),
        ("network ordered", "timers=3,drops=2", 0),
    ] {
        let text = format!("protocol written\nnodes 2\n{network}\nprogram\n{program}");
        ends(code, &["explore", "-", "--budget", budget], Some(&text));
    }
}

#[test]
fn an_event_that_recurs_at_one_moment_draws_other_numbers() {
    let found = design(1, "same_draw", "--budget timers=5");
    // The first draw is that of earlier versions, so that stored runs stay the same.
    assert!(why(&found).ends_with("draws [807, 854, 617, 126, 205]."), "{found}");
    ends(0, &["run", "-"], found["scenario"].as_str());
    let equal = "disk(draws = [])\ndef always_differ(nodes):\n    \
                 return all(len(set(a.draws)) == len(a.draws) for a in nodes)\n";
    for (handler, budget) in [("on_start()", "crashes=3"), ("command_go(node)", "commands=3")] {
        let text = format!("{equal}def {handler}:\n    my.draws.append(random(0, 1000000))\n");
        let result = source(3, "explore", &text, &format!("--nodes 1 --budget {budget}"));
        assert_eq!(result["conclusion"]["reasons"][0]["kind"], "sampled");
    }
}

#[test]
fn the_nodes_that_make_a_property_false_are_blamed() {
    let blamed = |found: Value| {
        let (_, rest) = why(&found).split_once(" This fails at ").unwrap();
        rest.split_once(". State: ").unwrap().0.replace(',', "").replace(" and", "")
    };
    // n1 has announced termination, and n3 is active.
    assert_eq!(blamed(design(1, "termination", "--without blacken --budget commands=9")), "n1 n3");
    assert_eq!(
        blamed(design(1, "chord", "--nodes 4 --without copy-list --budget commands=2,timers=1")),
        "n2"
    );
    assert_eq!(blamed(design(1, "coins", "--allow command~n2~go~n1 --budget timers=0")), "n2");
    // No single change would do: two nodes work.
    let two = "memory(active = False, done = False)\ndef on_start():\n    my.active = me in (1, 3)\n    \
               my.done = me == 0\ndef always_quiet(nodes):\n    \
               return not any(a.active for a in nodes) or not any(a.done for a in nodes)\n";
    assert_eq!(blamed(source(1, "explore", two, "--nodes 4")), "n1 n2 n4");
    assert!(
        why(&design(1, "lost_wakeup", "--budget timers=0"))
            .contains("This is false in the present state. State:")
    );
}

#[test]
fn a_result_names_what_never_ran() {
    let text = "memory(x = 0)\ndef on_start():\n    set_timer(\"t\", 10)\ndef timeout_t():\n    my.x = 1\n\
                def command_go(node):\n    if rule(\"careful\"):\n        broadcast(Go())\n\
                def on_Go(sender):\n    pass\ndef spare():\n    inner()\ndef inner():\n    pass\n\
                def always_small(nodes):\n    return all(a.x < 2 for a in nodes)\n";
    for threads in ["1", "2"] {
        let options = format!("--without careful --budget timers=1 --threads {threads}");
        let result = source(3, "explore", text, &options);
        assert_eq!(caveat(&result, "handlers"), "These handlers never ran: on_Go, command_go.");
        assert_eq!(caveat(&result, "uncalled"), "Nothing calls these functions: spare, inner.");
        assert!(caveat(&result, "rules").contains(": careful."));
    }
    let all = source(0, "explore", text, "");
    assert_eq!(caveat(&all, "handlers") + &caveat(&all, "rules"), "");
    assert!(
        caveat(&source(3, "explore", text, "--budget crashes=1"), "handlers")
            .starts_with("No handler")
    );
    let swept = source(0, "sweep", text, "--without careful --seeds 1..3");
    assert_eq!(
        caveat(&swept, "handlers") + &caveat(&swept, "rules"),
        "These handlers never ran: on_Go."
    );
}

#[test]
fn a_property_that_nothing_could_have_violated_is_no_pass() {
    for command in ["explore", "sweep"] {
        let result = result(
            3,
            command,
            &path("misspelt"),
            if command == "sweep" { "--seeds 1" } else { "" },
        );
        assert!(caveat(&result, "misnamed").starts_with("Nothing calls or reads invariant_zero."));
        assert_ne!(caveat(&result, "no-invariant"), "");
    }
    assert!(
        ends(3, &["check", &path("misspelt")], None).contains(":1: inconclusive: Nothing calls")
    );
    let promise = std::fs::read_to_string(path("promise")).unwrap();
    let misspelt =
        source(3, "explore", &promise.replace("promises =", "promise ="), "--budget operations=1");
    assert!(caveat(&misspelt, "misnamed").contains("reads promise."));
    let silent = promise
        .replace("reply(client, True)", "pass")
        .replace("reply(client, my.d.get(key))", "pass");
    let result = source(3, "explore", &silent, "--budget operations=1");
    assert_eq!(
        caveat(&result, "no-evidence"),
        "No read returned in a history of several operations, so consistency was not tested."
    );
    for property in ["converged", "answered", "liveness", "causal"] {
        let result = design(3, "same_draw", &format!("--budget timers=1 --property {property}"));
        assert_ne!(caveat(&result, "no-evidence"), "", "{property}");
    }
}

#[test]
fn source_code_without_an_invariant_or_a_handler_is_no_pass() {
    for text in ["", "# to do\n", "memory(x = 0)\ndef on_start():\n    my.x = 1\n"] {
        let file = Scratch::new("nothing.py", text.as_bytes());
        for command in ["explore", "sweep", "check"] {
            let output = ends(3, &[command, file.path()], None);
            assert!(output.contains("inconclusive: The source code has no invariant"), "{output}");
        }
    }
}

#[test]
fn a_goal_may_ask_for_an_obsolete_message() {
    let text = "def command_go(node):\n    broadcast(Old())\ndef on_Old(sender):\n    pass\n\
                def obsolete_Old():\n    return True\n";
    let found = source(1, "explore", text, "--budget commands=1 --goal message~n1->n2~Old");
    assert_eq!(found["length"], 1);
}

#[test]
fn check_tests_a_guarantee_and_liveness_too() {
    assert!(ends(1, &["check", &path("promise")], None).contains("not linearizable"));
    let counter = |goal: u8| {
        let text = format!(
            "disk(x = 0)\ndef on_start():\n    set_timer(\"t\", 5, 9)\ndef timeout_t():\n    my.x = 1\n\
             def eventually_there(nodes):\n    return all(a.x == {goal} for a in nodes)\n"
        );
        Scratch::new("counter.py", text.as_bytes())
    };
    assert!(
        ends(0, &["check", counter(1).path()], None).contains("eventually_ functions were checked")
    );
    assert!(ends(1, &["check", counter(2).path()], None).contains("violated liveness"));
    // This source code needs a network that keeps the order, and does not declare one.
    assert!(ends(1, &["check", &path("alternating_bit")], None).contains("violated in-order"));
    ends(0, &["run", counter(1).path()], None);
    assert!(ends(1, &["run", counter(2).path()], None).contains("failed: violated liveness"));
    assert!(ends(1, &["run", &path("promise")], None).contains("not linearizable"));
    assert!(ends(3, &["run", &path("misspelt")], None).contains("\ninconclusive: "));
}

#[test]
fn a_design_that_does_nothing_by_itself_gets_a_command() {
    let invariant = "def always_zero(nodes):\n    return all(a.n == 0 for a in nodes)\n";
    for (status, handler, words) in [
        (1, "def command_go(node):\n    my.n += 1", "violated zero"),
        (0, "def command_go(node):\n    my.n = 0", "one request and one command"),
        (3, "def on_Ping(sender):\n    my.n += 1", "No handler ran: on_Ping."),
    ] {
        let text = format!("memory(n = 0)\n{handler}\n{invariant}");
        let file = Scratch::new("idle.py", text.as_bytes());
        for command in ["check", "run"] {
            assert!(ends(status, &[command, file.path()], None).contains(words), "{handler}");
        }
    }
}

#[test]
fn a_run_of_a_task_says_that_its_goal_was_not_checked() {
    let text = "#: task Count.\n#: reach n1 n 1\nmemory(n = 0)\ndef command_go(node):\n    pass\n";
    let file = Scratch::new("goal.py", text.as_bytes());
    let result = json(&ends(3, &["run", "--json", file.path()], None));
    assert!(result["undecided"][0].as_str().unwrap().contains("#: were ignored"), "{result}");
}

#[test]
fn a_result_states_the_limits_of_the_method() {
    let cycle = design(1, "duelling", "--without one-proposer --budget timers=0");
    assert!(cycle["scenario"].as_str().unwrap().contains("\nloop\n"));
    // True again and again is enough for `eventually_`.
    design(0, "flapping", "--budget timers=6");
    let alarm = design(1, "outbox", "--nodes 2 --budget commands=1,timers=1,crashes=1");
    assert!(caveat(&alarm, "crashed").ends_with(": n1."));
    let late = design(1, "s3_lease", "--budget commands=2,timers=2");
    assert!(caveat(&late, "timer-order").contains("(300 ms) fires before “resign”"));
    let race = design(1, "s3_lease", "--without if-match --budget commands=2");
    assert_eq!(race["caveats"], object!([]));
}

#[test]
fn a_property_that_returns_a_collection_or_nothing_is_told_so() {
    let start =
        "memory(n = 0)\ndef command_go(node):\n    my.n += 1\ndef always_small(nodes):\n    ";
    for (body, words, length) in [
        ("return [a.n < 2 for a in nodes]", "a collection that contains False", 2),
        (
            "return (all(a.n < 2 for a in nodes), \"too big\")",
            "a collection that contains False",
            2,
        ),
        ("return {a.id: a.n < 2 for a in nodes}", "a collection that contains False", 2),
        ("pass", "line 4 returned None", 0),
    ] {
        let found = source(1, "explore", &format!("{start}{body}\n"), "");
        assert!(why(&found).contains(words) && found["length"] == length, "{found}");
    }
    let filtered = format!("{start}return [a for a in nodes if a.n < 99]\n");
    source(0, "explore", &filtered, "--budget commands=2");
}

#[test]
fn a_promise_is_not_kept_by_writes_alone() {
    let promise = std::fs::read_to_string(path("promise")).unwrap();
    let unread = promise.replace("def client_get", "def clinet_get");
    for (command, text, options) in [
        ("explore", &unread, "--budget operations=2"),
        ("sweep", &unread, "--seeds 1"),
        ("explore", &promise, "--budget operations=1"),
    ] {
        assert!(
            caveat(&source(3, command, text, options), "no-evidence")
                .starts_with("No read returned")
        );
    }
}

#[test]
fn a_task_with_a_misnamed_property_passes_nobody_and_a_search_says_that_it_ignores_tasks() {
    let task = "#: task Set n once.\n#: nodes 1\n#: reach n1 n 1\nmemory(n = 0)\ndef command_go(node):\n    \
                #: solution\n    my.n = 1\n    #: end\n\
                def alwyas_one(nodes):\n    return all(a.n <= 1 for a in nodes)\n";
    let file = Scratch::new("task.py", task.as_bytes());
    assert!(ends(3, &["check", file.path()], None).contains("Nothing calls or reads alwyas_one"));
    let right = task.replace("alwyas", "always");
    source(3, "explore", &right, "");
    let right = right.replace("#: reach n1 n 1\n", "");
    assert_ne!(caveat(&source(0, "explore", &right, ""), "directives"), "");
    source(3, "explore", &format!("#: always converged\n{right}"), "");
}

#[test]
fn no_reduction_hides_a_waiting_message_a_late_or_copied_request_or_a_second_client() {
    let head = "memory(n = 0, last = 0)\ndef always_small(nodes):\n    return all(a.n < 2 for a in nodes)\n";
    let waiting = "def on_start():\n    broadcast(Noise())\n    broadcast(Hit())\n\
                   def on_Noise(sender):\n    pass\ndef on_Hit(sender):\n    my.n = 2\n";
    let get = |body: &str| format!("def client_get(client, key):\n    {body}\n");
    for (header, handlers, budget) in [
        ("network ordered", waiting.to_owned(), "timers=0"),
        ("", get("my.n += 1"), "operations=1,duplicates=1"),
        (
            "",
            get("my.n, my.last = 2 * (client[1] < my.last), client[1]"),
            "operations=2,give-ups=1",
        ),
        ("clients 2", get("my.n = 2 * client[0]"), "operations=1"),
    ] {
        let text = format!("protocol written\n{header}\nprogram\n{head}{handlers}");
        let output = ends(1, &["explore", "-", "--budget", budget], Some(&text));
        assert!(output.contains("\nviolated small: "), "{output}");
    }
}

#[test]
fn threads_give_up_early_on_a_counter_without_a_bound() {
    let text = "cluster(nodes=2)\nmemory(n=0)\ndef action_count(): my.n += 1\n";
    let result = source(3, "explore", text, "--threads 2");
    assert!(caveat(&result, "unbounded").contains("my.n"), "{result}");
    assert!(result["distinct"].as_u64().unwrap() < 60_000, "{result}");
}
