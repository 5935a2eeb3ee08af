// Tests a command that gets no answer and is retried at another box. If the retry was refused, the original
// command must not charge the user when it finally arrives.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { decideOnKeys } from "#state/decide/on-keys.ts";
import { amelie, createSchool, operator } from "../school.ts";
import { box } from "../world.ts";

/** Sets up Amélie with five euros, and returns a function that decides commands. */
function setUp(): (command: Command, again?: boolean) => Outcome {
  const texts = new Map(
    [...createSchool().records].map(([key, { value, revision }]) => [
      key,
      { value: JSON.stringify(value), revision },
    ]),
  );
  let revision = 100;
  return (command, again = false) => {
    const { outcome, writes } = decideOnKeys(command, (key) => texts.get(key), {
      at: 0,
      box,
      order: 0,
      ...(again ? { again } : {}),
    });
    revision++;
    for (const [key, value] of writes) if (value !== undefined) texts.set(key, { value, revision });
    return outcome;
  };
}

const take = (id: string): Command<"adjust"> => ({
  name: "adjust",
  by: operator,
  id: id as CommandId,
  user: amelie,
  amount: money(-60_000),
  reason: "paid out",
});
const payIn = {
  name: "top-up",
  by: operator,
  id: "c-in" as CommandId,
  user: amelie,
  amount: money(20_000),
  reason: "cash",
} as const;

test("if a debit's retry was refused for lack of credit, the delayed first request is refused too, even after a top-up", () => {
  const ask = setUp();
  const no = { refused: "account-limit-reached" };
  assert.partialDeepStrictEqual(ask(take("c-1"), true), no);
  ask(payIn);
  assert.partialDeepStrictEqual(ask(take("c-1")), no);
  assert.deepEqual(ask(take("c-2")), { balance: 10_000 }, "nothing else of it was written");
});

test("a debit that was refused on its only attempt can be submitted again under the same id", () => {
  const ask = setUp();
  assert.ok("refused" in (ask(take("c-1")) as object));
  ask(payIn);
  assert.deepEqual(ask(take("c-1")), { balance: 10_000 });
});
