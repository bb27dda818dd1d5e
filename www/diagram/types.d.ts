// The interface between the diagram below the stage and its run.

import type { Playground, Selection } from "../core/types.js";
import type { DiagramOverlay, LabelOf, Stamp } from "../drawing/layouts/diagram/types.js";
import type { StageSource } from "../stage/stage.js";

/** A run, simulated or recorded. */
export type DiagramSource = {
  run: Pick<StageSource, "frame" | "descriptor" | "selection" | "byHand"> & { hasSource?: boolean };
  /** core/action-rows.js has the format of the actions. */
  records(): Pick<Playground, "diagram" | "statuses" | "operations" | "notes" | "branches" | "describe">;
  /** The time of the playhead. */
  nowMs(): number;
  label: LabelOf;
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
