//! The view of a *design*, a Python model with user-triggered actions and nondeterministic choices: the
//! enabled actions, the choices that they make, the printed output and the ghost variables.

use consensus_playground::model::text;
use serde::Serialize;

use super::{ANSWER_WORK_MAX, ActionRequest, Session, SessionError};
use crate::fields::Fields;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::view::Field;
use consensus_playground::protocol::ChoiceMade;
use consensus_playground::protocols::python::blamed_in;
use stdx::meter::Meter;

/// The number of earlier steps whose `print` output is still shown.
const PRINTED_STEPS: u64 = 32;

/// The actions, choices, printed output and ghost variables of a Python model at the current step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct DesignView {
    /// The declared role of each node; an empty string for a node without one.
    roles: Vec<String>,
    /// The enabled actions, each as a node and the index of a command.
    actions: Vec<(u16, u8)>,
    /// The values that `choose` returned during the last step.
    chosen: Vec<String>,
    /// The lines printed by recent steps as pairs of step and text, oldest first.
    printed: Vec<(u64, String)>,
    /// The ghost variables, which record history for the checker and belong to no node.
    #[serde(serialize_with = "text::literal")]
    ghost: Vec<Field>,
    /// The nodes responsible for the violation in the last step; empty if that step violated nothing.
    blamed: Vec<u16>,
    /// For each node, the next undecided `choose` in its first `on_start`. Empty once the run has started.
    initial: Vec<OpenChoice>,
}

/// A call of `choose` whose outcome the user may pick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct OpenChoice {
    /// The node that calls `choose`.
    node: u16,
    /// The text of the source line that contains the call.
    code: String,
    /// The outcomes that must be fixed before this choice: the user's earlier picks, and the results of any
    /// `random` calls between them.
    earlier: Vec<u16>,
    /// The options as text. If there are many, only the first ones are listed.
    options: Vec<String>,
    /// The total number of options, including those not listed in `options`.
    count: u32,
}

impl Session {
    /// The actions, choices, printed output and ghost variables of the Python model at the current step.
    pub(crate) fn design(&self) -> DesignView {
        let world = self.world();
        let config = world.config();
        let role = |node| config.role(NodeId(node)).unwrap_or_default().to_owned();
        let action = |kind: &ActionKind| kind.command_call().map(|it| (it.node.0, it.command));
        let chosen = world.choices().iter().filter(|choice| !choice.is_random);
        let declared = config.code().map_or(0, |code| code.program().invariants.len());
        let violation = world.violations().iter().find(|it| it.step == world.step());
        let initial = |node: NodeId| {
            world.check(&ActionKind::ChooseAtStart { node, outcome: 0 }).ok()?;
            self.first_open(world.choices().iter().filter(|it| it.node == node), Vec::new())
        };
        let mut words =
            config.code().into_iter().flat_map(|code| code.program().show_calls()).flatten();
        let is_arranged = words.any(|(word, _)| **word == *"arrange");
        DesignView {
            blamed: match violation {
                Some(it) if usize::from(it.invariant) < declared => blamed_in(it.why.as_str()),
                // No declared invariant is violated, so an assertion or a handler failed at the node that
                // acted.
                Some(_) => world.last().touched.iter().map(|node| node.0).collect(),
                None => Vec::new(),
            },
            initial: (0..config.nodes).map(NodeId).filter_map(initial).collect(),
            roles: (0..config.nodes).map(role).collect(),
            actions: world.possible_actions().iter().filter_map(action).collect(),
            chosen: chosen.map(|choice| choice.value.clone()).collect(),
            printed: self.printed(),
            // Hide the ghost variables if the model arranges its own figure, where they would be clutter.
            ghost: if is_arranged {
                Vec::new()
            } else {
                let _meter = Meter::start(ANSWER_WORK_MAX);
                world.ghost_fields()
            },
        }
    }

    /// The lines printed by recent steps. They come from the figure's cached worlds, so nothing is replayed.
    fn printed(&self) -> Vec<(u64, String)> {
        let now = self.world().step();
        let is_shown = |step: u64| step < now && now <= step + PRINTED_STEPS;
        let earlier = self.recent_worlds().iter().filter(|world| is_shown(world.step()));
        let mut lines = Vec::new();
        for world in earlier.chain([self.world()]) {
            lines.extend(world.printed().iter().map(|line| (world.step(), line.clone())));
        }
        lines
    }

    /// Tries an action on a copy of the world, and returns the first `choose` that the user still has to
    /// decide. `fields` holds the action, the `outcomes` picked so far, and the `chooser` node that they
    /// belong to. `None` if no choice is left or the action is impossible.
    pub(crate) fn open_choice(&self, fields: Fields<'_>) -> Option<OpenChoice> {
        let number = |name| fields.get(name).parse::<u32>().ok();
        let request = ActionRequest {
            word: fields.get("type").to_owned(),
            message: number("message"),
            node: number("node"),
            timer: number("timer"),
            command: number("command"),
            argument: number("argument"),
            ..ActionRequest::default()
        };
        let (kind, _) = self.requested(&request).ok()?;
        let (mut world, at_ms) = (self.world().clone(), self.timeline.moment_ms());
        let earlier: Vec<u16> =
            fields.all("outcomes").iter().filter_map(|it| it.parse().ok()).collect();
        for outcome in &earlier {
            let chooser = NodeId(number("chooser")? as u16);
            world.apply(&ActionKind::Choose { node: chooser, outcome: *outcome }.at(at_ms)).ok()?;
        }
        world.apply(&kind.at(at_ms)).ok()?;
        self.first_open(world.choices().iter(), earlier)
    }

    /// The first of `choices` that was drawn at random although the user could have picked it. The outcomes
    /// of the draws before it are appended to `earlier`.
    fn first_open<'a>(
        &self,
        choices: impl Iterator<Item = &'a ChoiceMade>,
        mut earlier: Vec<u16>,
    ) -> Option<OpenChoice> {
        for choice in choices.filter(|choice| choice.is_drawn) {
            if choice.is_random || choice.count < 2 {
                earlier.push(choice.outcome);
                continue;
            }
            let code = self.program()?.lines().nth(choice.line.saturating_sub(1) as usize)?;
            return Some(OpenChoice {
                node: choice.node.0,
                code: code.trim().to_owned(),
                earlier,
                options: choice.options.clone(),
                count: choice.count.into(),
            });
        }
        None
    }

    /// Fixes the outcome of a node's next choice that has no fixed outcome yet.
    pub(crate) fn choose(&mut self, node: u16, outcome: u16) -> Result<(), SessionError> {
        Ok(self.timeline.act_now(ActionKind::Choose { node: NodeId(node), outcome })?)
    }

    /// Fixes the outcome of a choice in a node's first `on_start`, which then runs again. The action takes no
    /// simulated time, because initial choices are impossible once time has passed.
    pub(crate) fn choose_initial(&mut self, node: u16, outcome: u16) -> Result<(), SessionError> {
        let action =
            ActionKind::ChooseAtStart { node: NodeId(node), outcome }.at(self.world().now_ms());
        Ok(self.timeline.act(&action)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_initial_choice_is_offered_once_and_its_violation_blames_the_node_that_was_read() {
        let text = "protocol written\nnodes 2\nprogram\nmemory(n=0)\ndef on_start():\n    \
            my.n = choose(range(9))\ndef always_small(everyone):\n    return everyone[0].n < 8\n";
        let mut session = Session::from_text(text).unwrap();
        assert_eq!(session.design().initial.len(), 2);
        session.choose_initial(0, 8).unwrap();
        let DesignView { initial, blamed, .. } = session.design();
        assert_eq!((initial.len(), blamed), (1, vec![0]));
    }

    #[test]
    fn choices_are_asked_in_turn_and_draws_between_them_are_kept() {
        let text = "protocol written\nnodes 1\nprogram\nmemory(n=0)\ndef action_roll():\n    \
            my.n = choose([10, 20]) + random(1, 2)\n    print(choose(['a', 'b', 'c']))\n";
        let mut session = Session::from_text(text).unwrap();
        assert_eq!(session.design().actions, [(0, 0)]);
        let ask = |picked: &str| {
            let fields = format!("type=command node=0 command=0 argument=0 chooser=0 {picked}");
            session.open_choice(Fields(&fields.replace(' ', "\0")))
        };
        assert_eq!(ask("").unwrap().options, ["10", "20"]);
        let second = ask("outcomes=1").unwrap();
        assert_eq!((second.earlier.len(), second.count), (2, 3));
        assert_eq!(ask("outcomes=1 outcomes=0 outcomes=2"), None);
        for outcome in [1, 0, 2] {
            session.choose(0, outcome).unwrap();
        }
        session.timeline.act_now(ActionKind::NodeAction { node: NodeId(0), action: 0 }).unwrap();
        assert_eq!(session.design().printed, [(4, "c".to_owned())]);
    }
}
