//! A deterministic simulator and model checker for consensus and replication protocols: Raft, Paxos, quorums,
//! two-phase commit and others, or [your own](api::protocol). Programs use the module [`api`].
//!
//! ```
//! use consensus_playground::api::{self, Run, Verdict};
//!
//! // Parse a scenario, and continue it with steps.
//! let mut run = Run::parse("protocol raft\nnodes 3\nrun 400")?;
//! run.step("invoke A put x 1\nrun 200\ncrash n1\ninvoke A get x\nrun 2000")?;
//! assert!(run.violations().is_empty());
//! assert_eq!(run.check_history("linearizable")?, Verdict::Holds);
//!
//! // Switch a rule off, and search for the shortest run that violates an invariant.
//! let broken = Run::parse("protocol paxos\nwithout durable-promise")?;
//! let result = broken.explore().budget("operations=1,crashes=1,timers=1").finish()?;
//! let found = result.counterexample().expect("an acceptor forgets its promise");
//! println!("{}\n{}", found.reason(), found.run().text());
//!
//! // A link replays the run, here or in the page.
//! let replayed = Run::from_link(&found.link()?)?;
//! assert_eq!(replayed.violations(), found.run().violations());
//!
//! // Test with random faults.
//! assert!(run.sweep(1..=2)?.failures.is_empty());
//!
//! // Check a history that was recorded elsewhere.
//! let history = r#"{"client":1,"call":0,"return":1,"do":"write","value":"1"}
//!                  {"client":2,"call":2,"return":3,"do":"read","found":null}"#;
//! assert!(matches!(api::check_history(history, "linearizable")?, Verdict::Violated { .. }));
//! # Ok::<(), api::Error>(())
//! ```

// The layers, from the lowest. Each imports only those before it, which tests/lints/layers.rs checks. They
// are public for the command line and crates/web, and hidden because any version may change them.
#[doc(hidden)]
pub mod lazy_modules;

#[doc(hidden)]
pub mod model;

#[doc(hidden)]
pub mod protocol;

#[doc(hidden)]
pub mod world;

#[doc(hidden)]
pub mod protocols;

#[doc(hidden)]
pub mod sentence;

#[doc(hidden)]
pub mod history;

#[doc(hidden)]
pub mod scenario;

#[doc(hidden)]
pub mod timeline;

#[doc(hidden)]
pub mod explore;

#[doc(hidden)]
pub mod why;

#[doc(hidden)]
pub mod experiments;

#[doc(hidden)]
pub mod course;

#[doc(hidden)]
pub mod design_table;

#[doc(hidden)]
pub mod situation;

#[doc(hidden)]
pub mod input;

#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod check;

// The page's module has no use for it, and loads protocols in another way.
#[cfg(not(target_arch = "wasm32"))]
pub mod api;

#[cfg(test)]
mod testing;

/// The manual's example runs as a test.
#[cfg(doctest)]
#[doc = include_str!("../docs/rust-api.md")]
struct Manual;

// The helpers of `testing` name the crate as integration tests do.
#[cfg(test)]
extern crate self as consensus_playground;
