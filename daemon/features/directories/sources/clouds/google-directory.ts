// Reads the users and groups of Google Workspace through the Directory API of the Admin SDK.
import { CloudError } from "#runtime/clouds/cloud-problem.ts";
import type { CloudAnswer } from "#runtime/clouds/cloud-request.ts";
import { googleDirectoryScopes } from "#words/problems/cloud-permissions.ts";
import {
  AccessDenied,
  type ApiParts,
  askForAny,
  askForEach,
  CloudApi,
  isJsonObject,
  type JsonObject,
  ReadFailure,
  textOf,
  toEntries,
  unlessDenied,
} from "./cloud-api.ts";
import type { CloudAccount, CloudDirectory, Doubt } from "./cloud-directory.ts";
import { type CloudGroup, type CloudGroups, everybody } from "./cloud-groups.ts";
import { type CloudOptions, listProperties, needsGroups } from "./cloud-settings.ts";

type GoogleOptions = Extract<CloudOptions, { preset: "google" }>;

const origin = "https://admin.googleapis.com";
const base = `${origin}/admin/directory/v1`;
/** What tells whether an account is a person's, and where it is. */
const ownProperties = ["id", "primaryEmail", "suspended", "archived", "isGuestUser", "orgUnitPath"];
const customer = "my_customer";
const largestPages = { users: 500, groups: 200, members: 200 } as const;

class GroupGone extends ReadFailure {}

export class GoogleDirectory implements CloudDirectory {
  readonly suggestedAttributes = ["externalIds", "organizations", "locations", "customSchemas"];
  readonly #api: CloudApi;
  readonly #doubts = new Map<string, Doubt>();

  constructor(parts: ApiParts, options: GoogleOptions, secret: string) {
    const { users, groups } = googleDirectoryScopes;
    const credentials = { cloud: "google", secret, subject: options.administrator } as const;
    const scope = needsGroups(options) ? `${users} ${groups}` : users;
    this.#api = new CloudApi(parts, { origin, credentials, scope, explain });
  }

  /** Google has no list of changes, so every run reads everybody. */
  async mark(): Promise<string> {
    return "";
  }

  async confirmUnchanged(): Promise<undefined> {
    return undefined;
  }

  /** Members take a request for each group, so only the groups that matter are read, and those within them. */
  async readGroups(groups: CloudGroups): Promise<void> {
    const sizes = new Map<CloudGroup, number>();
    const properties = ["id", "name", "email", "adminCreated", "directMembersCount"];
    for await (const entries of this.#list("groups", "groups", properties, { customer }))
      for (const { id, name, email, adminCreated, directMembersCount } of entries) {
        const group = groups.add(textOf(id));
        group.address = textOf(email);
        group.name = textOf(name) || group.address;
        group.rank = adminCreated === true ? "1" : "2";
        sizes.set(group, Number(directMembersCount));
      }
    groups.renameNamesakes();
    const queue = [...groups.listNeeded()];
    const queued = new Set(queue);
    await askForEach(queue, async (group) => {
      const members = await unlessDenied(this.#readMembers(group, sizes.get(group) ?? 0));
      if (members === "denied") return void groups.refused.add(group);
      if (!members) return groups.remove(group.id);
      for (const member of members) {
        groups.addMember(group, member);
        const inner = groups.find(member);
        if (inner && !queued.has(inner) && queued.add(inner)) queue.push(inner);
      }
    });
  }

  /** Returns undefined if the group was deleted meanwhile. A list that is shorter than announced is read twice. */
  async #readMembers({ id: group }: CloudGroup, size: number): Promise<ReadonlySet<string> | undefined> {
    const members = new Set<string>();
    const read = async (): Promise<void> => {
      for await (const entries of this.#list(`groups/${encodeURIComponent(group)}/members`, "members", [
        "id",
        "type",
      ]))
        for (const { id, type } of entries) members.add(type === "CUSTOMER" ? everybody : textOf(id));
    };
    try {
      await read();
      if (members.size < size) await read();
      return members;
    } catch (error) {
      if (error instanceof GroupGone) return undefined;
      throw error;
    }
  }

  async *readAccounts(attributes: readonly string[]): AsyncGenerator<readonly CloudAccount[]> {
    const properties = listProperties([...ownProperties, ...attributes]);
    const projection = properties.includes("customSchemas") ? "full" : "basic";
    for await (const entries of this.#list("users", "users", properties, { customer, projection }))
      yield entries.map(toAccount);
  }

  /**
   * Google sorts pages by address, so a person who is renamed during a read can be missing from all pages.
   */
  async hasAccount(id: string): Promise<boolean> {
    try {
      // The status is 412 during the 20 days in which a deleted account can be restored.
      const address = `${base}/users/${encodeURIComponent(id)}?fields=id,deletionTime`;
      const { status, body } = await this.#api.get(address, [400, 404, 412]);
      return status === 200 && body["deletionTime"] === undefined;
    } catch (error) {
      // An account that has moved to another organisation may not be read.
      if (error instanceof AccessDenied) return false;
      throw error;
    }
  }

  /** Goes up from each account, through the groups that hold it, to a chosen group or one that was not listed. */
  hasLostMember(
    ids: readonly string[],
    chosen: ReadonlySet<CloudGroup>,
    groups: CloudGroups,
  ): Promise<boolean> {
    const visited = new Set<string>();
    const domains = new Set(groups.all.map(({ address }) => domainOf(address)));
    const leadsToChosen = async (userKey: string): Promise<boolean> => {
      for await (const holders of this.#list("groups", "groups", ["id", "email"], { userKey }))
        for (const { id, email } of holders) {
          const group = groups.find(textOf(id));
          // Groups of other organisations are listed here too.
          if (!group && domains.has(domainOf(textOf(email)))) return true;
          if (!group) continue;
          if (chosen.has(group)) return true;
          if (!visited.has(group.id) && visited.add(group.id) && (await leadsToChosen(group.id))) return true;
        }
      return false;
    };
    return askForAny(ids, async (id) => {
      const answer = await unlessDenied(leadsToChosen(id));
      if (answer === "denied") this.#doubts.set(id, "leaver-unconfirmed");
      return answer === true;
    });
  }

  listDoubts(): readonly (readonly [string, Doubt])[] {
    return [...this.#doubts];
  }

  #list(
    path: string,
    name: keyof typeof largestPages,
    properties: readonly string[],
    parameters: Readonly<Record<string, string>> = {},
  ): AsyncGenerator<readonly JsonObject[]> {
    const fields = `kind,nextPageToken,${name}(${properties.join(",")})`;
    const query = new URLSearchParams({ ...parameters, fields, maxResults: String(largestPages[name]) });
    const first = `${base}/${path}?${query}`;
    return this.#api.list(first, (body) => {
      // An empty list has no entries at all, so only `kind` tells it from any other object.
      if (body["kind"] !== `admin#directory#${name}`) throw new ReadFailure("cloud-incomplete");
      const token = textOf(body["nextPageToken"]);
      const next = token === "" ? undefined : `${first}&pageToken=${encodeURIComponent(token)}`;
      return { entries: toEntries(body[name] ?? []), next };
    });
  }
}

const domainOf = (address: string): string => address.slice(address.indexOf("@") + 1).toLowerCase();

function toAccount(properties: JsonObject): CloudAccount {
  const { id, primaryEmail, orgUnitPath, suspended, archived, isGuestUser } = properties;
  const state = suspended === true || archived === true ? "disabled" : "active";
  return {
    id: textOf(id),
    address: textOf(primaryEmail),
    units: textOf(orgUnitPath).split("/").filter(Boolean),
    state: isGuestUser === true ? "no-person" : state,
    properties,
  };
}

function explain({ status, body: { error } }: CloudAnswer): CloudError | ReadFailure {
  const { errors, message } = isJsonObject(error) ? error : {};
  const [first] = [errors].flat();
  const reason = isJsonObject(first) ? textOf(first["reason"]) : "";
  // Google reports most of its rate limits with the status 403.
  if (/^(userRateLimit|rateLimit|quota)Exceeded$/.test(reason)) return new CloudError("cloud-busy", reason);
  if (reason === "accessNotConfigured") return new ReadFailure("api-disabled");
  if (status === 403) return new AccessDenied("not-administrator");
  if (status === 404) return new GroupGone("cloud-refused", textOf(message));
  if (reason === "invalidParameter") return new ReadFailure("attribute-unknown", textOf(message));
  return new CloudError("cloud-refused", `${reason || `HTTP ${status}`} ${textOf(message)}`);
}
