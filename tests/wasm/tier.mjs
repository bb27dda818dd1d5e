// Repeated cases in the two tiers of tests (docs/building.md).
import { readFileSync } from "node:fs";

/** True under `cargo xtask test --all`. */
export const IS_ALL = process.env.PLAYGROUND_ALL === "1";

/** The options of a test that the short tier leaves out. */
export const LARGE = { skip: !IS_ALL && "large" };

const { families } = JSON.parse(readFileSync(new URL("../../pkg/words/terms.json", import.meta.url), "utf8"));
const PICTURED = new Set(families.flatMap(({ subjects }) => subjects.map(({ picture }) => picture.scenario)));

/** All of these scenarios or their ids; in the short tier, the one that the gallery pictures for each subject. */
export const sample = (scenarios) => scenarios.filter((one) => IS_ALL || PICTURED.has(one.id ?? one));

/** A lower bound on a count over all scenarios, scaled to the sample. */
export const scaled = (least) => (IS_ALL ? least : least / 20);
