//! The released items of `cluster`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use cluster::{End, Layout, Peers, start}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use cluster::{End, Layout, Peers, start};
    use serde::de::{DeserializeOwned};
    use serde::ser::{Serialize};
    use std::any::{Any};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn End_shape(value: &End) { match value {
        End::Finished => {}
        End::Panicked(f0) => { has_type::<Box<dyn Any + Send>>(f0); }
        End::Disconnected(f0) => { has_type::<String>(f0); }
    } }
    fn End_traits(value: End) -> impl Send + Unpin { value }
    fn Layout_shape(value: &Layout) { let Layout { threads, process, addresses, task } = value; has_type::<usize>(threads); has_type::<usize>(process); has_type::<Vec<String>>(addresses); has_type::<u64>(task); }
    fn Layout_traits(value: Layout) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Peers_shape<'a>(value: &Peers<'a>) { let Peers { .. } = value; }
    fn Peers_traits<'a>(value: Peers<'a>) -> impl Unpin { value }
    fn Peers_index<'a>(a0: &Peers<'a>) -> usize { <Peers<'a>>::index(a0) }
    fn Peers_count<'a>(a0: &Peers<'a>) -> usize { <Peers<'a>>::count(a0) }
    fn Peers_exchange<'a>(a0: &mut Peers<'a>, a1: Vec<Vec<u64>>) -> Vec<Vec<u64>> { <Peers<'a>>::exchange(a0, a1) }
    fn Peers_gather<'a, T: Serialize + DeserializeOwned>(a0: &mut Peers<'a>, a1: &T) -> Vec<T> { <Peers<'a>>::gather::<T>(a0, a1) }
    fn start_call(a0: &Layout, a1: Box<dyn Fn(&mut Peers<'_>) + Send + Sync>, a2: Box<dyn Fn(End) + Send + Sync>) -> Result<(), String> { start(a0, a1, a2) }
}
