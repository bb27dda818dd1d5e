//! Searches: their counts and ways, the runs they find, and that what they leave out changes nothing.

mod against;
mod chain;
mod copies;
mod counts;
mod designs;
mod ends;
mod fairness;
mod generated;
mod generated_designs;
mod generator;
mod hunts;
mod liars;
mod modes;
mod pbft;
mod reductions;
mod ring;
mod shared_actions;
mod slices;
mod spin;
mod sweeps;
mod symmetric_designs;
mod symmetry;
mod why;
mod why_designs;
