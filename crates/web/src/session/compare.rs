//! Support for comparing runs: the metrics of a run, and its scenario with one setting changed.

use super::{ANSWER_WORK_MAX, MetricsView, Session, SessionError};
use consensus_playground::history::{Staleness, staleness};
use consensus_playground::model::view::{Formula, Meter};
use consensus_playground::scenario::blocks::{BlockKind, Blocks};
use consensus_playground::scenario::{Scenario, Step, text};
use consensus_playground::timeline::Timeline;
use stdx::{Phrase, Say, phrase};

/// A copy of the scenario in which the header line `line` replaces the line with the same keyword.
fn with_line(scenario: &Scenario, line: &str) -> Result<Scenario, SessionError> {
    let mut words = line.split_whitespace();
    let keyword = words.next().unwrap_or_default();
    // There is one `set` line per setting, so the setting's name is part of the prefix to match.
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
    /// The formulas that the protocol's safety depends on, such as quorum overlap, with this cluster's
    /// numbers.
    pub fn formulas(&self) -> Vec<Formula> {
        self.world().formulas()
    }

    /// The protocol's cluster-wide measurements at the current step.
    pub fn meters(&self) -> Vec<Meter> {
        let _meter =
            stdx::meter::Meter::start(consensus_playground::world::bounds::ACTION_WORK_MAX);
        self.world().meters()
    }

    /// Message, operation, latency and staleness totals of the run up to the current step.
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

    /// The scenario's text with one header line replaced, such as `nodes 5`, `set write-quorum 2` or
    /// `workload queue every 100..300`. `workload none` removes the workload, and a bare `without` switches
    /// all rules on. The text does not include the user's actions.
    ///
    /// # Errors
    ///
    /// The line cannot be parsed, or the resulting scenario cannot be run.
    pub fn changed(&self, line: &str) -> Result<String, SessionError> {
        let origin = self.origin_draft();
        let mut scenario = with_line(&origin, line)?;
        // A published scenario's words may quote its settings, and tell of events that no longer happen.
        if self.has_inherited_title() && scenario.config != origin.config {
            scenario.about.clear();
            scenario.steps.retain(|step| !matches!(step, Step::Note(..)));
        }
        let named = |why: Phrase| SessionError::text(phrase!("“{0}”: {1}", line, why));
        // Moves keep the setup that they were written for, but a table of design variants adopts the change.
        if self.has_play() {
            let adapted = self.with_start_steps(scenario).map_err(|why| named(why.message))?;
            return Ok(self.text_of(adapted));
        }
        // Check only the start of a costly run. Later errors appear when the page opens the text
        // incrementally.
        Timeline::begin(scenario.clone())
            .and_then(|mut timeline| timeline.unfold(ANSWER_WORK_MAX))
            .map_err(|error| named(error.said()))?;
        if let Some(blocks) = self.table_with_line(line) {
            scenario.blocks = blocks;
        }
        Ok(text::print(&scenario))
    }

    /// If the run was opened from a cell of a table of design variants, returns its blocks with the header
    /// line also changed in the table's base scenario. `None` for other runs, or if the line does not apply.
    fn table_with_line(&self, line: &str) -> Option<Blocks> {
        let run = self.timeline.scenario();
        let start = run.start().ok().filter(|_| run.blocks.has(BlockKind::Start))?;
        // Never copy a `without` line to the table: it also lists the rules that only this cell switches off.
        let fits = (start.protocol, &start.config.definition)
            == (run.protocol, &run.config.definition)
            && !line.starts_with("without");
        Some(run.blocks.for_cell(&with_line(&start, line).ok().filter(|_| fits)?, None))
    }
}
