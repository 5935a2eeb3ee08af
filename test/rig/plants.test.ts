// Tests that each planted bug can still be applied: the source line that it replaces must exist in the
// product.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { plants } from "./plants.ts";

const root = join(import.meta.dirname, "../..");

test("the source line that each deliberately injected bug replaces occurs exactly once in the product", async () => {
  for (const [name, { file, line }] of Object.entries(plants)) {
    const text = await readFile(join(root, file), "utf8");
    assert.equal(text.split(line).length - 1, 1, `${name}: ${file}`);
  }
});
