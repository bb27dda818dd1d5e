//! A protocol's fault model: what it claims to survive, and so what a sweep injects.

/// A fault that not every protocol tolerates without limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultKind {
    /// A node loses its memory.
    Crash,
    /// A crashed node loses its disk too.
    DiskLoss,
    /// A node's clock differs from the true time.
    ClockSkew,
}

impl FaultKind {
    /// Its name in `tolerates(…)`.
    pub(crate) fn word(self) -> &'static str {
        match self {
            FaultKind::Crash => "crash",
            FaultKind::DiskLoss => "disk_loss",
            FaultKind::ClockSkew => "clock_skew",
        }
    }
}

/// How much of a fault is tolerated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Tolerance {
    /// The usual: any crashes, no lost disk, and clock rates within 5 %.
    Undeclared,
    /// Up to this many faults in a run; for clock skew, up to this many milliseconds.
    UpTo(u64),
    /// Any amount.
    Any,
}

impl Tolerance {
    /// The tolerance of an asynchronous protocol, which relies on its disks and uses clocks only for
    /// timeouts.
    pub(crate) fn asynchronous(fault: FaultKind) -> Self {
        if fault == FaultKind::ClockSkew { Tolerance::Any } else { Tolerance::Undeclared }
    }
}
