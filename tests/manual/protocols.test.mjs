// The run that a protocol's page names for a rule has that rule off, goes wrong, and does so for want of that rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chapters } from "../../xtask/manual/links.mjs";
import { Playground, preventedRun, protocols, read } from "../../xtask/manual/protocol-runs.mjs";

const all = protocols();

test("the contents and an overview list every protocol", () => {
  assert.ok(all.length >= 42, `only ${all.length} protocols`);
  const listed = chapters();
  for (const { page, isExample } of all) {
    assert.ok(listed.includes(page), `docs/SUMMARY.md lacks ${page}`);
    const overview = isExample ? "docs/example-protocols.md" : "docs/protocols.md";
    assert.ok(read(overview).includes(`](${page.replace("docs/", "")})`), `${overview} lacks ${page}`);
  }
});

test("a rule without a failing run is reported", () => {
  const [protocol] = all;
  const rule = { ...protocol.descriptor.rules[0], id: "new-rule" };
  assert.throws(() => preventedRun(protocol, rule), /no run fails without new-rule/);
});

for (const protocol of all) {
  test(`${protocol.id}: each rule's run fails without it`, () => {
    for (const rule of protocol.descriptor.rules) {
      const { text, harm, scenario } = preventedRun(protocol, rule);
      const where = `${scenario?.id ?? protocol.page} without ${rule.id}`;
      const run = Playground.fromText(text);
      run.seek(0, run.cursor().length);
      const expectation = run.expectations().findLast((one) => one.text.endsWith(harm));
      assert.equal(expectation?.ok, true, `${where}: expected ${harm}`);

      // A scenario may switch the rule off late, or on again before the harm shows.
      const isOff = [0, expectation.index].map((step) => {
        run.seek(0, step);
        const { on, offAt } = run.rules().find(({ id }) => id === rule.id);
        return !on || offAt.length > 0;
      });
      assert.ok(isOff.includes(true), `${where}: the rule is on`);

      // Other rules may be off too. A replay with this one on must keep the invariant; a rule for progress has no
      // invariant, and must at least have had a step to decide.
      const [, invariant] = harm.match(/^violated (.*)/) ?? [];
      const causes = (invariant ? run.preventions(invariant) : run.missed()).map((cause) => cause.rule);
      assert.ok(causes.includes(rule.id), `${where}: the causes of “${harm}” are [${causes}]`);
      run.free();
    }
  });
}
