//! The description that a protocol's source code gives to a step, through `show(sentence = …)`.

use std::sync::Arc;

use language::{EventFields, Graph, Object, Problem, Program, SentenceInputs, Value};

use super::super::{Python, code_of, request_arguments};
use super::datum::Datum;
use super::sources::{Seen, Sources};
use crate::model::ids::{NodeId, RuleId};
use crate::protocol::observation::RecentSteps;
use crate::protocol::wording::{Event, Form, NodeStep, Wording, does, ignores, listed};
use crate::protocol::{Answer, Fault, seen};
use stdx::meter::Meter;
use stdx::{Phrase, Say, phrase};

/// The longest template, in characters.
const CHARS_MAX: usize = 200;
/// The maximum number of values in a template, since its placeholders are numbered with one digit.
const VALUES_MAX: usize = 10;
/// The maximum nesting depth of templates. A limit is needed because a value may contain itself.
pub const DEPTH_MAX: u8 = 2;
const CLAUSES_MAX: usize = 3;

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    match step.states::<Python>() {
        Some((_, node)) if node.is_liar => {
            return Some(ignores(phrase!("{0} no longer follows the protocol", step.node)));
        }
        Some((_, node)) if node.is_failed_assert => {
            return Some(does(phrase!("breaks an assertion")));
        }
        Some((_, node)) if node.failure.is_some() => {
            return Some(does(phrase!("fails in its handler")));
        }
        _ => {}
    }
    let result = Datum::root(Arc::new(evaluate(step)?.ok()?), 0)?;
    let nodes = step.after.node_count().into();
    if !result.is_dictionary() {
        return Some(Wording::new(clauses(&result, nodes)?));
    }
    let entry = |key: &str| {
        let mut pairs = (0..VALUES_MAX).map_while(|index| result.pair(index));
        pairs.find(|(known, _)| known.value == Value::text(key)).map(|(_, value)| value)
    };
    let text = |key| text(&entry(key)?, nodes, DEPTH_MAX);
    let form = (text("says").map(Form::Says))
        .or_else(|| text("refuses").map(Form::Refuses))
        .or_else(|| text("ignores").map(Form::Ignores))
        .or_else(|| clauses(&entry("does")?, nodes))
        .unwrap_or(Form::Generic);
    let is_routine = entry("routine")
        .map_or(matches!(form, Form::Ignores(_)), |it| it.value == Value::Bool(true));
    let mut wording = Wording::new(form).routine_if(is_routine);
    if let Some(named) = entry("rule") {
        let rules = &code_of(step.disks::<Python>().1)?.program.rules;
        wording = match rules.iter().position(|rule| named.value == Value::text(rule)) {
            Some(index) => wording.citing(RuleId(index as u8)),
            None => wording.without_rules(),
        };
    }
    Some(match entry("quorum").and_then(|it| u32::try_from(it.number()?).ok()) {
        Some(size) => wording.awaiting(size, step.all_nodes()),
        None => wording,
    })
}

/// The error of the sentence's function at this step. The step then has the generic sentence.
pub fn failure(step: &NodeStep<'_>) -> Option<Fault> {
    let problem = evaluate(step)?.err()?;
    Some(Fault { line: problem.spot.line, column: problem.spot.column, message: problem.text })
}

fn evaluate(step: &NodeStep<'_>) -> Option<Result<Graph, Box<Problem>>> {
    let disk = step.disks::<Python>().1;
    let code = code_of(disk).filter(|_| !disk.is_liar)?;
    let program = &code.program;
    let name = program.show_calls().find_map(|call| super::Call(call).text("sentence"))?;
    let _meter = Meter::start(super::WORK_MAX);
    let steps = [step.before, step.after];
    let now = Seen::new(RecentSteps { steps: &steps, keys: 0, is_manual: false })?;
    let earlier = now.before()?;
    let (old, new) = (Sources::new(&earlier, program), Sources::new(&now, program));
    let sent = step.sent.iter().map(|(to, message)| {
        EventFields::new(
            vec![("receiver", Value::Int(to.0.into()))],
            Some(&seen::<super::super::Message>(&***message).held),
        )
    });
    let states = [&old, &new].map(|it| &*it.states[step.node.index()]);
    let inputs = SentenceInputs::new(event(step, program), states, sent.collect(), &new.states);
    let mut random = |least, _| least;
    let mut surroundings = new.setup.surroundings(&mut random);
    surroundings.rules = now.rules(step.node).0;
    program.evaluate_sentence(name, &inputs, surroundings)
}

fn event<'a>(step: &NodeStep<'a>, program: &Program) -> EventFields<'a> {
    let mut entries = Vec::new();
    let kind = match step.event::<Python>() {
        Event::Message(from, message) => {
            return EventFields::new(
                vec![("sender", Value::Int(from.0.into()))],
                Some(&message.held),
            );
        }
        Event::Timer(timer) => format!("timeout_{}", program.timers[usize::from(timer.0)].name),
        Event::Request(request) => {
            let kind = request.operation.kind();
            entries.push(("client", Value::text(&request.client.to_string())));
            let redirects =
                step.replies.iter().any(|(_, reply)| matches!(reply.answer, Answer::Redirect(_)));
            entries.push(("redirects", Value::Bool(redirects)));
            entries.extend(kind.parts.iter().copied().zip(request_arguments(request)));
            format!("client_{}", kind.name)
        }
        Event::Command(index, argument) => {
            let is_action = program.is_action(index.into());
            if !is_action && !program.commands[usize::from(index)].inputs.is_empty() {
                entries.push(("node", Value::Int(argument.0.into())));
            }
            let prefix = if is_action { "action" } else { "command" };
            format!("{prefix}_{}", program.commands[usize::from(index)].name)
        }
        Event::Restart => "start".to_owned(),
        Event::Crash => "crash".to_owned(),
    };
    entries.push(("kind", Value::text(&kind.replace('-', "_"))));
    EventFields::new(entries, None)
}

/// Converts a value that is one clause, or a list of clauses, to the description of a step.
fn clauses(datum: &Datum, nodes: usize) -> Option<Form> {
    Some(Form::Does(match datum.object() {
        Some(Object::List(_)) => {
            datum.first(CLAUSES_MAX).iter().filter_map(|it| text(it, nodes, DEPTH_MAX)).collect()
        }
        _ => vec![text(datum, nodes, DEPTH_MAX)?],
    }))
}

/// Converts a string, or a tuple of a template and its values, to a phrase; `None` for anything else.
pub fn text(datum: &Datum, nodes: usize, depth: u8) -> Option<Phrase> {
    let parts = if datum.is_tuple() { datum.first(1 + VALUES_MAX) } else { vec![datum.clone()] };
    let Value::Text(source) = &parts.first()?.value else { return None };
    let source: String = source.chars().take(CHARS_MAX).collect();
    let (mut rest, mut template, mut values) = (&*source, String::new(), Vec::new());
    for value in &parts[1..] {
        let Some((front, (name, back))) =
            rest.split_once('{').and_then(|(front, it)| Some((front, it.split_once('}')?)))
        else {
            break;
        };
        template.push_str(&format!("{front}{{{}}}", values.len()));
        let words = match name {
            "node" if value.object().is_some() => listed(value.nodes(nodes)),
            "node" => {
                listed(value.number().filter(|it| *it < nodes as u64).map(|it| NodeId(it as u16)))
            }
            _ => {
                let nested = depth.checked_sub(1).and_then(|depth| text(value, nodes, depth));
                nested.unwrap_or_else(|| value.words_within(false, 2).into())
            }
        };
        values.push(if words.is_empty() { "–".into() } else { words });
        rest = back;
    }
    match &values[..] {
        [] => (parts.len() == 1 && !source.is_empty()).then(|| source.said()),
        [only] if template == "{0}" && rest.is_empty() => Some(only.said()),
        _ => Some(Phrase::filled((template + rest).into(), values)),
    }
}
