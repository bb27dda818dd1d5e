//! Replays the user's interleaving, and the model's anomaly tests, at other isolation levels.

use serde::Serialize;

use super::super::{ANSWER_WORK_MAX, Session, SessionError};
use super::anomalies;
use super::verdict::ScheduleVerdict;
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::picture::CellState;
use consensus_playground::model::schedule::{AnomalyTest, LevelName, Schedule};
use consensus_playground::model::text;
use consensus_playground::scenario::{Language, Pace, Scenario, Step};
use consensus_playground::timeline::Moment;
use consensus_playground::world::Config;

const STORE: NodeId = NodeId(0);

/// The row of one isolation level in the table of anomalies.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct LevelRow {
    pub level: LevelName,
    pub is_chosen: bool,
    /// The verdict on the user's interleaving at this level.
    pub verdict: ScheduleVerdict,
    pub cells: Vec<AnomalyCell>,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct AnomalyCell {
    pub anomaly: String,
    #[serde(serialize_with = "text::name")]
    pub title: &'static str,
    pub sign: &'static str,
    /// The meaning of `sign` in words, such as "does not occur".
    #[serde(serialize_with = "text::name")]
    pub outcome: &'static str,
    pub state: CellState,
    /// Identifies the run that a click on the cell opens: a value for [`Session::at_level`], or for SQL the
    /// text of a scenario.
    pub run: String,
}

impl AnomalyCell {
    /// Creates the cell for a test's result. `writes` is true for the test's variant in which the reader also
    /// writes.
    pub fn new(anomaly: &str, state: CellState, writes: bool, run: String) -> AnomalyCell {
        let (sign, outcome) = match state {
            CellState::Bad if writes => ("R/O", "occurs only if the reader also writes"),
            CellState::Bad => ("✗", outcome(state)),
            CellState::Settled => ("✓", outcome(state)),
            _ => ("?", outcome(state)),
        };
        let title = anomalies::title(anomaly).unwrap_or_default();
        AnomalyCell { anomaly: anomaly.to_owned(), title, sign, outcome, state, run }
    }
}

/// Says in words whether a tested anomaly occurs, given the state that [`ScheduleVerdict::with_test`]
/// returns.
pub(super) fn outcome(state: CellState) -> &'static str {
    match state {
        CellState::Bad => "occurs",
        CellState::Settled => "does not occur",
        _ => "no verdict yet",
    }
}

fn actions_of(test: &AnomalyTest) -> impl Iterator<Item = ActionKind> {
    test.actions.iter().map(|index| ActionKind::NodeAction { node: STORE, action: *index })
}

impl Session {
    /// The anomaly that the run's transactions are meant to provoke, or an empty string.
    pub(super) fn tested_anomaly<'a>(&self, schedule: &'a Schedule) -> &'a str {
        let Config { settings, disks, .. } = self.world().config();
        let test = schedule.tests.iter().find(|it| settings[it.setting.0] == it.setting.1);
        test.filter(|_| disks.is_empty()).map_or("", |it| it.anomaly.as_str())
    }

    /// The verdict on the actions up to the current step, replayed at isolation level `level`. `setting` is
    /// the index of the setting that selects the level.
    pub(super) fn verdict_at(&self, setting: usize, level: u32, tested: &str) -> ScheduleVerdict {
        let Moment { branch, index } = self.timeline.cursor();
        let mut config = self.timeline.scenario().config.clone();
        config.settings[setting] = level;
        let mut actions = (0..index).filter_map(|it| self.timeline.action(branch, it).cloned());
        self.checked(config, &mut actions, tested).map(|it| it.0).unwrap_or_default()
    }

    /// Runs `actions` under another configuration and checks the resulting schedule. `None` if an action is
    /// impossible or the run is too costly.
    fn checked(
        &self,
        config: Config,
        actions: &mut dyn Iterator<Item = Action>,
        tested: &str,
    ) -> Option<(ScheduleVerdict, CellState)> {
        let mut world = self.timeline.scenario().entry().world(config).ok()?;
        for action in actions {
            world.apply(&action).ok().filter(|_| world.work() < ANSWER_WORK_MAX)?;
        }
        Some(ScheduleVerdict::with_test(&world.schedule()?.ok()?.steps, tested))
    }

    /// The configuration for an anomaly test at one level: the current rule switches, but no initial disk
    /// contents.
    fn test_config(&self, test: &AnomalyTest, setting: usize, level: u32) -> Config {
        let mut config = Config {
            rules: self.world().rules_of(STORE),
            rules_off_at: Default::default(),
            disks: Default::default(),
            ..self.timeline.scenario().config.clone()
        };
        config.settings[setting] = level;
        config.settings[test.setting.0] = test.setting.1;
        config
    }

    /// Runs every anomaly test at one isolation level, giving a row of the table. If an anomaly has several
    /// tests, the later ones are variants in which the reader also writes.
    pub(crate) fn level_row(&self, level: u32) -> Option<LevelRow> {
        let schedule = self.world().schedule()?.ok()?;
        let (setting, names) = schedule.levels.as_ref()?;
        let name = names.get(level as usize)?.clone();
        let mut cells: Vec<AnomalyCell> = Vec::new();
        for (index, test) in schedule.tests.iter().enumerate() {
            let config = self.test_config(test, *setting, level);
            let checked = self.checked(
                config,
                &mut actions_of(test).map(|it| it.at(0)),
                test.anomaly.as_str(),
            );
            let state = checked.map_or(CellState::Open, |it| it.1);
            let earlier = cells.iter_mut().find(|it| test.anomaly == it.anomaly);
            let run = format!("{level} {index}");
            let cell = AnomalyCell::new(test.anomaly.as_str(), state, earlier.is_some(), run);
            match earlier {
                None => cells.push(cell),
                Some(earlier) if earlier.state == CellState::Settled && state != earlier.state => {
                    *earlier = cell
                }
                Some(_) => {}
            }
        }
        Some(LevelRow {
            level: name,
            is_chosen: self.world().config().settings[*setting] == level,
            verdict: self.verdict_at(*setting, level, self.tested_anomaly(&schedule)),
            cells,
        })
    }

    /// The scenario text of the current branch at the isolation level in `value`, without the notes and
    /// expectations, which may be false there. If a test's index follows the level, the text of that test's
    /// run.
    pub(in crate::session) fn at_level(&self, value: &str) -> Result<String, SessionError> {
        self.text_at_level(value).ok_or_else(|| {
            SessionError::request(format!("there is no isolation level “{value}”").into())
        })
    }

    fn text_at_level(&self, value: &str) -> Option<String> {
        let Schedule { levels, tests, .. } = self.world().schedule()?.ok()?;
        let mut words = value.split_whitespace();
        let (setting, level) = (levels?.0, words.next()?.parse().ok()?);
        if let Some(index) = words.next() {
            let test = tests.get(index.parse::<usize>().ok()?)?;
            return Some(consensus_playground::scenario::text::print(&Scenario {
                title: [(Language::En, format!("Hermitage {}", test.anomaly))]
                    .into_iter()
                    .collect(),
                about: Default::default(),
                config: self.test_config(test, setting, level),
                pace: Pace::ByHand,
                open_at: test.actions.len() as u64,
                steps: actions_of(test).map(Step::Act).collect(),
                ..self.timeline.scenario().without_blocks()
            }));
        }
        let Moment { branch, index } = self.timeline.cursor();
        let mut scenario =
            self.timeline.export(Moment { branch, index: self.timeline.length(branch) });
        scenario.steps.retain(|step| !matches!(step, Step::Note(..) | Step::Expect(_)));
        scenario.config.settings[setting] = level;
        scenario.open_at = index;
        Some(self.text_of(scenario))
    }
}
