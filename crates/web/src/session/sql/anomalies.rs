//! The table of SQL anomalies: runs each schedule of the Hermitage test suite at each isolation level.

use sql::{Latitude, Run};

use super::hermitage::{Schedule, TESTS, Test};
use super::view::AnomalyRow;
use super::{LEVEL_ORDER, Session, completed, node_of};
use crate::session::versions::levels::AnomalyCell;
use consensus_playground::model::picture::CellState;
use consensus_playground::protocol::Source;
use consensus_playground::protocols::sql::LEVEL_NAMES;

/// The text of a scenario that reproduces a test's run and opens at its last step.
fn scenario_text(anomaly: &str, level: usize, run: &Run, program: &str) -> String {
    let actions = run.steps().map(|step| format!("action n1 step-T{}\n", step.connection + 1));
    format!(
        "protocol sql\ntitle Hermitage {anomaly}\npace manual\nset level {}\nopen-at {}\n{}\
         program\n{program}",
        LEVEL_NAMES[level],
        run.steps().len(),
        String::from_iter(actions),
    )
}

impl Session {
    /// One row of the table of anomalies: all tests at one isolation level. `None` past the last row.
    pub(crate) fn anomaly_row(&mut self, row: usize) -> Option<AnomalyRow> {
        let level = *LEVEL_ORDER.get(row)?;
        let branch = self.sql_cache()?.branch.as_ref()?;
        Some(AnomalyRow {
            level: branch.chip(level, &branch.outcomes_at(level)),
            cells: TESTS
                .iter()
                .map(|test| self.anomaly_cell(level, test))
                .collect::<Option<_>>()?,
        })
    }

    /// Runs one anomaly test at one level. The variant in which the reader also writes is reported only if
    /// the anomaly occurs in that variant and not in the plain one.
    fn anomaly_cell(&self, level: usize, test: &Test) -> Option<AnomalyCell> {
        let attempt = |schedule: Schedule, writes| {
            let program = schedule.script();
            let run = self.run_as_written(&program, level)?;
            let state =
                if schedule.shows_anomaly(&run) { CellState::Bad } else { CellState::Settled };
            let text = scenario_text(test.anomaly, level, &run, &program);
            Some(AnomalyCell::new(test.anomaly, state, writes, text))
        };
        let plain = attempt(test.schedule, false)?;
        let Some(schedule) = test.with_write.filter(|_| plain.state != CellState::Bad) else {
            return Some(plain);
        };
        let writing = attempt(schedule, true)?;
        Some(if writing.state == CellState::Bad { writing } else { plain })
    }

    /// Runs an SQL script in its written order at an isolation level. The script is parsed through the
    /// protocol's registry entry, because calling `Script::read` here would link a second copy of the 1.8 MB
    /// SQL parser into the figure's WebAssembly file.
    pub(super) fn run_as_written(&self, program: &str, level: usize) -> Option<Run> {
        let scenario = self.timeline.scenario();
        let mut config = scenario.config.clone();
        config.definition = Some(scenario.entry().define(Source::Text(program, 1))?.ok()?);
        config.settings[0] = level as u32;
        let start = node_of(&scenario.entry().world(config).ok()?)?.run.clone();
        Some(completed(start, &[], Latitude::Usual).ok()?.likeliest().clone())
    }
}
