//! Why's analyses of scenarios and designs.

use consensus_playground::scenario::{Scenario, text};
use consensus_playground::why::{Analysis, Options, RunReport};

pub fn python(header: &str, source: &str) -> Scenario {
    text::parse(&format!("protocol written\n{header}\nprogram\n{source}")).unwrap()
}

pub fn begun(scenario: &Scenario, futures: u32, seed: u32) -> Analysis {
    let mut options = Options::default();
    (options.futures, options.seed) = (futures, seed);
    Analysis::new(scenario, None, options).unwrap()
}

pub fn analysed(scenario: &Scenario, futures: u32) -> Analysis {
    let mut analysis = begun(scenario, futures, 1);
    assert!(analysis.advance(u64::MAX));
    analysis
}

pub fn given(analysis: &Analysis) -> RunReport {
    analysis.report().runs.into_iter().find(|run| !run.is_reduced).unwrap()
}
