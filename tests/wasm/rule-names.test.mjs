import assert from "node:assert/strict";
import { test } from "node:test";
import { withRuleNames } from "../../www/run/rule-names.js";

const rules = ["pre-vote", "fill-with-lease"].map((id) => ({ id }));

test("the id of a rule becomes its name, and other words with hyphens stay", () => {
  for (const [text, cited, expected] of [
    ["Switch fill-with-lease off.", [], "Switch “fill with lease” off."],
    ["The rule “pre-vote” is off.", [], "The rule “pre vote” is off."],
    ["There is no pre-vote.", [], "There is no pre-vote."],
    ["Switch pre-vote off.", ["pre-vote"], "Switch “pre vote” off."],
    ["An up-to-date log, no-fill-with-lease.", [], "An up-to-date log, no-fill-with-lease."],
  ])
    assert.equal(withRuleNames(text, { rules }, cited), expected);
  assert.equal(
    withRuleNames("规则“pre-vote”已关闭。", { rules, names: { "pre-vote": "预投票" } }),
    "规则“预投票”已关闭。",
  );
});
