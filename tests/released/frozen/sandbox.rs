//! The released items of `sandbox`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use sandbox::{CALL_DEPTH_MAX, FILE_BYTES_MAX, FUEL_MAX, MEMORY_BYTES_MAX, OUTPUT_BYTES_MAX, State, Step}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use sandbox::{CALL_DEPTH_MAX, FILE_BYTES_MAX, FUEL_MAX, MEMORY_BYTES_MAX, OUTPUT_BYTES_MAX, State, Step};
    use stdx::{Phrase};
    const fn CALL_DEPTH_MAX_type() { has_type::<usize>(const { &CALL_DEPTH_MAX }); }
    const fn FILE_BYTES_MAX_type() { has_type::<usize>(const { &FILE_BYTES_MAX }); }
    const fn FUEL_MAX_type() { has_type::<u64>(const { &FUEL_MAX }); }
    const fn MEMORY_BYTES_MAX_type() { has_type::<usize>(const { &MEMORY_BYTES_MAX }); }
    const fn OUTPUT_BYTES_MAX_type() { has_type::<usize>(const { &OUTPUT_BYTES_MAX }); }
    fn State_shape(value: &State) { let State { .. } = value; }
    fn State_traits(value: State) -> impl Clone + Send + Sync + Unpin { value }
    fn State_load(a0: &[u8], a1: u32, a2: &[u8]) -> Result<(State, Vec<u8>), Phrase> { <State>::load(a0, a1, a2) }
    fn State_step(a0: &State, a1: &[u8]) -> Step { <State>::step(a0, a1) }
    fn State_id(a0: &State) -> u64 { <State>::id(a0) }
    fn State_bytes(a0: &State) -> usize { <State>::bytes(a0) }
    fn State_recent_inputs<'this>(a0: &'this State) -> impl Iterator<Item = &'this [u8]> { <State>::recent_inputs(a0) }
    fn Step_shape(value: &Step) { let Step { result, fuel, .. } = value; has_type::<Result<(State, Vec<u8>), Phrase>>(result); has_type::<u64>(fuel); }
    fn Step_traits(value: Step) -> impl Clone + Send + Sync + Unpin { value }
}
