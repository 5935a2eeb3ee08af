// Tests what grows with a site's groups and printers: its room, the older single records, and the store's
// limits.
import assert from "node:assert/strict";
import { test } from "node:test";
import { storeLimits } from "#cluster/index.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { judgeRight, type Rights } from "#domain/limits/access-right.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { transactionLimits } from "#state/decide/store-limits.ts";
import { judgeStoredRight, readAllRights } from "#state/limits/rights.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable } from "#state/storage/tables.ts";
import { fc } from "#test/runner/properties.ts";
import { acceptTestJob, amelie, asAmelie, operator as by, createSchool, hall } from "../school.ts";
import { decideAside, mustStore, readerOf } from "../stored-world.ts";
import { box, type World } from "../world.ts";

const range = (length: number): number[] => Array.from({ length }, (_, n) => n);
const setQuota = (name: string, limits: { pages?: number } = { pages: 100 }): Command => ({
  name: "set-quota",
  by,
  quota: { owner: { kind: "group", name }, limits, span: "month", zone: "UTC" },
});
const setRight = (group: string): Command => ({ name: "set-right", by, group, ticks: { print: true } });
const setPlan = (group: string): Command => ({
  name: "set-grant-plan",
  by,
  group,
  plan: { amount: money(100), span: "month", zone: "UTC" },
});
const release = { name: "reserve", by: asAmelie, job: "j1" as JobId, printer: hall, settler: box } as const;
const rightsOf = (world: World) =>
  Object.entries(readAllRights(readerOf(world))).map(([group, { isOnlyNever: _, ...row }]) => [group, row]);

test("a job release by a user in 1,000 groups needs only a few conflict checks in its database transaction", () => {
  const world = acceptTestJob(createSchool());
  const groups = range(1_000).map((n) => `group ${n}`);
  for (const [n, group] of groups.entries()) {
    mustStore(world, setQuota(group, { pages: n === 700 ? 3 : 2 }));
    mustStore(world, { name: "set-right", by, group, printer: hall, ticks: { print: n === 900 } });
  }
  world.must({ name: "change-user", by, user: amelie, change: { groups } });
  const { outcome, reads } = decideAside(world, release);
  assert.equal(isRefusal(outcome), false);
  assert.ok(reads.size < 50, `${reads.size} conditions`);
  for (const [undo, refused] of [
    [setQuota("group 700", {}), "quota-reached"],
    [{ name: "set-right", by, group: "group 900", printer: hall, ticks: { print: false } }, "right-missing"],
  ] as const) {
    const { writes } = decideAside(world, undo);
    assert.ok(
      writes.keys().some((key) => reads.has(key) && key.startsWith("/q/table/")),
      "a release that runs meanwhile is decided again",
    );
    mustStore(world, undo);
    assert.partialDeepStrictEqual(decideAside(world, release).outcome, { refused });
  }
});

test("a group can have individual rights on 5,000 printers", () => {
  const world = createSchool();
  const printers = range(5_000).map((n) => `printer-${n}` as PrinterName);
  for (const n of range(10)) {
    const ticks = { print: n % 2 === 0, "print-color": false };
    const some = printers.slice(n * 500, (n + 1) * 500);
    mustStore(world, { name: "set-right-at-printers", by, group: "Staff", ticks, printers: some });
  }
  const reader = readerOf(world);
  for (const [n, name] of printers.entries())
    assert.equal(judgeStoredRight(reader, ["staff"], "print", { name }).allowed, n % 1_000 < 500);
  assert.equal(Object.keys(readAllRights(readerOf(world))["Staff"]?.printers ?? {}).length, 5_000);
});

test("groups have the same print permissions whether these were set before, after or on both sides of a storage upgrade", async () => {
  const change = fc.record({
    group: fc.constantFrom("*", "staff", "Staff", "pupils", "constructor"),
    where: fc.constantFrom(
      {},
      { printer: hall },
      { printer: "lab" as PrinterName },
      { printerGroup: "east" },
    ),
    ticks: fc.record({ print: fc.constantFrom(true, false, null) }),
  });
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 12 }), fc.nat(12), (changes, upgradeAt) => {
      const commands = changes.map(
        ({ where, ...rest }): Command => ({ name: "set-right", by, ...rest, ...where }),
      );
      const [fresh, upgraded] = [createSchool(), createSchool()];
      for (const command of commands.slice(0, upgradeAt)) mustStore(fresh, command);
      upgraded.apply(new Map([[keys.rights, Object.fromEntries(rightsOf(fresh))]]));
      for (const command of commands.slice(upgradeAt))
        assert.deepEqual(mustStore(upgraded, command), mustStore(fresh, command));
      assert.deepEqual(rightsOf(upgraded), rightsOf(fresh));
      const single: Rights = Object.fromEntries(rightsOf(fresh));
      for (const groups of [[], ["STAFF"], ["pupils", "staff"]])
        for (const printer of [undefined, { name: hall }, { name: hall, groups: ["east"] }])
          assert.deepEqual(
            judgeStoredRight(readerOf(upgraded), groups, "print", printer),
            judgeRight(single, groups, "print", printer),
          );
    }),
    { numRuns: 40 },
  );
});

for (const [key, set, list] of [
  [keys.groupQuotas, setQuota, (world: World) => readTable(readerOf(world), "group-quotas").entries()],
  [keys.grantPlans, setPlan, (world: World) => readTable(readerOf(world), "grant-plans").entries()],
  [keys.rights, setRight, rightsOf],
] as const)
  test(`the record ${key} that an earlier release filled grows without loss`, () => {
    const [source, world] = [createSchool(), createSchool()];
    const nameOf = (n: number): string => `${n}`.padStart(200, "g");
    const single: Record<string, unknown> = {};
    let n = 0;
    while (JSON.stringify(single).length < storeLimits.valueLength - 1_000) {
      mustStore(source, set(nameOf(n++)));
      Object.assign(single, Object.fromEntries(list(source)));
    }
    world.apply(new Map([[key, single]]));
    for (const each of [0, 1, ...range(10).map((more) => n + more)]) mustStore(world, set(nameOf(each)));
    assert.equal(list(world).length, n + 10);
  });

test("2,000 print rules are stored in order and applied, and old versions leave no orphaned records", () => {
  const world = acceptTestJob(createSchool());
  const rules = range(2_000).map(
    (n): Rule => ({
      id: `r${n}`,
      title: "t".repeat(100),
      when: n < 1_999 ? { groups: [`group ${n}`] } : {},
      action: { do: "refuse" },
    }),
  );
  const setRules = (list: readonly Rule[]): Command => ({ name: "set-rules", by, zone: "UTC", rules: list });
  mustStore(world, setRules(rules));
  assert.deepEqual(answerQuery({ name: "rules" }, readerOf(world))?.rules, rules);
  assert.deepEqual(decideAside(world, release).outcome, { refused: "rule-refuses" });
  mustStore(world, setRules([]));
  assert.equal(isRefusal(decideAside(world, release).outcome), false);
  assert.deepEqual(answerQuery({ name: "former-rules" }, readerOf(world))[0]?.rules, rules);
  for (const _ of range(20)) mustStore(world, setRules([]));
  assert.deepEqual([...world.scan("/q/rule-part/")], []);
});

test("a record, key or transaction over the store's limits is refused without writing", () => {
  assert.deepEqual(transactionLimits, storeLimits);
  const world = createSchool();
  const rule = (n: number, length: number): Rule => ({
    id: `r${n}`,
    when: { title: "é".repeat(length) },
    action: { do: "black" },
  });
  const cases: readonly [Command, object | undefined][] = [
    [{ name: "set-rules", by, zone: "UTC", rules: [rule(0, 70_000)] }, undefined],
    [
      { name: "set-rules", by, zone: "UTC", rules: range(100).map((n) => rule(n, 6_000)) },
      { parts: "parts" },
    ],
    [{ name: "set-unit", by, unit: { kind: "group", name: "語".repeat(150) } }, { long: "long" }],
  ];
  for (const [command, facts] of cases) {
    const { outcome, writes } = decideAside(world, command);
    assert.deepEqual(outcome, { refused: "too-large-to-store", ...(facts && { with: facts }) });
    assert.equal(writes.size, 0);
  }
});
