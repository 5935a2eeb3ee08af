// Simulates the part of Microsoft Graph v1.0 that reads users, groups and the organization.
// Sources: microsoftgraph/msgraph-metadata and microsoftgraph/microsoft-graph-docs-contrib (delta query,
// transitive members, permissions, throttling). Codes and shapes are Microsoft's; the messages are not.
import { randomBytes, randomUUID } from "node:crypto";
import type { Clock } from "#runtime/clock.ts";
import type { EntraDirectory, EntraObject } from "./entra-directory.ts";
import {
  type Answer,
  bearerOf,
  type CloudRequest,
  isSameText,
  type Json,
  Refused,
  splitIntoPages,
  Troubles,
} from "./exchange.ts";
import { buildDeltaPages, type DeltaQuery, type GraphHabits } from "./graph-delta.ts";
import { collections, type GraphType, graphProperties } from "./graph-properties.ts";
import type { MicrosoftIdentity } from "./microsoft-identity.ts";

const failures = {
  throttled: [429, "TooManyRequests", "Wait, then ask again."],
  unavailable: [503, "serviceNotAvailable", "The service is down for now."],
  "gateway-timeout": [504, "UnknownError", ""],
  "token-expired": [401, "InvalidAuthenticationToken", "The token is past its lifetime."],
  denied: [403, "Authorization_RequestDenied", "The application lacks the permission for this."],
} as const;

/** Beside `Directory.Read.All`, which reads everything. The matching `ReadWrite` roles count too. */
const readingRoles: Readonly<Record<GraphType, readonly string[]>> = {
  user: ["User.Read.All"],
  group: ["GroupMember.Read.All", "Group.Read.All"],
  device: ["Device.Read.All"],
  organization: ["Organization.Read.All"],
};

const linkLifetimeMs = 7 * 86_400_000;

/** The pages of one answer, fixed when the first is asked for. */
interface Round {
  readonly path: string;
  readonly pages: readonly (readonly Json[])[];
  /** The query that the delta link on the last page stands for. */
  readonly next?: DeltaQuery;
}

interface Link {
  readonly round: Round;
  /** A delta link has no page. */
  readonly page: number | undefined;
  readonly issuedAt: number;
  expired?: "gone" | "syncStateNotFound";
}

/** A request, with its query options by their names in lower case and without "$". */
interface Call extends CloudRequest {
  readonly path: string;
  readonly options: ReadonlyMap<string, string>;
  readonly roles: readonly string[];
}

const mayRead = ({ roles }: Call, type: GraphType): boolean =>
  roles.some((role) =>
    ["Directory.Read.All", ...readingRoles[type]].includes(role.replace("ReadWrite", "Read")),
  );

export class Graph {
  readonly habits: GraphHabits = {
    pageSize: 999,
    membersPerPage: 500,
    emptyPages: true,
    repeats: true,
    onlyChanged: true,
    removedInFirstRound: true,
  };
  readonly troubles = new Troubles<keyof typeof failures>((kind) => this.#failure(kind).answer);
  readonly #links = new Map<string, Link>();
  readonly #directory: EntraDirectory;
  readonly #identity: MicrosoftIdentity;
  readonly #clock: Pick<Clock, "now">;

  constructor(directory: EntraDirectory, identity: MicrosoftIdentity, clock: Pick<Clock, "now">) {
    this.#directory = directory;
    this.#identity = identity;
    this.#clock = clock;
  }

  /**
   * Ends all links that were issued so far: with 410 and a `Location`, or with 400 `syncStateNotFound`. The
   * latter also happens to every link after seven days.
   */
  expireLinks(how: "gone" | "syncStateNotFound"): void {
    for (const link of this.#links.values()) link.expired = how;
  }

  answer(request: CloudRequest): Answer {
    return this.troubles.apply(request, () => {
      const token = this.#identity.findToken(bearerOf(request));
      if (token?.resource !== "graph")
        throw this.#refusal(401, "InvalidAuthenticationToken", "No token for Graph came with the request.");
      if (token.expiresAt <= this.#clock.now()) throw this.#failure("token-expired");
      if (request.method !== "GET") throw this.#failure("denied");
      const path = decodeURIComponent(request.url.pathname)
        .replace(/^\/v1\.0\/|\/$/g, "")
        .replace(/(microsoft\.graph\.)?delta(\(\))?$/, "delta");
      const options = new Map(
        [...request.url.searchParams].map(([name, value]) => [name.replace("$", "").toLowerCase(), value]),
      );
      return { status: 200, body: this.#route({ ...request, path, options, roles: token.roles }) };
    });
  }

  #route(call: Call): Json {
    const [set = "", id, relation, cast, extraSegment] = call.path.split("/");
    const type = ({ users: "user", groups: "group", organization: "organization" } as const)[set];
    if (type === "user" && relation === "mailboxSettings") return this.#showMailbox(call, id ?? "");
    const isMembers = type === "group" && /^(members|transitiveMembers)$/i.test(relation ?? "");
    if (!type || extraSegment || (relation && !isMembers) || (type === "organization" && id === "delta"))
      throw this.#refusal(400, "BadRequest", `The simulator has no resource '${call.path}'.`);
    if (!mayRead(call, type)) throw this.#failure("denied");
    const skipToken = call.options.get("skiptoken");
    if (skipToken !== undefined) {
      const { round, page } = this.#follow(call, skipToken);
      if (page === undefined) throw this.#refusal(400, "BadRequest", "This is a delta token.");
      return this.#page(call, round, page);
    }
    if (id === "delta" && type !== "organization") return this.#page(call, this.#startDelta(call, type), 0);
    const present = this.#directory.list(type).filter(({ state }) => state === "present");
    if (id === undefined) return this.#list(call, present, [type]);
    const object = present.find(
      (one) => one.id === id || isSameText(one.values.get("userPrincipalName")?.value, id),
    );
    if (!object) throw this.#refusal(404, "Request_ResourceNotFound", `There is no object '${id}'.`);
    if (!isMembers) return this.#show(call, object, this.#selection(call, [type]));
    const members = this.#directory.membersOf(object, !isSameText(relation, "members"));
    const types = (["user", "group", "device"] as const).filter(
      (one) => !cast || cast === `microsoft.graph.${one}`,
    );
    const isAdvanced =
      call.headers["consistencylevel"] === "eventual" && call.options.get("count") === "true";
    if (types.length === 0 || ((cast || call.options.has("filter")) && !isAdvanced))
      throw this.#unsupported(
        "A cast or a filter of members needs ConsistencyLevel: eventual and $count=true.",
      );
    return this.#list(
      call,
      members.filter((member) => types.some((one) => one === member.type)),
      types,
    );
  }

  /** Of the resource `mailboxSettings`, only `userPurpose` is simulated. */
  #showMailbox({ roles }: Call, id: string): Json {
    if (!roles.includes("MailboxSettings.Read"))
      throw this.#refusal(403, "ErrorAccessDenied", "Access is denied.");
    if (!this.#directory.find(id)?.values.get("mail")?.value)
      throw this.#refusal(404, "MailboxNotEnabledForRESTAPI", "The account has no mailbox.");
    return { userPurpose: this.#directory.mailboxPurposes.get(id) ?? "user" };
  }

  #list(call: Call, objects: readonly EntraObject[], types: readonly GraphType[]): Json {
    this.#allowOptions(call, ["select", "top", "filter", "count"]);
    const top = Number(call.options.get("top") ?? 100);
    if (!Number.isInteger(top) || top < 1 || top > 999) throw this.#unsupported("$top is 1 to 999.");
    const select = this.#selection(call, types);
    const matching = objects.filter(this.#readFilter(call, types));
    const shown = matching.map((object) => ({
      ...(types.length > 1 && { "@odata.type": `#microsoft.graph.${object.type}` }),
      ...this.#show(call, object, select),
    }));
    const pages = splitIntoPages(shown, Math.min(top, this.habits.pageSize));
    const isCounted = call.options.get("count") === "true" && call.headers["consistencylevel"] === "eventual";
    return {
      ...(isCounted && { "@odata.count": shown.length }),
      ...this.#page(call, { path: call.path, pages }, 0),
    };
  }

  /** Of an object that the application may not read, only the id has a value. */
  #show(call: Call, { id, type, values }: EntraObject, select: readonly string[] | undefined): Json {
    const { byDefault, known } = graphProperties[type];
    const entries = (select ?? [...byDefault, "id"])
      .filter((name) => known.includes(name))
      .map((name) => {
        const value = mayRead(call, type) ? values.get(name)?.value : undefined;
        return [name, name === "id" ? id : (value ?? (collections.has(name) ? [] : null))];
      });
    return Object.fromEntries(entries);
  }

  #selection(
    call: Call,
    types: readonly GraphType[],
    relations: readonly string[] = [],
  ): string[] | undefined {
    return call.options
      .get("select")
      ?.split(",")
      .map((given) => {
        const name = this.#propertyNamed(given.trim(), types, relations);
        if (types.some((type) => graphProperties[type].elsewhere.includes(name)))
          throw this.#refusal(501, "NotImplemented", `'${name}' is not stored in the directory.`);
        return name;
      });
  }

  #propertyNamed(given: string, types: readonly GraphType[], relations: readonly string[] = []): string {
    const known = [...types.flatMap((type) => graphProperties[type].known), ...relations];
    const name = known.find((one) => isSameText(one, given));
    if (!name)
      throw this.#refusal(400, "BadRequest", `microsoft.graph.${types[0]} has no property '${given}'.`);
    return name;
  }

  /** Reads comparisons with `eq`, joined by `and` and `or`. Graph knows more; the simulator refuses it. */
  #readFilter(call: Call, types: readonly GraphType[]): (object: EntraObject) => boolean {
    const filter = call.options.get("filter");
    if (filter === undefined) return () => true;
    const alternatives: [string, string][][] = [[]];
    for (let rest = `and ${filter.trim()}`; rest !== "";) {
      const match = /^(and|or) +(\w+) eq (?:'((?:[^']|'')*)'|(true|false)) */.exec(rest);
      if (!match) throw this.#unsupported("The simulator filters with eq, and, or.");
      if (match[1] === "or") alternatives.push([]);
      const value = match[4] ?? match[3]!.replaceAll("''", "'");
      alternatives.at(-1)?.push([this.#propertyNamed(match[2]!, types), value]);
      rest = rest.slice(match[0].length);
    }
    return ({ id, values }) =>
      alternatives.some((all) =>
        all.every(([name, value]) => isSameText(name === "id" ? id : values.get(name)?.value, value)),
      );
  }

  #startDelta(call: Call, type: DeltaQuery["type"]): Round {
    this.#allowOptions(call, ["select", "filter", "deltatoken"]);
    const token = call.options.get("deltatoken");
    const query =
      token && token !== "latest" ? this.#follow(call, token).round.next : this.#readDelta(call, type);
    if (!query) throw this.#refusal(400, "BadRequest", "This is no delta token.");
    const onlyChanged = this.habits.onlyChanged || call.headers["prefer"] === "return=minimal";
    return {
      path: call.path,
      pages:
        token === "latest" ? [[]] : buildDeltaPages(this.#directory, query, { ...this.habits, onlyChanged }),
      next: { ...query, since: this.#directory.version },
    };
  }

  #readDelta(call: Call, type: DeltaQuery["type"]): DeltaQuery {
    const relations = type === "group" ? ["members"] : [];
    const select = this.#selection(call, [type], relations) ?? [
      ...graphProperties[type].byDefault,
      ...relations,
    ];
    const ids = call.options
      .get("filter")
      ?.trim()
      .split(" or ")
      .map((clause) => /^id eq '([^']+)'$/.exec(clause)?.[1] ?? "");
    if (ids && (ids.includes("") || ids.length > 50))
      throw this.#unsupported("A delta query is filtered by id alone, for at most 50 objects.");
    return { type, select, ids, since: 0 };
  }

  #page({ url }: Call, round: Round, page: number): Json {
    const link = (option: string, target: number | undefined): string => {
      const token = randomBytes(240).toString("base64url");
      this.#links.set(token, { round, page: target, issuedAt: this.#clock.now() });
      return `${url.origin}/v1.0/${round.path}?$${option}=${token}`;
    };
    const isLast = page === round.pages.length - 1;
    return {
      "@odata.context": `${url.origin}/v1.0/$metadata#${round.path.includes("embers") ? "directoryObjects" : round.path.split("/")[0]}`,
      ...(!isLast && { "@odata.nextLink": link("skiptoken", page + 1) }),
      ...(isLast && round.next && { "@odata.deltaLink": link("deltatoken", undefined) }),
      value: round.pages[page],
    };
  }

  #follow({ path, url }: Call, token: string): Link {
    const link = this.#links.get(token);
    if (link?.round.path !== path)
      throw this.#refusal(400, "BadRequest", "The token in the link is malformed.");
    if (link.expired === "gone") {
      const select = link.round.next ? `$select=${link.round.next.select.join(",")}&$deltatoken=` : "";
      const headers = { location: `${url.origin}/v1.0/${path}?${select}` };
      throw this.#refusal(410, "resyncRequired", "Read everything again.", headers);
    }
    if (link.expired || this.#clock.now() - link.issuedAt > linkLifetimeMs)
      throw this.#refusal(400, "syncStateNotFound", "The state of this link is no longer kept.");
    return link;
  }

  #allowOptions({ options }: Call, allowed: readonly string[]): void {
    for (const name of options.keys())
      if (!allowed.includes(name)) throw this.#unsupported(`$${name} is not supported here.`);
  }

  #unsupported(message: string): Refused {
    return this.#refusal(400, "Request_UnsupportedQuery", message);
  }

  #failure(kind: keyof typeof failures): Refused {
    const [status, code, message] = failures[kind];
    return this.#refusal(
      status,
      code,
      message,
      status === 429 || status === 503 ? { "retry-after": "1" } : {},
    );
  }

  #refusal(status: number, code: string, message: string, headers: Record<string, string> = {}): Refused {
    const date = new Date(this.#clock.now()).toISOString().slice(0, 19);
    const innerError = { date, "request-id": randomUUID() };
    return new Refused({ status, headers, body: { error: { code, message, innerError } } });
  }
}
