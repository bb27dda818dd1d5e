//! The searches of a task, run to their end. The page runs the same ones in workers.

use super::markup::error;
use super::{Assignment, Grade, Requirement, read};
use crate::course::Complaint;
use crate::explore::{self, Exploration};
use crate::scenario::{TextError, text};

/// Decides one requirement.
///
/// # Errors
/// A goal, a property or an option that the explorer does not know.
pub fn grade(task: &Assignment, requirement: &Requirement) -> Result<Grade, TextError> {
    grade_with_doubt(task, requirement).map(|(grade, _)| grade)
}

/// As [`grade`]; if the requirement is undecided although its search was complete, also why.
///
/// # Errors
/// As [`grade`].
pub fn grade_with_doubt(
    task: &Assignment,
    requirement: &Requirement,
) -> Result<(Grade, Option<String>), TextError> {
    Ok(Grade::of(&*search(task, requirement)?, requirement.is_goal))
}

/// The finished search for a requirement.
///
/// # Errors
/// As [`grade`].
pub fn search(
    task: &Assignment,
    requirement: &Requirement,
) -> Result<Box<dyn Exploration>, TextError> {
    let mut search = explore::open(&text::parse(&task.scenario)?, &task.request(requirement))
        .or_else(|why| error(requirement.line, why))?;
    search.advance(u64::MAX);
    Ok(search)
}

/// The grade of a teacher's text for what it asks of students: it is met if empty gaps fail. `None` for a
/// student's text.
pub fn grade_handout(task: &Assignment) -> Option<Grade> {
    let graded = |handout: &str| {
        let (empty, mut found) = (
            read(handout)?,
            Grade::Failed(
                "it passes; add a line “#: reach” or “#: always” that it does not meet".to_owned(),
            ),
        );
        for requirement in &empty.requirements {
            match grade(&empty, requirement)? {
                Grade::Met => {}
                Grade::Failed(_) => return Ok(Grade::Met),
                Grade::Undecided => found = Grade::Undecided,
            }
        }
        Ok(found)
    };
    Some(
        graded(task.handout.as_ref()?)
            .unwrap_or_else(|wrong: TextError| Grade::Failed(wrong.message)),
    )
}

/// Lists the requirements that a text does not meet. A teacher's text must also fail with empty gaps.
///
/// # Errors
/// As [`grade`].
pub fn review(task: &Assignment) -> Result<Vec<Complaint>, TextError> {
    let complaint = |line, name: &str, grade| {
        let why = match grade {
            Grade::Met => return None,
            Grade::Failed(why) => why,
            Grade::Undecided => "undecided within the limits of the search".to_owned(),
        };
        Some(Complaint { line, message: format!("{name}: {why}") })
    };
    let mut complaints = Vec::new();
    for requirement in &task.requirements {
        complaints.extend(complaint(
            requirement.line,
            &requirement.name(),
            grade(task, requirement)?,
        ));
    }
    complaints.extend(grade_handout(task).and_then(|grade| complaint(1, "with empty gaps", grade)));
    Ok(complaints)
}
