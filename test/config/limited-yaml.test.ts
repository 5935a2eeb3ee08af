// Tests that YAML beyond the limits is refused by name wherever it is read.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadConfig, parseTypedValue } from "#config/index.ts";
import { parseStickFile } from "#features/updates/cli/stick-plan.ts";

const numbered = (count: number, line: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => line(n + 1)).join("");

const excesses: readonly (readonly [string, RegExp])[] = [
  [`a: ${"[".repeat(50)}${"]".repeat(50)}`, /nested more than 40/],
  [`a:\n  ${"- ".repeat(50)}b`, /nested more than 40/],
  [numbered(1_100, (n) => `k${n}: 1\n`), /more than 1000 names/],
  [`a: [&b 1, ${"*b,".repeat(1_100)}]`, /more than 1000 aliases/],
  [`a0: &a0 [a]\n${numbered(20, (n) => `a${n}: &a${n} [*a${n - 1}, *a${n - 1}]\n`)}`, /too many aliases/],
  [`a0: &a0 []\n${numbered(20, (n) => `a${n}: &a${n} [*a${n - 1}, *a${n - 1}]\n`)}`, /too many aliases/],
  ["{{a}}", /in place of a name/],
  ["a: 1\n---\nb: 1", /second document/],
  [`a:${"\n".repeat(51_000)} b`, /more than 50000 words/],
  ["a: &a [*a]", /too many aliases/],
];

test("settings files and USB stick files over a YAML limit are refused, naming the limit", () => {
  for (const [text, reason] of excesses) {
    assert.match(JSON.stringify(loadConfig(text, "quoin.yaml")), reason);
    assert.match(String(parseStickFile(text)), reason);
  }
  assert.match(String(parseStickFile("settings:\n  a: [")), /^line 2: /);
  assert.match(String(parseStickFile("#".repeat(70_000))), /more than 65536 bytes/);
});

test("a list setting typed as text that exceeds a YAML parsing limit stays unparsed, so that validation refuses it", () => {
  for (const [text] of excesses) assert.equal(typeof parseTypedValue("terminals", text), "string");
});
