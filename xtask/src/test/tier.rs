//! The tiers of tests. Each test chooses its own where it is defined: see docs/building.md.

/// The tests to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Tier {
    /// A few tests of each layer, which smoke.rs names.
    Smoke,
    /// No large test, and a sample of repeated cases.
    Short,
    /// The short tier, the large tests, and every repeated case.
    All,
    /// Only the Rust tests in modules named `long`.
    Long,
}

impl Tier {
    /// True for the tiers without large tests, which need neither the built site nor every repeated case.
    pub fn is_sampled(self) -> bool {
        matches!(self, Tier::Smoke | Tier::Short)
    }

    /// The environment variable that tests/common/tier.rs and tests/wasm/tier.mjs read, with its value.
    pub fn variable(self) -> (&'static str, &'static str) {
        ("PLAYGROUND_ALL", if self.is_sampled() { "0" } else { "1" })
    }

    /// The arguments of a Rust test binary.
    pub fn harness_arguments(self) -> &'static [&'static str] {
        match self {
            Tier::Smoke | Tier::Short => &[],
            Tier::All => &["--include-ignored", "--skip", "::long::"],
            Tier::Long => &["--ignored", "::long::"],
        }
    }
}
