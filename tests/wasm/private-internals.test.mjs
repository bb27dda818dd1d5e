// A public Rust item is frozen at the next release, so new ones belong in `api`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { documents } from "../../xtask/freeze/documents.mjs";
import { publicInternals } from "../../xtask/freeze/internals.mjs";
import { Items } from "../../xtask/freeze/items.mjs";
import { recorded } from "../released/facts.mjs";
import { LARGE } from "./tier.mjs";

/** The only item that the binary needs. */
const ENTRY_POINT = "run_command_line";

test("the main crate has no new public item outside api", LARGE, () => {
  const released = new Set(recorded("public-internals"));
  const present = publicInternals(new Items(documents()));
  assert.ok(present.includes(ENTRY_POINT));
  const added = present.filter((name) => !released.has(name) && name !== ENTRY_POINT);
  assert.ok(added.length === 0, `make these pub(crate), or move them to api (docs/stability.md):\n${added.join("\n")}`);
});
