//! The source-level debugger: the lines that the current step executed, and searches for the step at which a
//! line runs or a field changes.

mod summary;
mod views;

use super::Session;
use crate::fields::Fields;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::bounds::ACTIONS_MAX;
use consensus_playground::timeline::Moment;
use consensus_playground::why::violated_goal;
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use consensus_playground::world::tracing::Tracing;
use language::Handler;
use stdx::meter::Meter;
pub(crate) use views::CodeView;
use views::{CodeEffect, CodeFocus, CodeFunction, CodeLine, CodeSearch, CodeToken, CodeTrace};

/// The maximum number of steps that one search for an executed line or a changed field examines.
const SEARCH_STEPS_MAX: u64 = 10_000;
/// The maximum units of work that one such search for a line or field may replay, since it blocks the page.
const SEARCH_WORK_MAX: u64 = 20_000_000;
/// A run can only be replayed forwards, so a backward search replays windows of this many steps, the latest
/// window first. The window shrinks if the steps are costly.
const WINDOW_STEPS: u64 = 256;

impl CodeView {
    /// The positions of all executed lines that satisfy the predicate, in execution order.
    fn positions(&self, passes: &dyn Fn(&CodeTrace, &CodeLine) -> bool) -> Vec<CodeFocus> {
        let mut found = Vec::new();
        for (trace, it) in self.traces.iter().enumerate() {
            let lines = it.lines.iter().enumerate().filter(|(_, line)| passes(it, line));
            found.extend(lines.map(|(position, _)| CodeFocus { trace, position }));
        }
        found
    }

    fn handler_focus(&self) -> Option<CodeFocus> {
        let preferences: [fn(&CodeLine) -> bool; 4] = [
            |line| line.rules.iter().any(|rule| !rule.on),
            |line| line.error.is_some(),
            |line| !line.changes.is_empty(),
            |_| true,
        ];
        preferences.iter().find_map(|passes| {
            self.positions(&|trace, line| trace.node.is_some() && passes(line)).first().copied()
        })
    }

    /// The line to highlight for a violation: the line that raised an error, or else the line at which the
    /// first violated invariant returned.
    fn violation_focus(&self) -> Option<CodeFocus> {
        self.positions(&|_, line| line.error.is_some()).first().copied().or_else(|| {
            let trace = self.traces.iter().position(|trace| trace.node.is_none())?;
            let position = self.traces[trace].lines.iter().rposition(|line| line.depth == 0)?;
            Some(CodeFocus { trace, position })
        })
    }
}

impl Session {
    /// The debugger's view of the current step. If the query names a `line`, the cursor first moves to the
    /// next execution of that line; if it names a `field`, to the latest change of that field.
    pub(crate) fn code(&mut self, query: Fields<'_>) -> CodeView {
        let tracing = Tracing::of(self.world());
        let (tracing, number) = (tracing.as_ref(), |name| query.get(name).parse::<u32>().ok());
        if let Some(line) = number("line") {
            let after = number("trace").zip(number("position"));
            let after = after.map(|it| CodeFocus { trace: it.0 as usize, position: it.1 as usize });
            return self.code_at_line(tracing, line, after, number("until").map(u64::from));
        }
        if !query.get("field").is_empty() {
            let node = number("node").filter(|node| *node < self.world().config().nodes.into());
            return match node.map(|node| NodeId(node as u16)) {
                Some(node) => {
                    self.code_at_change(tracing, node, query.get("field"), query.is_on("earlier"))
                }
                None => CodeView { search: Some(CodeSearch::NotFound), ..self.code_view(tracing) },
            };
        }
        // Skip the liveness check during playback. It simulates ten seconds whenever the cursor is at the
        // last step, which is the case in every frame of a growing run.
        let goal = if query.is_on("playing") { None } else { violated_goal(&self.timeline) };
        let mut view = self.code_view_with(tracing, goal);
        if query.get("at") == "handler" {
            view.focus = view.handler_focus().or(view.focus);
        }
        if let Some(tracing) = tracing.filter(|_| query.is_on("tokens")) {
            for (kind, language::Spot { line, column }, end_column) in tracing.tracer.highlights() {
                view.tokens.push(CodeToken { kind, line, column, end_column });
            }
        }
        view
    }

    fn code_view(&self, tracing: Option<&Tracing>) -> CodeView {
        self.code_view_with(tracing, violated_goal(&self.timeline))
    }

    /// Builds the debugger's view of the current step. `goal` is the liveness property violated there, if
    /// any.
    fn code_view_with(&self, tracing: Option<&Tracing>, goal: Option<Handler>) -> CodeView {
        let (world, Moment { branch, index }) = (self.world(), self.timeline.cursor());
        let _meter = Meter::start(ACTION_WORK_MAX);
        let before = self.timeline.world_at(branch, index.saturating_sub(1));
        let action = index.checked_sub(1).and_then(|index| self.timeline.action(branch, index));
        let mut view = summary::of(&before, action, world);
        let Some(tracing) = tracing else { return view };
        view.source = world.config().source().map(|it| it.source().to_string());
        for (name, lines) in tracing.tracer.functions(tracing.program()) {
            let (line, end_line) = lines.into_inner();
            view.functions.push(CodeFunction { name: name.to_owned(), line, end_line });
        }
        let handlers = tracing.attach(&before, true).step(action).unwrap_or_default();
        if let [(_, only)] = &handlers[..] {
            view.effects = only.effects.iter().map(CodeEffect::of).collect();
        }
        for (node, trace) in handlers {
            view.traces.push(CodeTrace::of(trace, Some(node), world.descriptor()));
        }
        for trace in tracing.violations(world, goal.as_ref()) {
            view.traces.push(CodeTrace::of(trace, None, world.descriptor()));
        }
        view.focus = view.violation_focus().or_else(|| view.handler_focus());
        view
    }

    fn code_at_line(
        &mut self,
        tracing: Option<&Tracing>,
        line: u32,
        after: Option<CodeFocus>,
        until: Option<u64>,
    ) -> CodeView {
        let mut view = self.code_view(tracing);
        let line = tracing.and_then(|tracing| tracing.tracer.statement_at(line));
        let visits = |view: &CodeView| view.positions(&|_, it| Some(it.line) == line).into_iter();
        let mut focus = after.and_then(|after| visits(&view).find(|visit| *visit > after));
        let (search, searched) = match tracing.zip(line) {
            _ if focus.is_some() => (CodeSearch::Found, 0),
            Some((tracing, line)) if tracing.is_in_handler(line) => {
                self.run_to_line(tracing, line, until)
            }
            _ => (CodeSearch::NoCode, 0),
        };
        if self.timeline.cursor().index != view.step {
            view = self.code_view(tracing);
            focus = visits(&view).next();
        }
        CodeView { search: Some(search), searched, focus: focus.or(view.focus), ..view }
    }

    /// Moves the cursor to the next step that executes `line`, extending the run if necessary. Returns the
    /// result of the search and the number of steps examined.
    fn run_to_line(
        &mut self,
        tracing: &Tracing,
        line: u32,
        until: Option<u64>,
    ) -> (CodeSearch, u64) {
        let Moment { branch, index: start } = self.timeline.cursor();
        let schedule = self.timeline.scenario().pace.schedule();
        let (mut traced, mut new_actions) = (tracing.attach(self.world(), false), Vec::new());
        loop {
            let (world, searched) = (&traced.world, traced.world.step() - start);
            if until.is_some_and(|until| world.step() >= until) {
                return (CodeSearch::NotFound, searched);
            }
            if searched == SEARCH_STEPS_MAX
                || world.work() - self.world().work() > SEARCH_WORK_MAX
                || world.step() == ACTIONS_MAX
                || world.within_bounds().is_err()
            {
                return (CodeSearch::Limit, searched);
            }
            let action = self.timeline.action(branch, world.step()).or_else(|| {
                new_actions.push(world.next_action(schedule)?);
                new_actions.last()
            });
            let Some(traces) = action.and_then(|action| traced.step(Some(action))) else {
                return (CodeSearch::NotFound, searched);
            };
            if traces.iter().flat_map(|(_, trace)| &trace.lines).any(|it| it.line == line) {
                self.timeline.seek(branch, traced.world.step());
                let is_there = new_actions.iter().all(|action| self.timeline.act(action).is_ok());
                return (
                    if is_there { CodeSearch::Found } else { CodeSearch::Limit },
                    searched + 1,
                );
            }
        }
    }

    fn code_at_change(
        &mut self,
        tracing: Option<&Tracing>,
        node: NodeId,
        field: &str,
        is_earlier: bool,
    ) -> CodeView {
        let Moment { branch, index } = self.timeline.cursor();
        let (search, step) = match index.checked_sub(is_earlier.into()) {
            Some(last) => self.last_change(tracing, node, field, last),
            None => (CodeSearch::NotFound, 0),
        };
        if search == CodeSearch::Found {
            self.timeline.seek(branch, step);
        }
        let view = self.code_view(tracing);
        let qualified = format!("{node}.{field}");
        let mut writes = view.positions(&|trace, line| {
            let is_own = trace.node.is_some_and(|it| summary::can_write(NodeId(it), node, field));
            line.changes.iter().any(|it| it.name == if is_own { field } else { &qualified })
        });
        CodeView {
            search: Some(search),
            searched: index - step,
            focus: writes.pop().or(view.focus),
            ..view
        }
    }

    /// Searches backwards from step `last` for a change of a node's field. Returns the result of the search,
    /// and the step of the change or else the step at which the search stopped.
    fn last_change(
        &self,
        tracing: Option<&Tracing>,
        node: NodeId,
        field: &str,
        last: u64,
    ) -> (CodeSearch, u64) {
        let (timeline, branch) = (&self.timeline, self.timeline.cursor().branch);
        let (mut end, floor) = (last, last.saturating_sub(SEARCH_STEPS_MAX));
        let mut window = WINDOW_STEPS;
        while end > floor && window > 0 {
            let start = end.saturating_sub(window).max(floor);
            let (mut before, mut found) = (timeline.world_at(branch, start), None);
            if self.world().work() - before.work() > SEARCH_WORK_MAX {
                window /= 2;
                continue;
            }
            for step in start + 1..=end {
                let after = timeline.world_from(&before, branch, step);
                if summary::has_changed(
                    &before,
                    timeline.action(branch, step - 1),
                    &after,
                    node,
                    field,
                ) {
                    found = Some(step);
                }
                before = after;
            }
            if let Some(step) = found {
                return (CodeSearch::Found, step);
            }
            end = start;
        }
        if end > 0 {
            return (CodeSearch::Limit, end);
        }
        let starts =
            tracing.and_then(|it| it.attach(&timeline.world_at(branch, 0), true).step(None));
        let own =
            starts.iter().flatten().filter(|(writer, _)| summary::can_write(*writer, node, field));
        let mut changes = own.flat_map(|(_, trace)| &trace.lines).flat_map(|line| &line.changes);
        (
            if changes.any(|it| *it.name == *field) {
                CodeSearch::Found
            } else {
                CodeSearch::NotFound
            },
            0,
        )
    }
}

#[cfg(test)]
mod tests;
