//! The cells of one node that differ between two pictures.

use crate::model::ids::NodeId;
use crate::model::picture::{
    CellState, Chip, Entry, Log, Matrix, Part, Picture, Row, StepState, Table, TableStyle, Tile,
    Track,
};
use stdx::{Phrase, Say, phrase};

pub struct Difference {
    /// Empty in a picture that the session has not completed.
    pub id: String,
    pub old: Phrase,
    pub new: Phrase,
    /// The name of the row, or the index of the entry; empty for other cells.
    pub name: String,
    /// The difference as a clause whose subject is the node, if the picture tells what it means.
    pub clause: Option<Phrase>,
}

/// The differences in a node's tiles and in its row of a matrix. Data comes before counts and status.
pub fn differences(old: &Picture, new: &Picture, node: NodeId) -> Vec<Difference> {
    let mut found = Differences(Vec::new());
    for parts in old.parts.iter().zip(&new.parts) {
        if let (Part::Matrix(old), Part::Matrix(new)) = parts {
            found.matrix(old, new, node);
        }
    }
    for (old, new) in old.tiles.iter().zip(&new.tiles) {
        if [old.node, new.node] == [node.0; 2] {
            found.tile(old, new);
        }
    }
    found.0
}

/// A tile's activity as it is drawn: without a role that the node's name already gives.
fn shown_status(tile: &Tile) -> Phrase {
    let shown = tile.status.first().cloned().unwrap_or_default();
    match &tile.activity {
        Some(activity) if shown.is_empty() || !activity.as_str().ends_with(shown.as_str()) => {
            activity.clone()
        }
        _ => shown,
    }
}

struct Differences(Vec<Difference>);

impl Differences {
    fn add(&mut self, id: &str, old: &dyn Say, new: &dyn Say, clause: Option<Phrase>) {
        let (old, new) = (old.said(), new.said());
        if old != new {
            self.0.push(Difference { id: id.to_owned(), old, new, name: String::new(), clause });
        }
    }

    fn tile(&mut self, old: &Tile, new: &Tile) {
        for parts in old.parts.iter().zip(&new.parts) {
            match parts {
                (Part::Table(old), Part::Table(new)) => self.table(old, new),
                (Part::Log(old), Part::Log(new)) => self.log(old, new),
                (Part::Tally(old), Part::Tally(new)) if new.count > old.count => {
                    let clause = (!new.name.is_empty() && new.count <= new.slots).then(|| {
                        phrase!("counts {0} of {1} ({2})", new.count, new.slots, new.name)
                    });
                    self.add(
                        &new.id,
                        &if old.name == new.name { old.count } else { 0 },
                        &new.count,
                        clause,
                    );
                }
                _ => {}
            }
        }
        for parts in old.parts.iter().zip(&new.parts) {
            if let (Part::Track(old), Part::Track(new)) = parts {
                self.track(old, new);
            }
        }
        let [was, is] = [old, new].map(shown_status);
        if was != is && !is.is_empty() {
            self.add(&new.id, &was, &is, Some(phrase!("changes its status to “{0}”", is)));
        } else if let (Chip::Text { texts: was, .. }, Chip::Text { texts: is, .. }) =
            (&old.chip, &new.chip)
        {
            self.add(&format!("{}.chip", new.id), &was[0], &is[0], None);
        }
    }

    fn table(&mut self, old: &Table, new: &Table) {
        let is_in = |table: &Table, row: &Row| {
            table
                .rows
                .iter()
                .any(|it| (&it.version, &it.text, &it.note) == (&row.version, &row.text, &row.note))
        };
        for (index, row) in new.rows.iter().enumerate() {
            // A row that has only moved is no change.
            if is_in(old, row) || matches!(row.state, CellState::Missing | CellState::Gone) {
                continue;
            }
            let changed =
                || old.rows.iter().filter(|it| subject(it) == subject(row) && !is_in(new, it));
            let former =
                changed().find(|it| it.version == row.version).or_else(|| changed().next());
            let is_replaced = |it: &&Row| {
                !is_in(new, it)
                    && !it.text.as_str().contains('=')
                    && !row.text.as_str().contains('=')
            };
            let former = former.or(old.rows.get(index).filter(is_replaced));
            let clause = Some(match row.note.is_empty() {
                true if row.text.as_str().contains(" = ") => phrase!("now has {0}", row.text),
                true => phrase!("now has “{0}”", row.text),
                false => phrase!("now has “{0}” ({1})", row.text, row.note),
            });
            // A table that lists several versions adds each new version beside the older ones.
            let is_other_version =
                |it: &Row| subject(it) == subject(row) && it.version != row.version;
            let lists_versions = new.rows.iter().any(is_other_version);
            let (old, new) = match former.filter(|it| it.state != CellState::Missing) {
                None if new.style != TableStyle::Remarks => ("", row.note.as_str()),
                None => ("", row.text.as_str()),
                Some(it) if lists_versions && it.version != row.version => ("", row.text.as_str()),
                Some(it) if it.text != row.text => (it.text.as_str(), row.text.as_str()),
                Some(it) if it.note != row.note => (it.note.as_str(), row.note.as_str()),
                Some(it) => (&*it.version, &*row.version),
            };
            let (old, new) = match (old.split_once(" = "), new.split_once(" = ")) {
                (Some((was, old)), Some((is, new))) if was == is => (old, new),
                _ => (old, new),
            };
            if !new.is_empty() {
                let (id, name) = (row.id.clone(), subject(row).to_owned());
                self.0.push(Difference {
                    id,
                    old: part_of(former, old),
                    new: part_of(Some(row), new),
                    name,
                    clause,
                });
            }
        }
    }

    fn log(&mut self, old: &Log, new: &Log) {
        let is_held = |it: &&Entry| !matches!(it.state, CellState::Missing | CellState::Gone);
        let count = |log: &Log, text: &Phrase| {
            log.entries.iter().filter(is_held).filter(|it| it.text == *text).count()
        };
        for entry in new
            .entries
            .iter()
            .rev()
            .filter(is_held)
            .filter(|it| it.first == it.last && it.text != "…")
        {
            let former = old
                .entries
                .iter()
                .filter(is_held)
                .find(|it| (it.first..=it.last).contains(&entry.first));
            // A log entry has not changed if it was only hidden in a collapsed range before, or was moved by
            // an insertion.
            if former.is_some_and(|it| it.first < it.last)
                || count(new, &entry.text) <= count(old, &entry.text)
            {
                continue;
            }
            let replaced = former.filter(|it| count(new, &it.text) < count(old, &it.text));
            if former.is_none_or(|it| it.text != entry.text) && !entry.text.is_empty() {
                self.0.push(Difference {
                    id: entry.id.clone(),
                    old: replaced.map(|it| it.text.clone()).unwrap_or_default(),
                    new: entry.text.said(),
                    name: entry.first.saturating_sub(new.offset).to_string(),
                    clause: Some(phrase!("stores “{0}”", entry.text)),
                });
            }
        }
    }

    fn track(&mut self, old: &Track, new: &Track) {
        let [was, is] =
            [old, new].map(|it| it.steps.iter().find(|step| step.state == StepState::Current));
        if let Some(is) = is {
            self.add(
                &new.id,
                &was.map(|it| it.text.clone()).unwrap_or_default(),
                &is.text,
                Some(phrase!("goes on to “{0}”", is.text)),
            );
        }
    }

    fn matrix(&mut self, old: &Matrix, new: &Matrix, node: NodeId) {
        let Some((was, is)) = old.rows.iter().zip(&new.rows).nth(node.index()) else { return };
        for (other, (was, is)) in (0..).map(NodeId).zip(was.cells.iter().zip(&is.cells)) {
            if let Some((was, is)) = was.texts.first().zip(is.texts.first()) {
                let id = format!("{}.{}.{}", new.id, node.0, other.0);
                self.add(&id, was, is, Some(phrase!("now regards {0} as “{1}”", other, is)));
            }
        }
    }
}

/// The name in a row such as `x = 1` or `T1: prepared`, or else the whole text.
fn subject(row: &Row) -> &str {
    row.text.as_str().split(['=', ':']).next().unwrap_or_default().trim_end()
}

/// A piece of a row's text or note, as the phrase that made it.
fn part_of(row: Option<&Row>, piece: &str) -> Phrase {
    match row {
        Some(row) if row.note == piece => row.note.clone(),
        Some(row) if row.text.as_str().ends_with(&[" = ", piece].concat()) => {
            row.text.excerpt(piece)
        }
        Some(row) => row.text.part(piece),
        None => piece.into(),
    }
}
