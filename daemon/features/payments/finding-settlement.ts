// Settles a payment finding, with or without credit for a user.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { Money } from "#domain/money/money.ts";
import { noSuchUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import type { paymentFindingRoutes } from "./routes/payment-findings.ts";

type Settlement = Call<
  (typeof paymentFindingRoutes)["POST /api/v1/payment-findings/{finding}/settlement"]
>["body"];

/** Returns whom a settlement would credit, and how much: by default the amount of the finding. */
export function planFindingCredit(
  { accounting }: Core,
  finding: string,
  settlement: Settlement,
): { readonly login: string; readonly amount: Money } | undefined {
  const { login } = settlement;
  const amount = settlement.amount ?? accounting.query({ name: "payment-finding", id: finding })?.amount;
  return login === undefined || amount === undefined ? undefined : { login, amount };
}

export async function settleFinding(
  { accounting }: Core,
  finding: string,
  { login, amount, unpaid, reason }: Settlement,
  by: Actor,
): Promise<Outcome<"settle-payment-finding">> {
  const user = login === undefined ? undefined : accounting.query({ name: "user-by-login", login });
  if (login !== undefined && !user) return noSuchUser(login);
  return accounting.execute({
    name: "settle-payment-finding",
    by,
    finding,
    reason,
    ...defined({ user: user?.id, amount, unpaid }),
  });
}
