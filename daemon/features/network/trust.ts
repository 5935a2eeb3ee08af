// Serves what devices need to trust this box, at fixed addresses: the certificate of its own authority, the answer for an ACME server, and
// the promise of TLS.
import type { FastifyInstance } from "fastify";
import type { NetworkContext } from "./service.ts";

type Authority = NonNullable<ReturnType<NetworkContext["certificates"]["authority"]>>;

/** Each as the devices it is for know it. */
const files: readonly {
  readonly name: string;
  readonly type: string;
  readonly of: (authority: Authority) => string | Buffer;
}[] = [
  { name: "quoin.pem", type: "application/x-pem-file", of: ({ pem }) => pem },
  { name: "quoin.crt", type: "application/x-x509-ca-cert", of: ({ der }) => der },
  { name: "quoin.mobileconfig", type: "application/x-apple-aspen-config", of: ({ profile }) => profile },
];

/** Adds the routes for the certificate of the box's authority, and for the challenges of ACME. */
export function addTrust(app: FastifyInstance, { certificates }: NetworkContext): void {
  for (const { name, type, of } of files) {
    app.get(`/trust/${name}`, async (_request, reply) => {
      const authority = certificates.authority();
      if (!authority) return reply.callNotFound();
      return reply
        .type(type)
        .header("content-disposition", `attachment; filename="${name}"`)
        .send(of(authority));
    });
  }
  app.get<{ Params: { token: string } }>("/.well-known/acme-challenge/:token", async (request, reply) => {
    const proof = certificates.proof(request.params.token);
    return proof === undefined ? reply.callNotFound() : reply.type("application/octet-stream").send(proof);
  });
}

/**
 * Strict transport for thirty days, where others vouch for the box: not longer, because a return to the box's own certificate would shut
 * users out. Never for the box's own certificate, and only at the usual port: a browser applies it to any other one, too, and would speak
 * TLS to the listener without it.
 */
const strictly = "max-age=2592000";

/** Adds Strict-Transport-Security to HTTPS answers on the usual port, for host names that the certificate vouches for. */
export function addStrictness(app: FastifyInstance, { certificates }: NetworkContext): void {
  app.addHook("onRequest", async (request, reply) => {
    const host = request.headers.host ?? "";
    if (request.protocol === "https" && !host.includes(":") && certificates.hasExternalCertificate(host))
      reply.header("strict-transport-security", strictly);
  });
}
