//! Checks the claims of a chapter, and the challenges of a chapter or a scenario, by replaying them.

use std::fmt;

use stdx::conclusion::{Conclusion, LIMIT};
use stdx::{Phrase, Say};

use super::goal::{Stop, Tracker, switches_rule};
use super::play::{Block, Play};
use super::{Challenge, Chapter, Exercise, Item, Lesson, Question, Task, assignment};
use crate::explore::{Goal, goal_of};
use crate::model::picture::TILED_NODES_MAX;
use crate::scenario::{Scenario, TextError, expect, presets, text};
use crate::timeline::{BranchId, Timeline};
use crate::world::World;

/// The number of actions for which a scenario is played without user input, to check that waiting alone does
/// not solve a challenge.
const WAITING_ACTIONS: u32 = 1_000;

/// A diagnostic about a claim in a chapter that is false.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Complaint {
    /// The line of the false claim.
    pub line: u32,
    /// The finding, in words.
    pub message: Phrase,
}

impl fmt::Display for Complaint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

/// Returns all errors in a chapter: a step that the run does not have, a claim that does not hold, a question
/// without exactly one correct choice, or a challenge whose goal holds at its start or is not reached by its
/// solution.
pub fn verify(chapter: &Chapter) -> Vec<Complaint> {
    chapter.items.iter().flat_map(|item| verify_item(item, &|| None)).map(Complaint::from).collect()
}

/// A claim that is false or was not checked, and its line.
pub struct Finding {
    pub line: u32,
    pub conclusion: Conclusion,
}

impl Finding {
    /// Creates a finding. `is_stopped` means that the check was cut short.
    fn new(line: u32, message: Phrase, is_stopped: bool) -> Self {
        let conclusion = match is_stopped {
            true => Conclusion::inconclusive(LIMIT, message),
            false => Conclusion::violated("expectation", message),
        };
        Finding { line, conclusion }
    }
}

impl From<Finding> for Complaint {
    fn from(Finding { line, conclusion }: Finding) -> Self {
        Complaint { line, message: conclusion.summary().to_owned() }
    }
}

/// Like [`verify`], for one item. Only a challenge can be stopped.
pub fn verify_item(item: &Item, stop: Stop<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    let mut complain = |line, message: Phrase| {
        let is_stopped = matches!(item.task, Task::Challenge(_)) && stop().is_some();
        found.push(Finding::new(line, format!("{}: {message}", item.id).into(), is_stopped));
    };
    match &item.task {
        Task::Lesson(lesson) => {
            if let Err(message) = of_lesson(lesson, &mut complain) {
                complain(item.line, message);
            }
        }
        Task::Exercise(Exercise { program, program_line }) => {
            let reviewed = assignment::read(program).and_then(|task| assignment::review(&task));
            let complaints = reviewed.unwrap_or_else(|wrong| {
                vec![Complaint { line: wrong.line, message: wrong.message }]
            });
            // The chapter's parser appended the directives from `#: id` on, so they have no line in the
            // chapter.
            let own = program.lines().take_while(|line| !line.starts_with("#: id ")).count();
            for Complaint { line, message } in complaints {
                let is_own = line as usize <= own;
                complain(if is_own { program_line + line } else { item.line }, message);
            }
        }
        Task::Challenge(challenge) => {
            if let Err((line, message)) = of_challenge(challenge, stop) {
                complain(line, message);
            }
        }
    }
    found
}

fn of_lesson(lesson: &Lesson, complain: &mut dyn FnMut(u32, Phrase)) -> Result<(), Phrase> {
    let preset = presets::find(&lesson.scenario)
        .ok_or_else(|| format!("there is no scenario “{}”", lesson.scenario))?;
    let scenario = text::parse(preset.text).map_err(|error| error.said())?;
    let timeline = Timeline::open(scenario.clone()).map_err(|error| error.said())?;
    let length = timeline.own_length();
    for step in &lesson.steps {
        if step.at > length {
            complain(
                step.line,
                format!("there is no step {}: the run has {length}", step.at).into(),
            );
            continue;
        }
        let world = timeline.world_at(BranchId(0), step.at);
        for claim in &step.claims {
            if let Err(why) = holds(claim, &scenario, &world) {
                complain(step.line, format!("expect {claim}: {why}").into());
            }
        }
        if let Some(question) = &step.question
            && let Err(message) = of_question(question, &scenario, &world)
        {
            complain(question.line, message);
        }
    }
    Ok(())
}

/// Checks that exactly one choice of a question is correct in `world`.
fn of_question(question: &Question, scenario: &Scenario, world: &World) -> Result<(), Phrase> {
    let mut right = Vec::new();
    for choice in &question.choices {
        let goals: Result<Vec<Goal>, Phrase> =
            choice.when.lines().map(|line| goal_of(line, scenario)).collect();
        if goals?.iter().all(|goal| goal.is_reached(world)) {
            right.push(choice.say.en.as_str());
        }
    }
    match right[..] {
        [_] => Ok(()),
        [] => Err("no choice is right when the run has got there".into()),
        _ => Err(format!("more than one choice is right: “{}”", right.join("”, “")).into()),
    }
}

fn holds(claim: &str, scenario: &Scenario, world: &World) -> Result<(), Phrase> {
    match goal_of(claim, scenario)? {
        Goal::Expect(expectation) => expect::check(world, &expectation),
        goal if goal.is_reached(world) => Ok(()),
        _ => Err("it is not so".into()),
    }
}

fn of_challenge(challenge: &Challenge, stop: Stop<'_>) -> Result<(), (u32, Phrase)> {
    let Challenge { start, start_line, goal, solution, solution_line, .. } = challenge;
    let open = |source: &str| -> Result<Timeline, Phrase> {
        let scenario = text::parse(source).map_err(|error| error.said())?;
        let mut timeline = Timeline::open(scenario).map_err(|error| error.said())?;
        let length = timeline.own_length();
        timeline.seek(BranchId(0), length);
        Ok(timeline)
    };
    // Lines are counted in the block, which begins after its keyword.
    let in_block =
        |keyword: &u32, message| (*keyword, format!("in what follows, {message}").into());
    let begun = open(start).map_err(|message| in_block(start_line, message))?;
    let first = begun.own_length();
    validate_blocks(begun.scenario()).map_err(|error| in_block(start_line, error.said()))?;
    let tracker = |run: &Timeline| {
        Tracker::new(run.scenario(), goal, first)
            .map_err(|message| (*start_line, format!("goal: {message}").into()))
    };
    // Waiting is allowed: a challenge of the course may only ask the student to deliver messages.
    check_unmet(tracker(&begun)?, begun, 0, stop).map_err(|message| (*start_line, message))?;
    let whole = format!("{start}{solution}");
    let solved = open(&whole).map_err(|message| in_block(solution_line, message))?;
    if switches_rule(&solved, first..solved.own_length()) {
        return Err((*solution_line, "it switches a rule, which does not count".into()));
    }
    tracker(&solved)?
        .solved_at(&solved, stop)
        .map(drop)
        .map_err(|message| (*solution_line, message))
}

/// Checks the syntax of a scenario's blocks.
///
/// # Errors
/// The first mistake.
pub fn validate_blocks(scenario: &Scenario) -> Result<(), TextError> {
    Play::read(scenario).map(drop)
}

/// A mistake in the blocks, or else the challenges whose goal is met at the start, is met by waiting, is not
/// reached by the solution, or is not offered in so large a cluster.
pub fn verify_blocks(scenario: &Scenario) -> Vec<Complaint> {
    verify_challenges(scenario, &|| None).into_iter().map(Complaint::from).collect()
}

/// Like [`verify_blocks`], but distinguishes a failed challenge from one that was not checked.
pub fn verify_challenges(scenario: &Scenario, stop: Stop<'_>) -> Vec<Finding> {
    let play = match Play::read(scenario) {
        Ok(play) => play,
        Err(TextError { line, message, .. }) => return vec![Finding::new(line, message, false)],
    };
    let nodes = scenario.config.nodes;
    let too_large = (nodes > TILED_NODES_MAX).then(|| {
        let most = TILED_NODES_MAX;
        format!("not checked: goals are offered with at most {most} nodes, and here are {nodes}")
            .into()
    });
    let stop = &|| too_large.clone().or_else(stop);
    let verify = |challenge: &Block| {
        stop().map_or(Ok(()), |why| Err(challenge.error(why)))?;
        let start = play.started(challenge)?;
        check_unmet(challenge.tracker(start.scenario())?, start, WAITING_ACTIONS, stop)
            .map_err(|why| challenge.error(why))?;
        play.solution(challenge, stop)
    };
    let errors = play.challenges.iter().filter_map(|challenge| verify(challenge).err());
    errors
        .map(|TextError { line, message, .. }| Finding::new(line, message, stop().is_some()))
        .collect()
}

/// Checks that a goal is met neither up to the present step, nor by playing on for so many actions.
fn check_unmet(
    goal: Tracker,
    mut timeline: Timeline,
    actions: u32,
    stop: Stop<'_>,
) -> Result<(), Phrase> {
    let start = timeline.cursor().index;
    timeline.set_continuing(true);
    for _ in 0..actions {
        stop().map_or(Ok(()), Err)?;
        if !timeline.forward() {
            break;
        }
    }
    match goal.finish(&timeline, stop)? {
        None => Ok(()),
        Some(at) if at <= start => {
            Err(format!("the goal is met at the start, in step {at}").into())
        }
        Some(at) => Err(format!("the goal is met by just waiting, in step {at}").into()),
    }
}

#[test]
fn a_challenge_is_inconclusive_wherever_its_check_is_stopped() {
    let source = "protocol raft\nnodes 3\nchallenge down\n  title crash n1\n  goal n1 crashed\n  \
        solution\n    crash n1\n";
    let scenario = text::parse(source).unwrap();
    let calls = std::cell::Cell::new(0);
    let verify = |limit: u32| {
        calls.set(0);
        let stop = || (calls.replace(calls.get() + 1) >= limit).then(|| "late".into());
        verify_challenges(&scenario, &stop)
    };
    assert!(verify(u32::MAX).is_empty());
    let all = calls.get();
    for limit in [0, 10, all - 2, all - 1] {
        let findings = verify(limit);
        assert_eq!(findings[0].conclusion.reasons()[0].kind, LIMIT, "{limit}");
        assert!(calls.get() <= limit + 2, "{limit}");
    }
}
