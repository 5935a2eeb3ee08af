// Finds the owner and the time zone of a quota.
import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import type { QuotaOwner } from "#domain/limits/quota.ts";
import type { Refusal } from "#domain/refusal.ts";
import { withUser } from "#http/find-user.ts";

/**
 * Runs `act` on the owner of a quota. If the owner is a user, the login that the API uses is first converted
 * to the user id that the stored state uses.
 */
export function withOwner<A>(
  core: Core,
  { kind, name }: QuotaOwner,
  act: (owner: QuotaOwner) => A,
): A | Refusal {
  return kind === "user" ? withUser(core, name, ({ id }) => act({ kind, name: id })) : act({ kind, name });
}

/** Returns the zone to save with a quota. Until the place has one, that of the user's site serves. */
export function zoneOf({ accounting, zone }: Core, { kind, name }: QuotaOwner): string {
  const ofPlace = accounting.query({ name: "calendar" }).zone;
  if (ofPlace !== undefined) return ofPlace;
  const site = kind === "user" ? accounting.query({ name: "user", id: name as UserId })?.site : undefined;
  return (
    (site === undefined
      ? undefined
      : accounting.query({ name: "unit", kind: "site", unit: site })?.unit.zone) ?? zone
  );
}
