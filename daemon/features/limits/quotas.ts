// Finds the owner and the time zone of a quota.
import type { Core } from "../../core.ts";
import type { UserId } from "../../domain/ids.ts";
import type { QuotaOwner } from "../../domain/quota.ts";
import type { Refusal } from "../../domain/refusal.ts";
import { withUser } from "../../http/find-user.ts";

/** People are named by their login here, and known by their id in the state. */
export function withOwner<A>(
  deps: Core,
  { kind, name }: QuotaOwner,
  act: (owner: QuotaOwner) => A,
): A | Refusal {
  return kind === "user" ? withUser(deps, name, ({ id }) => act({ kind, name: id })) : act({ kind, name });
}

/** A site's own midnight counts for its people. */
export function zoneOf({ accounting, zone }: Core, { kind, name }: QuotaOwner): string {
  const site = kind === "user" ? accounting.query({ name: "user", id: name as UserId })?.site : undefined;
  return (
    (site === undefined
      ? undefined
      : accounting.query({ name: "unit", kind: "site", unit: site })?.unit.zone) ?? zone
  );
}
