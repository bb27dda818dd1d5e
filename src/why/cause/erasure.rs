//! Finds a field in `memory(…)` that a crash erased although the run still needed it.
//!
//! A handler that sets such a field, or that misses it after the restart, is usually correct. The line to
//! change is the field's declaration.

use stdx::{Phrase, phrase};

use super::code::{Behaviour, ChangedField, Code, CodeReader};
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::timeline::BranchId;
use crate::why::run::Run;
use crate::why::script::{Matching, Replay, kind_at, script};
use crate::world::World;

/// The number of steps after a crash in which a step that misses a field is looked for.
const STEPS_MAX: u64 = 200;

pub(super) struct Erasure {
    node: NodeId,
    crash: u64,
    field: ChangedField,
    /// The first step that reads the field and runs other lines than it would without the crash, with its
    /// handler's name. `None` if the loss itself is the violation.
    missed_at: Option<(u64, String)>,
}

impl Erasure {
    /// The erasure by the last crash that the violation depends on, if that crash has erased a needed field.
    pub fn find(run: &Run, reader: &dyn CodeReader, blamed: u64) -> Option<Self> {
        let Run { timeline, futures, needed, .. } = run;
        let crashes = needed.iter().filter_map(|step| match kind_at(timeline, (*step).into()) {
            ActionKind::Crash(node) => Some((u64::from(*step), *node)),
            _ => None,
        });
        let (crash, node) = crashes.max()?;
        let is_restart = |step: &u64| *kind_at(timeline, *step) == ActionKind::Restart(node);
        let restart = (crash..=futures.length).find(is_restart).unwrap_or(crash);
        let world = |step| timeline.world_at(BranchId(0), step);
        let before = world(crash - 1);
        let mut fields = reader.changed_memory(node, &before, &world(restart));
        if restart == futures.length && !futures.failure.is_liveness() {
            let written = written_by(run, reader, node, blamed);
            let field = fields.into_iter().find(|it| written.contains(&it.name))?;
            return Some(Erasure { node, crash, field, missed_at: None });
        }
        if fields.is_empty() {
            return None;
        }
        let actions = timeline.actions(BranchId(0), futures.length.min(crash + STEPS_MAX));
        let mut uncrashed = Replay::new(before.clone());
        for entry in script(&before, &actions[crash as usize - 1..], 0) {
            let step = u64::from(entry.id);
            if [crash, restart].contains(&step) {
                continue;
            }
            let (start, count) = (uncrashed.world.clone(), uncrashed.actions.len());
            let is_possible = uncrashed.take(&entry, Matching::Strict).is_some();
            let event = &run.events.steps[step as usize - 1];
            if !is_possible || step < restart || !event.is_cause || event.lane != Some(node.index())
            {
                continue;
            }
            let own = world(step - 1);
            // A node that has rebuilt a field no longer misses it.
            let missing = reader.changed_memory(node, &start, &own);
            fields.retain(|field| missing.iter().any(|it| it.name == field.name));
            let Some(action) = uncrashed.actions.last() else { continue };
            let Some((code, other)) =
                reader.code(&own, &entry.action).zip(reader.code(&start, action))
            else {
                continue;
            };
            let path = Behaviour::at(Some(reader), timeline, step).path;
            let actions = &uncrashed.actions[count..];
            let other_path = Behaviour::of(Some(reader), &start, actions, &uncrashed.world).path;
            let shared =
                path.iter().zip(&other_path).take_while(|(own, other)| own == other).count();
            let condition = path[..shared].last().map_or("", |line| source_line(&own, *line));
            if path != other_path
                && let Some(index) = deciding_field(&fields, condition, [&code, &other])
            {
                let (field, missed_at) = (fields.swap_remove(index), Some((step, code.function)));
                return Some(Erasure { node, crash, field, missed_at });
            }
        }
        None
    }

    /// True if the blamed `step`, which runs `code`, only sets the field or misses it.
    pub fn excuses(&self, run: &Run, reader: &dyn CodeReader, step: u64, code: &Code) -> bool {
        let sets = || {
            step < self.crash && written_by(run, reader, self.node, step).contains(&self.field.name)
        };
        match &self.missed_at {
            Some((missed_at, function)) => {
                step == *missed_at || *function == code.function && sets()
            }
            None => sets(),
        }
    }

    /// `code` with the field's declaration in place of its lines.
    pub fn declaration(&self, code: Code) -> Code {
        let declaration = self.field.declaration.clone();
        Code { function: "memory".into(), line: declaration.0, lines: vec![declaration], ..code }
    }

    /// What went wrong, as a clause.
    pub fn clause(&self) -> Phrase {
        let (node, name) = (self.node, Phrase::data(&self.field.name));
        phrase!(
            "{0} keeps “{1}” only in memory, so the crash at step {2} erases it",
            node,
            name,
            self.crash
        )
    }

    /// A sentence for a run whose blamed step is another one.
    pub fn note(&self) -> Option<Phrase> {
        let (step, _) = self.missed_at.as_ref()?;
        Some(phrase!("{0} before step {1} reads it.", self.clause(), step))
    }
}

fn source_line(world: &World, line: u32) -> &str {
    let source = world.config().source().map_or("", |it| it.source());
    source.lines().nth(line as usize - 1).unwrap_or_default()
}

/// The index of the erased field that makes a step run other lines than without the crash: the one in the
/// `condition` at which the two part, or else the first that it reads, if no other value differs.
fn deciding_field(
    fields: &[ChangedField],
    condition: &str,
    [own, other]: [&Code; 2],
) -> Option<usize> {
    let is_changed = |(name, value): &&(String, String)| {
        other.values.iter().any(|it| it.0 == *name && it.1 != *value)
    };
    let changed = || own.values.iter().filter(is_changed).map(|(name, _)| name.as_str());
    let index_of =
        |name: &str| fields.iter().position(|it| name.strip_prefix("my.") == Some(&it.name));
    let tested = changed().filter(|name| condition.contains(name)).find_map(index_of);
    tested.or_else(|| changed().map(index_of).collect::<Option<Vec<_>>>()?.first().copied())
}

/// The names of the fields in the memory of `node` that a step changes.
fn written_by(run: &Run, reader: &dyn CodeReader, node: NodeId, step: u64) -> Vec<String> {
    let [before, after] = [step - 1, step].map(|it| run.timeline.world_at(BranchId(0), it));
    reader.changed_memory(node, &before, &after).into_iter().map(|it| it.name).collect()
}
