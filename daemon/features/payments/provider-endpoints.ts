// The HTTP endpoints to which payment providers send notifications, and to which browsers return from a
// provider's checkout page.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { ContractName } from "#domain/ids.ts";
import { limitBodyTime } from "#http/server.ts";
import type { PaymentsContext } from "./service.ts";

/**
 * Says whether a request is a payment provider's notification, or a browser returning from the provider's
 * checkout page. Both are allowed to be cross-site POST requests.
 */
export const isPaymentCallback = ({ method, url }: Pick<FastifyRequest, "method" | "url">): boolean =>
  method === "POST" && /^\/payments\/[\w.-]+\/(notification|return)(\?|$)/.test(url);

/** Size limit of a notification, which describes a single payment. */
const maxNotificationBytes = 256 * 1024;

type ContractRequest = FastifyRequest<{ Params: { contract: ContractName } }>;

/**
 * Adds the endpoints for providers' notifications and returning browsers. They are not in the API contract,
 * since no other client uses them.
 */
export function addPaymentCallbacks(app: FastifyInstance, context: PaymentsContext): void {
  app.register(async (scope) => {
    scope.addHook("onRequest", async (request) => limitBodyTime(context, request));
    scope.removeAllContentTypeParsers();
    // Keep the body as raw text, because the signature covers it exactly as sent.
    scope.addContentTypeParser(
      "*",
      { parseAs: "string", bodyLimit: maxNotificationBytes },
      async (_request: unknown, body: string | Buffer) => String(body),
    );
    for (const method of ["GET", "POST"]) {
      scope.route({
        method,
        url: "/payments/:contract/notification",
        handler: (request, reply) => handleNotification(context, request as ContractRequest, reply),
      });
      // A browser's return from the checkout page does not prove that the user paid, so only redirect the
      // browser to the account page. That page then makes the box ask the provider for the payment's status.
      scope.route({
        method,
        url: "/payments/:contract/return",
        handler: (request, reply) => reply.redirect(pageAfterCheckout(request as ContractRequest), 303),
      });
    }
  });
}

function pageAfterCheckout({ url, params }: ContractRequest): string {
  if (url.includes("?test=1")) return `/admin/payments/contracts?open=${encodeURIComponent(params.contract)}`;
  return `/my/account?paid=${url.endsWith("?canceled=1") ? "not" : "back"}`;
}

async function handleNotification(
  { payments }: PaymentsContext,
  request: ContractRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const signature = request.headers["stripe-signature"];
  const outcome = await payments.receive(request.params.contract, {
    query: request.url.split("?").slice(1).join("?"),
    body: typeof request.body === "string" ? request.body : "",
    signature: typeof signature === "string" ? signature : "",
  });
  return reply
    .code(outcome === "heard" ? 200 : outcome === "forged" ? 400 : 503)
    .type("text/plain; charset=utf-8")
    .send("");
}
