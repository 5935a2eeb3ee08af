// Delegations: a user lets another release their jobs until a given day.
import type { Delegation } from "../../domain/delegation.ts";
import type { UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { DelegationsView } from "./routes/delegations.ts";
import { beginningOf, dayAt } from "../../runtime/days.ts";
import { withUser } from "../../http/find-user.ts";
import type { Core } from "../../core.ts";

interface DelegationRequest {
  readonly to: string;
  /** Last day. */
  readonly until: string;
  readonly by: Actor;
}

export function give(
  deps: Core,
  user: User,
  { to, until, by }: DelegationRequest,
): Promise<DelegationsView | Refusal> | Refusal {
  return withUser(deps, to, async (assistant) => {
    const endsAt = endOf(until, deps.zone);
    const given = await deps.accounting.execute({
      name: "set-delegation",
      by,
      user: user.id,
      to: assistant.id,
      endsAt,
    });
    return isRefusal(given) ? given : delegationsOf(deps, user);
  });
}

export const end = (deps: Core, user: User, to: string, by: Actor) =>
  withUser(deps, to, (assistant) =>
    deps.accounting.execute({ name: "remove-delegation", by, user: user.id, to: assistant.id }),
  );

/** A day and a half after midnight is the next day. */
const endOf = (day: string, zone: string): number =>
  beginningOf(dayAt(beginningOf(day, zone) + 36 * 60 * 60_000, zone), zone);

export function delegationsOf(deps: Core, { id }: User): DelegationsView {
  const all = deps.accounting.query({ name: "delegations", user: id });
  const views = (of: (delegation: Delegation) => UserId | undefined): DelegationsView["given"] =>
    all.flatMap((delegation) => {
      const other = of(delegation);
      const user = other && deps.accounting.query({ name: "user", id: other });
      return user ? [{ login: user.login, name: user.name, until: delegation.endsAt }] : [];
    });
  return {
    given: views(({ from, to }) => (from === id ? to : undefined)),
    received: views(({ from, to }) => (to === id ? from : undefined)),
  };
}
