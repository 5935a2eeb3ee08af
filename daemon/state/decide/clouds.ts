// Permissions to read users' files in clouds: one for each cloud, the newest.
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";

const done = { done: true } as const;

/** Stores a user's permission for one cloud, over the one before. */
export function setCloudAccess(
  { user: id, access }: Command<"set-cloud-access">,
  view: View,
  { at }: Stamp,
): { done: true } | Refusal {
  const user = view.get(keys.user(id));
  if (!user || user.closed) return refuse("no-such-thing", { kind: "user", name: id });
  const before = view.get(keys.clouds(id)) ?? {};
  view.put(keys.clouds(id), { ...before, [access.kind]: { ...before[access.kind], ...access, since: at } });
  return done;
}

/** Forgets a user's permission for one cloud. */
export function removeCloudAccess(
  { user, kind }: Command<"remove-cloud-access">,
  view: View,
): { done: true } {
  const { [kind]: access, ...others } = view.get(keys.clouds(user)) ?? {};
  if (!access) return done;
  if (Object.keys(others).length === 0) view.delete(keys.clouds(user));
  else view.put(keys.clouds(user), others);
  return done;
}
