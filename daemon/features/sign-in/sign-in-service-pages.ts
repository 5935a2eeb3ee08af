// The web routes that send a browser to an external sign-in service and receive it back. They are not part of
// the API.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { isName, type ProviderName } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { mayUseRoute } from "#http/caller-authentication.ts";
import { type BrowserRequest, createBrowser, identifyByCookie } from "#http/cookies-and-csrf.ts";
import { acceptForms, limitBodyTime } from "#http/server.ts";
import { say } from "#words/index.ts";
import { chooseRequestLanguage } from "#words/offered-languages.ts";
import { ensureSamlKey } from "./providers/own-key.ts";
import { buildSamlMetadata } from "./providers/own-metadata.ts";
import { type EndedSessions, serviceProviderUrls } from "./providers/protocol.ts";
import { recordRefusedAnswer } from "./providers/refused-answers.ts";
import { isUnaskedSamlAnswer } from "./providers/saml.ts";
import type { ReceivedAnswer } from "./providers/single-sign-on.ts";
import type { SignInPurpose } from "./providers/state.ts";
import type { SignInContext } from "./service.ts";
import { needsNewAuthentication, rememberSignOut } from "./signed-out-browsers.ts";

/**
 * Checks whether a request carries a sign-in service's response or sign-out message. These are the only
 * cross-site requests allowed.
 */
export const isSignInServiceMessage = ({ method, url }: Pick<FastifyRequest, "method" | "url">): boolean =>
  method === "POST" && /^\/sign-in\/[\w.-]+(\/answer|\/sign-out)?(\?|$)/.test(url);

/** Size limit of a service's response, with room for its signature, certificates and attributes. */
const maxResponseBytes = 256 * 1024;

type ServiceRequest = FastifyRequest<{
  Params: { service: ProviderName };
  Querystring: Record<string, string | undefined>;
}>;

/**
 * Adds the browser redirect routes under `/sign-in/`. They are not part of the API contract, because only
 * browsers use them.
 */
export function addSignInServices(app: FastifyInstance, context: SignInContext): void {
  // A hook, because somebody who signs out of a session that has expired is refused before any handler.
  app.addHook("onSend", async (request, reply) => {
    const isSignOut = request.method === "DELETE" && request.routeOptions.url === "/api/v1/session";
    const hasEnded = reply.statusCode === 200 || reply.statusCode === 401;
    if (isSignOut && hasEnded && context.accounting.query({ name: "providers" }).length > 0)
      rememberSignOut(context, createBrowser(request, reply));
  });
  app.register(async (scope) => {
    scope.addHook("onRequest", async (request) => limitBodyTime(context, request));
    scope.removeAllContentTypeParsers();
    acceptForms(scope, maxResponseBytes);
    // SAML sends its server-to-server messages as XML or SOAP.
    scope.addContentTypeParser(
      ["text/xml", "application/soap+xml"],
      { parseAs: "string", bodyLimit: maxResponseBytes },
      async (_request: unknown, body: string | Buffer) => String(body),
    );
    scope.get("/sign-in/:service", (request, reply) =>
      redirectToService(context, request as ServiceRequest, reply),
    );
    // An OpenID provider's portal may begin a sign-in with a form.
    scope.post("/sign-in/:service", (request, reply) => beginAgain(request as ServiceRequest, reply));
    for (const method of ["GET", "POST"])
      scope.route({
        method,
        url: "/sign-in/:service/answer",
        handler: (request, reply) => handleServiceResponse(context, request as ServiceRequest, reply),
      });
    for (const method of ["GET", "POST"])
      scope.route({
        method,
        url: "/sign-in/:service/sign-out",
        handler: (request, reply) => handleServiceSignOut(context, request as ServiceRequest, reply),
      });
    scope.get("/sign-in/:service/metadata", (request, reply) =>
      sendOwnMetadata(context, request as ServiceRequest, reply),
    );
  });
}

const parsePurpose = (value: string | undefined): SignInPurpose =>
  value === "admin" || value === "trial" || value === "proof" ? value : "portal";

async function redirectToService(
  context: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { service } = request.params;
  const purpose = parsePurpose(request.query["for"]);
  const origin = boxOrigin(context, "outside");
  if (origin === undefined) return redirectBack(reply, purpose, service, refuse("public-name-needed"));
  const browser = createBrowser(request, reply);
  const isFromService = request.query["from"] === "service";
  // The sign-in service sends the browser back to the box's public host name. Redirect the browser to that
  // name first, so that the sign-in cookie is set for it.
  if (browser.origin !== origin && request.query["at"] === undefined)
    return reply.redirect(
      `${origin}/sign-in/${service}?for=${purpose}&at=name${isFromService ? "&from=service" : ""}`,
    );
  // The session's cookie is not valid at this host name, so the console asks to sign in, then reopens the service.
  if (
    purpose === "trial" &&
    !mayUseRoute(identifyByCookie(context, request as BrowserRequest, "person"), "operator")
  )
    return reply.redirect(`/admin/sign-in?open=${encodeURIComponent(service)}`, 303);
  if (isFromService) {
    // A provider that marks every response as unsolicited would cause an endless redirect loop.
    if (browser.shown("restarted")) return redirectBack(reply, purpose, service, refuse("provider-refused"));
    browser.remember("restarted", "1");
  }
  const token = context.secrets.newToken();
  const asksAgain = needsNewAuthentication(context, browser, service);
  const address = await context.providers.begin(service, { purpose, token, origin, asksAgain });
  if (!isRefusal(address) || purpose === "trial") browser.remember("sign-in", token);
  return isRefusal(address) ? redirectBack(reply, purpose, service, address) : reply.redirect(address);
}

/**
 * Answers a sign-in that began at the service with a request of the box's own. What the service sent is not read:
 * anybody could plant their own answer in another person's browser.
 */
const beginAgain = ({ params }: ServiceRequest, reply: FastifyReply): FastifyReply =>
  reply.redirect(`/sign-in/${encodeURIComponent(params.service)}?from=service`, 303);

/** Metadata is served for any service name, because providers often need it before the service is added. */
async function sendOwnMetadata(
  context: SignInContext,
  { params }: ServiceRequest,
  reply: FastifyReply,
): Promise<unknown> {
  const { accounting } = context;
  const origin = boxOrigin(context, "outside");
  if (!isName(params.service) || origin === undefined) return reply.callNotFound();
  const provider = accounting.query({ name: "provider", provider: params.service });
  const signsRequests = !provider || provider.signsRequests === true;
  // An observer, or a box that is cut off, cannot store a first key.
  if ((await ensureSamlKey(context, { kind: "box", name: "sign-in" })) && signsRequests)
    return reply.code(503).send();
  const certificate = accounting.query({ name: "saml-key" })?.certificate;
  return reply
    .type("application/samlmetadata+xml; charset=utf-8")
    .send(buildSamlMetadata(serviceProviderUrls(origin, params.service), { certificate, signsRequests }));
}

/**
 * Ends the sessions of a user who signed out at the service. The message arrives through the browser or
 * directly from the service's server.
 */
async function handleServiceSignOut(
  context: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { body } = request;
  const message = {
    query: rawQueryOf(request),
    at: context.clock.now(),
    ...(typeof body === "string"
      ? { form: {}, document: body }
      : { form: (body ?? {}) as Record<string, string> }),
  };
  const ended = await context.providers.endByProvider(
    request.params.service,
    message,
    boxOrigin(context, "outside") ?? "",
    createBrowser(request, reply).shown("session"),
  );
  // Providers load this address in a frame. Its answer has nothing to click.
  reply.header("content-security-policy", "default-src 'none'").removeHeader("x-frame-options");
  if (ended && isRefusal(ended)) {
    const sentence = say(
      chooseRequestLanguage(context, request.headers["accept-language"]),
      "services.sign-out.unproven",
    );
    return reply.code(400).type("text/plain; charset=utf-8").send(sentence);
  }
  if (ended?.answered)
    return reply.redirect(choosePageAfterSignOut(request.params.service, ended.answered), 303);
  if (ended?.back !== undefined) return reply.redirect(ended.back, 303);
  const type = ended?.document === undefined ? "text/plain" : "text/xml";
  return reply.type(`${type}; charset=utf-8`).send(ended?.document ?? "");
}

function choosePageAfterSignOut(
  service: string,
  { outcome, isTrial }: NonNullable<EndedSessions["answered"]>,
): string {
  if (isTrial) return `/admin/sign-in?trial=${encodeURIComponent(service)}&sign-out=${outcome}`;
  return outcome === "refused" ? "/#sign-in=sign-out-refused" : "/";
}

const rawQueryOf = ({ url }: FastifyRequest): string => url.split("?").slice(1).join("?");

async function handleServiceResponse(
  context: SignInContext,
  request: ServiceRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const { service } = request.params;
  const origin = boxOrigin(context, "outside");
  const form = (typeof request.body === "string" ? {} : (request.body ?? {})) as Record<string, string>;
  // A CAS server sends its sign-out requests to this sign-in callback URL too, because it knows no other URL
  // of the box.
  if (form["logoutRequest"] !== undefined) return handleServiceSignOut(context, request, reply);
  const query = rawQueryOf(request);
  const isUnaskedTicket = request.query["ticket"] !== undefined && request.query["state"] === undefined;
  const state = context.providers.stateOf({ provider: service, query, form });
  if (!state && (isUnaskedTicket || isUnaskedSamlAnswer(form))) return beginAgain(request, reply);
  // An attacker could start a sign-in and get a victim to complete it on the service's page. To prevent that,
  // the secret needed to finish signing in goes only to the browser that brings back the service's response.
  const proof = context.secrets.newToken();
  const answer: ReceivedAnswer = {
    provider: service,
    origin: origin ?? "",
    proof: context.secrets.tokenHash(proof),
    query,
    form,
  };
  const purpose = state?.purpose ?? "portal";
  const outcome = (await context.voterSignIn.checkAnswer(answer)) ?? (await context.providers.check(answer));
  const browser = createBrowser(request, reply);
  if (isRefusal(outcome)) recordRefusedAnswer(context, outcome, browser.address);
  else browser.forget("restarted");
  return redirectBack(reply, purpose, service, isRefusal(outcome) ? outcome : { proof });
}

/**
 * Redirects the browser to the page where the sign-in started. The URL fragment carries either the secret
 * token (`proof`) with which that page finishes the sign-in, or the reason why the sign-in was refused.
 */
function redirectBack(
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
    `${page}#${purpose === "proof" ? "proven" : "sign-in"}=${isRefusal(outcome) ? outcome.refused : `done&proof=${outcome.proof}`}`,
    303,
  );
}
