// The addresses that lead a browser to a sign-in service and back. They are not part of the API.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { isName, type ProviderName } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { ownAddresses, type ReceivedAnswer } from "./providers/provider-sign-in.ts";
import { describeBox } from "./providers/saml.ts";
import type { SignInPurpose } from "./providers/state.ts";
import { browserOf, type BrowserRequest, whoShows } from "../../http/browsers.ts";
import { may } from "../../http/principal.ts";
import { publicOrigin } from "../network/index.ts";
import type { SignInContext } from "./service.ts";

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
