// Serves the contract: checks input, calls the handler, strips the answer. The same routes on every listener.
import { Readable } from "node:stream";
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import { ZodError } from "zod";
import { shownWith } from "../accounting.ts";
import { defined } from "../domain/defined.ts";
import type { CommandId } from "../domain/ids.ts";
import { isRefusal, refuse } from "../domain/refusal.ts";
import { othersTurn } from "../runtime/turn.ts";
import type { Language } from "../words/index.ts";
import type { Permission } from "../domain/permissions.ts";
import type { PathParams, Route, RouteAudience } from "./route.ts";
import { type Contract, contract, type RouteName } from "../contract.ts";
import type { Deps } from "../deps.ts";
import { driverHandlers } from "../features/printers/handlers/drivers.ts";
import type { Call, FileAnswer, Handler, Handlers } from "./handler.ts";
import { clusterHandlers } from "../features/cluster/handlers/cluster.ts";
import { delegationHandlers } from "../features/people/handlers/delegations.ts";
import { discoveryHandlers } from "../features/printers/handlers/discovery.ts";
import { debtHandlers } from "../features/credit/handlers/debts.ts";
import { givenBackHandlers } from "../features/credit/handlers/given-back.ts";
import { guestHandlers } from "../features/people/handlers/guests.ts";
import { importHandlers } from "../features/directories/handlers/imports.ts";
import { printOfferHandlers } from "../features/print-servers/handlers/print-offers.ts";
import { printServerHandlers } from "../features/print-servers/handlers/print-servers.ts";
import { sourceHandlers } from "../features/directories/handlers/sources.ts";
import { apiKeyHandlers } from "../features/integrations/handlers/api-keys.ts";
import { approvalHandlers } from "../features/integrations/handlers/approvals.ts";
import { schoolYearHandlers } from "../features/directories/handlers/school-year.ts";
import { aboutHandlers } from "../features/system/handlers/about.ts";
import { actHandlers } from "../features/jobs/handlers/acts.ts";
import { entryHandlers } from "../features/credit/handlers/entries.ts";
import { receiptHandlers } from "../features/credit/handlers/receipts.ts";
import { bookMistakeHandlers } from "../features/credit/handlers/book-mistakes.ts";
import { copierHandlers } from "../features/copiers/handlers/copiers.ts";
import { orderHandlers } from "../features/print-room/handlers/orders.ts";
import { scanHandlers } from "../features/scans/handlers/scans.ts";
import { overviewHandlers } from "../features/reports/handlers/overview.ts";
import { askingWith, browserOf, isOwnPage } from "./browsers.ts";
import { certificateHandlers } from "../features/network/handlers/certificate.ts";
import { firstRunHandlers } from "../features/system/handlers/first-run.ts";
import { jobFieldHandlers } from "../features/jobs/handlers/job-fields.ts";
import { jobHandlers } from "../features/jobs/handlers/jobs.ts";
import { kioskHandlers } from "../features/terminals/handlers/kiosk.ts";
import { ledgerHandlers } from "../features/credit/handlers/ledger.ts";
import { heldBack } from "./large-acts.ts";
import { logHandlers } from "../features/system/handlers/log.ts";
import { mailHandlers } from "../features/notifications/handlers/mail.ts";
import { myHandlers } from "../features/people/handlers/me.ts";
import { myAddressHandlers } from "../features/printers/handlers/my-addresses.ts";
import { myCloudHandlers } from "../features/jobs/handlers/my-clouds.ts";
import { myCardHandlers } from "../features/people/handlers/my-cards.ts";
import { myHistoryHandlers } from "../features/credit/handlers/my-history.ts";
import { myMessageHandlers } from "../features/notifications/handlers/my-messages.ts";
import { myJobHandlers } from "../features/jobs/handlers/my-jobs.ts";
import { networkHandlers } from "../features/network/handlers/network.ts";
import { placeHandlers } from "../features/system/handlers/place.ts";
import { grantHandlers } from "../features/credit/handlers/grants.ts";
import { limitHandlers } from "../features/limits/handlers/limits.ts";
import { paymentHandlers } from "../features/payments/handlers/payments.ts";
import { priceHandlers } from "../features/printers/handlers/prices.ts";
import { budgetHandlers } from "../features/limits/handlers/budgets.ts";
import { pushHandlers } from "../features/notifications/handlers/push.ts";
import { reportFileHandlers } from "../features/reports/handlers/report-files.ts";
import { nightlyBackupHandlers } from "../features/backup/handlers/nightly-backup.ts";
import { reportMailHandlers } from "../features/reports/handlers/report-mails.ts";
import { reportHandlers } from "../features/reports/handlers/reports.ts";
import { actorOf, may, type Principal } from "./principal.ts";
import { firstSteps, isNew } from "./pages.ts";
import { privacyHandlers } from "../features/privacy/handlers/privacy.ts";
import { paperHandlers } from "../features/privacy/handlers/papers.ts";
import { printerHandlers } from "../features/printers/handlers/printers.ts";
import {
  doorProblem,
  faultProblem,
  invalidProblem,
  type Problem,
  problemType,
  refusalProblem,
} from "./problems.ts";
import { queueHandlers } from "../features/printers/handlers/queues.ts";
import { narrowed } from "./scope.ts";
import { registrationHandlers } from "../features/people/handlers/registration.ts";
import { restoreHandlers } from "../features/backup/handlers/restore.ts";
import { diskHandlers } from "../features/system/handlers/disk.ts";
import { updateHandlers } from "../features/system/handlers/updates.ts";
import { sessionHandlers } from "../features/sign-in/handlers/session.ts";
import { secondFactorHandlers } from "../features/sign-in/handlers/second-factor.ts";
import { settingsHandlers } from "../features/system/handlers/settings.ts";
import { setupHandlers } from "../features/sign-in/handlers/setup.ts";
import { signInServiceHandlers } from "../features/sign-in/handlers/sign-in-services.ts";
import { coinHandlers } from "../features/tills/handlers/coins.ts";
import { simulationHandlers } from "../features/terminals/handlers/simulation.ts";
import { boxHandlers } from "../features/system/handlers/status.ts";
import { invitationHandlers } from "../features/cluster/handlers/invitations.ts";
import { readerHandlers } from "../features/terminals/handlers/readers.ts";
import { terminalHandlers } from "../features/terminals/handlers/terminals.ts";
import { tillHandlers } from "../features/tills/handlers/tills.ts";
import { timelineHandlers } from "../features/reports/handlers/timeline.ts";
import { unitHandlers } from "../features/people/handlers/units.ts";
import { userHandlers } from "../features/people/handlers/users.ts";
import { visitHandlers } from "../features/people/handlers/visits.ts";
import { voucherHandlers } from "../features/vouchers/handlers/vouchers.ts";
import { webhookHandlers } from "../features/integrations/handlers/webhooks.ts";

export const handlers: Handlers<Contract> = {
  ...userHandlers,
  ...unitHandlers,
  ...guestHandlers,
  ...timelineHandlers,
  ...actHandlers,
  ...overviewHandlers,
  ...entryHandlers,
  ...receiptHandlers,
  ...bookMistakeHandlers,
  ...paymentHandlers,
  ...givenBackHandlers,
  ...debtHandlers,
  ...orderHandlers,
  ...copierHandlers,
  ...scanHandlers,
  ...tillHandlers,
  ...voucherHandlers,
  ...printerHandlers,
  ...discoveryHandlers,
  ...importHandlers,
  ...printServerHandlers,
  ...driverHandlers,
  ...printOfferHandlers,
  ...sourceHandlers,
  ...privacyHandlers,
  ...paperHandlers,
  ...networkHandlers,
  ...queueHandlers,
  ...priceHandlers,
  ...reportHandlers,
  ...nightlyBackupHandlers,
  ...reportMailHandlers,
  ...grantHandlers,
  ...reportFileHandlers,
  ...pushHandlers,
  ...budgetHandlers,
  ...limitHandlers,
  ...terminalHandlers,
  ...readerHandlers,
  ...invitationHandlers,
  ...jobHandlers,
  ...jobFieldHandlers,
  ...ledgerHandlers,
  ...boxHandlers,
  ...aboutHandlers,
  ...apiKeyHandlers,
  ...approvalHandlers,
  ...schoolYearHandlers,
  ...webhookHandlers,
  ...restoreHandlers,
  ...updateHandlers,
  ...diskHandlers,
  ...settingsHandlers,
  ...mailHandlers,
  ...logHandlers,
  ...sessionHandlers,
  ...signInServiceHandlers,
  ...secondFactorHandlers,
  ...registrationHandlers,
  ...visitHandlers,
  ...setupHandlers,
  ...firstRunHandlers,
  ...placeHandlers,
  ...myHandlers,
  ...myAddressHandlers,
  ...myCardHandlers,
  ...myCloudHandlers,
  ...myHistoryHandlers,
  ...myJobHandlers,
  ...myMessageHandlers,
  ...delegationHandlers,
  ...kioskHandlers,
  ...coinHandlers,
  ...simulationHandlers,
  ...certificateHandlers,
  ...clusterHandlers,
};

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
export type LanguageOfRequest = (request: FastifyRequest) => Language;

/** The contract's schemas check input and write answers. Without these, fastify loads compilers of its own, a hundred modules, at each start. */
const noCompiler = (): never => {
  throw new Error("routes have no schema of fastify's");
};
const schemaController = {
  compilersFactory: { buildValidator: () => noCompiler, buildSerializer: () => noCompiler },
};

/** Builds the fastify instance with the routes of the contract. Errors and unknown routes are answered as problem documents. */
export function buildServer(deps: Deps, admit: Authorize, languageOf: LanguageOfRequest): FastifyInstance {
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
    if (isPage && isNew(deps)) return reply.redirect(firstSteps);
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
  const all = (Object.keys(contract) as RouteName[]).map((name): [RouteName, Route] => [
    name,
    contract[name],
  ]);
  for (const [name, route] of all) if (!route.document) mount(app, name, deps, admit, languageOf);
  app.register(async (scope) => {
    // The client's media type is ignored: the box looks for itself.
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", (_request, _payload, done) => done(null));
    for (const [name, route] of all) if (route.document) mount(scope, name, deps, admit, languageOf);
  });
  return app;
}

function mount(
  app: FastifyInstance,
  name: RouteName,
  deps: Deps,
  admit: Authorize,
  languageOf: LanguageOfRequest,
): void {
  const [method = "", path = ""] = name.split(" ");
  // The one place where the types of all routes meet: the handler of a route takes what that route's schemas gave.
  const route: Route = contract[name];
  const permissionOf = ({ params }: FastifyRequest) => requiredPermission(route, params as PathParams);
  const handle = handlers[name] as unknown as Handler<Route>;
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
      const held = await heldBack(asked, name, given);
      const answer = isRefusal(held) ? held : await handle(asked, held);
      if (isRefusal(answer)) return tell(reply, refusalProblem(language, answer, deps));
      if (route.file) return keep(reply, answer as FileAnswer);
      if (route.lines) return stream(reply, answer as Iterable<string>, gone.signal);
      return reply.type("application/json").send(JSON.stringify(route.answer.parse(answer)));
    },
  });
}

/** Requests with the proof of who sends them: an observer has no other. */
function shownBy(deps: Deps, principal: Principal, request: FastifyRequest): Deps {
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
function limitBody({ clock }: Deps, request: FastifyRequest): void {
  if (request.raw.complete || request.method === "GET") return;
  const stop = clock.after(bodyTimeoutMs, () => request.raw.destroy());
  request.raw.once("close", stop).once("end", stop);
}

/** The body as it comes; a client that falls silent is given up, so that its place in the spool is free again. */
function documentOf({ clock }: Deps, { raw }: FastifyRequest): AsyncIterable<Uint8Array> {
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
