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
 * A step with a mark of its own. Causes of the violation and decisive steps are relevant; of the other
 * steps, only faults are shown.
 */
export type Event = { step: number, at: number, lane: number | null, text: string, isFault: boolean, isRelevant: boolean, isDecisive: boolean,
};

/**
 * `stops` are the intervals in which a node is crashed or paused, and `epochs` the intervals of its terms,
 * ballots or views.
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
 * The step that the rule would have decided, if the run has such a step.
 */
step: number | null,
/**
 * The result of the replay, in a sentence or two.
 */
outcome: string,
};

/**
 * Neighbouring steps that share one mark.
 */
export type Tick = { at: number, lane: number | null, isFault: boolean, isRelevant: boolean,
};

/**
 * The source code of one step.
 */
export type WhyCode = {
/**
 * The handler's name.
 */
function: string,
/**
 * The number of the main line: the one that failed, lacked a rule, or had the main effect.
 */
line: number,
/**
 * The last conditions that led to that line, and the line itself, each with its number.
 */
lines: Array<[number, string]>,
/**
 * The arguments, fields and clock readings of the handler, as names with their values.
 */
values: Array<[string, string]>,
};

/**
 * The answer, the causal past in lanes, and the share of failing futures on the same axis. All texts but
 * those of `columns` are translated.
 */
export type WhyDiagram = { headline: string,
/**
 * The names of the rule and of the decisive step, as the headline has them.
 */
keywords: Array<string>, decisiveStep: number | null,
/**
 * The fault or delay that the decisive step mishandles.
 */
occasion: number | null,
/**
 * The step from which to look for the closest escape.
 */
escapeStep: number,
/**
 * The other steps whose code may be at fault: those of a race, and the turning point.
 */
suspects: Array<number>, code: WhyCode | null, notes: Array<string>,
/**
 * The step of the curve's largest jump.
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
 * The numbered steps, the most important first, each with its position and whether it is decisive.
 */
numbers: Array<[number, number, boolean]>,
/**
 * Positions with their share in per cent.
 */
curve: Array<[number, number]>,
/**
 * Steps with their position and the share after the jump.
 */
jumps: Array<[number, number, number]>, noEscape: CurveLabel | null, distances: Array<[number, WhyDistance]>, lanes: Array<Lane>, events: Array<Event>, ticks: Array<Tick>, arrows: Array<Arrow>, violation: Callout,
/**
 * The mark of the decisive step.
 */
cause: Callout | null, method: string,
};

/**
 * The fewest further steps from one step to the violation.
 */
export type WhyDistance = {
/**
 * The step.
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
