//! Encodes actions as bytes: the [`ActionCode`], then the inputs in the order given by [`ACTION_FORMS`].
//! Clients and list indices take one byte each, nodes are variable-length numbers, sets of nodes are bit
//! masks, and a text is preceded by its length.

use super::commands::StoredCommand;
use super::pack::{Read, Reader, Writer};
use super::steps::unknown;
use crate::model::action::{ACTION_FORMS, ActionCode, ActionKind, Input, Inputs};
use crate::model::ids::{
    CLIENTS_MAX, ClientId, Endpoint, EndpointSet, NODES_MAX, NodeId, NodeSet, RuleId, TimerId,
};
use crate::model::operation::{OPERATION_KINDS, Operation, TEXT_BYTES_MAX};
use crate::protocol::Descriptor;
use crate::scenario::bounds::WORDS_BYTES_MAX;
use crate::world::bounds::{RATE_PERMILLE_MAX, SPAN_MS_MAX};

/// Operation codes below this value share a byte with the client. This value means that the code follows in a
/// byte of its own.
const OPERATION_FOLLOWS: u8 = 7;

/// A prefix byte for an action whose sets do not fit a bit mask: the action's code follows, and its sets are
/// written as lists. It is the highest code, so that new action codes can count up without reaching it.
const LISTS_FOLLOW: u8 = 0x3F;

const MEMBERS_MAX: u16 = NODES_MAX + CLIENTS_MAX as u16;

pub(super) fn write_action(out: &mut Writer, kind: &ActionKind) {
    if let Some(command) = StoredCommand::of(kind) {
        out.byte(ActionCode::Command as u8);
        return command.write(out);
    }
    let sides = match kind {
        ActionKind::Cut { from, to } | ActionKind::Heal { from, to } => [Some(from), Some(to)],
        ActionKind::Partition(side) => [Some(side), None],
        _ => [None, None],
    };
    let sides = sides.into_iter().flatten();
    if sides
        .clone()
        .any(|side| EndpointSet::from(NodeSet::from_bits(side.nodes().bits())) != **side)
    {
        out.bytes(&[LISTS_FOLLOW, kind.code() as u8]);
        for side in sides {
            write_list(out, **side);
        }
        return;
    }
    let (form, inputs) = (kind.form(), kind.inputs());
    out.byte(form.code as u8);
    for input in form.inputs {
        match input {
            // These inputs never occur here, because actions on messages are stored as `Step::Message`. The
            // decoder refuses such actions.
            Input::message | Input::by_ms => {}
            Input::node => out.number(inputs.node.0),
            Input::timer => out.byte(inputs.timer.0),
            Input::from => out.number(inputs.from.nodes().bits()),
            Input::to => out.number(inputs.to.nodes().bits()),
            Input::rate_permille => out.number(inputs.rate_permille),
            Input::ahead_ms => out.number(inputs.ahead_ms),
            Input::rule => out.byte(inputs.rule.0),
            Input::on => out.byte(u8::from(inputs.on)),
            Input::client if form.code == ActionCode::Invoke => {
                // Three bits for the operation and five for one of 26 clients. Both are clamped so that
                // neither wraps.
                let number = inputs.operation.kind().number();
                out.byte(inputs.client.0.min(31) << 3 | number.min(OPERATION_FOLLOWS));
                if number >= OPERATION_FOLLOWS {
                    out.byte(number);
                }
            }
            Input::client => out.byte(inputs.client.0),
            Input::asked => out.number(inputs.asked.map_or(0, |node| node.0 + 1)),
            Input::operation => inputs.operation.parts().iter().for_each(|part| out.text(part)),
            // `StoredCommand` writes the actions that have these.
            Input::command | Input::outcome | Input::site => {}
            Input::argument => out.number(inputs.argument.0),
            Input::claim => out.text(&inputs.claim),
        }
    }
}

pub(super) fn read_action(
    reader: &mut Reader<'_>,
    descriptor: &Descriptor,
    number: u8,
) -> Read<ActionKind> {
    let (number, has_lists) = match number {
        0..=4 => return Err(format!("action {number} is never a step").into()),
        _ if number == ActionCode::Command as u8 => return StoredCommand::read(reader)?.action(),
        LISTS_FOLLOW => (reader.byte("its kind")?, true),
        number => (number, false),
    };
    let form = ACTION_FORMS.get(usize::from(number)).filter(|form| {
        // The list encoding is valid only for actions that have sets of nodes.
        form.code < ActionCode::PlainCommand && (!has_lists || form.inputs.contains(&Input::from))
    });
    let form = form.ok_or_else(|| unknown("its kind", number))?;
    let side = if has_lists { listed } else { nodes };
    let mut inputs = Inputs::default();
    let mut operation = 0;
    for input in form.inputs {
        match input {
            Input::message | Input::by_ms => {}
            Input::node => inputs.node = node(reader)?,
            Input::timer => inputs.timer = TimerId(reader.place("the timer", descriptor.timers)?),
            Input::from => inputs.from = side(reader)?,
            Input::to => inputs.to = side(reader)?,
            Input::rate_permille => {
                inputs.rate_permille = reader.number32("the clock's rate", RATE_PERMILLE_MAX)?;
            }
            Input::ahead_ms => {
                inputs.ahead_ms = reader.number32("the clock's jump", SPAN_MS_MAX)?;
            }
            Input::rule => inputs.rule = rule(reader, descriptor)?,
            Input::on => inputs.on = reader.number("whether the rule is on", 1)? == 1,
            Input::client if form.code == ActionCode::Invoke => {
                let first = reader.byte("the client and the operation")?;
                inputs.client = ClientId(first >> 3);
                operation = match first & OPERATION_FOLLOWS {
                    OPERATION_FOLLOWS => reader.byte("the operation")?,
                    number => number,
                };
            }
            Input::client => inputs.client = client(reader)?,
            Input::asked => {
                let node = reader.number("the request's receiver", u64::from(NODES_MAX))?;
                inputs.asked = node.checked_sub(1).map(|node| NodeId(node as u16));
            }
            Input::operation => inputs.operation = read_operation(reader, operation)?,
            Input::command | Input::outcome | Input::site => {}
            Input::argument => inputs.argument = node(reader)?,
            Input::claim => {
                inputs.claim = reader.text("the forged message", WORDS_BYTES_MAX)?.into()
            }
        }
    }
    Ok(form.action(inputs))
}

pub(super) fn write_list(out: &mut Writer, members: EndpointSet) {
    out.count(members.len() as usize);
    members.iter().for_each(|member| out.number(member.code()));
}

/// Reads a set of nodes and clients that is stored as a count followed by its members.
pub(super) fn listed(reader: &mut Reader<'_>) -> Read<Box<EndpointSet>> {
    let count = reader.count("the number of nodes", MEMBERS_MAX.into())?;
    (0..count).map(|_| member(reader)).collect::<Read<EndpointSet>>().map(Box::new)
}

fn read_operation(reader: &mut Reader<'_>, number: u8) -> Read<Operation> {
    let kind =
        OPERATION_KINDS.get(usize::from(number)).ok_or_else(|| unknown("operation", number))?;
    let mut words = vec![kind.name.to_owned()];
    for part in kind.parts {
        words.push(reader.text(&format!("the {part}"), TEXT_BYTES_MAX)?);
    }
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    Operation::parse(&words).map_err(|expected| format!("an operation, expected {expected}").into())
}

pub(super) fn node(reader: &mut Reader<'_>) -> Read<NodeId> {
    reader.number("a node", u64::from(NODES_MAX) - 1).map(|node| NodeId(node as u16))
}

/// A node or a client.
pub(super) fn member(reader: &mut Reader<'_>) -> Read<Endpoint> {
    let code = reader.number("a node", u64::from(MEMBERS_MAX) - 1)? as u16;
    Endpoint::from_code(code).ok_or_else(|| format!("there is no node or client {code}").into())
}

pub(super) fn client(reader: &mut Reader<'_>) -> Read<ClientId> {
    reader.byte("a client").map(ClientId)
}

pub(super) fn rule(reader: &mut Reader<'_>, descriptor: &Descriptor) -> Read<RuleId> {
    reader.place("the rule", descriptor.rules).map(RuleId)
}

pub(super) fn nodes(reader: &mut Reader<'_>) -> Read<Box<EndpointSet>> {
    reader.wide("a set of nodes").map(|bits| NodeSet::from_bits(bits).into())
}
