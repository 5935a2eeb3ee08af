// Transfers credit from one user to another.
import { markOf } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { noSuchUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import type { transferRoutes } from "./routes/transfers.ts";
import type { CreditContext } from "./service.ts";

type TransferRequest = Call<(typeof transferRoutes)["POST /api/v1/me/transfers"]>["body"];

/** Stands between the giver's and the receiver's login in the reason of a transfer. */
export const transferArrow = " → ";

/** Each name that is shown counts once, so that nobody can collect the names of a whole site. */
export async function nameReceiver(
  { accounting, secrets, receiverAttempts }: CreditContext,
  me: User,
  login: string,
  address: string,
): Promise<Pick<User, "login" | "name"> | Refusal> {
  if (!accounting.query({ name: "transfers" })) return refuse("transfers-off");
  const to = accounting.query({ name: "user-by-login", login });
  if (!to) return noSuchUser(login);
  if (to.id === me.id) return badInput("login", "yourself");
  const count = { ...countOf("receivers", me.id), mark: markOf(secrets, to.id) };
  const isCounted = accounting.query({ name: "lock", subject: count.subject })?.marks?.includes(count.mark);
  const locked = isCounted
    ? undefined
    : await receiverAttempts.admit([count], { way: "web", user: me, address });
  return locked ?? { login: to.login, name: to.name || to.login };
}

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
