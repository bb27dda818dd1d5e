// The released declarations of npm/element.d.ts. Written by xtask/freeze/npm.mjs; do not edit.

import type * as present from "../../../npm/element.js";

declare namespace released {
  export const NAME: "consensus-playground";
  export interface RunState { index: number; length: number; ms: number; playing: boolean; protocol: string; title: string; words: string; violated: string[]; taken: boolean; }
  export class ConsensusPlayground extends HTMLElement { static observedAttributes: readonly string[]; start(): void; play(): void; pause(): void; step(direction?: number): void; seek(index: number): void; back(): void; get state(): RunState | null; get wantedHeight(): number; }
  export function define(): void;
}

type Keeps<Released, Present extends Released> = Present;

type Statics<Class> = Omit<Class, "prototype">;

export type Checks = [
  Keeps<typeof released.NAME, typeof present.NAME>,
  Keeps<released.RunState, present.RunState>,
  Keeps<released.ConsensusPlayground, present.ConsensusPlayground>,
  Keeps<Statics<typeof released.ConsensusPlayground>, typeof present.ConsensusPlayground>,
  Keeps<typeof released.define, typeof present.define>,
];
