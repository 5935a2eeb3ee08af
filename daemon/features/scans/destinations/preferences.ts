// Shows and changes what a person wants done with their scans.
import { unescape as decodePercents } from "node:querystring";
import type { UserId } from "#domain/ids.ts";
import type { CloudFolder, ScanChoices } from "#domain/jobs/scans/scan-preferences.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import type { ScanPreferencesView, TypedCloudFolder } from "../preference-routes.ts";
import { scanPreferencesOf } from "../scanners.ts";
import type { ScansContext } from "../service.ts";
import { parseNextcloudFolder, parseWebdavFolder } from "./typed-destinations.ts";

interface Caller {
  readonly me: { readonly id: UserId };
  readonly by: Actor;
  readonly language: Language;
}

export function buildPreferencesView(
  { accounting, scans, config }: ScansContext,
  user: UserId,
): ScanPreferencesView {
  const { searchable, cloudServers = [], scanners } = accounting.query({ name: "scanning" });
  const { cloud, ...choices } = scanPreferencesOf(accounting, user);
  const program = scans.canRecognize ? "on" : "no-program";
  const signIn = scans.clouds.nextcloudAccessOf(user) ? "signed-in" : "signed-out";
  return {
    ...choices,
    ...(cloud && {
      cloud: { kind: cloud.kind, place: cloud.kind === "webdav" ? decodePercents(cloud.url) : cloud.path },
    }),
    recognition: searchable ? program : "off",
    nextcloud: config.clouds.nextcloud === undefined || scanners.length === 0 ? "off" : signIn,
    cloudServers: [...cloudServers],
  };
}

export async function savePreferences(
  context: ScansContext,
  { me, by }: Caller,
  change: { readonly choices?: Partial<ScanChoices>; readonly cloud?: CloudFolder | "none" },
): Promise<ScanPreferencesView | Refusal> {
  const saved = await context.accounting.execute({
    name: "set-scan-preferences",
    by,
    user: me.id,
    ...change,
  });
  return isRefusal(saved) ? saved : buildPreferencesView(context, me.id);
}

/** Saves a person's cloud folder, once a file could be written there. */
export async function saveCloudFolder(
  context: ScansContext,
  caller: Caller,
  typed: TypedCloudFolder,
): Promise<ScanPreferencesView | Refusal> {
  const place = typed.kind === "webdav" ? parseWebdavFolder(typed.url) : parseNextcloudFolder(typed.path);
  if (isRefusal(place)) return place;
  const account = context.scans.clouds.nextcloudAccessOf(caller.me.id)?.account ?? "";
  const cloud: CloudFolder =
    typed.kind === "webdav"
      ? { kind: "webdav", url: place, login: typed.login, secret: context.secrets.encrypt(typed.password) }
      : { kind: "nextcloud", account, path: place };
  const refusal = await context.scans.clouds.trial(caller.me.id, cloud, caller.language);
  return refusal ?? savePreferences(context, caller, { cloud });
}
