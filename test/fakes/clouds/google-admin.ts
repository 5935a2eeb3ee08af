// Simulates `users.list`, `users.get`, `groups.list` and `members.list` of Google's Directory API.
// Sources: the discovery document of admin directory_v1, as the package @googleapis/admin carries it, and
// Google's page on the API's limits and quotas. Reasons and shapes are Google's; the messages are not.
import { createHash, randomBytes } from "node:crypto";
import type { Clock } from "#runtime/clock.ts";
import {
  type Answer,
  bearerOf,
  type CloudRequest,
  isSameText,
  type Json,
  Refused,
  Troubles,
} from "./exchange.ts";
import { type GoogleIdentity, googleScopes } from "./google-identity.ts";
import { type ListName, pickFields, readFields, readUserQuery } from "./google-queries.ts";
import type { WorkspaceDirectory, WorkspaceUser } from "./workspace-directory.ts";

const failures = {
  userRateLimitExceeded: [403, "usageLimits", "userRateLimitExceeded", "Too many requests for this user."],
  rateLimitExceeded: [403, "usageLimits", "rateLimitExceeded", "Too many requests."],
  quotaExceeded: [403, "usageLimits", "quotaExceeded", "Too many requests at once."],
  throttled: [429, "global", "rateLimitExceeded", "Too many requests at once for this customer."],
  unavailable: [503, "global", "backendError", "The service is down for now."],
  "token-expired": [401, "global", "authError", "The token is missing, unknown or past its lifetime."],
  denied: [403, "global", "forbidden", "This caller may not read the directory."],
} as const;

const limits = {
  users: { byDefault: 100, most: 500, scopes: [googleScopes.users] },
  groups: { byDefault: 200, most: 200, scopes: [googleScopes.groups] },
  members: { byDefault: 200, most: 200, scopes: [googleScopes.groups, googleScopes.members] },
} as const;

const pageTokenLifetimeMs = 3 * 86_400_000;

function refusal(code: number, domain: string, reason: string, message: string, more: Json = {}): Refused {
  return new Refused({
    status: code,
    body: { error: { code, message, errors: [{ message, domain, reason }], ...more } },
  });
}

function failure(kind: keyof typeof failures): Refused {
  const [code, domain, reason, message] = failures[kind];
  return refusal(code, domain, reason, message);
}

const invalid = (what: string): Refused => refusal(400, "global", "invalid", `Invalid Input: ${what}`);

const permissionDenied = (reason: string): Json => ({
  status: "PERMISSION_DENIED",
  details: [{ "@type": "type.googleapis.com/google.rpc.ErrorInfo", reason, domain: "googleapis.com" }],
});

const withEtag = (value: Json): Json => ({
  ...value,
  etag: `"${createHash("sha1").update(JSON.stringify(value)).digest("base64url")}"`,
});

/** A page token stands for the last entry that was shown, so later pages show later changes. */
interface Cursor {
  readonly query: string;
  readonly after: string;
  readonly issuedAt: number;
}

export class GoogleAdmin {
  readonly habits = {
    /** Most entries on a page, whatever `maxResults` asks for. */
    pageSize: 500,
    /** Every page with entries has a `nextPageToken`, so a list ends with a page that has none. */
    emptyLastPage: false,
  };
  readonly troubles = new Troubles<keyof typeof failures>((kind) => failure(kind).answer);
  readonly #cursors = new Map<string, Cursor>();
  readonly #directory: WorkspaceDirectory;
  readonly #identity: GoogleIdentity;
  readonly #clock: Pick<Clock, "now">;

  constructor(directory: WorkspaceDirectory, identity: GoogleIdentity, clock: Pick<Clock, "now">) {
    this.#directory = directory;
    this.#identity = identity;
    this.#clock = clock;
  }

  /** Ends all page tokens that were issued so far. */
  expirePageTokens(): void {
    this.#cursors.clear();
  }

  answer(request: CloudRequest): Answer {
    return this.troubles.apply(request, () => {
      const { pathname, searchParams: given } = request.url;
      const [, userKey] = /^\/admin\/directory\/v1\/users\/([^/]+)$/.exec(pathname) ?? [];
      if (request.method === "GET" && userKey) return this.#getUser(request, decodeURIComponent(userKey));
      const [, set, group] =
        /^\/admin\/directory\/v1\/(?:(users|groups)|groups\/([^/]+)\/members)$/.exec(pathname) ?? [];
      if (request.method !== "GET" || (!set && !group)) return { status: 404, body: "" };
      const list = (set ?? "members") as ListName;
      this.#authorize(request, list);
      const paths = readFields(given.get("fields") ?? "*", list);
      if (!paths) throw refusal(400, "global", "invalidParameter", "The selection of fields is not valid.");
      const entries = group ? this.#listMembers(decodeURIComponent(group), given) : this.#listOf(list, given);
      return { status: 200, body: pickFields(this.#page(request.url, list, entries), paths) as Json };
    });
  }

  /** The status for a deleted user is not in Google's manual. Firezone reports it in its pull request 15169. */
  #getUser(request: CloudRequest, key: string): Answer {
    this.#authorize(request, "users");
    const paths = readFields(`users(${request.url.searchParams.get("fields") ?? "*"})`, "users");
    if (!paths) throw refusal(400, "global", "invalidParameter", "The selection of fields is not valid.");
    if (this.#directory.users.get(key)?.deletionTime)
      throw refusal(412, "global", "conditionNotMet", "User is deleted.");
    const user = this.#directory.findUser(key);
    if (!user) throw refusal(404, "global", "notFound", "Resource Not Found: userKey");
    const shown = this.#showUser(user, () => false);
    return {
      status: 200,
      body: pickFields(
        shown,
        paths.map((path) => path.slice(1)),
      ) as Json,
    };
  }

  #authorize(request: CloudRequest, list: ListName): void {
    const token = this.#identity.findValidToken(bearerOf(request));
    if (!token) throw failure("token-expired");
    if (!token.account.apiEnabled) {
      const message = "The Admin SDK API is not enabled in project 204817000000.";
      throw refusal(403, "usageLimits", "accessNotConfigured", message, permissionDenied("SERVICE_DISABLED"));
    }
    const allowed = limits[list].scopes.flatMap((scope) => [scope, scope.replace(".readonly", "")]);
    if (!token.scopes.some((scope) => allowed.includes(scope))) {
      const more = permissionDenied("ACCESS_TOKEN_SCOPE_INSUFFICIENT");
      throw refusal(403, "global", "insufficientPermissions", "The token lacks the scope for this.", more);
    }
    const { user } = token;
    // A service account that acts for nobody has no customer of its own.
    if (!user && request.url.searchParams.get("customer") === "my_customer") throw invalid("customer");
    if (!user || user.suspended || !(user.isAdmin || user.isDelegatedAdmin)) throw failure("denied");
  }

  #listOf(list: ListName, given: URLSearchParams): Json[] {
    return list === "users" ? this.#listUsers(given) : this.#listGroups(given);
  }

  #listUsers(given: URLSearchParams): Json[] {
    const isInScope = this.#readScope(given);
    const matches = readUserQuery(given.get("query") ?? "");
    if (!matches) throw invalid("query");
    const projection = given.get("projection")?.toLowerCase() ?? "basic";
    const mask = given.get("customFieldMask")?.split(",");
    if (!["basic", "full", "custom"].includes(projection) || (projection === "custom" && !mask))
      throw invalid("projection");
    const showsSchema = (name: string): boolean =>
      projection === "full" || (projection === "custom" && mask?.includes(name) === true);
    return [...this.#directory.users.values()]
      .filter((user) => (user.deletionTime !== undefined) === (given.get("showDeleted") === "true"))
      .filter((user) => isInScope(user.primaryEmail) && matches(user))
      .map((user) => this.#showUser(user, showsSchema));
  }

  #showUser(
    { customSchemas, aliases = [], ...user }: WorkspaceUser,
    showsSchema: (name: string) => boolean,
  ): Json {
    const schemas = Object.entries(customSchemas ?? {}).filter(([name]) => showsSchema(name));
    return {
      kind: "admin#directory#user",
      ...user,
      name: { ...user.name, fullName: `${user.name.givenName} ${user.name.familyName}` },
      emails: [...aliases.map((address) => ({ address })), { address: user.primaryEmail, primary: true }],
      customerId: this.#directory.customerId,
      ...(aliases.length > 0 && { aliases }),
      ...(user.suspended && { suspensionReason: "ADMIN" }),
      ...(schemas.length > 0 && { customSchemas: Object.fromEntries(schemas) }),
    };
  }

  #listGroups(given: URLSearchParams): Json[] {
    const directory = this.#directory;
    const userKey = given.get("userKey");
    if (given.has("query")) throw invalid("the simulator does not search groups");
    if (userKey !== null && given.has("customer")) throw invalid("userKey");
    const isInScope = userKey !== null && !given.has("domain") ? () => true : this.#readScope(given);
    const member =
      userKey === null ? undefined : (directory.findUser(userKey) ?? directory.findGroup(userKey));
    if (userKey !== null && !member) throw refusal(404, "global", "notFound", "Resource Not Found: userKey");
    return [...directory.groups.values()].flatMap((group) => {
      const members = directory.membersOf(group.id, false);
      if (!isInScope(group.email) || (member && !members.some(({ id }) => id === member.id))) return [];
      return {
        kind: "admin#directory#group",
        ...group,
        directMembersCount: String(members.length),
        adminCreated: true,
      };
    });
  }

  #listMembers(key: string, given: URLSearchParams): Json[] {
    const group = this.#directory.findGroup(key);
    if (!group) throw refusal(404, "global", "notFound", "Resource Not Found: groupKey");
    const roles = given.get("roles")?.split(",");
    return this.#directory
      .membersOf(group.id, given.get("includeDerivedMembership") === "true")
      .filter(({ role }) => roles?.includes(String(role)) ?? true);
  }

  /** Returns a test for whether an address is within the requested customer or domain. */
  #readScope(given: URLSearchParams): (address: string) => boolean {
    const [customer, domain] = [given.get("customer"), given.get("domain")];
    if (domain !== null) {
      if (!this.#directory.domains.some((one) => isSameText(one, domain)))
        throw refusal(404, "global", "notFound", "The customer has no such domain.");
      return (address) => isSameText(address.split("@")[1], domain);
    }
    if (customer !== "my_customer" && customer !== this.#directory.customerId)
      throw refusal(400, "global", "badRequest", "Bad Request");
    return () => true;
  }

  #page({ pathname, searchParams: given }: URL, list: ListName, entries: readonly Json[]): Json {
    const asked = Number(given.get("maxResults") ?? limits[list].byDefault);
    if (!Number.isInteger(asked) || asked < 1 || asked > limits[list].most) throw invalid("maxResults");
    const parameters = [...given].filter(([name]) => !["pageToken", "maxResults", "fields"].includes(name));
    const query = JSON.stringify([pathname, parameters.sort()]);
    const token = given.get("pageToken");
    const cursor = token ? this.#cursors.get(token) : { query, after: "", issuedAt: this.#clock.now() };
    if (cursor?.query !== query || this.#clock.now() - cursor.issuedAt > pageTokenLifetimeMs)
      throw invalid("pageToken");
    const keyOf = (entry: Json): string => `${entry["primaryEmail"] ?? entry["email"] ?? ""} ${entry["id"]}`;
    const rest = entries
      .filter((entry) => keyOf(entry) > cursor.after)
      .sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
    const shown = rest.slice(0, Math.min(asked, this.habits.pageSize));
    const page = withEtag({
      kind: `admin#directory#${list}`,
      ...(shown.length > 0 && { [list]: shown.map(withEtag) }),
    });
    const last = shown.at(-1);
    if (!last || (shown.length === rest.length && !this.habits.emptyLastPage)) return page;
    // The signs at the end show whether a client encodes its parameters.
    const nextPageToken = `${randomBytes(48).toString("base64")}+/==`;
    this.#cursors.set(nextPageToken, { query, after: keyOf(last), issuedAt: this.#clock.now() });
    return { ...page, nextPageToken };
  }
}
