//! Checks that a design's nodes are symmetric, and renames the nodes in its states for symmetry reduction.
//! The analysis is an eighth of the interpreter's size and is not needed to watch a run, so it is loaded
//! separately, and the interpreter's WebAssembly module must not call it directly.

use std::hash::Hash;
use std::sync::OnceLock;

use language::{Problem, Program, Spot};

use super::state::Setup;
use super::{Disk, Message, Node};
use crate::protocol::machine::{Renamer, Value};
use crate::protocol::seen;
use crate::protocol::symmetry::Renaming;
use stdx::stable_hash::StableHasher;

/// A renamer of nodes or, as the error, the number of a source line that breaks the symmetry.
type Renamed = Result<Box<dyn Renamer>, u32>;

/// The entry points of the analysis.
struct Analysis {
    check: fn(&Program) -> Vec<Problem>,
    renamer: fn(&Program, u16, &[u32], bool) -> Renamed,
}

static ANALYSIS: OnceLock<Analysis> = OnceLock::new();

/// Makes the analysis available. The page calls this once it has fetched the code.
pub fn provide() {
    let analysis = Analysis {
        check: Program::asymmetries,
        renamer: |program, nodes, settings, is_ordered| {
            let settings = Setup::new(nodes, settings).settings;
            match program.symmetry(nodes, &settings, is_ordered) {
                Ok(symmetry) => Ok(Box::new(symmetry)),
                Err(problems) => Err(problems[0].spot.line),
            }
        },
    };
    // Without `black_box`, the optimiser would turn these function pointers into direct calls, pulling the
    // analysis into the interpreter's module.
    ANALYSIS.get_or_init(|| std::hint::black_box(analysis));
}

/// The problems of a design that declares symmetric nodes.
pub(super) fn check(program: &Program) -> Vec<Problem> {
    #[cfg(not(target_arch = "wasm32"))]
    provide();
    match ANALYSIS.get() {
        Some(analysis) => (analysis.check)(program),
        None => {
            let text = crate::lazy_modules::ask_for_part("symmetry").to_owned();
            vec![Problem { spot: Spot::default(), text: text.into() }]
        }
    }
}

/// See [`Program::symmetry`].
pub(crate) fn renamer(
    symmetric: &Program,
    nodes: u16,
    settings: &[u32],
    is_ordered: bool,
) -> Renamed {
    let analysis = ANALYSIS.get().expect("a symmetric design is only read with the analysis");
    (analysis.renamer)(symmetric, nodes, settings, is_ordered)
}

impl Renamer for language::Symmetry {
    fn hash_renamed(&self, value: Value<'_>, names: &Renaming, hasher: &mut StableHasher) {
        let names = &names.numbers();
        match value {
            Value::Node(node) => {
                let Node { state, failure, .. } = seen(&**node);
                (self.node(state, names), failure).hash(hasher);
            }
            Value::Disk(disk) => {
                seen::<Disk>(&**disk).state.as_ref().map(|it| self.node(it, names)).hash(hasher);
            }
            Value::Message(message) => {
                let Message { held, .. } = seen(&**message);
                (held.kind, self.message(held, names)).hash(hasher);
            }
            Value::Ghost(variables) => self.ghost(seen(&**variables), names).hash(hasher),
        }
    }
}
