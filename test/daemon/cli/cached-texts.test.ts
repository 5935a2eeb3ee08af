// Tests the cache of a command's texts, beside a small catalogue in place of the real one.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createScratchTree } from "#test/architecture/scratch.ts";

test("a command takes its texts from the cache, until one changes or the checkout is copied", (t) => {
  const textsOf = (greeting: string): string =>
    `console.log("read"); export const texts = { hi: "${greeting}" };`;
  const tree = createScratchTree(t, {
    "package.json": '{ "type": "module", "imports": { "#*": "./*" } }',
    "cli/cached-texts.ts": readFileSync(new URL(import.meta.resolve("#cli/cached-texts.ts")), "utf8"),
    "words/catalogues.ts": 'import { en } from "./en.ts"; export const catalogues = { en };',
    "words/en.ts": 'import { texts } from "../feature.ts"; export const en = { ...texts };',
    "feature.ts": textsOf("Hello"),
    "main.ts": `import { loadTextsThroughCache } from "#cli/cached-texts.ts";
      await loadTextsThroughCache("cache/texts.json");
      console.log((await import("#words/catalogues.ts")).catalogues.en.hi);`,
  });
  const run = (cwd: string): string => execFileSync(process.execPath, ["main.ts"], { cwd, encoding: "utf8" });
  assert.equal(run(tree), "read\nHello\n");
  assert.equal(run(tree), "Hello\n");
  writeFileSync(join(tree, "feature.ts"), textsOf("Welcome"));
  assert.equal(run(tree), "read\nWelcome\n");
  const copy = createScratchTree(t, {});
  cpSync(tree, copy, { recursive: true });
  writeFileSync(join(copy, "feature.ts"), textsOf("Good day"));
  assert.equal(run(copy), "read\nGood day\n");
});
