// Decides commands on a scratch copy of the state, so that a preview runs the code of the act and stores nothing.
import { defined } from "#domain/defined.ts";
import type { AccountId } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { safeguardsOf } from "../access/request-safeguards.ts";
import { type Command, type Outcome, offlineRuleOf } from "../commands.ts";
import { type Key, keys } from "./keys.ts";
import { parseStored } from "./long-records.ts";
import type { StateReader } from "./reader.ts";
import type { ReadableKeys } from "./records.ts";

export type DecideLocally = (
  command: Command,
  read: ReadableKeys["get"],
  browserToken?: string,
) => { readonly outcome: Outcome; readonly writes: ReadonlyMap<string, string | undefined> };

/** Later commands, and the reads of single records, see what was rehearsed. Scans and indexes do not. */
export function startRehearsal(state: StateReader, readStored: ReadableKeys["get"], decide: DecideLocally) {
  const written = new Map<string, string | undefined>();
  const read: ReadableKeys["get"] = (key) => {
    const value = written.get(key);
    return written.has(key) ? (value === undefined ? value : { value, revision: -1 }) : readStored(key);
  };
  const get = (key: Parameters<StateReader["get"]>[0]): unknown => {
    const value = written.get(key);
    return written.has(key) ? value && parseStored(key, value, read) : state.get(key);
  };
  // What is derived from a kept list is cached by that array, so a rehearsal must not share it.
  const copies = new WeakMap<object, unknown>();
  const scan = (...args: Parameters<StateReader["scan"]>): unknown => {
    const records = state.scan(...args);
    if (!copies.has(records)) copies.set(records, Array.isArray(records) ? [...records] : records);
    return copies.get(records);
  };
  let lastWrites: ReadonlyMap<string, string | undefined> = new Map();
  const listLastRows = (): string[] =>
    [...lastWrites].flatMap(([key, value]) => (key.startsWith("/k/row/") && value ? [value] : []));
  const execute = (command: Command, browserToken?: string): Outcome => {
    if (state.isAlone && !offlineRuleOf(command.name).startsWith("journal")) return refuse("box-cut-off");
    // Re-authentication and the approval of an amount are asked for the whole act, before it begins.
    const safeguards = defined({ administrators: safeguardsOf(command.by)?.administrators });
    const { outcome, writes } = decide({ ...command, safeguards }, read, browserToken);
    lastWrites = writes;
    for (const [key, value] of writes) if (!key.startsWith("/k/")) written.set(key, value);
    const { lent, account } = (isRefusal(outcome) && outcome.with) || {};
    if (!lent || !account) return outcome;
    // The real command would recall the credit that is set aside at boxes.
    const key = keys.account(account as AccountId);
    const stored = JSON.parse(read(key)?.value ?? "{}") as Account;
    written.set(key, JSON.stringify({ ...stored, allowances: 0 }));
    return stored.allowances > 0 ? execute(command, browserToken) : outcome;
  };
  const describe = (): StateReader["rehearsal"] => {
    const parsed = new Map<string, unknown>();
    // Every sample reads the settings again, and each person is read once.
    const getParsed = (key: string): unknown => {
      if (/^\/q\/(user|account)\//.test(key)) return get(key as Key);
      if (!parsed.has(key)) parsed.set(key, get(key as Key));
      return parsed.get(key);
    };
    return { today: state, written: { keys: new Set(written.keys()), get: getParsed } };
  };
  const members = { get: { value: get }, scan: { value: scan }, rehearsal: { get: describe } };
  return { execute, listLastRows, reader: Object.create(state, members) as StateReader };
}
