//! Defines [`Action`], a timestamped event. Applying actions is the only way to change a simulation.
//!
//! Actions hold ids, never payloads, so one type serves every protocol. The user's clicks, a scheduler's
//! choices, the run stored in a link and the counterexample of a search are all lists of actions.

use serde::Serialize;

use crate::model::ids::{ClientId, EndpointSet, MessageId, NodeId, RuleId, TimerId};
use crate::model::operation::{Operation, Text};

/// An event in the simulation, with the time at which it happens.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Action {
    /// The simulation time of the event, in milliseconds. Time never goes back, so a time in the past means
    /// "now".
    pub at_ms: u64,
    /// The event.
    pub kind: ActionKind,
}

/// An event in a world.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ActionKind {
    /// Time passes and nothing else happens.
    Wait,
    /// A message arrives.
    Deliver(MessageId),
    /// A message is lost.
    Drop(MessageId),
    /// The network makes a copy of a message.
    Duplicate(MessageId),
    /// The network delays a message beyond its planned arrival time.
    Delay {
        /// The message held up.
        message: MessageId,
        /// By how much, in milliseconds.
        by_ms: u32,
    },
    /// A timer fires, either when it is due or earlier if it is triggered manually.
    Fire {
        /// The owner of the timer.
        node: NodeId,
        /// The timer, among those of its node.
        timer: TimerId,
    },
    /// A node stops; its memory is gone, its disk stays.
    Crash(NodeId),
    /// A crashed node starts again from its disk.
    Restart(NodeId),
    /// A node stands still (a long garbage collection): it keeps its memory, and messages wait.
    Pause(NodeId),
    /// A paused node goes on.
    Resume(NodeId),
    /// The disk of a crashed node is lost.
    LoseDisk(NodeId),
    /// A node's writes stop reaching its disk. Whatever depends on those writes waits, unless the protocol
    /// rule that requires the wait is turned off.
    HoldDisk(NodeId),
    /// The writes held back reach the disk.
    SyncDisk(NodeId),
    /// Messages from one set of nodes to another no longer arrive (one way).
    Cut {
        /// The senders.
        from: Box<EndpointSet>,
        /// The receivers.
        to: Box<EndpointSet>,
    },
    /// These nodes are cut off from all others, both ways.
    Partition(Box<EndpointSet>),
    /// Messages from one set of nodes to another arrive again (one way).
    Heal {
        /// The senders.
        from: Box<EndpointSet>,
        /// The receivers.
        to: Box<EndpointSet>,
    },
    /// Every cut is healed.
    HealAll,
    /// Sets the rate at which a node's clock runs from now on; 1000 means no drift.
    SetClockRate {
        /// The owner of the clock.
        node: NodeId,
        /// The local milliseconds that pass in 1000 ms of simulation time.
        rate_permille: u32,
    },
    /// A node's clock jumps ahead.
    JumpClock {
        /// The owner of the clock.
        node: NodeId,
        /// By how much, in milliseconds.
        ahead_ms: u32,
    },
    /// A rule of the protocol is switched on or off at all nodes.
    SetRule {
        /// The rule.
        rule: RuleId,
        /// True to turn the rule on, false to turn it off.
        on: bool,
    },
    /// A rule of the protocol is switched on or off at one node, as while a cluster is upgraded.
    SetRuleAt {
        /// The node for which the rule changes.
        node: NodeId,
        /// The rule.
        rule: RuleId,
        /// True to turn the rule on at this node, false to turn it off.
        on: bool,
    },
    /// A client calls an operation.
    Invoke {
        /// The caller.
        client: ClientId,
        /// The node that receives the request; `None` for the node that the client contacted last.
        node: Option<NodeId>,
        /// The operation.
        operation: Operation,
    },
    /// A client sends its open request again, to the next node.
    Retry(ClientId),
    /// A client stops waiting; the operation stays open in the history for ever.
    GiveUp(ClientId),
    /// An operator's command to one node, such as a leadership transfer.
    Command {
        /// The node commanded.
        node: NodeId,
        /// An index into [`crate::protocol::Descriptor::commands`].
        command: u8,
        /// The node the command is about.
        argument: NodeId,
    },
    /// A node becomes Byzantine for the rest of the run: it stops following its protocol, and sends only the
    /// forged messages that are chosen for it.
    Corrupt(NodeId),
    /// A Byzantine node sends a forged message.
    Lie {
        /// The Byzantine sender.
        node: NodeId,
        /// The receiver.
        to: NodeId,
        /// The message as its protocol prints it: one of [`crate::world::World::lies`].
        claim: Text,
    },
    /// An operator's command without an argument: `command n1 flush`.
    PlainCommand {
        /// The node that gets it.
        node: NodeId,
        /// An index into [`crate::protocol::Descriptor::commands`].
        command: u8,
    },
    /// A step that the node may take at any time: `action n1 work`.
    NodeAction {
        /// The node that takes it.
        node: NodeId,
        /// An index into [`crate::protocol::Descriptor::commands`].
        action: u8,
    },
    /// Sets the outcome of the node's next choice that has none yet: `choose n1 0`.
    Choose {
        /// The node that will choose.
        node: NodeId,
        /// The index of an option.
        outcome: u16,
    },
    /// Sets the outcome of a choice that the node makes when it first starts, and then starts the cluster
    /// again from the beginning: `choose n1 0 at start`.
    ChooseAtStart {
        /// The node that chooses.
        node: NodeId,
        /// The index of an option.
        outcome: u16,
    },
    /// The rest of the run repeats for ever. This mark changes nothing.
    Loop,
    /// The last action of `fail ireland`, which stops the clients of the site at this index.
    FailSite(u8),
    /// The last action of `recover ireland`, after which the site's clients send again.
    RecoverSite(u8),
}

/// The limit on the number of outcomes of one choice that an action can select from, and on the number of
/// outcomes of one step that a search tries.
pub const OUTCOMES_MAX: u16 = 1024;

/// The call of a handler for an entry of [`crate::protocol::Descriptor::commands`].
#[derive(Clone, Copy)]
pub struct CommandCall {
    pub node: NodeId,
    pub command: u8,
    /// The node itself, for a handler that takes no argument.
    pub argument: NodeId,
}

impl ActionKind {
    /// Makes an action of this event at the time `at_ms`.
    pub fn at(self, at_ms: u64) -> Action {
        Action { at_ms, kind: self }
    }

    /// The call that an operator's command or a node's action makes.
    pub fn command_call(&self) -> Option<CommandCall> {
        match *self {
            ActionKind::Command { node, command, argument } => {
                Some(CommandCall { node, command, argument })
            }
            ActionKind::PlainCommand { node, command }
            | ActionKind::NodeAction { node, action: command } => {
                Some(CommandCall { node, command, argument: node })
            }
            _ => None,
        }
    }

    /// True if a site fails or recovers.
    pub fn is_about_site(&self) -> bool {
        matches!(self, ActionKind::FailSite(_) | ActionKind::RecoverSite(_))
    }

    /// The message that the action delivers, drops, duplicates or delays, if any.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            ActionKind::Deliver(message)
            | ActionKind::Drop(message)
            | ActionKind::Duplicate(message)
            | ActionKind::Delay { message, .. } => Some(*message),
            _ => None,
        }
    }

    /// Replaces the id of the message that the action refers to. Other actions are left unchanged.
    pub(crate) fn set_message(&mut self, to: MessageId) {
        match self {
            ActionKind::Deliver(message)
            | ActionKind::Drop(message)
            | ActionKind::Duplicate(message)
            | ActionKind::Delay { message, .. } => *message = to,
            _ => {}
        }
    }
}

/// Declares the parameters that actions can have: for each, a field of `Inputs` and a variant of `Input`.
macro_rules! inputs {
    ($($(#[$doc:meta])* $input:ident: $type:ty = $unused:expr,)*) => {
        /// The parameters from which an action is built. Each kind of action ignores the fields that it does
        /// not use.
        #[derive(Clone, Debug)]
        #[allow(missing_docs)] // Each is documented at the field of `ActionKind` that it stands for.
        pub struct Inputs {
            $($(#[$doc])* pub $input: $type,)*
        }

        impl Default for Inputs {
            fn default() -> Self {
                Inputs { $($input: $unused,)* }
            }
        }

        /// Identifies a field of [`Inputs`]. Each variant is spelled like its field.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, non_camel_case_types)]
        pub enum Input {
            $($input,)*
        }

        impl Input {
            /// The placeholder for this input in [`ActionForm::line`], such as `{node}`.
            pub fn name(self) -> &'static str {
                match self {
                    $(Input::$input => concat!("{", stringify!($input), "}"),)*
                }
            }
        }
    };
}

inputs! {
    message: MessageId = MessageId(0),
    by_ms: u32 = 0,
    node: NodeId = NodeId(0),
    timer: TimerId = TimerId(0),
    from: Box<EndpointSet> = Box::default(),
    to: Box<EndpointSet> = Box::default(),
    rate_permille: u32 = 0,
    ahead_ms: u32 = 0,
    rule: RuleId = RuleId(0),
    on: bool = false,
    client: ClientId = ClientId(0),
    /// The node to which a client sends its request, if the action names one.
    asked: Option<NodeId> = None,
    operation: Operation = Operation::Get { key: Text::default() },
    command: u8 = 0,
    argument: NodeId = NodeId(0),
    claim: Text = Text::default(),
    outcome: u16 = 0,
    site: u8 = 0,
}

/// How one kind of action is represented in scenario text, in links and in the page's requests.
#[derive(Debug)]
pub struct ActionForm {
    /// The numeric code of this kind of action.
    pub code: ActionCode,
    /// The name of this kind of action in the page's requests.
    pub word: &'static str,
    /// The template of the action's line in a scenario, with a placeholder for each input.
    pub line: &'static str,
    /// Its inputs, in the order in which links hold them.
    pub inputs: &'static [Input],
}

/// Declares all kinds of action in one table, so that each kind's code, syntax and inputs stay consistent.
macro_rules! actions {
    ($($code:literal $kind:ident { $($field:tt: $input:ident),* } $word:literal $line:literal;)*) => {
        /// The kinds of action as numbers, in links and in what the page draws. Append only.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[repr(u8)]
        #[allow(missing_docs)] // Each is documented at the ActionKind of the same name.
        pub enum ActionCode {
            $($kind = $code,)*
        }

        /// All kinds of action, by their numbers.
        pub const ACTION_FORMS: &[ActionForm] = &[$(ActionForm {
            code: ActionCode::$kind,
            word: $word,
            line: $line,
            inputs: &[$(Input::$input),*],
        }),*];

        impl ActionKind {
            /// The kind as a number.
            pub fn code(&self) -> ActionCode {
                match self {
                    $(ActionKind::$kind { .. } => ActionCode::$kind,)*
                }
            }

            /// The parameters of this action.
            pub fn inputs(&self) -> Inputs {
                let mut inputs = Inputs::default();
                match self {
                    $(ActionKind::$kind { $($field: $input),* } => { $(inputs.$input.clone_from($input);)* })*
                }
                inputs
            }
        }

        impl ActionForm {
            /// Builds an action of this kind from its parameters.
            pub fn action(&self, inputs: Inputs) -> ActionKind {
                match self.code {
                    $(ActionCode::$kind => ActionKind::$kind { $($field: inputs.$input),* },)*
                }
            }
        }
    };
}

actions! {
    0 Wait {} "wait" "time passes";
    1 Deliver { 0: message } "deliver" "deliver {message}";
    2 Drop { 0: message } "drop" "drop {message}";
    3 Duplicate { 0: message } "duplicate" "duplicate {message}";
    4 Delay { message: message, by_ms: by_ms } "delay" "delay {message} by {by_ms} ms";
    5 Fire { node: node, timer: timer } "fire" "timeout {node} {timer}";
    6 Crash { 0: node } "crash" "crash {node}";
    7 Restart { 0: node } "restart" "restart {node}";
    8 Pause { 0: node } "pause" "pause {node}";
    9 Resume { 0: node } "resume" "resume {node}";
    10 LoseDisk { 0: node } "lose-disk" "lose-disk {node}";
    11 HoldDisk { 0: node } "hold-disk" "hold-disk {node}";
    12 SyncDisk { 0: node } "sync-disk" "sync-disk {node}";
    13 Cut { from: from, to: to } "cut" "cut {from} -> {to}";
    14 Partition { 0: from } "partition" "partition {from}";
    15 Heal { from: from, to: to } "heal" "heal {from} -> {to}";
    16 HealAll {} "heal-all" "heal";
    17 SetClockRate { node: node, rate_permille: rate_permille }
        "clock-rate" "clock {node} rate {rate_permille}";
    18 JumpClock { node: node, ahead_ms: ahead_ms } "clock-jump" "clock {node} ahead {ahead_ms}";
    19 SetRule { rule: rule, on: on } "rule" "rule {rule} {on}";
    20 Invoke { client: client, node: asked, operation: operation }
        "invoke" "invoke {client} {operation} {asked}";
    21 Retry { 0: client } "retry" "retry {client}";
    22 GiveUp { 0: client } "give-up" "give-up {client}";
    23 Command { node: node, command: command, argument: argument }
        "command" "command {node} {command} {argument}";
    24 SetRuleAt { node: node, rule: rule, on: on } "rule" "rule {rule} {on} for {node}";
    25 Corrupt { 0: node } "corrupt" "corrupt {node}";
    26 Lie { node: node, to: argument, claim: claim } "lie" "lie {node} {argument} {claim}";
    27 PlainCommand { node: node, command: command } "command" "command {node} {command}";
    28 NodeAction { node: node, action: command } "action" "action {node} {command}";
    29 Choose { node: node, outcome: outcome } "choose" "choose {node} {outcome}";
    30 ChooseAtStart { node: node, outcome: outcome } "choose" "choose {node} {outcome} at start";
    31 Loop {} "loop" "loop";
    32 FailSite { 0: site } "fail" "fail {site}";
    33 RecoverSite { 0: site } "recover" "recover {site}";
}

impl ActionKind {
    /// The entry of `ACTION_FORMS` for this kind of action.
    pub fn form(&self) -> &'static ActionForm {
        &ACTION_FORMS[self.code() as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_stands_at_its_number_and_makes_what_it_is_made_of() {
        for (number, form) in ACTION_FORMS.iter().enumerate() {
            assert_eq!(form.code as usize, number);
            let action = form.action(Inputs { node: NodeId(2), on: true, ..Inputs::default() });
            assert_eq!(action.form().code, form.code);
            assert_eq!(form.action(action.inputs()), action);
            let is_said = |input: &Input| form.line.contains(input.name());
            assert!(form.inputs.iter().all(is_said), "{form:?}");
        }
    }
}
