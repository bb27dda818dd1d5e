// The limits of a check, which the user chooses and the browser remembers.

import { recall, remember } from "../../lib/storage.js";

export const MEMORY_MB = [64, 256, 1024];
export const STEPS = [1e6, 5e7, 1e9];

/** @param {string} name @param {number[]} values @param {number} usual */
function choice(name, values, usual) {
  const value = Number(recall(name));
  return values.includes(value) ? value : usual;
}

export const limits = {
  memoryMb: choice("judge-memory", MEMORY_MB, 256),
  steps: choice("judge-steps", STEPS, 5e7),

  /** @param {number} memoryMb @param {number} steps */
  set(memoryMb, steps) {
    Object.assign(this, { memoryMb, steps });
    remember("judge-memory", String(memoryMb));
    remember("judge-steps", String(steps));
  },

  /** The limits in the form that the checker expects. */
  get asked() {
    return { steps: this.steps, memoryBytes: this.memoryMb * 2 ** 20 };
  },
};
