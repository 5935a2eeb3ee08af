// Who sends the walk's requests, and how each of them gets in. A login is a browser of that person.
import { readFileSync } from "node:fs";
import { Agent, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { hasPermission, scopesGrantPermission } from "#domain/access/role-permissions.ts";
import { roles, type User } from "#domain/people/user.ts";
import { requiredPermission } from "#http/route.ts";
import { systemClock } from "#runtime/clock.ts";
import { request } from "#runtime/outgoing/http-request.ts";
import { markedDocument } from "#test/fakes/misbehaving-printer/marks.ts";
import { findRoute, isReading } from "./routes.ts";
import { type Answer, isDone, type Pdf, type Request, toUrl } from "./steps.ts";
import type { WalkedBox } from "./walked-box.ts";

export const password = "a long phrase for the walk";

/** The people with a role, by their logins. Each is added when a step first needs them. */
export const staff: Readonly<Record<string, Pick<User, "roles" | "scope">>> = {
  ...Object.fromEntries(roles.map((role) => [role, { roles: [role] }])),
  deputy: { roles: ["administrator"] },
  "north-administrator": { roles: ["administrator"], scope: { sites: ["north"] } },
};

const keyScopes = {
  "reading-key": "read",
  "people-key": "people",
  "money-key": "money",
  "jobs-key": "jobs",
} as const;

/** Lists the members of staff and the API keys that an operator's route lets in. */
export function listOperators(name: string): string[] {
  const route = findRoute(name);
  const permission = route && requiredPermission(route, {});
  if (!permission) return [];
  return [
    ...Object.keys(staff).filter((login) => hasPermission(staff[login] as User, permission)),
    ...Object.entries(keyScopes).flatMap(([key, scope]) =>
      scopesGrantPermission([scope], permission, isReading(name)) ? key : [],
    ),
  ];
}

export const buildPdf = ({ pages, color = false }: Pdf): Buffer => markedDocument(1, pages, { color });

interface Credentials {
  readonly cookies: Map<string, string>;
  csrf: string;
  bearer?: string;
}

/** Sends requests to one box. `owner` calls over its socket, `token` with its API token, and `stranger` without. */
export class Callers {
  readonly #box: WalkedBox;
  readonly #agent = new Agent({ keepAlive: true });
  readonly #credentials = new Map<string, Credentials>();
  /** The callers of the box that adds people and sets their passwords. */
  readonly #office: Callers;
  static #sent = 0;

  constructor(box: WalkedBox, office?: Callers) {
    this.#box = box;
    this.#office = office ?? this;
    this.#of("token").bearer = readFileSync(join(box.data, "secrets/api-token"), "utf8").trim();
  }

  #of(caller: string): Credentials {
    const credentials = this.#credentials.get(caller) ?? { cookies: new Map(), csrf: "none" };
    if (caller !== "stranger") this.#credentials.set(caller, credentials);
    return credentials;
  }

  async send(sent: Request, key = `walk-request-${Callers.#sent++}`): Promise<Answer> {
    const credentials = this.#of(sent.as);
    const response = await this.#open(sent, credentials, key);
    for (const line of response.headers["set-cookie"] ?? []) {
      const [cookie = ""] = line.split(";");
      credentials.cookies.set(cookie.split("=")[0] ?? "", cookie);
    }
    const status = response.statusCode ?? 0;
    const type = response.headers["content-type"] ?? "";
    const bytes = Buffer.concat(await response.toArray());
    if (!type.includes("json") || (status < 400 && findRoute(sent.route)?.file)) return { status, json: {} };
    const lines = bytes
      .toString()
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line));
    const json = type.includes("ndjson") ? { lines } : lines[0];
    credentials.csrf = json?.csrf ?? credentials.csrf;
    return { status, json };
  }

  #open(sent: Request, { cookies, csrf, bearer }: Credentials, key: string): Promise<IncomingMessage> {
    const { document, body = {} } = sent;
    const route = findRoute(sent.route);
    const content =
      typeof document === "object" ? buildPdf(document) : (document ?? (route?.body && JSON.stringify(body)));
    const headers = {
      ...(content !== undefined && { "content-type": route?.document?.[0] ?? "application/json" }),
      ...(bearer && { authorization: `Bearer ${bearer}` }),
      "idempotency-key": key,
      cookie: [...cookies.values()].join("; "),
      "quoin-csrf": csrf,
    };
    const address =
      sent.as === "owner"
        ? { socketPath: join(this.#box.data, "quoin.sock") }
        : { host: "127.0.0.1", port: this.#box.httpPort };
    const options = {
      ...address,
      method: sent.route.split(" ")[0],
      path: toUrl(sent),
      headers,
      agent: this.#agent,
    };
    return new Promise((resolve, reject) => request(options, resolve).on("error", reject).end(content));
  }

  /** Does what a caller would do about a refusal that asks who they are. Returns whether it is worth trying again. */
  async getIn(as: string, { json }: Answer): Promise<boolean> {
    if (json?.code === "proof-needed")
      return isDone(await this.send({ as, route: "POST /session/proof", body: { secret: password } }));
    // The main box does not know a session that began during a cut.
    if (
      !["not-authenticated", "browser-needed"].includes(json?.code) ||
      ["stranger", "owner", "token"].includes(as)
    )
      return false;
    if (as === "visitor") return isDone(await this.send({ as, route: "POST /visits" }));
    if (as === "kiosk") return this.#pairScreen();
    if (as in keyScopes) return this.#makeKey(as as keyof typeof keyScopes);
    const signIn = async () =>
      isDone(await this.send({ as, route: "POST /session", body: { login: as, password } }));
    if (
      this.#box.scan("/q/user/").some(({ login, password }) => login === as && password) &&
      (await signIn())
    )
      return true;
    await this.#office.#admit(as);
    await this.catchUp();
    return signIn();
  }

  async #admit(login: string): Promise<void> {
    const input = { as: "token", params: { login } };
    if (login in staff) {
      await this.send({ ...input, route: "POST /users", body: { login } });
      await this.send({ ...input, route: "PATCH /users/{login}", body: staff[login] });
    }
    await this.send({ ...input, route: "PUT /users/{login}/password", body: { password } });
  }

  async #pairScreen(): Promise<boolean> {
    const params = { terminal: this.#box.core.config.box.name };
    const route = "POST /terminals/{terminal}/screens";
    const made = await this.send({ as: "administrator", route, params });
    if (!isDone(made)) return (await this.getIn("administrator", made)) && this.#pairScreen();
    return isDone(await this.send({ as: "kiosk", route: "POST /kiosk", body: { token: made.json.token } }));
  }

  async #makeKey(as: keyof typeof keyScopes): Promise<boolean> {
    const body = { name: `${as}-${Callers.#sent}`, scopes: [keyScopes[as]] };
    const made = await this.#office.send({ as: "token", route: "POST /api-keys", body });
    this.#of(as).bearer = made.json.token;
    await this.catchUp();
    return isDone(made);
  }

  /** Waits until this box shows what the main box has decided, unless it is cut off. */
  async catchUp(): Promise<void> {
    const { revision } = this.#office.#box.core.accounting;
    const { accounting, cutOff } = this.#box.core;
    while (accounting.revision < revision && cutOff.since() === undefined) await systemClock.sleep(2);
  }

  close(): void {
    this.#agent.destroy();
  }
}
