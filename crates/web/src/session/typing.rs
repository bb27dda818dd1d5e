//! Lets the user type into a replica's copy of a shared text. A Python model enables this editing by calling
//! `show(editor = …)`. An edit becomes ordinary client requests, so links and scenario texts record it.

use super::{Session, SessionError};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{ClientId, Endpoint, NodeId};
use consensus_playground::model::operation::{Operation, Outcome};
use consensus_playground::model::picture::STAND_INS;
use consensus_playground::world::World;
use stdx::phrase;

/// The maximum number of characters that one edit may delete and insert in total.
const EDIT_CHARS_MAX: usize = 200;

/// The delete and insert requests that turn `old` into `new`. If repeated characters make the position of the
/// edit ambiguous, the edit is placed so that it ends at the caret.
fn requests(old: &str, new: &str, caret: usize) -> Vec<Operation> {
    let (old, new): (Vec<char>, Vec<char>) = (old.chars().collect(), new.chars().collect());
    let is_same = |(a, b): &(&char, &char)| a == b;
    let ends = old.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
    let behind = ends.min(new.len().saturating_sub(caret));
    let (old, new) = (&old[..old.len() - behind], &new[..new.len() - behind]);
    let start = old.iter().zip(new).take_while(is_same).count();
    let rest = (ends - behind).min(old.len().min(new.len()) - start);
    let mut all = Vec::new();
    for _ in start..old.len() - rest {
        all.push(Operation::Delete { key: start.to_string().into() });
    }
    for (place, typed) in new.iter().enumerate().take(new.len() - rest).skip(start) {
        let typed = if typed.is_whitespace() || typed.is_control() { ' ' } else { *typed };
        let letter = STAND_INS.iter().find(|it| it.0 == typed).map_or(typed, |it| it.1);
        all.push(Operation::Put {
            key: place.to_string().into(),
            value: letter.to_string().into(),
        });
    }
    all
}

/// The action that delivers the message which the last action sent to or from `client`, if it sent one.
fn delivery(world: &World, client: ClientId) -> Option<ActionKind> {
    let mut sent = world.last().sent.iter().filter_map(|id| world.message(*id));
    let message = sent.find(|it| [it.from, it.to].contains(&Endpoint::Client(client)))?;
    Some(ActionKind::Deliver(message.id))
}

impl Session {
    /// Replaces a node's copy of the shared text with `text`, completely or not at all. `caret` is the
    /// caret's position in the new text, in characters.
    pub(crate) fn edit(&mut self, node: u16, text: &str, caret: usize) -> Result<(), SessionError> {
        let (id, at_ms) = (NodeId(node), self.timeline.moment_ms());
        let refusal = |why| SessionError::new("refused", "no-edit", why);
        let closed = || refusal(phrase!("{0} cannot be edited now", id));
        let old =
            self.described_picture().tiles.get(id.index()).and_then(|tile| tile.editor.clone());
        let requests = requests(&old.ok_or_else(closed)?, text, caret);
        if requests.len() > EDIT_CHARS_MAX {
            return Err(refusal(phrase!(
                "one edit changes at most {0} characters",
                EDIT_CHARS_MAX
            )));
        }
        let (mut world, mut actions) = (self.world().clone(), Vec::new());
        let count = u16::from(world.config().clients);
        for operation in requests {
            let call = |client| ActionKind::Invoke {
                client,
                node: Some(id),
                operation: operation.clone(),
            };
            let mut clients = (0..count).map(|offset| ClientId(((node + offset) % count) as u8));
            let client = clients.find(|client| world.check(&call(*client)).is_ok());
            let client =
                client.ok_or_else(|| refusal(phrase!("no client is free to type at {0}", id)))?;
            let mut next = Some(call(client));
            // Each request takes three actions: its invocation, its delivery, and the delivery of the reply.
            for _ in 0..3 {
                let action = next.ok_or_else(closed)?.at(at_ms);
                world.apply(&action)?;
                actions.push(action);
                next = delivery(&world, client);
            }
            let end = world.history().records().last().and_then(|it| it.completion.as_ref());
            if end.is_none_or(|end| end.outcome != Outcome::Done) {
                return Err(refusal(phrase!("{0} has refused this edit", id)));
            }
        }
        Ok(actions.iter().try_for_each(|action| self.timeline.act(action))?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_is_the_fewest_requests_and_ends_at_the_caret() {
        for (old, new, caret, expected) in [
            ("ab", "ab", 1, ""),
            ("ab", "a #b", usize::MAX, "put 1 ␣, put 2 ＃"),
            ("aa", "aaa", 1, "put 0 a"),
            ("aa", "aaa", 3, "put 2 a"),
            ("aa", "a", 0, "delete 0"),
            ("你好吗", "你们吗", 2, "delete 1, put 1 们"),
        ] {
            let all: Vec<_> = requests(old, new, caret).iter().map(ToString::to_string).collect();
            assert_eq!(all.join(", "), expected, "{old} to {new}");
        }
    }

    #[test]
    fn an_edit_takes_effect_at_once_or_not_at_all() {
        let mut session = Session::from_text("protocol written rga\ncrash n3\n").unwrap();
        session.timeline.seek(consensus_playground::timeline::BranchId(0), 1);
        session.edit(1, "to be #1", 8).unwrap();
        assert_eq!(session.picture().tiles[1].editor.as_deref(), Some("to be #1"));
        let length = session.cursor().length;
        assert!(session.edit(2, "x", 1).is_err() && session.edit(1, &"x".repeat(201), 0).is_err());
        assert_eq!(session.cursor().length, length);
    }
}
