// Playback of a recording.

import { Playback } from "../../run/playback.js";

/** The least speed-up while nothing is in flight. */
const QUIET_FACTOR = 10;

/** @extends {Playback<import("./run.js").OwnRun>} */
export class RecordingPlayback extends Playback {
  start() {
    const { page } = this;
    // While the page follows a live run, there is nothing to play back.
    if (page.moment === null) return false;
    if (page.moment === page.recording.events.length) page.seek(0);
    return true;
  }

  /** @param {number} ms */
  setTime(ms) {
    this.simMs = ms;
  }

  /** The time that is drawn: always 0, because each message in flight carries its own progress (flights.js). */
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
