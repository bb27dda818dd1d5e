//! The shipped goals are fair: other paths than the stored solution tick them too.

use super::*;
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::scenario::presets;
use crate::world::World;
use stdx::stable_hash::hash_of;

/// The number of faults that are mixed into each solution, one at a time.
const FAULTS: u64 = 12;

/// No crash is unrelated to these goals: they count nodes, or are about the data on every disk.
const ABOUT_ALL_NODES: [(&str, &str); 5] = [
    ("gossip/play", "delete"),
    ("written/generals-play", "attack"),
    ("written/or-set-play", "remove"),
    ("written/reliable-broadcast-play", "deliver"),
    ("written/vr-play", "amnesia"),
];

/// A stored solution, and the state in which it meets its goal.
struct Solved<'a> {
    play: &'a Play,
    challenge: &'a Block,
    start: u64,
    goal: World,
    /// The nodes that the goal is about.
    witnesses: String,
}

impl<'a> Solved<'a> {
    fn new(play: &'a Play, challenge: &'a Block) -> Self {
        let run = Self::follow(play, challenge, &mut |_| {});
        let mut tracker = challenge.tracker(run.scenario()).unwrap();
        while !tracker.advance(&run, u64::MAX).unwrap() {}
        let goal = run.world_at(BranchId(0), tracker.reached_at(&run).unwrap());
        Solved { play, challenge, start: run.own_length(), goal, witnesses: tracker.witnesses() }
    }

    /// Carries out the steps that are possible, and calls `interfere` between all of them.
    fn follow(
        play: &Play,
        challenge: &Block,
        interfere: &mut dyn FnMut(&mut Timeline),
    ) -> Timeline {
        let mut run = play.started(challenge).unwrap();
        for step in challenge.steps.iter().map(|(_, step)| &**step).chain(["run 100"]) {
            interfere(&mut run);
            let Some(ms) = step.strip_prefix("run ").and_then(|ms| ms.parse::<u64>().ok()) else {
                let _ = play.carry_out(&mut run, step);
                continue;
            };
            let until_ms = run.world().now_ms() + ms;
            while run.next().is_some_and(|next| next.at_ms <= until_ms) && run.forward() {
                interfere(&mut run);
            }
            let _ = run.act(&ActionKind::Wait.at(until_ms));
        }
        run
    }

    /// A fault is unrelated if the run still has the step that met the goal, apart from its victim.
    fn is_like_goal(&self, world: &World, victim: Option<NodeId>) -> bool {
        let summary = |world: &World| {
            let nodes = (0..world.config().nodes).map(NodeId).filter(|node| Some(*node) != victim);
            let answers =
                world.history().records().iter().map(|it| Some(it.completion.clone()?.outcome));
            let (last, violations) = (world.last(), world.violations().len());
            let states = Vec::from_iter(nodes.map(|node| world.fields_hash(node)));
            (states, Vec::from_iter(answers), last.touched, last.applied, last.missed, violations)
        };
        summary(world) == summary(&self.goal)
    }

    /// For an unrelated fault, its description and whether the goal is ticked.
    fn with_fault(&self, seed: u64, may_crash: bool) -> Option<(String, bool)> {
        let pick = |purpose: u64, count: u64| hash_of(&(seed, purpose)) % count.max(1);
        let at = self.start + pick(0, self.goal.step() - self.start);
        let is_bystander = |node: &NodeId| {
            !self.witnesses.contains(&node.to_string())
                && self.goal.last().touched != Some(*node)
                && !crate::explore::leads(&self.goal, *node)
        };
        let victim = Some(NodeId(seed as u16))
            .filter(|it| may_crash && it.0 < self.goal.config().nodes)
            .filter(is_bystander);
        let mut fault = None;
        let run = Self::follow(self.play, self.challenge, &mut |run| {
            let mut messages = Vec::new();
            run.world().for_each_message(&mut |message| messages.push(message.id));
            let action = match (victim, messages.get(pick(1, messages.len() as u64) as usize)) {
                _ if fault.is_some() || run.cursor().index < at => return,
                (Some(node), _) => ActionKind::Crash(node),
                (_, Some(message)) if seed.is_multiple_of(2) => ActionKind::Drop(*message),
                (_, Some(message)) => ActionKind::Delay { message: *message, by_ms: 30 },
                _ => return,
            };
            let text = format!("{} at step {}", run.world().describe(&action), run.cursor().index);
            fault = run.act_now(action).ok().map(|()| text);
        });
        let next = |world: &World| {
            (world.step() < run.cursor().index)
                .then(|| run.world_from(world, BranchId(0), world.step() + 1))
        };
        let mut worlds = std::iter::successors(Some(run.world_at(BranchId(0), at)), next).skip(1);
        let fault = fault.filter(|_| worlds.any(|world| self.is_like_goal(&world, victim)))?;
        let reached =
            self.challenge.tracker(run.scenario()).unwrap().finish(&run, &|| None).unwrap();
        Some((fault, reached.is_some()))
    }
}

/// The unrelated faults after which a goal stays open, and the number of all unrelated faults.
fn missed_ticks(name: &str, source: &str) -> (Vec<String>, usize) {
    let play = Play::read(&text::parse(source).unwrap()).unwrap();
    let (mut missed, mut unrelated) = (Vec::new(), 0);
    for challenge in &play.challenges {
        let solved = Solved::new(&play, challenge);
        let may_crash = !ABOUT_ALL_NODES.contains(&(name, &challenge.id));
        for (fault, is_ticked) in (0..FAULTS).filter_map(|seed| solved.with_fault(seed, may_crash))
        {
            unrelated += 1;
            missed.extend((!is_ticked).then(|| format!("{name}, {}: {fault}", challenge.id)));
        }
    }
    (missed, unrelated)
}

#[test]
#[ignore = "large"]
fn unrelated_faults_leave_every_shipped_goal_reachable() {
    let (mut missed, mut unrelated) = (Vec::new(), 0);
    for preset in presets::all().iter().filter(|it| it.id.ends_with("play")) {
        let (own, count) = missed_ticks(preset.id, preset.text);
        missed.extend(own);
        unrelated += count;
    }
    assert!(unrelated > 700, "{unrelated} unrelated faults");
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn a_goal_that_a_crashed_node_keeps_open_is_found() {
    let source = presets::find("written/generals-play").unwrap().text;
    assert_eq!(missed_ticks("written/generals-play", source).0, [""; 0]);
    assert!(!missed_ticks("not about all nodes", source).0.is_empty());
}

#[test]
fn a_goal_about_all_lieutenants_waits_for_a_crashed_one() {
    let source = presets::find("written/generals-play").unwrap().text;
    let play = Play::read(&text::parse(source).unwrap()).unwrap();
    let attack = &play.challenges[0];
    let run =
        Solved::follow(&play, attack, &mut |run| drop(run.act_now(ActionKind::Crash(NodeId(1)))));
    let reached = |goal: Tracker| goal.finish(&run, &|| None).unwrap().is_some();
    assert!(reached(Tracker::new(run.scenario(), "n3 plan attack\nn4 plan attack", 0).unwrap()));
    assert!(!reached(attack.tracker(run.scenario()).unwrap()));
}
