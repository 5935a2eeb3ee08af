// Serves SCIM 2 at `/scim/v2`. The token says which source is meant, and opens nothing else.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { boxOrigin } from "#features/network/index.ts";
import { readBearerToken, WrongTokens } from "#http/caller-authentication.ts";
import { faultProblem } from "#http/error-responses.ts";
import { limitBodyTime } from "#http/server.ts";
import type { LanguageOfRequest } from "#http/web-app.ts";
import { uuidv7 } from "#runtime/random.ts";
import { type Language, say } from "#words/index.ts";
import { scimPath } from "./rules/scim.ts";
import { ScimError } from "./scim-error.ts";
import { ScimRecords } from "./scim-records.ts";
import { answerRequest, type ScimAnswer } from "./scim-requests.ts";
import { messageId } from "./scim-schemas.ts";
import { ScimSearch } from "./scim-search.ts";
import type { Fields } from "./scim-values.ts";
import type { ScimCaller } from "./scim-writes.ts";
import type { ScimContext } from "./service.ts";

/** Room for a group that is sent with 50,000 members. Other requests need far less. */
const maxBodyBytes = { groups: 8 * 1024 * 1024, others: 256 * 1024 };
const methods = ["GET", "POST", "PUT", "PATCH", "DELETE"];

export function addScimServer(
  app: FastifyInstance,
  context: ScimContext,
  languageFor: LanguageOfRequest,
): void {
  const wrongTokens = new WrongTokens(context);
  const parts = { search: new ScimSearch(), newId: () => uuidv7(context.clock.now(), context.random) };
  const handle = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    // The token may have ended while the body arrived.
    const caller = identifyCaller(context, wrongTokens, request);
    const { method, protocol, headers, params, query, body = "" } = request;
    const base = boxOrigin(context, "site", `${protocol}://${headers.host}`) + scimPath;
    const path = (params as Record<string, string>)["*"] ?? "";
    if (Buffer.byteLength(body as string) > maxBodyBytes[/^\/*Groups/i.test(path) ? "groups" : "others"])
      throw new ScimError("too-large", path);
    const sent = { method, path, query: query as Fields, body: body as string };
    const answer = await answerRequest({ ...caller, ...parts, base }, sent);
    if (method !== "GET") context.pushes.runSoon(caller.source.name);
    return send(reply, answer);
  };
  app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser(
      "*",
      { parseAs: "string" },
      async (_request: unknown, body: string | Buffer) => body,
    );
    scope.setErrorHandler((error, request, reply) =>
      send(reply, describeError(context, languageFor(request), error)),
    );
    // The token is checked first, so the box reads no request body from an unknown client.
    scope.addHook("onRequest", async (request) => {
      identifyCaller(context, wrongTokens, request);
      limitBodyTime(context, request);
    });
    for (const url of [scimPath, `${scimPath}/*`])
      scope.route({ method: methods, url, bodyLimit: maxBodyBytes.groups, handler: handle });
  });
}

function identifyCaller(core: Core, wrongTokens: WrongTokens, { headers, ip }: FastifyRequest): ScimCaller {
  const { accounting, secrets } = core;
  const shown = readBearerToken(headers.authorization);
  if (shown === undefined) throw new ScimError("wrong-token");
  const hash = secrets.tokenHash(shown);
  const source = accounting
    .query({ name: "sources" })
    .find(({ kind, token }) => kind === "scim" && token?.hash === hash);
  if (!source)
    throw new ScimError(wrongTokens.count(ip, "token") === undefined ? "wrong-token" : "too-many-tries");
  const by = accounting.query({ name: "scim-actor", source: source.name });
  if (by) return { accounting, source, by, records: new ScimRecords(core, source.name) };
  const event = { way: "web", proof: "token", address: ip, what: scimPath, reason: "token-ended" } as const;
  core.recordSecurityEvent({ kind: "right-refused", ...event });
  throw new ScimError("token-ended");
}

function describeError({ log }: Core, language: Language, error: unknown): ScimAnswer {
  const { statusCode = 500 } = error as { readonly statusCode?: number };
  const known =
    statusCode < 500 ? new ScimError(statusCode === 413 ? "too-large" : "not-json", scimPath) : error;
  const toAnswer = (status: number, detail: string, scimType?: string): ScimAnswer => ({
    status,
    body: { schemas: [messageId("Error")], status: String(status), detail, ...defined({ scimType }) },
  });
  if (known instanceof ScimError)
    return toAnswer(
      known.status,
      say(language, `scim.error.${known.code}`, { what: known.what }),
      known.scimType,
    );
  const { status, detail, code } = faultProblem(language, error);
  if (code === "bug") log.error("a request met a bug", { error, route: scimPath });
  else log.warn("a request met a fault", { fault: code, route: scimPath });
  return toAnswer(status, detail);
}

function send(reply: FastifyReply, { status, body, location }: ScimAnswer): FastifyReply {
  reply.code(status).headers(defined({ location }));
  if (status === 401) reply.header("www-authenticate", 'Bearer realm="quoin"');
  if (status === 429 || status === 503) reply.header("retry-after", "60");
  return body ? reply.type("application/scim+json").send(JSON.stringify(body)) : reply.send();
}
