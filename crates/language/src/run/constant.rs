//! Expressions outside the functions: constants, defaults and initial values.

use std::mem::replace;

use super::{Observer, Run};
use crate::event::Surroundings;
use crate::problem::{Checked, Spot, problem};
use crate::program::{Computed, Program};
use crate::tree::Function;
use crate::value::{Graph, Value};
use stdx::phrase;

impl Program {
    /// True if this cluster size and these settings are the defaults with which the source was read.
    pub(crate) fn is_usual(&self, nodes: u16, settings: &[i64]) -> bool {
        nodes == self.usual_nodes
            && settings.iter().zip(&self.settings).all(|(set, own)| *set == own.1)
    }

    /// The value of an expression, as the one root of a graph.
    pub(crate) fn outside(&self, function: &Function) -> Checked<Graph> {
        self.value_in(function, self.usual_nodes, &[])
    }

    /// Evaluates a top-level expression for this cluster size and these settings, as the one root of a graph.
    pub(crate) fn value_in(
        &self,
        function: &Function,
        nodes: u16,
        settings: &[i64],
    ) -> Checked<Graph> {
        self.run_outside(function, nodes, settings, |run, value| run.graph_of(value))
    }

    /// Evaluates a top-level tuple expression, and returns a graph with one root per member.
    pub(crate) fn members(
        &self,
        function: &Function,
        nodes: u16,
        settings: &[i64],
    ) -> Checked<Graph> {
        self.run_outside(function, nodes, settings, |run, value| match value {
            Value::Object(number) => run.heap.graph(&run.heap.members(number)),
            _ => Graph::default(),
        })
    }

    pub(crate) fn run_outside(
        &self,
        function: &Function,
        nodes: u16,
        settings: &[i64],
        keep: fn(&Run<'_>, Value) -> Graph,
    ) -> Checked<Graph> {
        let random = &mut |least, _| least;
        let mut run =
            Run::new(self, Surroundings { nodes, settings, ..Surroundings::outside(random) });
        run.may_act = false;
        let value = run.enter(function, Vec::new())?;
        Ok(keep(&run, value))
    }
}

impl<O: Observer> Run<'_, O> {
    /// A value as the one root of a graph. A plain one costs no work.
    pub(crate) fn graph_of(&self, value: Value) -> Graph {
        match value {
            Value::Object(_) => self.heap.graph(&[value]),
            _ => Graph { roots: vec![value], objects: Vec::new() },
        }
    }

    /// The value of a constant or a setting.
    pub fn constant(&mut self, place: usize, spot: Spot) -> Checked<Value> {
        let program = self.program;
        match (self.surroundings.settings.get(place), &program.computed[place]) {
            (Some(number), _) if place < program.settings.len() => {
                let option = program.setting_options(place).get(*number as usize);
                Ok(option.cloned().map_or(Value::Int(*number), Value::Text))
            }
            (_, None) => Ok(program.constants[place].1.clone()),
            (_, Some(computed)) => self.computed(place, computed, spot),
        }
    }

    /// The value of a computed constant. Each use gets its own objects, so that no two fields share them.
    /// They are immutable, because in Python a change would be visible to all uses.
    fn computed(&mut self, place: usize, computed: &Computed, spot: Spot) -> Checked<Value> {
        let first = self.heap.end();
        let Surroundings { nodes, settings, .. } = self.surroundings;
        let value = match &computed.usual {
            Some(graph) if !computed.may_vary || self.program.is_usual(nodes, settings) => {
                self.work(0, spot)?;
                self.heap.load(graph).swap_remove(0)
            }
            _ if self.computing.contains(&place) => {
                return problem(
                    spot,
                    phrase!("“{0}” is defined by itself", self.program.constants[place].0),
                );
            }
            _ => {
                self.computing.push(place);
                let may_act = replace(&mut self.may_act, false);
                let traces = replace(&mut self.environment.traces_lines, false);
                let value =
                    self.deeper(|| spot, |run| run.enter(&computed.function, Vec::new()))?;
                (self.may_act, self.environment.traces_lines) = (may_act, traces);
                self.computing.pop();
                value
            }
        };
        self.heap.freeze(first);
        Ok(value)
    }
}
