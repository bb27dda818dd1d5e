// Lays out a step of a run as the page does, and finds the faults of a scene.
import { readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { frameOf } from "../../www/core/frame.js";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { contains, inflate, overlaps } from "../../www/drawing/geometry.js";
import { layoutMoment } from "../../www/features/share/picture.js";
import { fetchWords, pick, translate } from "../../www/i18n/i18n.js";
import { translatorOf } from "../../www/i18n/messages.js";
import { openPlayground } from "../../xtask/picture.mjs";

export const LAPTOP = [1280, 560];
export const PHONE = [390, 570];
export const OTHER_SIZES = [
  [1440, 740],
  [680, 330],
];

export const folder = new URL("../../scenarios/", import.meta.url);
export const ids = readdirSync(folder).flatMap((protocol) =>
  readdirSync(new URL(`${protocol}/`, folder))
    .filter((name) => name.endsWith(".txt"))
    .map((name) => `${protocol}/${name.slice(0, -".txt".length)}`),
);

export const withRole = (scene, role) => scene.groups.filter((group) => group.role === role);

/** The text shapes of a scene, a group, or a list of groups. */
export const textShapes = (owner) =>
  [owner.groups ?? owner].flat().flatMap(({ shapes }) => shapes.filter(({ type }) => type === "text"));

export const textsOf = (owner) => textShapes(owner).map(({ text }) => text);

/** Descriptions of the pairs of named rectangles that overlap. */
const collisions = (items) =>
  items.flatMap((a, index) =>
    items.slice(0, index).flatMap((b) => (overlaps(a.rect, b.rect, -0.5) ? `${a.name} overlaps ${b.name}` : [])),
  );

/** The faults that no scene may have. */
export function sceneFaults(scene) {
  const bounds = inflate({ x: 0, y: 0, w: scene.width, h: scene.height }, 0.5);
  const groups = scene.groups.filter(({ clip }) => !clip);
  const labels = groups.flatMap(({ key, label }) => (label ? { name: key, rect: label } : []));
  // Letters fill about three quarters of the height of their shape.
  const texts = textShapes(groups).map((shape) => ({
    name: `“${shape.text}”`,
    rect: inflate(shape, 0, -0.14 * shape.h),
  }));
  const keys = scene.groups.map(({ key }) => key).filter(Boolean);
  return [
    ...collisions(labels),
    ...collisions(texts),
    ...[...labels, ...texts]
      .filter(({ rect }) => !contains(bounds, rect))
      .map(({ name }) => `${name} leaves the scene`),
    ...keys.filter((key, index) => keys.indexOf(key) < index).map((key) => `the key ${key} is used twice`),
    ...scene.groups
      .filter(
        (group) =>
          !Object.values(groupBounds(group)).every(Number.isFinite) || group.shapes.some(({ w, h }) => w < 0 || h < 0),
      )
      .map(({ key }) => `${key} has invalid coordinates`),
  ];
}

/** The buttons of nodes that lie on none of their node's cards. */
function floatingButtons(scene) {
  const isOnCard = ({ bounds, target }) =>
    withRole(scene, "card").some((card) => card.target.node === target.node && overlaps(groupBounds(card), bounds));
  return scene.controls
    .filter((control) => control.key.startsWith("endpoint") && control.target.type === "node" && !isOnCard(control))
    .map(({ key }) => `${key} is on no card`);
}

/** Callouts, violations and messages that a reader would miss. */
function lostContent({ scene, context: { callouts, frame, next } }) {
  const isOmitted = (key) => scene.omitted.some((label) => label.key === key);
  const isShown = (key) => scene.groups.some((group) => group.key === key) || isOmitted(key);
  const required = callouts.map(({ id }) => `callout ${id}`);
  if (next?.message != null) required.push(`message ${next.message}`);
  const found = required.filter((key) => !isShown(key)).map((key) => `${key} is missing`);
  const isViolation = frame.last.violated.length > 0 && frame.last.touched != null;
  if (isViolation && withRole(scene, "violation").length === 0 && !isOmitted("violation"))
    found.push("the violation is missing");
  for (const message of withRole(scene, "message")) {
    const body = groupBounds({ shapes: [message.shapes[0]] });
    const inFront = scene.groups.slice(scene.groups.indexOf(message) + 1);
    const cover = inFront.find(({ label }) => label && overlaps(label, body, -0.5));
    if (cover) found.push(`${cover.key} covers ${message.key}`);
  }
  // A picture of SQL shows the connections, and not their server.
  if (frame.figure.hasSessions) return found;
  const cards = withRole(scene, "card").map(({ target }) => target.node);
  return [...found, ...frame.nodes.flatMap(({ name }, node) => (cards.includes(node) ? [] : `${name} has no card`))];
}

/** The faults of a result of `draw`. A stage of unusual size may truncate texts. */
export function faults(drawn, { mayTruncate = false } = {}) {
  const { scene, context } = drawn;
  const boxes = [...context.tiles, ...context.clients].map((rect, index) => ({ name: `box ${index}`, rect }));
  const stage = inflate({ x: 0, y: 0, w: scene.width, h: scene.height }, 0.5);
  const texts = textShapes(scene);
  return [
    ...sceneFaults(scene),
    ...lostContent(drawn),
    ...floatingButtons(scene),
    ...collisions(boxes),
    ...boxes.filter(({ rect }) => !contains(stage, rect)).map(({ name }) => `${name} leaves the stage`),
    ...texts.filter(({ size }) => size < context.minFontSize).map(({ text, size }) => `“${text}” has ${size} px`),
    // In shared memory, “new|…” is a value that is half read.
    ...texts.filter(({ text }) => !mayTruncate && /[^|]…$/.test(text)).map(({ text }) => `“${text}” is truncated`),
  ];
}

/** A playground whose answers are translated, as on a Chinese page. */
export async function inChinese(playground) {
  await fetchWords("zh");
  const read = (path) => readFile(new URL(`../../${path}`, import.meta.url), "utf8");
  const translator = (await translatorOf(read, playground.descriptor().id)).forRun(playground);
  const own = { translator, language: "zh" };
  return new Proxy(playground, {
    get: (target, name) => own[name] ?? (target[name] && ((...values) => translator.call(name, values))),
  });
}

/** The style of an exported picture. */
export const styleOf = ({ language = "en" }, options) => ({
  width: 800,
  measurer: estimatedText,
  t: (key, values) => translate(language, key, values),
  words: (words) => pick(language, words),
  language,
  ...options,
});

/** Lays out the present step. `known` has fields of the moment, and `input` has further input of the layout. */
export function draw(playground, [width, height], { input, measurer = estimatedText, ...known } = {}) {
  const { frame = frameOf(playground), about = playground.about(), descriptor = playground.descriptor() } = known;
  const nowMs = (frame.cursor.nowMs + (playground.nextMs() ?? frame.cursor.nowMs)) / 2;
  const language = playground.language ?? "en";
  const t = (key, values) => translate(language, key, values);
  const style = { width, height, measurer, t, language };
  const layout = layoutMoment({ playground, frame, about, descriptor, nowMs, ...known }, style, input);
  return { ...layout, texts: textsOf(layout.scene) };
}

/** A scenario's picture at a step. */
export function at(id, index, size = LAPTOP, known = {}) {
  const playground = openPlayground(id);
  playground.seek(0, index);
  return draw(playground, size, known);
}
