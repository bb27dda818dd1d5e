//! Links in the `#v1.` format encode eight kinds of action like an operator's command: as a node, a command
//! index and an argument. Reserved values, which no real command or node can have, distinguish the kinds.
//! Stored links contain these values, so they must never change.

use super::actions::node;
use super::pack::{Read, Reader, Writer};
use crate::model::action::{ActionKind, OUTCOMES_MAX};
use crate::model::ids::{NODES_MAX, NodeId};
use crate::model::sites::SITES_MAX;

/// Reserved argument values: this one marks a command without an argument, and the next a node's action.
const NO_ARGUMENT: u16 = 65_535;
const NODE_ACTION: u16 = 65_534;

/// The command of an action that calls no handler. Its argument is one of the following numbers, plus the
/// outcome of a choice or the index of a site.
const NO_HANDLER: u8 = 255;
const CHOOSE: u16 = 0;
const CHOOSE_AT_START: u16 = 1024;
const LOOP: u16 = 2048;
const FAIL_SITE: u16 = 3072;
const RECOVER_SITE: u16 = 4096;

const _: () = assert!(OUTCOMES_MAX <= CHOOSE_AT_START - CHOOSE);

pub(super) struct StoredCommand {
    node: NodeId,
    command: u8,
    argument: u16,
}

impl StoredCommand {
    pub fn of(kind: &ActionKind) -> Option<Self> {
        let no_node = NodeId(0);
        let (node, command, argument) = match *kind {
            ActionKind::Command { node, command, argument } => (node, command, argument.0),
            ActionKind::PlainCommand { node, command } => (node, command, NO_ARGUMENT),
            ActionKind::NodeAction { node, action } => (node, action, NODE_ACTION),
            ActionKind::Choose { node, outcome } => (node, NO_HANDLER, CHOOSE + outcome),
            ActionKind::ChooseAtStart { node, outcome } => {
                (node, NO_HANDLER, CHOOSE_AT_START + outcome)
            }
            ActionKind::Loop => (no_node, NO_HANDLER, LOOP),
            ActionKind::FailSite(site) => (no_node, NO_HANDLER, FAIL_SITE + u16::from(site)),
            ActionKind::RecoverSite(site) => (no_node, NO_HANDLER, RECOVER_SITE + u16::from(site)),
            _ => return None,
        };
        Some(StoredCommand { node, command, argument })
    }

    pub fn action(self) -> Read<ActionKind> {
        let StoredCommand { node, command, argument } = self;
        let site = |first: u16| {
            u8::try_from(argument.checked_sub(first)?).ok().filter(|it| *it < SITES_MAX)
        };
        Ok(match (command, argument) {
            (NO_HANDLER, CHOOSE..CHOOSE_AT_START) => {
                ActionKind::Choose { node, outcome: argument - CHOOSE }
            }
            (NO_HANDLER, CHOOSE_AT_START..LOOP) => {
                ActionKind::ChooseAtStart { node, outcome: argument - CHOOSE_AT_START }
            }
            (NO_HANDLER, LOOP) => ActionKind::Loop,
            (NO_HANDLER, _) if let Some(site) = site(FAIL_SITE) => ActionKind::FailSite(site),
            (NO_HANDLER, _) if let Some(site) = site(RECOVER_SITE) => ActionKind::RecoverSite(site),
            (_, NO_ARGUMENT) => ActionKind::PlainCommand { node, command },
            (_, NODE_ACTION) => ActionKind::NodeAction { node, action: command },
            (_, ..NODES_MAX) => ActionKind::Command { node, command, argument: NodeId(argument) },
            _ => {
                return Err(
                    format!("a command's argument, expected a node, found {argument}").into()
                );
            }
        })
    }

    pub fn write(self, out: &mut Writer) {
        out.number(self.node.0);
        out.byte(self.command);
        out.number(self.argument);
    }

    pub fn read(reader: &mut Reader<'_>) -> Read<Self> {
        let (node, command) = (node(reader)?, reader.byte("the command")?);
        let argument = reader.number("a node", u16::MAX.into())? as u16;
        Ok(StoredCommand { node, command, argument })
    }
}
