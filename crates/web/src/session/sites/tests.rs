//! Tests of the view of sites (data centres), and of editing a run's sites.

use super::SiteState::*;
use super::*;

const TWO: &str = "protocol raft\nsite a n1 n2 n3 A\nsite b n4 n5 B\nrtt a b 72\n";
const THREE: &str = "protocol raft\nsite a n1 n2 A\nsite b n3 n4 B\nsite c n5\n\
                     rtt a b 20\nrtt a c 60\nrtt b c 30\n";

fn ended(header: &str, steps: &str) -> Session {
    let mut session = Session::from_text(&format!("{header}{steps}\n")).unwrap();
    let end = session.branch_end();
    session.timeline.seek(end.branch, end.index);
    session
}

/// Applies an edit, checks that the result opens, and returns its text.
fn edited(header: &str, steps: &str, edit: &str) -> String {
    let (field, value) = edit.split_once(' ').unwrap_or((edit, ""));
    let text = ended(header, steps).with_setup(field, value).unwrap();
    ended(&text, "");
    text
}

#[test]
fn a_new_site_drops_the_title_and_description_but_keeps_the_notes() {
    let header = format!("{TWO}title Two sites\ntitle.zh 两个机房\nabout Two sites, as 3 + 2.\n");
    let text = edited(&header, "note Watch n1.\nfail a", "site.add");
    assert!(!text.contains("Two sites") && !text.contains("两个"), "{text}");
    assert!(text.contains("site north") && text.contains("Watch n1."), "{text}");
}

#[test]
fn a_site_has_the_state_that_its_faults_give_it() {
    for (header, steps, expected, other_cuts) in [
        (TWO, "", &[Up, Up][..], 0),
        (TWO, "fail a\nrun 900", &[Failed, NoLeader], 0),
        (TWO, "fail a\nrecover a", &[Up, Up], 0),
        (TWO, "crash n4\ncrash n5", &[Up, Down], 0),
        (TWO, "partition b", &[Up, CutOff], 0),
        (TWO, "cut A->n1", &[Up, Up], 1),
        (THREE, "partition a", &[CutOff, Up, Up], 0),
        (THREE, "partition n1", &[Up, Up, Up], 12),
    ] {
        let view = ended(header, steps).sites_view();
        let states: Vec<SiteState> = view.sites.iter().map(|site| site.state).collect();
        assert_eq!((&states[..], view.other_cuts.len()), (expected, other_cuts), "{steps}");
    }
}

#[test]
fn the_quorum_line_counts_connected_nodes_and_is_absent_where_not_all_vote() {
    let line = |header: &str, steps| {
        ended(header, steps).sites_view().quorum.map(|it| (it.nodes, it.is_split, it.needed))
    };
    assert_eq!(line(TWO, "fail a"), Some((vec![3, 4], false, 3)));
    assert_eq!(line(THREE, "partition b"), Some((vec![0, 1, 4], true, 3)));
    assert_eq!(line(TWO, "set members 4"), None);
    assert_eq!(line(TWO, "timeout n1 election\nrun 200\ncommand n1 remove-server n5"), None);
    for protocol in ["quorum", "gossip", "primary_backup"] {
        assert_eq!(line(&TWO.replace("raft", protocol), ""), None, "{protocol}");
    }
}

#[test]
fn a_latency_belongs_to_the_latest_operation() {
    let steps = "timeout n1 election\nrun 100\ninvoke A put x 1\ninvoke B put x 2\nrun 9";
    assert_eq!(ended(TWO, steps).sites_view().latencies_ms, [Some(4), None]);
}

#[test]
fn only_the_last_action_of_a_failure_holds_up_playback() {
    let session = ended(TWO, "timeout n1 election\nfail a");
    let end = session.branch_end().index;
    assert_eq!(session.last_significant(1, end - 1), None);
    assert_eq!(session.last_significant(1, end), Some(end));
}

#[test]
fn steps_keep_their_meaning_or_are_left_out() {
    for (steps, edit, ending) in [
        ("partition a\nfail c", "site.move n1 1", "\n\npartition a\nfail c\n"),
        ("fail a\npartition a\nfail c", "site.remove 0", "rtt b c 30\n\nfail c\n"),
        ("fail a\ninvoke B get x\nrun 5", "site.move B 0", "\n\nfail a\nrun 5\n"),
        ("crash n1\ncrash n3\nfail c", "site.removeMember n1", "\n\ncrash n2\nfail c\n"),
        ("invoke A get x\ninvoke B get y", "site.removeMember A", "\n\ninvoke A get y\n"),
        ("crash n5\ncrash n1", "nodes 3", "\n\ncrash n1\n"),
        ("fail b", "site.rename 1  New York ", "\n\nfail New-York\n"),
    ] {
        let text = edited(THREE, steps, edit);
        assert!(text.ends_with(ending), "{edit}: {text}");
    }
}

#[test]
fn an_edit_rewrites_the_header() {
    for (header, edit, lines) in [
        ("protocol raft\nclients 2\n", "site.split", "site east n1 n2 n3 A\nsite west n4 n5 B\n"),
        (TWO, "site.add", "rtt b north 72\n"),
        (TWO, "site.rtt 1 0 9", "rtt a b 9\n"),
        (TWO, "site.addNode 0", "site a n1 n2 n3 n6 A\n"),
        (TWO, "site.addClient 1", "site b n4 n5 B C\n"),
        (THREE, "nodes 6", "site c n5 n6\n"),
        (THREE, "site.remove 2", "site b n3 n4 n5 B\n"),
    ] {
        let text = edited(header, "", edit);
        assert!(text.contains(lines) && !text.contains("network"), "{edit}: {text}");
    }
    let single = "protocol raft\nsite a n1 n2 n3\n";
    assert_eq!(edited(single, "", "site.remove 0"), "protocol raft\nnodes 3\n");
}

#[test]
fn a_lossy_link_stays_between_its_sites() {
    let moved = edited(TWO, "link a->b loss 10%", "site.move n3 1");
    let session = ended(&edited(&moved, "", "site.rtt 0 1 20"), "");
    let link = |from, to| {
        let link = session.world().link(NodeId(from).into(), NodeId(to).into());
        (link.loss_permille, link.delay_max_ms)
    };
    assert_eq!([link(0, 2), link(2, 3)], [(100, 10), (0, 1)]);
}

#[test]
fn narration_stays_only_while_it_holds() {
    let steps = "title Story\n\nfail b\nnote B is gone.\nexpect leader none";
    for (edit, stays) in
        [("site.move n1 1", false), ("site.rename 1 c", false), ("site.rename 0 c", true)]
    {
        let text = edited(TWO, steps, edit);
        assert_eq!(
            ["title", "note", "expect"].map(|word| text.contains(word)),
            [stays; 3],
            "{text}"
        );
    }
}

#[test]
fn a_wrong_edit_says_what_was_expected() {
    for (field, value, part) in [
        ("site.rename", "0 b", "already a site"),
        ("site.rename", "0 n2", "names a node"),
        ("site.rename", "0 ", "the name of a site"),
        ("site.rtt", "0 1 far", "a round trip"),
        ("site.move", "n9 0", "a node"),
        ("site.move", "n1 2", "a site"),
        ("nodes", "0", "Raft takes"),
    ] {
        let error = ended(TWO, "").with_setup(field, value).unwrap_err();
        assert!(error.message.as_str().contains(part), "{field} {value}: {error}");
    }
}
