//! Symmetry reduction for designs with `symmetric=True`. The *orbit* of a state is the set of its renamings,
//! and all states of an orbit get one fingerprint.
//!
//! As in [`super::symmetry`], that fingerprint is the least of the state's renamed hashes, and the search
//! continues from the state that it reached, not from a renamed one. But a design may have too many nodes to
//! try all renamings. So each node gets a *signature*: the state's hash when that node is marked and all
//! others are anonymous. Nodes are numbered in the order of their signatures, and only ties are tried in
//! several orders (Bošnački, Dams and Holenderski, *Symmetric Spin*, 2002).

use std::ops::Range;
use std::sync::Mutex;

use super::base_state::locked;
use super::extension::Extension;
use super::symmetry::InFlight;
use super::worlds::{SearchState, Worlds};
use crate::explore::request::{Plan, history_sum};
use crate::model::budget::BudgetedEvent;
use crate::model::ids::NodeId;
use crate::protocol::machine::Renamer;
use crate::protocol::symmetry::Renaming;
use crate::protocols::python::symmetry;
use crate::world::{Component, SplitWorld, World};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{hash_of, scramble};
use stdx::{Phrase, phrase};

/// The most permutations tried among nodes that look alike: all 720 of six nodes. Beyond that, symmetric
/// states may get different fingerprints, which adds states but hides none.
const ORDERS_MAX: usize = 720;
/// The most permuted hashes that are cached. Beyond it, the cache is cleared.
const CACHED_MAX: usize = 1 << 21;

pub(super) struct Orbits {
    renamer: Box<dyn Renamer>,
    /// For each node, the renaming that maps that node to 0 and all others to 1.
    markings: Vec<Renaming>,
    /// If a property reads the client history: the step from which the history is part of the state's hash.
    history_since: Option<u64>,
    cache: Mutex<Cache>,
}

/// The hashes of a state's parts, such as nodes and messages, under permutations of the nodes. A part's key
/// is its unpermuted hash, which determines all the others.
#[derive(Default)]
struct Cache {
    /// By the key of a state's part: for each node, the part's hash when all other node ids are made equal.
    signatures: FingerprintTable<Box<[u64]>>,
    /// The hash of a state's part under one permutation of the nodes, by the part's key and that permutation.
    hashes: FingerprintTable<u64>,
}

/// A part of a state that is hashed separately. The state's hash is the sum of these hashes.
#[derive(Clone, Copy)]
enum Term<'a> {
    World(&'a SplitWorld, Component),
    /// A node in the previous state, for properties that compare two states through `before`.
    Before(&'a SplitWorld, Component),
    /// A message, with the number of messages ahead of it if its link is ordered.
    Message(&'a InFlight, usize),
    Extension(&'a Extension),
}

impl Orbits {
    /// Sets up node symmetry reduction; `None` unless the model declares symmetry and the search enables it.
    /// An error says why the reduction would be unsound for this search.
    pub fn new(
        origin: &World,
        plan: &Plan,
        history_since: Option<u64>,
    ) -> Option<Result<Self, Phrase>> {
        let config = origin.config();
        let code = config
            .code()
            .filter(|it| plan.reductions.symmetry && it.program().design().is_symmetric())?;
        let has_clients = !origin.descriptor().operations.is_empty();
        let obstacles = [
            (config.declares(|it| it.reads_clock), "the code calls now()"),
            (config.has_lies(), "the code has lies()"),
            (!origin.has_uniform_setup() || origin.has_presets(), "the scenario tells nodes apart"),
            (
                !plan.goal.is_empty() || !plan.acts.is_empty(),
                "the search has a goal or offers an action",
            ),
            (
                plan.properties.scheduled(config).look_ahead()
                    || (has_clients && plan.budget.of(BudgetedEvent::Retry) > 0),
                "retries or repairs follow the order of the nodes",
            ),
        ];
        if let Some((_, why)) = obstacles.iter().find(|it| it.0) {
            return Some(Err((*why).into()));
        }
        let marking =
            |node| Renaming::new((0..config.nodes).map(|it| NodeId((it != node).into())).collect());
        let markings = (0..config.nodes).map(marking).collect();
        let is_ordered = origin.keeps_order();
        Some(match symmetry::renamer(code.program(), config.nodes, &config.settings, is_ordered) {
            Ok(renamer) => Ok(Orbits { renamer, markings, history_since, cache: Mutex::default() }),
            Err(line) => Err(phrase!("with these options, line {0} tells nodes apart", line)),
        })
    }

    /// A fingerprint that is the same for states which differ only by a permutation of the nodes.
    pub fn fingerprint(&self, origin: &World, state: &SearchState) -> u64 {
        let (cache, terms, nodes) = (&mut *locked(&self.cache), terms(state), self.markings.len());
        if cache.hashes.len() + cache.signatures.len() * nodes > CACHED_MAX {
            *cache = Cache::default();
        }
        let mut signatures = vec![0_u64; nodes];
        for (key, term) in &terms {
            let hashes = || self.markings.iter().map(|it| self.hash(origin, *term, it)).collect();
            for (sum, hash) in signatures.iter_mut().zip(cache.signatures.get_or_make(*key, hashes))
            {
                *sum = sum.wrapping_add(*hash);
            }
        }
        let least = least_hash(&signatures, &mut |order| {
            let salt = hash_of(order);
            let hashes = terms.iter().map(|(key, term)| {
                let hash = || self.hash(origin, *term, &Renaming::numbering(order));
                *cache.hashes.get_or_make(key ^ salt, hash)
            });
            hashes.fold(0, u64::wrapping_add)
        });
        hash_of(&(least, state.left, state.called, state.is_fair))
    }

    fn hash(&self, origin: &World, term: Term<'_>, names: &Renaming) -> u64 {
        let renamer = &*self.renamer;
        match term {
            Term::World(world, component) => {
                let since =
                    self.history_since.filter(|_| matches!(component, Component::Remainder));
                let history = since.map(|since| history_sum(&world.to_world(), since, &[]));
                hash_of(&(world.renamed(component, renamer, names), history))
            }
            Term::Before(world, node) => scramble(world.renamed(node, renamer, names)),
            Term::Message(message, ahead) => {
                hash_of(&(origin.renamed_message(&message.envelope, renamer, names), ahead))
            }
            Term::Extension(extension) => extension.renamed_hash(names),
        }
    }
}

/// The separately hashed parts of a state, each with its unpermuted hash as its key in the [`Cache`].
fn terms(state: &SearchState) -> Vec<(u64, Term<'_>)> {
    let SearchState { base, messages, extension, left: _, called: _, is_fair: _ } = state;
    let mut terms = Vec::with_capacity(usize::from(base.split.config().nodes) + messages.len() + 3);
    terms.extend(base.split.components().map(|(key, it)| (key, Term::World(&base.split, it))));
    let remainder = terms.iter().fold(base.sums[0], |sum, (key, _)| sum.wrapping_sub(*key));
    terms.push((remainder, Term::World(&base.split, Component::Remainder)));
    for (index, message) in messages.iter().enumerate() {
        let older = if message.is_ordered { &messages[..index] } else { &[] };
        let ahead =
            older.iter().filter(|it| (it.from, it.to) == (message.from, message.to)).count();
        terms.push((scramble(message.hash ^ ahead as u64), Term::Message(message, ahead)));
    }
    terms.extend(extension.as_ref().map(|extension| (extension.hash, Term::Extension(extension))));
    if let Some(before) = state.before() {
        let nodes = before.components().filter(|(_, it)| matches!(it, Component::Node(_)));
        terms.extend(nodes.map(|(key, it)| (!key, Term::Before(before, it))));
    }
    terms
}

/// The least `hash` over the orders of the nodes that sort them by `signatures`, a hash of each node that
/// ignores ids. Only ties are permuted.
fn least_hash(signatures: &[u64], hash: &mut dyn FnMut(&[NodeId]) -> u64) -> u64 {
    let mut order: Vec<NodeId> = (0..signatures.len() as u16).map(NodeId).collect();
    order.sort_unstable_by_key(|node| (signatures[node.index()], *node));
    let (mut least, mut ties, mut start) = (hash(&order), Vec::<Range<usize>>::new(), 0);
    while let Some(first) = order.get(start).map(|node| signatures[node.index()]) {
        let end = order.partition_point(|node| signatures[node.index()] <= first);
        // Swapping nodes that sort equal usually keeps the hash, and then their orders need not be tried.
        let are_twins = (start + 1..end).all(|index| {
            order.swap(index - 1, index);
            let is_same = hash(&order) == least;
            order.swap(index - 1, index);
            is_same
        });
        ties.extend((!are_twins).then_some(start..end));
        start = end;
    }
    for _ in 1..ORDERS_MAX {
        if !ties.iter().any(|tie| next_permutation(&mut order[tie.clone()])) {
            break;
        }
        least = least.min(hash(&order));
    }
    least
}

/// Advances to the lexicographically next permutation. After the last, wraps around and returns false.
fn next_permutation(nodes: &mut [NodeId]) -> bool {
    let pivot = nodes.windows(2).rposition(|pair| pair[0] < pair[1]);
    if let Some(pivot) = pivot {
        let greater = nodes[pivot + 1..].partition_point(|node| *node > nodes[pivot]);
        nodes.swap(pivot, pivot + greater);
    }
    nodes[pivot.map_or(0, |pivot| pivot + 1)..].reverse();
    pivot.is_some()
}

impl Worlds {
    /// The report's sentence on whether the declared symmetry is used; `None` if the reduction was not
    /// requested.
    pub(in crate::explore) fn symmetry_in_words(&self) -> Option<Phrase> {
        Some(match self.orbits.as_ref()? {
            Ok(_) => "The nodes are symmetric: for safety, states that differ \
                    only in their names count once."
                .into(),
            Err(why) => phrase!("Symmetry is not used: {0}.", why),
        })
    }
}
