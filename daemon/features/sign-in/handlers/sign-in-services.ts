// Services outside the box where people sign in: their settings, the way there, and the way back.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { defined } from "../../../domain/defined.ts";
import { isName, type ProviderName } from "../../../domain/ids.ts";
import type { IdentityProvider } from "../../../domain/identity-provider.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { isSafeAddress } from "../providers/protocol.ts";
import { ownAddresses, type ReceivedAnswer } from "../providers/provider-sign-in.ts";
import { certificatesIn, describeBox, readMetadata } from "../providers/saml.ts";
import type { SignInPurpose } from "../providers/state.ts";
import { browserOf, type BrowserRequest, whoShows } from "../../../http/browsers.ts";
import type { SignInServiceView, signInServiceRoutes } from "../routes/sign-in-services.ts";
import type { Handlers } from "../../../http/handler.ts";
import { may } from "../../../http/principal.ts";
import { publicOrigin } from "../../network/public-origin.ts";
import type { SignInContext } from "../service.ts";

export const signInServiceHandlers: Handlers<typeof signInServiceRoutes, SignInContext> = {
  "GET /api/v1/sign-in-services": async (deps) => {
    const origin = publicOrigin(deps);
    return {
      services: deps.accounting.ask({ name: "providers" }).map((provider) => serviceView(provider, origin)),
    };
  },

  "PUT /api/v1/sign-in-services/{service}": async (deps, { params, body, by }) => {
    const { metadata, secret, version, kind: typedKind, ...typed } = body;
    const before = deps.accounting.ask({ name: "provider", provider: params.service });
    const described = metadata === undefined || metadata === "" ? {} : readMetadata(metadata);
    if (!described) return refuse("bad-input", { field: "metadata", detail: "metadata" });
    const given = { ...typed, ...described };
    const kind = typedKind ?? before?.kind;
    if (kind === undefined) return refuse("bad-input", { field: "kind", detail: "missing" });
    const origin = publicOrigin(deps);
    const wanted = {
      ...before,
      ...given,
      kind,
      name: params.service,
      address: given.address ?? before?.address ?? "",
    };
    const refused =
      misfit(wanted) ?? (given.offered && origin === undefined ? refuse("public-name-needed") : undefined);
    if (refused) return refused;
    const provider = await deps.accounting.propose({
      name: "set-provider",
      by,
      provider: {
        ...given,
        kind,
        name: params.service,
        address: wanted.address,
        ...(secret === undefined ? {} : { secret: deps.secrets.seal(secret) }),
      },
      ...defined({ version }),
    });
    return isRefusal(provider) ? provider : serviceView(provider, origin);
  },

  "DELETE /api/v1/sign-in-services/{service}": async (
    { accounting },
    { params: { service: provider }, by },
  ) => {
    if (!accounting.ask({ name: "provider", provider }))
      return refuse("no-such-thing", { kind: "provider", name: provider });
    const removed = await accounting.propose({ name: "remove-provider", by, provider });
    if (isRefusal(removed)) return removed;
    for (const { id } of accounting.ask({ name: "sessions-of-ticket", provider }))
      await accounting.propose({ name: "end-session", by, hash: id });
    return removed;
  },

  "GET /api/v1/sign-in-services/{service}/trial": ({ providers, accounting }, { browser }) => {
    const trial = providers.trialOf(browser.shown("sign-in") ?? "");
    if (!trial) return refuse("sign-in-over");
    const user = trial.user && accounting.ask({ name: "user", id: trial.user });
    return {
      named: trial.named,
      facts: Object.entries(trial.facts).map(([name, values]) => ({ name, values: [...values] })),
      ...(user ? { user: { login: user.login, name: user.name } } : {}),
    };
  },
};

/** Reason why people cannot sign in with these settings. */
function misfit({
  kind,
  address,
  client = "",
  certificate = "",
}: Omit<IdentityProvider, "finds" | "addsPeople" | "offered">): Refusal | undefined {
  if (!isSafeAddress(address)) return refuse("bad-input", { field: "address", detail: "https" });
  if (kind === "oidc" && client === "") return refuse("bad-input", { field: "client", detail: "missing" });
  const isCertificate = certificatesIn(certificate).some((text) => /^[\w+/]{100,}=*$/.test(text));
  return kind === "saml" && !isCertificate
    ? refuse("bad-input", { field: "certificate", detail: "certificate" })
    : undefined;
}

const serviceView = (
  { secret, version = 1, ...provider }: IdentityProvider,
  origin: string | undefined,
): SignInServiceView => ({
  ...provider,
  addsPeople: provider.addsPeople ?? false,
  offered: provider.offered ?? false,
  secret: secret !== undefined,
  version,
  ...(origin === undefined ? {} : { register: ownAddresses(origin, provider.name) }),
});

/** Says whether a request brings a message of a sign-in service: the only ones that pages of others may send. */
export const bringsAnswer = ({ method, url }: Pick<FastifyRequest, "method" | "url">): boolean =>
  method === "POST" && /^\/sign-in\/[\w.-]+\/(answer|sign-out)(\?|$)/.test(url);

/** A signed answer with its certificates and attributes. */
const longestAnswer = 256 * 1024;

type ServiceRequest = FastifyRequest<{
  Params: { service: ProviderName };
  Querystring: Record<string, string | undefined>;
}>;

/** Pages to which browsers are led, outside the contract: no program has a use for them. */
export function addSignInServices(app: FastifyInstance, deps: SignInContext): void {
  app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser(
      "application/x-www-form-urlencoded",
      { parseAs: "string", bodyLimit: longestAnswer },
      async (_request: unknown, body: string | Buffer) =>
        Object.fromEntries(new URLSearchParams(String(body))),
    );
    // Messages between servers, as SAML sends them.
    scope.addContentTypeParser(
      ["text/xml", "application/soap+xml"],
      { parseAs: "string", bodyLimit: longestAnswer },
      async (_request: unknown, body: string | Buffer) => String(body),
    );
    scope.get("/sign-in/:service", (request, reply) => leadThere(deps, request as ServiceRequest, reply));
    for (const method of ["GET", "POST"])
      scope.route({
        method,
        url: "/sign-in/:service/answer",
        handler: (request, reply) => takeAnswer(deps, request as ServiceRequest, reply),
      });
    for (const method of ["GET", "POST"])
      scope.route({
        method,
        url: "/sign-in/:service/sign-out",
        handler: (request, reply) => endSessions(deps, request as ServiceRequest, reply),
      });
    scope.get("/sign-in/:service/metadata", async (request, reply) => {
      const { service } = (request as ServiceRequest).params;
      const origin = publicOrigin(deps);
      if (!isName(service) || origin === undefined) return reply.callNotFound();
      return reply
        .type("application/samlmetadata+xml")
        .send(await describeBox(ownAddresses(origin, service)));
    });
  });
}

const purposeOf = (typed: string | undefined): SignInPurpose =>
  typed === "admin" || typed === "trial" ? typed : "portal";

async function leadThere(
  deps: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { service } = request.params;
  const purpose = purposeOf(request.query["for"]);
  const origin = publicOrigin(deps);
  if (origin === undefined) return back(reply, purpose, service, refuse("public-name-needed"));
  const browser = browserOf(request, reply);
  // The browser comes back to the public name, and has to show there what it keeps from here.
  if (browser.origin !== origin && request.query["at"] === undefined)
    return reply.redirect(`${origin}/sign-in/${service}?for=${purpose}&at=name`);
  if (purpose === "trial" && !may(whoShows(deps, request as BrowserRequest, "person"), "operator"))
    return back(reply, purpose, service, refuse("sign-in-over"));
  const token = deps.secrets.newToken();
  const address = await deps.providers.begin(service, { purpose, token, origin });
  if (isRefusal(address)) return back(reply, purpose, service, address);
  browser.remember("sign-in", token);
  return reply.redirect(address);
}

/** Ends the sessions of a person who signed out at the service: in their browser, or as one server tells another. */
async function endSessions(
  deps: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { body } = request;
  const message = {
    query: queryOf(request),
    at: deps.clock.now(),
    ...(typeof body === "string"
      ? { form: {}, document: body }
      : { form: (body ?? {}) as Record<string, string> }),
  };
  const ended = await deps.providers.endByProvider(request.params.service, message, publicOrigin(deps) ?? "");
  reply.header("cache-control", "no-store");
  if (ended && isRefusal(ended)) return reply.code(400).type("text/plain").send("");
  if (ended?.back !== undefined) return reply.redirect(ended.back, 303);
  return reply.type(ended?.document === undefined ? "text/plain" : "text/xml").send(ended?.document ?? "");
}

const queryOf = ({ url }: FastifyRequest): string => url.split("?").slice(1).join("?");

async function takeAnswer(
  deps: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { service } = request.params;
  const origin = publicOrigin(deps);
  const form = (request.body ?? {}) as Record<string, string>;
  // A CAS server knows this address alone.
  if (form["logoutRequest"] !== undefined) return endSessions(deps, request, reply);
  const query = queryOf(request);
  // The service's page may have been sent to another person by the one who asked: only the browser that brings the answer gets the proof.
  const proof = deps.secrets.newToken();
  const answer: ReceivedAnswer = {
    provider: service,
    origin: origin ?? "",
    proof: deps.secrets.tokenHash(proof),
    query,
    form,
  };
  const purpose = deps.providers.stateOf(answer)?.purpose ?? "portal";
  const outcome = (await deps.voterSignIn.checkAnswer(answer)) ?? (await deps.providers.check(answer));
  return back(reply, purpose, service, isRefusal(outcome) ? outcome : { proof });
}

/** Leads to the page that asked. The fragment says what it has to do: sign in, or say why not. */
function back(
  reply: FastifyReply,
  purpose: SignInPurpose,
  service: string,
  outcome: Refusal | { readonly proof: string },
): FastifyReply {
  const page =
    purpose === "trial"
      ? `/admin/sign-in?trial=${encodeURIComponent(service)}`
      : purpose === "admin"
        ? "/admin"
        : "/";
  return reply.redirect(
    `${page}#sign-in=${isRefusal(outcome) ? outcome.refused : `done&proof=${outcome.proof}`}`,
    303,
  );
}
