// A lesson's question: the user predicts what will happen, and the run gives the answer.

import { onSubmit } from "../../ui/components.js";
import { html, live } from "../../ui/html.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./guide.js").Guide} guide
 * @param {() => void} onAnswer
 */
export function createQuestion(app, guide, onAnswer) {
  function submit() {
    if (guide.chosen === null) return;
    guide.next();
    onAnswer();
  }

  return () => {
    const question = guide.questionStep === null ? null : guide.steps[guide.questionStep].question;
    const { chosen } = guide;
    const choices = question?.choices.map(
      ({ say }, index) => html`
        <label class="lesson-choice">
          <input type="radio" name="prediction" value=${index} .checked=${live(index === chosen)} @change=${() => guide.choose(index)}>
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
