//! The table of anomalies: Hermitage's schedules at each level.

use sql::{Latitude, Run};

use super::hermitage::{Schedule, TESTS, Test};
use super::view::AnomalyRow;
use super::{LEVEL_ORDER, Session, completed, node_of};
use crate::model::picture::CellState;
use crate::page::session::versions::levels::AnomalyCell;
use crate::protocol::Source;
use crate::protocols::sql::LEVEL_NAMES;

/// The scenario of a run, which opens at its end.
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
    /// One row of the table, or `None` after the last.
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

    /// Uses the schedule in which the reader also writes only if the anomaly needs that write.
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

    /// Parses through the protocol's entry. Calling `Script::read` here would link a second copy of the SQL
    /// parser, of 1.8 MB, into the figure's WebAssembly file.
    pub(super) fn run_as_written(&self, program: &str, level: usize) -> Option<Run> {
        let scenario = self.timeline.scenario();
        let mut config = scenario.config.clone();
        config.definition = Some(scenario.entry().define(Source::Text(program, 1))?.ok()?);
        config.settings[0] = level as u32;
        let start = node_of(&scenario.entry().world(config).ok()?)?.run.clone();
        Some(completed(start, &[], Latitude::Usual).ok()?.likeliest().clone())
    }
}
