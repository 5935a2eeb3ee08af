// Resolves the copier profile (the way to read a make of copier's counters) that an administrator chose, by
// name or by brand.
import type { Core } from "#core.ts";
import type { CopierName } from "#domain/ids.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { copierProfiles, findCopierProfile } from "./profiles.ts";

/**
 * Finds the copier profile that a change of settings asks for, by the profile's name or by a brand that uses
 * it. Returns undefined if the change needs no profile lookup.
 */
export function resolveProfile(
  { accounting }: Core,
  name: CopierName,
  change: Partial<Pick<Copier, "interface" | "profile">>,
): string | Refusal | undefined {
  const before = accounting.query({ name: "copiers" }).find((each) => each.name === name);
  const copierInterface = change.interface ?? before?.interface ?? "none";
  if (!change.profile || change.profile === before?.profile || copierInterface === "none") return undefined;
  const names = copierProfiles.flatMap((profile) =>
    profile.interface === copierInterface ? [profile.name] : [],
  );
  return (
    findCopierProfile(copierInterface, change.profile)?.name ??
    refuse("copier-profile-unknown", { profiles: names.join(", ") })
  );
}
