//! Reads a scenario's blocks.

use super::moves::{EACH, with_turn};
use super::{Assignment, Block, Play, Words};
use crate::course::condition::validate;
use crate::course::goal::THEN;
use crate::course::parse::{split_language, words};
use crate::scenario::blocks::BlockKind;
use crate::scenario::expect::require_checker;
use crate::scenario::line_reader::{Line, Parsed};
use crate::scenario::{Scenario, Step, text};
use stdx::phrase;

/// The most moves of different names: more buttons do not fit on a phone.
const MOVES_MAX: usize = 3;
const CHALLENGES_MAX: usize = 9;
/// The maximum total number of lines in a scenario's blocks, not counting `start`.
const LINES_MAX: usize = 500;

impl Play {
    /// Reads the blocks of a scenario.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn read(scenario: &Scenario) -> Parsed<Self> {
        let (start, groups) = (scenario.start()?, scenario.blocks.of_kind(BlockKind::Play));
        if let Some(line) = groups.iter().flat_map(|(_, body)| body).nth(LINES_MAX) {
            return line
                .error(phrase!("the blocks of a scenario have at most {0} lines", LINES_MAX));
        }
        let (moves, challenges, setbacks, jobs) = Default::default();
        let mut play =
            Play { scenario: scenario.clone(), start, moves, challenges, setbacks, jobs };
        for (heading, body) in groups {
            play.add(heading, body)?;
        }
        Ok(play)
    }

    fn add(&mut self, mut heading: Line<'_>, body: Vec<Line<'_>>) -> Parsed<()> {
        let kind = heading.word("a keyword")?;
        let id = heading.word("a name")?.to_owned();
        heading.end()?;
        let mut block = Block { id, line: heading.number_of_line(), ..Block::default() };
        let mut takes_steps = is_tried(kind);
        for mut line in body {
            let keyword = line.word("a keyword")?;
            let (plain, is_chinese) = split_language(keyword);
            if let Some(slot) = block.words_for(kind, plain) {
                words(&mut line, slot, is_chinese)?;
                continue;
            }
            match (kind, keyword) {
                ("challenge", "solution") => takes_steps = line.end().map(|()| true)?,
                ("challenge", "goal") | ("move" | "setback" | "job", "if") => {
                    block.conditions.push(self.condition(&mut line, kind)?);
                }
                ("job", "goal") => block.goal.push(self.condition(&mut line, "goal")?),
                ("challenge", THEN) if !block.conditions.is_empty() => {
                    block.conditions.push(format!("{THEN} {}", self.condition(&mut line, kind)?));
                }
                (_, keyword) if takes_steps => {
                    block.steps.push((line.number_of_line(), self.step(&mut line, keyword, kind)?));
                }
                ("challenge", _) => return line.unexpected("title, hint, goal, then, solution"),
                _ => return line.unexpected("say, if"),
            }
        }
        [&mut block.title, &mut block.hint, &mut block.note]
            .into_iter()
            .for_each(Words::fill_missing_language);
        let is_job = kind == "job";
        let required = [
            (block.title.en.is_empty() && !is_job, if kind == "setback" { "say" } else { "title" }),
            (is_job && block.title.en.is_empty() && block.note.en.is_empty(), "works"),
            (!block.goal.is_empty() && block.note.en.is_empty(), "fails"),
            (is_job && block.goal.is_empty() && block.needs_goal(), "goal"),
            (block.conditions.is_empty() && kind == "setback", "if"),
            (block.conditions.is_empty() && kind == "challenge", "goal"),
            (block.steps.is_empty() && kind == "challenge", "solution"),
        ];
        if let Some((_, keyword)) = required.into_iter().find(|(is_missing, _)| *is_missing) {
            return heading.error(phrase!("expected an indented `{0}` below this line", keyword));
        }
        match kind {
            "move" => self.moves.push(block),
            "setback" => self.setbacks.push(block),
            "job" => self.jobs.push(block),
            _ if self.challenges.iter().any(|other| other.id == block.id) => {
                return heading.error("another challenge has this name");
            }
            _ => self.challenges.push(block),
        }
        if self.move_ids().len() > MOVES_MAX || self.challenges.len() > CHALLENGES_MAX {
            let limits = phrase!(
                "a scenario has at most {0} moves and {1} challenges",
                MOVES_MAX,
                CHALLENGES_MAX
            );
            return heading.error(limits);
        }
        Ok(())
    }

    fn condition(&self, line: &mut Line<'_>, kind: &str) -> Parsed<String> {
        let (place, condition) = (line.place_here(), line.rest().join(" "));
        let sample = if is_tried(kind) { with_turn(&condition, 0) } else { condition.clone() };
        match validate(&sample, &self.start) {
            Ok(()) => Ok(condition),
            Err(message) => Err(crate::scenario::TextError { message, ..place }),
        }
    }

    fn step(&self, line: &mut Line<'_>, keyword: &str, kind: &str) -> Parsed<String> {
        let (is_move, step) = (is_tried(kind), line.text().trim().to_owned());
        if !is_move && keyword == "move" {
            let (id, known) = (line.word("a name")?, self.move_ids());
            line.end()?;
            return if known.contains(&id) {
                Ok(format!("move {id}"))
            } else {
                line.no_such("move", &known)
            };
        }
        let sample = if is_move {
            Assignment::sample(&step).fill(&with_turn(step.strip_prefix(EACH).unwrap_or(&step), 0))
        } else {
            step.clone()
        };
        let steps =
            text::parse_steps(&self.start, &sample).or_else(|error| line.error(error.message))?;
        require_checker(&steps).or_else(|missing| line.error(missing))?;
        for parsed in steps {
            match parsed {
                Step::Act(_) | Step::Message(..) => {}
                Step::Expect(_) if is_move => {}
                _ if is_move => {
                    return line.unexpected("a step that takes no time, such as `crash n1`");
                }
                Step::Note(..) | Step::Expect(_) => return line.unexpected("a step that acts"),
                _ => {}
            }
        }
        Ok(step)
    }
}

/// True for the blocks whose steps take no time, and are tried on a copy of the world.
fn is_tried(kind: &str) -> bool {
    matches!(kind, "move" | "job")
}

impl Block {
    /// True if the block must have a goal: a job with steps, or with both a success text and a failure text.
    fn needs_goal(&self) -> bool {
        !self.steps.is_empty() || !(self.title.en.is_empty() || self.note.en.is_empty())
    }

    /// The text that a keyword sets in a block of this kind.
    fn words_for(&mut self, kind: &str, keyword: &str) -> Option<&mut Words> {
        match (kind, keyword) {
            ("move" | "challenge", "title") | ("setback", "say") | ("job", "works") => {
                Some(&mut self.title)
            }
            ("move", "note") | ("job", "fails") => Some(&mut self.note),
            ("challenge", "hint") => Some(&mut self.hint),
            _ => None,
        }
    }
}
