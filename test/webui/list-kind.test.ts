// Tests the wizard's guess whether a list holds pupils or staff.
import assert from "node:assert/strict";
import { test } from "node:test";
import { guessListKind } from "#webui/admin/first-run/list-kind.ts";

/** Spreads people evenly over the classes. */
const spread = (people: number, ...names: string[]) =>
  names.map((name) => ({ name, people: people / names.length, first: [] }));

test("a list is taken for pupils or staff only where its name, columns and classes agree", () => {
  for (const [file, heads, departments, kind] of [
    ["Profs.csv", ["Classe"], spread(3, "6A", "6B", "6C"), "staff"],
    ["export.csv", ["Nom", "Matière"], spread(30, ""), "staff"],
    ["eleves.csv", ["Nom"], spread(300, ""), "pupils"],
    ["export.csv", ["Name", "Form"], spread(60, "7A", "7B"), "pupils"],
    ["profils.csv", ["Nom"], spread(30, ""), undefined],
    ["export.csv", ["Name", "Class"], spread(6, ..."ABCDEF"), undefined],
    ["export.csv", ["Name", "Job title"], spread(1690, ""), undefined],
    ["export.csv", ["Name", "Class"], spread(1690, "7A", ""), undefined],
    ["export.csv", ["Name", "Class"], spread(1690, "7A", "Staff"), undefined],
    ["export.csv", ["Matière", "Classe"], spread(1690, "7A", ""), undefined],
    ["staff-and-students.csv", ["Name"], spread(1690, ""), undefined],
  ] as const)
    assert.equal(guessListKind(file, heads, departments), kind, `${file} ${heads}`);
});
