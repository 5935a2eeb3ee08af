// Serves what clients need to trust this box: its authority's certificate, ACME challenge responses and the
// HSTS header.
import type { FastifyInstance } from "fastify";
import { dayMs } from "#domain/time-units.ts";
import type { NetworkContext } from "./service.ts";

type Authority = NonNullable<ReturnType<NetworkContext["certificates"]["authority"]>>;

/** The authority's certificate in the formats that different devices expect. */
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
export function addTrustRoutes(app: FastifyInstance, { certificates }: NetworkContext): void {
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
 * The longest validity of the Strict-Transport-Security (HSTS) header. While it holds, browsers let nobody past
 * a warning, so it also ends with the certificate, and is never sent for the box's self-issued one. It is sent
 * only on the default HTTPS port; otherwise browsers would also try TLS on the plain HTTP port.
 */
const maxHstsMs = 30 * dayMs;

/**
 * Adds the Strict-Transport-Security header to HTTPS responses on the default HTTPS port, if an uploaded or
 * ACME certificate covers the requested host name.
 */
export function addHstsHeader(app: FastifyInstance, { certificates, clock }: NetworkContext): void {
  app.addHook("onRequest", async (request, reply) => {
    const host = request.headers.host ?? "";
    if (request.protocol !== "https" || host.includes(":") || !certificates.hasExternalCertificate(host))
      return;
    const leftMs = Math.max(0, (certificates.externalUntil ?? 0) - clock.now());
    reply.header("strict-transport-security", `max-age=${Math.floor(Math.min(leftMs, maxHstsMs) / 1000)}`);
  });
}
