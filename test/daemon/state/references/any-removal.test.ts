// Tests that no removal on a furnished site leaves a name behind, widens a rule or changes the price of copies.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Rule } from "#domain/limits/print-rule.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { isRefusal } from "#domain/refusal.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { machineOf } from "#state/prices/copy-pricing.ts";
import { listDanglingNames } from "#state/references/dangling-names.ts";
import { fc } from "#test/runner/properties.ts";
import type { World } from "../world.ts";
import { furnishSite, type Kind, names, toRemoval } from "./furnished-site.ts";

const things = Object.entries(names).flatMap(([kind, all]) =>
  all.map((name) => ({ kind: kind as Kind, name })),
);

/** The ledger, earlier rules and a budget's account are history. */
const history = /^\/k\/|^\/q\/(rules-before|account)\//;

/** Searches the stored text, so that it does not depend on the table of references. */
function listKeysWith(world: World, name: string): string[] {
  const isOn = (value: object): boolean =>
    !("off" in value) && !("provider" in value && !("offered" in value));
  // A rule keeps its departments and its approvers on purpose.
  const leaveOutWhatIsOff = (field: string, value: unknown) =>
    value instanceof Object && (!isOn(value) || field === "approver" || field === "departments")
      ? undefined
      : value;
  return [...world.records]
    .filter(
      ([key, { value }]) =>
        !history.test(key) && JSON.stringify([key, value], leaveOutWhatIsOff).includes(name),
    )
    .map(([key]) => key);
}

const listRules = (world: World): readonly Rule[] => readRuleBook(world.reader)?.rules ?? [];

const listCopyPrices = (world: World): Map<string, string> =>
  new Map(
    [...world.scan("/q/copier/")].map((copier) => [copier.name, machineOf(world.reader, copier).price]),
  );

test("after any removals on a furnished site nothing dangles, no rule is wider, and copies cost the same", async () => {
  const outcomes = new Set<string>();
  const choices = fc.array(fc.nat(5), { minLength: 120, maxLength: 120 });
  const leavesNothing = fc.property(
    choices,
    fc.shuffledSubarray(things, { minLength: 6 }),
    (chosen, removals) => {
      const next = chosen.values();
      const world = furnishSite((n) => (next.next().value ?? 0) % n);
      const [rules, prices] = [listRules(world), listCopyPrices(world)];
      for (const { kind, name } of removals) {
        const outcome = world.execute(toRemoval(kind, name));
        outcomes.add(`${kind} ${isRefusal(outcome) ? outcome.refused : "removed"}`);
        if (isRefusal(outcome)) continue;
        assert.deepEqual(listKeysWith(world, name), [], `${name} is still named`);
        assert.deepEqual(finishAtOnce(listDanglingNames(world.reader)), []);
      }
      for (const [n, { when }] of listRules(world).entries()) {
        assert.deepEqual(Object.keys(when), Object.keys(rules[n]?.when ?? {}), "a rule keeps its conditions");
        assert.ok(Object.values(when).every((list) => Array.isArray(list) && list.length > 0));
      }
      for (const [copier, price] of listCopyPrices(world)) assert.equal(price, prices.get(copier));
      assert.deepEqual(world.breaches(), []);
    },
  );
  await fc.assert(leavesNothing, { numRuns: 60, endOnFailure: true });
  const refused = ["printer", "price", "site", "group"].map((kind) => `${kind} still-in-use`);
  assert.deepEqual(outcomes, new Set([...Object.keys(names).map((kind) => `${kind} removed`), ...refused]));
});
