//! What a node knows of the world, and the effects that it asks for.

use std::rc::Rc;

use crate::wire::Effect;
use crate::{Descriptor, EntryContent, Message, NodeId, Outcome, RaftState, Request, View};

/// The surroundings of a step. A method panics if it gets a name that the descriptor lacks.
#[derive(Default)]
pub struct Context {
    pub(crate) descriptor: Rc<Descriptor>,
    pub(crate) me: NodeId,
    pub(crate) nodes: u16,
    pub(crate) settings: Vec<u32>,
    pub(crate) rules: u64,
    pub(crate) now_ms: Option<u64>,
    pub(crate) effects: Vec<Effect>,
}

#[track_caller]
fn index<T>(what: &str, name: &str, all: &[T], name_of: impl Fn(&T) -> &str) -> u8 {
    match all.iter().position(|item| name_of(item) == name) {
        Some(index) => index as u8,
        None => panic!("the descriptor has no {what} “{name}”"),
    }
}

impl Context {
    pub(crate) fn new(descriptor: Descriptor) -> Self {
        Context { descriptor: Rc::new(descriptor), ..Context::default() }
    }

    /// This node.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// The number of nodes.
    pub fn nodes(&self) -> u16 {
        self.nodes
    }

    /// All nodes but this one.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.me).chain(self.me + 1..self.nodes)
    }

    /// The node's clock, in milliseconds. It needs [`Descriptor::reads_clock`].
    #[track_caller]
    pub fn now_ms(&self) -> u64 {
        self.now_ms.expect("now_ms() needs reads_clock() in the descriptor")
    }

    /// The value of a setting; of a choice, its index.
    #[track_caller]
    pub fn setting(&self, name: &str) -> u32 {
        self.settings[usize::from(index("setting", name, &self.descriptor.settings, |it| &it.name))]
    }

    /// True if a rule is on.
    #[track_caller]
    pub fn is_on(&self, rule: &str) -> bool {
        self.rules >> index("rule", rule, &self.descriptor.rules, |it| &it.name) & 1 == 1
    }

    /// Like [`Context::is_on`], where the rule decides something. The page cites the rule at this step.
    #[track_caller]
    pub fn enforces(&mut self, rule: &str) -> bool {
        let rule = index("rule", rule, &self.descriptor.rules, |it| &it.name);
        self.effects.push(Effect::Enforces(rule));
        self.rules >> rule & 1 == 1
    }

    /// Sends a message, once the writes of this step are durable. The result takes a label and fields.
    #[track_caller]
    pub fn send(&mut self, to: NodeId, kind: &str, bytes: Vec<u8>) -> &mut Message {
        let kind = index("message", kind, &self.descriptor.messages, |it| &it.name);
        let message = Message { kind, bytes: bytes.into(), ..Message::default() };
        match self.effects.push_mut(Effect::Send(to, message)) {
            Effect::Send(_, message) => message,
            _ => unreachable!(),
        }
    }

    /// Starts or restarts a timer. It fires once, after a random time within these bounds.
    #[track_caller]
    pub fn arm(&mut self, timer: &str, min_ms: u32, max_ms: u32) {
        let timer = index("timer", timer, &self.descriptor.timers, |it| &it.0);
        self.effects.push(Effect::Arm(timer, min_ms, max_ms));
    }

    /// Stops a timer, if it runs.
    #[track_caller]
    pub fn disarm(&mut self, timer: &str) {
        let timer = index("timer", timer, &self.descriptor.timers, |it| &it.0);
        self.effects.push(Effect::Disarm(timer));
    }

    /// Answers a client. `index` is the last log index that the outcome reflects, or zero without a log.
    pub fn reply(&mut self, request: &Request, outcome: Outcome, index: u64) {
        self.effects.push(Effect::Reply(request.clone(), outcome, index));
    }

    /// Tells a client to ask another node.
    pub fn redirect(&mut self, request: &Request, node: Option<NodeId>) {
        self.effects.push(Effect::Redirect(request.clone(), node));
    }

    /// Tells the operator why a command is not carried out.
    pub fn refuse(&mut self, reason: &str) {
        self.effects.push(Effect::Refuse(reason.into()));
    }

    /// Writes a record to the disk. The writes of one step are atomic.
    pub fn write(&mut self, key: u64, bytes: Vec<u8>) {
        self.effects.push(Effect::Write(key, bytes.into()));
    }

    /// Deletes a record.
    pub fn delete(&mut self, key: u64) {
        self.effects.push(Effect::Delete(key));
    }

    /// Lets this step's messages leave before its writes are durable. A crash before the node's next step
    /// loses those writes.
    pub fn defer_sync(&mut self) {
        self.effects.push(Effect::DeferSync);
    }

    /// Replaces the node's view. With [`crate::Invariant::Raft`] only its fields and data are used.
    pub fn show(&mut self, view: View) {
        self.effects.push(Effect::Show(view));
    }

    /// Reports that the node leads an epoch, for [`crate::Invariant::ElectionSafety`].
    pub fn leads(&mut self, epoch: u64) {
        self.effects.push(Effect::Leads(epoch));
    }

    /// Reports the value that is decided at an index, for [`crate::Invariant::Agreement`].
    pub fn decides(&mut self, index: u64, value: impl Into<String>) {
        self.effects.push(Effect::Decides(index, value.into()));
    }

    /// Reports the state for [`crate::Invariant::Raft`]: at each boot, and whenever it changes.
    pub fn raft_state(&mut self, state: RaftState) {
        self.effects.push(Effect::RaftState(state));
    }

    /// Reports the new last entry of a Raft log, which replaces all from its index on. Indices begin at one.
    /// A boot reports every entry.
    pub fn raft_entry(&mut self, index: u64, term: u64, content: EntryContent) {
        self.effects.push(Effect::RaftEntry(index, term, content));
    }

    /// Reports that a write in a Raft log took effect, for the invariant `exactly-once`.
    pub fn executes(&mut self, index: u64, request: &Request) {
        self.effects.push(Effect::Executes(index, request.clone()));
    }
}
