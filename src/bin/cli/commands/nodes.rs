//! `nodes`: runs the user's programs as nodes.

use std::cell::RefCell;
use std::sync::atomic::Ordering;

use programs::command::{Completion, Console, NodesArguments, Plan};

use crate::output::{self, say};
use crate::progress::{ProgressLine, interrupt_flag};
use crate::{Diagnostic, Ending, report};

pub fn execute(arguments: &NodesArguments) -> Result<Ending, Diagnostic> {
    let plan = arguments.plan()?;
    #[cfg(unix)]
    {
        let is_terminal = std::io::IsTerminal::is_terminal(&std::io::stdout());
        if arguments.is_live(is_terminal && !output::mode().is_quiet) {
            return run_on_page(plan, !arguments.no_open);
        }
    }
    run_in_terminal(plan)
}

#[cfg(unix)]
fn run_on_page(plan: Plan, opens_browser: bool) -> Result<Ending, Diagnostic> {
    let interrupted = interrupt_flag();
    let live = crate::server::live::Live::open(opens_browser)?;
    // Print the address even with `--quiet`: the user needs the page to end the run and have it checked.
    output::raw(format_args!("The run is at {} (Ctrl-C stops it)\n", live.address()));
    let show = &mut |line| live.show(line);
    let completion = plan.verbose(output::mode().is_verbose).run(&mut Console {
        say: &mut |line| say!("{line}"),
        progress: &mut |_| {},
        is_stopped: &|| interrupted.load(Ordering::Relaxed),
        audience: Some(programs::command::Audience { orders: live.orders(), show }),
    });
    live.close();
    finish(completion?)
}

pub fn run_in_terminal(plan: Plan) -> Result<Ending, Diagnostic> {
    let (progress, interrupted) = (RefCell::new(ProgressLine::new()), interrupt_flag());
    let completion = plan.verbose(output::mode().is_verbose).run(&mut Console {
        say: &mut |line| {
            progress.borrow().clear();
            say!("{line}");
        },
        progress: &mut |text| progress.borrow_mut().update(|_| text.to_owned()),
        is_stopped: &|| interrupted.load(Ordering::Relaxed),
        #[cfg(unix)]
        audience: None,
    });
    progress.borrow().clear();
    finish(completion?)
}

/// A write error decides the exit status, but does not hide the verdict.
fn finish(Completion { conclusion, mut write_errors }: Completion) -> Result<Ending, Diagnostic> {
    let Some(last) = write_errors.pop() else { return Ok(Ending::Concluded(conclusion)) };
    report::verdict(&conclusion);
    write_errors.iter().for_each(report::error);
    Err(last)
}
