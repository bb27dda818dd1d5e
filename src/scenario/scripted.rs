//! Scenarios for source code that lists its own steps, as an SQL script does. The protocol's first setting is
//! the isolation level.

use super::{Language, Pace, Scenario, Step};
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;

/// A step of a script: the index of its action, and the outcome of its choice.
pub(crate) type ScriptedStep = (u8, u16);

/// The default title of a script's scenario, in each language.
const TITLES: [&str; 2] = ["Your own SQL", "你自己的 SQL"];

impl Scenario {
    /// True if the scenario has the generic default title, which describes no particular script or run.
    pub fn has_default_title(&self) -> bool {
        self.name() == TITLES[0]
    }

    /// A scenario that runs the same script at the isolation level `level`, with these steps and no notes.
    /// The page opens it after the first `shown` steps.
    pub fn with_scripted_steps(
        &self,
        level: u32,
        steps: &[ScriptedStep],
        shown: usize,
    ) -> Scenario {
        let actions = |&(action, outcome): &ScriptedStep| {
            let node = NodeId(0);
            let choice = (outcome > 0).then_some(ActionKind::Choose { node, outcome });
            choice.into_iter().chain([ActionKind::NodeAction { node, action }]).map(Step::Act)
        };
        let mut scenario = Scenario::of(self.protocol, self.config.definition.clone());
        scenario.config.settings[0] = level;
        scenario.steps = steps.iter().flat_map(actions).collect();
        scenario.open_at = steps.iter().take(shown).flat_map(actions).count() as u64;
        Scenario { title: self.title.clone(), pace: Pace::ByHand, ..scenario }
    }

    /// A scenario that runs the script's steps in their written order. If the script cannot run at this
    /// scenario's isolation level, a database's default level is used instead: the setting's default, or the
    /// first level. `None` if the source code lists no steps.
    pub fn in_written_order(&self) -> Option<Scenario> {
        let levels = (0..).zip(self.config.scripted()?);
        let possible = levels.filter_map(|(level, run)| Some((level, run.as_ref().ok()?)));
        let (present, default) =
            (self.config.settings[0], self.descriptor().settings.first()?.default);
        let (level, actions) = possible.min_by_key(|(level, _): &(u32, _)| {
            (![present, default, 0].contains(level), level.abs_diff(present))
        })?;
        let steps = Vec::from_iter(actions.iter().map(|&action| (action, 0)));
        let title = Language::ALL.into_iter().zip(TITLES.map(str::to_owned)).collect();
        Some(Scenario { title, ..self.with_scripted_steps(level, &steps, steps.len()) })
    }
}
