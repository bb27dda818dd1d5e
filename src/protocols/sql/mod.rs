//! Runs a user's SQL script as a protocol. The one node is a database server with its connections, as
//! `crates/sql` models them. The action `step-T1` lets the first connection send its next statement.

mod definition;
mod descriptor;

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use consistency::Model;
use sql::{Latitude, Run, Serial, Server, row_text};
use stdx::{Phrase, phrase};

pub use self::definition::Readings;
pub use self::descriptor::LEVEL_NAMES;
pub use self::descriptor::{ID, LEVELS};
use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::picture::{Arrangement, Picture, Tile};
use crate::model::view::{Field, MessageLabel, NodeView, Shape};
use crate::protocol::observation::Observation;
use crate::protocol::wording::{Form, NodeStep, Wording};
use crate::protocol::{Cluster, Context, Definition, Descriptor, Fault, Protocol, Request, Source};

/// The only node.
pub const SERVER: NodeId = NodeId(0);

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Sql;

/// The node's disk, which holds the parsed script from the protocol definition.
#[derive(Clone, Debug, Default)]
pub struct Disk(pub Option<Arc<Readings>>);

#[derive(Clone, Debug)]
pub struct Node {
    pub disk: Disk,
    pub run: Run,
}

/// An empty message type: the connections and the server exchange no simulated messages.
#[derive(Clone, Debug, Hash)]
pub(crate) enum NoMessage {}

/// Hashes nothing, because the script is the same in all states of a run.
impl Hash for Disk {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Links store this hash, so it avoids the model's internals. The steps determine the state, and the replies
/// are included so that the hash changes if a correction to the model changes a result.
impl Hash for Node {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        for step in self.run.steps() {
            (step.connection as u8, step.choice as u8).hash(hasher);
            self.run.server().reply(step.statement).map(|reply| reply.to_string()).hash(hasher);
        }
    }
}

fn summary(server: &Server) -> Phrase {
    let connections = 0..server.script().connections().len();
    match connections.filter(|&it| server.is_in_transaction(it)).count() {
        0 => "No transaction is open.".into(),
        open => phrase!("{0|transaction is|transactions are} open.", open),
    }
}

impl Protocol for Sql {
    type Node = Node;
    type Disk = Disk;
    type Message = NoMessage;
    type Ghost = ();

    const DESCRIPTOR: &'static Descriptor = &descriptor::DESCRIPTOR;

    fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        Some(definition::define(source))
    }

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        let start =
            disk.0.as_ref().and_then(|it| it.own[context.setting(0) as usize].as_ref().ok());
        Node {
            run: start.expect("a world refuses a level that cannot run its script").clone(),
            disk,
        }
    }

    fn on_command(&self, context: &mut Context<'_, Self>, node: &mut Node, command: u8, _: NodeId) {
        match node.run.step(command.into(), Latitude::Races) {
            Ok(runs) if runs.is_empty() => {
                context.refuse(phrase!("connection {0} has no further statement", command + 1));
            }
            Ok(mut runs) => {
                // Every step makes a choice, so that `choose` always applies to the next step.
                let name = |outcome: u16| outcome.to_string();
                let chosen = context.choose((runs.len() as u128, false), &mut |_| 0, &name);
                node.run = runs.swap_remove(chosen as usize);
            }
            Err(refusal) => context.refuse(refusal.description()),
        }
    }

    fn on_message(&self, _: &mut Context<'_, Self>, _: &mut Node, _: NodeId, message: &NoMessage) {
        match *message {}
    }

    fn on_timer(&self, _: &mut Context<'_, Self>, _: &mut Node, _: TimerId) {}

    fn on_request(&self, _: &mut Context<'_, Self>, _: &mut Node, _: &Request) {}

    fn check_invariants(
        &self,
        _: &mut (),
        cluster: &Cluster<'_, Self>,
        _: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        let Some(Node { run, .. }) = cluster.node(SERVER) else { return };
        if run.server().guarantees_serial_order() && run.serial() == Serial::Impossible {
            report(0, run.verdict().sentence);
        }
    }

    fn promises(&self, _: u16, _: &[u32]) -> Model {
        Model::ReadCommitted
    }

    fn is_randomised(&self, _: u16, _: &[u32]) -> bool {
        true
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, _: RuleSet) -> Disk {
        disk.clone()
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        lost.clone()
    }

    fn view(&self, node: &Node) -> NodeView {
        let table = |(name, rows): (&str, Vec<sql::Row>)| {
            Field::new(name, Vec::from_iter(rows.iter().map(|row| row_text(row))).join(", "))
        };
        let result = Field::new("result", node.run.verdict().label);
        let data = node.run.server().tables().into_iter().map(table).collect();
        NodeView { volatile: vec![result], data, ..self.disk_view(&node.disk) }
    }

    fn disk_view(&self, _: &Disk) -> NodeView {
        NodeView {
            role: "server",
            shape: Shape::Plain,
            period: 0,
            badges: Vec::new(),
            durable: Vec::new(),
            volatile: Vec::new(),
            logs: Vec::new(),
            data: Vec::new(),
        }
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        let tiles = vec![Tile::of(SERVER, Vec::new())];
        let summary = seen.node(SERVER).map(|it| summary(it.run.server())).unwrap_or_default();
        Picture { tiles, summary, has_sessions: true, ..Picture::new(Arrangement::Circle) }
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        let (before, after) = step.states::<Sql>()?;
        let has_stepped = after.run.steps().len() > before.run.steps().len();
        let Node { run, .. } = has_stepped.then_some(after)?;
        let sentence = run.transcript().sentence;
        let is_last = run.steps().len() == run.script().steps().count();
        Some(Wording::new(Form::Says(match is_last && run.serial() == Serial::Impossible {
            true => phrase!("{0}. No serial order gives this result", sentence),
            false => sentence,
        })))
    }

    fn waits_for_disk(&self, message: &NoMessage, _: RuleSet) -> bool {
        match *message {}
    }

    fn is_dead(&self, _: &Node, message: &NoMessage, _: RuleSet) -> bool {
        match *message {}
    }

    fn label(&self, message: &NoMessage) -> MessageLabel {
        match *message {}
    }

    fn message_kind(&self, message: &NoMessage) -> u8 {
        match *message {}
    }

    fn parse_disk(&self, _: &[&str], _: u16) -> Result<Disk, Phrase> {
        Err("no initial disk; the SQL inserts the first rows".into())
    }

    fn remembers(&self, _: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        None
    }
}
