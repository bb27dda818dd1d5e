//! Rules that differ between nodes, as while a cluster is upgraded server by server.

use crate::common::{act, aimed, any_action, check_dead, messages, play, world};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{NodeId, RuleId, TimerId};
use consensus_playground::protocols::REGISTRY;
use consensus_playground::scenario::{Scenario, text};
use consensus_playground::timeline::BranchId;
use consensus_playground::world::World;
use proptest::collection::vec;
use proptest::prelude::*;
use web::session::{ActionRequest, Session};

#[test]
fn each_node_keeps_its_own_rules() {
    let mut sim = world("nodes 3\npace by-hand\nwithout pre-vote for n3");
    act(&mut sim, ActionKind::Fire { node: NodeId(0), timer: TimerId(0) });
    act(&mut sim, ActionKind::Fire { node: NodeId(2), timer: TimerId(0) });
    let senders = |kind: &str| -> Vec<_> {
        messages(&sim, kind).iter().map(|info| info.from.to_string()).collect()
    };
    assert_eq!(
        (senders("PreVote"), senders("RequestVote")),
        (vec!["n1".to_owned(); 2], vec!["n3".to_owned(); 2])
    );
}

/// The rules of a disk's own node say what must wait for it.
#[test]
fn a_node_waits_for_its_disk_by_its_own_rules() {
    world(
        "nodes 3\npace by-hand\nwithout pre-vote leader-stickiness\nwithout durable-term-and-vote for n2\n\
         hold-disk n2 n3\ntimeout n1 election\ndeliver n1->n2 RequestVote\ndeliver n1->n3 RequestVote\n\
         expect message n2->n1 RequestVoteReply\nexpect no message n3->n1 RequestVoteReply",
    );
}

#[test]
fn a_text_says_it_in_one_way_and_a_run_is_exported_with_it() {
    let source = "protocol raft\nnodes 5\nwithout durable-log\nwithout pre-vote check-quorum for n2 n5\n\
                  without pre-vote for n3\n\nrule pre-vote on for n2\nrule check-quorum off for n1\n";
    let scenario = text::parse(source).unwrap();
    let printed = text::print(&scenario);
    assert_eq!(text::parse(&printed).unwrap(), scenario);
    assert!(printed.contains("without pre-vote check-quorum for n2 n5\n"), "{printed}");
    let mut session = Session::from_text(source).unwrap();
    session.timeline_mut().seek(BranchId(0), 2);
    let off_at = |session: &Session, id: &str| {
        session
            .rules()
            .into_iter()
            .find(|rule| rule.id == id)
            .map(|rule| (rule.on, rule.off_at))
            .unwrap()
    };
    assert_eq!(off_at(&session, "pre-vote"), (true, vec![2, 4]));
    assert_eq!(off_at(&session, "check-quorum"), (true, vec![0, 1, 4]));
    assert_eq!(off_at(&session, "durable-log"), (false, vec![]));
    let request = |on, node| ActionRequest {
        word: "rule".to_owned(),
        rule: Some("pre-vote".to_owned()),
        on,
        node,
        ..ActionRequest::default()
    };
    assert_eq!(session.refusal(&request(false, Some(2))).unwrap().code, "nothing-to-do");
    session.act(&request(true, Some(2))).unwrap();
    session.act(&request(true, None)).unwrap();
    assert_eq!(off_at(&session, "pre-vote"), (true, vec![]));
    assert!(
        session.text().ends_with("rule pre-vote on for n3\nrule pre-vote on\n"),
        "{}",
        session.text()
    );
}

fn rule_at(node: u16, rule: u8, on: bool) -> ActionKind {
    ActionKind::SetRuleAt { node: NodeId(node), rule: RuleId(rule), on }
}

fn of_protocol(place: u8, seed: u64) -> World {
    let mut scenario = Scenario::new(place);
    scenario.config.seed = seed;
    scenario.config.clients = 2;
    REGISTRY[usize::from(place)].world(scenario.config).unwrap()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    /// Whatever way the same rules came about, it is the same state.
    #[test]
    fn a_rule_switched_at_every_node_is_switched(
        place in 0..REGISTRY.len() as u8,
        rule in 0..6u8,
        mut order in Just(vec![0u16, 1, 2]).prop_shuffle(),
        on in any::<bool>(),
    ) {
        let count = REGISTRY[usize::from(place)].descriptor().rules.len() as u8;
        prop_assume!(count > 0);
        let rule = RuleId(rule % count);
        let mut one = of_protocol(place, 1);
        let nodes = one.config().nodes;
        if on {
            act(&mut one, ActionKind::SetRule { rule, on: false });
        }
        let mut other = one.clone();
        act(&mut one, ActionKind::SetRule { rule, on });
        order.retain(|node| *node < nodes);
        for node in order.into_iter().chain(3..nodes) {
            prop_assert!(other.check(&rule_at(node, rule.0, !on)).is_err(), "it is so already");
            act(&mut other, rule_at(node, rule.0, on));
        }
        prop_assert_eq!(one.cluster_fingerprint(), other.cluster_fingerprint());
        prop_assert_eq!(one.rules(), other.rules());
        for node in (0..nodes).map(NodeId) {
            prop_assert_eq!(one.rules_of(node), other.rules_of(node));
        }
    }

    /// A message that is called dead is, whichever node has given up which rules.
    #[test]
    fn dead_messages_are_dead_under_mixed_rules(
        place in 0..REGISTRY.len() as u8,
        seed in 1..500u64,
        off in vec((0..5u16, 0..30u8), 1..4),
        kinds in vec(any_action(), 40..120),
    ) {
        let mut sim = of_protocol(place, seed);
        for (node, rule) in off {
            let kind = rule_at(node, rule, false);
            if sim.check(&kind).is_ok() {
                act(&mut sim, kind);
            }
        }
        let mut dead = 0;
        for kind in kinds {
            let kind = aimed(&sim, kind);
            // Rules stay as they are: what was dead under others may live again.
            let is_rule = matches!(kind, ActionKind::SetRule { .. } | ActionKind::SetRuleAt { .. });
            if !is_rule && sim.check(&kind).is_ok() {
                act(&mut sim, kind);
            }
            play(&mut sim, 2);
            check_dead(&sim, &mut dead)?;
        }
    }
}
