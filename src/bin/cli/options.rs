//! The options that name a run and change its cluster, shared by all commands that take one.

use std::path::{Path, PathBuf};

use clap::Args;
use files::{Diagnostic, Kind, Output, Outputs};

use super::input::{Argument, Run};
use super::suggest;
use consensus_playground::model::ids::RuleId;
use consensus_playground::protocol::Descriptor;
use consensus_playground::scenario::{Scenario, text};

/// The heading in `--help` of the options that change the cluster.
pub const HEADING: &str = "Cluster";

#[derive(Args)]
pub struct RunOptions {
    /// A built-in name, a file, a link, or `-` for standard input.
    ///
    /// A name is that of a protocol or a scenario, such as raft, kafka or raft/figure-8. A file holds a
    /// scenario, source code, a WebAssembly module, a link, or a run that the page exported.
    #[arg(required_unless_present = "link")]
    input: Option<PathBuf>,
    /// A link in place of INPUT, even if a file has the same name.
    #[arg(long, conflicts_with = "input", hide_short_help = true)]
    link: Option<String>,
    #[command(flatten)]
    pub cluster: ClusterOptions,
}

#[derive(Args)]
pub struct ClusterOptions {
    /// The number of nodes.
    #[arg(long, alias = "node-count", value_name = "N", help_heading = HEADING)]
    pub nodes: Option<u16>,
    /// Change a setting, such as reads=lease.
    #[arg(long, value_name = "NAME=VALUE", value_delimiter = ',', help_heading = HEADING)]
    pub set: Vec<String>,
    /// Switch a rule off.
    #[arg(long, value_name = "RULE", value_delimiter = ',', help_heading = HEADING)]
    pub without: Vec<String>,
}

impl RunOptions {
    /// The input as it was typed.
    pub fn typed(&self) -> String {
        self.link
            .clone()
            .or_else(|| Some(self.input.as_ref()?.display().to_string()))
            .unwrap_or_default()
    }

    pub fn read(&self) -> Result<Run, Diagnostic> {
        self.cluster.apply(self.read_unchanged()?)
    }

    /// The input, without the options that change the cluster.
    pub fn read_unchanged(&self) -> Result<Run, Diagnostic> {
        let argument = match &self.input {
            Some(input) => Argument::open(input)?,
            None => Argument::link(&self.typed()),
        };
        argument.into_run()
    }

    pub fn outputs(&self) -> Outputs {
        Outputs::new(&self.input)
    }

    /// Reserves the one output file of a command, if its option is given.
    pub fn reserve(
        &self,
        option: &str,
        path: Option<&Path>,
        kind: Kind,
    ) -> Result<Option<Output>, Diagnostic> {
        path.map(|path| self.outputs().reserve(option, path, kind)).transpose()
    }
}

impl ClusterOptions {
    pub fn is_empty(&self) -> bool {
        self.nodes.is_none() && self.set.is_empty() && self.without.is_empty()
    }

    pub fn apply(&self, mut run: Run) -> Result<Run, Diagnostic> {
        if self.is_empty() {
            return Ok(run);
        }
        let (descriptor, original) = (run.scenario.descriptor(), run.scenario.clone());
        let config = &mut run.scenario.config;
        for name in &self.without {
            config.rules.remove(rule(descriptor, name)?);
        }
        for pair in &self.set {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            let unknown =
                || suggest::unknown("setting", name, descriptor.settings.iter().map(|it| it.id));
            let index = usize::from(descriptor.setting(name).ok_or_else(unknown)?);
            let parsed = descriptor.settings[index].parse(value);
            let value = parsed.map_err(|expected| format!("--set {name}: expected {expected}"))?;
            config.change_setting(index, value);
        }
        config.nodes = self.nodes.unwrap_or(config.nodes);
        validate(&run.scenario)?;
        run.scenario = run.scenario.with_blocks_of(&original);
        // The record is that of another cluster.
        run.recorded = None;
        Ok(run)
    }
}

pub fn rule(descriptor: &Descriptor, name: &str) -> Result<RuleId, Diagnostic> {
    descriptor
        .rule(name)
        .ok_or_else(|| suggest::unknown("rule", name, descriptor.rules.iter().map(|it| it.id)))
}

/// Refuses a changed scenario that could not be written as a text.
pub fn validate(scenario: &Scenario) -> Result<(), Diagnostic> {
    let printed = text::print(scenario);
    text::parse(&printed).map(drop).map_err(|error| {
        let line = printed.lines().nth(error.line.saturating_sub(1) as usize).unwrap_or_default();
        format!("with these options, “{line}” is invalid: {}", error.message).into()
    })
}
