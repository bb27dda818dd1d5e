// Bitmaps of the parts of a playing figure that stay as they are. A step changes one log of nine, and copying the
// others costs a fraction of drawing their entries.

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {{figure: Scene["figure"], content: string, bitmap?: HTMLCanvasElement}} Entry
 * @typedef {(slot: number, box: Rect, content: unknown, draw: (pen: Context) => void) => void} DrawCached `draw` stays
 *   inside the box, and depends only on the content and on the scene's layout, colours and words
 */

/** @type {WeakMap<object, {looks: unknown[], entries: Entry[]}>} */
const caches = new WeakMap();

/**
 * The cache for one animation frame. A paused or saved picture is drawn without it.
 * @param {Context} pen
 * @param {Scene} scene
 * @param {unknown} shared the content of all slots that can change while the figure stays the same
 * @returns {DrawCached}
 */
export function bitmapCache(pen, { stage, figure, layout, colours, look }, shared) {
  if (!stage?.page.playback.playing) return (_slot, _box, _content, draw) => draw(pen);
  const ratio = pen.getTransform().a;
  const looks = [layout, colours, look.words, ratio, JSON.stringify(shared)];
  let cache = caches.get(stage);
  if (!cache?.looks.every((one, at) => one === looks[at])) caches.set(stage, (cache = { looks, entries: [] }));
  const { entries } = cache;
  let mayRender = true;
  return (slot, box, given, draw) => {
    const isStep = entries[slot]?.figure !== figure;
    if (isStep) {
      const content = JSON.stringify([box, given]);
      entries[slot] = { ...(entries[slot]?.content === content && entries[slot]), figure, content };
    }
    const entry = entries[slot];
    const [left, top] = [Math.floor(box.x * ratio), Math.floor(box.y * ratio)];
    // One bitmap in a frame, and none in the frame of a step, which has the most to do.
    if (!entry.bitmap && mayRender && !isStep) {
      mayRender = false;
      const [width, height] = [box.w, box.h].map((size) => Math.ceil(size * ratio) + 1);
      entry.bitmap = Object.assign(document.createElement("canvas"), { width, height, lang: stage.page.language });
      const own = /** @type {Context} */ (entry.bitmap.getContext("2d"));
      own.setTransform(ratio, 0, 0, ratio, -left, -top);
      [own.lineCap, own.lineJoin] = [pen.lineCap, pen.lineJoin];
      draw(own);
    }
    const { bitmap } = entry;
    if (bitmap) pen.drawImage(bitmap, left / ratio, top / ratio, bitmap.width / ratio, bitmap.height / ratio);
    else draw(pen);
  };
}
