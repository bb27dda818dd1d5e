// The reason of a violation, in words.

/**
 * The source code's own account of a violation, as a headline. Empty if the reason has none.
 * @param {Pick<import("./page.js").Page, "withNames" | "t">} app
 * @param {import("../core/types.js").Check["violated"] | undefined} violated
 */
export function accountOf(app, violated) {
  const account = app.withNames(violated?.account.join(app.t("page.colon")) ?? "");
  return account && account + app.t("page.stop");
}

/**
 * Why an invariant is false: the sentence, and apart from it the state that it is about, if the reason has any.
 * @param {Pick<import("./page.js").Page, "withNames">} app
 * @param {import("../core/types.js").Check["violated"] | undefined} violated
 */
export function reasonOf(app, violated) {
  const [why, state] = violated?.state ?? [violated?.why ?? "", ""];
  return app.withNames({ why, state });
}

/**
 * What went wrong, as a headline. The source code's account says most, and a note more than the reason.
 * @param {Parameters<typeof accountOf>[0]} app
 * @param {Parameters<typeof accountOf>[1]} violated
 * @param {string} [note]
 */
export const headlineOf = (app, violated, note = "") => accountOf(app, violated) || note || reasonOf(app, violated).why;
