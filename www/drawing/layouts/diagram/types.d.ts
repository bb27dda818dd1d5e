// The data of the diagram below the stage. Actions count from 0, and step n is the state after n actions.

import type { MessageLabel, Playground } from "../../../core/types.js";
import type { Target } from "../../scene.js";
import type { DiagramLayout } from "./layout.js";

/** Returns undefined while the label is being read. */
export type LabelOf = (message: Message) => MessageLabel | null | undefined;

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
