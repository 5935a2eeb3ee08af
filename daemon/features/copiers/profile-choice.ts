// Finds the profile that an administrator chooses for a copier.
import type { Core } from "../../core.ts";
import { copierProfiles, findProfile } from "./profiles.ts";
import type { Copier } from "../../domain/copier.ts";
import type { CopierName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";

/** Name of the profile that a change chooses, also by a brand that shares it. undefined: the change leaves it as it is given. */
export function chosenProfile(
  { accounting }: Core,
  name: CopierName,
  change: Partial<Pick<Copier, "interface" | "profile">>,
): string | Refusal | undefined {
  const before = accounting.query({ name: "copiers" }).find((each) => each.name === name);
  const way = change.interface ?? before?.interface ?? "none";
  if (!change.profile || change.profile === before?.profile || way === "none") return undefined;
  const names = copierProfiles.flatMap((profile) => (profile.interface === way ? [profile.name] : []));
  return (
    findProfile(way, change.profile)?.name ?? refuse("copier-profile-unknown", { profiles: names.join(", ") })
  );
}
