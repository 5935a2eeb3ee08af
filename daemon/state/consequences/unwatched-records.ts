// Keeps the records that directories and scripts change, as they were before. The box that decides their commands
// does this, so each change is seen by one box, and nothing is added to the command or its transaction.
import { isTrustedProgram, keyNameOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { ChangeCause } from "#domain/reports/noticed-change.ts";
import type { Command } from "../commands.ts";
import { userFields } from "../fields/people.ts";
import { keys } from "../storage/keys.ts";
import { parseStored } from "../storage/long-records.ts";
import { isTerm } from "./affected-people.ts";
import type { EarlierRecords } from "./compared-states.ts";

type ReadKey = (key: string) => { readonly value: string } | undefined;

const userPrefix = "/q/user/";

/** A print notes `lastActivity`, which only proposes the next one's. */
const termsOfUser = (Object.keys(userFields) as (keyof User)[]).filter(
  (field) => userFields[field].decidesRelease !== false && field !== "lastActivity",
);

/** Says what sent a command, unless that was a person who saw what it would do, or a box about its own work. */
function findCause(command: Command, read: ReadKey): ChangeCause | undefined {
  const { by } = command;
  // A reading goes on by itself, also if an operator began it.
  if (command.name === "sync-person" || command.name === "leave-source")
    return { kind: "directory", name: command.source };
  if (command.name === "set-unit" && command.unit.source)
    return { kind: "directory", name: command.unit.source };
  if (command.name === "close-user") {
    if (parseUser(read(keys.user(command.user))?.value)?.leavingSince) return { kind: "directory" };
    if (by.kind === "box") return { kind: "day" };
  }
  const name = keyNameOf(by);
  return name !== undefined || isTrustedProgram(by) ? { kind: "script", ...defined({ name }) } : undefined;
}

const parseUser = (text: string | undefined): User | undefined => (text ? JSON.parse(text) : undefined);

export interface UnwatchedChange {
  readonly causes: readonly ChangeCause[];
  readonly earlier: EarlierRecords;
}

const maxCauses = 5;

export class UnwatchedRecords {
  #causes: ChangeCause[] = [];
  #terms = new Map<string, unknown>();
  /** Of a person only the changed fields are kept, in an object that all who changed alike share. */
  #people = new Map<string, Partial<User>>();
  #sharedFields = new Map<string, Partial<User>>();
  /** They had nothing to lose, whatever follows in the same run. */
  #newcomers = new Set<string>();
  #listener = (): void => undefined;

  /** The number of objects that are held. People who changed alike count once. */
  get size(): number {
    return this.#terms.size + this.#sharedFields.size;
  }

  /** Calls `listener` after each command of which something was kept. */
  follow(listener: () => void): void {
    this.#listener = listener;
  }

  /** Call it with every decision, before its commit. One that is never committed then compares as no change. */
  note(command: Command, read: ReadKey, writes: ReadonlyMap<string, string | undefined>): void {
    const cause = findCause(command, read);
    if (!cause) {
      // An operator has set something up with the newcomers in view, so they now have something to lose.
      if (this.#newcomers.size > 0 && command.by.kind === "operator" && writes.keys().some(isTerm))
        this.#newcomers.clear();
      return;
    }
    let isKept = false;
    for (const [key, text] of writes) {
      const isPerson = key.startsWith(userPrefix);
      if (!isPerson && !isTerm(key)) continue;
      const stored = read(key)?.value;
      if (isPerson ? this.#keepPerson(key, stored, text) : this.#keepTerm(key, stored, read, writes))
        isKept = true;
    }
    if (!isKept) return;
    const isKnown = this.#causes.some(
      ({ kind, name }) => kind === cause.kind && name === (cause.name ?? name),
    );
    if (!isKnown && this.#causes.length < maxCauses) this.#causes.push(cause);
    this.#listener();
  }

  #keepTerm(
    key: string,
    stored: string | undefined,
    read: ReadKey,
    writes: ReadonlyMap<string, string | undefined>,
  ): boolean {
    // A long record can change in its parts alone.
    if (stored === writes.get(key) && !writes.has(keys.part(key, 0))) return false;
    if (!this.#terms.has(key)) this.#terms.set(key, stored && parseStored(key, stored, read));
    return true;
  }

  #keepPerson(key: string, stored: string | undefined, text: string | undefined): boolean {
    if (this.#newcomers.has(key)) return true;
    const [before, after] = [parseUser(stored), parseUser(text)];
    if (!after || after.visit !== undefined) return false;
    if (!before) return Boolean(this.#newcomers.add(key));
    const changed = termsOfUser.filter(
      (field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]),
    );
    if (changed.length === 0) return false;
    const fields = {
      ...Object.fromEntries(changed.map((each) => [each, before[each]])),
      ...this.#people.get(key),
    };
    const description = JSON.stringify(Object.entries(fields));
    const shared = this.#sharedFields.get(description) ?? fields;
    this.#sharedFields.set(description, shared);
    this.#people.set(key, shared);
    return true;
  }

  /** Hands over what was kept, and begins anew. Returns undefined if people were only added. */
  take(readUser: (id: UserId) => User | undefined): UnwatchedChange | undefined {
    const [causes, terms, people, newcomers] = [this.#causes, this.#terms, this.#people, this.#newcomers];
    this.#causes = [];
    this.#terms = new Map();
    this.#people = new Map();
    this.#sharedFields = new Map();
    this.#newcomers = new Set();
    if (terms.size + people.size === 0) return undefined;
    const get = (key: string): unknown => {
      const fields = people.get(key);
      const user = fields && readUser(key.slice(userPrefix.length) as UserId);
      return user ? { ...user, ...fields } : terms.get(key);
    };
    const all = [...terms.keys(), ...people.keys(), ...newcomers];
    return { causes, earlier: { keys: () => all, get } };
  }
}
