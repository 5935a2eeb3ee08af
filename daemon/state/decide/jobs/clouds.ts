// Stores users' permissions to read their cloud files, at most one per cloud service.

import type { UserId } from "#domain/ids.ts";
import type { CloudAccess, CloudKind } from "#domain/jobs/scans/cloud.ts";
import type { Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { findOpenUser } from "../users.ts";

export interface CloudCommands {
  "set-cloud-access": { input: { user: UserId; access: Omit<CloudAccess, "since"> }; answer: Done };
  "remove-cloud-access": { input: { user: UserId; kind: CloudKind }; answer: Done };
}

export const cloudCommands: CommandTable<CloudCommands> = {
  "set-cloud-access": { decide: setCloudAccess, ...usualRules.person("administrator") },
  "remove-cloud-access": { decide: removeCloudAccess, ...usualRules.person("administrator") },
};

type Command<N extends keyof CloudCommands> = CommandOf<CloudCommands, N>;

function setCloudAccess({ user: id, access }: Command<"set-cloud-access">, view: View): Done | Refusal {
  const user = findOpenUser(view, id);
  if ("refused" in user) return user;
  const before = view.get(keys.clouds(id)) ?? {};
  view.put(keys.clouds(id), {
    ...before,
    [access.kind]: { ...before[access.kind], ...access, since: view.at },
  });
  return done;
}

function removeCloudAccess({ user, kind }: Command<"remove-cloud-access">, view: View): Done {
  const { [kind]: access, ...others } = view.get(keys.clouds(user)) ?? {};
  if (!access) return done;
  if (Object.keys(others).length === 0) view.delete(keys.clouds(user));
  else view.put(keys.clouds(user), others);
  return done;
}
