// Transfers credit from one user to another.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { noSuchUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import type { transferRoutes } from "./routes/transfers.ts";

type TransferRequest = Call<(typeof transferRoutes)["POST /api/v1/me/transfers"]>["body"];

/** Stands between the giver's and the receiver's login in the reason of a transfer. */
export const transferArrow = " → ";

export async function transferCredit(
  { accounting }: Core,
  me: User,
  request: TransferRequest,
  { by, id }: { readonly by: Actor; readonly id: CommandId },
): Promise<Outcome<"transfer"> & { toName?: string }> {
  // Match the exact login only, so that users cannot search for other people's names.
  const to = accounting.query({ name: "user-by-login", login: request.to });
  if (!to) return noSuchUser(request.to);
  const reason = `${me.login}${transferArrow}${to.login}`;
  const outcome = await accounting.execute({
    name: "transfer",
    by,
    id,
    user: me.id,
    to: to.id,
    amount: request.amount,
    reason,
  });
  return isRefusal(outcome) ? outcome : { ...outcome, ...defined({ toName: to.name || undefined }) };
}
