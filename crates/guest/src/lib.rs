//! Turns a sans-IO state machine into a WebAssembly module that the Consensus Playground runs as a node.
//!
//! Implement [`Node`], call [`export!`], and build a `cdylib` for `wasm32-unknown-unknown`. `docs/modules.md`
//! in the repository has a complete example. [`wire`] is the interface itself, for other languages.

mod context;
mod descriptor;
mod digest;
#[doc(hidden)]
pub mod driver;
mod facts;
mod store;
mod view;
pub mod wire;

use std::collections::BTreeMap;

pub use context::Context;
pub use descriptor::{Descriptor, Invariant, Tone};
pub use digest::digest;
pub use facts::{Configuration, EntryContent, RaftRole, RaftState};
pub use store::Store;
pub use view::View;
pub use wire::{Message, Outcome, Request, decode, encode};

/// A node's number. The playground calls node 0 `n1`.
pub type NodeId = u16;

/// The records that [`Context::write`] has made durable, by key.
pub type Disk = BTreeMap<u64, Vec<u8>>;

/// One node. A panic in any method violates the invariant `no-trap` at that step.
#[allow(unused_variables)]
pub trait Node: Sized + 'static {
    /// The names of its messages, timers and so on, and what is checked.
    fn descriptor() -> Descriptor;

    /// The first start, and each restart after a crash.
    fn boot(context: &mut Context, disk: Disk) -> Self;

    /// A message arrives; `kind` is its name in the descriptor.
    fn on_message(&mut self, context: &mut Context, from: NodeId, kind: &str, bytes: &[u8]);

    /// A timer fires.
    fn on_timer(&mut self, context: &mut Context, timer: &str) {}

    /// A client's request arrives.
    fn on_request(&mut self, context: &mut Context, request: Request) {}

    /// An operator gives a command about a node.
    fn on_command(&mut self, context: &mut Context, command: &str, argument: NodeId) {}

    /// Runs after each of the methods above: the place to drain a library's output and report facts.
    fn after_step(&mut self, context: &mut Context) {}

    /// A hash of all memory that can affect a later step; see [`digest()`]. A search merges states with equal
    /// digests. Without one it merges only those with equal inputs, so it has many more states.
    fn digest(&self) -> Option<u64> {
        None
    }
}

/// Exports the functions of the interface for a type that implements [`Node`].
#[macro_export]
macro_rules! export {
    ($node:ty) => {
        const _: () = {
            thread_local! {
                static DRIVER: ::std::cell::RefCell<$crate::driver::Driver<$node>> = Default::default();
            }

            #[unsafe(no_mangle)]
            extern "C" fn playground_version() -> u32 {
                $crate::wire::VERSION
            }

            #[unsafe(no_mangle)]
            extern "C" fn playground_input(length: usize) -> *mut u8 {
                DRIVER.with_borrow_mut(|driver| driver.input(length))
            }

            #[unsafe(no_mangle)]
            extern "C" fn playground_step() -> u64 {
                DRIVER.with_borrow_mut(|driver| driver.step())
            }

            #[unsafe(no_mangle)]
            extern "C" fn playground_panic() -> u64 {
                $crate::driver::panic_message()
            }
        };
    };
}
