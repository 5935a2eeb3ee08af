// Reads and writes the users, groups and memberships of one SCIM source in the replicated state.
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName } from "#domain/ids.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";
import { maxScimMembersAtOnce, type ScimMembership, type ScimResource, type ScimType } from "./rules/scim.ts";
import { ScimError } from "./scim-error.ts";
import { foldCase, listValuesAt, type NamedValue } from "./scim-matching.ts";
import { schemaIds } from "./scim-schemas.ts";
import type { Fields } from "./scim-values.ts";

export interface ScimState {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "encrypt" | "decrypt" | "mac">;
}

export type Member = Pick<ScimMembership, "type" | "id">;

/**
 * The attributes by which a resource is found without reading all the others. Clients look each person up before
 * they create them. The first is the unique name.
 */
const indexedPaths: Readonly<Record<ScimType, readonly (readonly string[])[]>> = {
  User: [
    ["userName"],
    ["externalId"],
    ["emails", "value"],
    ["displayName"],
    [schemaIds.EnterpriseUser, "employeeNumber"],
  ],
  Group: [["displayName"], ["externalId"]],
};
const nameOf = (path: readonly string[]): string => path.join(".").replace(/\.value$/, "");
export const listIndexedNames = (type: ScimType): readonly string[] => indexedPaths[type].map(nameOf);

/** Records that are read before yielding to the event loop. */
const pageSize = 250;
const hashLength = 22;

export const isScimId = (text: string): boolean => /^[0-9a-f-]{36}$/.test(text);

export class ScimRecords {
  readonly source: SourceName;
  readonly #state: ScimState;

  constructor(state: ScimState, source: SourceName) {
    this.#state = state;
    this.source = source;
  }

  get changeCount(): number {
    return (
      this.#state.accounting.query({ name: "scim-changes" }).find(({ source }) => source === this.source)
        ?.count ?? 0
    );
  }

  /** Finds a resource that has not been deleted. */
  find(type: ScimType, id: string): ScimResource | undefined {
    const found = this.findAlsoDeleted(type, id);
    return found?.sealed === undefined ? undefined : found;
  }

  findAlsoDeleted(type: ScimType, id: string): ScimResource | undefined {
    if (!isScimId(id)) return undefined;
    return this.#state.accounting.query({
      name: "scim-resource",
      resource: { source: this.source, type, id },
    });
  }

  decrypt({ sealed = "" }: ScimResource): Fields {
    const text = this.#state.secrets.decrypt(sealed);
    if (text === undefined)
      throw new Fault("store-unavailable", "a pushed record cannot be decrypted", { retry: "never" });
    return JSON.parse(text);
  }

  lookUp(type: ScimType, wanted: NamedValue): readonly string[] {
    return this.#state.accounting.query({
      name: "scim-lookup",
      source: this.source,
      hash: this.#hash(type, wanted),
    });
  }

  /** Yields all users or groups, deleted users included. */
  async *pages(type: ScimType): AsyncGenerator<readonly ScimResource[]> {
    const { source } = this;
    yield* inPages<ScimResource>((last) =>
      this.#state.accounting.query({
        name: "scim-resources",
        source,
        type,
        limit: pageSize,
        ...defined({ after: last?.id }),
      }),
    );
  }

  /** Yields the memberships of one group or of all groups, including those of deleted members. */
  async *memberships(group?: string): AsyncGenerator<readonly ScimMembership[]> {
    const { source } = this;
    yield* inPages<ScimMembership>((after) =>
      this.#state.accounting.query({
        name: "scim-memberships",
        source,
        limit: pageSize,
        ...defined({ group, after }),
      }),
    );
  }

  async listMembers(group: string): Promise<readonly Member[]> {
    const members: Member[] = [];
    for await (const page of this.memberships(group))
      members.push(...page.filter(({ type, id }) => this.find(type, id)));
    return members;
  }

  findMember(group: string, member: string): Member | undefined {
    if (!isScimId(member)) return undefined;
    const found = this.#state.accounting.query({
      name: "scim-membership",
      source: this.source,
      group,
      member,
    });
    return found && this.find(found.type, found.id) && found;
  }

  /** Returns false if the resource is no longer at `version`. */
  async save(by: Actor, { type, id }: Member, fields: Fields, version: number): Promise<boolean> {
    const values = indexedPaths[type].flatMap((path) =>
      listValuesAt(
        fields,
        path.map((name) => ({ name, attribute: undefined })),
      ).map((value) => ({
        name: nameOf(path),
        value: String(value),
      })),
    );
    const outcome = await this.#state.accounting.execute({
      name: "put-scim-resource",
      by,
      resource: { source: this.source, type, id },
      sealed: this.#state.secrets.encrypt(JSON.stringify(fields)),
      lookups: [...new Set(values.map((each) => this.#hash(type, each)))],
      version,
    });
    if (isRefusal(outcome) && outcome.refused === "changed-meanwhile") return false;
    throwIfRefused(outcome, values[0]?.value);
    return true;
  }

  async delete(by: Actor, { type, id }: Member): Promise<void> {
    const resource = { source: this.source, type, id };
    throwIfRefused(await this.#state.accounting.execute({ name: "delete-scim-resource", by, resource }));
  }

  /** Adds before it removes, so that a request that is cut off takes nobody out too early. */
  async changeMembers(
    by: Actor,
    group: string,
    added: readonly Member[],
    removed: readonly string[],
  ): Promise<void> {
    const command = {
      name: "change-scim-members",
      by,
      source: this.source,
      group,
      added: [],
      removed: [],
    } as const;
    for (const part of inBatches(added))
      throwIfRefused(await this.#state.accounting.execute({ ...command, added: part }));
    for (const part of inBatches(removed))
      throwIfRefused(await this.#state.accounting.execute({ ...command, removed: part }));
  }

  #hash(type: ScimType, { name, value }: NamedValue): string {
    return this.#state.secrets
      .mac(JSON.stringify(["scim", type, name, foldCase(value)]))
      .slice(0, hashLength);
  }
}

async function* inPages<T>(readAfter: (last: T | undefined) => readonly T[]): AsyncGenerator<readonly T[]> {
  for (let last: T | undefined; ; await yieldToEventLoop()) {
    const page = readAfter(last);
    yield page;
    if (page.length < pageSize) return;
    last = page.at(-1);
  }
}

export function* inBatches<T>(items: readonly T[]): Generator<readonly T[]> {
  for (let at = 0; at < items.length; at += maxScimMembersAtOnce)
    yield items.slice(at, at + maxScimMembersAtOnce);
}

function throwIfRefused(outcome: object | Refusal, name = ""): void {
  if (!isRefusal(outcome)) return;
  const { refused } = outcome;
  if (refused === "already-exists") throw new ScimError("name-taken", name);
  if (refused === "no-such-thing") throw new ScimError("not-found");
  if (refused === "account-authorization-failed") throw new ScimError("token-ended");
  throw new ScimError(refused === "box-observes" ? "observer" : "not-now", refused);
}
