// Saves who pays for a group or a person, and shows it as the API does.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { OwnedPayerSetting, PayerOwner } from "#domain/limits/purse.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { completeView } from "#http/complete-view.ts";
import { withUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import type { PayerView, PursesView, payerRoutes } from "./routes/payers.ts";

export function toPayerView({ accounting }: Core, setting: OwnedPayerSetting): PayerView {
  const { owner, forbidsCredit, version = 0 } = setting;
  const login =
    owner.kind === "user" ? accounting.query({ name: "user", id: owner.name as UserId })?.login : undefined;
  return completeView({
    ...setting,
    kind: owner.kind,
    name: login ?? owner.name,
    allowsCredit: !forbidsCredit,
    version,
  });
}

/** Runs `act` on a group, or on the id of the user whose login is given. */
export const withPayerOwner = <A>(
  core: Core,
  typed: PayerOwner,
  act: (owner: PayerOwner) => A,
): A | Refusal =>
  typed.kind === "user"
    ? withUser(core, typed.name, ({ id }) => act({ kind: "user", name: id }))
    : act(typed);

type PayerChange = Call<(typeof payerRoutes)["PUT /api/v1/payers/{kind}/{name}"]>["body"];

export async function savePayer(
  core: Core,
  owner: PayerOwner,
  { allowsCredit, version, ...terms }: PayerChange,
  by: Actor,
): Promise<PayerView | Refusal> {
  const outcome = await core.accounting.execute({
    name: "set-payer",
    by,
    owner,
    setting: { ...terms, ...(allowsCredit ? {} : { forbidsCredit: true }) },
    ...defined({ version }),
  });
  return isRefusal(outcome) ? outcome : toPayerView(core, outcome.setting as OwnedPayerSetting);
}

export function showPurses(
  { accounting }: Core,
  user: UserId,
  query: { readonly activity?: string; readonly search?: string },
): PursesView | Refusal {
  const found = accounting.query({ name: "purses", user, ...query });
  if (!found) return notFound("user", user);
  const { purse, because, group } = found.preset;
  return {
    preset: purse,
    because,
    ...defined({ group }),
    purses: [...found.choices],
    ...(found.hasMore ? { hasMore: true as const } : {}),
  };
}
