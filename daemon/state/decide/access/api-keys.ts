// Decides the commands that create, take over and revoke API keys and record their use.

import { listRecent, withRecent } from "#domain/access/account-control.ts";
import { type Actor, actorOfKey, keyNameOf } from "#domain/access/actor.ts";
import { type ApiKey, maxApiKeys } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findActingKey, findActingUser } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { KeyReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { withMakers } from "./key-makers.ts";

export interface ApiKeyCommands {
  /** Refused if a key with that name exists: API keys are immutable. */
  "add-api-key": { input: { key: Pick<ApiKey, "name" | "hash" | "scopes" | "endsAt"> }; answer: ApiKey };
  "end-api-key": { input: { key: string }; answer: Done };
  /** Makes the sender the key's maker. A key that ended with its former maker's rights works again. */
  "take-over-api-key": { input: { key: string }; answer: ApiKey };
  "see-api-key": { input: { key: string }; answer: Done };
}

export const apiKeyCommands: CommandTable<ApiKeyCommands> = {
  "add-api-key": { decide: addApiKey, ...usualRules.operator("administrator") },
  "end-api-key": { decide: endApiKey, ...usualRules.operator("administrator") },
  "take-over-api-key": { decide: takeOverApiKey, ...usualRules.operator("administrator") },
  "see-api-key": { decide: seeApiKey, ...usualRules.anyBox("none") },
};

type Command<N extends keyof ApiKeyCommands> = CommandOf<ApiKeyCommands, N>;

const listApiKeys = (view: KeyReader): Readonly<Record<string, ApiKey>> => view.get(keys.apiKeys) ?? {};

/** Finds an API key by its name, also an expired one. */
const apiKeyOf = (view: KeyReader, name: string): ApiKey | undefined => entryOf(listApiKeys(view), name);

function addApiKey(command: Command<"add-api-key">, view: View): ApiKey | Refusal {
  const { name, hash, scopes } = command.key;
  if (apiKeyOf(view, name)) return refuse("already-exists", { kind: "api-key", name });
  if (Object.keys(listApiKeys(view)).length >= maxApiKeys)
    return badInput("keys", "too-many", { n: maxApiKeys });
  const { by } = command;
  // A key that is made by a key does not outlast it.
  const ends = [command.key.endsAt, findActingKey(view, by)?.endsAt].filter((end) => end !== undefined);
  const end = ends.length === 0 ? {} : { endsAt: Math.min(...ends) };
  const key: ApiKey = {
    name,
    hash,
    scopes,
    createdAt: view.at,
    by: by.name,
    ...end,
    ...originOf(view, by),
  };
  view.put(keys.apiKeys, { ...listApiKeys(view), [name]: key });
  failRequestsOf(view, actorOfKey(name));
  appendAuditRow(view, command, "api key added", name, scopes.join(", "));
  return key;
}

/** Ends the open requests of a deleted key, which would otherwise run with the rights of its namesake. */
function failRequestsOf(view: View, actor: string): void {
  for (const act of Object.values(view.get(keys.largeActs) ?? {}))
    if (act.by === actor && (act.state === "waiting" || act.state === "approved"))
      view.put(keys.largeActs, { ...view.get(keys.largeActs), [act.id]: { ...act, state: "failed" } });
}

type KeyOrigin = Pick<ApiKey, "makers" | "makerEndsAt" | "ofBox" | "orphaned" | "setBy">;

/** Says whose a new key is. One that is made by a key belongs to the same people. */
function originOf(view: View, actor: Actor): KeyOrigin {
  const parent = findActingKey(view, actor);
  const user = findActingUser(view, actor);
  const { makers, makerEndsAt, ofBox, orphaned, setBy }: KeyOrigin = parent
    ? withMakers(view, parent)
    : { makers: user ? [user.id] : [], ...defined({ makerEndsAt: user?.endsAt, setBy: user?.setBy }) };
  const others = listRecent(setBy, view.at);
  const recent = others.length === 0 ? undefined : withRecent({}, others, view.at);
  return defined({ makers, makerEndsAt, ofBox, orphaned, setBy: recent });
}

/** The former makers stay recorded, because they may still know the key's token. */
function takeOverApiKey(command: Command<"take-over-api-key">, view: View): ApiKey | Refusal {
  const stored = apiKeyOf(view, command.key);
  if (!stored) return notFound("api-key", command.key);
  const by = command.by.name;
  if (keyNameOf(command.by) !== undefined) return refuse("account-authorization-failed");
  const { makerEndsAt: _end, ofBox: _box, orphaned: _left, makers = [], ...kept } = withMakers(view, stored);
  const user = findActingUser(view, command.by);
  const key: ApiKey = user
    ? {
        ...kept,
        by,
        makers: [...makers.filter((id) => id !== user.id), user.id],
        ...defined({ makerEndsAt: user.endsAt }),
      }
    : { ...kept, by, makers, ofBox: true };
  view.put(keys.apiKeys, { ...listApiKeys(view), [key.name]: key });
  appendAuditRow(view, command, "api key taken over", key.name);
  return key;
}

function endApiKey(command: Command<"end-api-key">, view: View): Done | Refusal {
  if (!apiKeyOf(view, command.key)) return notFound("api-key", command.key);
  const { [command.key]: _ended, ...rest } = listApiKeys(view);
  view.put(keys.apiKeys, rest);
  appendAuditRow(view, command, "api key ended", command.key);
  return done;
}

function seeApiKey({ key: name }: Command<"see-api-key">, view: View): Done {
  const key = apiKeyOf(view, name);
  if (key) view.put(keys.apiKeys, { ...listApiKeys(view), [name]: { ...key, seenAt: view.at } });
  return done;
}
