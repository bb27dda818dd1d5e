//! The `disk` lines that a shipped model cannot read. The model can only report them by violating an
//! invariant at its start, but the mistake is in the input.

use crate::protocols::python::examples;
use crate::scenario::{Expectation, Scenario, Step, TextError};

/// The invariant by which the earlier model of SQL reports a statement that it does not know.
const KNOWN_SQL: &str = "known-sql";
const NO_FAILURE: &str = "no-failure";

/// True if a list of quoted statements goes on after the end of its transaction.
fn continues_after_end(disk: &str) -> bool {
    let pieces = Vec::from_iter(disk.split(['"', '\'']).map(|it| it.trim_matches([';', ' '])));
    let ends = |sql: &str| ["commit", "rollback"].iter().any(|it| sql.eq_ignore_ascii_case(it));
    pieces.windows(3).any(|it| ends(it[0]) && it[1] == "," && !ends(it[2]))
}

/// Refuses the text of a scenario with such a line, unless it expects that violation. Links are not checked,
/// since they replay as they were recorded.
///
/// # Errors
/// The model's message, at the line.
pub fn check_disks(scenario: &Scenario, text: &str) -> Result<(), TextError> {
    let config = &scenario.config;
    let example = config.source().and_then(|it| examples::name_of(it.source()));
    let is_disk = |(_, line): &(u32, &str)| line.split_whitespace().next() == Some("disk");
    let line = (1..).zip(text.lines()).find(is_disk).filter(|_| !config.disks.is_empty());
    let Some((example, (line, _))) = example.zip(line) else { return Ok(()) };
    let Ok(world) = scenario.entry().world(config.clone()) else { return Ok(()) };
    let invariants = scenario.descriptor().invariants;
    let unread = world.violations().iter().find(|it| {
        [KNOWN_SQL, NO_FAILURE].contains(&invariants[usize::from(it.invariant)].id)
            && !scenario.steps.contains(&Step::Expect(Expectation::Invariant(it.invariant, true)))
    });
    let is_sql = invariants.iter().any(|it| it.id == KNOWN_SQL);
    let drops = is_sql && config.disks.values().any(|it| continues_after_end(it));
    let unread = unread.map(|it| it.why.as_str().trim_end_matches('.'));
    let Some(why) =
        unread.or(drops.then_some("it runs nothing after a script's COMMIT or ROLLBACK"))
    else {
        return Ok(());
    };
    let message = match is_sql {
        true => format!(
            "the earlier model of SQL cannot read this line: {why}. Write the statements in a .sql file, and \
             give it to the command `sql`"
        ),
        false => format!(
            "{example} cannot start from this disk: {why}. Give its fields values of the usual types"
        ),
    };
    Err(TextError { line, column: 1, message: message.into() })
}
