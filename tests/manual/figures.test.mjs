// The guide to figures shows each arrangement live, with the source code that draws it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { draw, faults, withRole } from "../wasm/drawn.mjs";

const sections = readFileSync(new URL("../../docs/figures.md", import.meta.url), "utf8").split("\n## ");
/** The stage of a figure in the manual's column. */
const SIZE = [750, 420];
/** For each section, a role that its figure must have. */
const ROLES = {
  "Circle of nodes": "group",
  Rows: "mark",
  Tiers: "tier",
  Line: "link",
  "Hash ring": "band",
  "Ring of nodes": "journey",
  Matrix: "belief",
  Lanes: "span",
  Phases: "phase",
  Transactions: "version",
};

function openFigure(section) {
  const [, id, step] = /scenario="(.+?)" at="(\d+)"/.exec(section) ?? [];
  const playground = id ? openPlayground(id) : openText(/```consensus\n([^]*?)```/.exec(section)[1]);
  playground.seek(0, Number(step ?? playground.about().openAt));
  return playground;
}

test("the guide to figures quotes the source code of each live figure @short", () => {
  for (const [title, role] of Object.entries(ROLES)) {
    const section = sections.find((text) => text.startsWith(`${title}\n`));
    const playground = openFigure(section);
    const source = playground.program().split("\n");
    for (const line of section.match(/^show\(.*/gm)) assert.ok(source.includes(line), `${title}: ${line}`);
    const drawn = draw(playground, SIZE);
    assert.ok(withRole(drawn.scene, role).length > 0, `${title} has no ${role}`);
    assert.deepEqual(faults(drawn), [], title);
    playground.free();
  }
});
