// Helpers for API tests: start the API on a fake box, and send it requests with plain node:http, as a
// third-party client would.

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { UserId } from "#domain/ids.ts";
import type { Role, RoleScope, User } from "#domain/people/user.ts";
import { type Api, startApi } from "#http/api-listeners.ts";
import type { Clock } from "#runtime/clock.ts";
import { type FakeBox, fakeBox } from "#test/fakes/api/api-box.ts";
import { webAppOf } from "#test/fakes/api/api-parts.ts";
import { checkOwnAnswers } from "#test/runner/answer-check.ts";

export type Endpoint =
  | { readonly socketPath: string }
  | {
      readonly url: string;
      readonly token?: string;
      readonly headers?: Record<string, string>;
      /** The loopback address to send from. */
      readonly from?: string;
    };

export interface ApiAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
  // biome-ignore lint/suspicious/noExplicitAny: tests look into answers of every shape
  readonly json: any;
}

export function requestApi(
  endpoint: Endpoint,
  method: string,
  path: string,
  options: {
    body?: unknown;
    raw?: string | Buffer;
    headers?: Record<string, string>;
    /** Disconnects from a streaming (NDJSON) response without reading its body. */ leave?: boolean;
  } = {},
): Promise<ApiAnswer> {
  const { url } = "url" in endpoint ? endpoint : { url: "http://box" };
  const headers: Record<string, string> = {
    ...("headers" in endpoint ? endpoint.headers : {}),
    ...options.headers,
  };
  if ("token" in endpoint && endpoint.token !== undefined)
    headers["authorization"] ??= `Bearer ${endpoint.token}`;
  const body = options.raw ?? (options.body === undefined ? undefined : JSON.stringify(options.body));
  if (body !== undefined) headers["content-type"] ??= "application/json";
  return new Promise((resolve, reject) => {
    const sent = request(
      new URL(path, url),
      {
        method,
        headers,
        agent: false,
        ...("socketPath" in endpoint ? { socketPath: endpoint.socketPath } : { localAddress: endpoint.from }),
      },
      (response) => {
        const chunks: Buffer[] = [];
        if (options.leave && response.headers["content-type"] === "application/x-ndjson") {
          resolve({ status: response.statusCode ?? 0, headers: response.headers, text: "", json: undefined });
          return void response.destroy();
        }
        response.on("data", (chunk: Buffer) => chunks.push(chunk));
        response.on("error", reject);
        response.on("end", () => {
          const text = Buffer.concat(chunks).toString();
          let json: unknown;
          try {
            json = JSON.parse(text);
          } catch {
            json = undefined;
          }
          resolve({ status: response.statusCode ?? 0, headers: response.headers, text, json });
        });
      },
    );
    sent.on("error", reject);
    sent.end(body);
  });
}

export interface ServedBox extends AsyncDisposable {
  readonly box: FakeBox;
  readonly data: string;
  readonly api: Api;
  readonly socket: Endpoint;
  readonly web: Endpoint;
  readonly token: string;
}

/** Starts an API whose box has prices, a printer, a queue, a terminal, and the user ann with five euros. */
export async function startFurnishedApi(clock?: Clock): Promise<ServedBox> {
  const it = await startTestApi(undefined, fakeBox(clock));
  const put = (path: string, body: unknown): Promise<ApiAnswer> =>
    requestApi(it.socket, "PUT", `/api/v1/${path}`, { body });
  const post = (path: string, body: unknown, headers: Record<string, string> = {}): Promise<ApiAnswer> =>
    requestApi(it.socket, "POST", `/api/v1/${path}`, { body, headers });
  for (const response of [
    await put("prices/default", { mono: 500, color: 2000, sizes: { a3: 2000 } }),
    await put("printers/hall", { uri: "folder:/srv/hall" }),
    await put("queues/main", { mode: "pull", printers: ["hall"], makeDefault: true }),
    await put("terminals/hall", { printers: ["hall"] }),
    await post("users", { login: "Ann", name: "Ann Martin" }),
    await post(
      "users/ann/top-ups",
      { amount: 50_000, reason: "cash" },
      { "idempotency-key": "first-top-up" },
    ),
  ])
    if (response.status !== 200) throw new Error(response.text);
  return it;
}

export const password = "a long enough secret";

/**
 * Signs the user in, creating the user if needed, and returns an endpoint that sends requests as that user's
 * browser would.
 */
export async function signInBrowser(
  { box, api }: ServedBox,
  login: string,
  roles: readonly Role[] = [],
  scope?: RoleScope,
): Promise<Endpoint> {
  const by = { kind: "operator", name: "cli" } as const;
  let user = box.deps.accounting.query({ name: "user-by-login", login });
  user ??= box.world.must({
    name: "add-user",
    by,
    user: `u-${login}` as UserId,
    login,
    displayName: login,
    limited: true,
  }) as User;
  const change = {
    password: await box.deps.secrets.hashSecret(password),
    roles,
    ...(scope ? { scope } : {}),
  };
  box.world.must({ name: "change-user", by, user: user.id, change });
  const response = await requestApi({ url: api.addresses.http }, "POST", "/api/v1/session", {
    // On its own device a session outlasts the hours that a test skips.
    body: { login, password, ownDevice: true },
  });
  return {
    url: api.addresses.http,
    headers: { cookie: cookieOf(response), "quoin-csrf": response.json.csrf },
  };
}

/** Returns an endpoint that sends requests as a screen bound to the terminal. */
export async function bindScreen({ api, web }: ServedBox, terminal: string): Promise<Endpoint> {
  const { json } = await requestApi(web, "POST", `/api/v1/terminals/${terminal}/screens`, { body: {} });
  const response = await requestApi({ url: api.addresses.http }, "POST", "/api/v1/kiosk", {
    body: { token: json.token },
  });
  return { url: api.addresses.http, headers: { cookie: cookieOf(response), "quoin-csrf": "kiosk" } };
}

export const cookieOf = ({ headers }: ApiAnswer): string => String(headers["set-cookie"]).split(";")[0] ?? "";

/** Starts the real API on a fake box, listening on its own Unix socket and TCP port. */
export async function startTestApi(
  prepare: (box: FakeBox) => void = () => undefined,
  box = fakeBox(),
): Promise<ServedBox> {
  const data = await mkdtemp(join(tmpdir(), "quoin-api-"));
  Object.assign(box.deps, { data });
  prepare(box);
  checkOwnAnswers();
  const api = await startApi(box.deps, webAppOf(box.deps), {
    data,
    http: { host: "127.0.0.1", port: 0 },
    pages: false,
  });
  const token = (await readFile(join(data, "secrets", "api-token"), "utf8")).trim();
  return {
    box,
    data,
    api,
    token,
    socket: { socketPath: join(data, "quoin.sock") },
    web: { url: api.addresses.http, token },
    [Symbol.asyncDispose]: async () => {
      await api.stop();
      await rm(data, { recursive: true, force: true });
    },
  };
}
