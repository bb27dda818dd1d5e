// Exports data from the page, to the clipboard or as a file.

import { h } from "./dom.js";

const KEPT_MS = 10_000;

/**
 * Copies text; where the clipboard is closed to the page, by way of a selection.
 * @param {string} text
 * @param {HTMLInputElement | null} field where the text stands
 * @returns {Promise<boolean>}
 */
export async function copyText(text, field) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    if (!field) return false;
    field.focus();
    field.select();
    return document.execCommand("copy");
  }
}

/** True if pictures can be put on the clipboard here. */
export const canCopyPictures = () =>
  typeof ClipboardItem === "function" && typeof navigator.clipboard?.write === "function";

/** @param {Promise<Blob>} png which may still be made: asked for in time, it is allowed */
export async function copyPng(png) {
  await navigator.clipboard.write([new ClipboardItem({ "image/png": png })]);
}

/**
 * Has the browser save content as a downloaded file.
 * @param {string} name
 * @param {Blob} content
 */
export function saveFile(name, content) {
  const address = URL.createObjectURL(content);
  h("a", { href: address, download: name }).click();
  window.setTimeout(() => URL.revokeObjectURL(address), KEPT_MS);
}

/**
 * Renders what a function draws as a PNG, by default at twice the nominal size.
 * @param {number} width
 * @param {number} height
 * @param {(context: CanvasRenderingContext2D) => void} draw
 * @returns {Promise<Blob>}
 */
export function makePng(width, height, draw, scale = 2) {
  const canvas = h("canvas", { width: Math.round(width * scale), height: Math.round(height * scale) });
  const context = canvas.getContext("2d");
  if (!context) return Promise.reject(new Error("no canvas"));
  context.scale(scale, scale);
  draw(context);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("no picture"))), "image/png");
  });
}

/**
 * A name for a file, of the letters that every system takes.
 * @param {string} title
 * @param {string} otherwise
 */
export function fileName(title, otherwise) {
  return (
    title
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, "-")
      .replace(/^-+|-+$/g, "")
      .slice(0, 80) || otherwise
  );
}
