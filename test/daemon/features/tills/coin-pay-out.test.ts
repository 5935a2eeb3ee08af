// Tests what becomes of change that was debited, and did not come out.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { Hopper } from "#devices/index.ts";
import type { TillName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { payOutCoins } from "#features/tills/devices/coin-pay-out.ts";
import type { Command } from "#state/commands.ts";
import { partial } from "#test/fakes/partial.ts";

test("change that did not come out is listed on the till if its account was closed meanwhile", async () => {
  const commands: Command[] = [];
  const execute = async (command: Command) => {
    commands.push(command);
    return command.name === "top-up" ? refuse("account-closed") : { done: true };
  };
  const paid = await payOutCoins(
    {
      accounting: { execute } as unknown as Accounting,
      till: "coins" as TillName,
      title: "Coins",
      by: { kind: "box", name: "main" },
      file: "f",
      hoppers: [partial<Hopper>({ name: "ten", countDispensed: async () => 1 })],
    },
    {
      kind: "back",
      n: 5,
      at: 7,
      user: "u-hugo" as UserId,
      amount: money(3_000),
      orders: [{ hopper: "ten", cents: 10, coins: 3, before: 0 }],
    },
    false,
  );
  assert.equal(paid, 1_000);
  assert.partialDeepStrictEqual(commands.at(-1), {
    name: "report-unclaimed",
    unclaimed: { at: 7, amount: 2_000 },
  });
});
