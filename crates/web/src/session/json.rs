//! Exports a run as JSON for other programs: its scenario, actions, client operations and current position.
//! docs/file-formats.md describes the format. An incompatible change requires a new `VERSION`.

use serde::Serialize;
use stdx::Phrase;

use super::{LanguageWords, NoteView, Session};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{ClientId, NodeId};
use consensus_playground::scenario::Pace;
use consensus_playground::world::{REPLY_KIND, REQUEST_KIND, World, kind_name};

const FORMAT: &str = "consensus-playground/run";
const VERSION: u32 = 1;

/// The top-level JSON document of an exported run. Its fields are serialised in this order.
#[derive(Serialize)]
pub(crate) struct RunJson {
    format: &'static str,
    version: u32,
    protocol: &'static str,
    title: LanguageWords,
    about: LanguageWords,
    seed: String,
    pace: Pace,
    nodes: Vec<String>,
    clients: Vec<String>,
    scenario: String,
    link: Option<String>,
    moment: MomentJson,
    violated: Vec<ViolationJson>,
    actions: Vec<ActionJson>,
    operations: Vec<OperationJson>,
    notes: Vec<NoteView>,
}

#[derive(Serialize)]
struct MomentJson {
    index: u64,
    ms: u64,
    fingerprint: String,
}

#[derive(Serialize)]
struct ViolationJson {
    invariant: &'static str,
    index: u64,
    ms: u64,
    why: Phrase,
}

#[derive(Default, Serialize)]
pub(crate) struct ActionJson {
    index: u64,
    ms: u64,
    action: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timer: Option<&'static str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    violated: bool,
    text: Phrase,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct OperationJson {
    client: Option<String>,
    text: String,
    call_index: u64,
    call_ms: u64,
    return_index: Option<u64>,
    return_ms: Option<u64>,
    outcome: Option<Phrase>,
    gave_up_index: Option<u64>,
}

impl Session {
    /// The current branch as a JSON document whose list of actions is empty; [`Session::actions_json`]
    /// supplies them. `link` is the encoded part of the run's share link, starting at `v1.`, if there is one.
    pub(crate) fn json(&self, link: Option<String>) -> RunJson {
        let (about, cursor) = (self.about(), self.cursor());
        let clients: Vec<String> = (0..about.clients).map(|id| ClientId(id).to_string()).collect();
        let violated = self.checks().into_iter().filter_map(|check| {
            let found = check.violated?;
            Some(ViolationJson {
                invariant: check.id,
                index: found.index,
                ms: found.at_ms,
                why: found.why,
            })
        });
        let operations =
            self.operations(cursor.branch).into_iter().map(|operation| OperationJson {
                client: clients.get(usize::from(operation.client)).cloned(),
                text: operation.text,
                call_index: operation.call_index,
                call_ms: operation.call_ms,
                return_index: operation.return_index,
                return_ms: operation.return_ms,
                outcome: operation.outcome,
                gave_up_index: operation.gave_up_index,
            });
        let fingerprint = format!("{:016x}", self.world().fingerprint());
        RunJson {
            format: FORMAT,
            version: VERSION,
            protocol: about.protocol,
            title: about.title,
            about: about.about,
            seed: about.seed,
            pace: about.pace,
            nodes: (0..about.nodes).map(|id| NodeId(id).to_string()).collect(),
            scenario: self.text(),
            link,
            moment: MomentJson { index: cursor.index, ms: cursor.now_ms, fingerprint },
            violated: violated.collect(),
            actions: Vec::new(),
            operations: operations.collect(),
            clients,
            notes: self.notes(),
        }
    }

    /// The actions of the current branch after the first `from`, for the JSON export. Stops once replaying
    /// them has taken more than `work` units of work, so that the caller can fetch them in batches.
    pub(crate) fn actions_json(&self, from: u64, work: u64) -> Vec<ActionJson> {
        let (timeline, branch) = (&self.timeline, self.timeline.cursor().branch);
        let mut world = timeline.world_at(branch, from.min(timeline.length(branch)));
        let (mut actions, before) = (Vec::new(), world.work());
        for index in from..timeline.length(branch) {
            let Some((action, event)) =
                timeline.action(branch, index).zip(timeline.event(branch, index))
            else {
                break;
            };
            let (ms, violated) = (event.at_ms, event.violated.is_some());
            actions.push(ActionJson {
                index: index + 1,
                ms,
                violated,
                ..action_json(&world, &action.kind)
            });
            if world.apply(action).is_err() || world.work() - before > work {
                break;
            }
        }
        actions
    }
}

/// Describes an action for the JSON export. `world` is the state before the action.
fn action_json(world: &World, kind: &ActionKind) -> ActionJson {
    let plain = |action| ActionJson { action, text: world.describe(kind), ..ActionJson::default() };
    let on_node =
        |action, node: &NodeId| ActionJson { node: Some(node.to_string()), ..plain(action) };
    let of_client =
        |action, id: &ClientId| ActionJson { client: Some(id.to_string()), ..plain(action) };
    let on_message = |action, id| {
        let Some(info) = world.message(id) else { return plain(action) };
        let kind = match info.kind {
            REQUEST_KIND => "request",
            REPLY_KIND => "reply",
            kind => kind_name(world.descriptor(), kind),
        };
        let (from, to) = (Some(info.from.to_string()), Some(info.to.to_string()));
        ActionJson { from, to, kind: Some(kind), message: Some(info.id.0), ..plain(action) }
    };
    match kind {
        ActionKind::Wait => plain("wait"),
        ActionKind::Deliver(id) => on_message("deliver", *id),
        ActionKind::Drop(id) => on_message("drop", *id),
        ActionKind::Duplicate(id) => on_message("duplicate", *id),
        ActionKind::Delay { message, .. } => on_message("delay", *message),
        ActionKind::Fire { node, timer } => {
            let timer = world.descriptor().timers.get(usize::from(timer.0)).map(|timer| timer.name);
            ActionJson { timer, ..on_node("fire", node) }
        }
        ActionKind::Crash(node) => on_node("crash", node),
        ActionKind::Restart(node) => on_node("restart", node),
        ActionKind::Pause(node) => on_node("pause", node),
        ActionKind::Resume(node) => on_node("resume", node),
        ActionKind::LoseDisk(node) => on_node("lose-disk", node),
        ActionKind::HoldDisk(node) => on_node("hold-disk", node),
        ActionKind::SyncDisk(node) => on_node("sync-disk", node),
        ActionKind::Cut { .. } => plain("cut"),
        ActionKind::Partition(_) => plain("partition"),
        ActionKind::Heal { .. } => plain("heal"),
        ActionKind::HealAll => plain("heal-all"),
        ActionKind::SetClockRate { node, .. } => on_node("clock-rate", node),
        ActionKind::JumpClock { node, .. } => on_node("clock-jump", node),
        ActionKind::SetRule { .. } | ActionKind::SetRuleAt { .. } => plain("rule"),
        ActionKind::Invoke { client, node, .. } => {
            let contact = node.or_else(|| Some(world.client(*client)?.contact));
            ActionJson { node: contact.map(|node| node.to_string()), ..of_client("invoke", client) }
        }
        ActionKind::Retry(client) => of_client("retry", client),
        ActionKind::GiveUp(client) => of_client("give-up", client),
        ActionKind::Command { node, .. } | ActionKind::PlainCommand { node, .. } => {
            on_node("command", node)
        }
        ActionKind::NodeAction { node, .. } => on_node("action", node),
        ActionKind::Choose { node, .. } | ActionKind::ChooseAtStart { node, .. } => {
            on_node("choose", node)
        }
        ActionKind::Loop => plain("loop"),
        ActionKind::FailSite(_) => plain("fail"),
        ActionKind::RecoverSite(_) => plain("recover"),
        ActionKind::Corrupt(node) => on_node("corrupt", node),
        ActionKind::Lie { node, .. } => on_node("lie", node),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_action_has_the_fields_of_its_kind() {
        let source = "protocol raft\nnodes 3\npace by-hand\ntimeout n1 election\ndrop n1->n3\n\
                      invoke A put x 1 to n2\ndeliver A->n2\nwait 5\n";
        let session = Session::from_text(source).unwrap();
        let run = RunJson { actions: session.actions_json(0, u64::MAX), ..session.json(None) };
        let written = |action: &ActionJson| {
            let json = serde_json::to_string(action).unwrap();
            json.split_once(",\"text\":").unwrap().0.replace('"', "")
        };
        let expected = [
            "{index:1,ms:0,action:fire,node:n1,timer:election",
            "{index:2,ms:0,action:drop,from:n1,to:n3,kind:PreVote,message:1",
            "{index:3,ms:0,action:invoke,client:A,node:n2",
            "{index:4,ms:0,action:deliver,from:A,to:n2,kind:request,message:2",
            "{index:5,ms:5,action:wait",
        ];
        assert_eq!(run.actions.iter().map(written).collect::<Vec<_>>(), expected);
        for (from, line) in (0..).zip(expected) {
            let slice = session.actions_json(from, 0);
            assert_eq!((slice.len(), written(&slice[0])), (1, line.to_owned()));
        }
        assert!(session.actions_json(9, 0).is_empty());
        assert_eq!(run.operations[0].client.as_deref(), Some("A"));
    }
}
