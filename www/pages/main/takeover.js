// The live run takes the place of the poster (www/first.js).

/** @param {import("../../run/app.js").App} app @param {Promise<void>} opened resolves when the address has been opened */
export function takeOverFromPoster(app, opened) {
  const poster = document.getElementById("poster");
  const play = poster?.querySelector("button");
  const off = app.on("open", () => {
    off();
    if (play === document.activeElement)
      requestAnimationFrame(() => /** @type {HTMLElement} */ (document.querySelector("#bar .play")).focus());
  });
  // The stage paints in the same frame.
  const offLayout = app.on("layout", () => {
    offLayout();
    poster?.remove();
  });
  void opened.then(() => play?.ariaPressed === "true" && app.run.frame && app.playback.play());
}
