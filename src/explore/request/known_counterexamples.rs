//! The table of known counterexamples. For a protocol rule, it gives the starting scenario and the search
//! options that find a violation when the rule is off, the violated property, and the number of actions in
//! the run.
//!
//! **Problem.** Reproducing figure 8 of the Raft paper requires switching off one rule and two more that mask
//! it, a setting, a budget, a timer that never fires, and dropping late messages. Nobody finds all that by
//! trial and error.
//!
//! **Method.** Each subject (protocol) has a `counterexamples.txt` with one line for each rule. The tests run
//! the search of each line, the command line selects one with `--counterexample`, and the web page opens its
//! scenario and fills in the search form.
//!
//! **Properties and goals.** Most rules protect an invariant, or the guarantee that clients are answered, and
//! their lines search for a violation of it. A few prevent harm that no invariant describes (such as a leader
//! being disrupted by a server that cannot win). Their lines have goals that describe the harmful state, and
//! the tests check that the same search with the rule on ends without reaching it.
//!
//! **Left out.** The table only lists what this explorer has found. A line does not claim that its run is the
//! shortest, unless its search goes level by level.

use serde::Serialize;
use stdx::Phrase;

use crate::protocol::Descriptor;
use crate::protocols::python::{self, examples};
use crate::scenario::{Scenario, text};
use crate::world::Config;

/// The generated table that merges the `counterexamples.txt` files of all protocols written in Rust.
const TABLE: &str = include_str!("../../generated/counterexamples.txt");
/// The prefix of the table line that separates the quick searches from the slower ones after it.
const LARGER: &str = "==";
const COLUMN: &str = " | ";
const PART: &str = "; ";
/// The word in the table's property column for a search that reaches its goals instead of violating a
/// property.
const GOAL: &str = "goal";
/// The word in the table's scenario column that separates the header lines from the steps.
const THEN: &str = "then";
/// The prefix of a name in the table's rule column that names a counterexample found with all rules on,
/// rather than a rule.
const NO_RULE: char = '!';

/// A known counterexample: a protocol rule, and the search that finds a violation when the rule is off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Hunt<'a> {
    /// The protocol's stable name.
    pub protocol: &'a str,
    /// The protocol as a scenario's `protocol` line names it. For a protocol given as source code, this
    /// includes the name of that source.
    #[serde(skip)]
    named: &'a str,
    /// The name of the rule that is switched off, or the counterexample's own name if it is found with all
    /// rules on.
    pub rule: &'a str,
    #[serde(skip)]
    has_rule: bool,
    /// True if the search takes so long that the ordinary tests skip it.
    pub is_larger: bool,
    /// The lines of the starting scenario that follow its `protocol` line.
    #[serde(skip)]
    header: Vec<&'a str>,
    /// The text of the scenario from which the search starts. It disables the rule under test, if any.
    pub text: String,
    /// The search options, one for each element.
    pub request: Vec<&'a str>,
    /// The violated property; `None` if the search reaches its goals instead.
    pub property: Option<&'a str>,
    /// The number of actions in the counterexample. If the search is a random walk, this is an upper bound.
    pub length: u32,
}

impl<'a> Hunt<'a> {
    fn parse(line: &'a str, is_larger: bool) -> Result<Self, Phrase> {
        let columns: Vec<&str> = line.split(COLUMN).map(str::trim).collect();
        let [named, rule, header, request, found, length] = columns[..] else {
            return Err(format!("expected six columns, found {}", columns.len()).into());
        };
        let length = length
            .parse()
            .map_err(|_| format!("expected a number of actions, found “{length}”"))?;
        let header: Vec<&str> = header.split(PART).collect();
        let protocol = named.split(' ').next().unwrap_or(named);
        let (rule, has_rule) =
            rule.strip_prefix(NO_RULE).map_or((rule, true), |name| (name, false));
        let text = scenario(named, &header, has_rule.then_some(rule));
        let request = request.split(PART).collect();
        let property = Some(found).filter(|found| *found != GOAL);
        Ok(Hunt {
            protocol,
            named,
            rule,
            has_rule,
            is_larger,
            header,
            text,
            request,
            property,
            length,
        })
    }

    /// The text of the starting scenario with the rule left on, as a control experiment.
    pub fn control(&self) -> String {
        scenario(self.named, &self.header, None)
    }

    /// True if this counterexample applies to the scenario's protocol. A built-in example matches in every
    /// version that a stored link may contain; edited source code matches nothing.
    pub fn is_about(&self, scenario: &Scenario) -> bool {
        self.is_about_config(scenario.descriptor(), &scenario.config)
    }

    pub(crate) fn is_about_config(&self, descriptor: &Descriptor, config: &Config) -> bool {
        let definition = &config.definition;
        let has_text = || match definition {
            Some(definition) if descriptor.id == python::ID => {
                examples::name_of(definition.source())
                    .is_some_and(|name| self.named.split(' ').nth(1) == Some(name))
            }
            _ => text::parse(&self.text).is_ok_and(|own| own.config.definition == *definition),
        };
        self.protocol == descriptor.id
            && descriptor.rule(self.rule).is_some() == self.has_rule
            && (definition.is_none() || has_text())
    }

    /// The request, one option a line.
    pub fn request(&self) -> String {
        self.request.join("\n")
    }

    /// The name of the violated property, or `goal` if the search reaches its goals instead.
    pub fn found(&self) -> &'a str {
        self.property.unwrap_or(GOAL)
    }
}

fn scenario(protocol: &str, header: &[&str], without: Option<&str>) -> String {
    let (header, steps) = header.split_at(header.iter().take_while(|it| **it != THEN).count());
    let mut text = ["protocol ", protocol, "\n", &header.join("\n"), "\n"].concat();
    if let Some(rule) = without {
        text.push_str(&["without ", rule, "\n"].concat());
    }
    steps.iter().skip(1).fold(text, |text, step| text + step + "\n")
}

/// The known counterexamples that need a rule switched off, in the table's order.
///
/// # Errors
/// Names the malformed line of the table, with what was expected and what was found.
pub fn hunts() -> Result<Vec<Hunt<'static>>, Phrase> {
    Ok(all_known()?.into_iter().filter(|hunt| hunt.has_rule).collect())
}

/// All known counterexamples: those that need a rule switched off, and those that are found with all rules
/// on.
pub fn all_known() -> Result<Vec<Hunt<'static>>, Phrase> {
    let mut known = read(TABLE)?;
    known.extend(read(examples::counterexamples())?);
    Ok(known)
}

/// The known counterexample for a rule; `None` where the table has none.
///
/// # Errors
/// The wrong line, with what was expected and what was found.
pub fn hunt(protocol: &str, rule: &str) -> Result<Option<Hunt<'static>>, Phrase> {
    Ok(all_known()?.into_iter().find(|hunt| hunt.protocol == protocol && hunt.rule == rule))
}

fn read(table: &str) -> Result<Vec<Hunt<'_>>, Phrase> {
    let mut is_larger = false;
    let mut hunts = Vec::new();
    for (number, line) in (1..).zip(table.lines()) {
        is_larger |= line.starts_with(LARGER);
        if line.trim().is_empty() || line.starts_with('#') || line.starts_with(LARGER) {
            continue;
        }
        let hunt = Hunt::parse(line, is_larger);
        hunts.push(
            hunt.map_err(|expected| format!("known counterexamples, line {number}: {expected}"))?,
        );
    }
    Ok(hunts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_a_search_and_what_it_finds() {
        let table = "# a remark\n\npaxos | a | nodes 3; clients 2 | budget timers=1; timely | b | 12\n\
                     == larger\npaxos | d | nodes 5 | goal leader none | goal | 3\n";
        let hunts = read(table).unwrap();
        let known: Vec<_> = (hunts.iter())
            .map(|hunt| (hunt.rule, hunt.is_larger, hunt.property, hunt.found(), hunt.length))
            .collect();
        assert_eq!(known, [("a", false, Some("b"), "b", 12), ("d", true, None, "goal", 3)]);
        assert_eq!(hunts[0].control(), "protocol paxos\nnodes 3\nclients 2\n");
        assert_eq!(hunts[0].text, "protocol paxos\nnodes 3\nclients 2\nwithout a\n");
        assert_eq!(hunts[0].request(), "budget timers=1\ntimely");
    }

    #[test]
    fn an_error_says_which_line_and_what_was_expected() {
        for (table, words) in [
            ("\npaxos | a", "known counterexamples, line 2: expected six columns, found 2"),
            (
                "paxos | a | nodes 3 | timely | b | many",
                "known counterexamples, line 1: expected a number of actions, found “many”",
            ),
        ] {
            assert_eq!(read(table).unwrap_err(), words);
        }
    }

    #[test]
    fn what_is_known_of_a_rule_is_found_by_its_name() {
        let figure_8 = hunt("raft", "commit-only-own-term").unwrap().unwrap();
        assert!(figure_8.is_larger);
        assert_eq!(figure_8.length, 18);
        assert_eq!(hunt("raft", "luck"), Ok(None));
    }
}
