//! Loads a module, and checks its imports and exports.

use stdx::{Phrase, phrase};
use wasmi::ValType::{I32, I64};
use wasmi::{Config, CustomFuelCosts, Engine, ExternType, OperatorCost, ValType};

use crate::{CALL_DEPTH_MAX, FILE_BYTES_MAX, binary};

pub(crate) const MEMORY: &str = "memory";
pub(crate) const VERSION: &str = "playground_version";
pub(crate) const INPUT: &str = "playground_input";
pub(crate) const STEP: &str = "playground_step";
/// The only optional export.
pub(crate) const PANIC: &str = "playground_panic";

const FUNCTIONS: [(&str, &[ValType], ValType, &str); 3] = [
    (VERSION, &[], I32, "() -> i32"),
    (INPUT, &[I32], I32, "(i32) -> i32"),
    (STEP, &[], I64, "() -> i64"),
];
const IMPORTS_SHOWN: usize = 4;

pub(crate) fn compile(file: &[u8]) -> Result<wasmi::Module, Phrase> {
    if file.len() > FILE_BYTES_MAX {
        return Err(phrase!("a module has at most {0} MiB", FILE_BYTES_MAX >> 20));
    }
    let mut config = Config::default();
    config.consume_fuel(true).wasm_multi_memory(false).set_max_recursion_depth(CALL_DEPTH_MAX);
    // A function is translated at its first call, which must cost no more fuel than a later one.
    config.fuel_cost(CustomFuelCosts {
        bytes_copied_per_fuel: 16,
        fuel_per_bytes_translated: 0,
        fuel_per_bytes_validated: 0,
    });
    // Ordinary code skips much of what it pays for, and a tight loop nothing. This evens out their times.
    config.operator_cost(OperatorCost { br: 8, br_if: 4, br_table: 8, ..OperatorCost::default() });
    let module = wasmi::Module::new(&Engine::new(&config), binary::with_exported_globals(file)?);
    let module = module.map_err(|error| binary::invalid(&error))?;
    match (imports(&module).join(", "), missing_exports(&module).join(", ")) {
        (_, missing) if !missing.is_empty() => {
            Err(phrase!("the module lacks these exports: {0}", missing))
        }
        (imports, _) if !imports.is_empty() => Err(phrase!(
            "the module imports {0}; expected no imports, as with the target wasm32-unknown-unknown",
            imports
        )),
        _ => Ok(module),
    }
}

fn imports(module: &wasmi::Module) -> Vec<String> {
    let name = |it: wasmi::ImportType<'_>| format!("{:.40}.{:.40}", it.module(), it.name());
    let mut names: Vec<String> = module.imports().take(IMPORTS_SHOWN).map(name).collect();
    names.extend(module.imports().nth(IMPORTS_SHOWN).map(|_| "…".to_owned()));
    names
}

fn missing_exports(module: &wasmi::Module) -> Vec<String> {
    let mut missing = Vec::new();
    if !matches!(module.get_export(MEMORY), Some(ExternType::Memory(_))) {
        missing.push(MEMORY.to_owned());
    }
    for (name, parameters, result, signature) in FUNCTIONS {
        if !matches!(module.get_export(name), Some(ExternType::Func(found))
            if found.params() == parameters && found.results() == [result])
        {
            missing.push([name, signature].concat());
        }
    }
    missing
}
