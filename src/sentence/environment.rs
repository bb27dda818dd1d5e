//! The sentence of a step in which no handler runs: a fault, a repair, a change of rules, or passing time.

use super::{Transition, label, sends, series};
use crate::model::action::ActionKind;
use crate::model::ids::{Endpoint, EndpointSet, RuleId};
use crate::protocol::wording::{listed, quoted};
use crate::world::{MessageInfo, Status, World};
use stdx::{Phrase, Say, phrase};

pub(super) fn sentence(transition: Transition<'_>) -> Phrase {
    let Transition { before, action, after } = transition;
    let event = event(before, action);
    let consequence = match action {
        ActionKind::Wait => {
            return phrase!("{0|ms passes|ms pass}", after.now_ms() - before.now_ms());
        }
        ActionKind::Drop(id) => before.message(*id).and_then(|it| reason_for_loss(before, &it)),
        ActionKind::Pause(_) => {
            Some(phrase!("it keeps its memory, but incoming messages and timers wait"))
        }
        ActionKind::HoldDisk(_) => {
            Some(phrase!("a crash would lose whatever it writes from now on"))
        }
        ActionKind::LoseDisk(_) => Some(phrase!("it will restart without its data")),
        ActionKind::Corrupt(_) => {
            Some(phrase!("it no longer follows the protocol and can forge messages"))
        }
        ActionKind::SyncDisk(node) => match sends::clauses(transition, *node, false) {
            sends if sends.is_empty() => None,
            sends => return phrase!("{0}: it {1}", event, series(&sends)),
        },
        ActionKind::Lie { node, to, claim } => {
            let label =
                after.last().sent.first().map_or_else(|| quoted(claim), |id| label(after, *id));
            return phrase!("The Byzantine node {0} sends a forged {1} to {2}", node, label, to);
        }
        _ => None,
    };
    match consequence {
        Some(consequence) => phrase!("{0}: {1}", event, consequence),
        None => event,
    }
}

/// An action without its consequences, in the world before it.
pub(super) fn event(world: &World, action: &ActionKind) -> Phrase {
    use ActionKind::*;
    if let Some(message) = action.message().and_then(|id| world.message(id)) {
        let (from, label, to) = (message.from, label(world, message.id), message.to);
        return match action {
            Drop(_) if message.lost => phrase!("{0}’s {1} to {2} is lost", from, label, to),
            Drop(_) => phrase!("{0}’s {1} to {2} is dropped", from, label, to),
            Duplicate(_) => phrase!("{0}’s {1} to {2} is duplicated", from, label, to),
            Delay { by_ms, .. } => {
                phrase!("{0}’s {1} to {2} is delayed by {3} ms", from, label, to, by_ms)
            }
            _ => phrase!("{0}’s {1} reaches {2}", from, label, to),
        };
    }
    let name = |rule: &RuleId| world.descriptor().rules[usize::from(rule.0)].id;
    let names = |nodes: &EndpointSet| listed(world.sites().names(*nodes));
    let site_name = |site: u8| world.sites()[usize::from(site)].name.clone();
    match action {
        Pause(node) => phrase!("{0} pauses", node),
        Resume(node) => phrase!("{0} resumes where it paused", node),
        LoseDisk(node) => phrase!("{0} loses its disk", node),
        HoldDisk(node) => phrase!("{0}’s disk stalls", node),
        SyncDisk(node) => phrase!("{0}’s writes reach its disk", node),
        Corrupt(node) => phrase!("{0} turns Byzantine", node),
        Cut { from, to } => phrase!("{0} can no longer reach {1}", names(from), names(to)),
        Heal { from, to } => phrase!("{0} can reach {1} again", names(from), names(to)),
        Partition(side) => {
            let others = world.other_side(**side);
            phrase!("A partition separates {0} from {1}", names(side), names(&others))
        }
        HealAll => phrase!("All links work again"),
        SetClockRate { node, rate_permille } => {
            let percent = format!("{}.{}", rate_permille / 10, rate_permille % 10);
            phrase!(
                "{0}’s clock now runs at {1}% of true speed",
                node,
                percent.trim_end_matches(".0")
            )
        }
        JumpClock { node, ahead_ms } => {
            phrase!("{0}’s clock jumps {1} ms ahead", node, ahead_ms)
        }
        SetRule { rule, on: true } => phrase!("The rule “{0}” is switched on", name(rule)),
        SetRule { rule, .. } => phrase!("The rule “{0}” is switched off", name(rule)),
        SetRuleAt { node, rule, on: true } => {
            phrase!("{0} follows the rule “{1}” from now on", node, name(rule))
        }
        SetRuleAt { node, rule, .. } => {
            phrase!("{0} no longer follows the rule “{1}”", node, name(rule))
        }
        ActionKind::Choose { node, outcome } => {
            phrase!("{0} will take option {1} at a coming choice", node, outcome + 1)
        }
        ActionKind::ChooseAtStart { node, outcome } => {
            phrase!("The run starts anew, and {0} takes option {1} at its start", node, outcome + 1)
        }
        ActionKind::Loop => phrase!("The rest of the run repeats for ever"),
        &ActionKind::FailSite(site) => phrase!("The site {0} fails", site_name(site)),
        &ActionKind::RecoverSite(site) => phrase!("The site {0} is back", site_name(site)),
        _ => world.describe(action).said(),
    }
}

/// The reason why a message was lost; `None` if that is unknown, or if it would have arrived had it not been
/// dropped.
fn reason_for_loss(world: &World, message: &MessageInfo) -> Option<Phrase> {
    match (message.from, message.to) {
        (_, to) if world.is_stopped(to) => Some(phrase!("{0} is down", to)),
        (from, to) if world.is_cut(from, to) => Some(phrase!("the link is cut")),
        (_, Endpoint::Node(to)) if world.status(to) == Status::Down => {
            Some(phrase!("{0} is down", to))
        }
        (Endpoint::Node(from), _)
            if message.lost
                && world.status(from) == Status::Down
                && world.config().crash_loses_messages() == Some(true) =>
        {
            Some(phrase!("{0} is down", from))
        }
        _ if world.envelope(message.id).is_some_and(|it| it.is_severed) => {
            Some(phrase!("the connection is broken"))
        }
        _ if !message.lost => None,
        // The node may have restarted since. If the link loses messages too, the cause is unknown.
        (from, to) if world.config().crash_loses_messages() == Some(true) => {
            (world.link(from, to).loss_permille == 0)
                .then(|| phrase!("it was in flight during a crash"))
        }
        _ => Some(phrase!("the network is unreliable")),
    }
}
