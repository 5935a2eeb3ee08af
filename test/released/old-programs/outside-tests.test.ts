// Tests the rule that chooses a release's end-to-end tests, with a file for each reason to leave one out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { listOutsideTests } from "./outside-tests.ts";

test("a test is chosen unless it or one of its helpers needs a browser or the box's inside", (t) => {
  const root = createScratchTree(t, {
    "test/e2e/support/console.ts": 'import { open } from "#test/e2e/support/browser.ts";',
    "test/e2e/support/browser.ts": 'import { chromium } from "playwright-core";',
    "test/e2e/out/pages.test.ts": 'import {\n  signIn,\n} from "../support/console.ts";',
    "test/e2e/out/modules.test.ts": 'import { level } from "#state/feature-levels.ts";',
    "test/e2e/out/file.test.ts": 'await rm(join(box.data, "secrets", "key"));',
    "test/e2e/out/directory.test.ts": "await readdir(box.data);",
    "test/e2e/out/demo.test.ts": 'spawn(node, ["../../../daemon/demo.ts"]);',
    "test/e2e/out/versions.test.ts": 'import { timeOf } from "#test/released/released-data.ts";',
    "test/e2e/sweeps/long.test.ts": "",
    "test/e2e/in/own-file.test.ts": 'await box.quoin("backup", join(box.data, "monday.backup"));',
    "test/e2e/in/token.test.ts": 'await readFile(join(box.data, "secrets", "api-token"));',
    "test/e2e/in/types.test.ts": 'import type { Command } from "#state/commands.ts";',
  });
  assert.deepEqual(listOutsideTests(root), [
    "test/e2e/in/own-file.test.ts",
    "test/e2e/in/token.test.ts",
    "test/e2e/in/types.test.ts",
  ]);
});
