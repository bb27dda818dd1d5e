// Playback of a recording.

import { Playback } from "../../run/playback.js";

/** The least speed-up while nothing is in flight. */
const QUIET_FACTOR = 10;

/** @extends {Playback<import("./run.js").OwnRun>} */
export class RecordingPlayback extends Playback {
  start() {
    const { page } = this;
    // A live run that is followed needs no playing.
    if (page.moment === null) return false;
    if (page.moment === page.recording.events.length) page.seek(0);
    return true;
  }

  /** @param {number} ms */
  setTime(ms) {
    this.simMs = ms;
  }

  /** Flights carry their own progress, drawn as at time 0 (flights.js). */
  get viewMs() {
    return 0;
  }

  nextMs() {
    return this.page.recording.events[this.page.index]?.at ?? null;
  }

  /** @param {number} gapMs */
  timeScale(gapMs) {
    return this.page.frame.messages.length === 0 ? Math.max(QUIET_FACTOR, gapMs / 12) : 1;
  }

  advance() {
    this.page.playUntil(this.simMs);
  }

  end() {
    if (this.page.isLive) this.page.follow();
    else this.pause();
  }
}
