//! Reads the rest of an `expect` line.

use super::selector;
use crate::model::ids::NodeId;
use crate::protocol::Descriptor;
use crate::scenario::expect::Expectation;
use crate::scenario::line_reader::{Line, Parsed, client, node, rule};
use crate::world::{Config, Status};
use consistency::{MODELS, Model};
use stdx::{Phrase, phrase};

pub(super) fn expectation(
    line: &mut Line<'_>,
    descriptor: &Descriptor,
    config: &Config,
) -> Parsed<Expectation> {
    const FORMS: &str = "leader NODE, NODE FACT VALUE, NODE crashed, reply CLIENT RESULT, \
                         violated INVARIANT, holds INVARIANT, all hold, message LINK KIND, \
                         no message LINK KIND, applied RULE, missed RULE, refused, \
                         history MODEL or history not MODEL";
    let word = line.word(FORMS)?;
    Ok(match word {
        "leader" => {
            if line.accept("none") {
                Expectation::Leader(None)
            } else {
                Expectation::Leader(Some(line.node()?))
            }
        }
        "reply" => {
            let client = line.client()?;
            let words = line.rest();
            if words.is_empty() {
                return line.error("expected a result, `open` or `gave-up`");
            }
            Expectation::Reply(client, words.join(" "))
        }
        "violated" | "holds" => {
            let name = line.word("the name of an invariant")?;
            match descriptor.invariant(name) {
                Some(place) => Expectation::Invariant(place, word == "violated"),
                None => {
                    let names: Vec<&str> =
                        descriptor.invariants.iter().map(|item| item.id).collect();
                    return line.no_such("invariant", &names);
                }
            }
        }
        "all" => {
            if !line.accept("hold") {
                return line.error_here("expected `hold`");
            }
            Expectation::AllHold
        }
        "refused" => Expectation::Refused,
        "message" => Expectation::InFlight(selector(line, descriptor, config)?, true),
        "no" => {
            if !line.accept("message") {
                return line.error_here("expected `message`");
            }
            Expectation::InFlight(selector(line, descriptor, config)?, false)
        }
        "history" => {
            let holds = !line.accept("not");
            let name = line.word("a consistency model")?;
            match Model::of_id(name) {
                Some(model) => Expectation::History(model, holds),
                None => {
                    let names: Vec<&str> = MODELS.iter().map(|info| info.id).collect();
                    return line.error(phrase!(
                        "there is no consistency model “{0}”; expected one of: {1}",
                        name,
                        Phrase::choices(&names.join(", "))
                    ));
                }
            }
        }
        "applied" | "missed" => Expectation::Rule(rule(line, descriptor)?, word == "applied"),
        word => match node(word) {
            Some(node) => node_expectation(line, descriptor, node)?,
            None if client(word).is_some() => {
                return line.error(phrase!("expected `reply {0}` and a result", word));
            }
            None => {
                return line.error(phrase!(
                    "expected {0}; found “{1}”",
                    Phrase::choices(&FORMS),
                    word
                ));
            }
        },
    })
}

fn node_expectation(
    line: &mut Line<'_>,
    descriptor: &Descriptor,
    node: NodeId,
) -> Parsed<Expectation> {
    let period = descriptor.period;
    let period = if period.is_empty() { String::new() } else { format!("{period}, ") };
    let expected = format!("up, paused, crashed, role, {period}log, committed, value or a field");
    let mut fact = line.word(&expected)?.to_owned();
    match fact.as_str() {
        "up" => return Ok(Expectation::Status(node, Status::Up)),
        "paused" => return Ok(Expectation::Status(node, Status::Paused)),
        "crashed" => return Ok(Expectation::Status(node, Status::Down)),
        "value" => fact = format!("value {}", line.word("a key")?),
        _ => {}
    }
    let words = line.rest();
    if words.is_empty() {
        return line.error_here("expected a value");
    }
    Ok(Expectation::Fact { node, fact, value: words.join(" ") })
}
