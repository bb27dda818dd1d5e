//! Sorts messages into columns by phase, as the papers on Byzantine agreement do.

use super::messages::{alternatives, trigger};
use super::model::{Column, Content, Message, Phases, Role, SpaceTime, Stamp, Step, Tally};
use super::{Log, intern};
use consensus_playground::model::lanes::LaneMarkKind as Kind;
use consensus_playground::model::picture::Cell;
use stdx::Phrase;

/// With more messages than this, each column shows a summary of its stamps, unless the figure is about
/// quorums.
const MESH: usize = 40;

/// Arranges the diagram in one column per protocol phase. `None` if there are no messages, or if one has no
/// phase.
pub(super) fn arrange(log: &Log<'_>, diagram: &mut SpaceTime) -> Option<Phases> {
    let SpaceTime { steps, messages, stamps, .. } = diagram;
    let arrows = log.events.iter().flat_map(|it| &it.sent);
    let forgotten = arrows.clone().count() - messages.len();
    let phases: Vec<_> =
        arrows.skip(forgotten).map(|it| it.phase.as_ref()).collect::<Option<_>>()?;
    phases.first()?;
    let (mut names, mut columns) = (Vec::new(), Vec::new());
    let mut headings: Vec<_> =
        assign_columns(steps, messages, &phases).iter().map(|it| (it.at, &it.text)).collect();
    add_awaited(log, messages, &mut headings);
    for (index, &(_, name)) in headings.iter().enumerate() {
        let mut notes = Vec::new();
        for (message, phase) in messages.iter().zip(&phases) {
            if message.column == index && message.sent <= log.now && !phase.note.is_empty() {
                intern(&mut notes, &phase.note);
            }
        }
        let remarks = match notes[..] {
            [note] => alternatives(note, ", "),
            _ => vec![Phrase::join(notes.into_iter().cloned().collect(), " · ")],
        };
        let group = intern(&mut names, name);
        columns.push(Column { name: name.clone(), group, remarks, ..Column::default() });
    }
    add_tallies(log, messages, &headings, &mut columns);
    if stamps.iter().all(|it| !it.name.is_empty()) {
        omit_sole_value(&mut columns);
    }
    let outcomes = add_stamps(log, messages, stamps, &mut columns);
    let outcome = log.of_kind(Kind::Stamp).map(|it| &it.mark.name).find(|it| !it.is_empty());
    let has_quorums = columns.iter().any(|it| it.need > 0);
    let is_about_values = outcome.is_none() && !stamps.is_empty();
    let is_mesh = messages.len() > MESH && (is_about_values || !has_quorums);
    if is_mesh {
        columns.iter_mut().for_each(|it| it.split = split(&it.stamps, stamps));
    }
    let honest: Vec<_> = messages.iter().filter(|it| !it.is_forged).map(|it| it.wording).collect();
    for message in messages {
        let column = &columns[message.column];
        (message.role, message.is_implied) =
            (role(log, message, column, stamps, &honest), !message.is_forged);
        let rest = message.texts[0]
            .as_str()
            .strip_prefix(column.name.as_str())
            .and_then(|it| it.strip_prefix(' '));
        if let Some(rest) = rest {
            message.texts = vec![message.texts[0].part(rest)];
        }
    }
    Some(Phases { columns, outcome: outcome.cloned().unwrap_or_default(), outcomes, is_mesh })
}

/// Assigns each message to a column, and returns the phase of each column.
///
/// A message goes into the first column of its phase that does not precede its cause. The cause of an answer
/// is the message that it answers. The cause of a message sent by a timer or command is everything that its
/// sender has seen. A retransmission shares the column of the original. Forged messages have no cause, and do
/// not constrain other messages.
///
/// If no column fits, a new one is inserted after the cause and after the other messages of the same step.
/// Beyond that, columns are ordered by phase number.
fn assign_columns<'a>(
    steps: &[Step],
    messages: &mut [Message],
    phases: &[&'a Cell],
) -> Vec<&'a Cell> {
    let mut columns: Vec<&Cell> = Vec::new();
    for (index, phase) in phases.iter().enumerate() {
        let Message { from, sent, wording, is_forged, .. } = messages[index];
        let earlier = &messages[..index];
        let original = earlier
            .iter()
            .rfind(|it| (it.from, it.wording, columns[it.column].at) == (from, wording, phase.at));
        let is_seen = |it: &&Message| {
            (it.from == from && it.sent <= sent)
                || (it.to == from && it.ended <= sent && !it.is_lost)
        };
        let seen =
            earlier.iter().filter(|it| !it.is_forged).filter(is_seen).map(|it| it.column).max();
        let answered = trigger(earlier, sent).map(|it| &earlier[it]);
        let mut own = (0..columns.len()).filter(|it| columns[*it].at == phase.at);
        let existing = match answered {
            _ if is_forged || sent == 0 => own.next_back(),
            _ if original.is_some() && !steps[sent].is_command => original.map(|it| it.column),
            Some(cause) if cause.is_forged => own.next_back(),
            Some(cause) => own.find(|it| *it >= cause.column),
            None => own.find(|it| Some(*it) >= seen),
        };
        messages[index].column = existing.unwrap_or_else(|| {
            let after = match answered {
                _ if sent == 0 => None,
                // A new column for a timeout or a request goes after those of all earlier honest messages,
                // even ones that its sender has not seen.
                None if !is_forged => {
                    earlier.iter().filter(|it| !it.is_forged).map(|it| it.column).max()
                }
                Some(cause) => {
                    let siblings = earlier.iter().filter(|it| it.sent == sent);
                    siblings.chain([cause]).map(|it| it.column).max()
                }
                None => columns.iter().rposition(|it| it.at < phase.at).or(seen),
            };
            let mut later = after.map_or(0, |it| it + 1)..columns.len();
            let column = later.find(|it| columns[*it].at > phase.at).unwrap_or(columns.len());
            columns.insert(column, phase);
            column
        });
        if existing.is_none() {
            let column = messages[index].column;
            messages[..index]
                .iter_mut()
                .filter(|it| it.column >= column)
                .for_each(|it| it.column += 1);
        }
    }
    columns
}

/// The number and the name of a column's phase.
type Heading<'a> = (u64, &'a Phrase);

/// Adds a column for each phase in which nodes count votes but no message has been sent yet. It goes after
/// the last column of the preceding phase number.
fn add_awaited<'a>(log: &'a Log<'_>, messages: &mut [Message], headings: &mut Vec<Heading<'a>>) {
    for mark in log.of_kind(Kind::Tally).map(|it| it.mark).filter(|it| !it.name.is_empty()) {
        let previous = headings.iter().rposition(|it| Some(it.0) == mark.slot.checked_sub(1));
        if let Some(previous) = previous.filter(|_| headings.iter().all(|it| it.0 != mark.slot)) {
            headings.insert(previous + 1, (mark.slot, &mark.name));
            messages.iter_mut().filter(|it| it.column > previous).for_each(|it| it.column += 1);
        }
    }
}

fn add_tallies(
    log: &Log<'_>,
    messages: &[Message],
    headings: &[Heading<'_>],
    columns: &mut [Column],
) {
    for lasting in log.of_kind(Kind::Tally) {
        let (node, cell) = (lasting.mark.node, &lasting.mark.cell);
        let is_own = |heading: &Heading<'_>| heading.0 == lasting.mark.slot;
        let votes = || messages.iter().filter(|it| is_own(&headings[it.column]));
        let received = votes().filter(|it| it.to == node && it.ended <= lasting.step);
        let latest = received.map(|it| it.column).max();
        let used = latest.or_else(|| Some(votes().next()?.column));
        let Some(index) = used.or_else(|| headings.iter().position(is_own)) else { continue };
        let column = &mut columns[index];
        column.need = column.need.max(cell.to);
        if lasting.step <= log.now {
            let (outcome, value) = (cell.text.clone(), cell.note.clone());
            let voters = lasting.mark.numbers.clone();
            column.tallies.retain(|it| it.node != node);
            column.tallies.push(Tally { node, voters, need: cell.to, outcome, value });
        }
    }
}

/// Clears the value of every vote tally if they all count votes for the same value, as it then adds nothing.
fn omit_sole_value(columns: &mut [Column]) {
    let tallies = columns.iter().flat_map(|it| &it.tallies);
    let mut values = tallies.map(|it| &it.value).filter(|it| !it.is_empty());
    let first = values.next();
    if values.all(|it| Some(it) == first) {
        columns
            .iter_mut()
            .flat_map(|it| &mut it.tallies)
            .for_each(|it| it.value = Phrase::default());
    }
}

/// Puts each stamp into the column in which its node sends at that step. Stamps with a name are outcomes
/// instead, and their indices are returned.
fn add_stamps(
    log: &Log<'_>,
    messages: &[Message],
    stamps: &mut [Stamp],
    columns: &mut [Column],
) -> Vec<usize> {
    let mut outcomes = Vec::new();
    for index in 0..stamps.len() {
        let Stamp { node, step, ref name, ref note, ref content, .. } = stamps[index];
        let is_value =
            !matches!(content, Content::Remark | Content::Vector { .. } | Content::Recorded { .. });
        let sending = messages.iter().find(|it| it.sent == step && it.from == node);
        let is_initial = messages.iter().all(|it| it.sent >= step);
        let list = match sending.map(|it| it.column).or(is_initial.then_some(0)) {
            _ if step > log.now || log.is_byzantine(node) || !is_value => continue,
            _ if !name.is_empty() => &mut outcomes,
            None => continue,
            Some(own) => {
                let is_complete = |it: &Tally| it.node == node && !it.outcome.is_empty();
                let has_quorum = own > 0 && columns[own - 1].tallies.iter().any(is_complete);
                let column = &mut columns[own];
                let follows = !has_quorum
                    && trigger(messages, step).is_some_and(|it| messages[it].column == own);
                if follows && !note.is_empty() && column.tallies.iter().any(|it| it.node == node) {
                    column.followers.push(node);
                }
                &mut column.stamps
            }
        };
        list.retain(|it: &usize| stamps[*it].node != node);
        stamps[index].repeats_note = list.iter().any(|it| stamps[*it].note == *note);
        list.push(index);
    }
    outcomes
}

/// For each distinct value among the stamps at `indices`, how many have it. Empty if their notes differ.
fn split(indices: &[usize], stamps: &[Stamp]) -> Vec<usize> {
    let (mut values, mut counts) = (Vec::new(), Vec::new());
    for stamp in indices.iter().map(|it| &stamps[*it]) {
        if stamp.note != stamps[indices[0]].note {
            return Vec::new();
        }
        let value = intern(&mut values, &stamp.text);
        counts.resize(values.len(), 0);
        counts[value] += 1;
    }
    counts
}

/// Decides a message's role in a diagram with phases. `honest` has the label ids ([`Message::wording`]) of
/// the messages that are not forged.
fn role(
    log: &Log<'_>,
    message: &Message,
    column: &Column,
    stamps: &[Stamp],
    honest: &[usize],
) -> Role {
    let Message { from, to, ended, .. } = *message;
    let leaves_out = |it: &Tally| it.node == to && !it.voters.contains(&from.into());
    let is_later = |it: &usize| stamps[*it].node == to && ended <= stamps[*it].step;
    // A forged value counts as ignored only where nodes expect one value. A sole collector, such as a client,
    // counts every value, and so do nodes that display the values that they send.
    let expects_one_value = column.tallies.len() > 1 && column.stamps.is_empty();
    if expects_one_value
        && !honest.contains(&message.wording)
        && column.tallies.iter().any(leaves_out)
    {
        Role::Uncounted
    } else if column.followers.contains(&to) && column.stamps.iter().any(is_later) {
        Role::Enabling
    } else if log.is_byzantine(to) || (!column.followers.is_empty() && ended < log.now) {
        Role::Background
    } else {
        message.role
    }
}
