// The routes whose loading is tested and measured (tests/benches/loading.mjs), and what counts as their first picture.

export const ROUTES = {
  "landing page": "",
  "Raft, embedded": "embed/?scenario=raft/figure-8",
  "Raft, link": "#v1.JQAA4IACAVCQA9ELMpgT3HouQiFoUTemu6hUncRgZzPTvznbAQo3r3new",
  gallery: "?gallery=1",
  "chain replication": "?scenario=written/chain-head-to-tail",
  "chain replication, embedded": "embed/?scenario=written/chain-head-to-tail",
  "Kafka, changed, short link":
    "#v1.QgIMYVSqagD9rgGK-AwD8aECZYiNBwEIe-6NBwWN8WRALCySvQ4CQTMzvr0ODgYB2upgWeSaN7oEBAmo-wGMlAcBBA27hXjy",
  "raft-rs": "?scenario=raft-rs/election-and-write",
};

/** Runs in the page before its own scripts. Sets `firstPictureMs` when a thumbnail or the stage is drawn, and `posterMs` at the first frame with a poster. */
export function watchForPicture() {
  const note = () => (globalThis.firstPictureMs ??= performance.now());
  if (location.search.includes("gallery")) {
    const look = () => document.querySelector('.gallery[open] [data-picture="raft"] *') && note();
    new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true });
    return;
  }
  const lookForPoster = () => {
    // The figures of comparisons are no canvas.
    if (document.querySelector(".picture *")) note();
    const roots = [document, document.querySelector("consensus-playground")?.shadowRoot];
    const posters = roots.flatMap((root) => [...(root?.querySelectorAll("[class*=poster] > svg[role=img]") ?? [])]);
    if (posters.some((poster) => poster.checkVisibility())) globalThis.posterMs = performance.now();
    else if (!globalThis.firstPictureMs) requestAnimationFrame(lookForPoster);
  };
  requestAnimationFrame(lookForPoster);
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
    if (this.canvas.isConnected) note();
    fillText.call(this, text, ...rest);
  };
}
