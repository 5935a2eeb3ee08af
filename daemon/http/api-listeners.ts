// Starts the API's listeners: the local Unix socket, whose caller is trusted as the machine's administrator,
// and HTTP(S), where callers need a token or a session.
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { join } from "node:path";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Core } from "#core.ts";
import { type NetworkAccess, networkAllows } from "#domain/access/place-networks.ts";
import { hasPermission, type Permission } from "#domain/access/role-permissions.ts";
import { isSessionExpired } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import type { Tls } from "#runtime/network/tls.ts";
import type { Language } from "#words/index.ts";
import { chooseRequestLanguage } from "#words/offered-languages.ts";
import { admitByNetwork } from "./admission/network-admission.ts";
import { RequestLimit } from "./admission/request-limit.ts";
import {
  findApiKey,
  loadToken,
  mayUseRoute,
  type Principal,
  TokenVerifier,
} from "./caller-authentication.ts";
import {
  type BrowserRequest,
  identifyByCookie,
  readBrowserRequest,
  type SessionChecks,
} from "./cookies-and-csrf.ts";
import { keepPagesEncrypted, lacksTls } from "./encrypted-pages.ts";
import { accessProblem, type Problem } from "./error-responses.ts";
import { createLazyServer, createTlsServer, listen, listenLocally, type WebAddress } from "./listening.ts";
import { type AdmittedListener, addLive } from "./live-updates.ts";
import { addPages, pagesAreBuilt } from "./pages.ts";
import { noteRequest } from "./refused-requests.ts";
import type { RouteAudience } from "./route.ts";
import { type Authorize, buildServer, describeDenial, sendProblem, sendProblemOrSentence } from "./server.ts";
import type { LanguageOfRequest, WebApp } from "./web-app.ts";

export interface ApiOptions {
  /** The data directory, which holds the Unix socket and the API token. */
  readonly data: string;
  readonly http: WebAddress;
  /** Address and TLS settings of the HTTPS listener. */
  readonly https?: WebAddress & { readonly tls: Tls };
  /** Whether to serve the web pages from webui/, if they are built. Defaults to true. */
  readonly pages?: boolean;
  /** Requests wait for this. The ports open one by one, and an answer may need the addresses of all. */
  readonly heldUntil?: Promise<void>;
}

export interface Api {
  readonly addresses: { readonly http: string; readonly https?: string };
  stop(): Promise<void>;
}

/**
 * The most simultaneous connections: the 1,000 WebSockets that `daemon/http/live-updates.ts` allows, plus 500
 * for ordinary requests. More would indicate an attack or a leak.
 */
const maxConnections = 1_500;
/** Time limit for receiving a request's headers, against slow-request attacks. */
const headersTimeoutMs = 10_000;

const socketPath = (data: string): string => join(data, "quoin.sock");

export async function startApi(core: Core, webApp: WebApp, options: ApiOptions): Promise<Api> {
  const context = { ...webApp.sessions, ...core };
  const verifier = new TokenVerifier(await loadToken(options.data, context.random), context, (token) =>
    findApiKey(context, token),
  );
  const languageFor: LanguageOfRequest = (request) =>
    chooseRequestLanguage(context, request.headers["accept-language"]);

  const requestLimit = new RequestLimit(core.clock);
  const owner: Authorize = () => ({ kind: "owner" });
  const bearer: Authorize = (request, reply, audience, exceptions) => {
    const principal = identifyByToken(verifier, request, reply, languageFor(request), context.clock.now());
    if (principal.kind !== "anonymous") return principal;
    const caller = identifyByCookie(context, request, audience, exceptions);
    const waitSeconds = caller.kind === "person" ? requestLimit.count(caller.user.id) : undefined;
    if (waitSeconds === undefined) return caller;
    reply.header("retry-after", String(waitSeconds));
    return accessProblem(languageFor(request), "too-many-requests");
  };
  const isOwnName = (name: string): boolean => name === hostname().toLowerCase() || webApp.isOwnName(name);
  const buildHeldServer = (authorize: Authorize): FastifyInstance =>
    buildServer(core, webApp, authorize, languageFor).addHook("onRequest", async () => options.heldUntil);
  const web = buildHeldServer(bearer);
  admitByNetwork(web, core, webApp, languageFor);
  web.addHook("onRequest", async (request, reply) => {
    const refused = detectForeignRequest(core, request, isOwnName);
    const isExpectedCrossSite = refused === "foreign-origin" && webApp.takesForeignOrigin(request);
    if (refused && !isExpectedCrossSite)
      return sendProblemOrSentence(reply, accessProblem(languageFor(request), refused));
  });
  keepPagesEncrypted(web, core, webApp, languageFor);
  webApp.addOtherAddresses(web, languageFor);
  addProbes(web, core, webApp, bearer, languageFor);
  addLive(
    web,
    { ...core, followPrinters: webApp.followPrinters, addSmallWindow: webApp.addSmallWindow },
    createLiveAdmission(context, webApp, isOwnName),
  );
  if ((options.pages ?? true) && pagesAreBuilt()) addPages(web, webApp.isNew, core.config);
  else addHome(web, webApp, languageFor);

  const local = createLazyServer(() => {
    const app = buildHeldServer(owner);
    addProbes(app, core, webApp, owner, languageFor);
    addHome(app, webApp, languageFor);
    return app;
  });
  const tlsApp = options.https && createTlsServer(web, { tls: options.https.tls, clock: core.clock });
  const servers = [web.server, local, ...(tlsApp ? [tlsApp.server] : [])];
  for (const server of servers) {
    server.maxConnections = maxConnections;
    server.headersTimeout = headersTimeoutMs;
  }
  const stop = async (): Promise<void> => {
    local.close();
    local.closeAllConnections();
    await Promise.all([web.close(), tlsApp?.close()]);
  };
  try {
    const http = await listen(web, options.http);
    const https = options.https && tlsApp && (await listen(tlsApp, options.https));
    await listenLocally(local, socketPath(options.data));
    return { addresses: { http, ...defined({ https }) }, stop };
  } catch (error) {
    // The box may start again in this process, with its former settings, and then needs the same ports.
    await stop();
    throw error;
  }
}

/**
 * Checks whether a host name is one of the box's own. IP addresses and local-only names are accepted
 * separately.
 */
type NameCheck = (name: string) => boolean;

/**
 * Creates the function that decides who may open the live-update WebSocket. A signed-in user is sent only the
 * changes that concern them. A user of the admin console is sent all changes.
 */
const createLiveAdmission =
  (context: Core & SessionChecks, webApp: WebApp, isOwnName: NameCheck) =>
  (request: IncomingMessage, isSmallWindow: boolean): AdmittedListener | number => {
    const browserRequest = readBrowserRequest(context, request);
    if (detectForeignRequest(context, browserRequest, isOwnName)) return 403;
    if (lacksTls(context, webApp, request)) return 403;
    const allows = (needed: NetworkAccess): boolean =>
      networkAllows(context.accounting.query({ name: "client-network", address: browserRequest.ip }), needed);
    if (!allows("portal")) return 403;
    const identify = (isIdle: boolean): Principal =>
      identifyByCookie(context, browserRequest, "person", isIdle ? { admitsIdleWindow: true } : {});
    const principal = identify(isSmallWindow);
    if (principal.kind !== "person") return 401;
    const { user, session } = principal;
    const isIdle = isSessionExpired(session, context.clock.now());
    return {
      canAnswer: isSmallWindow && !isIdle,
      user: user.id,
      address: browserRequest.ip,
      who:
        !isIdle && hasPermission(user, "console.open") && allows("console")
          ? "all"
          : { user: user.id, address: browserRequest.ip },
      isStillSignedIn: () => allows("portal") && identify(isIdle).kind === "person",
    };
  };

function identifyByToken(
  verifier: TokenVerifier,
  request: FastifyRequest,
  reply: FastifyReply,
  language: Language,
  now: number,
): Principal | Problem {
  const principal = verifier.authenticate(
    request.headers.authorization,
    request.ip,
    request.method === "GET",
  );
  if ("kind" in principal) {
    if (principal.kind === "anonymous") reply.header("www-authenticate", 'Bearer realm="quoin"');
    return principal;
  }
  reply.header("retry-after", String(Math.ceil((principal.until - now) / 1000)));
  return accessProblem(language, "too-many-tries");
}

/** Detects a request from another site's page, or for an unknown host name, which could be DNS rebinding. */
function detectForeignRequest(
  { accounting }: Core,
  request: BrowserRequest,
  isOwnName: NameCheck,
): "foreign-origin" | "unknown-host" | undefined {
  const host = (request.headers.host ?? "").toLowerCase();
  if (!isOwnHost(host, isOwnName)) return "unknown-host";
  const origin = request.headers.origin?.toLowerCase();
  if (origin === undefined || origin === `${request.protocol}://${host}`) return undefined;
  // A reverse proxy may have replaced the Host header.
  return origin === accounting.query({ name: "public-address" }) ? undefined : "foreign-origin";
}

/**
 * Checks that the Host header names this box. Some hosts are always accepted as local: IP addresses, names
 * without a dot, and names with a suffix that cannot exist in public DNS.
 */
function isOwnHost(host: string, isOwnName: NameCheck): boolean {
  const name = host.replace(/:\d{1,5}$/, "").replace(/\.$/, "");
  if (isIP(name.replace(/^\[(.*)\]$/, "$1")) !== 0) return true;
  return (
    /^[a-z0-9-]{1,63}$/.test(name) ||
    /\.(local|localhost|internal|home\.arpa|lan)$/.test(name) ||
    isOwnName(name)
  );
}

/** Adds the routes outside the API contract: health checks, metrics and the OpenAPI description. */
function addProbes(
  app: FastifyInstance,
  { version }: Core,
  { routes, probes }: WebApp,
  admit: Authorize,
  languageFor: LanguageOfRequest,
): void {
  const addRoute = (
    url: string,
    audience: RouteAudience,
    permission: Permission | undefined,
    type: string,
    answer: (request: FastifyRequest, reply: FastifyReply) => Promise<string>,
  ): void => {
    app.get(url, async (request, reply) => {
      const principal = admit(request, reply, audience);
      if (!("status" in principal)) noteRequest(request, { principal });
      if (audience !== "anyone" && "status" in principal) return sendProblem(reply, principal);
      if (audience !== "anyone" && !("status" in principal) && !mayUseRoute(principal, audience, permission))
        return sendProblem(reply, describeDenial(languageFor(request), principal, audience));
      const text = await answer(request, reply);
      return reply.type(type).send(text);
    });
  };
  addRoute("/healthz", "anyone", undefined, "text/plain; charset=utf-8", async () => "ok\n");
  addRoute("/readyz", "anyone", undefined, "text/plain; charset=utf-8", async (_request, reply) => {
    const ready = await probes.isReady();
    if (!ready) reply.code(503);
    return ready ? "ready\n" : "not ready\n";
  });
  addRoute("/metrics", "operator", "box.see", "text/plain; version=0.0.4; charset=utf-8", async () =>
    probes.metrics(),
  );
  addRoute("/api/openapi.json", "operator", "console.open", "application/json", async ({ query }) => {
    const language = (query as { readonly language?: unknown }).language === "fr" ? "fr" : "en";
    const { buildOpenApiDocument } = await import("./openapi/openapi.ts");
    return JSON.stringify(buildOpenApiDocument(routes, version, language));
  });
}

/**
 * Serves the fallback home page, for when Quoin runs from a source checkout in which the web pages are not
 * built. The page shows the box's status and the next setup commands.
 */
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
