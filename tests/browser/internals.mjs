// Everything that the browser tests know of the page's internals. Tests prefer what a user sees: roles, labels and
// text. They come here to reach a moment quickly, or to read what only a canvas shows.
import { withTimeout } from "./idle.mjs";

/** Runs in every document before its own scripts, and defines the global `probe` for code that tests evaluate there. */
export function installProbe() {
  const app = () => globalThis.consensusPlayground;
  const programs = () => globalThis.consensusPrograms;
  /** Each of these is read anew at every use, and is undefined until the page has loaded. */
  const withGetters = (methods, getters) =>
    Object.defineProperties(methods, Object.fromEntries(Object.entries(getters).map(([name, get]) => [name, { get }])));

  globalThis.probe = withGetters(
    {
      openText: (text) => app().run.openText(text),
      openLink: (link) => app().run.openLink(link),
      openScenario: (id) => app().run.openScenario(id),
      link: () =>
        app()
          .engine.fetchMore()
          .then(() => app().run.playground.link(true)),
      act: (action) => app().run.act(action),
      select: (selection) => app().run.select(selection),
      toast: (text) => app().toast(text),
      play: () => app().playback.play(),
      pause: () => app().playback.pause(),
      step: () => app().playback.step(1),
      /** Also pauses. An index beyond the end means the end. */
      seek: (index, branch = 0) => app().playback.seek(branch, index),
      setSpeed: (speed) => app().playback.setSpeed(speed),
      /** The core's message in the page's language. */
      translate: (phrase) => app().translated(phrase),
      /** Calls a listener after each new frame of the core; returns the function that stops it. */
      onFrame: (listener) => app().on("refresh", listener),
      /** Calls a listener whenever panels are told to update. */
      onChange: (listener) => app().on("change", listener),

      /** Makes the core of the main page panic. */
      panic() {
        const page = app();
        try {
          page.engine.panicOnPurpose();
        } catch (error) {
          page.fail(error);
        }
      },
      /** Makes the core of the embedded runs panic; `address` is the playground's. */
      async panicEmbedded(address) {
        const isPlayer = ({ name }) => name.startsWith(`${address}pkg/embed/`) && name.endsWith(".player.js");
        const player = performance.getEntries().find(isPlayer);
        const { lastPanic, panicOnPurpose } = await import(player.name);
        try {
          panicOnPurpose();
        } catch {
          // A player that meets a panic also asks for it before any other call.
          lastPanic();
        }
      },
      /** Passes these moments at once, as a run that plays and then has no event for a long time. */
      playThrough(indices) {
        app().playback.setSpeed(0);
        app().playback.playing = true;
        for (const index of indices) {
          app().run.playground.seek(0, index);
          app().run.refresh("step");
          app().emit("change");
        }
      },
      /** Shows these meters instead of the protocol's. */
      showMeters(meters) {
        app().run.playground.meters = () => meters;
        app().run.refresh("jump");
      },
      /** Makes the worker that checks histories report a failure of its first check, which is its second request. */
      failWorker: (worker, failure) => worker.onmessage({ data: { id: 2, failure } }),
      /** The sizes of quorums as they are drawn, and the names of the nodes that all of them share. */
      async quorums(nodes, sizes) {
        const { namesOf, quorumSets } = await import("/core/quorums.js");
        const { sets, shared } = quorumSets(
          sizes.map((size) => ({ name: "q", size })),
          nodes,
        );
        return [sets.map(({ members }) => members.size).join(), namesOf(shared, (node) => `n${node + 1}`)];
      },

      /** The messages between the page and its workers, for idle.mjs. */
      workers: {
        /** True if an answer follows a message to a worker. After `go`, that is the answer to the paused search. */
        isRequest: ({ kind, id }) => id !== undefined || kind === "go",
        /** True if a worker's message is its last about a request. */
        isAnswer: (request, reply) => "id" in reply && !("progress" in reply) && reply.id === (request.id ?? reply.id),
      },

      programs: withGetters({}, { frame: () => programs()?.frame, events: () => programs()?.recording.events }),
    },
    {
      /** The core's `Playground` of the open run, and its class. */
      core: () => app()?.run.playground,
      Playground: () => app()?.engine.Playground,
      frame: () => app()?.run.frame,
      about: () => app()?.run.about,
      descriptor: () => app()?.run.descriptor,
      scenarioId: () => app()?.run.scenarioId,
      selection: () => app()?.run.selection,
      playing: () => app()?.playback.playing,
      timeMs: () => app()?.playback.simMs,
      speed: () => app()?.playback.speed,
      isOwnWork: () => app()?.run.isModified,
      undoCount: () => app()?.undo.count,
      /** The last moment that a lesson has explained. */
      lessonIndex: () => app()?.lesson.revealedUntil,
      /** True if any run in this document plays, and so asks for frames without end. */
      isAnyPlaying: () =>
        Boolean(app()?.playback.playing || programs()?.playback.playing) ||
        [...document.querySelectorAll("consensus-playground")].some(({ state }) => state?.playing),
    },
  );
}

/** Runs in the main page before its own scripts. A run then plays as usual, but its time passes only in `playUntil`. */
export function holdPlayback() {
  const FRAME_MS = 60;
  let app, wanted;
  globalThis.playUntil = (isReached) => new Promise((resolve) => (wanted = { isReached, resolve, playedMs: 0 }));
  const grantedMs = () => {
    if (wanted?.isReached(wanted.playedMs)) {
      wanted.resolve();
      wanted = undefined;
    }
    if (!wanted) return 0;
    wanted.playedMs += FRAME_MS;
    return FRAME_MS;
  };
  const set = (given) => {
    const { playback } = (app = given);
    const tick = playback.tick.bind(playback);
    // A suspended run requests no frames by itself.
    playback.tick = (passedMs) => tick(playback.playing ? grantedMs() : passedMs) || playback.playing;
  };
  Object.defineProperty(globalThis, "consensusPlayground", { get: () => app, set });
}

/**
 * Lets a held run play, in frames of equal length, up to the first frame at which a condition holds.
 * @param {import("playwright-core").Page} page
 * @param {(playedMs: number) => unknown} isReached runs in the page
 */
export const playUntil = (page, isReached) =>
  withTimeout(page.evaluate(`playUntil(${isReached})`), () => `the run did not reach ${isReached}`);

/** Waits until the main page has opened a run. */
export const ready = (page) => page.waitForFunction(() => probe.frame).then(() => linkCodeReady(page));
/** A link is drawn before the code for its text and fingerprint arrives, which tests read at once. */
export const linkCodeReady = (page) =>
  page.evaluate(() => location.hash && probe.frame && globalThis.consensusPlayground?.engine.fetchMore());
/** Waits until the comparison has opened both runs. */
export const comparisonReady = (page) => page.locator("[data-run=second] h2").waitFor();

export const pause = (page) => page.evaluate(() => probe.pause());
export const seek = (page, index) => page.evaluate((to) => probe.seek(to), index);
export const seekEnd = (page) => page.evaluate(() => probe.seek(probe.frame.cursor.length, probe.frame.cursor.branch));
export const act = (page, action) => page.evaluate((asked) => probe.act(asked), action);
export const openText = (page, text) => page.evaluate((source) => probe.openText(source), text);
export const openScenario = (page, id) => page.evaluate((name) => probe.openScenario(name), id);

/** The present moment, fingerprint and last action. */
export const state = (page) =>
  page.evaluate(async () => {
    // The module that makes links also tells fingerprints, and is fetched on demand.
    await probe.link();
    const { frame, core, playing } = probe;
    return { ...frame.cursor, last: frame.last.text, fingerprint: core.fingerprint(), playing };
  });
