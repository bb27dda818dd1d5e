//! The callouts of a note, such as ` @n5[2]: It is the newest entry.` A callout is shown while its target,
//! a node's card or one entry of its log, is as it was at the note's step. Other nodes do not matter.

use super::tiles::{self, TileDefaults};
use crate::model::ids::NodeId;
use crate::model::picture::{Arrangement, Callout, CellState, Chip, Part, Picture, Tile};
use crate::page::session::stage::CARDS_MAX;
use crate::page::session::{ACTION_WORK_MAX, NoteView, Session};
use crate::protocol::observation::RecentSteps;
use crate::scenario::Pace;
use crate::timeline::Moment;
use crate::world::World;
use stdx::meter::Meter;
use stdx::stable_hash::{hash_of, scramble};

/// The world at a note's step, and its [`timeless_picture`].
pub(super) struct Snapshot {
    moment: Moment,
    world: World,
    picture: Picture,
}

impl Session {
    /// The callouts of any note, anchored in the present picture, which has only those of the latest note.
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

/// A picture that does not look back at earlier steps, so that it changes only with the state.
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

/// The state of a callout's target.
fn target(callout: &Callout, world: &World, picture: &Picture) -> Digest {
    let (id, mut digest) = (NodeId(callout.node), Digest(0));
    // The count of starts keeps a callout from returning after a restart.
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
    // A lane also shows its node's clock.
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

    /// A missing cell is left out, because it appears when another node gets a value.
    fn cell(&mut self, text: &str, note: &str, colour: u64, state: CellState) {
        if state != CellState::Missing {
            self.text(text).text(note).number(colour).number(state as u64);
        }
    }

    /// Adds a tile without its log.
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

/// The callouts in both languages. A note in only one language serves for the other.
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

/// Reads `@n5[2]: text` as node, index and text.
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

/// The first of several sentences, and the others.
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
