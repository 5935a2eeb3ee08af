// Serves the contract: checks input, calls the handler, strips the answer. The same routes on every listener.
import { Readable } from "node:stream";
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import { ZodError } from "zod";
import { shownWith } from "../accounting.ts";
import { defined } from "../domain/defined.ts";
import type { CommandId } from "../domain/ids.ts";
import { isRefusal, refuse } from "../domain/refusal.ts";
import { othersTurn } from "../runtime/turn.ts";
import type { Permission } from "../domain/permissions.ts";
import type { PathParams, Route, RouteAudience } from "./route.ts";
import { type Call, type FileAnswer, toEndpoint } from "./handler.ts";
import { askingWith, browserOf, isOwnPage } from "./browsers.ts";
import { heldBack } from "./approvals/hold-back.ts";
import { actorOf, may, type Principal } from "./principal.ts";
import {
  doorProblem,
  faultProblem,
  invalidProblem,
  type Problem,
  problemType,
  refusalProblem,
} from "./problems.ts";
import { narrowed } from "./scope.ts";
import type { Core } from "../core.ts";
import type { LanguageOfRequest, WebApp } from "./web-app.ts";
import { firstSteps } from "./pages.ts";
import { refuseWithoutProof } from "./fresh-proof.ts";

/** The largest body is a list of printers: documents do not come this way. */
const bodyLimit = 64 * 1024;
/** The body of a request must be here by then; answers, and documents, may take longer. */
const bodyTimeoutMs = 30_000;
const longestParam = 256;
/** UUIDs, ULIDs and hashes all fit. */
const idempotencyKey = /^[\x21-\x7e]{8,128}$/;
/** A line of the ledger is some 500 bytes: chunks of this size keep a dump from being a system call a row. */
const chunkBytes = 32 * 1024;

/** A phone on a slow network sends a document for as long as it likes, but not in silence. */
const silenceMs = 30_000;

/** Identifies the caller for a route of this kind, or answers the refusal. */
export type Authorize = (
  request: FastifyRequest,
  reply: FastifyReply,
  who: RouteAudience,
) => Principal | Problem;

/** The contract's schemas check input and write answers. Without these, fastify loads compilers of its own, a hundred modules, at each start. */
const noCompiler = (): never => {
  throw new Error("routes have no schema of fastify's");
};
const schemaController = {
  compilersFactory: { buildValidator: () => noCompiler, buildSerializer: () => noCompiler },
};

/** Builds the fastify instance with the routes of the contract. Errors and unknown routes are answered as problem documents. */
export function buildServer(
  deps: Core,
  web: WebApp,
  admit: Authorize,
  languageOf: LanguageOfRequest,
): FastifyInstance {
  const app = fastify({
    logger: false,
    bodyLimit,
    routerOptions: { maxParamLength: longestParam },
    forceCloseConnections: true,
    // Every route's own schema answers; fastify's would answer in other words.
    exposeHeadRoutes: false,
    schemaController,
  });
  app.setNotFoundHandler((request, reply) => {
    const isPage = request.method === "GET" && (request.headers.accept ?? "").includes("text/html");
    if (isPage && web.isNew()) return reply.redirect(firstSteps);
    return tell(reply, doorProblem(languageOf(request), "no-such-route"));
  });
  app.setErrorHandler((error: Error & { statusCode?: number; code?: string }, request, reply) => {
    if (error.statusCode !== undefined && error.statusCode < 500) {
      const problem = refusalProblem(
        languageOf(request),
        refuse("bad-input", { field: "request", detail: error.message }),
        deps,
      );
      return tell(reply, { ...problem, status: error.statusCode });
    }
    const problem = faultProblem(languageOf(request), error);
    if (problem.code === "bug")
      deps.log.error("a request met a bug", { error, route: request.routeOptions.url });
    else deps.log.warn("a request met a fault", { fault: problem.code, route: request.routeOptions.url });
    return tell(reply, problem);
  });
  // Amounts are bare numbers and times count from 1970, in answers to programs as in answers to people.
  app.addHook(
    "onRequest",
    async (_request, reply) =>
      void reply.headers({ "quoin-currency": deps.currency, "quoin-zone": deps.zone }),
  );
  // Revision from before the answer was made: a page that hears a later one from the live socket asks again.
  app.addHook(
    "onRequest",
    async (_request, reply) => void reply.header("quoin-revision", deps.accounting.revision),
  );
  app.addHook("onSend", async (_request, reply) => {
    reply.headers({
      ...(reply.hasHeader("cache-control") ? {} : { "cache-control": "no-store" }),
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "x-frame-options": "DENY",
    });
  });
  const all = Object.entries(web.routes);
  const parts = { deps, web, admit, languageOf };
  for (const [name, route] of all) if (!route.document) mount(app, name, route, parts);
  app.register(async (scope) => {
    // The client's media type is ignored: the box looks for itself.
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", (_request, _payload, done) => done(null));
    for (const [name, route] of all) if (route.document) mount(scope, name, route, parts);
  });
  return app;
}

interface ServerParts {
  readonly deps: Core;
  readonly web: WebApp;
  readonly admit: Authorize;
  readonly languageOf: LanguageOfRequest;
}

function mount(
  app: FastifyInstance,
  name: string,
  route: Route,
  { deps, web, admit, languageOf }: ServerParts,
): void {
  const [method = "", path = ""] = name.split(" ");
  const permissionOf = ({ params }: FastifyRequest) => requiredPermission(route, params as PathParams);
  const endpoint = toEndpoint(web.handlers[name]!);
  const callers = new WeakMap<FastifyRequest, Principal>();
  app.route({
    method,
    url: path.replaceAll(/\{(\w+)\}/g, ":$1"),
    // Before the body is read: strangers cost no memory.
    onRequest: async (request, reply) => {
      const principal = admit(request, reply, route.who);
      if ("status" in principal) return tell(reply, principal);
      if (!may(principal, route.who, permissionOf(request)) || isShutToVisit(principal, route))
        return tell(reply, doorProblem(languageOf(request), shutTo(principal, route.who)));
      if (route.who !== "anyone" && !isOwnPage(deps, request, principal))
        return tell(reply, doorProblem(languageOf(request), "stale-page"));
      callers.set(request, principal);
      if (!route.document) limitBody(deps, request);
    },
    handler: async (request, reply) => {
      const language = languageOf(request);
      const gone = new AbortController();
      reply.raw.once("close", () => gone.abort());
      const principal = callers.get(request) ?? { kind: "anonymous" };
      const caller = {
        by: actorOf(principal, route.who),
        language,
        signal: gone.signal,
        browser: browserOf(request, reply),
      };
      const call = accepted(route, request, { ...caller, ...themselves(principal) });
      if (call instanceof ZodError) return tell(reply, invalidProblem(language, call, deps));
      if (route.repeat === "by-key" && call.id === undefined) {
        return tell(
          reply,
          refusalProblem(language, refuse("bad-input", { field: "Idempotency-Key", detail: "key" }), deps),
        );
      }
      const document = route.document
        ? { document: documentOf(deps, request), declared: request.headers["content-type"] }
        : {};
      const passphrase = route.sealed ? passphraseOf(request) : {};
      const showing = method === "GET" ? deps : shownBy(deps, principal, request);
      const permission = permissionOf(request);
      const asked =
        principal.kind === "person" && permission !== undefined
          ? narrowed(showing, principal.user, permission)
          : showing;
      const given = { ...call, ...document, ...passphrase } as unknown as Call<Route>;
      await deps.catchUp();
      const held = await heldBack(asked, name, endpoint, given);
      const answer = isRefusal(held)
        ? held
        : ((await refuseWithoutProof(asked, web.sessions, endpoint, held)) ??
          (await endpoint.handle(asked, held)));
      if (isRefusal(answer)) return tell(reply, refusalProblem(language, answer, deps));
      if (route.file) return keep(reply, answer as FileAnswer);
      if (route.lines) return stream(reply, answer as Iterable<string>, gone.signal);
      return reply.type("application/json").send(JSON.stringify(route.answer.parse(answer)));
    },
  });
}

/** Requests with the proof of who sends them: an observer has no other. */
function shownBy(deps: Core, principal: Principal, request: FastifyRequest): Core {
  if (principal.kind === "key") return { ...deps, accounting: shownWith(deps.accounting, principal.token) };
  return principal.kind === "person" ? askingWith(deps, request) : deps;
}

/** Headers hold Latin letters only. */
function passphraseOf({ headers }: FastifyRequest): { readonly passphrase?: string } {
  const given = headers["quoin-passphrase"];
  try {
    return typeof given === "string" && given !== "" ? { passphrase: decodeURIComponent(given) } : {};
  } catch {
    return {};
  }
}

/** Keeps people without an account to the few routes that they need. */
const isShutToVisit = (principal: Principal, { who, permission }: Route): boolean =>
  principal.kind === "person" &&
  principal.user.visit !== undefined &&
  who !== "anyone" &&
  permission !== "account-or-visit";

/** The permission that an operator needs for this request; undefined on routes for other callers. */
function requiredPermission(route: Route, params: PathParams): Permission | undefined {
  if (route.who !== "operator") return undefined;
  return typeof route.permission === "function" ? route.permission(params) : route.permission;
}

function shutTo({ kind }: Principal, who: RouteAudience) {
  if (kind === "anonymous") return "not-authenticated";
  if (who === "person" || who === "kiosk") return "not-a-person";
  return kind === "person" ? "not-allowed" : "not-authorized";
}

/** Caller of a route that acts for its caller. */
function themselves(principal: Principal): object {
  if (principal.kind === "person") return { me: principal.user, session: principal.session };
  return principal.kind === "kiosk" ? { terminal: principal.terminal } : {};
}

/** Small bodies that dawdle are attacks on the number of connections. */
function limitBody({ clock }: Core, request: FastifyRequest): void {
  if (request.raw.complete || request.method === "GET") return;
  const stop = clock.after(bodyTimeoutMs, () => request.raw.destroy());
  request.raw.once("close", stop).once("end", stop);
}

/** The body as it comes; a client that falls silent is given up, so that its place in the spool is free again. */
function documentOf({ clock }: Core, { raw }: FastifyRequest): AsyncIterable<Uint8Array> {
  let stop = (): void => undefined;
  const listen = (): void => {
    stop();
    stop = clock.after(silenceMs, () => raw.destroy());
  };
  listen();
  raw.on("data", listen).pause();
  raw.once("close", () => stop()).once("end", () => stop());
  return raw;
}

function accepted(
  route: Route,
  request: FastifyRequest,
  caller: Pick<Call<Route>, "by" | "language" | "signal" | "browser">,
): (Call<Route> & { id?: CommandId }) | ZodError {
  const parts = { params: request.params, query: request.query, body: request.body ?? {} };
  const parsed: Record<string, unknown> = {};
  const issues: ZodError["issues"] = [];
  for (const part of ["params", "query", "body"] as const) {
    const result = route[part]?.safeParse(parts[part], { reportInput: true });
    if (result?.success) parsed[part] = result.data;
    else issues.push(...(result?.error.issues ?? []));
  }
  if (issues.length > 0) return new ZodError(issues);
  const key = request.headers["idempotency-key"];
  const id =
    typeof key === "string" && idempotencyKey.test(key)
      ? (`http.${caller.by.name}.${key}` as CommandId)
      : undefined;
  return { ...parsed, ...caller, ...defined({ id }) } as Call<Route> & { id?: CommandId };
}

/** Styles of its own, and nothing else. */
const stillPage = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

/** Sends a problem document with its status. */
export const tell = (reply: FastifyReply, problem: Problem): FastifyReply =>
  reply.code(problem.status).type(problemType).send(JSON.stringify(problem));

function keep(reply: FastifyReply, { name, type, body, isShown }: FileAnswer): FastifyReply {
  if (isShown) return reply.type(type).header("content-security-policy", stillPage).send(body);
  return reply.type(type).header("content-disposition", `attachment; filename="${name}"`).send(body);
}

/** Lines as they come; each is already JSON. Short waits gather several in one chunk, a slow source is passed on at once. */
function stream(
  reply: FastifyReply,
  lines: Iterable<string> | AsyncIterable<string>,
  signal: AbortSignal,
): FastifyReply {
  const body = Symbol.iterator in lines ? chunked(lines) : eachLine(lines);
  const readable = Readable.from(body, { objectMode: false });
  signal.addEventListener("abort", () => readable.destroy(), { once: true });
  return reply.type("application/x-ndjson").send(readable);
}

/** Others have their turn after each chunk: a reader that is as quick as the disk would keep them waiting for seconds. */
async function* chunked(lines: Iterable<string>): AsyncGenerator<string> {
  let chunk = "";
  for (const line of lines) {
    chunk += `${line}\n`;
    if (chunk.length < chunkBytes) continue;
    yield chunk;
    chunk = "";
    await othersTurn();
  }
  if (chunk !== "") yield chunk;
}

async function* eachLine(lines: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const line of lines) yield `${line}\n`;
}
