//! Scenarios, links, timelines, and the world that they drive.

mod assignments;
mod bounds;
mod course;
mod course_aids;
mod designs;
mod errors;
mod expectations;
mod faults;
mod fuzz;
mod golden;
mod guarantees;
mod inputs;
mod links;
mod measures;
mod mixed_rules;
mod play;
mod promises;
mod published;
mod qr;
mod refusals;
mod shipped;
mod sites;
mod timeline;
mod world;
