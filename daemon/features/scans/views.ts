// Scans and their settings as the API shows them.
import { defined } from "../../domain/defined.ts";
import type { Scanner, Scanning } from "../../domain/scan.ts";
import type { ScannerView, ScanningView, ScanView } from "./routes.ts";
import type { Scan } from "./scan-store.ts";
import type { ScansContext } from "./service.ts";

/** Lists the scans of the users whom the caller may see, and unclaimed ones. */
export const listVisibleScans = ({
  scans,
  accounting,
}: ScansContext): readonly { readonly scan: Scan; readonly login: string | undefined }[] =>
  scans.all().flatMap((scan) => {
    const login = scan.owner && accounting.query({ name: "user", id: scan.owner })?.login;
    return scan.owner === undefined || login ? [{ scan, login }] : [];
  });

export const toScannerView = ({ ftpHash, ...scanner }: Scanner): ScannerView => ({
  ...scanner,
  ftp: ftpHash !== undefined,
});

export function buildScanningView(
  { scans }: ScansContext,
  { scanners, to, groups = {}, folder, mailBytes, version = 0 }: Scanning,
): ScanningView {
  return {
    scanners: scanners.map(toScannerView),
    to,
    groups,
    mailBytes,
    version,
    ...(folder
      ? { folder: { path: folder.path, user: folder.user, password: folder.secret !== undefined } }
      : {}),
    ...defined({ ftp: scans.ftpAddress() }),
  };
}

export function toScanView({
  id,
  name,
  scanner,
  at,
  bytes,
  pages,
  isCut,
  cutReason,
  to,
  faxTo,
  problem,
  nextAt,
  arrived,
}: Scan): ScanView {
  return {
    id,
    name,
    scanner,
    at,
    bytes,
    ...defined({ pages, cut: isCut, cutReason }),
    ...(to === "fax" ? defined({ faxTo }) : defined({ to })),
    ...(arrived ? { arrivedAt: arrived.at } : defined({ problem, nextAt })),
  };
}
