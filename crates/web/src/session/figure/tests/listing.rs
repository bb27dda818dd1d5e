//! Renders a picture as lines of text, for tests. A state other than the default is shown in parentheses.

use std::fmt::Debug;

use consensus_playground::model::ids::{ClientId, Endpoint, NodeId};
use consensus_playground::model::picture::{Chip, Part, Picture, StepState, TableStyle};

/// A line for each tile, for each other part, trace and warning, and for the summary.
pub(crate) fn lines(picture: Picture) -> Vec<String> {
    let mut lines = Vec::new();
    for tile in picture.tiles {
        let mut words = vec![NodeId(tile.node).to_string()];
        if let Chip::Text { texts, .. } = &tile.chip {
            words.extend(texts.last().map(ToString::to_string));
        }
        words.extend(tile.activity.map(|activity| activity.to_string()));
        words.retain(|word| !word.is_empty());
        let is_drawn = |part: &&Part| !matches!(part, Part::Tally(tally) if tally.slots == 0);
        words.extend(tile.parts.iter().filter(is_drawn).map(line));
        lines.push(words.join(" | "));
    }
    lines.extend(picture.parts.iter().map(line));
    for label in picture.link_labels {
        let state = if label.is_muted { "muted" } else { "in flight" };
        lines.push(format!("{} → {} {} ({state})", label.from, label.to, label.text));
    }
    for trace in picture.traces {
        let [from, to] = [trace.from, trace.to].map(|code| Endpoint::from_code(code).unwrap());
        let text = numbered(trace.step, &trace.label.text());
        lines.push(format!("{from} → {to} {text} ({:?})", trace.kind));
    }
    for (id, client) in (0..).map(ClientId).zip(picture.clients) {
        lines.extend((!client.warning.is_empty()).then(|| format!("{id}: {}", client.warning)));
    }
    lines.push(picture.summary.to_string());
    lines
}

/// A part in one line: its name, and its members in square brackets.
pub(crate) fn line(part: &Part) -> String {
    let nodes = |nodes: &[u16]| Vec::from_iter(nodes.iter().map(|node| NodeId(*node).to_string()));
    let (name, members): (String, Vec<String>) = match part {
        Part::Table(table) => {
            let rows = table.rows.iter().map(|row| {
                let separator = if row.version.is_empty() { "" } else { ": " };
                let text = format!("{}{separator}{}", row.version, row.text);
                marked(words(&text, &numbered(row.step, &row.note)), row.state)
            });
            let has_style = table.style != TableStyle::default();
            (if has_style { format!("{:?}", table.style) } else { String::new() }, rows.collect())
        }
        Part::Log(log) => {
            let entries = log.entries.iter().map(|it| marked(words(&it.text, &it.note), it.state));
            (words(&log.name, &log.summary), entries.collect())
        }
        Part::Tally(tally) => {
            let (won, voters) = (if tally.is_won { " (won)" } else { "" }, nodes(&tally.voters));
            return format!("{}{won}[{}] of {}", tally.name, voters.join(", "), tally.slots);
        }
        Part::Track(track) => {
            let steps = track.steps.iter().map(|step| {
                let text = words(&numbered(step.number, &step.text), &step.note);
                if step.state == StepState::Done {
                    text
                } else {
                    format!("{text} ({:?})", step.state)
                }
            });
            (String::new(), steps.collect())
        }
        Part::Group(group) => {
            let state = if group.is_bad {
                " (Bad)"
            } else if group.is_open {
                " (Open)"
            } else {
                ""
            };
            (words(&group.name, &group.note) + state, nodes(&group.nodes))
        }
        Part::Mark(mark) => {
            let legends = [&mark.legend_before].into_iter().chain(&mark.legend_after);
            let legends = legends.filter(|it| !it.is_empty()).map(ToString::to_string);
            (marked(mark.name.to_string(), mark.state), legends.collect())
        }
        Part::Headings(it) => {
            (it.name.to_string(), it.columns.iter().map(|it| it.text().to_string()).collect())
        }
        Part::Order(order) => {
            (String::new(), order.members.iter().map(|it| words(&it.text, &it.note)).collect())
        }
        Part::Arcs(arcs) => {
            let links = arcs.links.iter().map(|link| format!("{}→{}", link.from, link.to));
            (arcs.name.to_string(), links.collect())
        }
        other => return other.clone().kind_and_id().0.to_owned(),
    };
    format!("{name}[{}]", members.join(", "))
}

fn words(text: &dyn ToString, note: &dyn ToString) -> String {
    format!("{} {}", text.to_string(), note.to_string()).trim().to_owned()
}

fn marked<State: Debug + Default + PartialEq>(text: String, state: State) -> String {
    if state == State::default() { text } else { format!("{text} ({state:?})") }
}

/// Prefixes a text with the circled number of its protocol step, as in `❶ initialise`.
fn numbered(step: Option<u16>, text: &dyn ToString) -> String {
    let sign = step.and_then(|step| char::from_u32(u32::from('❶') + u32::from(step) - 1));
    words(&String::from_iter(sign), text)
}
