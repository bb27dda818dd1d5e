// Moves, goals and stopwatches, on the main page and in embedded runs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ELEMENT, opened, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { act, openScenario, openText, seek, seekEnd, state } from "./internals.mjs";
import {
  browser,
  dragOnto,
  fromRunMenu,
  open,
  openGallery,
  openNewRun,
  plays,
  server,
  showPanel,
  stepForward,
  STILL,
} from "./lib.mjs";

useHost();

const LAPTOP = { viewport: { width: 1280, height: 720 }, ...STILL };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, ...STILL };
const MOVES = `protocol raft
nodes 3
move pair
  title Restart n1
  restart n1
move pair
  title Crash the first two nodes
  crash n1
  crash n2
move last
  title Crash n3
  crash n3
setback nobody
  say Nobody is left.
  if n1 crashed
  if n3 crashed
`;
const GOALS = `${MOVES}challenge elect
  title elect a leader without n3
  hint Two of three are a majority.
  goal n3 crashed
  goal leaders 1
  solution
    move last
    run 1000
challenge down
  title stop n1
  hint The first button does.
  goal n1 crashed
  solution
    move pair
`;

const button = (page, name) => page.getByRole("button", { name });
const progress = (page) => page.evaluate(() => JSON.parse(localStorage["consensus-playground.course"] ?? "[]"));
const statuses = (page) => page.evaluate(() => probe.frame.nodes.map(({ status }) => status).join());

async function start(text, options = LAPTOP) {
  const tab = await open(browser, server.address, "?lang=en", options);
  await openText(tab.page, text);
  await tab.page.locator(".play-row").waitFor();
  await idle(tab.page);
  return tab;
}

/** The state of a goal, as the list of goals shows it. */
async function goalState(page, title) {
  await page.locator(".goals-line").click();
  const shown = await page.locator(".pop-goals .goal-title", { hasText: title }).getAttribute("data-state");
  await page.keyboard.press("Escape");
  return shown;
}

async function openHint(page, title) {
  await page.locator(".goals-line").click();
  await page.locator(".goal:visible", { hasText: title }).click();
}

test("moves follow the state in place, a setback shows without goals, and Undo takes back a whole move", async () => {
  const { page, calm } = await start(MOVES);
  const boxes = async () => Promise.all((await page.locator(".play-move").all()).map((move) => move.boundingBox()));
  const before = await boxes();
  await button(page, "Crash n3").press("Enter");
  await page.locator('.play-move[aria-disabled="true"]:focus').waitFor();
  await button(page, "Crash the first two").press("Enter");
  await page.locator(":focus", { hasText: "Restart n1" }).waitFor();
  await page.getByRole("status").getByText("Nobody is left.").waitFor();
  assert.deepEqual(await boxes(), before);
  assert.equal(await page.locator(".goals").isVisible(), false);
  assert.equal((await state(page)).playing, false, "the user prefers reduced motion");
  await button(page, "Undo").click();
  await button(page, "Crash the first two").waitFor();
  assert.equal(await statuses(page), "up,up,down");
  assert.equal(await page.getByText("Nobody is left.").count(), 0);
  await openScenario(page, "raft/figure-8");
  await page.locator(".play-row").waitFor({ state: "hidden" });
  calm();
  await page.close();
});

test("a setback moves no node and covers none, also without moves", async () => {
  const long = MOVES.replace("is left.", "is left to vote, so no leader can be elected until two of the nodes return.");
  for (const [text, options] of [
    [long, LAPTOP],
    [long, PHONE],
    [long.replace(/^move[^]*(?=^setback)/m, ""), LAPTOP],
  ]) {
    const { page, calm } = await start(text, options);
    const figure = () => page.locator(".stage-area").boundingBox();
    const before = await figure();
    for (const node of [0, 2]) await act(page, { type: "crash", node });
    const line = await page.getByText("Nobody is left").boundingBox();
    assert.deepEqual(await figure(), before);
    assert.ok(line.y >= before.y + before.height);
    calm();
    await page.close();
  }
});

test("a run plays on after a move, also after Undo, unless the user has paused it", async () => {
  const { page } = await start(MOVES);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await button(page, "Crash n3").click();
  await plays(page);
  await button(page, "Undo").click();
  await button(page, "Undo").waitFor({ state: "hidden" });
  await button(page, "Crash the first two").click();
  await button(page, /^Pause$/).click();
  await button(page, "Restart n1").click();
  assert.deepEqual([await statuses(page), (await state(page)).playing], ["up,down,up", false]);
  await page.close();
});

test("only the user earns a tick, which is announced, kept, and no part of the course's count", async () => {
  const { page, calm } = await start(`${GOALS}crash n1\n`);
  await stepForward(page);
  await button(page, "Crash n3").click();
  await idle(page);
  assert.deepEqual([await goalState(page, "stop n1"), await progress(page)], ["shown", []]);
  assert.match(await page.locator(".goals-line").innerText(), /1 of 2/);

  await openText(page, GOALS);
  await button(page, "Crash the first two").click();
  await page.getByRole("status").getByText("Goal reached: stop n1 (1 of 2).").waitFor();
  await page.goto(`${server.address}?lang=en`);
  await button(page, /^Course$/).click();
  await page
    .locator(".pop-course")
    .getByText(/\b0 of \d+/)
    .waitFor();
  await page.keyboard.press("Escape");
  await openText(page, GOALS);
  await idle(page);
  assert.equal(await goalState(page, "stop n1"), "earlier");
  await openText(page, GOALS.replace("stop n1", "stop n1 again"));
  await idle(page);
  assert.equal(await goalState(page, "stop n1"), "open");
  calm();
  await page.close();
});

for (const [screen, options] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`Show me stops at the goal, earns no tick, and keeps the user's run with its Undo, ${screen}`, async () => {
    const { page, calm } = await start(GOALS, options);
    await button(page, "Crash n3").click();
    await button(page, /^Speed/).click();
    await page.getByRole("menuitemradio", { name: "8×" }).click();
    const own = await state(page);
    await openHint(page, "elect a leader");
    await page.getByText("Two of three are a majority.").waitFor();
    await button(page, "Show me").click();
    await page.getByText("That is how to elect a leader without n3.").waitFor();
    const { index, playing } = await state(page);
    assert.deepEqual([index, playing], [await page.evaluate(() => probe.core.play().goals[0].reachedAt), false]);
    await openHint(page, "stop n1");
    await button(page, "Show me").click();
    await page.getByText("That is how to stop n1.").waitFor();
    await button(page, "Back to my run").click();
    assert.deepEqual([await state(page), await progress(page)], [own, []]);
    await button(page, "Undo").click();
    await idle(page);
    assert.equal(await statuses(page), "up,up,up");
    calm();
    await page.close();
  });

  test(`every subject has moves and goals that cover nothing of its figure, ${screen}`, async () => {
    const { page, calm } = await start(GOALS, options);
    const ids = JSON.parse(readFileSync("pkg/scenarios.json", "utf8")).flatMap(({ id }) =>
      /[/-]play$/.test(id) ? id : [],
    );
    for (const [position, id] of ids.entries()) {
      if (position === ids.length - 5 && screen === "laptop") await showPanel(page, "rules");
      await openScenario(page, id);
      for (const steps of [0, 9]) {
        await page.evaluate((count) => Array.from({ length: count }, probe.step), steps);
        await idle(page);
        assert.ok((await page.locator(".play-move").count()) > 0, id);
        assert.equal(await page.locator(".design-actions").isVisible(), false, id);
        const [goals, figure, bar] = await Promise.all(
          [".goals", ".stage-canvas", "#bar"].map((part) => page.locator(part).boundingBox()),
        );
        assert.ok(figure.y + figure.height <= goals.y && goals.y + goals.height <= bar.y, id);
        assert.ok(goals.x + goals.width <= options.viewport.width, id);
      }
    }
    calm();
    await page.close();
  });
}

test("the figure keeps its room after a cut, a move and later steps", async () => {
  const { page } = await open(browser, server.address, "?scenario=paxos/play", LAPTOP);
  const room = () => idle(page).then(() => page.locator(".stage-canvas").boundingBox());
  for (const id of ["paxos/play", "written/lock-server-play", "written/or-set-play", "written/bully-play"]) {
    await openScenario(page, id);
    const first = await room();
    await page.locator(".play-move").first().click();
    await act(page, { type: "cut", from: [0], to: [1] });
    for (let round = 0; round < 3; round++) {
      assert.deepEqual(await room(), first, id);
      await page.evaluate(() => Array.from({ length: 6 }, probe.step));
    }
  }
  await page.close();
});

test("a node whose first role is unused has its button, inbox and cuts at the card that is drawn", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=paxos/play", LAPTOP);
  const node = (index) => page.locator(`[data-endpoint="${index}"]`);
  await idle(page);
  await dragOnto(node(1), node(2));
  await page.getByText("n2 can no longer reach n3.").first().waitFor();
  await idle(page);
  const [proposer, second, third] = await Promise.all([0, 1, 2].map((index) => node(index).boundingBox()));
  const inbox = await page.locator('.inbox-chip[data-receiver="2"]').boundingBox();
  for (const box of [second, third, inbox]) assert.ok(box.y > proposer.y + proposer.height);
  calm();
  await page.close();
});

test("on a phone a violation leaves the figure its height, and the goals their line", async () => {
  const { page } = await open(browser, server.address, "?scenario=two_phase_commit/play", PHONE);
  const boxOf = (selector) => idle(page).then(() => page.locator(selector).boundingBox());
  const failing = readFileSync("scenarios/raft/figure-8-without-the-rule.txt", "utf8");
  const heights = [];
  for (const text of [failing, failing + GOALS.slice(GOALS.indexOf("move"))]) {
    await openText(page, text);
    await seek(page, 79);
    await page.locator("#card").waitFor();
    heights.push((await boxOf(".stage-canvas")).height);
  }
  assert.ok(Math.min(...heights) >= 400, String(heights));
  assert.ok(await page.locator(".goals-line").isVisible());
  await page.close();
});

test("More brings back the actions that the moves replace", async () => {
  const { page } = await start("protocol written logical-clocks\nnodes 3\nmove down\n  title Crash n1\n  crash n1\n");
  assert.equal(await page.locator(".design-actions").isVisible(), false);
  await page.getByRole("button", { name: "More", expanded: false }).click();
  await page.locator(".design-actions button").first().click();
  assert.equal((await state(page)).index, 1);
  await page.close();
});

test("an error in a block is shown with its line, and the run still works", async () => {
  const { page, calm } = await start(MOVES.replace("  crash n3", "  smash n3"));
  await page
    .getByRole("alert")
    .getByText(/line 12: .*smash/)
    .waitFor();
  await stepForward(page);
  assert.equal((await state(page)).index, 1);
  calm();
  await page.close();
});

test("a stopwatch and a race's bar fire their timer, by click and by key", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/who-leads&at=0", LAPTOP);
  for (const place of [0, 1]) {
    await page.getByTitle("Fire n2’s election timer now").nth(place).click();
    assert.match((await state(page)).last, /n2 election/);
    await seek(page, 0);
  }
  assert.equal(await page.locator("#side").isVisible(), false);
  await page.keyboard.press("Tab");
  await button(page, /^Node n3/).focus();
  await idle(page);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.match((await state(page)).last, /n3 election/);
  calm();
  await page.close();
});

test("the gallery offers free play first, and the run's menu leads to the start and to the narrated runs", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", LAPTOP);
  await openGallery(page);
  await page.locator('[data-tile="two_phase_commit"]').click();
  await page.keyboard.press("Enter");
  await button(page, "Crash the coordinator").click();
  await fromRunMenu(page, "Start again");
  await button(page, "Crash the coordinator").waitFor();
  await fromRunMenu(page, "Go to the start");
  assert.equal((await state(page)).index, 0);
  await fromRunMenu(page, "Narrated runs");
  await page.locator('[data-kind="run"] .scenario-entry').first().click();
  await page.waitForFunction(() => /^two_phase_commit\/(?!play)/.test(probe.scenarioId));
  calm();
  await page.close();
});

test("New run starts from the play scenario at seven nodes, where the default request commits", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/figure-8", LAPTOP);
  await fromRunMenu(page, "Request…");
  await page.locator("#client-value").fill("tea");
  await page.keyboard.press("Enter");
  await openNewRun(page);
  await page.getByRole("radio", { name: "Two-phase commit" }).check();
  await page.getByText("All settings of Two-phase commit").waitFor();
  assert.equal(await page.locator("#new-nodes").inputValue(), "3");
  await page.locator("#new-nodes").fill("7");
  await button(page, /^Start$/).click();
  await button(page, "Crash the coordinator").waitFor();
  assert.deepEqual(await page.evaluate(() => [probe.about.nodes, probe.about.pace]), [7, "by-time"]);
  const finish = () => page.evaluate(() => Array.from({ length: 40 }, probe.step));
  await finish();
  for (const request of ["transfer a b 10", "put a 100"]) {
    await fromRunMenu(page, "Request…");
    if (request.startsWith("put")) await page.locator("#client-operation").selectOption("put");
    await button(page, /^Send$/).click();
    await finish();
    await button(page, `“${request}” returned ok`).waitFor();
  }
  calm();
  await page.close();
});

test("an embedded run has moves and goals under a strict policy, unless it is only watched", async () => {
  const policy = `default-src 'none'; script-src ${server.address} 'wasm-unsafe-eval'; connect-src ${server.address}; trusted-types 'none'`;
  const body = `<${ELEMENT} scenario="${GOALS}" speed="8" controls="watch"></${ELEMENT}>`;
  const { page, fetched, calm } = await visit("play", body, { headers: { "content-security-policy": policy } });
  await opened(page);
  await idle(page);
  assert.ok(!fetched.some((path) => path.includes("part_play")));
  await page.locator(ELEMENT).evaluate((element) => element.removeAttribute("controls"));
  await button(page, "Crash n3").click();
  await page.getByRole("status").getByText("Goal reached: elect a leader").waitFor();
  await button(page, /^Pause$/).click();
  const own = await stateOf(page);
  await openHint(page, "stop n1");
  await button(page, "Show me").click();
  await page.getByText("That is how to stop n1.").waitFor();
  await button(page, "Back to my run").click();
  const { index, taken } = await stateOf(page);
  assert.deepEqual([index, taken, (await progress(page)).length], [own.index, true, 1]);
  await button(page, "Back to the shown run").click();
  await page.locator(".goals-line").getByText("1 of 2").waitFor();
  calm();
  await page.close();
});

test("Show me invites no move while it hides the moves", async () => {
  const { page, calm } = await start(GOALS, LAPTOP);
  const invitation = page.getByText("Choose a move.").first();
  await invitation.waitFor();
  await openHint(page, "stop n1");
  await button(page, "Show me").click();
  await page.getByText("That is how to stop n1.").waitFor();
  await seek(page, 0);
  await idle(page);
  assert.equal(await invitation.isVisible(), false);
  await button(page, "Back to my run").click();
  await invitation.waitFor();
  calm();
});

test("New run recognises a subject by its source code after a reload", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=written/kafka-play", LAPTOP);
  await button(page, "Crash the leader").click();
  await page.waitForURL(/#v1\./);
  await page.reload();
  await page.locator(".play-move").first().waitFor();
  await openNewRun(page);
  assert.ok(await page.getByRole("radio", { name: /^Kafka/ }).isChecked());
  calm();
});

test("a reload during Show me returns to the user's run, and so does the button after Why", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/play", LAPTOP);
  await button(page, "Crash the leader").click();
  const own = await statuses(page);
  for (const reloads of [true, false]) {
    await idle(page);
    await openHint(page, "lacks a committed entry");
    await button(page, "Show me").click();
    await button(page, "Back to my run").waitFor();
    await seekEnd(page);
    await idle(page, { timersUpToMs: 1500 });
    if (reloads) await page.reload();
    else {
      await button(page.locator("#card"), "Why did it break?").click();
      await page.getByRole("button", { name: /^Reduced/, pressed: true }).waitFor();
      await button(page.locator("#why"), /^Close$/).click();
      await button(page, "Back to my run").click();
    }
    await page.locator(".play-move").first().waitFor();
    assert.equal(await statuses(page), own);
  }
  calm();
  await page.close();
});

test("in an embed, a goal's hint switches off the rule that the goal needs", async () => {
  const goal =
    "challenge bare\n  title skip the pre-vote\n  goal missed pre-vote\n  solution\n    rule pre-vote off\n    run 500";
  const { page, calm } = await visit("rule", `<${ELEMENT} scenario="${MOVES}${goal}" speed="8"></${ELEMENT}>`);
  await opened(page);
  await idle(page);
  await page.locator(".goals-line").click();
  await button(page, "Switch off “pre vote”").click();
  await button(page, "Crash n3").click();
  await page.getByRole("status").getByText("Goal reached: skip").waitFor();
  calm();
  await page.close();
});

for (const [screen, options] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`Undo and a violation's card cut no title, ${screen}`, async () => {
    const { page, calm } = await open(browser, server.address, "?lang=en&scenario=written/bully-play", options);
    const isCut = (selector) =>
      page.locator(selector).evaluate((it) => it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight + 2);
    await page.locator('.play-move[aria-disabled="false"]').first().click();
    await button(page, "Undo").waitFor();
    assert.equal(await isCut(".crumb-title"), false);
    await openHint(page, "two leaders");
    await button(page, "Show me").click();
    await button(page, "Back to my run").waitFor();
    await seekEnd(page);
    await page.locator("#card").waitFor();
    await idle(page);
    assert.equal(await isCut(".goals-line .goal-title > :last-child"), false);
    calm();
    await page.close();
  });
}
