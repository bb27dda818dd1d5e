// The code blocks of the manual, for the tests that run them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/**
 * A page's blocks of one language. `printed` is a block of text that follows directly.
 * @param {string} path
 * @param {string} language
 * @returns {{code: string, printed?: string}[]}
 */
export function blocksOf(path, language) {
  const pattern = new RegExp(`^\`\`\`(?:${language})\\n([^]*?)^\`\`\`\\n(?:\\n\`\`\`text\\n([^]*?)^\`\`\`)?`, "gm");
  return [...readFileSync(path, "utf8").matchAll(pattern)].map(([, code, printed]) => ({ code, printed }));
}

/** The one block that has some words. @param {string} path @param {string} language @param {string} words */
export function blockWith(path, language, words) {
  const found = blocksOf(path, language).filter(({ code }) => code.includes(words));
  assert.equal(found.length, 1, `blocks of ${path} with “${words}”`);
  return found[0];
}

/**
 * What a page's script first passes to `console.log`. Rejects if the script throws before.
 * @param {import("playwright-core").Browser} browser
 * @param {string} address
 */
export async function firstLogOf(browser, address) {
  const page = await browser.newPage();
  const logged = new Promise((resolve, reject) => {
    page.on("console", (message) => message.type() === "log" && resolve(message.text()));
    page.on("pageerror", reject);
  });
  const [text] = await Promise.all([logged, page.goto(address)]).finally(() => page.close());
  return text;
}
