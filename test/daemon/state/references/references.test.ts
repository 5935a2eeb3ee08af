// Tests what becomes of the records that name a removed thing, and that each such field has to say so.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CopierName, JobId, PriceName, PrinterName, QueueName } from "#domain/ids.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { readRightsRow } from "#state/limits/rights.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { listReferences } from "#state/references/names-in-record.ts";
import type { RecordReferences } from "#state/references/reference.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable } from "#state/storage/tables.ts";
import { View } from "#state/storage/transaction-view.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { acceptTestJob, operator as by, createSchool, hall, pages } from "../school.ts";
import type { World } from "../world.ts";

const attic = "attic" as PrinterName;
const library = "library" as CopierName;
const copies = "copies" as PriceName;

function createSchoolWithAttic(): World {
  const world = createSchool();
  world.must({ name: "set-price", by, profile: { name: copies, mono: money(3000), color: money(9000) } });
  world.must({ name: "set-printer", by, printer: attic, uri: "folder:/paper/attic" });
  return world;
}

function sayRefusal(world: World, command: Command): string {
  const outcome = world.execute(command);
  return isRefusal(outcome) ? refusalSentence("en", outcome, "EUR") : "done";
}

const addCopier = (world: World, settings: { price?: PriceName; printer?: PrinterName }) =>
  world.must({ name: "set-copier", by, copier: { name: library, address: "192.0.2.30", ...settings } });

test("a refused removal names what was to be removed, and what still uses it", () => {
  const world = createSchoolWithAttic();
  addCopier(world, { price: copies });
  assert.equal(
    sayRefusal(world, { name: "remove-price", by, price: copies }),
    "The price list “copies” can't be removed: it is still in use (copier: library).",
  );
  assert.equal(
    sayRefusal(world, { name: "remove-printer", by, printer: hall }),
    "The printer “hall” can't be removed: it is still in use (queue: pages).",
  );
});

test("the standard prices stay while a copier has no others", () => {
  const world = createSchoolWithAttic();
  addCopier(world, {});
  for (const printer of [hall, attic])
    world.must({ name: "set-printer", by, printer, uri: "folder:/paper", price: copies });
  assert.match(
    sayRefusal(world, { name: "remove-price", by, price: "default" as PriceName }),
    /copier: library/,
  );
});

test("a queue stays while a document waits in it", () => {
  const world = acceptTestJob(createSchool());
  const remove = { name: "remove-queue", by, queue: pages } as const;
  assert.equal(sayRefusal(world, remove), "1 document waits in the queue “pages”. Move or delete it first.");
  world.must({ name: "cancel-job", by, job: "j1" as JobId, reason: "canceled" });
  assert.equal(sayRefusal(world, remove), "done");
});

test("a rule loses a removed printer, and is switched off if it sent jobs there or named no other", () => {
  const world = createSchoolWithAttic();
  const rules: Rule[] = [
    { id: "long", when: { pagesOver: 50 }, action: { do: "redirect", printer: attic } },
    { id: "only", when: { printers: [attic] }, action: { do: "refuse" } },
    { id: "both", when: { printers: [attic, hall] }, action: { do: "black" } },
  ];
  world.must({ name: "set-rules", by, rules, zone: "UTC" });
  world.must({ name: "remove-printer", by, printer: attic });
  assert.deepEqual(readRuleBook(world.reader)?.rules, [
    { ...rules[0], off: true },
    { ...rules[1], off: true },
    { ...rules[2], when: { printers: [hall] } },
  ]);
  assert.partialDeepStrictEqual(world.rows.at(-1), { kind: "audit", act: "rules changed", by });
});

test("a copier keeps the prices and the rights of its removed printer, and a new printer gets neither", () => {
  const world = createSchoolWithAttic();
  world.must({ name: "set-printer", by, printer: attic, uri: "folder:/paper/attic", price: copies });
  addCopier(world, { printer: attic });
  world.must({ name: "set-right", by, group: "pupils", printer: attic, ticks: { copy: false } });
  world.must({ name: "remove-printer", by, printer: attic });
  const { printer, price } = world.reader.get(keys.copier(library)) ?? {};
  assert.deepEqual([printer, price], [undefined, copies]);
  assert.deepEqual(readRightsRow(world.reader, "pupils")?.printers, { library: { copy: false } });
});

test("a group's monthly credit ends with it under any spelling, but not when only its record is taken back", () => {
  const world = createSchool();
  const countPlans = (): number => readTable(world.reader, "grant-plans").values().length;
  world.must({
    name: "set-grant-plan",
    by,
    group: "eleves",
    plan: { amount: money(100), span: "month", zone: "UTC" },
  });
  for (const [more, left] of [
    [{ onlyRecord: true }, 1],
    [{}, 0],
  ] as const) {
    world.must({ name: "set-unit", by, unit: { kind: "group", name: "Élèves" } });
    world.must({ name: "remove-unit", by, kind: "group", unit: "Élèves", ...more });
    assert.equal(countPlans(), left);
  }
});

test("a removal sees the queue that an earlier command of its batch gave the printer", () => {
  const world = createSchoolWithAttic();
  const upstairs = "upstairs" as QueueName;
  world.must({
    name: "set-queue",
    by,
    makeDefault: false,
    queue: { name: upstairs, mode: "pull", printers: [attic] },
  });
  const stamp = { ...world.stamp, keysNaming: () => [], pendingKeys: () => [keys.queue(upstairs)] };
  const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp);
  assert.partialDeepStrictEqual(decide({ name: "remove-printer", by, printer: attic }, view), {
    refused: "still-in-use",
    with: { kind: "queue", name: upstairs },
  });
});

test("a field that names another record does not compile without an entry", () => {
  interface Trolley {
    readonly colour: string;
    readonly printer: PrinterName;
    readonly stops: readonly { readonly homeSite?: string }[];
  }
  const printer = { names: "printer", onRemoval: "end" } as const;
  const stops = { homeSite: { names: "site", onRemoval: "drop" } } as const;
  const entries: RecordReferences<Trolley>[] = [
    { fields: { printer, stops } },
    // @ts-expect-error the printer has no entry
    { fields: { stops } },
    // @ts-expect-error the site of a stop has no entry
    { fields: { printer, stops: {} } },
  ];
  assert.deepEqual(
    entries.map(({ fields }) => listReferences(fields).length),
    [2, 1, 1],
  );
});
