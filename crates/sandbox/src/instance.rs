//! One running copy of a module, within the limits.

use stdx::{Phrase, phrase};
use wasmi::{Global, Memory, Store, StoreLimits, StoreLimitsBuilder, TrapCode, TypedFunc};

use crate::binary::GLOBAL_PREFIX;
use crate::module::{INPUT, MEMORY, PANIC, STEP, VERSION};
use crate::snapshot::Snapshot;
use crate::{FUEL_MAX, MEMORY_BYTES_MAX, OUTPUT_BYTES_MAX};

const PAGE_BYTES: usize = 1 << 16;
const TABLE_ELEMENTS_MAX: usize = 100_000;
const PANIC_FUEL: u64 = 100_000;

pub(crate) struct Instance {
    store: Store<StoreLimits>,
    exports: wasmi::Instance,
    memory: Memory,
    globals: Vec<Global>,
    input: TypedFunc<u32, u32>,
    step: TypedFunc<(), u64>,
}

impl Instance {
    pub fn new(module: &wasmi::Module) -> Result<Self, Phrase> {
        let memory = module.get_export(MEMORY).and_then(|it| it.memory().copied());
        if memory.is_some_and(|it| it.minimum() > (MEMORY_BYTES_MAX / PAGE_BYTES) as u64) {
            return Err(reason(TrapCode::GrowthOperationLimited.into()));
        }
        let limits = StoreLimitsBuilder::new().memory_size(MEMORY_BYTES_MAX);
        let limits = limits.tables(2).table_elements(TABLE_ELEMENTS_MAX);
        let mut store = Store::new(module.engine(), limits.trap_on_grow_failure(true).build());
        store.limiter(|limits| limits);
        store.set_fuel(FUEL_MAX).map_err(reason)?;
        let exports = wasmi::Instance::new(&mut store, module, &[]).map_err(reason)?;
        let globals = module.exports().filter(|it| it.name().starts_with(GLOBAL_PREFIX));
        Ok(Instance {
            globals: globals.filter_map(|it| exports.get_global(&store, it.name())).collect(),
            memory: exports.get_memory(&store, MEMORY).expect("the exports were checked"),
            input: exports.get_typed_func(&store, INPUT).map_err(reason)?,
            step: exports.get_typed_func(&store, STEP).map_err(reason)?,
            exports,
            store,
        })
    }

    pub fn version(&mut self) -> Result<u32, Phrase> {
        let function = self.exports.get_typed_func::<(), u32>(&self.store, VERSION);
        function.and_then(|it| it.call(&mut self.store, ())).map_err(reason)
    }

    /// The output of a step or the reason for its trap, and the fuel that it took.
    pub fn step(&mut self, input: &[u8]) -> (Result<Vec<u8>, Phrase>, u64) {
        let span = self.call(input);
        let fuel = FUEL_MAX - self.store.get_fuel().unwrap_or(0);
        let span = span.map_err(|error| self.panic_message().unwrap_or_else(|| reason(error)));
        (span.and_then(|span| Ok(self.read(span)?.to_vec())), fuel)
    }

    fn call(&mut self, input: &[u8]) -> Result<u64, wasmi::Error> {
        self.store.set_fuel(FUEL_MAX)?;
        let address = self.input.call(&mut self.store, input.len() as u32)?;
        let rest = self.memory.data_mut(&mut self.store).get_mut(address as usize..);
        let buffer = rest.and_then(|rest| rest.get_mut(..input.len()));
        buffer.ok_or(TrapCode::MemoryOutOfBounds)?.copy_from_slice(input);
        self.step.call(&mut self.store, ())
    }

    fn read(&self, span: u64) -> Result<&[u8], Phrase> {
        let (address, length) = ((span >> 32) as usize, span as u32 as usize);
        if length > OUTPUT_BYTES_MAX {
            return Err(phrase!("its output exceeds {0} MiB", OUTPUT_BYTES_MAX >> 20));
        }
        let bytes = self.memory().get(address..).and_then(|rest| rest.get(..length));
        bytes.ok_or_else(|| phrase!("its output lies outside its memory"))
    }

    fn panic_message(&mut self) -> Option<Phrase> {
        self.store.set_fuel(PANIC_FUEL).ok()?;
        let function = self.exports.get_typed_func::<(), u64>(&self.store, PANIC).ok()?;
        let span = function.call(&mut self.store, ()).ok()?;
        let text = String::from_utf8_lossy(self.read(span).ok()?);
        let line = format!("{text:.500}").replace(char::is_control, " ");
        (!line.is_empty()).then(|| phrase!("it panicked: {0}", line))
    }

    pub fn memory(&self) -> &[u8] {
        self.memory.data(&self.store)
    }

    pub fn save(&self, image: &[u8]) -> Snapshot {
        let globals = self.globals.iter().map(|global| global.get(&self.store)).collect();
        Snapshot::new(self.memory(), image, globals)
    }

    /// The snapshot's memory must be at least as large as this one, since a memory cannot shrink.
    pub fn restore(&mut self, snapshot: &Snapshot, image: &[u8]) {
        let pages = (snapshot.memory_bytes - self.memory().len()) / PAGE_BYTES;
        self.memory
            .grow(&mut self.store, pages as u64)
            .expect("the module has had this much memory");
        snapshot.copy_to(self.memory.data_mut(&mut self.store), image);
        for (global, value) in self.globals.iter().zip(&snapshot.globals) {
            // Only a constant refuses, and that has its value.
            _ = global.set(&mut self.store, value.clone());
        }
    }
}

fn reason(error: wasmi::Error) -> Phrase {
    match error.as_trap_code() {
        Some(TrapCode::OutOfFuel) => {
            phrase!("the step did not end within {0} million units of fuel", FUEL_MAX / 1_000_000)
        }
        Some(TrapCode::GrowthOperationLimited) => {
            phrase!("it needs more than {0} MiB of memory", MEMORY_BYTES_MAX >> 20)
        }
        Some(TrapCode::MemoryOutOfBounds) => {
            phrase!("it accessed memory out of bounds, as when its stack overflows")
        }
        _ => Phrase::Plain(error.to_string()),
    }
}
