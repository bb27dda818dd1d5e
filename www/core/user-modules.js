// The user's node modules (docs/modules.md). Only the core's interpreter runs them; the page keeps their bytes, because
// each worker has a core of its own, and a panic replaces the page's.

import { addModule } from "../../pkg/consensus_playground.js";
import { callCoreAsync, userModules } from "./engine.js";

/** The core's limit. One byte more is read, so that the core says why it refuses the file. */
const BYTES_MAX = 16 << 20;

/**
 * Registers the node module in a file, so that scenarios and links can name it. Throws the core's error if the file is
 * not a valid module.
 * @param {Blob} file
 * @returns {Promise<{text: string, reference: string, file: Blob}>} an empty scenario of it, its `NAME@SHA256`, and a
 *   copy of the file, which a rebuild on the disk does not change
 */
export async function addModuleFile(file) {
  const bytes = new Uint8Array(await file.slice(0, BYTES_MAX + 1).arrayBuffer());
  const text = await addModuleBytes(bytes);
  return { text, reference: referenceIn(text), file: new Blob([bytes]) };
}

/** @param {Uint8Array} bytes @returns {Promise<string>} an empty scenario of the module */
export async function addModuleBytes(bytes) {
  const add = () => addModule(bytes);
  const text = await callCoreAsync(add);
  const reference = referenceIn(text);
  for (const key of [reference, nameOf(reference)]) userModules.set(key, { bytes, add });
  return `${text}\n`;
}

/** The user's module in a scenario that the core has printed, as `NAME@SHA256`; else empty. @param {string} text */
export const referenceIn = (text) => /^protocol \S+ (\S+@\w+)/.exec(text)?.[1] ?? "";

/** @param {string} reference */
export const nameOf = (reference) => reference.split("@")[0];

/** True if a build is the one that a scenario asks for. A name alone means any. @param {string} reference @param {string} wanted */
export const satisfies = (reference, wanted) => reference === wanted || nameOf(reference) === wanted;

/**
 * A worker's job, with the module that its scenario needs.
 * @template {{text: string}} Job
 * @param {Job} job
 */
export const withModule = (job) => ({ ...job, moduleBytes: userModules.get(referenceIn(job.text))?.bytes });
