// Scans and their settings as the API shows them.

import { defined } from "#domain/defined.ts";
import type { ScanId, UserId } from "#domain/ids.ts";
import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import type { Scanner, Scanning } from "#domain/jobs/scans/scan.ts";
import { completeView } from "#http/complete-view.ts";
import type { ScannerView, ScanningView, ScanView } from "./routes.ts";
import type { Scan } from "./scan-store.ts";
import { listScanners } from "./scanners.ts";
import type { ScansContext } from "./service.ts";

/** Lists the scans of the users whom the caller may see, and the unclaimed ones of the scanners that they see. */
export function listVisibleScans(
  context: ScansContext,
): readonly { readonly scan: Scan; readonly login: string | undefined }[] {
  const { scans, accounting, scope, hidesTitlesOf } = context;
  const scanners = new Set<string>(listScanners(accounting).map(({ name }) => name));
  return scans.all().flatMap((scan) => {
    const login = scan.owner && accounting.query({ name: "user", id: scan.owner })?.login;
    const isVisible = scan.owner === undefined ? !scope || scanners.has(scan.scanner) : Boolean(login);
    return isVisible
      ? [{ scan: hidesTitlesOf?.(scan.owner) ? { ...scan, name: hiddenTitle } : scan, login }]
      : [];
  });
}

/** Says why a scan is nobody's, and which of the people whom the caller may see were at the scanner. */
export function describeDoubt(
  { accounting }: ScansContext,
  { owner, doubt, sender, near = [] }: Scan,
): Pick<Scan, "doubt"> & { sender?: string; near?: string[] } {
  if (owner !== undefined) return {};
  const loginsOf = (ids: readonly UserId[]): string[] =>
    ids
      .flatMap((id) => accounting.query({ name: "user", id }) ?? [])
      .flatMap(({ closed, login }) => (closed ? [] : login));
  return { ...defined({ doubt, sender: sender && loginsOf([sender])[0] }), near: loginsOf(near) };
}

/** Tells whether the caller may see a scan. */
export const isScanVisible = (context: ScansContext, id: ScanId): boolean =>
  listVisibleScans(context).some(({ scan }) => scan.id === id);

export const toScannerView = ({ ftpHash, ...scanner }: Scanner): ScannerView =>
  completeView({ ...scanner, ftp: ftpHash !== undefined });

export function buildScanningView({ scans }: ScansContext, scanning: Scanning): ScanningView {
  const { scanners, folder, groups = {}, searchable = false, cloudServers = [], recipients = [] } = scanning;
  return completeView({
    version: 0,
    ...scanning,
    scanners: scanners.map(toScannerView),
    groups,
    searchable,
    canRecognize: scans.canRecognize,
    cloudServers,
    recipients,
    folder: folder && {
      path: folder.path,
      ...defined({ servers: folder.servers }),
      user: folder.user,
      password: folder.secret !== undefined,
    },
    ftp: scans.ftpAddress(),
  });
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
  recognition,
  textLayer,
}: Scan): ScanView {
  return {
    id,
    name,
    scanner,
    at,
    bytes,
    ...defined({ pages, cut: isCut, cutReason, recognition, textLayer }),
    ...(to === "fax" ? defined({ faxTo }) : defined({ to })),
    ...(arrived ? { arrivedAt: arrived.at } : defined({ problem, nextAt })),
  };
}

/** Adds whom the scan was mailed to, which operators do not see. */
export const toOwnScanView = (scan: Scan): ScanView => ({
  ...toScanView(scan),
  ...defined({ mailTo: scan.mailTo, sentTo: scan.sentTo && [...scan.sentTo] }),
});
