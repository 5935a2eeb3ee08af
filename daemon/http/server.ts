// Serves the API's routes: validates the input, calls the handler, and strips undeclared fields from the
// response. Every listener has the same routes.

import { Readable } from "node:stream";
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import { ZodError } from "zod";
import type { Core } from "#core.ts";
import { callerNameOf, identityOf } from "#domain/access/actor.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import { type CommandId, type JobId, requestCommandId } from "#domain/ids.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { withCallerProof } from "#runtime/caller-proof.ts";
import { finishInTurns, inTurns, longWorkPause, yieldToEventLoop } from "#runtime/event-loop.ts";
import { type PaceLimits, SenderPace } from "#runtime/network/sender-pace.ts";
import { type Language, say } from "#words/say.ts";
import type { Success } from "./admission/repeated-requests.ts";
import { discardUnreadBodies } from "./admission/unread-body.ts";
import { actorOf, mayUseRoute, type Principal } from "./caller-authentication.ts";
import {
  createBrowser,
  needsSecondFactor,
  passesCsrfCheck,
  readBrowserRequest,
  readSessionToken,
  type SessionExceptions,
} from "./cookies-and-csrf.ts";
import {
  accessProblem,
  faultProblem,
  invalidProblem,
  type Problem,
  problemType,
  refusalProblem,
} from "./error-responses.ts";
import { type Call, type FileAnswer, toEndpoint } from "./handler.ts";
import { encodeAnswer } from "./json-answer.ts";
import { restrictToScope } from "./operator-scope.ts";
import { handleAndAudit } from "./outside-acts.ts";
import { setupPath } from "./pages.ts";
import { readerOf, toNamedProblem } from "./person-names.ts";
import { noteRequest, recordRefusedRequests, watchRequest } from "./refused-requests.ts";
import { attachmentHeader, defaultHeaders } from "./response-headers.ts";
import { type PathParams, type Route, type RouteAudience, requiredPermission } from "./route.ts";
import { handleWithSafeguards } from "./safeguards.ts";
import { hideTitlesFrom } from "./title-hiding.ts";
import { handleAsAct, undoHeader } from "./undo-offers.ts";
import type { LanguageOfRequest, WebApp } from "./web-app.ts";

/**
 * Size limit of a JSON request body. The largest such body is a list of printers. Documents do not count,
 * because they are streamed.
 */
const bodyLimit = 64 * 1024;
/** Time limit for receiving a JSON body. It does not apply to responses or uploaded documents. */
const bodyTimeoutMs = 30_000;
const maxParamLength = 256;
/** The accepted form of an Idempotency-Key, which allows UUIDs, ULIDs and hashes. */
const idempotencyKeyPattern = /^[\x21-\x7e]{8,128}$/;
/**
 * Chunk size of streamed responses. A ledger row is about 500 bytes, so this avoids one system call per row
 * in a dump.
 */
const chunkBytes = 32 * 1024;

/** A phone on a slow network may take any time for a document, as long as it keeps a tenth of a modem's speed. */
const uploadPace: PaceLimits = { idleMs: 30_000, minBytesPerSecond: 512, maxLagMs: 60_000 };

/** Identifies the caller for a route with this audience, or returns the problem to respond with. */
export type Authorize = (
  request: FastifyRequest,
  reply: FastifyReply,
  audience: RouteAudience,
  exceptions?: SessionExceptions,
) => Principal | Problem;

/**
 * A stub for fastify's schema compilers, which are not needed because zod validates input and output. Without
 * this stub, fastify loads a hundred modules at each start.
 */
const noCompiler = (): never => {
  throw new Error("routes have no schema of fastify's");
};
const schemaController = {
  compilersFactory: { buildValidator: () => noCompiler, buildSerializer: () => noCompiler },
};

/**
 * Builds the fastify instance with all declared API routes. Errors and unknown routes are answered with a
 * problem document, the API's format for errors.
 */
export function buildServer(
  core: Core,
  web: WebApp,
  admit: Authorize,
  languageOf: LanguageOfRequest,
): FastifyInstance {
  const app = fastify({
    logger: false,
    bodyLimit,
    routerOptions: { maxParamLength },
    forceCloseConnections: true,
    // Serve only the declared routes: fastify would otherwise add a HEAD route for every GET.
    exposeHeadRoutes: false,
    schemaController,
    // An address that cannot be decoded is refused before any hook runs.
    frameworkErrors: (error, request, reply) => {
      const refusal = badInput("request", error.message);
      const problem = refusalProblem(languageOf(request), refusal, core);
      void sendProblem(reply.headers(defaultHeaders), { ...problem, status: error.statusCode ?? 400 });
    },
  });
  // This hook comes first, so that no later code can mistake a reverse proxy for the client.
  app.addHook("onRequest", async (request) => {
    core.proxyWatch.observe(request, core.config.network.reverseProxies);
    core.proxyWatch.observeOrigin(request, core.config.network.reverseProxies);
    const { ip, protocol } = readBrowserRequest(core, request);
    Object.defineProperties(request, { ip: { value: ip }, protocol: { value: protocol } });
  });
  app.setNotFoundHandler((request, reply) => {
    const isPage = request.method === "GET" && (request.headers.accept ?? "").includes("text/html");
    if (isPage && web.isNew()) return reply.redirect(setupPath);
    return sendProblem(reply, accessProblem(languageOf(request), "no-such-route"));
  });
  app.setErrorHandler((error: Error & { statusCode?: number; code?: string }, request, reply) => {
    if (error.statusCode !== undefined && error.statusCode < 500) {
      const problem = refusalProblem(languageOf(request), badInput("request", error.message), core);
      return sendProblem(reply, { ...problem, status: error.statusCode });
    }
    const problem = faultProblem(languageOf(request), error);
    // Long work ends with this error when its client has gone.
    if (error.name === "AbortError" && reply.raw.destroyed) return sendProblem(reply, problem);
    if (problem.code === "bug")
      core.log.error("a request met a bug", { error, route: request.routeOptions.url });
    else core.log.warn("a request met a fault", { fault: problem.code, route: request.routeOptions.url });
    return sendProblem(reply, problem);
  });
  // Responses hold amounts and times as bare numbers, so every response names the currency and time zone in
  // headers.
  app.addHook(
    "onRequest",
    async (_request, reply) =>
      void reply.headers({ "quoin-currency": core.currency, "quoin-zone": core.zone }),
  );
  // Send the state's revision number in a response header, as it was before the handler ran. A web page
  // refetches its data when the live-update WebSocket announces a later revision.
  app.addHook(
    "onRequest",
    async (_request, reply) => void reply.header("quoin-revision", core.accounting.revision),
  );
  app.addHook("onSend", async (_request, reply) => {
    for (const [name, value] of Object.entries(defaultHeaders))
      if (!reply.hasHeader(name)) reply.header(name, value);
  });
  discardUnreadBodies(app, core.clock);
  recordRefusedRequests(app, core);
  const routeEntries = Object.entries(web.routes);
  const parts = { deps: core, web, admit, languageOf };
  for (const [name, route] of routeEntries) if (!route.document) mountRoute(app, name, route, parts);
  app.register(async (scope) => {
    // Accept any media type and leave the body unparsed, because the box detects a document's format itself.
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", (_request, _payload, done) => done(null));
    for (const [name, route] of routeEntries) if (route.document) mountRoute(scope, name, route, parts);
  });
  return app;
}

interface ServerParts {
  readonly deps: Core;
  readonly web: WebApp;
  readonly admit: Authorize;
  readonly languageOf: LanguageOfRequest;
}

function mountRoute(
  app: FastifyInstance,
  name: string,
  route: Route,
  { deps: context, web, admit, languageOf }: ServerParts,
): void {
  const [method = "", path = ""] = name.split(" ");
  const permissionOf = ({ params }: FastifyRequest, principal: Principal) =>
    choosePermission(context, route, params as PathParams, principal);
  const endpoint = toEndpoint(web.handlers[name]!);
  const callers = new WeakMap<FastifyRequest, Principal>();
  app.route({
    method,
    url: path.replaceAll(/\{(\w+)\}/g, ":$1"),
    bodyLimit: route.maxBodyBytes ?? bodyLimit,
    // Authorise before reading the body, so that unauthorised requests cost no memory.
    onRequest: async (request, reply) => {
      const admitted = admit(request, reply, route.who, route);
      if ("status" in admitted) return sendProblem(reply, admitted);
      const principal = route.onlyReads && admitted.kind === "key" ? { ...admitted, reads: true } : admitted;
      noteRequest(request, { principal });
      const permission = permissionOf(request, principal);
      if (!mayUseRoute(principal, route.who, permission) || isClosedToVisitor(principal, route))
        return sendProblem(reply, describeDenial(languageOf(request), principal, route.who));
      if (route.who !== "anyone" && !passesCsrfCheck(context, request, principal))
        return sendProblem(reply, accessProblem(languageOf(request), "stale-page"));
      if (route.isForHeads && principal.kind === "person" && needsSecondFactor(context, principal.user))
        return sendProblem(reply, accessProblem(languageOf(request), "second-factor-required"));
      callers.set(request, principal);
      if (!route.document) limitBodyTime(context, request);
    },
    handler: async (request, reply) => {
      const language = languageOf(request);
      const disconnect = new AbortController();
      reply.raw.once("close", () => disconnect.abort());
      const principal = callers.get(request) ?? { kind: "anonymous" };
      const caller = {
        by: actorOf(principal, route.who),
        language,
        signal: disconnect.signal,
        browser: createBrowser(request, reply),
        maySeePeople: mayUseRoute(principal, "operator", "people.see"),
        may: (permission: Permission) => mayUseRoute(principal, "operator", permission),
      };
      const call = parseCall(route, request, { ...caller, ...callerFieldsOf(principal) });
      if (call instanceof ZodError) return sendProblem(reply, invalidProblem(language, call, context));
      if (route.repeat === "by-key" && call.id === undefined) {
        return sendProblem(reply, refusalProblem(language, badInput("Idempotency-Key", "key"), context));
      }
      const passphrase = route.sealed
        ? defined({ passphrase: readTextHeader(request, "quoin-passphrase") })
        : {};
      const scopedContext = restrictToCaller(context, principal, permissionOf(request, principal));
      noteRequest(request, { isScoped: scopedContext.scope !== undefined });
      // The console gives way to printing, after a start and during a release.
      const isReading = method === "GET" || route.onlyReads;
      if (isReading && route.who === "operator" && principal.kind === "person")
        await Promise.all([context.indexed, longWorkPause.wait()]);
      await context.catchUp();
      const handle = (_: Core, admitted: Call<Route>) =>
        watchRequest(context, request).serve(() =>
          handleAndAudit(context, route, admitted, () => endpoint.handle(scopedContext, admitted)),
        );
      const respond = async (document: AsyncIterable<Uint8Array> | undefined): Promise<unknown> => {
        const upload = document && { document, declared: request.headers["content-type"] };
        const fullCall = { ...call, ...upload, ...passphrase } as unknown as Call<Route>;
        const guarded = { name, route, endpoint: { ...endpoint, handle }, call: fullCall };
        const run = () => handleWithSafeguards(scopedContext, web.sessions, guarded);
        if (isReading) return run();
        const { answer, act } = await handleAsAct(context, route, caller.by, run);
        if (act !== undefined) reply.header(undoHeader, act);
        return answer;
      };
      const admitAndRespond: typeof respond = (document) => {
        const run = () => withCallerProof(caller.by, tokenOf(principal, request), () => respond(document));
        return document && !route.hasOwnLimit
          ? web.uploads.admit(identityOf(caller.by), request.raw, run)
          : run();
      };
      const file = route.document && streamDocument(context, request);
      const sendRefusal = (refusal: Refusal) =>
        sendProblem(reply, toNamedProblem(scopedContext, refusal, language, readerOf(route)));
      if (route.file || route.lines) {
        const answer = await admitAndRespond(file);
        if (isRefusal(answer)) return sendRefusal(answer);
        return route.file
          ? sendFile(reply, answer as FileAnswer)
          : sendLines(reply, answer as Iterable<string>, disconnect.signal);
      }
      const respondInJson = async (document: typeof file): Promise<Success | Refusal> => {
        const answer = await admitAndRespond(document);
        if (isRefusal(answer)) return answer;
        const chunks = await finishInTurns(encodeAnswer(route.answer, answer));
        return { chunks, headers: listHandlerHeaders(reply) };
      };
      const outcome = await (isReading || route.repeat === "by-key" || call.id === undefined
        ? respondInJson(file)
        : web.repeats.answerOnce(identifyRequest(request, principal, call), file, respondInJson));
      if (isRefusal(outcome)) return sendRefusal(outcome);
      for (const [header, value] of Object.entries(outcome.headers))
        if (!reply.hasHeader(header)) reply.header(header, value);
      return sendJson(reply, outcome.chunks);
    },
  });
}

/** The headers that a handler's work sets, and that a repeat of its request therefore gets too. */
function listHandlerHeaders(reply: FastifyReply): Success["headers"] {
  return defined({ [undoHeader]: reply.getHeader(undoHeader), "set-cookie": reply.getHeader("set-cookie") });
}

/** Only the same session, key or device gets the answer to an earlier request. */
function identifyRequest(request: FastifyRequest, principal: Principal, { id }: { id?: CommandId }): unknown {
  const { method, url, body, ip, headers } = request;
  const caller = tokenOf(principal, request) ?? [principal.kind, ip, headers["user-agent"], headers.cookie];
  return [id, caller, method, url, body, headers["content-length"], headers["quoin-passphrase"]];
}

/** The print room reaches a job only through its order. That of a refused or canceled one is its owner's again. */
function choosePermission(
  { accounting }: Core,
  route: Route,
  params: PathParams,
  principal: Principal,
): Permission | undefined {
  const user = principal.kind === "person" ? principal.user : undefined;
  const isOrdered =
    route.ifOrdered !== undefined &&
    user?.roles?.includes("print-room") &&
    accounting
      .query({ name: "orders" })
      .some(
        ({ job, state }) =>
          state !== "refused" &&
          state !== "canceled" &&
          firstPartOf(job) === firstPartOf(params["job"] as JobId),
      );
  return isOrdered ? route.ifOrdered : requiredPermission(route, params, user);
}

/** Returns the API key or session token that the caller presented. */
function tokenOf(principal: Principal, request: FastifyRequest): string | undefined {
  if (principal.kind === "key") return principal.token;
  return principal.kind === "person" ? readSessionToken(request) : undefined;
}

/** Limits a request to what its caller may read. `permission` is undefined on routes that are not for operators. */
function restrictToCaller(core: Core, principal: Principal, permission: Permission | undefined): Core {
  if (permission === undefined) return core;
  const untitled = hideTitlesFrom(core, principal);
  return principal.kind === "person" ? restrictToScope(untitled, principal.user, permission) : untitled;
}

/** Reads a header that is percent-encoded because headers allow only Latin characters. */
function readTextHeader({ headers }: FastifyRequest, name: string): string | undefined {
  const header = headers[name];
  try {
    return typeof header === "string" && header !== "" ? decodeURIComponent(header) : undefined;
  } catch {
    return undefined;
  }
}

/** A search may come in a header, because it can be a card's number, and proxies log URLs. */
function readQuery(request: FastifyRequest): unknown {
  if (request.headers["quoin-search"] === undefined) return request.query;
  // A header that cannot be decoded is refused, since without its search a list would have every row.
  return { ...(request.query as object), search: readTextHeader(request, "quoin-search") };
}

/** Checks whether a visitor without an account is calling a route that is not open to visitors. */
const isClosedToVisitor = (principal: Principal, { who: audience, permission }: Route): boolean =>
  principal.kind === "person" &&
  principal.user.visit !== undefined &&
  audience !== "anyone" &&
  permission !== "account-or-visit";

/** An administrator who is refused a route is one of a site or department, and is told why. */
export function describeDenial(language: Language, principal: Principal, audience: RouteAudience): Problem {
  const problem = accessProblem(language, denialCodeOf(principal, audience));
  return audience === "operator" &&
    principal.kind === "person" &&
    principal.user.roles?.includes("administrator")
    ? { ...problem, detail: say(language, "refused.account-authorization-failed.shared") }
    : problem;
}

function denialCodeOf({ kind }: Principal, audience: RouteAudience) {
  if (kind === "anonymous") return "not-authenticated";
  if (audience === "person" || audience === "kiosk") return "not-a-person";
  return kind === "person" ? "not-allowed" : "not-authorized";
}

/** Returns the call's fields that identify the caller: the user and session, or the kiosk's terminal. */
function callerFieldsOf(principal: Principal): object {
  if (principal.kind === "person") return { me: principal.user, session: principal.session };
  return principal.kind === "kiosk" ? { terminal: principal.terminal } : {};
}

/**
 * Closes the connection if a JSON body arrives too slowly, because slow requests could use up all
 * connections.
 */
export function limitBodyTime({ clock }: Core, request: FastifyRequest): void {
  if (request.raw.complete || request.method === "GET") return;
  const stop = clock.after(bodyTimeoutMs, () => request.raw.destroy());
  request.raw.once("close", stop).once("end", stop);
}

/** Lets the routes of a scope read an HTML form as an object of strings. */
export function acceptForms(scope: FastifyInstance, maxBytes: number): void {
  scope.addContentTypeParser(
    "application/x-www-form-urlencoded",
    { parseAs: "string", bodyLimit: maxBytes },
    async (_request: unknown, body: string | Buffer) => Object.fromEntries(new URLSearchParams(String(body))),
  );
}

/**
 * Returns the request body as a stream. A client that stalls is disconnected, which frees the spool
 * space taken by its unfinished upload.
 */
function streamDocument({ clock }: Core, { raw }: FastifyRequest): AsyncIterable<Uint8Array> {
  const pace = new SenderPace(clock, uploadPace, () => raw.destroy());
  // A reader that stops early must leave the request open, so that the rest can be discarded.
  return { [Symbol.asyncIterator]: () => pace.follow(raw.iterator({ destroyOnReturn: false })) };
}

function parseCall(
  route: Route,
  request: FastifyRequest,
  caller: Pick<Call<Route>, "by" | "language" | "signal" | "browser">,
): (Call<Route> & { id?: CommandId }) | ZodError {
  const parts = { params: request.params, query: readQuery(request), body: request.body ?? {} };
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
    typeof key === "string" && idempotencyKeyPattern.test(key)
      ? requestCommandId(callerNameOf(caller.by), key)
      : undefined;
  return { ...parsed, ...caller, ...defined({ id }) } as Call<Route> & { id?: CommandId };
}

/** Sends a problem document with its status. */
export function sendProblem(reply: FastifyReply, problem: Problem): FastifyReply {
  noteRequest(reply.request, { problem });
  return reply.code(problem.status).type(problemType).send(JSON.stringify(problem));
}

/** Like {@link sendProblem}, but a browser that asks for a page gets the sentence alone. */
export function sendProblemOrSentence(reply: FastifyReply, problem: Problem): FastifyReply {
  if (!reply.request.headers.accept?.includes("text/html")) return sendProblem(reply, problem);
  noteRequest(reply.request, { problem });
  return reply.code(problem.status).type("text/plain; charset=utf-8").send(problem.detail);
}

function sendJson(reply: FastifyReply, chunks: readonly Buffer[]): FastifyReply {
  reply.type("application/json; charset=utf-8");
  if (chunks.length <= 1) return reply.send(chunks[0]);
  const length = sumBy(chunks, (chunk) => chunk.length);
  return reply.header("content-length", length).send(Readable.from(inTurns(chunks, (chunk) => chunk.length)));
}

function sendFile(reply: FastifyReply, { name, type, body, isShown, isImmutable }: FileAnswer): FastifyReply {
  if (isImmutable) reply.header("cache-control", "public, max-age=31536000, immutable");
  if (isShown) return reply.type(type).send(body);
  return reply.type(type).header("content-disposition", attachmentHeader(name)).send(body);
}

/**
 * Streams lines of JSON as the response. Lines from a synchronous source are batched into chunks, and those
 * from an asynchronous one are sent at once.
 */
function sendLines(
  reply: FastifyReply,
  lines: Iterable<string> | AsyncIterable<string>,
  signal: AbortSignal,
): FastifyReply {
  const body = Symbol.iterator in lines ? toChunks(lines) : withNewlines(lines);
  const readable = Readable.from(body, { objectMode: false });
  signal.addEventListener("abort", () => readable.destroy(), { once: true });
  return reply.type("application/x-ndjson").send(readable);
}

/**
 * Batches lines into chunks, yielding to the event loop after each. Otherwise a fast client would block other
 * requests for seconds.
 */
async function* toChunks(lines: Iterable<string>): AsyncGenerator<string> {
  let chunk = "";
  for (const line of lines) {
    chunk += `${line}\n`;
    if (chunk.length < chunkBytes) continue;
    yield chunk;
    chunk = "";
    await yieldToEventLoop();
  }
  if (chunk !== "") yield chunk;
}

async function* withNewlines(lines: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const line of lines) yield `${line}\n`;
}
