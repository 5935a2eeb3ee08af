// Tests that the helpers which start boxes keep the delivered settings, except those that a site has to choose too.
// A limit that a helper lifts is lifted for every test, and what it would have broken shows first at a site.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { settings } from "#config/index.ts";

const root = join(import.meta.dirname, "../..");
const helpers = ["test/e2e/**/*.ts", "test/rig/**/*.ts"];

/** What a helper may set, and why. A third entry names the only helper that may. */
const allowed: readonly (readonly [names: RegExp, reason: string, only?: string])[] = [
  [/^(box\.name|names|language|timeZone)$/, "every site says what it is called, and where it is"],
  [/^(listen\.\w+|cluster\.(listen|address|etcdPeers|etcdClient))$/, "boxes share one machine's ports"],
  [/^mail\.(server|port|encryption|sender)$/, "a site names its mail server"],
  [/^terminals$/, "a site lists its terminals"],
  [/^devices\.simulated$/, "no card reader is plugged in"],
  [/^cluster\.waitSeconds$/, "a busy machine is no outage", "test/e2e/support/box-pair.ts"],
  [
    /^visits\.open$/,
    "the visitors' pages are among those tried",
    "test/e2e/support/browser/older/print-everywhere.ts",
  ],
  [
    /^(mail\.anomalies|receipts\.issuer|network\.securityContact)$/,
    "a name is left there, to be erased",
    "test/e2e/support/erasure-traces.ts",
  ],
];

/** Lists the settings that the strings of a source file name: as YAML, as a key of the API or as `name=value`. */
function findSettings(source: string): string[] {
  const code = source.replaceAll(/^\s*(\/\/|\/?\*).*$/gm, "");
  const strings = (code.match(/`[^`]*`|"[^"\n]*"/g) ?? []).map((text) => text.replaceAll("\\n", "\n"));
  const isIn = (text: string, name: string): boolean =>
    new RegExp(`(^.|\\n|\\})${name.replaceAll(".", ":[^]*\\b")}:\\s`).test(text) ||
    (name.includes(".") && (text === `"${name}"` || text.startsWith(`${name}=`, 1)));
  return settings.map(({ name }) => name).filter((name) => strings.some((text) => isIn(text, name)));
}

const findForbidden = (source: string, file = ""): string[] =>
  findSettings(source).filter(
    (name) => !allowed.some(([names, , only = file]) => only === file && names.test(name)),
  );

test("no helper changes a delivered setting that a site would keep", () => {
  const files = globSync(helpers, { cwd: root }).filter((file) => !file.endsWith(".test.ts"));
  const found = files.flatMap((file) =>
    findForbidden(readFileSync(join(root, file), "utf8"), file).map((name) => `${file}: ${name}`),
  );
  assert.deepEqual(found, []);
});

test("a lifted limit is found in each way of setting it, and a port is not", () => {
  for (const planted of [
    'const config = "version: 1\\nspool:\\n  holdHours: 500\\n";',
    'const config = hall + "spool: { holdHours: 500 }";',
    'await patch({ values: { "spool.holdHours": "500" } });',
    'await box.quoin("settings", "set", "spool.holdHours=500");',
  ])
    assert.deepEqual(findForbidden(planted), ["spool.holdHours"], planted);
  assert.deepEqual(findForbidden('const config = "listen: { lpd: 127.0.0.1:515 }";'), []);
});
