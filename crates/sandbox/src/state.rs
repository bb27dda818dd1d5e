//! A module's state as a value: a checkpoint of its memory, and the inputs since.

use std::sync::Arc;

use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

use crate::instance::Instance;
use crate::snapshot::Snapshot;
use crate::{module, pool};

/// A replay takes at most so much fuel, with each step counted as at least the second number.
const REPLAY_FUEL_MAX: u64 = 2_000_000;
const STEP_FUEL_MIN: u64 = 20_000;

/// What all states of a module share.
pub(crate) struct Code {
    /// The hash of the file and of the first input.
    pub id: u64,
    pub module: wasmi::Module,
    /// The memory after the first input.
    pub image: Box<[u8]>,
}

/// The memory and the globals of a module between two steps.
#[derive(Clone)]
pub struct State(pub(crate) Arc<Record>);

pub(crate) struct Record {
    pub code: Arc<Code>,
    /// The hash of the code and of all inputs. Steps are deterministic, so it identifies the state.
    pub id: u64,
    pub origin: Origin,
    replay_fuel: u64,
    bytes: usize,
}

pub(crate) enum Origin {
    Checkpoint(Snapshot),
    Step(State, Box<[u8]>),
}

/// The result of an input.
#[derive(Clone)]
pub struct Step {
    /// The next state and the output, or the reason for a trap.
    pub result: Result<(State, Vec<u8>), Phrase>,
    /// The fuel that it took.
    pub fuel: u64,
}

impl State {
    /// Starts a module that has this version of the interface, and gives it a first input.
    ///
    /// # Errors
    /// What the file lacks, or why it does not start.
    pub fn load(file: &[u8], version: u32, input: &[u8]) -> Result<(State, Vec<u8>), Phrase> {
        let module = module::compile(file)?;
        let failed = |why: Phrase| phrase!("the module does not start: {0}", why);
        let mut instance = Instance::new(&module).map_err(failed)?;
        let found = instance.version().map_err(failed)?;
        if found != version {
            return Err(phrase!(
                "the module has interface version {0}; expected {1}",
                found,
                version
            ));
        }
        let output = instance.step(input).0.map_err(failed)?;
        let id = hash_of(&(file, input));
        let code = Arc::new(Code { id, module, image: instance.memory().into() });
        Ok((State::checkpoint(code, id, &instance), output))
    }

    /// Runs one step. This state stays as it is.
    pub fn step(&self, input: &[u8]) -> Step {
        let id = hash_of(&(self.0.id, input));
        pool::step(self, id, |instance| {
            let (output, fuel) = instance.step(input);
            let code = Arc::clone(&self.0.code);
            let replay_fuel = self.0.replay_fuel + fuel.max(STEP_FUEL_MIN);
            let next = || {
                if replay_fuel > REPLAY_FUEL_MAX {
                    return State::checkpoint(code, id, instance);
                }
                let origin = Origin::Step(self.clone(), input.into());
                let bytes = self.0.bytes + input.len();
                State(Arc::new(Record { code, id, origin, replay_fuel, bytes }))
            };
            Step { result: output.map(|output| (next(), output)), fuel }
        })
    }

    fn checkpoint(code: Arc<Code>, id: u64, instance: &Instance) -> State {
        let snapshot = instance.save(&code.image);
        let (bytes, origin) = (snapshot.bytes(), Origin::Checkpoint(snapshot));
        State(Arc::new(Record { code, id, origin, replay_fuel: 0, bytes }))
    }

    /// A hash of the module's file and of all its inputs.
    pub fn id(&self) -> u64 {
        self.0.id
    }

    /// The memory that this state keeps alive, roughly. It is the same on every machine.
    pub fn bytes(&self) -> usize {
        self.0.bytes
    }

    /// The inputs since the last checkpoint, the latest first.
    pub fn recent_inputs(&self) -> impl Iterator<Item = &[u8]> {
        let mut state = self;
        std::iter::from_fn(move || {
            let Origin::Step(before, input) = &state.0.origin else { return None };
            state = before;
            Some(&**input)
        })
    }
}
