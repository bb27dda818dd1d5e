// The rules that are switched off, in the order in which panels list them.

/**
 * The rules that are off at any node. A rule that protects more invariants comes first.
 * @param {Pick<import("./run.js").Run, "descriptor" | "frame">} run
 */
export function rulesOff({ descriptor, frame }) {
  const ids = frame.rules.filter(({ on, offAt }) => !on || offAt.length > 0).map(({ id }) => id);
  return descriptor.rules.filter(({ id }) => ids.includes(id)).sort((a, b) => b.protects.length - a.protects.length);
}
