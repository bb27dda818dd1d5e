// A lesson's question: the user predicts what will happen, and the run gives the answer.

import { onSubmit } from "../../ui/components.js";
import { html, live } from "../../ui/html.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./guide.js").Guide} guide
 * @param {() => void} show renders the strip
 * @param {() => void} onAnswer
 */
export function createQuestion(app, guide, show, onAnswer) {
  /** @type {unknown} */
  let shown;
  /** @type {number | null} */
  let chosen = null;

  /** @param {number} index */
  function choose(index) {
    chosen = index;
    show();
  }

  function submit() {
    if (chosen === null) return;
    guide.predict(chosen);
    onAnswer();
  }

  return () => {
    const question = guide.questionStep === null ? null : guide.steps[guide.questionStep].question;
    if (question !== shown) [shown, chosen] = [question, null];
    const choices = question?.choices.map(
      ({ say }, index) => html`
        <label class="lesson-choice">
          <input type="radio" name="prediction" value=${index} .checked=${live(index === chosen)} @change=${() => choose(index)}>
          <span>${app.words(say)}</span>
        </label>`,
    );
    return html`
      <form class="lesson-question" ?hidden=${!question} @submit=${onSubmit(submit)}>
        <fieldset><legend>${app.words(question?.ask)}</legend>${choices}</fieldset>
        <button type="submit" class="edge" ?disabled=${chosen === null}>${app.t("course.predict")}</button>
      </form>`;
  };
}
