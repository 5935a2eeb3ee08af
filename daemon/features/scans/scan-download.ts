// Hands a scan to its owner in the portal.

import type { ScanId } from "#domain/ids.ts";
import { rightByScanTarget } from "#domain/jobs/scans/scan.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { ScansContext } from "./service.ts";

/** Opens a user's scan for download, if they may receive scans from its scanner in the portal. */
export async function downloadScan(
  { scans }: ScansContext,
  me: User,
  id: ScanId,
  session: string | undefined,
): ReturnType<ScansContext["scans"]["personal"]["read"]> {
  const found = await scans.personal.read(me.id, id, session);
  if (isRefusal(found)) return found;
  const { scanner } = found.scan;
  return scans.targets(me.id, scanner).includes("portal")
    ? found
    : refuse("right-missing", { function: rightByScanTarget.portal, name: scanner });
}
