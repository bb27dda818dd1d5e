//! Tests of the figures of built-in and unusual Python models, at chosen steps.

use super::listing::line;
use crate::session::Session;
use consensus_playground::model::picture::{
    Arrangement, CellState, Chip, MarkState, Part, Picture, Ring, Tile,
};
use consensus_playground::scenario::presets;
use consensus_playground::timeline::BranchId;

/// The figures of a scenario's steps, up to the first 200.
fn figures(text: &str) -> Vec<Picture> {
    let mut session = Session::from_text(text).unwrap();
    let mut all = Vec::new();
    for step in 0..200 {
        session.timeline_mut().seek(BranchId(0), step);
        if session.timeline_mut().cursor().index == step {
            all.push(session.described_picture());
        }
    }
    all
}

fn shipped(name: &str) -> Vec<Picture> {
    figures(presets::find(&format!("written/{name}")).unwrap().text)
}

fn own(source: &str) -> Picture {
    figures(&format!("protocol written\nnodes 3\npace by-hand\n\nprogram\n{source}")).remove(0)
}

/// The text and the note of each row of a table, or entry of a log.
fn rows(part: &Part) -> Vec<(String, String)> {
    match part {
        Part::Table(it) => {
            it.rows.iter().map(|it| (it.text.to_string(), it.note.to_string())).collect()
        }
        Part::Log(it) => {
            it.entries.iter().map(|it| (it.text.to_string(), it.note.to_string())).collect()
        }
        _ => Vec::new(),
    }
}

fn texts(part: &Part) -> Vec<String> {
    rows(part).into_iter().map(|(text, _)| text).collect()
}

fn statuses(figure: &Picture) -> Vec<String> {
    figure.tiles.iter().map(|tile| tile.activity.clone().unwrap_or_default().to_string()).collect()
}

fn chip(tile: &Tile) -> String {
    let Chip::Text { texts, .. } = &tile.chip else { return String::new() };
    texts[texts.len() - 1].to_string()
}

fn states(tile: &Tile) -> Vec<CellState> {
    tile.entries().iter().map(|entry| entry.state).collect()
}

fn ring(figure: &Picture) -> &Ring {
    let Part::Ring(ring) = &figure.parts[0] else { panic!("{figure:?}") };
    ring
}

#[test]
fn fields_are_named_and_plain_without_asking() {
    let figure = own(
        "disk(log = [(1, 'x', (0, 1, 1, 0))], term = 1, leader = 1, votes = {0, 2}, best = None)\n",
    );
    let [table, log] = &figure.tiles[0].parts[..] else { panic!("{figure:?}") };
    assert_eq!(texts(table), ["leader = n2", "best = –", "votes = n1, n3"]);
    assert_eq!((line(log), figure.tiles[0].entries()[0].colour), ("index[x]".into(), 1));
}

#[test]
fn a_cell_may_be_a_template_with_its_values() {
    let figure = own(
        "def cells():\n    return [('held by {}', 'A'), (('{} left', 2), 'soon'), ('x', 'y')]\n\
         show(table = 'cells', rows = 3)\n",
    );
    let expected = [("held by A", ""), ("2 left", "soon"), ("x", "y")]
        .map(|(text, note)| (text.to_owned(), note.to_owned()));
    assert_eq!(rows(&figure.tiles[0].parts[0]), expected);
}

#[test]
fn a_number_is_named_as_a_node_only_where_nothing_else_is_stored() {
    for (initial, statement, row) in [
        ("None", "my.a = sender", "a = n2"),
        ("-1", "my.a = max(my.a, origin)", "a = n2"),
        ("0", "my.a = (me + 2) % node_count()", "a = n3"),
        ("None", "my.a = first([origin, me])", "a = n2"),
        ("None", "my.a = (hops, origin)", "a = 2 · n2"),
        ("set()", "my.a |= {me, sender}", "a = n1, n2"),
        ("[]", "my.a = [n for n in range(node_count()) if n != me]", "a = n2, n3"),
        ("{}", "my.a[sender] = hops", "n2 = 2"),
        ("{}", "my.a.setdefault(hops, []).append(sender)", "2 = n2"),
        ("0", "my.a = (me - sender) % node_count()", "a = 2"),
        ("0", "my.a = (my.a + 1) % node_count()", "a = 1"),
        ("0", "pass", "a = 0"),
        ("0", "my.a = hops", "a = 2"),
        ("0", "my.a += sender", "a = 1"),
        ("0", "my.a = len([sender])", "a = 1"),
        ("99", "my.a = min(my.a, sender)", "a = 1"),
        ("None", "my.a = sender if hops > 5 else hops", "a = 2"),
        ("[]", "my.a.extend([sender, hops])", "a = 1, 2"),
        ("[0, 0]", "my.a[sender] += 1", "a = 0, 1"),
        ("None", "my.a = [my.a, hops]", "a = 2"),
    ] {
        let all = figures(&format!(
            "protocol written\nnodes 3\npace by-hand\nsettle\n\nprogram\nmemory(a = {initial})\n\
             def first(some):\n    return some[0]\n\
             def on_Hi(sender, origin, hops):\n    {statement}\n\
             def on_start():\n    if me == 1:\n        send(0, Hi(me, 2))\n"
        ));
        assert_eq!(texts(&all[1].tiles[0].parts[0]), [row], "{statement}");
    }
}

#[test]
fn a_dictionary_without_room_for_its_values_names_its_keys() {
    let figure =
        own("memory(a = 1, seen = {})\ndef on_start():\n    my.seen[me] = 'a long value'\n");
    assert_eq!(texts(&figure.tiles[2].parts[0]), ["a = 1", "seen: keys n3"]);
}

#[test]
fn the_summary_says_who_leads_or_who_has_noticed() {
    for (name, expected) in [
        ("unclean-election", &["n2 leads epoch 1.", "No node leads.", "n3 leads epoch 3."][..]),
        ("late-holder", &["State of n1: lease 2 for n3."]),
        ("two-leaders", &["Several nodes claim to lead: n1, n2."]),
        ("slow-node-objects", &["State of n1, n3: suspects n2; n2: refutes."]),
    ] {
        let all: Vec<String> = shipped(name).into_iter().map(|it| it.summary.to_string()).collect();
        assert!(expected.iter().all(|it| all.iter().any(|said| said == it)), "{name}: {all:?}");
    }
    let source = "memory(a = 0)\ndef on_start():\n    my.a = me // 2\n";
    assert_eq!(own(source).summary, "State of n1, n2: a = 0; n3: a = 1.");
}

#[test]
fn a_node_whose_handler_failed_says_so() {
    let figure = own("memory(a = 0)\ndef on_start():\n    my.a = 1 // me\n");
    assert_eq!(statuses(&figure)[0], "handler failed");
    let summary = figure.summary.to_string();
    assert!(summary.starts_with("n1: ") && summary.contains("line 3"), "{summary}");
}

#[test]
fn rows_without_a_log_become_a_circle() {
    assert_eq!(own("memory(a = 0)\nshow(arrange = 'rows')\n").arrangement, Arrangement::Circle);
}

#[test]
fn wrong_values_and_endless_functions_show_less() {
    let figure = own("disk(log = 7, big = range(1000), loop = [])\n\
         show(table = ['loop', 'big', 'slow'], tally = 'big', mark = 'loop', group = 'log', matrix = 'log')\n\
         def on_start():\n    my.loop.append(my.loop)\n\
         def slow():\n    return [a for a in range(100000) for b in range(100000)]\n");
    assert_eq!(texts(&figure.tiles[0].parts[0]), ["loop = …", "big: 1000 in all"]);
    assert_eq!(line(&figure.tiles[0].parts[1]), "big[n1, n2, n3] of 2");
}

#[test]
fn a_write_is_not_called_lost_while_a_log_has_it() {
    for figure in shipped("unclean-election") {
        let mut entries = figure.tiles.iter().flat_map(Tile::entries);
        let is_there = entries.any(|it| it.text == "payment" && it.state != CellState::Gone);
        assert!(!(is_there && figure.clients.iter().any(|it| it.warning == "but lost")));
    }
}

#[test]
fn a_track_shows_whose_turn_it_is_and_a_wrong_value_shows_none() {
    let track =
        |figure: &Picture| figure.parts.iter().find(|it| matches!(it, Part::Track(_))).map(line);
    let turns = "[view 0: n1 over (Pending), view 1: n2 view change (Current), \
                 view 2: n3 next in turn (Pending)]";
    assert_eq!(track(&shipped("next-in-turn")[10]).unwrap(), turns);
    assert_eq!(track(&own("memory(a = 3)\nshow(track = 'a')")), None);
}

#[test]
fn an_unclean_election_shows_the_truncated_record_and_the_former_watermark() {
    let last = shipped("unclean-election").pop().unwrap();
    assert_eq!(
        Vec::from_iter(last.parts.iter().map(line)),
        [
            "ISR: in-sync replicas[n3]",
            "high watermark 0 (Bad)[dashed: not known to be committed, dashed: commit unknown]",
            "was 1 (Open)[]"
        ]
    );
    let [decided] = &last.tiles[0].parts[..] else { panic!("the controller has only a table") };
    assert_eq!(line(decided), "[leader n3, ISR n3]");
    let [truncated, leading] = [1, 2].map(|node| &last.tiles[node].parts[0]);
    assert!(matches!(truncated, Part::Log(log) if log.offset == 1), "offsets begin at 0");
    assert_eq!(line(truncated), "offset[payment truncated (Gone)]");
    assert_eq!(texts(leading), ["never had it"]);
    let [trace] = &last.traces[..] else { panic!("{:?}", last.traces) };
    assert_eq!((trace.from, trace.to, trace.label.text().to_string()), (2, 1, "empty log".into()));
    assert_eq!(last.clients[0].warning, "but lost");
    assert_eq!(last.clients[0].request[0], "append payment");
    assert_eq!(Vec::from_iter(last.tiles.iter().map(|tile| tile.is_hub)), [false, false, true]);
}

#[test]
fn a_copy_of_a_committed_record_is_dashed_until_its_node_has_heard_so() {
    let figure = &shipped("lagging-replica")[44];
    assert_eq!(states(&figure.tiles[2]), [CellState::Settled, CellState::Settled, CellState::Open]);
    assert_eq!(states(&figure.tiles[3]), [CellState::Open]);
    let legends = "[← committed, dashed: not known to be committed, dashed: commit unknown]";
    assert!(line(&figure.parts[1]).ends_with(legends), "{:?}", figure.parts[1]);
}

#[test]
fn a_view_change_shows_whose_logs_the_primary_has_and_loses_nothing() {
    let all = shipped("next-in-turn");
    assert!(
        line(&all[0].parts[0]).ends_with("[]") && line(&all[11].parts[0]).ends_with("[n2, n3]")
    );
    assert_eq!(statuses(&all[11])[1..], ["primary", "view change"]);
    assert!(all.iter().flat_map(Picture::marks).all(|mark| mark.state != MarkState::Bad));
}

#[test]
fn each_letter_points_to_the_one_that_it_was_typed_behind() {
    let figure = &shipped("typing-together")[8];
    assert!(line(&figure.parts[0]).ends_with("[2→1, 3→1]"));
    assert!(line(&figure.parts[1]).ends_with("[2→1, 3→1, 4→3]"));
    let [reading, log] = &figure.tiles[0].parts[..] else { panic!("{figure:?}") };
    assert_eq!(line(reading), "[aX reads]");
    assert!(
        line(log).ends_with("b tombstone · (2, n1) (Gone), Y not here yet · (3, n2) (Missing)]"),
        "{}",
        line(log)
    );
    assert_eq!(figure.tiles.iter().map(|tile| tile.colour).collect::<Vec<_>>(), [1, 2]);
    let odd =
        own("disk(log = [1, 2, 3, 4], to = [0, 9, 'x', 1])\nshow(arrange = 'rows', arcs = 'to')\n");
    assert_eq!(line(&odd.parts[0]), "[4→2]");
}

#[test]
fn carts_align_what_was_added_anywhere() {
    let states = |figure: &Picture| Vec::from_iter(figure.tiles.iter().map(states));
    let (all, apart) =
        (shipped("cart-agrees"), [[CellState::Gone, CellState::Missing], [CellState::Settled; 2]]);
    assert!(all.iter().any(|figure| states(figure) == apart));
    let last = all.last().unwrap();
    assert_eq!(states(last), [[CellState::Gone, CellState::Settled]; 2]);
    assert_eq!(line(&last.tiles[0].parts[0]), "[milk in cart]");
}

#[test]
fn the_ends_of_a_chain_follow_its_rules_and_its_length() {
    let chain = |name| line(&shipped(name)[0].parts[0]);
    assert_eq!(chain("chain"), "[HEAD writes enter, , TAIL reads are answered]");
    assert!(chain("read-too-early").starts_with("[HEAD writes and reads enter,"));
    let lone = figures("protocol written craq\nnodes 1\npace by-hand\n").remove(0);
    assert!(line(&lone.parts[0]).starts_with("[HEAD · TAIL"));
    let head = &shipped("read-at-every-node")[6].tiles[0].parts[0];
    assert_eq!(line(head), "[v0: x = absent clean, v1: x = tea dirty (Open)]");
}

#[test]
fn a_ring_counts_the_keys_in_the_arc_that_moved() {
    let all = shipped("only-a-neighbour-gives");
    let formers = |figure| -> Vec<(u64, u64)> {
        let ticks = (0..).zip(&ring(figure).ticks);
        ticks.filter_map(|(index, tick)| Some((index, tick.former.as_ref()?.colour))).collect()
    };
    let moved: Vec<_> = (0..10).chain([25]).map(|tick| (tick, 2)).collect();
    assert_eq!(formers(&all[23]), moved, "z to j were n2's");
    assert_eq!(ring(&all[23]).title, "1 of 3 keys");
    assert_eq!(ring(&all[23]).note, "moves from n2 to n4");
    assert!(all[23].traces.iter().all(|it| it.from != 0), "the directory's traces are no news");
    let chips: Vec<_> = all[23].tiles.iter().map(chip).collect();
    assert_eq!(chips, ["", "owns k–n", "owns o–y", "owns z–j"]);
    assert!(formers(&all[0]).is_empty() && ring(&all[0]).title.is_empty());
}

#[test]
fn a_table_tells_of_a_message_only_once_it_is_handled() {
    let all = shipped("all-stand-for-election");
    let fates = |step: usize| -> Vec<String> {
        all[step].tiles.iter().filter_map(|it| Some(it.rows().first()?.text.to_string())).collect()
    };
    assert_eq!((fates(4).len(), fates(5).len()), (0, 1));
    assert_eq!(fates(12), ["id n4 passed", "id n1 stops", "id n2 stops", "id n3 stops"]);
    let mut traces: Vec<_> = all[12].traces.iter().map(|it| it.label.text().to_string()).collect();
    traces.sort_unstable();
    assert_eq!(
        traces,
        ["election n1", "election n2", "election n3", "election n4"],
        "acks leave no trace"
    );
}

#[test]
fn a_suspected_node_refutes_with_a_higher_incarnation() {
    let figure = &shipped("slow-node-objects")[9];
    assert_eq!(statuses(figure), ["suspects n2", "refutes", "suspects n2"]);
    assert_eq!((&*chip(&figure.tiles[1]), figure.tiles[1].colour), ("incarnation 2", 2));
    assert_eq!(figure.tiles[0].colour, 0);
}

#[test]
fn a_write_is_dirty_until_the_tail_has_it() {
    let notes = |figure: &Picture| -> Vec<String> {
        let last = figure.tiles[1..].iter().filter_map(|tile| rows(&tile.parts[0]).pop());
        last.map(|(_, note)| note).collect()
    };
    let all = shipped("chain");
    assert!(all.iter().any(|figure| notes(figure) == ["dirty", "dirty", "not here yet"]));
    assert!(all.iter().any(|figure| notes(figure) == ["clean"; 3]));
    assert_eq!(all[0].arrangement, Arrangement::Line);
    assert_eq!(statuses(&all[0]), ["configuration master", "head", "middle", "tail"]);
}

#[test]
fn keys_have_the_colours_of_their_owners() {
    let last = shipped("a-node-joins-the-ring").pop().unwrap();
    let owners = ring(&last).keys.iter().map(|key| format!("{} {}", key.text, key.colour));
    assert_eq!(Vec::from_iter(owners), ["bread 2", "soup 3", "tea 3"]);
}

#[test]
fn suspicions_tallies_and_byzantine_nodes_are_seen() {
    let has =
        |name, is_it: &dyn Fn(&Picture) -> bool| assert!(shipped(name).iter().any(is_it), "{name}");
    has("slow-node-objects", &|it| {
        let Part::Matrix(matrix) = &it.parts[0] else { return false };
        let mut cells = matrix.rows.iter().flat_map(|row| &row.cells);
        cells
            .any(|cell| cell.texts.first().is_some_and(|it| *it == "suspected") && cell.colour == 5)
    });
    has("pbft-three-phases", &|it| {
        let Some(Part::Tally(tally)) = it.tiles[1].parts.last() else { return false };
        tally.name == "commits" && (tally.voters.len(), tally.slots) == (2, 3)
    });
    has("one-liar-of-four", &|it| statuses(it).iter().any(|status| status == "Byzantine"));
}
