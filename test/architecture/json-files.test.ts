// Keeps the product from parsing a file as JSON anywhere but in `daemon/runtime/formats/json-file.ts`.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const readsAndParses = (source: string): boolean =>
  /\bJSON\.parse\b/.test(source) && /\breadFile(Sync)?\(|([fF]iles|[fF]older)\.read\(/.test(source);

/** The modules that both read files and parse JSON, by the reason why they may. */
const allowed: Readonly<Record<string, readonly string[]>> = {
  "the one reader": ["daemon/runtime/formats/json-file.ts"],
  "texts, which every command loads, and so without zod": [
    "daemon/cli/cached-texts.ts",
    "daemon/words/language-files.ts",
  ],
  "JSON that its encryption or checksum has proved sound": [
    "daemon/features/backup/credentials/credential-file.ts",
    "daemon/features/payments/notification-inbox.ts",
    "daemon/features/scans/scan-store.ts",
    "daemon/http/approvals/hold-back.ts",
    "daemon/http/long-requests/request-files.ts",
    "daemon/printing/spool/delivery-records.ts",
    "daemon/settings/settings-file.ts",
  ],
  "JSON from the state, or from another box or process": [
    "daemon/membership/returning/standing.ts",
    "daemon/demo/box.ts",
    "daemon/features/network/certificates/certificate-files.ts",
    "daemon/features/updates/updater-child.ts",
    "daemon/features/updates/updater-requests.ts",
  ],
};

test("a box's JSON files are read through json-file.ts", () => {
  const root = join(import.meta.dirname, "../..");
  const found = globSync("{daemon,cluster,devices,config}/**/*.ts", { cwd: root }).filter((file) =>
    readsAndParses(readFileSync(join(root, file), "utf8")),
  );
  assert.deepEqual(found.sort(), Object.values(allowed).flat().sort());
});

test("the rule finds a module that parses a file by itself", () => {
  assert.ok(readsAndParses('const text = await readFile(path, "utf8");\nreturn JSON.parse(text) as Role;'));
  assert.ok(readsAndParses("this.#folder.read(name).then(JSON.parse)"));
  assert.ok(!readsAndParses("await readJsonFile(path, role);\nJSON.parse(record.value);"));
});
