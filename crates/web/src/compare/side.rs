//! One side of a comparison: its protocol and settings, and what its run shows.

use consistency::Model;
use serde::Serialize;

use super::contender::Contender;
use super::measures::Measure;
use super::timeouts::{Timeout, timeouts_of};
use super::trial::{Fate, Trial};
use crate::bands::{Held, Run, Sent};
use consensus_playground::model::ids::{NodeId, RuleId};
use consensus_playground::protocol::{Descriptor, SettingRange};
use consensus_playground::protocols::python::examples;
use consensus_playground::scenario::Scenario;
use consensus_playground::scenario::comparison::{renumbered, word_and_rest};

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Side {
    pub protocol: &'static str,
    /// The protocol as written after `protocol` in a scenario, such as `raft` or `written zab`.
    pub subject: String,
    pub title: &'static str,
    #[serde(skip)]
    pub descriptor: &'static Descriptor,
    /// The protocols that the user can choose for this side, written as in `subject`.
    pub choices: Vec<&'static str>,
    /// The number of nodes that hold a copy of the key; `None` if the data is not replicated.
    pub replicas: Option<usize>,
    /// The replicas' names in this side's run. They begin at n2 if an extra helper is n1.
    pub replica_names: Vec<String>,
    pub helper: Option<Helper>,
    /// The name of the real product, such as ZooKeeper, if it serves reads locally while this model does not.
    pub reads_unlike: Option<&'static str>,
    /// The protocol's longest timeouts, in descending order.
    pub timeouts: Vec<Timeout>,
    /// For each fault, the nodes that it hits on this side.
    pub targets: Vec<Vec<usize>>,
    pub settings: Vec<SettingView>,
    pub rules: Vec<RuleView>,
    /// True if the protocol guarantees linearizability with these settings.
    #[serde(skip)]
    pub is_linearizable: bool,
    /// True if these settings and rules guarantee linearizability, and the run confirms it: it has checkable
    /// reads, none of them stale, and violates no invariant.
    pub is_never_stale: bool,
    pub bands: Vec<Vec<Held>>,
    /// For each change of leader, its time in milliseconds and the index of the new leader.
    pub elections: Vec<(u64, usize)>,
    /// The outcome of each request, in the order of the plan.
    pub operations: Vec<Sent>,
    /// The measurements for each group of clients. They are filled in last, as the groups depend on both
    /// runs.
    pub measures: Vec<Measure>,
    /// The id of the first invariant that the run violates, and the time in milliseconds.
    pub violation: Option<(&'static str, u64)>,
    /// The imported scenario steps that could not be applied to this side's protocol.
    pub skipped: Vec<String>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SettingView {
    pub id: &'static str,
    text: &'static str,
    range: &'static SettingRange,
    pub value: String,
    pub is_default: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RuleView {
    pub id: &'static str,
    text: &'static str,
    pub is_on: bool,
}

/// A node that the protocol needs but that holds no replica, such as a configuration service.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Helper {
    /// The helper's role, for display; `None` if it equals the role of the first replica.
    pub role: Option<&'static str>,
    /// True if the helper was added to the comparison's nodes; false if it is the comparison's node n1.
    pub is_extra: bool,
    pub site: Option<String>,
}

impl Side {
    /// True if the coordinator of each put first reads the current versions, because the client sends no
    /// causal context.
    pub fn reads_before_writing(&self) -> bool {
        let has = |id, value| self.settings.iter().any(|it| it.id == id && it.value == value);
        self.rules.iter().any(|rule| rule.id == "put-reads-first" && rule.is_on)
            && has("versions", "version-vectors")
            && has("context", "coordinator")
    }

    pub fn of(contender: &Contender, run: &mut Run, trial: &Trial, lines: &str) -> Side {
        let (added, helpers) = (contender.added, run.helpers);
        let shared = |node: NodeId| node.index().checked_sub(added.into());
        let fates = trial.fates.iter().enumerate();
        let operations: Vec<Sent> =
            fates.map(|(call, fate)| sent(run, call, fate, added)).collect();
        let (header, world) = (&run.loaded.scenario, &run.loaded.world);
        let (descriptor, config) = (header.descriptor(), &header.config);
        let settings =
            descriptor.settings.iter().zip(&config.settings).map(|(setting, &value)| SettingView {
                id: setting.id,
                text: setting.text,
                range: &setting.range,
                value: setting.print(value),
                is_default: value == setting.default,
            });
        let rules = (0..).map(RuleId).zip(descriptor.rules).map(|(id, rule)| RuleView {
            id: rule.id,
            text: rule.text,
            is_on: config.rules.contains(id),
        });
        let violation = world.violations().first().and_then(|violation| {
            Some((
                descriptor.invariants.get(usize::from(violation.invariant))?.id,
                run.shown(violation.at_ms)?,
            ))
        });
        let elections = run.loaded.observer.elections.iter();
        let is_linearizable = world.promises() == Model::Linearizable
            && header.entry().is_sound(config.nodes, &config.settings);
        let role = |node| world.node_view(NodeId(node)).role;
        let helper = (helpers > 0).then(|| Helper {
            role: Some(role(0)).filter(|own| *own != role(helpers)),
            is_extra: added > 0,
            site: contender.helper_site.clone(),
        });
        let example = config.source().and_then(|it| examples::name_of(it.source()));
        let hit = run.plan.faults.iter().map(|fault| fault.members(world.sites()).nodes());
        Side {
            descriptor,
            choices: Vec::new(),
            replicas: None,
            replica_names: (added..config.nodes).map(|node| NodeId(node).to_string()).collect(),
            helper,
            reads_unlike: example.filter(|name| *name == "zab").map(|_| "ZooKeeper"),
            timeouts: timeouts_of(run),
            targets: hit.map(|nodes| nodes.iter().filter_map(shared).collect()).collect(),
            is_linearizable,
            protocol: descriptor.id,
            subject: word_and_rest(lines.lines().next().unwrap_or_default()).1.to_owned(),
            title: descriptor.title,
            settings: settings.collect(),
            rules: rules.collect(),
            is_never_stale: is_linearizable
                && keeps_promise(header)
                && violation.is_none()
                && trial.fates.iter().any(|fate| fate.is_judged)
                && operations.iter().all(|operation| operation.stale_at_ms.is_none()),
            bands: run.bands().split_off(added.into()),
            elections: elections
                .filter_map(|(ms, node)| Some((run.shown(*ms)?, shared(*node)?)))
                .collect(),
            measures: Vec::new(),
            operations,
            violation,
            skipped: run.skipped.iter().map(|line| renumbered(line, -i32::from(added))).collect(),
        }
    }
}

/// True if the protocol's declared guarantee can be trusted: all its rules are enabled, and it is not defined
/// by source code or a WebAssembly module, whose declarations nothing verifies.
fn keeps_promise(header: &Scenario) -> bool {
    let config = &header.config;
    config.definition.is_none()
        && config.rules == header.descriptor().all_rules()
        && config.rules_off_at.is_empty()
}

/// The number of nodes that hold a copy of the first request's key after the warm-up; `None` if none does.
pub fn replicas_of(warm: &Run) -> Option<usize> {
    let world = &warm.loaded.world;
    let key = warm.plan.calls.first()?.operation.as_ref()?.key();
    let others = (warm.helpers..world.config().nodes).map(NodeId);
    // With a helper node, count all other nodes: they may still be waiting for it to assign their roles.
    let count = others.filter(|node| warm.helpers > 0 || world.keeps_copy(*node, key)).count();
    (count > 0).then_some(count)
}

/// The options that one side has as a rule and the other as a setting of the same name, and that are enabled
/// on only one side. Returns each name, and true if it is enabled on the first side.
pub fn differing_switches(sides: &[Side]) -> Vec<(&'static str, bool)> {
    let mut found = Vec::new();
    for side in 0..2 {
        for rule in &sides[side].rules {
            let opposite = if rule.is_on { "off" } else { "on" };
            if sides[1 - side].settings.iter().any(|it| it.id == rule.id && it.value == opposite) {
                found.push((rule.id, rule.is_on == (side == 0)));
            }
        }
    }
    found
}

/// The outcome of the request at index `call`, including the fields that only a comparison fills. `added` is
/// the number of helper nodes inserted before the replicas.
fn sent(run: &mut Run, call: usize, fate: &Fate, added: u16) -> Sent {
    let sent = run.operation(call);
    let replica = run.reply(call).and_then(|reply| reply.from.node());
    let step = run.loaded.record(call).and_then(|record| record.gave_up_step);
    let abandonment = run.loaded.observer.abandonments.iter().find(|it| Some(it.0) == step);
    Sent {
        waits: fate.waits,
        stale_at_ms: sent.stale_at_ms.filter(|_| fate.is_stale),
        replica: replica.and_then(|node| node.index().checked_sub(added.into())),
        is_refusal: fate.is_refusal,
        gave_up_ms: abandonment.and_then(|(_, ms)| run.shown(*ms)),
        awaits_end: fate.awaits_end(),
        ..sent
    }
}
