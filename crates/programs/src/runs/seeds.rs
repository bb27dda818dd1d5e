//! `--seeds`: one run after another until a seed fails, and the shortening of that run.

use std::time::{Duration, Instant};

use files::Diagnostic;
use serde_json::json;
use stdx::conclusion::{Conclusion, Findings, INTERRUPTED};
use stdx::delta_debugging::Chunks;
use stdx::wording::counted;

use super::summary::{self, print_details, with_conclusion};
use crate::command::{Console, Plan};
use crate::host::{self, Report, Stop};
use crate::settings::Settings;
use crate::trace::Event;

/// The time limit for shrinking a failing run.
const SHORTENING: Duration = Duration::from_secs(60);

fn range(text: &str) -> Result<std::ops::RangeInclusive<u64>, String> {
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    match (first.parse::<u64>(), last.trim_start_matches('=').parse::<u64>()) {
        (Ok(first), Ok(last)) if first <= last => Ok(first..=last),
        _ => Err(format!("--seeds: expected a range such as 1..200, found “{text}”")),
    }
}

fn run_silently(
    plan: &Plan,
    settings: &Settings,
    activity: &str,
    console: &mut Console<'_>,
) -> Result<Report, Diagnostic> {
    let mut progress = |_: &Event| (console.progress)(activity);
    summary::completed(host::run(settings, &mut progress, console.is_stopped), plan)
}

pub(super) fn search(
    mut plan: Plan,
    seeds: &str,
    console: &mut Console<'_>,
) -> Result<Conclusion, Diagnostic> {
    let (mut count, mut undecided, mut faults) = (0_u64, 0_u64, 0);
    let (mut findings, mut gaps, mut notes) = (Findings::default(), Vec::new(), Vec::new());
    for seed in range(seeds)? {
        plan.settings.seed = seed;
        plan.arguments.add_faults(&mut plan.settings)?;
        let found =
            run_silently(&plan, &plan.settings, &format!("seed {seed} of {seeds}"), console)?;
        let conclusion = &found.conclusion;
        if conclusion.is_violated() {
            return report_failure(plan, found, console);
        }
        if found.stop == Some(Stop::Interrupted) {
            findings.gap(INTERRUPTED, format!("The search was stopped in seed {seed} of {seeds}."));
            break;
        }
        if !conclusion.holds() && gaps.is_empty() {
            let reasons = conclusion.reasons().iter();
            gaps.extend(reasons.map(|it| (it.kind.clone(), format!("seed {seed}: {}", it.text))));
        }
        if count == 0 {
            notes.clone_from(&found.notes);
        }
        // Keep only the notes that apply to every run.
        notes.retain(|note| found.notes.contains(note));
        count += 1;
        undecided += u64::from(!conclusion.holds());
        faults += found.faults;
    }
    let all = counted(count, "seed");
    findings.evidence(
        count - undecided,
        format!("No violation in {all}, with {}.", counted(faults, "fault")),
    );
    for (kind, text) in &gaps {
        findings.gap(kind, format!("No verdict for {undecided} of {all}; {text}"));
    }
    let conclusion = findings.conclude();
    if plan.arguments.json {
        let why: Vec<_> = gaps.iter().map(|(_, text)| text).collect();
        let object = json!({ "workload": plan.settings.workload.name(), "seeds": count,
            "undecided": undecided, "why": why, "notes": notes, "faults": faults });
        (console.say)(&with_conclusion(object, &conclusion).to_string());
    } else {
        print_details(&conclusion, &notes, console.say);
    }
    Ok(conclusion)
}

fn report_failure(
    mut plan: Plan,
    mut found: Report,
    console: &mut Console<'_>,
) -> Result<Conclusion, Diagnostic> {
    let (all, is_repeatable) = (plan.settings.steps.len(), found.is_repeatable);
    if is_repeatable {
        shorten(&mut plan, &mut found, console)?;
    }
    let summary = format!("Seed {}: {}", plan.settings.seed, found.conclusion.summary());
    found.conclusion = found.conclusion.with_summary(summary);
    if plan.arguments.json {
        let mut object = summary::json(&found, &plan);
        object["steps"] = plan.settings.steps.iter().map(|line| line.text.clone()).collect();
        (console.say)(&object.to_string());
    } else {
        (console.say)(&format!("seed {}:", plan.settings.seed));
        summary::print(&found, console.say);
        print_steps(&plan, all, is_repeatable, console.say);
    }
    Ok(found.conclusion)
}

/// Prints the steps that break something, and how to play them again.
fn print_steps(
    Plan { arguments, settings, .. }: &Plan,
    all: usize,
    is_repeatable: bool,
    say: &mut dyn FnMut(&str),
) {
    let count = settings.steps.len();
    say(&match (count, all - count) {
        (0, _) => "  The failure needs no fault.".to_owned(),
        (_, 0) => "  The steps:".to_owned(),
        (_, left_out) => format!("  The steps, without {left_out} that the failure does not need:"),
    });
    settings.steps.iter().for_each(|line| say(&format!("    {}", line.text)));
    let seconds = settings.duration_ms as f64 / 1000.0;
    let rate = settings.rate as f64 / 1000.0;
    let seeds = arguments.seeds.as_deref().unwrap_or_default();
    let seed = settings.seed;
    say(&match count {
        0 => format!("  To replay: --seed {seed} in place of --seeds {seeds}"),
        _ => format!(
            "  To replay, save them to a file: --seed {seed} --rate {rate} --time-limit {seconds} \
             --play FILE in place of --seeds {seeds}"
        ),
    });
    if !is_repeatable {
        say("  The programs run in real time, so another run may differ; with the host's clock \
             (docs/programs.md) the same seed gives the same run.");
    }
}

/// Shrinks a failing run by removing faults for as long as the run still fails without them.
fn shorten(
    plan: &mut Plan,
    found: &mut Report,
    console: &mut Console<'_>,
) -> Result<(), Diagnostic> {
    let begun = Instant::now();
    // A fault and its end are two lines, so every chunk has an even size.
    let mut chunks = Chunks::forward((plan.settings.steps.len() / 2).next_power_of_two() * 2);
    while let Some(chunk) = chunks.next(plan.settings.steps.len())
        && chunks.size() >= 2
        && begun.elapsed() < SHORTENING
        && !(console.is_stopped)()
    {
        let settings = &plan.settings;
        let without = [&settings.steps[..chunk.start], &settings.steps[chunk.end..]].concat();
        let shorter = Settings { steps: without, ..settings.clone() };
        let again =
            run_silently(plan, &shorter, &format!("shortening seed {}", shorter.seed), console)?;
        if again.conclusion.is_violated() {
            // Only these fields are replaced: the statistics in `--json` stay those of the seed's unshrunk
            // run.
            (found.conclusion, found.stop) = (again.conclusion, again.stop);
            (found.notes, plan.settings) = (again.notes, shorter);
            chunks.removed();
        }
    }
    Ok(())
}
