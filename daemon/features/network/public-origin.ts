// Public address of the boxes, as other services know it: by the configured name, never by that of a request.
import type { Deps } from "../../deps.ts";

/** `https://print.school.example`; undefined: the settings name none. */
export async function publicOrigin({
  certificates,
  status,
}: Pick<Deps, "certificates" | "status">): Promise<string | undefined> {
  if (certificates.publicName === undefined) return undefined;
  const { http, https = http } = await status();
  const url = new URL(https);
  url.hostname = certificates.publicName;
  return url.origin;
}
