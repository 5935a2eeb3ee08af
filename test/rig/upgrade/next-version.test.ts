// Tests that the simulated next version can still be built. Only sweeps and soak tests run it, and the
// compiler does not see the product's text that it quotes.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { nextVersionChanges } from "./next-version.ts";

const root = join(import.meta.dirname, "../../..");

test("each piece of source code that the upgrade test patches to simulate a newer version occurs exactly once in the product", async () => {
  for (const [file, original] of nextVersionChanges) {
    const text = await readFile(join(root, file), "utf8");
    assert.equal(text.split(original).length - 1, 1, `${file}: ${original}`);
  }
});
