// Undoes payments that an operator has just booked by mistake, so that they leave the takings and the VAT too.
import type { Core } from "#core.ts";
import { type CommandId, requestCommandId, rowId, type UserId, undoIdOf } from "#domain/ids.ts";
import { movementOfRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { type ActRequest, applyToEach } from "#http/bulk-actions.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import type { Command } from "#state/commands.ts";
import { creditOriginsFrom } from "#state/feature-levels.ts";
import type { TopUpReversal } from "./routes/top-ups.ts";

/** Takes back what the caller's own request with this idempotency key booked for the users. */
export function takeBackTopUps(
  core: Core,
  { key, users, reason }: TopUpReversal,
  { by, language }: Omit<ActRequest, "id">,
): Promise<BulkResultView> {
  const { accounting } = core;
  const request = requestCommandId(by.name, key);
  const takeBack = async (user: UserId, payment: CommandId): Promise<Refusal | undefined> => {
    const reversal = { by, id: undoIdOf(payment), user, reason };
    const outcome =
      accounting.query({ name: "level" }) < creditOriginsFrom
        ? await correctPayment(core, payment, reversal)
        : await accounting.execute({ name: "take-back-top-up", payment, ...reversal });
    return isRefusal(outcome) ? outcome : undefined;
  };
  // A bulk action has one command for each user. A request for one user is itself the command.
  const act = async (user: UserId): Promise<Refusal | undefined> => {
    const refusal = await takeBack(user, `${request}.${user}` as CommandId);
    return refusal?.refused === "no-such-thing" ? takeBack(user, request) : refusal;
  };
  const nameOf = (id: UserId): string => accounting.query({ name: "user", id })?.name ?? id;
  return applyToEach(core, language, users as UserId[], act, nameOf);
}

/** Until every box can reverse a payment, its amount is taken back by a correction. It stays in the takings. */
async function correctPayment(
  core: Core,
  payment: CommandId,
  reversal: Omit<Command<"adjust">, "name" | "amount">,
): Promise<object | Refusal> {
  await core.catchUp();
  const row = core.books.entry(rowId(payment, 0))?.row;
  const amount = row?.user === reversal.user && movementOfRow(row) === "top-up" ? row.legs[0]?.amount : 0;
  return amount && amount > 0
    ? core.accounting.execute({ name: "adjust", ...reversal, amount: money(-amount), own: true })
    : notFound("receipt", payment);
}
