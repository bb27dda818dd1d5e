//! Checks that each challenge of a scenario takes an action of the user, and can be solved.

use super::{Block, Play};
use crate::course::Complaint;
use crate::scenario::blocks::Blocks;
use crate::scenario::{Scenario, TextError};
use crate::timeline::Timeline;

/// The number of actions for which a run is left alone.
const WAITING_ACTIONS: u32 = 1_000;

/// Checks the syntax of a scenario's blocks.
///
/// # Errors
/// The first mistake.
pub fn validate_blocks(scenario: &Scenario, blocks: &Blocks) -> Result<(), TextError> {
    Play::read(scenario, blocks).map(drop)
}

/// A mistake in the blocks, or else the challenges whose goal is met at the start, is met by waiting, or is
/// not reached by the solution.
pub fn verify_blocks(scenario: &Scenario, blocks: &Blocks) -> Vec<Complaint> {
    let complaint = |TextError { line, message, .. }| Complaint { line, message };
    let play = match Play::read(scenario, blocks) {
        Ok(play) => play,
        Err(mistake) => return vec![complaint(mistake)],
    };
    let verify = |challenge| {
        needs_the_user(challenge, &mut play.started(challenge)?)?;
        play.solution(challenge)
    };
    let errors = play.challenges.iter().filter_map(|challenge| verify(challenge).err());
    errors.map(complaint).collect()
}

/// Checks that the goal is neither met up to the present step, nor by playing on.
fn needs_the_user(challenge: &Block, timeline: &mut Timeline) -> Result<(), TextError> {
    let start = timeline.cursor().index;
    timeline.set_continuing(true);
    (0..WAITING_ACTIONS).all(|_| timeline.forward());
    match challenge.tracker(timeline.scenario())?.finish(timeline) {
        Ok(None) => Ok(()),
        Ok(Some(at)) if at <= start => {
            Err(challenge.error(format!("the goal is met at the start, in step {at}")))
        }
        Ok(Some(at)) => {
            Err(challenge.error(format!("the goal is met by just waiting, in step {at}")))
        }
        Err(why) => Err(challenge.error(why)),
    }
}
