// The data of the diagram below the stage. Actions count from 0, and step n is the state after n actions.

import type { MessageLabel, Playground, Selection } from "../core/types.js";
import type { Target } from "../drawing/scene.js";
import type { DiagramLayout } from "../drawing/layouts/diagram/layout.js";
import type { StageSource } from "../stage/stage.js";

/** A run, simulated or recorded. */
export type DiagramSource = {
  run: Pick<StageSource, "frame" | "sheet" | "selection" | "byHand"> & { hasSource?: boolean };
  /** core/action-rows.js has the format of the actions. */
  records(): Pick<Playground, "diagram" | "statuses" | "operations" | "notes" | "branches" | "describe">;
  /** The time of the playhead. */
  nowMs(): number;
  /** Undefined while the label is being read. */
  label(message: Message): MessageLabel | null | undefined;
  select(selection: Selection): void;
  seek(branch: number, step: number): void;
  step(direction: 1 | -1): void;
  /** The last step that a lesson allows to be shown. */
  revealedUntil?(): number;
  /** The step at which each node recorded its state, or 0. */
  snapshotCut?(): number[];
  overlay?(): DiagramOverlay | null;
  stamps?(): Stamp[];
  /** The names of invariants. */
  named?(ids: string[]): string;
};

/** A panel's additions to the diagram. `remark` extends the status line for an operation. */
export type DiagramOverlay = { addTo(layout: DiagramLayout, hovered?: Target): void; remark(operation: number): string };

/** `action` delivers or drops the message; it is -1 if the message is still in flight at `progress`. */
export type Message = { id: number; from: number; to: number; sent: number; action: number; isLost: boolean; progress: number };
export type Stamp = { step: number; node: number; text: string };
export type Interval = { from: number; to: number };
export type Operation = ReturnType<Playground["operations"]>[number];

/** The contents of a range of steps. */
export type Content = {
  messages: Message[];
  timers: Stamp[];
  stamps: Stamp[];
  /** An icon belongs to the cluster, to one lane, or to the link between two. */
  icons: { step: number; name: string; endpoints: number[] }[];
  outages: (Interval & { node: number; isCrash: boolean })[];
  partitions: Interval[];
  /** `index` refers to `operations`, which has those of the whole branch. */
  bars: (Interval & { index: number; client: number; state: "answered" | "open" | "abandoned"; texts: string[] })[];
  operations: Operation[];
  snapshot: { step: number; node: number }[];
  notes: { step: number; text: string }[];
  violations: { step: number; texts: string[]; reason: string }[];
};
