//! What checkers need of a WebAssembly module that defines a protocol. It is a trait object, so that in the
//! page only that protocol's code contains the interpreter.

use serde::{Deserialize, Serialize};

use super::{Definition, Opaque};
use crate::model::caveat::Caveat;
use stdx::{Phrase, phrase};

pub trait NodeModule: Send + Sync {
    /// True if Raft's invariants are checked on it.
    fn is_raft(&self) -> bool;
    /// Tests its digest on the steps that a search has recorded.
    fn check_digests(&self, steps: &mut dyn Iterator<Item = &Opaque>) -> DigestCheck;
    /// Loads another module, which scenarios can name from then on.
    fn add_other(&self, file: &[u8]) -> Result<Definition, Phrase>;
    /// The module's names and the values shown so far, starting at index `known`. The list only grows.
    fn words(&self, known: usize) -> Vec<String>;
}

/// How a search compared the states of a module, and whether that was sound.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct DigestCheck {
    pub has_digest: bool,
    /// The steps that the check has taken from states that the search had merged with others.
    pub compared: u64,
    pub mismatch: Option<Phrase>,
}

impl DigestCheck {
    /// Merges the result of another search worker into this one.
    pub fn add(&mut self, other: DigestCheck) {
        self.has_digest |= other.has_digest;
        self.compared += other.compared;
        self.mismatch = self.mismatch.take().or(other.mismatch);
    }

    pub fn caveat(&self) -> Caveat {
        let text = match (&self.mismatch, self.has_digest) {
            (Some(mismatch), _) => mismatch.clone(),
            (None, true) => phrase!(
                "Node states were compared by the module's digest. A sample of {0|step|steps} \
                 from merged states \
                 showed no difference.",
                self.compared
            ),
            (None, false) => "No step gave a digest, so node states were compared by their \
                              inputs since the boot."
                .into(),
        };
        Caveat { kind: "digest", text, inconclusive: self.mismatch.is_some() }
    }
}
