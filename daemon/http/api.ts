// Opens the API on its listeners: the box's own socket, whose owner is the administrator of the machine, and HTTP, where a token or a session
// proves the caller.
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { join } from "node:path";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Tls } from "../runtime/tls.ts";
import { defined } from "../domain/defined.ts";
import { hasPermission, type Permission } from "../domain/permissions.ts";
import { type Language, languageOf } from "../words/index.ts";
import type { RouteAudience } from "./route.ts";
import { addressOf, type BrowserRequest, type SessionChecks, whoShows } from "./browsers.ts";
import { keyWith, loadToken, may, type Principal, TokenVerifier } from "./principal.ts";
import { openapi } from "./openapi.ts";
import { addPages, pagesAreBuilt } from "./pages.ts";
import { lateServer, listen, listenLocally, serverOverTls, type WebAddress } from "./listening.ts";
import { addLive, type AdmittedListener } from "./live.ts";
import { doorProblem, type Problem } from "./problems.ts";
import { type Authorize, buildServer, tell } from "./server.ts";
import type { Core } from "../core.ts";
import type { LanguageOfRequest, WebApp } from "./web-app.ts";

export interface ApiOptions {
  /** The data directory: the socket and the token live there. */
  readonly data: string;
  readonly http: WebAddress;
  /** The same with TLS. */
  readonly https?: WebAddress & { readonly tls: Tls };
  /** Serves the pages of webui/, where they are built. */
  readonly pages?: boolean;
}

export interface Api {
  readonly addresses: { readonly http: string; readonly https?: string };
  stop(): Promise<void>;
}

/**
 * Limit of connections: as many open pages as `daemon/http/live.ts` keeps, and half as many requests beside them; more at once is an attack
 * or a leak.
 */
const mostConnections = 1_500;
/** A head that takes longer than this is a slow attack. */
const headersTimeoutMs = 10_000;

const socketPath = (data: string): string => join(data, "quoin.sock");

export async function startApi(core: Core, webApp: WebApp, options: ApiOptions): Promise<Api> {
  const deps = { ...webApp.sessions, ...core };
  const verifier = new TokenVerifier(await loadToken(options.data, deps.random), deps.clock, (token) =>
    keyWith(deps, token),
  );
  const languageFor: LanguageOfRequest = (request) => {
    const wanted = request.headers["accept-language"];
    return wanted === undefined || wanted === "*" ? deps.config.language : languageOf(wanted);
  };

  const owner: Authorize = () => ({ kind: "owner" });
  const bearer: Authorize = (request, reply, who) => {
    const principal = identifyByToken(verifier, request, reply, languageFor(request), deps.clock.now());
    return "kind" in principal && principal.kind === "anonymous" ? whoShows(deps, request, who) : principal;
  };
  const knows = (name: string): boolean => name === hostname().toLowerCase() || webApp.isOwnName(name);
  const web = buildServer(core, webApp, bearer, languageFor);
  web.addHook("onRequest", async (request, reply) => {
    const refused = foreign(request, knows);
    const isAwaited = refused === "foreign-origin" && webApp.takesForeignOrigin(request);
    if (refused && !isAwaited) return tell(reply, doorProblem(languageFor(request), refused));
  });
  webApp.addOtherAddresses(web, languageFor);
  addProbes(web, core, webApp, bearer, languageFor);
  addLive(web, { ...core, followPrinters: webApp.followPrinters }, listenerOf(deps, knows));
  if ((options.pages ?? true) && pagesAreBuilt()) addPages(web, webApp.isNew);
  else addHome(web, webApp, languageFor);

  const local = lateServer(() => {
    const app = buildServer(core, webApp, owner, languageFor);
    addProbes(app, core, webApp, owner, languageFor);
    addHome(app, webApp, languageFor);
    return app;
  });
  const safe = options.https && serverOverTls(web, options.https.tls);
  const servers = [web.server, local, ...(safe ? [safe.server] : [])];
  for (const server of servers) {
    server.maxConnections = mostConnections;
    server.headersTimeout = headersTimeoutMs;
  }
  const http = await listen(web, options.http);
  const https = options.https && safe && (await listen(safe, options.https));
  await listenLocally(local, socketPath(options.data));
  return {
    addresses: { http, ...defined({ https }) },
    stop: async () => {
      local.close();
      local.closeAllConnections();
      await Promise.all([web.close(), safe?.close()]);
    },
  };
}

/** Says whether this is a name of the box, besides addresses and names that only a local network can give. */
type NameCheck = (name: string) => boolean;

/** Listener for the pages of a signed-in user; those of the console get all changes. */
const listenerOf =
  (deps: Core & SessionChecks, knows: NameCheck) =>
  (request: IncomingMessage): AdmittedListener | number => {
    const ip = request.socket.remoteAddress ?? "";
    const showing: BrowserRequest = {
      headers: request.headers,
      ip,
      protocol: "encrypted" in request.socket ? "https" : "http",
    };
    if (foreign(showing, knows)) return 403;
    const principal = whoShows(deps, showing, "person");
    if (principal.kind !== "person") return 401;
    const { user } = principal;
    return {
      who: hasPermission(user, "console.open") ? "all" : { user: user.id, address: addressOf(showing) },
      isStillSignedIn: () => whoShows(deps, showing, "person").kind === "person",
    };
  };

function identifyByToken(
  verifier: TokenVerifier,
  request: FastifyRequest,
  reply: FastifyReply,
  language: Language,
  now: number,
): Principal | Problem {
  const principal = verifier.authenticate(request.headers.authorization, request.ip, request.method === "GET");
  if ("kind" in principal) {
    if (principal.kind === "anonymous") reply.header("www-authenticate", 'Bearer realm="quoin"');
    return principal;
  }
  reply.header("retry-after", String(Math.ceil((principal.until - now) / 1000)));
  return doorProblem(language, "too-many-tries");
}

/** Pages of other sites, and names under which a foreign DNS server could point at this box. */
function foreign(request: BrowserRequest, knows: NameCheck): "foreign-origin" | "unknown-host" | undefined {
  const host = (request.headers.host ?? "").toLowerCase();
  if (!isOurs(host, knows)) return "unknown-host";
  const origin = request.headers.origin;
  if (origin !== undefined && origin.toLowerCase() !== `${request.protocol}://${host}`)
    return "foreign-origin";
  return undefined;
}

/** Addresses, bare names and the names a public DNS cannot hold are the local network's own. */
function isOurs(host: string, knows: NameCheck): boolean {
  const name = host.replace(/:\d{1,5}$/, "").replace(/\.$/, "");
  if (isIP(name.replace(/^\[(.*)\]$/, "$1")) !== 0) return true;
  return (
    /^[a-z0-9-]{1,63}$/.test(name) || /\.(local|localhost|internal|home\.arpa|lan)$/.test(name) || knows(name)
  );
}

/** Adds routes outside the contract: pages, and probes for monitoring. */
function addProbes(
  app: FastifyInstance,
  { version }: Core,
  { routes, probes }: WebApp,
  admit: Authorize,
  languageFor: LanguageOfRequest,
): void {
  const page = (
    url: string,
    who: RouteAudience,
    permission: Permission | undefined,
    type: string,
    answer: (request: FastifyRequest, reply: FastifyReply) => Promise<string>,
  ): void => {
    app.get(url, async (request, reply) => {
      const principal = admit(request, reply, who);
      if (who !== "anyone" && "status" in principal) return tell(reply, principal);
      if (who !== "anyone" && !("status" in principal) && !may(principal, who, permission))
        return tell(reply, doorProblem(languageFor(request), "not-authenticated"));
      const text = await answer(request, reply);
      return reply.type(type).send(text);
    });
  };
  page("/healthz", "anyone", undefined, "text/plain; charset=utf-8", async () => "ok\n");
  page("/readyz", "anyone", undefined, "text/plain; charset=utf-8", async (_request, reply) => {
    const ready = await probes.isReady();
    if (!ready) reply.code(503);
    return ready ? "ready\n" : "not ready\n";
  });
  page("/metrics", "operator", "box.see", "text/plain; version=0.0.4; charset=utf-8", async () =>
    probes.metrics(),
  );
  page("/api/openapi.json", "operator", undefined, "application/json", async ({ query }) => {
    const language = (query as { readonly language?: unknown }).language === "fr" ? "fr" : "en";
    return JSON.stringify(openapi(routes, version, language));
  });
}

/** Serves the first page of a checkout whose pages are not built: what runs here, and the next commands. */
function addHome(app: FastifyInstance, { probes }: WebApp, languageFor: LanguageOfRequest): void {
  app.get("/", async (request, reply) => {
    reply.headers({
      "content-security-policy":
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
      vary: "accept-language",
    });
    return reply.type("text/html; charset=utf-8").send(await probes.plainHome(languageFor(request)));
  });
}
