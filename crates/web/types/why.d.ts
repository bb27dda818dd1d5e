// Written from the Rust types by their tests; do not edit.

/**
 * A message that arrives or is lost at `step`. `spacing` is the distance of that step from the previous one.
 */
export type Arrow = { from: number, to: number, sentStep: number, sentAt: number, step: number, at: number, spacing: number, text: string, period: number, isLost: boolean, isDecisive: boolean,
};

export type Callout = { at: number, lane: number | null, text: string,
};

export type CurveLabel = { at: number, text: string,
};

/**
 * A step that is drawn individually. It is *relevant* if it is in the causal past or is one of the axis's
 * key steps. Of the other steps, only faults are drawn.
 */
export type Event = { step: number, at: number, lane: number | null, text: string, isFault: boolean, isRelevant: boolean, isDecisive: boolean,
};

/**
 * The row of one node or client in the diagram. `stops` are the intervals of the axis in which the node is
 * crashed or paused, and `epochs` are the intervals of its terms, ballots or views.
 */
export type Lane = { name: string, role: string | null, isNode: boolean, stops: Array<[number, number]>, epochs: Array<[number, number, number]>,
};

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * A rule with which a replay of the run avoids the violation.
 */
export type Remedy = {
/**
 * The rule's id.
 */
rule: string,
/**
 * The rule's statement.
 */
text: string,
/**
 * The number of steps after which the replay switches the rule on.
 */
from: number,
/**
 * The step at which the rule would have applied; `None` if the run has no such step.
 */
step: number | null,
/**
 * The result of the replay, in a sentence or two.
 */
outcome: string,
};

/**
 * One mark that stands for several neighbouring steps, which are too close together to draw individually.
 */
export type Tick = { at: number, lane: number | null, isFault: boolean, isRelevant: boolean,
};

/**
 * An excerpt of the source code that one step executed, with the values that it read.
 */
export type WhyCode = {
/**
 * The handler's name, or `memory` if the main line declares a field that a crash erased.
 */
function: string,
/**
 * The number of the main line: the one that failed, lacked a rule, or had the main effect.
 */
line: number,
/**
 * The innermost conditions that enclose the main line, and then that line, each as line number and text.
 */
lines: Array<[number, string]>,
/**
 * The arguments, fields and clock readings of the handler, as names with their values.
 */
values: Array<[string, string]>,
};

/**
 * The explanation of a violation for the page to draw: the headline, the causal past as a space-time
 * diagram, and the chance of failure on the same axis. All texts but those of `columns` are already
 * translated.
 */
export type WhyDiagram = { headline: string,
/**
 * The parts of the headline that name the missing rule and the blamed step.
 */
keywords: Array<string>, decisiveStep: number | null,
/**
 * The step of the fault or delay that the blamed step mishandles.
 */
occasion: number | null,
/**
 * The step from which to look for the most similar run that avoids the violation.
 */
escapeStep: number,
/**
 * Other steps whose code may be at fault: those of a race, and the one that made the violation
 * unavoidable.
 */
suspects: Array<number>, code: WhyCode | null, notes: Array<string>,
/**
 * The step at which the chance of failure rises by the largest factor.
 */
turningStep: number | null, remedy: Remedy | null,
/**
 * Why the property is false.
 */
reason: string, title: string, sample: string, rarity: string | null, axisName: string, axisLength: number, steps: number,
/**
 * The steps that can be selected, each with its position and its description, which the page translates.
 */
columns: Array<[number, number, Phrase]>,
/**
 * The steps whose numbers are printed on the axis, the most important first, as (step, position, whether
 * to emphasise it).
 */
numbers: Array<[number, number, boolean]>,
/**
 * The points of the chart, as (position on the axis, chance of failure in per cent).
 */
curve: Array<[number, number]>,
/**
 * The significant rises of the chart, as (step, position, chance of failure afterwards in per cent).
 */
jumps: Array<[number, number, number]>, noEscape: CurveLabel | null, distances: Array<[number, WhyDistance]>, lanes: Array<Lane>, events: Array<Event>, ticks: Array<Tick>, arrows: Array<Arrow>, violation: Callout,
/**
 * The label that points at the blamed step; `None` if no visible step is blamed.
 */
cause: Callout | null, method: string,
};

/**
 * The smallest number of further steps that lead from one step of the run to the violation.
 */
export type WhyDistance = {
/**
 * The step from which the distance is measured.
 */
step: number,
/**
 * The length of the shortest failing continuation that was found.
 */
steps: number,
/**
 * True if a search has shown that none is shorter; otherwise `steps` is an upper bound.
 */
isExact: boolean,
};
