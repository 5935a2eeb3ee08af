// Tests the right `never`: it overrides every yes on every path, and clients that know only yes and no preserve it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CopierName, JobId, OrderId } from "#domain/ids.ts";
import { listScanTargets, noScanning } from "#domain/jobs/scans/scan.ts";
import { judgeRight, mayOverrideBlackRule, type Rights } from "#domain/limits/access-right.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { readAllRights } from "#state/limits/rights.ts";
import { computeCopierTerms } from "#state/queries/printers/copiers.ts";
import type { StateReader } from "#state/storage/reader.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  operator as by,
  byBox,
  colorCapabilities,
  createSchool,
  hall,
  jobOf,
  pages,
} from "../school.ts";
import { box, type World } from "../world.ts";

type Change = Omit<Command<"set-right">, "name" | "by" | "group">;

const codeOf = (outcome: object): string => (isRefusal(outcome) ? outcome.refused : "done");
const setRight = (world: World, group: string, change: Change): string =>
  codeOf(world.execute({ name: "set-right", by, group, ...change }));
const rightsOf = (world: World): Rights => readAllRights(world.reader);

/** Amélie is in 6A, which is in Sixièmes, and in the art club, which may do everything. */
function createClass(): World {
  const world = createSchool();
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["6A", "art"] } });
  world.must({ name: "set-unit", by, unit: { kind: "group", name: "6A", parents: ["Sixièmes"] } });
  setRight(world, "art", { ticks: { print: true, "print-color": true, "copy-color": true } });
  return world;
}

test("one group's permission overrides another group's setting of `no`, but not a setting of `never`", () => {
  const world = createClass();
  const release = (job: string) => {
    acceptTestJob(world, jobOf(job, buildDocumentFacts(1)));
    return world.execute({ name: "reserve", by: asAmelie, job: job as JobId, printer: hall, settler: box });
  };
  setRight(world, "Sixièmes", { ticks: { print: false } });
  assert.equal(codeOf(release("j1")), "done");
  setRight(world, "Sixièmes", { ticks: { print: "never" } });
  setRight(world, "Sixièmes", { ticks: { print: true }, printer: hall });
  assert.deepEqual(release("j2"), {
    refused: "right-missing",
    with: { function: "print", name: "hall", group: "Sixièmes", never: "never" },
  });
});

for (const [mode, strength, afterNo] of [
  ["direct", "proven", "right-missing"],
  ["tracked", "proven", "done"],
  ["tracked", "named", "done"],
] as const)
  test(`a ban on colour applies to a ${strength} sender on a ${mode} queue`, () => {
    const world = createSchool(undefined, mode);
    world.must({ name: "report-printer", by, printer: hall, capabilities: colorCapabilities });
    world.must({ name: "change-user", by, user: amelie, change: { groups: ["6A"] } });
    const release = (job: string, color: number): string => {
      acceptTestJob(world, jobOf(job, buildDocumentFacts(1, color), strength));
      return codeOf(
        world.execute({ name: "reserve", by: byBox, job: job as JobId, printer: hall, settler: box }),
      );
    };
    setRight(world, "6A", { ticks: { "print-color": false } });
    assert.equal(release("j1", 1), afterNo);
    setRight(world, "6A", { ticks: { "print-color": "never" } });
    assert.deepEqual([release("j2", 1), release("j3", 0)], ["right-missing", "done"]);
  });

test("a file that cannot be inspected is kept from colour printers for a user banned from colour", () => {
  const world = createClass();
  world.must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: pages, mode: "tracked", printers: [hall], raw: true },
  });
  const release = (id: string, color: boolean): string => {
    world.must({ name: "report-printer", by, printer: hall, capabilities: { ...colorCapabilities, color } });
    const document = { format: "application/octet-stream", bytes: 1, hash: "00" } as const;
    const job = { ...jobOf(id, buildDocumentFacts(1)), document };
    world.must({ name: "accept-job", by: byBox, job });
    world.must({
      name: "describe-document",
      by: byBox,
      job: job.id,
      document: { ...document, problem: "document-unreadable" },
    });
    return codeOf(world.execute({ name: "reserve", by: byBox, job: job.id, printer: hall, settler: box }));
  };
  assert.equal(release("j1", true), "done");
  setRight(world, "Sixièmes", { ticks: { "print-color": "never" } });
  assert.deepEqual([release("j2", true), release("j3", false)], ["right-missing", "done"]);
});

test("a permission set to `never` also blocks colour copies, scan destinations and overriding a black-only print rule", () => {
  const world = createClass();
  const copier = "library" as CopierName;
  world.must({
    name: "set-copier",
    by,
    copier: { name: copier, address: "192.0.2.30", interface: "counters" },
  });
  const state = { get: (key) => world.get(key), at: world.now, today: world.now } as StateReader;
  const groups = ["art", "Sixièmes"];
  const open = () => [
    computeCopierTerms(state, { name: "copier-terms", copier, user: amelie })?.functions.includes(
      "copy-color",
    ),
    listScanTargets(noScanning, rightsOf(world), groups).includes("mail"),
    mayOverrideBlackRule(rightsOf(world), groups),
  ];
  assert.deepEqual(open(), [true, true, true]);
  setRight(world, "Sixièmes", {
    ticks: { "copy-color": "never", "scan-mail": "never", "print-color": "never" },
  });
  assert.deepEqual(open(), [false, false, false]);
});

test("a ban on a printer group applies to each of its printers, despite per-printer rights", () => {
  const rights: Rights = {
    pupils: { all: {}, printerGroups: { floor: { copy: "never" } }, printers: { hall: { copy: true } } },
  };
  const mayCopy = (groups: string[]) =>
    judgeRight(rights, ["pupils"], "copy", { name: hall, groups }).allowed;
  assert.deepEqual([mayCopy(["floor"]), mayCopy(["cellar"])], [false, true]);
});

test("the print room takes no colour order from somebody who may never print in colour", () => {
  const world = createClass();
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  setRight(world, "Sixièmes", { ticks: { "print-color": "never" } });
  const place = (job: string, color: number): string => {
    acceptTestJob(world, jobOf(job, buildDocumentFacts(1, color)));
    const order = { user: amelie, order: job as OrderId, job: job as JobId, wish: { copies: 1 } };
    return codeOf(world.execute({ name: "place-order", by: asAmelie, ...order }));
  };
  assert.deepEqual([place("j1", 1), place("j2", 0)], ["right-missing", "done"]);
});

test("setting or lifting a group's colour ban does not exempt the group from restrictions that apply to everybody", () => {
  const world = createSchool();
  const mayFax = (): boolean => judgeRight(rightsOf(world), ["6A"], "fax").allowed;
  setRight(world, "*", { ticks: { fax: false } });
  setRight(world, "6A", { ticks: { "print-color": "never" } });
  assert.equal(mayFax(), false);
  setRight(world, "6A", { ticks: { "print-color": null }, liftsNever: true });
  assert.equal(mayFax(), false);
});

test("an API client that knows only yes and no cannot erase a permission set to `never`", () => {
  const world = createSchool();
  setRight(world, "6A", { ticks: { fax: "never" } });
  assert.equal(setRight(world, "6A", { ticks: { fax: false, copy: true } }), "done");
  for (const fax of [true, null]) assert.equal(setRight(world, "6A", { ticks: { fax } }), "right-is-never");
  assert.deepEqual(rightsOf(world), { "6A": { all: { fax: "never", copy: true }, isOnlyNever: false } });
  setRight(world, "6A", { ticks: { fax: false }, liftsNever: true });
  assert.equal(rightsOf(world)["6A"]?.all.fax, false);
});
