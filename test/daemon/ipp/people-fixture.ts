// An IPP server with two users and a queue for each strength of identification, in the clear and over TLS.

import { operations } from "#ipp-protocol/codes.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { fixedTls } from "#test/fakes/tls.ts";
import { type IppRequest, MemoryService, pdf, startIppServer } from "./ipp-client.ts";

const tls = fixedTls(createSelfSigned("ec", ["localhost"]));
export const token = "personal-token-0123456789";
export const basic = (login: string, password: string): Record<string, string> => ({
  authorization: `Basic ${Buffer.from(`${login}:${password}`).toString("base64")}`,
});

export async function startServer(context: { after(end: () => Promise<void>): void }) {
  const service = new MemoryService();
  for (const minStrength of ["named", "proven", "none"] as const)
    service.addQueue(minStrength, { leastStrength: minStrength });
  service.tokens.set(token, service.addUser("ann"));
  service.addUser("bob");
  return {
    service,
    port: await startIppServer(service, {}, context),
    secure: await startIppServer(service, { tls }, context),
  };
}

export const print = (printer: string, rest: Partial<IppRequest> = {}): IppRequest => ({
  code: operations.printJob,
  printer,
  document: pdf,
  ...rest,
});
