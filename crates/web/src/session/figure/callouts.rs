//! Callouts: remarks in a note that point at a node or a log entry, as in `@n5[2]: It is the newest entry.` A
//! callout stays visible while its target is unchanged since the note's step, whatever other nodes do.

use super::tiles::{self, TileDefaults};
use crate::session::stage::CARDS_MAX;
use crate::session::{ACTION_WORK_MAX, NoteView, Session};
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::picture::{
    Arrangement, Callout, CellState, Chip, Part, Picture, Tile,
};
use consensus_playground::protocol::observation::RecentSteps;
use consensus_playground::scenario::Pace;
use consensus_playground::timeline::Moment;
use consensus_playground::world::World;
use stdx::meter::Meter;
use stdx::stable_hash::{hash_of, scramble};

/// The world and its [`timeless_picture`] at a note's step, kept to detect changes of the callouts' targets.
pub(super) struct Snapshot {
    moment: Moment,
    world: World,
    picture: Picture,
}

impl Session {
    /// The callouts of the note at `note_index`, attached to the tiles of the current picture. The picture
    /// itself contains only the callouts of the latest note.
    pub(crate) fn note_callouts(&mut self, note_index: usize) -> Vec<Callout> {
        let (picture, nodes) = (self.picture(), self.timeline.world().config().nodes);
        let callouts = self.notes().get(note_index).map_or(Vec::new(), |it| parse(it, nodes));
        callouts.into_iter().map(|it| Callout { tile: picture.anchor(it.node), ..it }).collect()
    }

    /// The nodes that a callout of any note points at.
    pub(crate) fn nodes_with_callouts(&self) -> Vec<u16> {
        let nodes = self.timeline.world().config().nodes;
        self.notes().iter().flat_map(|note| parse(note, nodes)).map(|it| it.node).collect()
    }

    pub(super) fn add_callouts(&mut self, picture: &mut Picture) {
        let (notes, cursor, world) = (self.notes(), self.timeline.cursor(), self.timeline.world());
        let count = notes.iter().take_while(|note| note.index <= cursor.index).count();
        let Some(note) = notes[..count].last() else { return };
        let mut callouts = parse(note, world.config().nodes);
        if note.index < cursor.index && !callouts.is_empty() {
            let moment = Moment { index: note.index, ..cursor };
            let keys = self.recent.as_ref().map_or(0, |recent| recent.keys);
            let is_manual = self.timeline.scenario().pace == Pace::ByHand;
            let cache = &mut self.picture_cache;
            cache.at_note.take_if(|it| it.moment != moment);
            let then = cache.at_note.get_or_insert_with(|| {
                let world = self.timeline.world_at(moment.branch, moment.index);
                let picture = timeless_picture(&world, keys, is_manual, &mut Vec::new());
                Box::new(Snapshot { moment, world, picture })
            });
            let now = timeless_picture(world, keys, is_manual, &mut cache.defaults);
            // By repeating a callout in the next note, an author keeps it for the steps in between.
            let next = notes.get(count).map_or(Vec::new(), |it| parse(it, world.config().nodes));
            callouts.retain(|own| {
                next.iter()
                    .any(|it| (it.node, it.index, &it.text) == (own.node, own.index, &own.text))
                    || target(own, &then.world, &then.picture) == target(own, world, &now)
            });
        }
        for callout in &mut callouts {
            callout.tile = picture.anchor(callout.node);
        }
        picture.callouts = callouts;
    }
}

/// A picture built without looking at earlier steps, so that it changes only when the state changes.
fn timeless_picture(
    world: &World,
    keys: u64,
    is_manual: bool,
    defaults: &mut Vec<TileDefaults>,
) -> Picture {
    let mut picture = world.figure(RecentSteps { steps: &[world], keys, is_manual });
    if world.config().nodes <= CARDS_MAX {
        let _meter = Meter::start(ACTION_WORK_MAX);
        tiles::resolve(&mut picture, world, defaults);
    }
    picture
}

/// A hash of the displayed state of the node or log entry that a callout points at.
fn target(callout: &Callout, world: &World, picture: &Picture) -> Digest {
    let (id, mut digest) = (NodeId(callout.node), Digest(0));
    // Hashing the number of boots keeps a callout from reappearing after a crash and restart.
    digest.number(world.boots(id).into()).number(world.status(id) as u64);
    digest.number(world.is_disk_held(id).into());
    let index = callout.index.filter(|_| picture.arrangement == Arrangement::Rows);
    for tile in picture.tiles.iter().filter(|tile| tile.node == callout.node) {
        for entry in tile.entries() {
            if index.is_none_or(|index| (entry.first..=entry.last).contains(&index)) {
                digest.cell(entry.text.as_str(), entry.note.as_str(), entry.colour, entry.state);
            }
        }
        if index.is_none() {
            digest.card(tile);
        }
    }
    // The space-time diagram also shows each node's clock, so the clock is part of the displayed state.
    if picture.arrangement == Arrangement::Lanes {
        digest.number(world.clock(id).0);
    }
    // Nodes that are drawn as dots have no tiles.
    if picture.tiles.is_empty() {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let view = world.node_view(id);
        digest.text(view.role);
        for field in [&view.durable, &view.data].into_iter().flatten() {
            digest.text(field.value.as_str());
        }
    }
    digest
}

#[derive(PartialEq)]
struct Digest(u64);

impl Digest {
    #[inline(never)]
    fn number(&mut self, number: u64) -> &mut Self {
        self.0 = scramble(self.0 ^ number);
        self
    }

    #[inline(never)]
    fn text(&mut self, text: &str) -> &mut Self {
        self.number(hash_of(text))
    }

    /// Hashes a cell. A placeholder for a missing value is skipped, because it appears when another node gets
    /// a value, which is no change of this node.
    fn cell(&mut self, text: &str, note: &str, colour: u64, state: CellState) {
        if state != CellState::Missing {
            self.text(text).text(note).number(colour).number(state as u64);
        }
    }

    /// Hashes the status, badge, tables, progress tracks and vote counts of a node's tile, but not its log.
    fn card(&mut self, tile: &Tile) {
        self.text(tile.status.first().map_or("", |text| text.as_str()));
        match &tile.chip {
            Chip::None => self.number(0),
            Chip::Period { period } => self.number(*period),
            Chip::Text { texts, .. } => self.text(texts[0].as_str()),
        };
        for part in &tile.parts {
            match part {
                Part::Table(table) => {
                    for row in &table.rows {
                        self.cell(row.text.as_str(), row.note.as_str(), row.colour, row.state);
                    }
                }
                Part::Track(track) => {
                    for step in &track.steps {
                        self.number(step.state as u64);
                    }
                }
                Part::Tally(tally) => _ = self.number(tally.count.into()),
                _ => {}
            }
        }
    }
}

/// Extracts a note's callouts in English and Chinese. A note in only one language is used for both.
pub(crate) fn parse(note: &NoteView, nodes: u16) -> Vec<Callout> {
    let mut callouts = Vec::new();
    for (language, own, other) in [("en", &note.en, &note.zh), ("zh", &note.zh, &note.en)] {
        let whole = own.as_ref().or(other.as_ref()).map_or("", |text| text);
        let (mut end, position) = (whole.len(), callouts.len());
        for (start, _) in
            whole.rmatch_indices('@').filter(|(at, _)| *at == 0 || whole[..*at].ends_with(' '))
        {
            let Some((node, index, body)) = address(&whole[start..end]) else { continue };
            end = start.saturating_sub(1);
            if node < nodes.into() {
                let (title, text) = titled(body);
                let (title, text) = (title.to_owned(), text.to_owned());
                let id = format!("callout{}.{language}{start}", note.index);
                callouts.insert(
                    position,
                    Callout { id, language, node: node as u16, tile: 0, index, title, text },
                );
            }
        }
    }
    callouts
}

/// Parses `@n5[2]: text` into the zero-based node (4), the optional log index (2) and the text.
pub(crate) fn address(callout: &str) -> Option<(u64, Option<u64>, &str)> {
    let (target, rest) = callout.split_at(callout.find([':', '：'])?);
    let text = rest.strip_prefix(": ").or(rest.strip_prefix('：'))?;
    let target =
        target.strip_prefix("@n").filter(|it| !it.starts_with('0') && !it.contains('+'))?;
    let (node, index) = match target.split_once('[') {
        Some((node, index)) => (node, Some(index.strip_suffix(']')?.parse().ok()?)),
        None => (target, None),
    };
    Some((node.parse::<u64>().ok()? - 1, index, text))
}

/// Splits a callout into its first sentence, the title, and the rest. A single sentence gets an empty title.
fn titled(text: &str) -> (&str, &str) {
    for (at, letter) in text.char_indices().skip(1) {
        let (title, rest) = text.split_at(at + letter.len_utf8());
        let is_end = matches!(letter, '。' | '？' | '：')
            || matches!(letter, '.' | '?' | ':') && rest.starts_with(' ');
        if is_end && !rest.trim_ascii().is_empty() {
            return (title, rest.trim_ascii());
        }
    }
    ("", text)
}
