//! An answer must leave a task's assumptions and requirements as they are.

use language::Fairness;

use crate::scenario::Scenario;

/// Returns the name of the first declaration that an answer changes. The parsed declarations are compared,
/// since an answer could also disable one by redefining its name.
pub(super) fn changed(outline: &Scenario, answer: &Scenario) -> Option<String> {
    let (given, found) = (outline.config.design()?, answer.config.design()?);
    let [one, other] = [given, found].map(|it| {
        let faults = (&it.may_crash, it.stays_down, it.crash_loses_messages);
        let budget = it
            .budget
            .as_ref()
            .map(|kinds| kinds.iter().map(|(kind, number, _)| (kind, number)).collect::<Vec<_>>());
        let network = (
            it.is_ordered,
            it.is_stream(),
            it.messages_outrun_timers(),
            (it.max_copies(), it.constraint()),
        );
        ((it.nodes, network, it.has_ordered_timers, faults), budget)
    });
    let shares_state = |scenario: &Scenario| scenario.config.declares(|it| it.has_shared_actions);
    let changes_fairness = |(name, fairness)| {
        actions(outline).find(|it| it.0 == name).map_or(Fairness::Weak, |it| it.1) != fairness
    };
    let differences = [
        ("cluster", one.0 != other.0),
        ("budget", one.1 != other.1),
        ("ghost", given.ghost_fields != found.ghost_fields),
        ("is_up", given.detects_failures != found.detects_failures),
        ("now", given.reads_clock != found.reads_clock),
        ("choose", given.has_choices && !found.has_choices),
        ("choose", !given.has_fair_choices() && found.has_fair_choices()),
        ("fairness", actions(answer).any(changes_fairness)),
        ("everyone", !shares_state(outline) && shares_state(answer)),
    ];
    let kept = functions(answer);
    let lost = functions(outline).into_iter().find(|name| !kept.contains(name));
    differences.iter().find(|(_, differs)| *differs).map(|(name, _)| (*name).to_owned()).or(lost)
}

/// The names of the actions and the `sometimes_` functions.
fn functions(scenario: &Scenario) -> Vec<String> {
    let Some(design) = scenario.config.design() else { return Vec::new() };
    let sometimes = design.sometimes.iter().map(|it| format!("sometimes_{}", it.name));
    actions(scenario).map(|(name, _)| name).chain(sometimes).collect()
}

/// The function name and the fairness of each action.
fn actions(scenario: &Scenario) -> impl Iterator<Item = (String, Fairness)> {
    scenario.config.design().into_iter().flat_map(|design| {
        let actions = scenario.descriptor().commands.iter().enumerate().rev().take(design.actions);
        actions.map(|(index, it)| {
            (format!("action_{}", it.name.replace('-', "_")), design.fairness(index))
        })
    })
}
