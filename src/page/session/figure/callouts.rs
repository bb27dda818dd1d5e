//! The callouts of a note, such as ` @n5[2]: It is the newest entry.` A callout is shown only while its
//! target is as it was at the note's step.

use super::tiles::{self, TileDefaults};
use crate::model::ids::NodeId;
use crate::model::picture::{Arrangement, Callout, Chip, Entry, Part, Picture, Tile};
use crate::page::session::stage::CARDS_MAX;
use crate::page::session::{ACTION_WORK_MAX, NoteView, Session};
use crate::protocol::observation::{Observed, RecentSteps};
use crate::scenario::Pace;
use crate::timeline::Moment;
use crate::world::World;
use stdx::meter::Meter;
use stdx::stable_hash::hash_of;

/// A step, with a picture that does not look back, so that nothing in it fades with time.
pub(super) struct Snapshot {
    moment: Moment,
    world: World,
    picture: Picture,
}

impl Session {
    pub(super) fn add_callouts(&mut self, picture: &mut Picture) {
        let Some(note) = self.note() else { return };
        let (mut callouts, cursor) =
            (parse(&note, self.world().config().nodes), self.timeline.cursor());
        if note.index < cursor.index && !callouts.is_empty() {
            let moment = Moment { index: note.index, ..cursor };
            let keys = self.recent.as_ref().map_or(0, |recent| recent.keys);
            let is_manual = self.timeline.scenario().pace == Pace::ByHand;
            let snapshot = |moment, world: World, defaults: &mut Vec<TileDefaults>| {
                let mut picture = world.figure(RecentSteps { steps: &[&world], keys, is_manual });
                if world.config().nodes <= CARDS_MAX {
                    let _meter = Meter::start(ACTION_WORK_MAX);
                    tiles::resolve(&mut picture, &world, defaults);
                }
                Snapshot { moment, world, picture }
            };
            let cache = &mut self.picture_cache;
            let then = cache.at_note.take().filter(|it| it.moment == moment).unwrap_or_else(|| {
                snapshot(
                    moment,
                    self.timeline.world_at(moment.branch, moment.index),
                    &mut Vec::new(),
                )
            });
            let now = snapshot(cursor, self.timeline.world().clone(), &mut cache.defaults);
            callouts.retain(|callout| then.target(callout) == now.target(callout));
            cache.at_note = Some(then);
        }
        for callout in &mut callouts {
            callout.tile = picture.anchor(callout.node);
        }
        picture.callouts = callouts;
    }
}

impl Snapshot {
    /// All that a callout may speak of, as numbers: its node's role, the marks, and either the copies of
    /// one entry or the node's parts. A callout may compare nodes, so the logs and tables of the others
    /// count too.
    fn target(&self, callout: &Callout) -> Vec<u64> {
        let (world, picture, id) = (&self.world, &self.picture, NodeId(callout.node));
        let mut facts = vec![Observed::node(world, id).is_some().into()];
        let index = callout.index.filter(|_| picture.arrangement == Arrangement::Rows);
        for mark in picture.marks() {
            facts.push(index.map_or(mark.index, |index| (index <= mark.index).into()));
        }
        for tile in &picture.tiles {
            if tile.node == callout.node {
                add_header(&mut facts, tile);
            }
            if let Some(index) = index {
                let copies =
                    tile.entries().iter().filter(|it| (it.first..=it.last).contains(&index));
                copies.for_each(|entry| add_entry(&mut facts, entry));
            } else {
                let counts = |part: &&Part| {
                    tile.node == callout.node || matches!(part, Part::Log(_) | Part::Table(_))
                };
                tile.parts.iter().filter(counts).for_each(|part| add_part(&mut facts, part));
            }
        }
        // Lanes show clocks, and state that is on no tile. Dots have no tiles at all.
        let has_lanes = picture.arrangement == Arrangement::Lanes;
        if has_lanes || picture.tiles.is_empty() {
            let _meter = Meter::start(ACTION_WORK_MAX);
            let view = world.node_view(id);
            facts.extend([digest(view.role), if has_lanes { world.now_ms() } else { 0 }]);
            for field in view.durable.iter().chain(&view.volatile).chain(&view.data) {
                facts.push(digest(&field.value));
            }
        }
        facts
    }
}

#[inline(never)]
fn digest(text: &str) -> u64 {
    hash_of(text)
}

fn add_header(facts: &mut Vec<u64>, tile: &Tile) {
    facts.push(tile.status.first().map_or(0, |text| digest(text)));
    facts.push(match &tile.chip {
        Chip::None => 0,
        Chip::Period { period } => *period,
        Chip::Text { texts, .. } => digest(&texts[0]),
    });
}

fn add_entry(facts: &mut Vec<u64>, entry: &Entry) {
    facts.extend([digest(&entry.text), digest(&entry.note), entry.colour, entry.state as u64]);
}

fn add_part(facts: &mut Vec<u64>, part: &Part) {
    match part {
        Part::Log(log) => log.entries.iter().for_each(|entry| add_entry(facts, entry)),
        Part::Table(table) => {
            for row in &table.rows {
                facts.extend([digest(&row.text), digest(&row.note), row.colour, row.state as u64]);
            }
        }
        Part::Tally(tally) => facts.push(tally.count.into()),
        Part::Track(track) => facts.extend(track.steps.iter().map(|step| step.state as u64)),
        _ => {}
    }
}

/// The callouts in both languages. A note in only one language serves for the other.
fn parse(note: &NoteView, nodes: u16) -> Vec<Callout> {
    let mut callouts = Vec::new();
    for (language, own, other) in [("en", &note.en, &note.zh), ("zh", &note.zh, &note.en)] {
        let whole = own.as_ref().or(other.as_ref()).map_or("", |text| text);
        let (mut end, position) = (whole.len(), callouts.len());
        for (start, _) in whole.rmatch_indices('@').filter(|(at, _)| whole[..*at].ends_with(' ')) {
            let Some((node, index, body)) = address(&whole[start..end]) else { continue };
            end = start - 1;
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
fn address(callout: &str) -> Option<(u64, Option<u64>, &str)> {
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
