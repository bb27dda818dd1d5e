//! The parts of a protocol that runs have exercised. A verdict says nothing about the others.

use std::hash::Hasher;

use serde::{Deserialize, Serialize};

use super::bounds::{MESSAGES_MAX, OPERATIONS_MAX, RECEIVER_MESSAGES_MAX};
use super::{Config, World};
use crate::model::caveat::{Caveat, UNTESTED_RULES};
use crate::model::cutoff::{Cutoff, Cutoffs};
use crate::model::ids::{NodeId, RuleSet};
use crate::protocol::Descriptor;
use crate::protocol::machine::Input;
use stdx::conclusion::LIMIT;
use stdx::stable_hash::StableHasher;
use stdx::{Phrase, phrase};

/// The handlers that have run, and the rules that were off where they would have affected a decision. Each
/// has one bit, at its index in the protocol's descriptor. Coverage is not part of a state or a fingerprint.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    messages: u64,
    timers: u64,
    commands: u64,
    /// A bit for each kind of client operation that was handled, at its index in `OPERATION_KINDS`.
    operations: u64,
    missed: u64,
    /// The invariants for which a module has reported facts; all, once a built-in protocol has a leader.
    pub(super) witnessed: u16,
    /// The limits of the simulator that were reached.
    pub(crate) cutoffs: Cutoffs,
}

/// The bit for an index. Indices above 63, which commands can have, share the last bit.
fn bit(place: usize) -> u64 {
    1 << place.min(63)
}

impl World {
    /// The coverage of the run so far.
    pub fn coverage(&self) -> Coverage {
        self.coverage
    }

    /// The verdict on the invariants of the run so far.
    #[cfg(target_arch = "wasm32")]
    pub fn invariants_conclusion(&self) -> stdx::conclusion::Conclusion {
        use stdx::conclusion::{Findings, NOTHING_CHECKED};
        let mut findings = Findings::default();
        for violation in self.violations() {
            findings.violation("counterexample", &violation.why);
        }
        let idle = self.coverage.is_idle().then(|| Coverage::IDLE.into());
        if let Some(doubt) = self.config.single_run_doubt().or(idle) {
            findings.gap(NOTHING_CHECKED, doubt);
        }
        for limit in self.coverage.reached_limits() {
            findings.gap(LIMIT, limit);
        }
        findings.evidence(self.step, "No invariant is violated so far.").conclude()
    }

    /// Records that a node's handler runs.
    pub(super) fn cover(&mut self, node: NodeId, input: &Input<'_>) {
        if self.config.has_lies() && self.is_liar(node) {
            return;
        }
        if self.is_disk_held(node) && self.config.source().is_none() {
            // Any rule may decide which messages wait for the disk, and handlers do not report that use, so
            // count every rule that is off as missed.
            self.coverage.miss(self.rules_off_at(node));
        }
        let coverage = &mut self.coverage;
        let (bits, place) = match input {
            Input::Message { message, .. } => {
                (&mut coverage.messages, self.machine.message_kind(message))
            }
            Input::Timer(timer) => (&mut coverage.timers, timer.0),
            Input::Request(request) | Input::RepeatedRequest(request) => {
                (&mut coverage.operations, request.operation.kind().number())
            }
            Input::Command { command, .. } => (&mut coverage.commands, *command),
            Input::Corrupt => return,
        };
        *bits |= bit(place.into());
    }

    /// Records the rules that are off and would have saved more of a node's disk from a crash.
    pub(super) fn cover_crash(&mut self, node: NodeId) {
        let (machine, rules) = (self.machine, self.rules_of(node));
        let disk = self.nodes[node.index()].disk_now(machine);
        let surviving = |rules| {
            let mut hasher = StableHasher::default();
            machine.hash_disk(&machine.surviving(disk, rules), &mut hasher);
            hasher.finish()
        };
        for rule in self.rules_off_at(node).iter() {
            if surviving(RuleSet(rules.0 | bit(rule.0.into()))) != surviving(rules) {
                self.coverage.missed |= bit(rule.0.into());
            }
        }
    }

    fn rules_off_at(&self, node: NodeId) -> RuleSet {
        RuleSet(self.descriptor.all_rules().0 & !self.rules_of(node).0)
    }
}

impl Coverage {
    /// The reason why an idle run is inconclusive.
    pub(crate) const IDLE: &str = "No handler ran, so the invariants were not tested.";

    /// Merges in the coverage of other runs of the same protocol.
    pub fn add(&mut self, other: Coverage) {
        self.messages |= other.messages;
        self.timers |= other.timers;
        self.commands |= other.commands;
        self.operations |= other.operations;
        self.missed |= other.missed;
        self.witnessed |= other.witnessed;
        self.cutoffs.add(other.cutoffs);
    }

    /// A sentence for each limit of the simulator that was reached. No option lifts these limits.
    pub fn reached_limits(&self) -> Vec<Phrase> {
        let mut limits = Vec::new();
        if self.cutoffs.contains(Cutoff::Network) {
            limits.push(phrase!(
                "The simulator lost messages at its limit of {0} in flight, or {1} to one receiver. Send \
                 fewer, or deliver them sooner.",
                MESSAGES_MAX,
                RECEIVER_MESSAGES_MAX
            ));
        }
        if self.cutoffs.contains(Cutoff::Operations) {
            limits.push(phrase!(
                "The clients stopped at the simulator's limit of {0} operations. Shorten the run, or slow \
                 the workload down.",
                OPERATIONS_MAX
            ));
        }
        if self.cutoffs.contains(Cutoff::Log) {
            let text =
                "A log reached the simulator's limit, and took no more requests. Shorten the run.";
            limits.push(text.into());
        }
        limits
    }

    /// True if a node has received a message or a request.
    pub(crate) fn has_traffic(&self) -> bool {
        self.messages | self.operations != 0
    }

    pub(crate) fn has_requests(&self) -> bool {
        self.operations != 0
    }

    /// True if no handler has run since the start.
    pub(crate) fn is_idle(&self) -> bool {
        !self.has_traffic() && self.timers | self.commands == 0
    }

    pub(crate) fn miss(&mut self, rules: RuleSet) {
        self.missed |= rules.0;
    }

    /// The rules that were off where they would have decided something.
    pub(crate) fn missed(&self) -> RuleSet {
        RuleSet(self.missed)
    }

    /// True if a module has reported no fact for the invariant at this index, so that nothing was checked.
    pub(crate) fn lacks_facts(&self, config: &Config, invariant: usize) -> bool {
        config.module().is_some() && self.witnessed >> invariant & 1 == 0
    }

    /// The source-code names of the handlers that never ran, and the total number of handlers.
    fn idle_handlers(&self, descriptor: &Descriptor, config: &Config) -> (Vec<String>, usize) {
        let is_source = config.source().is_some();
        let (mut idle, mut count) = (Vec::new(), 0);
        let mut note = |bits: u64, place: usize, prefix: &str, name: &str| {
            count += 1;
            if bits & bit(place) == 0 {
                idle.push(match is_source {
                    true => [prefix, &name.replace('-', "_")].concat(),
                    false => name.to_owned(),
                });
            }
        };
        for (place, kind) in descriptor.messages.iter().enumerate() {
            note(self.messages, place, "on_", kind.name);
        }
        for (place, kind) in descriptor.timers.iter().enumerate() {
            note(self.timers, place, "timeout_", kind.name);
        }
        for kind in descriptor.operations {
            note(self.operations, kind.number().into(), "client_", kind.name);
        }
        for (place, kind) in descriptor.commands.iter().enumerate() {
            let is_action = config.is_action(place as u8);
            note(self.commands, place, if is_action { "action_" } else { "command_" }, kind.name);
        }
        (idle, count)
    }

    fn fact_caveat(&self, descriptor: &Descriptor, config: &Config) -> Option<Caveat> {
        if config.definition.is_none()
            && descriptor.timer("election").is_some()
            && self.witnessed == 0
        {
            let text = "No leader was elected, so the invariants were not tested.";
            return Some(Caveat::gap("no-election", text.into()));
        }
        config.module()?;
        if descriptor.invariants.len() == 1 {
            let text = "The module has no invariant, except that no step may trap.".to_owned();
            let inconclusive = self.idle_handlers(descriptor, config).1 == 0;
            return Some(Caveat { kind: "no-invariant", text: text.into(), inconclusive });
        }
        let idle =
            descriptor.invariants.iter().enumerate().filter(|it| self.lacks_facts(config, it.0));
        let names = idle.map(|(_, invariant)| invariant.id).collect::<Vec<_>>().join(", ");
        let text =
            || phrase!("No node reported a leader or a decision for these invariants: {0}.", names);
        (!names.is_empty()).then(|| Caveat::gap("no-facts", text()))
    }

    /// The caveats about what runs with this coverage left untested. `off` holds the rules that were switched
    /// off in those runs.
    pub fn caveats(&self, descriptor: &Descriptor, config: &Config, off: RuleSet) -> Vec<Caveat> {
        let mut caveats = config.source_caveats();
        caveats.extend(self.reached_limits().into_iter().map(|text| Caveat::gap(LIMIT, text)));
        caveats.extend(self.fact_caveat(descriptor, config));
        // If user code handled no message, timer or command, then no election or replication has begun.
        let is_local =
            config.user_code().is_some() && self.messages | self.timers | self.commands == 0;
        let (idle, count) = self.idle_handlers(descriptor, config);
        let names = idle.join(", ");
        if count == 0 && config.code().is_some_and(|code| code.program().start_line().is_none()) {
            let text = "The source code has no handler, so nothing can happen.";
            caveats.push(Caveat { kind: "handlers", text: text.into(), inconclusive: true });
        } else if idle.len() == count && count > 0 {
            let text = match config.user_code() {
                Some(_) => phrase!("No handler ran: {0}.", names),
                None => "No handler ran, since no client sent a request and no timer fired.".into(),
            };
            caveats.push(Caveat::gap("handlers", text));
        } else if is_local
            && config.nodes > 1
            && !descriptor.messages.is_empty()
            && !descriptor.timers.is_empty()
        {
            let text = "Only client requests were handled: no timer fired, and no node heard from another.";
            caveats.push(Caveat::gap("handlers", text.into()));
        } else if !idle.is_empty() && config.scripted().is_none() {
            caveats
                .push(Caveat::note("handlers", phrase!("These handlers never ran: {0}.", names)));
        }
        let unused = off.iter().filter(|rule| !self.missed().contains(*rule));
        let unused: Vec<&str> =
            unused.map(|rule| descriptor.rules[usize::from(rule.0)].id).collect();
        if !unused.is_empty() {
            let text = phrase!(
                "These rules are off but never decided anything, so they may still be needed: {0}. Allow the \
                 events that they guard against, such as retries or crashes.",
                unused.join(", ")
            );
            caveats.push(Caveat::gap(UNTESTED_RULES, text));
        }
        caveats
    }
}

impl Config {
    /// The definition, if source code defines the protocol.
    pub fn source(&self) -> Option<&crate::protocol::Definition> {
        self.definition.as_ref().filter(|definition| definition.declarations.code.is_some())
    }

    /// If the source code lists its own steps, as an SQL script does, its run at each isolation level.
    pub fn scripted(&self) -> Option<&[crate::protocol::definition::ScriptedRun]> {
        self.definition.as_ref()?.declarations.scripted.as_deref()
    }

    /// The definition, if a scenario carries its text after the line `program`.
    pub fn text(&self) -> Option<&crate::protocol::Definition> {
        self.source().or(self.scripted().and(self.definition.as_ref()))
    }

    /// The module, if one defines the protocol.
    pub fn module(&self) -> Option<&dyn crate::protocol::node_module::NodeModule> {
        self.definition.as_ref()?.declarations.module.as_deref()
    }

    /// The definition, if source code or a module defines the protocol. These declare their own guarantee.
    pub(crate) fn user_code(&self) -> Option<&crate::protocol::Definition> {
        self.definition.as_ref().filter(|definition| definition.machine().is_none())
    }

    /// False if source code declares `eventually_`, `sometimes_` or `promises`: one run checks none of them.
    pub fn has_only_invariants(&self) -> bool {
        self.source().is_none_or(|it| !it.declarations.has_liveness && it.promised().is_none())
            && self.design().is_none_or(|design| design.sometimes.is_empty())
    }

    /// The caveats about what checking the invariants of a single run leaves unchecked.
    #[cfg(target_arch = "wasm32")]
    pub fn single_run_caveats(&self) -> Vec<Caveat> {
        let mut caveats = self.source_caveats();
        caveats.retain(|caveat| caveat.kind != "directives");
        if !self.has_only_invariants() {
            let text = "The code also declares liveness or a consistency model, which this list does not \
                        check. Explore does.";
            caveats.push(Caveat::note("unchecked", text.into()));
        }
        caveats
    }

    /// Why a run without a violation does not show that the invariants hold, if it does not.
    #[cfg(target_arch = "wasm32")]
    pub fn single_run_doubt(&self) -> Option<Phrase> {
        let mut caveats = self.single_run_caveats().into_iter();
        caveats.find(|it| it.inconclusive || it.kind == "no-invariant").map(|it| it.text)
    }

    /// A note that the `#:` directives of a course task were ignored. It accompanies a failure, since the
    /// assumptions in those directives may rule that failure out.
    pub fn ignored_directives(&self) -> Option<Caveat> {
        let caveat = self.source_caveats().into_iter().find(|it| it.kind == "directives")?;
        Some(Caveat::note(caveat.kind, caveat.text))
    }

    /// The caveats about a protocol's source code that apply to every run; empty for a built-in protocol.
    pub fn source_caveats(&self) -> Vec<Caveat> {
        let Some(source) = self.source() else { return Vec::new() };
        let (declared, mut caveats) = (&source.declarations, Vec::new());
        if !declared.misnamed.is_empty() {
            let text = phrase!(
                "Nothing calls or reads {0}. An invariant's name begins with always_, a liveness property's \
                 with eventually_, and promises is the name of a consistency model. An action_ has no \
                 inputs.",
                declared.misnamed.join(", ")
            );
            caveats.push(Caveat::gap("misnamed", text));
        }
        if let Some(fault) =
            self.code().and_then(|code| code.invalid_declaration(self.nodes, &self.settings))
        {
            let text = phrase!(
                "With these nodes and settings, the declaration in line {0} is invalid, so the source's own \
                 settings decided the cluster and the budget: {1}.",
                fault.line,
                fault.message
            );
            caveats.push(Caveat::gap("declarations", text));
        }
        for (line, kind) in self.code().iter().flat_map(|code| code.program().unsent_messages()) {
            let text = phrase!(
                "Line {0} builds the message {1}, which is discarded and never sent. Pass the message to \
                 send or broadcast.",
                line,
                kind
            );
            caveats.push(Caveat::gap("unsent", text));
        }
        for name in &declared.lasting {
            let text = phrase!(
                "eventually_{0} may become false again. To check that a property stays true, begin the name \
                 with eventually_always_.",
                name
            );
            caveats.push(Caveat::note("one-moment", text));
        }
        if !declared.uncalled.is_empty() {
            let text = phrase!("Nothing calls these functions: {0}.", declared.uncalled.join(", "));
            caveats.push(Caveat::note("uncalled", text));
        }
        let mut directives =
            source.source().lines().filter_map(|line| line.trim_start().strip_prefix("#:"));
        if directives.clone().next().is_some() {
            let text = "Lines that begin with #: were ignored; they apply when a task is graded."
                .to_owned();
            let has_property = directives
                .any(|line| matches!(line.split_whitespace().next(), Some("always" | "reach")));
            caveats.push(Caveat {
                kind: "directives",
                text: text.into(),
                inconclusive: has_property,
            });
        }
        // The last invariant is `no-failure`, which every source has.
        if source.descriptor.invariants.len() == 1 {
            let text = "The source code has no invariant, except that no handler may fail.";
            let Descriptor { messages, timers, operations, commands, .. } = source.descriptor;
            let handlers = messages.len() + timers.len() + operations.len() + commands.len();
            let inconclusive = handlers == 0 && self.has_only_invariants();
            caveats.push(Caveat { kind: "no-invariant", text: text.into(), inconclusive });
        }
        caveats
    }
}
