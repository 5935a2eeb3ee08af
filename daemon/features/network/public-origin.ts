// Public address of the boxes, as other services know it: by the configured name, never by that of a request.
import type { NetworkContext } from "./service.ts";

/** `https://print.school.example`; undefined: the settings name none. */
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
