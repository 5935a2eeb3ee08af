// The public URL at which external services reach the boxes. It comes from the configured public name, never
// from a request's Host header.
import type { NetworkContext } from "./service.ts";

/** Returns an origin such as `https://print.school.example`, or undefined if no public name is configured. */
export function publicOrigin({
  certificates,
  addresses,
}: Pick<NetworkContext, "certificates" | "addresses">): string | undefined {
  if (certificates.publicName === undefined) return undefined;
  const { http, https = http } = addresses();
  const url = new URL(https);
  url.hostname = certificates.publicName;
  return url.origin;
}
