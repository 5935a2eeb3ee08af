// Tests what the core asserts where it writes an account. Each mistake is planted in the writes of a real decision.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Bug } from "#domain/bug.ts";
import { type CommandId, userAccount } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { checkAssertions } from "#features/diagnosis/findings/data.ts";
import type { Command } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { decideOnKeys } from "#state/decide/on-keys.ts";
import { type Key, keys, type RecordOf } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import { accountOf } from "../limits/budget-fixtures.ts";
import { sendJob } from "../limits/counted-jobs.ts";
import { amelie, asAmelie, byBox, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";

const key = keys.account(userAccount(amelie));
const topUp: Command = {
  name: "top-up",
  by: operator,
  id: "more" as CommandId,
  user: amelie,
  amount: money(1_000),
  reason: "cash",
};

/** Decides a command whose code stores Amélie's account with a mistake. */
function decideWrongly(world: World, command: Command, mistake: (right: Account) => object): void {
  class WrongView extends View {
    override put<K extends Key>(at: K, value: RecordOf<K>): void {
      super.put(
        at,
        at === key ? ({ ...(value as Account), ...mistake(value as Account) } as RecordOf<K>) : value,
      );
    }
  }
  decide(
    command,
    new WrongView((at) => world.records.get(at) ?? { value: undefined, revision: 0 }, world.stamp),
  );
}

const mistakes: Readonly<Record<string, (right: Account) => object>> = {
  "a balance moves by the sum of its rows": ({ balance }) => ({ balance: balance + 1 }),
  "an account counts its rows without a gap": ({ n }) => ({ n: n + 1 }),
  "an account reserves what its reservations and orders hold": ({ reserved }) => ({ reserved: reserved + 1 }),
  "an account sets aside what its boxes were lent": ({ allowances }) => ({ allowances: allowances + 1 }),
  "an account has whole amounts": () => ({ overdraft: 0.5 }),
  "an account is stored under its own id": () => ({ id: "user.other" }),
  "an account is not stored as a box shows it": () => ({ lent: true }),
  "no grant and no debt is negative": () => ({ granted: -1 }),
  "what is spent beyond a limit is owed": () => ({ overdraft: -1_000_000 }),
};

for (const [rule, mistake] of Object.entries(mistakes))
  test(`a payment, a reservation and an allowance each assert that ${rule}`, () => {
    const world = createSchool();
    const commands: readonly Command[] = [
      topUp,
      { name: "reserve", by: asAmelie, job: sendJob(world, 2), printer: hall, settler: box },
      { name: "grant-allowance", by: byBox, box, account: userAccount(amelie), wanted: money(0) },
    ];
    for (const command of commands) {
      decideWrongly(world, command, () => ({}));
      assert.throws(() => decideWrongly(world, command, mistake), new Bug(rule));
    }
  });

test("an account that was wrong before still takes payments", () => {
  const world = createSchool();
  world.apply(new Map([[key, { ...accountOf(world), reserved: 900_000, granted: -1 }]]));
  world.must(topUp);
  assert.equal(accountOf(world).balance, 51_000);
});

test("a broken assertion yields no writes, and becomes a finding", () => {
  const world = createSchool();
  const told: string[] = [];
  const read = (at: string) => {
    const value = at === key ? { ...accountOf(world), n: "1" } : world.get(at);
    return value === undefined ? undefined : { value: JSON.stringify(value), revision: 1 };
  };
  const stamp = { ...world.stamp, onBug: ({ message }: Bug) => void told.push(message) };
  assert.throws(() => decideOnKeys(topUp, read, stamp), Bug);
  assert.deepEqual(
    [...checkAssertions({ brokenAssertions: new Set(told) })],
    [
      {
        level: "needs",
        code: "assertion-broken",
        facts: { rules: "an account counts its rows without a gap" },
      },
    ],
  );
});
