// Takes the place of www/lib/files.js in pkg/render/, and reads from the disk.

import { readFile } from "node:fs/promises";

const ROOT = new URL("../../", import.meta.url);

/** @param {string} path below the root */
export const compiled = async (path) => new WebAssembly.Module(await readFile(new URL(path, ROOT)));

/** Null where there is no such file. @param {string} path below the root */
export const textOf = (path) =>
  readFile(new URL(path, ROOT), "utf8").catch((error) => (error.code === "ENOENT" ? null : Promise.reject(error)));
