// The addresses that providers notify, and that browsers return to from a provider's page.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { ContractName } from "../../domain/ids.ts";
import type { PaymentsContext } from "./service.ts";

/** Says whether a request comes from a provider, or from its page: those that pages of others may send. */
export const bringsPayment = ({ method, url }: Pick<FastifyRequest, "method" | "url">): boolean =>
  method === "POST" && /^\/payments\/[\w.-]+\/(notification|return)(\?|$)/.test(url);

/** A notification holds one payment. */
const longestNotification = 256 * 1024;

type ContractRequest = FastifyRequest<{ Params: { contract: ContractName } }>;

/** Addresses for providers, and for browsers that return from them, outside the contract: no other program has a use for them. */
export function addPayments(app: FastifyInstance, deps: PaymentsContext): void {
  app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    // Signatures cover the text as it came.
    scope.addContentTypeParser(
      "*",
      { parseAs: "string", bodyLimit: longestNotification },
      async (_request: unknown, body: string | Buffer) => String(body),
    );
    for (const method of ["GET", "POST"]) {
      scope.route({
        method,
        url: "/payments/:contract/notification",
        handler: (request, reply) => hear(deps, request as ContractRequest, reply),
      });
      // The browser's return proves nothing: the page asks.
      scope.route({
        method,
        url: "/payments/:contract/return",
        handler: ({ url }, reply) =>
          reply.redirect(`/my/account?paid=${url.endsWith("?canceled=1") ? "not" : "back"}`, 303),
      });
    }
  });
}

async function hear(
  { payments }: PaymentsContext,
  request: ContractRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const signature = request.headers["stripe-signature"];
  const heard = await payments.receive(request.params.contract, {
    query: request.url.split("?").slice(1).join("?"),
    body: typeof request.body === "string" ? request.body : "",
    signature: typeof signature === "string" ? signature : "",
  });
  return reply
    .code(heard === "heard" ? 200 : heard === "forged" ? 400 : 503)
    .type("text/plain")
    .send("");
}
