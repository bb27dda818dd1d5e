// The routes whose loading is tested and measured (benches/loading.mjs), and what counts as their first picture.

export const ROUTES = {
  "landing page": "",
  "Raft, embedded": "embed/?scenario=raft/figure-8&at=20",
  "Raft, link": "#v1.JQAA4IACAVCQA9ELMpgT3HouQiFoUTemu6hUncRgZzPTvznbAQo3r3new",
  gallery: "?gallery=1",
  "chain replication": "?scenario=written/chain-head-to-tail&at=4",
  "chain replication, embedded": "embed/?scenario=written/chain-head-to-tail&at=4",
  "raft-rs": "?scenario=raft-rs/election-and-write",
};

/** Runs in the page before its own scripts. Sets `firstPictureMs` when a thumbnail or a node's name is drawn. */
export function watchForPicture() {
  const note = () => (globalThis.firstPictureMs ??= performance.now());
  if (location.search.includes("gallery")) {
    const look = () => document.querySelector('.gallery[open] [data-picture="raft"] *') && note();
    new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true });
    return;
  }
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
    if (/^n\d/.test(text)) note();
    fillText.call(this, text, ...rest);
  };
}
