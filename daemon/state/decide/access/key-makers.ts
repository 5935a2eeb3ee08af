// Ties API keys to the rights of their makers, whichever command changes those rights.
import { isProgram, isUser, keyOfActor, signerOf } from "#domain/access/actor.ts";
import { type ApiKey, isKeyExpired, makerOf } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import { findActingUser, traceFirstMaker } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { RecordChange } from "#state/storage/record-table.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandHeader } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

/**
 * Brings the keys in line with the users that a command changed. A key ends when its maker is no longer an
 * administrator of everything, and does not come back if they become one again.
 */
export function followMakers(
  view: View,
  command: CommandHeader,
  changes: readonly RecordChange<User>[],
): void {
  const concerned = changes.filter(
    ({ before, after }) => before?.roles?.includes("administrator") || after?.login === "",
  );
  if (concerned.length === 0 && !view.writes.has(keys.meta) && !view.writes.has(keys.apiKeys)) return;
  for (const [name, stored] of Object.entries(view.get(keys.apiKeys) ?? {})) {
    // A later version may keep other things beside the keys.
    if (stored.name !== name) continue;
    const key = followMaker(view, stored, concerned);
    if (JSON.stringify(key) === JSON.stringify(stored)) continue;
    view.put(keys.apiKeys, { ...view.get(keys.apiKeys), [name]: key });
    if (isKeyExpired(key, view.at) && !isKeyExpired(stored, view.at))
      appendAuditRow(view, command, "api key ended", name);
  }
}

function followMaker(view: View, stored: ApiKey, changes: readonly RecordChange<User>[]): ApiKey {
  const key = withMakers(view, stored);
  const change = changes.find(({ before }) => before && before.id === makerOf(key));
  const hasLostRights = change !== undefined && !isActiveAdministrator(change.after, view.at);
  const signer = signerOf({
    by: key.by,
    ...defined({ byUser: keyOfActor(key.by) ? undefined : makerOf(key) }),
  });
  const isErased = changes.some(({ before, after }) => after?.login === "" && isUser(signer, before));
  const erased = isErased ? { by: "" } : {};
  const { makerEndsAt, ...rest } = key;
  if (!change || (makerEndsAt !== undefined && makerEndsAt <= view.at)) return { ...key, ...erased };
  return { ...rest, ...erased, ...defined({ makerEndsAt: hasLostRights ? view.at : change.after?.endsAt }) };
}

/** Adds the makers to a key from before they were recorded, going by the state before the command. */
export function withMakers(view: View, key: ApiKey): ApiKey {
  if (key.makers) return key;
  const first = traceFirstMaker(view.earlier, key);
  if (isProgram(first)) return { ...key, makers: [] };
  const maker = findActingUser(view.earlier, first);
  if (maker && isActiveAdministrator(maker, view.at))
    return { ...key, makers: [maker.id], ...defined({ makerEndsAt: maker.endsAt }) };
  return { ...key, makers: maker ? [maker.id] : [], orphaned: true };
}
