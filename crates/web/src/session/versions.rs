//! The figure of transactions on a multi-version store, and the same interleaving at each isolation level.

mod anomalies;
#[cfg(test)]
mod every_schedule;
pub(crate) mod levels;
#[cfg(test)]
mod sql_tests;
#[cfg(test)]
mod tests;
mod verdict;

use serde::Serialize;
use stdx::{Phrase, Say};

use super::Session;
use consensus_playground::model::picture::{Cell, CellState};
use consensus_playground::model::schedule::{Schedule, ScheduleStep, StepKind};
use verdict::ScheduleVerdict;

/// The number of isolation levels that the figure shows at a time.
const LEVELS_SHOWN: usize = 6;

/// A schedule of transactions, ready to be drawn. Each column is one step, or one whole SQL statement.
/// Columns are numbered from 1.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct VersionsView {
    titles: Vec<Phrase>,
    keys: Vec<Phrase>,
    steps: Vec<DrawnStep>,
    /// The number of columns at the end of the branch, so that the layout stays fixed during playback.
    columns: usize,
    /// The newest version of each row over time. A version in the state `open` or `gone` is uncommitted.
    versions: Vec<Stretch>,
    locks: Vec<Stretch>,
    gauge: Vec<Cell>,
    verdict: ScheduleVerdict,
    /// One cell per isolation level shown: its name, and as the note the verdict on this interleaving there.
    levels: Vec<Cell>,
    level: u32,
    /// True if the verdict has an Adya class, such as G1a, that differs from its name. Only the page reads
    /// this.
    #[cfg_attr(test, ts(skip))]
    classified: bool,
    /// The SQL statements; `None` if the schedule has none. Only the page reads this and the following
    /// fields.
    #[cfg_attr(test, ts(skip))]
    statements: Option<Vec<DrawnStatement>>,
    /// The name of the group, such as a database, to which each entry of `levels` belongs.
    #[cfg_attr(test, ts(skip))]
    families: Vec<Phrase>,
    /// The value of the isolation-level setting that selects the first entry of `levels`.
    #[cfg_attr(test, ts(skip))]
    #[serde(rename = "firstLevel")]
    first_level: usize,
    /// True if the full table of isolation levels has more levels than the figure, or has anomaly tests.
    #[cfg_attr(test, ts(skip))]
    #[serde(rename = "hasTable")]
    has_table: bool,
}

#[derive(Clone, Debug, Serialize)]
struct DrawnStatement {
    transaction: u8,
    text: String,
    /// The statement's result, or the value of its last step if that is a wait, commit, abort or skip.
    result: Phrase,
    /// The kind of the last step of a statement without a result, such as a wait or an abort.
    ending: Option<StepKind>,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct DrawnStep {
    transaction: u8,
    kind: StepKind,
    key: Option<usize>,
    text: Phrase,
    /// The transaction that wrote the version which this step reads or writes.
    writer: u8,
    /// True if this step reads a version that is older than the row's newest.
    old: bool,
    /// The 1-based column in which the step is drawn. Only the page reads this field and the next.
    #[cfg_attr(test, ts(skip))]
    column: usize,
    /// True for a read of a row that fails the statement's predicate.
    #[cfg_attr(test, ts(skip))]
    missed: bool,
}

/// The lifetime of one version of a row, or of one lock, as a range of columns. `to` is `None` while it
/// lasts.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Stretch {
    transaction: u8,
    key: usize,
    text: Phrase,
    from: usize,
    to: Option<usize>,
    state: CellState,
    /// True for a write lock. Only the page reads this field.
    #[cfg_attr(test, ts(skip))]
    exclusive: bool,
}

impl VersionsView {
    fn of(schedule: &Schedule) -> Self {
        let mut view = VersionsView::default();
        for step in &schedule.steps {
            match step.kind {
                StepKind::Statement => view.add_statement(step),
                _ => view.add(step),
            }
        }
        view
    }

    fn add_statement(&mut self, step: &ScheduleStep) {
        let statements = self.statements.get_or_insert_default();
        if step.transaction > 0 {
            let (text, result) = (step.key.clone(), step.value.clone());
            statements.push(DrawnStatement {
                transaction: step.transaction,
                text,
                result: result.into(),
                ending: None,
            });
        }
        self.columns = statements.len();
    }

    fn add(&mut self, step: &ScheduleStep) {
        let (transaction, kind) = (step.transaction, step.kind);
        if !step.key.is_empty() && !self.keys.iter().any(|known| *known == step.key) {
            self.keys.push(step.key.clone().into());
        }
        let key = self.keys.iter().position(|known| *known == step.key);
        let is_column = self.statements.is_none() && transaction > 0;
        let from = self.columns + usize::from(is_column);
        if let Some([.., statement]) = self.statements.as_deref_mut()
            && matches!(kind, StepKind::Wait | StepKind::Commit | StepKind::Abort | StepKind::Skip)
        {
            (statement.ending, statement.result) = (Some(kind), step.value.said());
        }
        let text = step.value.clone();
        let exclusive = kind == StepKind::Lock && text == "X";
        let stretch = |key, state| Stretch {
            transaction,
            key,
            text: text.clone().into(),
            from,
            to: None,
            state,
            exclusive,
        };
        let (mut writer, mut old) = (transaction, false);
        match (kind, key) {
            (StepKind::Write, Some(key)) if transaction == 0 => {
                self.replace(stretch(key, CellState::Settled))
            }
            (StepKind::Write, Some(key)) => self.replace(stretch(key, CellState::Open)),
            (StepKind::Lock, Some(key)) => return self.locks.push(stretch(key, CellState::Locked)),
            (StepKind::Read, Some(key)) => {
                let mut same = self.versions.iter().filter(|it| it.key == key && it.text == text);
                let read = same.rfind(|it| step.writer.is_none_or(|by| by == it.transaction));
                (writer, old) = read.map_or((0, false), |it| (it.transaction, it.to.is_some()));
            }
            (StepKind::Commit | StepKind::Abort, _) => self.end(transaction, kind, from),
            _ => {}
        }
        if transaction > 0 {
            let missed = step.matching.is_some();
            self.steps.push(DrawnStep {
                transaction,
                kind,
                key,
                text: text.into(),
                writer,
                old,
                column: from,
                missed,
            });
            self.columns = from;
        }
    }

    fn replace(&mut self, version: Stretch) {
        if let Some(last) = self.versions.iter_mut().rfind(|it| it.key == version.key) {
            last.to = Some(version.from);
        }
        self.versions.push(version);
    }

    fn end(&mut self, transaction: u8, kind: StepKind, from: usize) {
        for lock in self.locks.iter_mut().filter(|it| it.transaction == transaction) {
            lock.to.get_or_insert(from);
        }
        for place in 0..self.versions.len() {
            let own = self.versions[place].clone();
            if own.transaction != transaction || own.state != CellState::Open || own.to.is_some() {
                continue;
            }
            self.versions[place].to = Some(from);
            let next = if kind == StepKind::Commit {
                Some(own)
            } else {
                self.versions[place].state = CellState::Gone;
                let mut row = self.versions.iter().filter(|it| it.key == own.key);
                row.rfind(|it| it.state == CellState::Settled).cloned()
            };
            self.versions.extend(next.map(|it| Stretch {
                from,
                to: None,
                state: CellState::Settled,
                ..it
            }));
        }
    }
}

impl Session {
    /// The figure of transactions at the current step; `None` if the model provides no valid schedule.
    pub(crate) fn versions(&self) -> Option<VersionsView> {
        let schedule = self.world().schedule()?.ok()?;
        let mut view = VersionsView::of(&schedule);
        let branch = self.timeline.cursor().branch;
        let last = self.timeline.world_at(branch, self.timeline.length(branch)).schedule();
        view.columns = last.and_then(Result::ok).map_or(0, |it| VersionsView::of(&it).columns);
        let tested = self.tested_anomaly(&schedule);
        let (verdict, occurs) = ScheduleVerdict::with_test(&schedule.steps, tested);
        view.classified = !["", verdict.name.as_str()].contains(&verdict.class.as_str());
        if let Some((setting, names)) = &schedule.levels {
            let level = self.world().config().settings[*setting] as usize;
            view.first_level =
                level.min(names.len().saturating_sub(1)) / LEVELS_SHOWN * LEVELS_SHOWN;
            view.level = (level - view.first_level) as u32;
            view.has_table = names.len() > LEVELS_SHOWN || !schedule.tests.is_empty();
            for (level, name) in (0..).zip(names).skip(view.first_level).take(LEVELS_SHOWN) {
                let verdict = self.verdict_at(*setting, level, tested);
                view.levels.push(Cell {
                    note: verdict.name,
                    ..Cell::new(name.name.clone(), 0, verdict.state)
                });
                view.families.push(name.family.clone());
            }
        }
        let gauge = match anomalies::title(tested) {
            Some(title) if schedule.gauge.is_empty() => vec![
                Cell::new(title.into(), 0, occurs),
                Cell {
                    note: levels::outcome(occurs).into(),
                    ..Cell::new(tested.into(), 0, occurs)
                },
            ],
            _ => schedule.gauge,
        };
        Some(VersionsView { titles: schedule.titles, gauge, verdict, ..view })
    }
}
