// Undoes payments and settlements that an operator booked by mistake, so that they leave the takings and the VAT too.

import type { Core } from "#core.ts";
import { callerNameOf } from "#domain/access/actor.ts";
import {
  type CommandId,
  type RowId,
  requestCommandId,
  takeBackCommandId,
  type UserId,
  undoIdOf,
} from "#domain/ids.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { type ActRequest, applyToEach } from "#http/bulk-actions.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import type { TopUpReversal } from "./routes/top-ups.ts";

/** Takes back what the caller's own request with this idempotency key booked for the users, or one row. */
export async function takeBackTopUps(
  core: Core,
  { key, row, users, reason }: TopUpReversal,
  { by, language }: Omit<ActRequest, "id">,
): Promise<BulkResultView | Refusal> {
  const { accounting } = core;
  const nameOf = (id: UserId): string => accounting.query({ name: "user", id })?.name ?? id;
  if (row !== undefined) {
    const [user, ...others] = users as UserId[];
    if (user === undefined || others.length > 0) return notFound("receipt", row);
    const reversal = { by, id: takeBackCommandId(row as RowId), row: row as RowId, reason };
    const outcome = await accounting.execute({ name: "take-back-top-up", user, ...reversal });
    // A refusal is the whole answer, so that the request can wait for a password or a second administrator.
    return isRefusal(outcome) ? outcome : { done: [user], failed: [] };
  }
  if (key === undefined) return badInput("key", "key");
  const request = requestCommandId(callerNameOf(by), key);
  const takeBack = async (user: UserId, payment: CommandId): Promise<Refusal | undefined> => {
    const reversal = { by, id: undoIdOf(payment), user, reason };
    const outcome = await accounting.execute({ name: "take-back-top-up", payment, ...reversal });
    return isRefusal(outcome) ? outcome : undefined;
  };
  // A bulk action has one command for each user. A request for one user is itself the command.
  const act = async (user: UserId): Promise<Refusal | undefined> => {
    const refusal = await takeBack(user, `${request}.${user}` as CommandId);
    return refusal?.refused === "no-such-thing" ? takeBack(user, request) : refusal;
  };
  return applyToEach(core, language, users as UserId[], act, nameOf);
}
