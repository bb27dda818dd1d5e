//! The sentence of a step at a client.

use super::{Sentence, Transition, label, series};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, MessageId};
use crate::model::operation::{Operation, Outcome};
use crate::protocol::Answer;
use crate::protocol::wording::{listed, quoted};
use crate::world::Payload;
use stdx::{Phrase, phrase};

/// The caption of a step at a client; `None` for any other step.
pub(super) fn sentence(transition: Transition<'_>) -> Option<Sentence> {
    let Transition { before, action, after } = transition;
    let request = |operation: &Operation| quoted(before.request_label(operation));
    let open = |client: &ClientId| Some(request(&before.client(*client)?.open?.1));
    let contact = |client: &ClientId| Some(after.client(*client)?.contact);
    let body = match action {
        ActionKind::Invoke { client, operation, .. } => {
            phrase!("Client {0} sends {1} to {2}", client, request(operation), contact(client)?)
        }
        ActionKind::Retry(client) => {
            phrase!(
                "Client {0} has no result yet and sends {1} again, to {2}",
                client,
                open(client)?,
                contact(client)?
            )
        }
        ActionKind::GiveUp(client) if before.client(*client)?.open?.1.is_read() => {
            phrase!("Client {0} gives up on {1}", client, open(client)?)
        }
        ActionKind::GiveUp(client) => {
            phrase!(
                "Client {0} gives up on {1}, without knowing whether it took effect",
                client,
                open(client)?
            )
        }
        ActionKind::Deliver(id) => return answer(transition, *id),
        _ => return None,
    };
    Some(body.into())
}

fn answer(Transition { before, after, .. }: Transition<'_>, id: MessageId) -> Option<Sentence> {
    let envelope = before.envelope(id)?;
    let (Payload::Reply(reply), Endpoint::Client(client)) = (&envelope.payload, envelope.to) else {
        return None;
    };
    let (label, from) = (label(before, id), envelope.from);
    let opening = phrase!("Client {0} receives {1} from {2}", client, label, from);
    let (old, new) = (before.client(client)?, after.client(client)?);
    Some(match (&reply.answer, old.open, new.open) {
        (Answer::Done { outcome, .. }, Some((_, operation)), None) => {
            let meaning = meaning(quoted(before.request_label(&operation)), outcome);
            Sentence { body: phrase!("{0}: {1}", opening, meaning), marked: Some(meaning) }
        }
        (Answer::Redirect(_), Some((_, operation)), _) if !after.last().sent.is_empty() => {
            let request = quoted(before.request_label(&operation));
            series(&[opening, phrase!("sends {0} to {1}", request, new.contact)]).into()
        }
        (Answer::Redirect(_), Some(_), _) => series(&[opening, phrase!("keeps waiting")]).into(),
        _ => phrase!(
            "Client {0} ignores {1} from {2}: it no longer waits for this answer",
            client,
            label,
            from
        )
        .into(),
    })
}

fn meaning(request: Phrase, outcome: &Outcome) -> Phrase {
    match outcome {
        Outcome::Done | Outcome::Swapped => phrase!("its {0} is acknowledged", request),
        Outcome::Found(value) => phrase!("its {0} returns {1}", request, quoted(value)),
        Outcome::Absent => phrase!("its {0} finds no value", request),
        Outcome::NotSwapped => phrase!("its {0} did not find the expected value", request),
        Outcome::Refused => phrase!("its {0} is refused", request),
        Outcome::Aborted => phrase!("its {0} is aborted", request),
        Outcome::Siblings(values) => {
            phrase!("its {0} returns the siblings {1}", request, listed(values.iter().map(quoted)))
        }
    }
}
