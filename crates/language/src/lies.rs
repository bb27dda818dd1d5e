//! The messages that a Byzantine node (a liar) can forge. A program lists them in `def lies(nodes):`.

use crate::event::{Message, Node, Surroundings};
use crate::problem::{Checked, Problem, problem};
use crate::program::Program;
use crate::run::Run;
use crate::value::{Object, Value};

/// The maximum number of forged messages that `lies` may return.
const LIES_MAX: usize = 500;
/// The longest message, in bytes as it is printed.
const LIE_BYTES_MAX: usize = 1_000;

impl Program {
    /// True if the program defines `lies`, the function that lists the messages a Byzantine node can forge.
    pub fn has_lies(&self) -> bool {
        self.lies.is_some()
    }

    /// The messages that a Byzantine node can forge from the state of the honest nodes, without duplicates
    /// and each with its printed form.
    ///
    /// # Errors
    /// The function failed, or returned something other than a list of messages.
    pub fn lies<'a>(
        &'a self,
        liar: u16,
        honest: &[&Node],
        surroundings: Surroundings<'a>,
    ) -> Result<Vec<(String, Message)>, Problem> {
        let Some(function) = self.lies else { return Ok(Vec::new()) };
        let mut run = Run::new(self, surroundings);
        run.my = run.heap.load(&self.node(liar, None));
        self.listed(&mut run, function, honest).map_err(|problem| *problem)
    }

    fn listed(
        &self,
        run: &mut Run<'_>,
        function: u16,
        honest: &[&Node],
    ) -> Checked<Vec<(String, Message)>> {
        let spot = self.functions[usize::from(function)].spot;
        run.may_act = false;
        let nodes = run.nodes(honest.iter().map(|node| (*node, true)));
        let list = match run.call(function, vec![nodes])? {
            Value::Object(list) if matches!(run.heap.object(list), Object::List(_)) => list,
            other => {
                return problem(
                    spot,
                    format!("expected a list of messages, found {}", run.kind(&other)),
                );
            }
        };
        let mut lies: Vec<(String, Message)> = Vec::new();
        for place in 0..run.heap.object(list).len() {
            let value = run.heap.at(list, place);
            let (message, printed) = (run.message(&value, spot)?, run.print(&value, spot)?);
            if lies.iter().any(|(known, _)| *known == printed) {
                continue;
            }
            if lies.len() == LIES_MAX || printed.len() > LIE_BYTES_MAX {
                return problem(
                    spot,
                    format!(
                        "expected at most {LIES_MAX} forged messages of at most {LIE_BYTES_MAX} bytes each"
                    ),
                );
            }
            lies.push((printed, message));
        }
        Ok(lies)
    }
}
