//! Aids for learners: hints lead to the goal, questions come true, reasons match what can be
//! worked out by hand.

use consensus_playground::course::{self, Challenge, QuizKind, Task, shipped};
use consensus_playground::explore;
use consensus_playground::scenario::text;
use consensus_playground::timeline::{BranchId, Timeline};

fn at_end(source: &str) -> Timeline {
    let mut timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    timeline.seek(BranchId(0), timeline.own_length());
    timeline
}

fn holds(timeline: &Timeline, goal: &str) -> bool {
    course::reached(timeline, goal, timeline.cursor().index).unwrap().is_some()
}

#[test]
fn following_the_hints_solves_every_challenge() {
    let chapters = shipped::chapters().into_iter().map(|(_, text)| course::parse(text).unwrap());
    for item in chapters.flat_map(|chapter| chapter.items) {
        let Task::Challenge(Challenge { start, solution, goal, .. }) = item.task else { continue };
        let request = course::hint_request(&start, &solution, &goal).unwrap();
        let longest = at_end(&format!("{start}{solution}")).own_length();
        let mut run = start;
        while !holds(&at_end(&run), &goal) {
            assert!(at_end(&run).own_length() < longest, "longer than the solution:\n{run}");
            let mut search = explore::open(&text::parse(&run).unwrap(), &request).unwrap();
            search.advance(u64::MAX);
            let found = search.run().unwrap().unwrap_or_else(|| panic!("no hint after\n{run}"));
            run += explore::counterexample_of(search.scenario(), &found).unwrap().lines[0].as_str();
            run.push('\n');
        }
    }
}

#[test]
fn the_right_choice_of_a_question_comes_true() {
    let mut kinds = Vec::new();
    for protocol in ["raft", "multi_paxos", "gossip", "quorum"] {
        let source = format!("protocol {protocol}\nclients 2\nworkload register every 50..90\n");
        let mut timeline = at_end(&source);
        for _ in 0..8 {
            let quiz = course::quiz(&timeline).unwrap();
            assert!((timeline.cursor().index..quiz.at).contains(&quiz.from), "{quiz:?}");
            while timeline.cursor().index < quiz.at {
                assert!(timeline.forward());
            }
            for (place, choice) in quiz.choices.iter().enumerate() {
                let claim = match &quiz.read {
                    Some((client, _)) => format!("reply {client} {choice}"),
                    None => format!("leader {choice}"),
                };
                assert_eq!(holds(&timeline, &claim), place == quiz.right, "{protocol}: {quiz:?}");
            }
            kinds.push(quiz.kind);
        }
    }
    assert!(kinds.contains(&QuizKind::Leader) && kinds.contains(&QuizKind::Read));
    assert_eq!(course::quiz(&at_end("protocol raft\npace by-hand\n")), None);
    let quiz = course::quiz(&at_end("protocol gossip\ninvoke A put x 1 to n2\n")).unwrap();
    assert_eq!((quiz.kind, quiz.right), (QuizKind::Change, 1));
}

#[test]
fn each_step_names_the_step_that_needs_it() {
    let source = "protocol written election\nnodes 3\npace by-hand\nwithout one-vote-a-term\n\
                  timeout n1 election\ntimeout n2 election\ndeliver n1->n3 RequestVote\n\
                  deliver n2->n3 RequestVote\ndeliver n3->n1 Vote\ndeliver n3->n2 Vote\n";
    let reasons = course::reasons(&text::parse(source).unwrap(), 0, 6);
    let needs: Vec<_> = reasons.iter().map(|it| Some((it.needed_by?, it.enables))).collect();
    let expected =
        [Some((3, true)), Some((4, true)), Some((4, false)), Some((6, true)), None, None];
    assert_eq!(needs, expected);
    assert_eq!(reasons[3].missed, ["one-vote-a-term"]);
    assert_eq!(reasons[3].sent, ["Vote"]);
    assert_eq!(
        (reasons[4].node.as_deref(), reasons[4].changes[0].value.as_str()),
        (Some("n1"), "leader")
    );
}
