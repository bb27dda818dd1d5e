// The entry script of compare.html, the Compare page.

import { menuButton } from "../../features/bands/bar.js";
import { ComparisonPage } from "../../features/bands/compare/comparison.js";
import { openQuestions } from "../../features/bands/compare/menus.js";
import { requestModule } from "../../features/modules/modules.js";
import { icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { boot } from "./boot.js";

const page = new ComparisonPage(requestModule);
void boot(page, () => ({
  title: html`<h1>${page.t("compare.title")}</h1>${!page.isEmpty && question()}`,
  topic: "compare",
}));

function question() {
  const { script, questions } = page.figure;
  const words = page.t(questions.includes(script) ? `compare.question.${script}` : "compare.own");
  return menuButton([words, icon("down", 14)], (anchor) => openQuestions(page, anchor), {
    look: "edge with-icon asked",
  });
}
