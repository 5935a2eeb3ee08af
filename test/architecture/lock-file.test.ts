// Tests that the libraries which `overrides` in package.json unites stay in the lock file once.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import about from "#package.json" with { type: "json" };

test("each overridden library is in the lock file once", () => {
  const lock = JSON.parse(readFileSync(new URL("../../package-lock.json", import.meta.url), "utf8"));
  const names = Object.entries(about.overrides).flatMap(([name, to]) =>
    typeof to === "string" ? [name] : Object.keys(to),
  );
  for (const name of names) {
    const copies = Object.keys(lock.packages).filter((path) => path.endsWith(`node_modules/${name}`));
    assert.deepEqual(copies, [`node_modules/${name}`]);
  }
});
