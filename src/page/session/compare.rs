//! Sizes and costs of a session, and its scenario with another setting.

use super::{ANSWER_WORK_MAX, MetricsView, Session, SessionError};
use crate::history::{Staleness, staleness};
use crate::model::view::{Formula, Meter};
use crate::scenario::blocks::{BlockKind, Blocks};
use crate::scenario::{Scenario, text};
use crate::timeline::Timeline;
use stdx::phrase;

/// A scenario in which a header line replaces the line of the same kind.
fn with_line(scenario: &Scenario, line: &str) -> Result<Scenario, SessionError> {
    let mut words = line.split_whitespace();
    let keyword = words.next().unwrap_or_default();
    // A setting's line is known by its name too.
    let start = match keyword {
        "set" => format!("set {} ", words.next().unwrap_or_default()),
        keyword => format!("{keyword} "),
    };
    let old = text::print(scenario);
    let mut lines: Vec<&str> = old.lines().collect();
    let steps = lines.iter().position(|line| line.is_empty()).unwrap_or(lines.len());
    let mut place = 0;
    lines.retain(|line| {
        place += 1;
        place > steps || !format!("{line} ").starts_with(&start)
    });
    if !matches!(line.trim(), "workload none" | "without") {
        lines.insert(1, line);
    }
    text::parse(&lines.join("\n"))
        .map_err(|error| SessionError::text(phrase!("“{0}”: {1}", line, error.message)))
}

impl Session {
    /// The arithmetic that safety rests on, with the numbers of this cluster.
    pub fn formulas(&self) -> Vec<Formula> {
        self.world().formulas()
    }

    /// Measurements over the whole cluster now.
    pub fn meters(&self) -> Vec<Meter> {
        let _meter = stdx::meter::Meter::start(crate::world::bounds::ACTION_WORK_MAX);
        self.world().meters()
    }

    /// The costs and results of the run so far.
    pub fn metrics(&self) -> MetricsView {
        let world = self.world();
        let records = world.history().records();
        let answered =
            || records.iter().filter_map(|record| Some((record, record.completion.as_ref()?)));
        let Staleness { reads, stale, behind_most } = staleness(records);
        MetricsView {
            messages: world.messages_sent(),
            called: records.len() as u32,
            answered: answered().count() as u32,
            hops: answered().map(|(_, done)| u64::from(done.hops)).sum(),
            latency_ms: answered().map(|(record, done)| done.return_ms - record.call_ms).sum(),
            reads,
            stale,
            behind_most,
        }
    }

    /// The scenario's text with one line of its header changed: `nodes 5`, `set write-quorum 2`,
    /// `workload queue every 100..300`; `workload none` takes the workload out, and `without` alone
    /// switches all rules on. What the user has done since it was opened is not in it.
    ///
    /// # Errors
    /// The fault in the line, or in the scenario that it makes.
    pub fn changed(&self, line: &str) -> Result<String, SessionError> {
        let mut scenario = with_line(self.timeline.scenario(), line)?;
        // What is wrong later in a costly run shows when the text is opened, in slices.
        Timeline::begin(scenario.clone())
            .and_then(|mut timeline| timeline.unfold(ANSWER_WORK_MAX))
            .map_err(|error| SessionError::text(phrase!("“{0}”: {1}", line, error)))?;
        // Moves were written for the former setup, but a table of designs follows the change.
        if self.has_play() {
            return Ok(self.text_of(scenario));
        }
        if let Some(blocks) = self.table_with_line(line) {
            scenario.blocks = blocks;
        }
        Ok(text::print(&scenario))
    }

    /// The blocks of a cell's run, with a header line changed in the table's own scenario too.
    fn table_with_line(&self, line: &str) -> Option<Blocks> {
        let run = self.timeline.scenario();
        let start = run.start().ok().filter(|_| run.blocks.has(BlockKind::Start))?;
        // The run's `without` line has the rules of its own cell too.
        let fits = (start.protocol, &start.config.definition)
            == (run.protocol, &run.config.definition)
            && !line.starts_with("without");
        Some(run.blocks.for_cell(&with_line(&start, line).ok().filter(|_| fits)?, None))
    }
}
