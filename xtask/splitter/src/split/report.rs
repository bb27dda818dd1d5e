//! Says what is in the modules and how it got there, for whoever asks why one has grown.

use std::collections::BTreeMap;

use anyhow::{Context, Result};

use super::CORE;
use super::linked::{Linked, Thing};
use super::owned::Reached;
use super::write;

/// A question about the modules.
pub struct Question<'q> {
    /// The module: `core`, a part's id or a protocol's.
    pub module: &'q str,
    /// Part of the name of a function.
    pub name: &'q str,
}

/// Without a question, lists each function and static value, the largest first: its compiled size in bytes,
/// the modules that contain it, and its name. With a question, shows how the module reaches the largest
/// function of that name, as a chain from that function back to an export or a protocol's function.
pub fn report(
    linked: &Linked<'_>,
    reached: &Reached<'_>,
    question: Option<&Question<'_>>,
) -> Result<String> {
    let mut lines: Vec<(usize, String)> = Vec::new();
    let asked = question.map(|question| Some(question.module).filter(|module| *module != CORE));
    let mut through: BTreeMap<Thing, Thing> = BTreeMap::new();
    let mut found: Option<(usize, Thing)> = None;
    for (thing, by) in reached {
        let bytes = linked.size(*thing)?;
        let name = linked.name(*thing);
        let modules = match by.contains_key(&None) {
            false if linked.may_go(*thing) => {
                by.keys().flatten().copied().collect::<Vec<_>>().join(" ")
            }
            _ => CORE.to_owned(),
        };
        if let (Some(question), Some(asked)) = (question, &asked)
            && let Some(before) = by.get(asked)
        {
            through.insert(*thing, *before);
            if name.contains(question.name) {
                found = found.max(Some((bytes, *thing)));
            }
        }
        lines.push((bytes, format!("{bytes}\t{modules}\t{name}\n")));
    }
    let Some(question) = question else {
        lines.sort_by(|one, other| other.0.cmp(&one.0).then_with(|| one.1.cmp(&other.1)));
        return Ok(lines.into_iter().map(|(_, line)| line).collect());
    };
    let Question { module, name } = question;
    let (_, mut thing) = found.with_context(|| format!("{module} reaches no “{name}”"))?;
    let mut told = String::new();
    loop {
        told += &format!("{}\t{}\n", linked.size(thing)?, linked.name(thing));
        match through.get(&thing) {
            Some(before) if *before != thing => thing = *before,
            _ => return Ok(told),
        }
    }
}

impl Linked<'_> {
    fn size(&self, thing: Thing) -> Result<usize> {
        match thing {
            Thing::Function(function) => write::size(self, function),
            Thing::Value(start) => Ok((self.values[&start].end - start) as usize),
        }
    }
}
