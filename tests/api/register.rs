//! A protocol defined outside the library: n1 keeps a key-value store and sends each new version to the
//! others.

use std::collections::BTreeMap;

use consensus_playground::api::protocol::*;

/// `VARIANT` chooses the descriptor: 0 is the usable one.
#[derive(Clone, Default)]
pub struct Register<const VARIANT: u8 = 0>;

#[derive(Clone, Debug, Default, Hash)]
pub struct Store {
    version: u64,
    values: BTreeMap<Text, Text>,
    /// The last write of each session, so that a repeated request has no second effect.
    written: BTreeMap<u32, u32>,
}

const PRIMARY: NodeId = NodeId(0);
const READ_AT_PRIMARY: RuleId = RuleId(0);
const IGNORE_OLD: RuleId = RuleId(1);

const fn rule(id: &'static str) -> Rule {
    Rule { id, source: "", text: "", without: "", protects: &[] }
}

const DESCRIPTOR: Descriptor = Descriptor {
    id: "register",
    title: "A primary and its copies",
    source: "",
    guarantee: "Linearizable.",
    period: "version",
    nodes_default: 2,
    nodes_range: (1, 5),
    messages: &[MessageKind { name: "Update", tone: Tone::Append, reply: false }],
    timers: &[],
    commands: &[],
    rules: &[rule("read-at-primary"), rule("ignore-old")],
    invariants: &[Invariant { id: "versions-grow", source: "", text: "" }],
    settings: &[],
    operations: &[GET, PUT],
};

const SHEETS: [Descriptor; 7] = [
    DESCRIPTOR,
    Descriptor { id: "random_register", ..DESCRIPTOR },
    Descriptor { id: "raft", ..DESCRIPTOR },
    Descriptor { id: "two words", ..DESCRIPTOR },
    Descriptor { nodes_default: 6, ..DESCRIPTOR },
    Descriptor { rules: &[rule("same"), rule("same")], ..DESCRIPTOR },
    Descriptor { rules: &[const { rule("many") }; 65], ..DESCRIPTOR },
];

impl<const VARIANT: u8> Protocol for Register<VARIANT> {
    type Node = Store;
    type Disk = Store;
    type Message = Store;
    /// The highest version that each node has had since each start: a crash may lose writes that were held.
    type Ghost = BTreeMap<(NodeId, u32), u64>;

    const DESCRIPTOR: &'static Descriptor = &SHEETS[VARIANT as usize];

    fn is_randomised(&self, _: u16, _: &[u32]) -> bool {
        VARIANT == 1
    }

    fn refuses(&self, nodes: u16, _: &[u32]) -> Option<Phrase> {
        (nodes == 1).then(|| "one node has no copy".into())
    }

    fn boot(&self, _: &mut Context<'_, Self>, disk: Store) -> Store {
        disk
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Store, request: &Request) {
        let is_primary = context.me == PRIMARY;
        let outcome = match &request.operation {
            Operation::Get { key } if is_primary || !context.enforces(READ_AT_PRIMARY) => {
                node.values.get(key).cloned().map_or(Outcome::Absent, Outcome::Found)
            }
            Operation::Put { key, value } if is_primary => {
                if node.written.get(&request.session) < Some(&request.sequence) {
                    node.written.insert(request.session, request.sequence);
                    node.values.insert(key.clone(), value.clone());
                    node.version += 1;
                    context.broadcast(node);
                }
                Outcome::Done
            }
            _ => return context.reply(request, Answer::Redirect(Some(PRIMARY))),
        };
        context.reply(request, Answer::Done { outcome, as_of: node.version });
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Store,
        _: NodeId,
        update: &Store,
    ) {
        if update.version > node.version || !context.enforces(IGNORE_OLD) {
            node.clone_from(update);
        }
    }

    fn check_invariants(
        &self,
        highest: &mut Self::Ghost,
        cluster: &Cluster<'_, Self>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        let Some(Store { version, .. }) = cluster.node(touched).filter(|node| node.version > 0)
        else {
            return;
        };
        let start = (touched, cluster.boots(touched));
        if let Some(before) = highest.insert(start, *version).filter(|before| before > version) {
            report(
                0,
                Phrase::Plain(format!("{touched} went from version {before} back to {version}.")),
            );
        }
    }

    fn on_timer(&self, _: &mut Context<'_, Self>, _: &mut Store, _: TimerId) {}

    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Store, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Store) -> &'a Store {
        node
    }

    fn surviving(&self, disk: &Store, _: RuleSet) -> Store {
        disk.clone()
    }

    fn waits_for_disk(&self, _: &Store, _: RuleSet) -> bool {
        true
    }

    fn is_dead(&self, _: &Store, _: &Store, _: RuleSet) -> bool {
        false
    }

    fn view(&self, node: &Store) -> NodeView {
        let data = node.values.iter().map(|(key, value)| Field::new(&**key, value)).collect();
        NodeView { period: node.version, data, ..NodeView::default() }
    }

    fn disk_view(&self, disk: &Store) -> NodeView {
        self.view(disk)
    }

    fn label(&self, update: &Store) -> MessageLabel {
        MessageLabel { short: format!("version {}", update.version).into(), fields: Vec::new() }
    }

    fn message_kind(&self, _: &Store) -> u8 {
        0
    }

    fn parse_disk(&self, words: &[&str], _: u16) -> Result<Store, Phrase> {
        let version = words.concat().parse().map_err(|_| "a version".to_owned())?;
        Ok(Store { version, ..Store::default() })
    }

    fn remembers(&self, _: &Store, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        Some(Vec::new())
    }
}
