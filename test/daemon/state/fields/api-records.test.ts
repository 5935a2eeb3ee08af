// Tests that every audited record is held to the API's schemas, and that a field which is left out does not compile.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { z } from "zod";
import { completeView } from "#http/complete-view.ts";
import { auditedRecords } from "#state/fields/audited-records.ts";
import { type ApiRecord, holdToApi } from "./api-record.ts";

const root = join(import.meta.dirname, "../../../..");
const files = globSync("test/daemon/**/api-records.ts", { cwd: root });
const lists = await Promise.all(files.map((file) => import(join(root, file))));
const held: readonly ApiRecord[] = lists.flatMap(({ apiRecords }) => apiRecords);

test("every audited record has an entry in an api-records.ts", () => {
  const listFields = ({ table }: { readonly table: object }): string => Object.keys(table).join();
  const known = new Set(held.map(listFields));
  const missing = auditedRecords.filter((record) => !known.has(listFields(record)));
  assert.deepEqual(
    missing.map(({ acts }) => acts[0]),
    [],
  );
});

test("the function that shows an edited record builds its answer with completeView", () => {
  const incomplete = held.filter(({ view }) => {
    if (view === "none") return false;
    const [file = "", name] = view.split(" ");
    const declarations = readFileSync(join(root, "daemon/features", file), "utf8").split(/\n\n(?=\S)/);
    const start = new RegExp(`^(export )?(const|(async )?function) ${name}\\b`, "m");
    return !declarations.find((each) => start.test(each))?.includes("completeView(");
  });
  assert.deepEqual(
    incomplete.map(({ view }) => view),
    [],
  );
});

test("a view drops its undefined fields, and does not compile if it leaves out an optional one", () => {
  type View = { name: string; lastDay?: string };
  const complete: View = completeView({ name: "Physics", lastDay: undefined });
  // @ts-expect-error The view lacks `lastDay`.
  const partial: View = completeView({ name: "Physics" });
  assert.deepEqual(complete, partial);
});

const table = { code: {}, lastDay: {}, refill: { fields: { ceiling: {} } }, version: "internal" } as const;
const whole = z.object({ code: z.string(), lastDay: z.string(), refill: z.object({ ceiling: z.int() }) });
const withoutDay = whole.omit({ lastDay: true });
const withoutCeiling = whole.extend({ refill: z.object({ amount: z.int() }) });
const usual = { takes: [whole], shows: [whole], view: "none", notTaken: {}, notShown: {} } as const;
holdToApi(table, { ...usual, shows: [withoutDay], notShown: { lastDay: "a reason" } });
// @ts-expect-error The request lacks `lastDay`.
holdToApi(table, { ...usual, takes: [withoutDay] });
// @ts-expect-error The answer lacks `refill.ceiling`.
holdToApi(table, { ...usual, shows: [withoutCeiling] });
// @ts-expect-error The reason is outdated.
holdToApi(table, { ...usual, notShown: { lastDay: "a reason" } });
