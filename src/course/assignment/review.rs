//! The searches of a task, run to their end. The page runs the same ones in workers.

use super::markup::error;
use super::{Assignment, Grade, Requirement, conclusion, read};
use crate::course::Complaint;
use crate::explore::{self, Exploration};
use crate::scenario::{TextError, text};
use stdx::Phrase;
use stdx::conclusion::{Conclusion, Findings};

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
) -> Result<(Grade, Option<Phrase>), TextError> {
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

/// Grades whether a teacher's task demands anything of students: the grade is `Met` if the task fails with
/// its gaps left empty. `None` for a student's version.
pub fn grade_handout(task: &Assignment) -> Option<Grade> {
    Some(Grade::with_doubt(&handout_conclusion(task)?).0)
}

/// Whether a teacher's task fails with empty gaps, as it must. `None` for a student's text.
pub fn handout_conclusion(task: &Assignment) -> Option<Conclusion> {
    const KIND: &str = "empty-gaps";
    let conclude = |handout: &str| {
        let empty = read(handout)?;
        let advice = "it passes; add a line “#: reach” or “#: always” that it does not meet";
        let mut result = Conclusion::violated(KIND, advice);
        for requirement in &empty.requirements {
            let part = conclusion(&*search(&empty, requirement)?, requirement.is_goal);
            if part.is_violated() {
                return Ok(Findings::default()
                    .evidence(1, "The task fails with empty gaps.")
                    .conclude());
            }
            // A task must demand that something happens.
            if !part.holds() && part.reasons()[0].kind != "handlers" {
                result = part;
            }
        }
        Ok(result)
    };
    let result = conclude(task.handout.as_ref()?);
    Some(result.unwrap_or_else(|error: TextError| Conclusion::violated(KIND, error.message)))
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
            Grade::Undecided => "undecided within the limits of the search".into(),
        };
        Some(Complaint { line, message: format!("{name}: {why}").into() })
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
