// Tests that settings files of older versions are migrated on loading, and that problems still point to the
// original lines.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseDocument } from "yaml";
import { type Migration, migrate, migrations } from "#config/migrations.ts";
import { configVersion } from "#config/schema.ts";

const planted: readonly Migration[] = [
  { from: 2, steps: [{ move: ["terminals", "*", "reader"], to: ["terminals", "*", "device"] }] },
  {
    from: 1,
    steps: [
      { move: ["holdHours"], to: ["spool", "holdHours"] },
      { drop: ["colour"], because: "never had an effect" },
    ],
  },
];

const migrateText = (text: string, from: number): unknown => {
  const document = parseDocument(text);
  migrate(document, from, planted);
  return document.toJS();
};

test("settings migrations run in version order, however they are listed", () => {
  const old =
    "version: 1\nholdHours: 3\ncolour: blue\nterminals:\n  - name: a\n    reader: x\n  - name: b\n  - reader: z\n";
  assert.deepEqual(migrateText(old, 1), {
    version: 3,
    spool: { holdHours: 3 },
    terminals: [{ name: "a", device: "x" }, { name: "b" }, { device: "z" }],
  });
});

test("settings migration skips a newer file and keeps values already in the new form", () => {
  assert.deepEqual(migrateText("version: 2\nholdHours: 3\n", 2), { version: 3, holdHours: 3 });
  assert.deepEqual(migrateText("holdHours: 3\nspool:\n  holdHours: 5\n", 1), { spool: { holdHours: 5 } });
  assert.deepEqual(migrateText("", 1), null);
});

test("a migrated setting keeps its original position in the file for error messages", () => {
  const document = parseDocument("# one\nholdHours: 3\n");
  migrate(document, 1, planted);
  const node = document.getIn(["spool", "holdHours"], true) as { range: readonly number[] };
  assert.equal(node.range[0], "# one\nholdHours: ".length);
});

test("the settings migrations cover every version from 1 to the current one", () => {
  assert.deepEqual(
    migrations.map(({ from }) => from),
    Array.from({ length: configVersion - 1 }, (_, index) => index + 1),
  );
});
