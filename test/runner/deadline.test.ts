// Tests that waits tell a wrong value from lateness.
import assert, { AssertionError } from "node:assert/strict";
import { test } from "node:test";
import { errors, type Locator } from "playwright-core";
import { waitForAmount } from "#test/e2e/support/browser/amounts.ts";
import { isDeadline, untilEqual, untilEqualInCluster } from "./deadline.ts";

const isAssertion = (message: RegExp) => (error: Error) =>
  error instanceof AssertionError && message.test(error.message);

test("a wait passes over earlier values, even if its deadline passed while the machine stood still", async () => {
  const balances = [undefined, 50_000, 47_000];
  await untilEqual("the charge", () => balances.shift(), 47_000, 0);
  assert.deepEqual(balances, []);
});

test("a wrong value fails as an assertion that shows it, and only no value at all is a deadline", async () => {
  await Promise.all([
    assert.rejects(
      untilEqual("the charge", () => 44_000, 47_000, 0),
      isAssertion(/^the charge: read 44000, expected 47000$/),
    ),
    assert.rejects(
      untilEqual<number>("the charge", () => undefined, 47_000, 0),
      isDeadline,
    ),
  ]);
});

test("a box that does not answer is asked again only in a cluster", async () => {
  const refused = new Error("connection refused");
  const failFirst = (failures: number, balance: number) => (): number => {
    if (failures-- > 0) throw refused;
    return balance;
  };
  await Promise.all([
    assert.rejects(untilEqual("the charge", failFirst(1, 47_000), 47_000, 0), refused),
    untilEqualInCluster("the charge", failFirst(1, 47_000), 47_000, 0),
    assert.rejects(untilEqualInCluster("the charge", failFirst(1, 44_000), 47_000, 0), isAssertion(/44000/)),
    assert.rejects(untilEqualInCluster("the charge", failFirst(Infinity, 0), 47_000, 0), {
      name: "DeadlineError",
      cause: refused,
    }),
  ]);
});

test("a page with a wrong amount fails as an assertion, and a page without amounts is late", async () => {
  const missingOn = (text: string): Locator =>
    ({
      waitFor: () => Promise.reject(new errors.TimeoutError("locator.waitFor")),
      count: async () => 0,
      page: () => ({ locator: () => ({ ariaSnapshot: async () => text }) }),
    }) as unknown as Locator;
  await assert.rejects(waitForAmount(missingOn("Crédit 4,40 €")), isAssertion(/4,40 €/));
  await assert.rejects(waitForAmount(missingOn("Chargement…")), isDeadline);
});
