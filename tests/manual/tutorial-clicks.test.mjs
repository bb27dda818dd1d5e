// The tutorials that happen in the page. Their numbered lists are followed in Chromium, by the labels that they name.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { opened, stateOf } from "../browser/host.mjs";
import { idle } from "../browser/idle.mjs";
import { browser, open, scrollToLine, server, useBrowser } from "../browser/lib.mjs";
import { readerFor, tutorial } from "./tutorial.mjs";

useBrowser();

const OPTIONS = { landing: true, permissions: ["clipboard-read", "clipboard-write"] };

/** A reader's tab. */
class Tab {
  /** The links that were copied, in order. @type {string[]} */
  copied = [];

  /** @param {string} address */
  async open(address) {
    await this.close();
    ({ page: this.page, calm: this.calm } = await open(browser, address, "", OPTIONS));
    // Some buttons are loaded at the first sign of a reader.
    await this.page.mouse.move(300, 300);
  }

  /** @param {string | RegExp} name */
  button(name) {
    return this.page.getByRole("button", { name });
  }

  /** @param {string} name */
  async press(name) {
    const named = (role) => this.page.getByRole(role, { name, exact: true });
    const withCaption = this.page.getByRole("button").and(this.page.getByText(name, { exact: true }));
    await named("button").or(named("switch")).or(named("menuitem")).or(withCaption).first().click();
    await idle(this.page);
    if (name.startsWith("Copy")) this.copied.push(await this.page.evaluate(() => navigator.clipboard.readText()));
  }

  /** @param {string} node @param {string} label */
  async clickInInbox(node, label) {
    await this.button(`Node ${node},`).hover();
    await this.button(`Inbox of ${node}:`).click();
    await this.page
      .getByRole("dialog", { name: `Inbox of ${node}` })
      .getByRole("button", { name: label })
      .click();
    await this.page.keyboard.press("Escape");
  }

  /** @param {string} source */
  async paste(source) {
    await this.page.evaluate((text) => navigator.clipboard.writeText(text), source);
    for (const key of ["ControlOrMeta+A", "ControlOrMeta+V"]) await this.page.locator(".cm-content").press(key);
  }

  /** @param {string} code */
  async fillGap(code) {
    await scrollToLine(this.page, "#: end");
    await this.page.locator(".cm-task-gap").click();
    for (const key of ["End", "Shift+Home"]) await this.page.keyboard.press(key);
    await this.page.keyboard.insertText(code);
  }

  async close() {
    this.calm?.();
    await this.page?.close();
  }
}

/**
 * Follows the numbered lists of a text, and gives the links that were copied.
 * @param {string} markdown @param {import("./tutorial.mjs").Reader} [reader] has the files that are pasted
 */
async function followClicks(markdown, reader) {
  const tab = new Tab();
  /** @type {[RegExp, (...groups: string[]) => Promise<unknown>][]} */
  const phrases = [
    [/Open \[.+?\]\(\.\.\/\.\.\/(.+?)\)/, (path) => tab.open(server.address + path)],
    [/Open the copied link/, () => tab.open(tab.copied.at(-1))],
    [/In the inbox of (n\d), click \*\*(.+?)\*\*/, (node, label) => tab.clickInInbox(node, label)],
    [/Below it, press \*\*(.+?)\*\*/, (label) => tab.page.locator("li:focus-within").getByText(label).click()],
    [/\*\*(n\d)\*\*/, (node) => tab.button(`Node ${node},`).click()],
    [/\*\*(.+?)\*\*/, (label) => tab.press(label)],
    [/paste `(.+?)`/, (name) => tab.paste(reader.read(name))],
    [/marked line with `(.+?)`/, (code) => tab.fillGap(code)],
    [/“(.+?)”/, (text) => tab.page.getByText(text).filter({ visible: true }).first().waitFor()],
    [/(n\d) leads term (\d)/, (node, term) => tab.button(`Node ${node}, leader, term ${term},`).waitFor()],
  ];
  const anyPhrase = new RegExp(phrases.map(([pattern]) => pattern.source).join("|"), "g");
  const items = markdown.match(/^\d+\. .*(\n {3}.*)*/gm) ?? assert.fail("the tutorial has no numbered steps");
  for (const item of items) {
    for (const phrase of item.replace(/\s+/g, " ").match(anyPhrase) ?? assert.fail(`nothing to test in: ${item}`)) {
      const [pattern, act] = phrases.find(([candidate]) => phrase.search(candidate) === 0);
      await act(...phrase.match(pattern).slice(1)).catch(async (error) => {
        assert.fail(`${item}\n${error.message}\nThe page shows:\n${await tab.page?.locator("body").ariaSnapshot()}`);
      });
    }
  }
  await tab.close();
  return tab.copied;
}

test("break Raft", async () => {
  await followClicks(tutorial("break-raft"));
});

test("put a live figure into your course notes, and grade a class", async (context) => {
  const markdown = tutorial("course-notes").replaceAll("http://127.0.0.1:8080/", server.address);
  const [preparation, grading] = markdown.split("## Grade the class");
  const reader = readerFor(context);
  reader.follow(preparation);

  const notes = await browser.newPage();
  await notes.goto(pathToFileURL(join(reader.folder, "notes.html")).href);
  await opened(notes);
  assert.equal((await stateOf(notes)).index, 4);
  await notes.close();

  const [handout, first, second] = await followClicks(markdown, reader);
  const { output } = reader.run(`consensus-playground show '${handout}'`);
  assert.match(output, /def may_vote/);
  assert.doesNotMatch(output, /return not my\.voted/);
  reader.follow(grading.replaceAll("FIRST-LINK", first).replaceAll("SECOND-LINK", second));
});
