// Problems of a protocol's text are said in Chinese, too, with nothing left of the English sentence but names.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { inEnglish, inPhrases } from "../../www/i18n/phrase.js";
import { Translator } from "../../www/i18n/messages.js";
import { Playground, protocolText, shippedText } from "../../pkg/node.js";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url));
const translator = new Translator(
  ...["written", "common"].map((name) => JSON.parse(read(`pkg/words/zh/${name}.json`))),
);

/** Changes of the shipped election, each of which is a mistake that people make. */
const MISTAKES = [
  ["granted = term", "granted = trem"],
  ["granted = term", `granted = ${"1+".repeat(4000)}term`],
  ["my.leader = me", "my.leder = me"],
  ["broadcast(Heartbeat(", "broadcast(Hartbeat("],
  ["Vote(my.term, granted)", "Vote(my.term)"],
  ['set_timer("heartbeat", 50)', 'set_timer("heart", 50)'],
  ['set_timer("heartbeat", 50)', "set_timer(50)"],
  ["    catch_up(term)", "  catch_up(term)"],
  ["    catch_up(term)", "      catch_up(term)"],
  ["if granted:", "if granted"],
  ["if granted:", "with granted:"],
  ["if granted:", "if granted = True:"],
  ["my.term += 1", "my.term += 0.5"],
  ["my.term += 1", "my.term /= 2"],
  ["my.term += 1", "me = 1"],
  ["my.term += 1", "my = 1"],
  ["my.term += 1", "assert (my.term, 1)"],
  ["my.term += 1", "my.votes.append_all(1)"],
  ['"candidate"', '"candidate'],
  ["def on_Vote(", "def on_vote("],
  ["def on_Vote(sender, ", "def on_Vote("],
  ["disk(", "class Node:\ndisk("],
  ["disk(term = 0", "disk(term = "],
  ["memory(role", "memory(term = 1, role"],
  ["def catch_up", "def majority"],
  ["is_free\n", "is_free $\n"],
];
/** Words of the language and of these texts, which stay as they are. */
const NOTATION = /“[^”]*”|\b(True|False|None|def|my|me)\b|-?\d+/g;

test("every mistake has its sentence in Chinese", () => {
  const election = shippedText("election");
  const told = new Set();
  const wrong = MISTAKES.flatMap(([right, typed]) => {
    assert.ok(election.includes(right), right);
    const { problem } = inPhrases(Playground, () => protocolText(election.replace(right, typed)));
    if (!problem) return [`“${typed}” is no mistake`];
    told.add(inEnglish(problem.message));
    const said = translator.translated(problem.message);
    return /[A-Za-z]{2}/.test(said.replace(NOTATION, "")) ? [`${inEnglish(problem.message)} → ${said}`] : [];
  });
  assert.deepEqual(wrong, []);
  assert.ok(told.size > 15, `${told.size} sentences`);
});
