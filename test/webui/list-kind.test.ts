// Tests the wizard's guess whether a list holds pupils or staff.
import assert from "node:assert/strict";
import { test } from "node:test";
import { guessListKind } from "#webui/admin/first-run/list-kind.ts";

test("a list is judged by its file's name, then by its columns, and holds pupils in doubt", () => {
  for (const [file, heads, kind] of [
    ["Profs.csv", ["Classe"], "staff"],
    ["profils.csv", ["Nom"], "pupils"],
    ["export.csv", ["Matière", "Classe"], "pupils"],
    ["export.csv", ["Nom", "Matière"], "staff"],
  ] as const)
    assert.equal(guessListKind(file, heads), kind, `${file} ${heads}`);
});
