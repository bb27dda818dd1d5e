// Comparisons and the figure of consistency as pictures, slides and animations.
import assert from "node:assert/strict";
import { test } from "node:test";
import "./app.mjs";
import { IS_ALL } from "./tier.mjs";

// These pages import their menus, which stay closed.
Object.assign(globalThis, { window: globalThis, document: { addEventListener() {}, createTreeWalker() {} } });
const { CSS_COLOURS } = await import("../../www/drawing/backends/svg.js");
const { estimatedText: measurer } = await import("../../www/drawing/font-metrics.js");
const { ComparisonPage } = await import("../../www/features/bands/compare/comparison.js");
const { GuaranteesPage } = await import("../../www/features/bands/guarantees.js");
const { bandsAnimation, bandsPicture, bandsSlides } = await import("../../www/features/bands/picture.js");
const { sceneFaults, textsOf } = await import("./drawn.mjs");

const FIGURES = [
  [GuaranteesPage, "", /Strong.*Weak.*Eventual/],
  [ComparisonPage, "quorums", /Raft.*Dynamo/],
  ...(IS_ALL ? [[ComparisonPage, "commit", /Two-phase commit.*Paxos Commit/]] : []),
];

for (const [Page, script, names] of FIGURES) {
  test(`the pictures of ${script || "consistency"} have the page's headline and headings`, async () => {
    const page = new Page();
    await page.open(script);
    const [slide] = bandsSlides(page, { measurer });
    assert.equal(slide.scene.width * 9, slide.scene.height * 16);
    const pictures = [320, 640, 900, 1280].map((width) => bandsPicture(page, { width, measurer }));
    for (const { scene, description } of [slide, ...pictures]) {
      assert.deepEqual(sceneFaults(scene), [], `${scene.width} wide`);
      assert.ok(description.length > 40 && textsOf(scene).join(" ").includes(description), description);
      assert.match(textsOf(scene.groups.filter(({ key }) => key.startsWith("heading "))).join(" "), names);
    }
    const { svg } = bandsAnimation(page, { width: 800, measurer }, CSS_COLOURS);
    assert.equal(svg.match(/<animateTransform/g).length, page.figure.panels.length);
  });
}
