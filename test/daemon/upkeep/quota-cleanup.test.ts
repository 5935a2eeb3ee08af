// Tests which quota accounts and allowances the store keeps, at a box of a cluster.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type AccountingDeps, BoxAccounting } from "#accounting.ts";
import type { StateStore } from "#cluster/index.ts";
import { partial } from "#test/fakes/partial.ts";
import { trimStore } from "#upkeep/expired-record-cleanup.ts";

const now = Date.UTC(2030, 2, 1);
const september = "quota.user.ann.pages.2029-09-01";
const year = "quota.department.arts.pages.2029-09-01";

const accountOf = (id: string, next: string, allowances: number) =>
  [`/q/account/${id}`, { id, next, allowances, reserved: 0, balance: 5 }] as const;
const allowanceOf = (account: string, returned: number) =>
  [`/q/allowance/box/${account}`, { account, granted: 100, returned, spent: 0, paidIn: 0, at: 0 }] as const;

/** Returns the keys that stay. The box's own view shows nothing set aside, and has revisions of its own. */
async function trim(t: TestContext, ...records: (readonly [string, object])[]): Promise<string[]> {
  const stored = new Map(records);
  const viewOf = (revision: number, own: object) =>
    partial<AccountingDeps["replica"]>({
      revision,
      follow: () => () => undefined,
      get: () => undefined,
      scan: (prefix: string) =>
        [...stored]
          .filter(([key]) => key.startsWith(prefix))
          .map(([key, record]) => ({ key, revision, value: JSON.stringify({ ...record, ...own }) })),
    });
  const commit: StateStore["commit"] = async ({ compares }) => {
    const committed = compares.every(({ revision }) => revision === 1);
    if (committed) for (const { key } of compares) stored.delete(key);
    return partial<Awaited<ReturnType<typeof commit>>>({ committed });
  };
  const parts = { replica: viewOf(2, { allowances: 0 }), booked: viewOf(1, {}), store: { commit } };
  const accounting = new BoxAccounting(
    partial({
      ...parts,
      now: () => now,
      box: undefined,
      domains: undefined,
      engines: undefined,
      isBoxSilent: undefined,
    }),
  );
  t.after(() => accounting.close());
  await trimStore({
    accounting,
    books: { findCommand: () => [] },
    clock: { now: () => now },
  });
  return [...stored.keys()];
}

test("cleanup deletes an ended quota period's records, unless a box still holds pages from it for offline printing", async (t) => {
  assert.deepEqual(await trim(t, accountOf(september, "2029-10-01", 0), allowanceOf(september, 100)), []);
  assert.equal((await trim(t, accountOf(september, "2029-10-01", 100), allowanceOf(september, 0))).length, 2);
});

test("cleanup leaves the records of a current quota period, even if a box has returned all its pages for offline printing", async (t) => {
  assert.equal((await trim(t, accountOf(year, "2030-09-01", 0), allowanceOf(year, 100))).length, 2);
});

test("cleanup deletes a box's page reservation whose quota no longer exists", async (t) => {
  assert.deepEqual(await trim(t, allowanceOf(september, 0)), []);
});
