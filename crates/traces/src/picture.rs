//! Recorded runs as text: a line an event, or a sequence diagram for Mermaid.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use stdx::conclusion::Outcome;

use stdx::mermaid::Diagram;

use crate::message::Name;
use crate::trace::{Event, Kind, NOTE, Trace};

/// The messages of a run by their numbers, with what was said.
fn messages(trace: &Trace) -> BTreeMap<u64, &Event> {
    let mut messages = BTreeMap::new();
    for event in &trace.events {
        match (event.kind, event.msg, event.of) {
            (Kind::Say, Some(number), _) => drop(messages.insert(number, event)),
            (Kind::Copy, Some(number), Some(of)) => {
                if let Some(first) = messages.get(&of).copied() {
                    messages.insert(number, first);
                }
            }
            _ => {}
        }
    }
    messages
}

fn text(name: &Option<Name>) -> &str {
    name.as_deref().unwrap_or("?")
}

fn list(names: &[Name]) -> String {
    names.iter().map(|name| &**name).collect::<Vec<_>>().join(" ")
}

/// A sentence of a verdict, behind its result.
pub fn verdict(holds: Option<bool>, sentence: &str) -> String {
    let outcome = match holds {
        Some(true) => Outcome::Holds,
        Some(false) => Outcome::Violated,
        None => Outcome::Inconclusive,
    };
    format!("{}: {sentence}", outcome.word())
}

/// The words for an event, and for the message that it is about.
fn words(event: &Event, said: Option<&Event>) -> Option<String> {
    let node = text(&event.node);
    let why = event.why.as_deref().unwrap_or_default();
    let body =
        |event: &Event| event.body.as_ref().map(|body| body.text().to_owned()).unwrap_or_default();
    let message = || {
        said.map_or_else(
            || format!("message {}", event.msg.unwrap_or_default()),
            |said| {
                let kind = said.body.as_ref().map(|body| body.kind()).unwrap_or_default();
                format!("{} -> {} {kind}", text(&said.node), text(&said.to))
            },
        )
    };
    let sides = |word: &str| match &event.sides {
        Some([from, to]) => format!("{word} {} -> {}", list(from), list(to)),
        None => word.to_owned(),
    };
    Some(match event.kind {
        Kind::Start => format!("start {node}"),
        Kind::Say => format!("{node} -> {} {}", text(&event.to), body(event)),
        Kind::Arrive => format!("  arrives: {}", message()),
        Kind::Lost => format!("  lost ({why}): {}", message()),
        Kind::Copy => format!("  copied: {}", message()),
        Kind::Delay => format!("  {} ms later: {}", event.by.unwrap_or_default(), message()),
        Kind::Edit => format!("  edited to {}: {}", body(event), message()),
        Kind::Hold => "messages between nodes are held".to_owned(),
        Kind::Release => "messages between nodes arrive again".to_owned(),
        Kind::Call => format!("{node} sends {} a request: {}", text(&event.to), body(event)),
        Kind::Return if event.body.is_none() => format!("{node} gives up: {why}"),
        Kind::Return => format!("{node} gets the answer: {}", body(event)),
        Kind::Cut => sides("cut"),
        Kind::Heal => sides("heal"),
        Kind::Crash => format!("crash {node}"),
        Kind::Pause => format!("pause {node}"),
        Kind::Resume => format!("resume {node}"),
        Kind::LoseDisk => format!("lose-disk {node}"),
        Kind::Exit => format!("{node} {why}"),
        Kind::Log => format!("{node} | {}", event.text.as_deref().unwrap_or_default()),
        Kind::View => format!("{node} is {}", body(event)),
        Kind::Verdict if why != NOTE => {
            verdict(event.result(), event.text.as_deref().unwrap_or_default())
        }
        Kind::Remark
        | Kind::Verdict
        | Kind::Late
        | Kind::Replay
        | Kind::Differs
        | Kind::Replayed => format!("note: {}", event.text.as_deref().unwrap_or_default()),
        Kind::Step => format!("> {}", event.text.as_deref().unwrap_or_default()),
        Kind::Pace | Kind::Other => return None,
    })
}

/// Tells an event a line.
pub fn lines(trace: &Trace, times: RangeInclusive<f64>, say: &mut dyn FnMut(&str)) {
    let messages = messages(trace);
    for event in trace.events.iter().filter(|event| times.contains(&event.at)) {
        let said = event.msg.and_then(|number| messages.get(&number)).copied();
        if let Some(words) = words(event, said) {
            say(&format!("{:>10.1}  {words}", event.at));
        }
    }
}

/// The lines of a sequence diagram in Mermaid's notation. Messages stand where they arrive.
pub fn mermaid(trace: &Trace, times: RangeInclusive<f64>) -> Vec<String> {
    let messages = messages(trace);
    let mut diagram = Diagram::new(trace.header.nodes.iter().map(Name::to_string).collect());
    for event in trace.events.iter().filter(|event| times.contains(&event.at)) {
        let said = event.msg.and_then(|number| messages.get(&number)).copied();
        match (event.kind, said) {
            (Kind::Arrive | Kind::Lost, Some(said)) => {
                let kind = said.body.as_ref().map(|body| body.kind()).unwrap_or_default();
                let why = event.why.as_ref().map(|why| format!(" ({why})")).unwrap_or_default();
                let label = format!("{kind}{why}");
                diagram.arrow(text(&said.node), text(&said.to), &label, event.kind == Kind::Lost);
            }
            (Kind::Start, _) if event.at == 0.0 => {}
            (
                Kind::Cut | Kind::Heal | Kind::Crash | Kind::Start | Kind::Pause | Kind::Resume,
                _,
            )
            | (Kind::Exit | Kind::LoseDisk | Kind::Verdict, _) => {
                diagram.note(event.node.as_deref(), &words(event, None).unwrap_or_default());
            }
            _ => {}
        }
    }
    diagram.lines()
}

#[cfg(test)]
mod tests {
    use super::*;

    const RECORDED: &str = r##"{"trace":1,"nodes":["n0","n1"]}
{"at":1,"do":"say","node":"n0","src":"n0","to":"n1","msg":1,"body":{"type":"vote;#1"}}
{"at":2,"do":"copy","msg":2,"of":1}
{"at":3,"do":"arrive","msg":1}
{"at":4,"do":"cut","sides":[["n0"],["n1"]]}
{"at":5,"do":"lost","msg":2,"why":"cut"}
"##;

    fn recorded() -> Trace {
        crate::trace::read(RECORDED.as_bytes()).unwrap()
    }

    #[test]
    fn events_are_lines() {
        let mut told = Vec::new();
        lines(&recorded(), 0.0..=5.0, &mut |line| told.push(line.to_owned()));
        assert_eq!(
            told,
            [
                "       1.0  n0 -> n1 {\"type\":\"vote;#1\"}",
                "       2.0    copied: n0 -> n1 vote;#1",
                "       3.0    arrives: n0 -> n1 vote;#1",
                "       4.0  cut n0 -> n1",
                "       5.0    lost (cut): n0 -> n1 vote;#1",
            ]
        );
    }

    #[test]
    fn diagrams_are_what_mermaid_reads() {
        // The message was sent before the part that is drawn.
        assert_eq!(
            mermaid(&recorded(), 3.0..=5.0),
            [
                "sequenceDiagram",
                "    participant p0 as n0",
                "    participant p1 as n1",
                "    p0->>p1: vote#59;#35;1",
                "    Note over p0,p1: cut n0 -#62; n1",
                "    p0--xp1: vote#59;#35;1 (cut)",
            ]
        );
    }
}
