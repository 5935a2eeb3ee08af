// Commands that book money on one account, such as `topup` and `adjust`. Each run uses one idempotency key,
// so retries book only once.
import { amount, type Command, command, keyOption, reasonOption } from "#cli/declare.ts";
import type { MovementWith } from "#domain/money/movement.ts";

export const movementOptions = { amount: amount(), reason: reasonOption.required(), key: keyOption };

/** One command for each kind of change of credit that an operator enters by hand. */
const manualMovements: Record<MovementWith<{ manual: true }>, Command> = {
  "top-up": command("topup <login> <amount>", {
    options: movementOptions,
    route: "POST /api/v1/users/{login}/top-ups",
    // A key that was typed may be typed at another box too. A remote box may be too old for `onlyHere`.
    input: ({ amount, reason, once }, { local }) => ({
      amount,
      reason,
      onlyHere: (local && once === undefined) || undefined,
    }),
    json: ({ balance, alone, deferred }, { login, amount }) => ({
      login,
      amount,
      balance,
      ...(alone && { alone }),
      ...(deferred && { deferred }),
    }),
    done: "cli.topped-up",
    show: ({ say }, { alone, deferred }) =>
      alone && say(deferred ? "cluster.paid-in-deferred" : "cluster.paid-in-alone"),
  }),
  correction: command("adjust <login> <amount>", {
    options: movementOptions,
    route: "POST /api/v1/users/{login}/adjustments",
    json: ({ balance }, { login, amount }) => ({ login, amount, balance }),
    done: "cli.adjusted",
  }),
};

export const moneyCommands = Object.values(manualMovements);
