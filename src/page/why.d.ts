// Written from the Rust types by their tests; do not edit.

/**
 * A message that arrives or is lost at `step`. `spacing` is the distance of that step from the previous one.
 */
export type Arrow = { from: number, to: number, sentStep: number, sentAt: number, step: number, at: number, spacing: number, text: string, period: number, isLost: boolean, isRelevant: boolean, isDecisive: boolean,
};

export type Callout = { at: number, lane: number | null, text: string,
};

/**
 * The `caption` replaces a `text` that does not fit beside the curve.
 */
export type CurveLabel = { step: number, at: number, percent: number, text: string, caption: string,
};

/**
 * A step with a mark of its own. Causes of the violation and jumps of the curve are relevant.
 */
export type Event = { step: number, at: number, lane: number | null, text: string, isFault: boolean, isRelevant: boolean, isDecisive: boolean,
};

/**
 * `stops` are the intervals in which a node is crashed or paused.
 */
export type Lane = { name: string, isNode: boolean, stops: Array<[number, number]>,
};

/**
 * Neighbouring steps that share one mark.
 */
export type Tick = { at: number, lane: number | null, isFault: boolean, isRelevant: boolean,
};

/**
 * The share of failing futures and the lanes of a run, on one axis. Only `columns` is not translated.
 */
export type WhyDiagram = { title: string, sample: string, rarity: string | null, axisName: string, axisLength: number, steps: number,
/**
 * The steps that can be selected, each with its position and its description in English.
 */
columns: Array<[number, number, string]>,
/**
 * The numbered steps, the most important first, each with its position and whether it is decisive.
 */
numbers: Array<[number, number, boolean]>,
/**
 * Positions with their share in per cent.
 */
curve: Array<[number, number]>, jumps: Array<CurveLabel>, noEscape: CurveLabel | null, distances: Array<[number, WhyDistance]>, lanes: Array<Lane>, events: Array<Event>, ticks: Array<Tick>, arrows: Array<Arrow>, violation: Callout, missingRules: Array<Callout>,
/**
 * The paragraphs below the lanes, each with whether it reports a failure.
 */
notes: Array<[string, boolean]>,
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
