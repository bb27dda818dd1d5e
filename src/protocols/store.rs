//! The replicated state machine that protocols share: a key-value store with queues, file locks and
//! accounts, and client sessions. What each operation does is defined in [`consistency::perform`],
//! by which histories are judged, too.

use crate::model::ids::ClientId;
use crate::model::operation::{
    APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, Operation, OperationKind, Outcome, PUT,
    TRANSFER, Text, UNLOCK,
};
use crate::model::view::Field;
use crate::protocol::Request;
use consistency::{Cells, Deed, Told, perform};
use stdx::phrase;
use stdx::sorted_map::SortedMap;

/// A key-value store with queues and file locks. The same operations in the same order give the
/// same store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    values: SortedMap<Text, Text>,
    queues: SortedMap<Text, Vec<Text>>,
    /// The holder of each locked file.
    locks: SortedMap<Text, ClientId>,
}

/// The longest value that appending may build, in bytes; what would go beyond is refused.
const VALUE_BYTES_MAX: usize = 16 << 10;
/// The maximum number of items in a queue. Adding more is refused.
const QUEUE_ITEMS_MAX: usize = 64;

/// The value of a key.
#[derive(Clone, Debug, Default, PartialEq)]
enum Held {
    #[default]
    Nothing,
    Value(Text),
    Items(Vec<Text>),
    Client(ClientId),
}

/// The value domain of the store: keys hold strings, within the size limits above.
struct Texts;

impl Cells for Texts {
    type Held = Held;

    fn joined(&mut self, text: &Held, end: &Held) -> Option<Held> {
        let mut whole = text.text().to_owned();
        whole.push_str(end.text());
        (whole.len() <= VALUE_BYTES_MAX).then(|| Held::Value(Text::from(whole)))
    }

    fn pushed(&mut self, items: &Held, item: &Held) -> Option<Held> {
        let mut items = items.items().to_vec();
        items.push(Text::from(item.text()));
        (items.len() <= QUEUE_ITEMS_MAX).then_some(Held::Items(items))
    }

    fn popped(&mut self, items: &Held) -> (Held, Held) {
        match items.items() {
            [first, others @ ..] => (Held::Value(first.clone()), Held::Items(others.to_vec())),
            [] => Default::default(),
        }
    }

    fn balance(&self, value: &Held) -> Option<u64> {
        value.text().parse().ok()
    }

    fn amount(&mut self, balance: u64) -> Held {
        Held::Value(Text::from(balance.to_string()))
    }
}

impl Held {
    fn value(text: &Text) -> Held {
        Held::Value(text.clone())
    }

    fn text(&self) -> &str {
        match self {
            Held::Value(text) => text,
            _ => "",
        }
    }

    fn items(&self) -> &[Text] {
        match self {
            Held::Items(items) => items,
            _ => &[],
        }
    }
}

/// The operations that a replicated [`Store`] offers its clients.
pub const STORE_OPERATIONS: &[OperationKind] =
    &[GET, PUT, APPEND, CAS, DELETE, ENQUEUE, DEQUEUE, LOCK, UNLOCK, TRANSFER];

impl Store {
    /// Executes a client's operation. An operation that the store does not offer is refused.
    pub fn execute(&mut self, client: ClientId, operation: &Operation) -> Outcome {
        let client = Held::Client(client);
        let told = match operation {
            Operation::Get { key } => return self.read(key),
            Operation::Put { key, value } => self.on_value(key, Deed::Write(Held::value(value))),
            Operation::Append { key, value } => {
                self.on_value(key, Deed::Append(Held::value(value)))
            }
            Operation::Cas { key, expected, value } => {
                let deed = Deed::Cas(Held::value(expected), Held::value(value));
                return match self.on_value(key, deed) {
                    Told::Done => Outcome::Swapped,
                    _ => Outcome::NotSwapped,
                };
            }
            Operation::Delete { key } => self.on_value(key, Deed::Write(Held::Nothing)),
            Operation::Enqueue { queue, value } => {
                self.on_queue(queue, Deed::Enqueue(Held::value(value)))
            }
            Operation::Dequeue { queue } => self.on_queue(queue, Deed::Dequeue),
            Operation::Lock { file } => self.on_lock(file, Deed::Lock(client)),
            Operation::Unlock { file } => self.on_lock(file, Deed::Unlock(client)),
            Operation::Transfer { payer, payee, amount } => self.transfer(payer, payee, *amount),
            Operation::Propose { .. } | Operation::Stamp { .. } => Told::Refused,
        };
        match told {
            Told::Done => Outcome::Done,
            Told::Refused => Outcome::Refused,
            Told::Found(found) => Outcome::Found(Text::from(found.text())),
            Told::Empty => Outcome::Absent,
        }
    }

    fn on_value(&mut self, key: &Text, deed: Deed<Held>) -> Told<Held> {
        let held = self.values.get(key).map_or(Held::Nothing, Held::value);
        let (next, told) = perform(&mut Texts, held, deed);
        match next {
            Held::Value(text) => self.values.insert(key.clone(), text),
            _ => self.values.remove(key),
        };
        told
    }

    fn on_queue(&mut self, queue: &Text, deed: Deed<Held>) -> Told<Held> {
        let items = self.queues.get(queue).filter(|items| !items.is_empty());
        let held = items.map_or(Held::Nothing, |items| Held::Items(items.clone()));
        let (next, told) = perform(&mut Texts, held, deed);
        // A queue that has become empty stays in the map.
        if let Held::Items(items) = next {
            self.queues.insert(queue.clone(), items);
        }
        told
    }

    fn on_lock(&mut self, file: &Text, deed: Deed<Held>) -> Told<Held> {
        let held = self.locks.get(file).map_or(Held::Nothing, |client| Held::Client(*client));
        let (next, told) = perform(&mut Texts, held, deed);
        match next {
            Held::Client(client) => self.locks.insert(file.clone(), client),
            _ => self.locks.remove(file),
        };
        told
    }

    /// Moves an amount between two accounts atomically: if the payee cannot receive it, the payment is
    /// undone.
    fn transfer(&mut self, payer: &Text, payee: &Text, amount: u32) -> Told<Held> {
        let (before, amount) = (self.values.get(payer).cloned(), u64::from(amount));
        let mut told = self.on_value(payer, Deed::Pay(amount));
        if told == Told::Done {
            told = self.on_value(payee, Deed::Receive(amount));
            if told == Told::Refused {
                self.on_value(payer, Deed::Write(before.map_or(Held::Nothing, Held::Value)));
            }
        }
        told
    }

    /// Reads a key without changing anything.
    pub fn read(&self, key: &Text) -> Outcome {
        self.values.get(key).map_or(Outcome::Absent, |value| Outcome::Found(value.clone()))
    }

    /// The store's content for display: values, then queues, then locks, each in order.
    pub fn fields(&self) -> Vec<Field> {
        let mut fields: Vec<Field> =
            self.values.iter().map(|(key, value)| Field::new(&**key, value)).collect();
        for (queue, items) in &self.queues {
            fields.push(Field::new(&**queue, format!("[{}]", items.join(" "))));
        }
        for (file, holder) in &self.locks {
            fields.push(Field::new(phrase!("lock {0}", file), holder));
        }
        fields
    }
}

/// For each session, its last request that took effect, so that a repeated request gets the same result
/// instead of being executed again. A client has one operation open at a time, so one result per session is
/// enough (Raft §8; dissertation §6.3).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sessions {
    last: SortedMap<u32, (u32, Outcome)>,
}

impl Sessions {
    /// The result of a request that took effect before; `None` for a new one.
    pub fn earlier(&self, request: &Request) -> Option<&Outcome> {
        self.last
            .get(&request.session)
            .filter(|(sequence, _)| *sequence >= request.sequence)
            .map(|(_, outcome)| outcome)
    }

    /// Remembers a result.
    pub fn remember(&mut self, request: &Request, outcome: Outcome) {
        self.last.insert(request.session, (request.sequence, outcome));
    }

    /// The number of sessions remembered.
    pub fn len(&self) -> usize {
        self.last.len()
    }

    /// True if no session is remembered.
    pub fn is_empty(&self) -> bool {
        self.last.is_empty()
    }
}
