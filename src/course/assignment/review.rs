//! The searches of a task, run to their end. The page runs the same ones in workers.

use super::markup::error;
use super::{Assignment, Grade, Requirement, read};
use crate::course::Complaint;
use crate::explore;
use crate::scenario::{TextError, text};

/// Decides one requirement.
///
/// # Errors
/// A goal, a property or an option that the explorer does not know.
pub fn grade(task: &Assignment, requirement: &Requirement) -> Result<Grade, TextError> {
    let mut search = explore::open(&text::parse(&task.scenario)?, &task.request(requirement))
        .or_else(|why| error(requirement.line, why))?;
    search.advance(u64::MAX);
    Ok(Grade::of(search.view(), requirement.is_goal))
}

/// Lists the requirements that a text does not meet. A teacher's text must also fail with empty gaps.
///
/// # Errors
/// As [`grade`].
pub fn review(task: &Assignment) -> Result<Vec<Complaint>, TextError> {
    let mut complaints = Vec::new();
    for requirement in &task.requirements {
        let why = match grade(task, requirement)? {
            Grade::Met => continue,
            Grade::Failed(why) => why,
            Grade::Undecided => "undecided within the limits of the search".to_owned(),
        };
        let keyword = if requirement.is_goal { "reach" } else { "always" };
        let message = format!("{keyword} {}: {why}", requirement.subject);
        complaints.push(Complaint { line: requirement.line, message });
    }
    let flaw = task.handout.as_ref().and_then(|handout| {
        match read(handout).and_then(|empty| review(&empty)) {
            Ok(unmet) if unmet.is_empty() => Some("it passes; add a line “#: reach”".to_owned()),
            Ok(_) => None,
            Err(wrong) => Some(wrong.message),
        }
    });
    let complaint = |flaw| Complaint { line: 1, message: format!("with empty gaps: {flaw}") };
    complaints.extend(flaw.map(complaint));
    Ok(complaints)
}
