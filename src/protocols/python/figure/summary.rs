//! A one-sentence summary of a user-defined protocol's state: which node leads, or else what the nodes' cards
//! show.

use super::super::view;
use super::sources::{Sources, field_at};
use super::tile::described;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{CellState, Tile};
use stdx::{Phrase, phrase};

/// The most groups of nodes that a caption has room for.
const GROUPS_MAX: usize = 4;
/// The maximum number of nodes that are listed by name. A larger group is given as a count.
const NAMES_MAX: u32 = 9;

pub fn summary(sources: &Sources<'_>, tiles: &[Tile]) -> Phrase {
    let seen = sources.seen;
    let running: NodeSet = seen.ids().filter(|id| seen.node(*id).is_some()).collect();
    let honest: NodeSet = running.iter().filter(|id| !seen.disk(*id).is_liar).collect();
    let role = |id: NodeId| {
        let own = || Some(sources.value(view::role_field(sources.program)?, id)?.words(false));
        tiles[id.index()].activity.clone().or_else(own)
    };
    let content = |id: NodeId| {
        let row = tiles[id.index()].rows().first().filter(|it| it.state == CellState::Settled)?;
        Some(row.text.clone())
    };
    // A role may say only what a node is for; a span or band on its lane says what it is doing now.
    let bar = sources.calls("span").chain(sources.calls("band")).find(|(call, source)| {
        call.text("during").or(call.text("name")).is_none() && sources.field(source).is_none()
    });
    let span = |id: NodeId| Some(described(&sources.value(bar?.1, id)?).text);
    let failure = |id: NodeId| Some(phrase!("{0}: {1}", id, seen.node(id)?.failure.as_ref()?));
    let cards = || {
        let (roles, contents) = (groups(honest, &role), groups(honest, &content));
        // If all nodes have the same role, their contents are more informative.
        let is_telling = roles.len() > 1 || contents.is_empty();
        // Roles declared in `cluster(…)` never change, so they say nothing about the current state.
        let are_fixed = sources.declared_role(0).is_some();
        sentence(if is_telling && !are_fixed { &roles } else { &contents })
    };
    (running.iter().find_map(failure))
        .or_else(|| leadership(sources, running))
        .or_else(|| sentence(&groups(honest, &span)))
        .or_else(|| (bar.is_none() || view::role_field(sources.program).is_some()).then(cards)?)
        .unwrap_or_else(|| {
            phrase!("Running: {0} of {1|node|nodes}.", running.len(), seen.node_count())
        })
}

/// A sentence about the leader; `None` unless a node leads or has led recently.
fn leadership(sources: &Sources<'_>, running: NodeSet) -> Option<Phrase> {
    let place = sources.field(view::role_field(sources.program)?)?;
    let leaders: NodeSet = running.iter().filter(|id| sources.leads(*id)).collect();
    let Some(leader) = leaders.iter().next() else {
        let has_led = sources.seen.changes().any(|(before, _, id)| {
            field_at(&before, id, place)
                .is_some_and(|it| view::LEADS.contains(&it.words(false).as_str()))
        });
        return has_led.then(|| "No node leads.".into());
    };
    if leaders.len() > 1 {
        return Some(phrase!("Several nodes claim to lead: {0}.", names(leaders)));
    }
    let period = view::period_field(sources.program)
        .and_then(|name| Some(Phrase::field(&name, &sources.value(name, leader)?.number()?)));
    Some(match period {
        Some(period) => phrase!("{0} leads {1}.", leader, period),
        None => phrase!("{0} leads.", leader),
    })
}

/// Groups the nodes for which `words` gives the same phrase.
fn groups(nodes: NodeSet, words: &dyn Fn(NodeId) -> Option<Phrase>) -> Vec<(NodeSet, Phrase)> {
    let mut groups: Vec<(NodeSet, Phrase)> = Vec::new();
    for id in nodes.iter() {
        let Some(said) = words(id).filter(|it| !it.is_empty()) else { continue };
        match groups.iter_mut().find(|(_, known)| *known == said) {
            Some((members, _)) => *members = members.union(NodeSet::of(id)),
            None => groups.push((NodeSet::of(id), said)),
        }
    }
    groups
}

fn sentence(groups: &[(NodeSet, Phrase)]) -> Option<Phrase> {
    let clauses = groups.iter().map(|(nodes, words)| phrase!("{0}: {1}", names(*nodes), words));
    let listed = clauses.take(GROUPS_MAX).reduce(|all, next| phrase!("{0}; {1}", all, next))?;
    Some(phrase!("State of {0}.", listed))
}

fn names(nodes: NodeSet) -> Phrase {
    if nodes.len() > NAMES_MAX {
        return phrase!("{0|node|nodes}", nodes.len());
    }
    nodes.iter().map(|id| id.to_string()).collect::<Vec<_>>().join(", ").into()
}
