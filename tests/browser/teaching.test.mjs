// Teaching: a task goes from a teacher to a student and back; hints, questions and the chart of a thousand runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { act, openText } from "./internals.mjs";
import { slowSlices } from "./lag.mjs";
import { browser, open, scrollToLine, server, showPanel, stepForward, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };
const press = (page, name) => page.getByRole("button", { name, exact: true }).first().click();
const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
const program = (page) => page.evaluate(() => probe.core.program());

test("a teacher hides a line, a student fails and then passes, and the student's link shows it", async () => {
  const teacher = await open(browser, server.address, "?lang=en&scenario=written/election", LAPTOP);
  await teacher.page.mouse.move(300, 300);
  await press(teacher.page, "Edit protocol");
  await (await scrollToLine(teacher.page, "my.votes.add(sender)")).click({ clickCount: 3 });
  await press(teacher.page, "Make a task");
  await shows(teacher.page, ".task-verdict", "Your solution passes.");
  await teacher.page.keyboard.insertText("\n#: reach leader n1");
  await shows(teacher.page, ".task li", "leader n1");
  const link = await teacher.page.getByRole("textbox", { name: "Link for students" }).inputValue();
  const [checksum] = /Task \w{12}/.exec(await teacher.page.locator(".task").innerText());

  const { page, calm } = await open(browser, link, "", LAPTOP);
  await shows(page, ".task li.failed", "Some run must reach “leader n1”. None does.");
  assert.equal(await page.getByRole("button", { name: "Make a task" }).count(), 0);
  assert.doesNotMatch(await program(page), /votes\.add/);
  await (await scrollToLine(page, "#: end")).click();
  await page.keyboard.type("x");
  await shows(page, ".toast", "only the marked lines");
  const answer = async (text) => {
    await page.locator(".cm-task-gap").click();
    for (const key of ["End", "Shift+Home"]) await page.keyboard.press(key);
    await page.keyboard.insertText(text);
  };
  await answer("my.votes.add(sender // 0)");
  await shows(page, ".task li.failed", /keep the invariants\. n\d failed/);
  await press(page, "Show the run");
  await page.waitForFunction(() => probe.frame.cursor.length === 3);
  await stepForward(page);
  await shows(page, "#sentence", /n\d’s .*timer.*This makes step 2 possible\./);
  await answer("my.votes |= {sender}");
  await shows(page, ".task-verdict", "Passed.");
  await press(page, "Link");
  await teacher.page.goto(await page.getByRole("textbox", { name: "Link to this run", exact: true }).inputValue());
  await shows(teacher.page, ".task-verdict", "Passed.");
  await shows(teacher.page, ".task", checksum);
  calm();
  teacher.calm();
  await Promise.all([page.close(), teacher.page.close()]);
});

test("the hint names the next step from where the learner is, and a task of the course is done when it passes", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&lesson=one-term", LAPTOP);
  await press(page, "Hint");
  await press(page, "Tell me the next step");
  await shows(page, ".lesson-step", /The timer “election” of n\d fires\. Steps to the goal: 8\./);
  await act(page, { type: "fire", node: 2, timer: 0 });
  await shows(page, ".lesson-step", "Steps to the goal: 7.");
  await press(page, "Course");
  await page.locator("[data-item=write-a-counter]").click();
  await page.locator(".cm-task-gap").click();
  await page.keyboard.press("Enter");
  await page.keyboard.insertText("my.others[sender] = max(my.others.get(sender, 0), count)");
  await shows(page, ".task-verdict", "Passed.");
  await press(page, "Course");
  await shows(page, "[data-item=write-a-counter]", "done");
  calm();
  await page.close();
});

test("a question in free play is answered by the run, and a crash brings the next one", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/leader-election&at=0", LAPTOP);
  await press(page, /^More/);
  await page.getByRole("menuitem", { name: "Ask me what happens next" }).click();
  const quiz = page.locator(".quiz");
  await press(quiz, "n4");
  await shows(page, ".quiz", "Right: n4. Your score: 1 of 1.");
  await act(page, { type: "crash", node: 3 });
  // The choice also counts where the way to the answer takes several time slices.
  await page.evaluate(slowSlices, 5);
  await press(quiz, "n4");
  await shows(page, ".quiz", "1 of 2.");
  const leader = await page.evaluate(() => probe.frame.nodes.find(({ view }) => view.role === "leader").name);
  await shows(page, ".quiz", `No, it is ${leader}. Your score: 1 of 2.`);
  await press(quiz, "Stop asking");
  await page.locator("#sentence > .sentence-words").waitFor();
  calm();
  await page.close();
});

test("two measurements of a thousand runs are named by the setting in which they differ", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&protocol=quorum", LAPTOP);
  const text = "protocol quorum\nnodes 3\nnetwork delay 0..100\nset read-quorum 1\nset write-quorum 1\n";
  await openText(page, text);
  const panel = await showPanel(page, "settings");
  await panel.getByText("Latency and staleness").click();
  await press(panel, "Measure these settings");
  await shows(page, ".survey-series", "of 1000 reads");
  await openText(page, text.replace("quorum 1", "quorum 3"));
  // The former measurement must not pass for one of the new settings.
  await shows(page, ".survey-series", /^read quorum 1Stale/);
  await press(panel, "Measure these settings");
  await shows(page, ".survey-series", /^read quorum 3Stale right after the write: 0 of 1000/);
  await shows(page, ".survey-series", /^read quorum 1Stale right after the write: \d\d+ of 1000/);
  calm();
  await page.close();
});

test("measurements with sites are named by the round trip in which they differ", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&protocol=quorum", LAPTOP);
  const text = "protocol quorum\nset read-quorum 1\nset write-quorum 1\nsite a n1 n2 A\nsite b n3 B C\nrtt a b";
  const panel = await showPanel(page, "settings");
  await panel.getByText("Latency and staleness").click();
  for (const [ms, label] of [
    [150, /Stale right after the write: 1000 of 1000/],
    [400, /^rtt a b 400Stale/],
  ]) {
    await openText(page, `${text} ${ms}`);
    await press(panel, "Measure these settings");
    await shows(page, ".survey-series", label);
  }
  await shows(page, ".survey figure", "200 ms");
  calm();
  await page.close();
});

test("verdicts on a text that draws from a large range say that they do not cover every outcome", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&lesson=write-a-counter", LAPTOP);
  await shows(page, ".task-verdict", "Not passed");
  assert.doesNotMatch(await page.locator(".task").innerText(), /random/);
  await page.locator(".cm-task-gap").click();
  await page.keyboard.press("Enter");
  await page.keyboard.insertText("my.others[sender] = max(my.others.get(sender, random(-5000, 0)), count)");
  await shows(page, ".task-verdict", "Passed.");
  await shows(page, ".task", "too large to check every outcome.");
  const text =
    "protocol written\nnodes 1\nprogram\nmemory(x = 0)\ndef on_start():\n    my.x = random(1, 6000)\n" +
    "def always_a_side(nodes):\n    return nodes[0].x <= 6000\n";
  await openText(page, text);
  await press(page, "Break it");
  await shows(page, ".explore-progress", /No verdict: not everything was checked/);
  calm();
  await page.close();
});
