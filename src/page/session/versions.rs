//! The figure of transactions on a multi-version store, and the same interleaving at each isolation level.

#[cfg(test)]
mod every_schedule;
#[cfg(test)]
mod tests;
mod verdict;

use serde::Serialize;

use super::{ANSWER_WORK_MAX, Session, SessionError};
use crate::model::figure::{Cell, CellState};
use crate::model::schedule::{Schedule, ScheduleStep, StepKind};
use crate::scenario::Step;
use crate::timeline::Moment;
use crate::world::World;
use verdict::ScheduleVerdict;

/// A schedule, ready to be drawn. Columns are places in `steps`, counted from 1.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct VersionsView {
    titles: Vec<String>,
    keys: Vec<String>,
    steps: Vec<DrawnStep>,
    /// The columns of the whole branch, so that nothing moves while it plays.
    columns: usize,
    /// The newest version of each row over time; an `open` or `gone` one is not committed.
    versions: Vec<Stretch>,
    locks: Vec<Stretch>,
    gauge: Vec<Cell>,
    verdict: ScheduleVerdict,
    /// The name of each level, with the verdict on the same interleaving as its note.
    levels: Vec<Cell>,
    level: u32,
    /// True if the verdict's class adds something to its name. Only the page reads this field.
    #[cfg_attr(test, ts(skip))]
    classified: bool,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct DrawnStep {
    transaction: u8,
    kind: StepKind,
    key: Option<usize>,
    text: String,
    /// The transaction whose version it reads or writes.
    writer: u8,
    /// True for a read of another version than the newest.
    old: bool,
}

/// A version or a lock of one row, between two columns.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Stretch {
    transaction: u8,
    key: usize,
    text: String,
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
        schedule.steps.iter().for_each(|step| view.add(step));
        view
    }

    fn add(&mut self, step: &ScheduleStep) {
        let (transaction, kind) = (step.transaction, step.kind);
        if !step.key.is_empty() && !self.keys.contains(&step.key) {
            self.keys.push(step.key.clone());
        }
        let key = self.keys.iter().position(|known| *known == step.key);
        let from = self.steps.len() + usize::from(transaction > 0);
        let text = step.value.clone();
        let exclusive = kind == StepKind::Lock && text == "X";
        let stretch = |key, state| Stretch {
            transaction,
            key,
            text: text.clone(),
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
                let read = self.versions.iter().rfind(|it| it.key == key && it.text == text);
                (writer, old) = read.map_or((0, false), |it| (it.transaction, it.to.is_some()));
            }
            (StepKind::Commit | StepKind::Abort, _) => self.end(transaction, kind, from),
            _ => {}
        }
        if transaction > 0 {
            self.steps.push(DrawnStep { transaction, kind, key, text, writer, old });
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
    /// The present step of a source that shows a schedule.
    pub(crate) fn versions(&self) -> Option<VersionsView> {
        let schedule = self.world().schedule()?.ok()?;
        let mut view = VersionsView::of(&schedule);
        let branch = self.timeline.cursor().branch;
        let last = self.timeline.world_at(branch, self.timeline.length(branch)).schedule();
        view.columns = last.and_then(Result::ok).map_or(0, |it| VersionsView::of(&it).steps.len());
        view.verdict = ScheduleVerdict::of(&schedule.steps);
        view.classified = !["", &view.verdict.name].contains(&&*view.verdict.class);
        if let Some((setting, names)) = schedule.levels {
            view.level = self.world().config().settings[setting];
            for (level, name) in (0..).zip(names) {
                let other =
                    self.world_with(setting, level).and_then(|world| world.schedule()?.ok());
                let verdict = other.map(|it| ScheduleVerdict::of(&it.steps)).unwrap_or_default();
                view.levels.push(Cell { note: verdict.name, ..Cell::new(name, 0, verdict.state) });
            }
        }
        Some(VersionsView { titles: schedule.titles, gauge: schedule.gauge, ..view })
    }

    /// The world after the same actions with another value of a setting, if they are possible and cheap.
    fn world_with(&self, setting: usize, value: u32) -> Option<World> {
        let (scenario, cursor) = (self.timeline.scenario(), self.timeline.cursor());
        let mut config = scenario.config.clone();
        config.settings[setting] = value;
        let mut world = scenario.entry().world(config).ok()?;
        for index in 0..cursor.index {
            let action = self.timeline.action(cursor.branch, index);
            world.apply(action.filter(|_| world.work() < ANSWER_WORK_MAX)?).ok()?;
        }
        Some(world)
    }

    /// The text of the present branch at another level, without the narration, which would be false there.
    pub(super) fn at_level(&self, level: &str) -> Result<String, SessionError> {
        let levels = self.world().schedule().and_then(|it| it.ok()?.levels);
        let (Some((setting, _)), Ok(level)) = (levels, level.parse()) else {
            return Err(SessionError::request(format!("there is no isolation level “{level}”")));
        };
        let Moment { branch, index } = self.timeline.cursor();
        let mut scenario =
            self.timeline.export(Moment { branch, index: self.timeline.length(branch) });
        scenario.steps.retain(|step| !matches!(step, Step::Note(..) | Step::Expect(_)));
        scenario.config.settings[setting] = level;
        scenario.open_at = index;
        Ok(self.text_of(&scenario))
    }
}
