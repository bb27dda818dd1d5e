//! The figures of shipped and of odd protocols, at chosen steps.

use crate::model::figure::{Arrangement, CellState, Figure, Part, PartKind};
use crate::page::session::Session;
use crate::scenario::presets;
use crate::timeline::BranchId;

/// The figures of all steps of a scenario.
fn figures(text: &str) -> Vec<Figure> {
    let mut session = Session::from_text(text).unwrap();
    let mut all = Vec::new();
    for step in 0..200 {
        session.timeline_mut().seek(BranchId(0), step);
        if session.timeline_mut().cursor().index == step {
            all.push(session.figure());
        }
    }
    all
}

fn shipped(name: &str) -> Vec<Figure> {
    figures(presets::find(&format!("written/{name}")).unwrap().text)
}

fn own(source: &str) -> Figure {
    figures(&format!("protocol written\nnodes 3\npace by-hand\n\nprogram\n{source}")).remove(0)
}

fn texts(part: &Part) -> Vec<&str> {
    part.cells.iter().map(|cell| &*cell.text).collect()
}

#[test]
fn fields_are_named_and_plain_without_asking() {
    let figure = own(
        "disk(log = [(1, 'x', (0, 1, 1, 0))], term = 1, leader = 1, votes = {0, 2}, best = None)\n",
    );
    let [table, log] = &figure.tiles[0].parts[..] else { panic!("{figure:?}") };
    assert_eq!(texts(table), ["leader = n2", "best = –", "votes = n1, n3"]);
    assert_eq!((texts(log), log.cells[0].colour), (vec!["x"], 1));
}

#[test]
fn wrong_values_and_endless_functions_show_less() {
    let figure = own("disk(log = 7, big = range(1000), loop = [])\n\
         show(table = ['loop', 'big', 'slow'], tally = 'big', mark = 'loop', group = 'log', matrix = 'log')\n\
         def on_start():\n    my.loop.append(my.loop)\n\
         def slow():\n    return [a for a in range(100000) for b in range(100000)]\n");
    assert_eq!(texts(&figure.tiles[0].parts[0]), ["loop = …", "big: 1000 in all"]);
    assert_eq!(figure.tiles[0].parts[1].cells.len(), 3);
}

#[test]
fn an_unclean_election_shows_the_truncated_record_and_the_former_watermark() {
    let last = shipped("unclean-election").pop().unwrap();
    let names: Vec<&str> = last.parts.iter().map(|part| &*part.name).collect();
    assert_eq!(names, ["ISR", "high watermark 0", "was 1"]);
    assert_eq!(last.parts[2].state, CellState::Bad);
    assert!(last.tiles[0].parts.is_empty(), "the controller has no log");
    let lost = &last.tiles[1].parts[0].cells[0];
    assert_eq!((&*lost.text, lost.state), ("payment", CellState::Gone));
}

#[test]
fn a_write_is_dirty_until_the_tail_has_it() {
    let notes = |figure: &Figure| -> Vec<String> {
        let last = figure.tiles[1..].iter().filter_map(|tile| tile.parts[0].cells.last());
        last.map(|cell| cell.note.clone()).collect()
    };
    let all = shipped("chain");
    assert!(all.iter().any(|figure| notes(figure) == ["dirty", "dirty", "not here"]));
    assert!(all.iter().any(|figure| notes(figure) == ["clean"; 3]));
    let roles: Vec<_> = all[0].tiles.iter().map(|tile| tile.status.as_deref().unwrap()).collect();
    assert_eq!(
        (all[0].arrangement, roles),
        (Arrangement::Line, vec!["master", "head", "middle", "tail"])
    );
}

#[test]
fn keys_have_the_colours_of_their_owners() {
    let last = shipped("a-node-joins-the-ring").pop().unwrap();
    let keys = last.parts.iter().find(|part| part.kind == PartKind::Keys).unwrap();
    let owners: Vec<_> = keys.cells.iter().map(|key| (&*key.text, key.colour)).collect();
    assert_eq!(owners, [("bread", 2), ("soup", 3), ("tea", 3)]);
}

#[test]
fn suspicions_tombstones_tallies_and_byzantine_nodes_are_seen() {
    let has =
        |name, is_it: &dyn Fn(&Figure) -> bool| assert!(shipped(name).iter().any(is_it), "{name}");
    has("slow-node-objects", &|it| {
        it.parts[0].cells.iter().any(|cell| cell.text == "suspected" && cell.colour == 1)
    });
    has("typing-together", &|it| {
        let is_tombstone = |cell: &&super::Cell| cell.state == CellState::Gone && cell.text == "b";
        it.tiles[0].parts[0].cells.iter().any(|cell| is_tombstone(&cell))
    });
    has("pbft-three-phases", &|it| {
        let tally = it.tiles[1].parts.last().unwrap();
        (&*tally.name, tally.cells.len(), tally.size) == ("commits", 2, 3)
    });
    has("one-liar-of-four", &|it| {
        it.tiles.iter().any(|it| it.status.as_deref() == Some("Byzantine"))
    });
}
