// Changes the settings of scanning: the network folder and the scanners.

import type { Core } from "#core.ts";
import { refuseWithoutSecret } from "#domain/access/secret-destination.ts";
import { defined } from "#domain/defined.ts";
import type { ScannerName } from "#domain/ids.ts";
import {
  isHomePath,
  listFolderServers,
  normalizeFolderPath,
  type Scanner,
  type Scanning,
} from "#domain/jobs/scans/scan.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { hashChosenPassword } from "#runtime/crypto/chosen-password.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { parseCloudServers, parseRecipients } from "./destinations/typed-destinations.ts";
import type { routes } from "./routes.ts";

type ScanningSettings = Call<(typeof routes)["PUT /api/v1/scanning"]>["body"];
type ScannerSettings = Call<(typeof routes)["PUT /api/v1/scanning/scanners/{scanner}"]>["body"];

/** Saves the scan settings given in the request, and leaves the other scan settings unchanged. */
export async function saveScanning(
  core: Core,
  { folder, version, ...changes }: ScanningSettings,
  by: Actor,
): Promise<Scanning | Refusal> {
  const { version: _version, folder: before, ...current } = core.accounting.query({ name: "scanning" });
  const folderNow = folder ? mergeFolderSettings(core, before, folder) : before;
  if (folder?.password === undefined && wouldLeakPassword(before, folderNow))
    return refuseWithoutSecret("password");
  const cloudServers = changes.cloudServers && parseCloudServers(changes.cloudServers);
  if (isRefusal(cloudServers)) return cloudServers;
  const recipients = changes.recipients && parseRecipients(changes.recipients);
  if (isRefusal(recipients)) return recipients;
  const scanning = { ...current, ...changes, ...defined({ folder: folderNow, cloudServers, recipients }) };
  return core.accounting.execute({
    name: "set-scanning",
    by,
    scanning,
    ...defined({ version }),
  });
}

/** Adds a scanner or changes it. An empty or false value removes that setting. */
export async function saveScanner(
  core: Core,
  name: ScannerName,
  { password, ...changes }: ScannerSettings,
  by: Actor,
): Promise<Scanner | Refusal> {
  const { version = 0, ...scanning } = core.accounting.query({ name: "scanning" });
  const before = scanning.scanners.find((each) => each.name === name);
  const ftpHash =
    password === undefined
      ? before?.ftpHash
      : password === ""
        ? ""
        : await hashChosenPassword(core.secrets, password, { login: name, name });
  if (isRefusal(ftpHash)) return ftpHash;
  const scanner = withoutEmpty<Scanner>({ ...before, ...changes, ftpHash, name });
  const scanners = [...scanning.scanners.filter((each) => each !== before), scanner].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );
  const set = await core.accounting.execute({
    name: "set-scanning",
    by,
    scanning: { ...scanning, scanners },
    version,
  });
  return isRefusal(set) ? set : scanner;
}

export async function removeScanner(
  core: Core,
  name: ScannerName,
  by: Actor,
): Promise<{ done: true } | Refusal> {
  const { version = 0, ...scanning } = core.accounting.query({ name: "scanning" });
  const scanners = scanning.scanners.filter((each) => each.name !== name);
  if (scanners.length === scanning.scanners.length) return notFound("scanner", name);
  const set = await core.accounting.execute({
    name: "set-scanning",
    by,
    scanning: { ...scanning, scanners },
    version,
  });
  return isRefusal(set) ? set : { done: true };
}

/**
 * Says whether a change of settings would send the saved password to a different file server. Such a change
 * must be refused, because the new server's owner would learn the password.
 */
const wouldLeakPassword = (before: Scanning["folder"], after: Scanning["folder"]): boolean =>
  before?.secret !== undefined &&
  after !== undefined &&
  listFolderServers(after).some((server) => !listFolderServers(before).includes(server));

function mergeFolderSettings(
  { secrets }: Core,
  before: Scanning["folder"],
  {
    path: typed,
    user,
    password,
    servers = [...(before?.servers ?? [])],
  }: NonNullable<ScanningSettings["folder"]>,
): Scanning["folder"] {
  if (typed === "") return undefined;
  const path = normalizeFolderPath(typed);
  const secret =
    password === undefined ? before?.secret : password === "" ? undefined : secrets.encrypt(password);
  return {
    path,
    user: user ?? before?.user ?? "",
    ...defined({ secret }),
    ...(isHomePath(path) ? { servers } : {}),
  };
}
