// Handlers for scanning: the administrator's settings, users' own scans, and the terminal screen beside a
// scanner.

import { Readable } from "node:stream";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { ScanId } from "#domain/ids.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Handlers } from "#http/handler.ts";
import { userNameOf } from "#http/person-names.ts";
import { buildPreferencesView, saveCloudFolder, savePreferences } from "./destinations/preferences.ts";
import { deliveredScanName } from "./incomplete-scans.ts";
import { buildKioskScanView, startKioskScan } from "./kiosk-scan.ts";
import type { ScanAction } from "./personal-scans.ts";
import type { routes, ScanView } from "./routes.ts";
import { removeScanner, saveScanner, saveScanning } from "./scan-setup.ts";
import type { ScansContext } from "./service.ts";
import {
  buildScanningView,
  describeDoubt,
  isScanVisible,
  listVisibleScans,
  toOwnScanView,
  toScannerView,
  toScanView,
} from "./views.ts";

export const handlers: Handlers<typeof routes, ScansContext> = {
  "GET /api/v1/scanning": (context) =>
    buildScanningView(context, context.accounting.query({ name: "scanning" })),

  "PUT /api/v1/scanning": async (context, { by, body }) => {
    const scanning = await saveScanning(context, body, by);
    return isRefusal(scanning) ? scanning : buildScanningView(context, scanning);
  },

  "PUT /api/v1/scanning/scanners/{scanner}": async (context, { by, params, body }) => {
    const scanner = await saveScanner(context, params.scanner, body, by);
    return isRefusal(scanner) ? scanner : toScannerView(scanner);
  },

  "DELETE /api/v1/scanning/scanners/{scanner}": (context, { by, params }) =>
    removeScanner(context, params.scanner, by),

  "POST /api/v1/scanning/trial": async (context, { body }) => {
    const user = findUserByLogin(context, body.login);
    if (isRefusal(user)) return user;
    const { folder } = context.accounting.query({ name: "scanning" });
    if (!folder) return refuse("scan-not-delivered", { detail: "folder-off" });
    const outcome = await context.scans.trial(user, folder);
    return "name" in outcome
      ? { name: outcome.name }
      : refuse("scan-not-delivered", { detail: outcome.problem, told: outcome.response });
  },

  "GET /api/v1/scans": (context) => ({
    scans: listVisibleScans(context).map(({ scan, login }) => ({
      ...toScanView(scan),
      ...defined({ login }),
      ...describeDoubt(context, scan),
      ...userNameOf(context, { user: scan.owner, login }),
    })),
  }),

  "PUT /api/v1/scans/{scan}/owner": async (context, { params, body, by }) => {
    const user = findUserByLogin(context, body.login);
    if (isRefusal(user)) return user;
    if (!isUserActive(user, context.clock.now())) return refuse("account-closed");
    if (!isScanVisible(context, params.scan)) return refuseUnknownScan(params.scan);
    if (context.accounting.query({ name: "is-acting-for", by, user: user.id }))
      return refuse("account-authorization-failed", { toOneself: 1 });
    const scan = await context.scans.assign(params.scan, user.id);
    return isRefusal(scan) ? scan : toScanView(scan);
  },

  "DELETE /api/v1/scans/{scan}": async (context, { params }) => {
    if (!isScanVisible(context, params.scan)) return refuseUnknownScan(params.scan);
    await context.scans.remove(params.scan);
    return { done: true };
  },

  "GET /api/v1/me/scanning": (context, { me }) => buildPreferencesView(context, me.id),

  "PUT /api/v1/me/scanning": (context, call) => savePreferences(context, call, { choices: call.body }),

  "PUT /api/v1/me/scanning/cloud": (context, call) => saveCloudFolder(context, call, call.body.folder),

  "DELETE /api/v1/me/scanning/cloud": (context, call) => savePreferences(context, call, { cloud: "none" }),

  "GET /api/v1/me/scans": async (context, { me, browser }) => {
    const { scans, unclaimed, mayWaitAtDesk } = await context.scans.personal.list(
      me.id,
      browser.shown("session"),
    );
    return {
      scans: scans.map(toOwnScanView),
      unclaimed: unclaimed.map((scan) => toScanView({ ...scan, name: "" })),
      ...(mayWaitAtDesk ? { mayWaitAtDesk } : {}),
      targets: [...context.scans.targets(me.id)],
      mailBytes: context.accounting.query({ name: "scanning" }).mailBytes,
      recipients: [...(context.accounting.query({ name: "scanning" }).recipients ?? [])],
    };
  },

  "GET /api/v1/me/scans/{scan}/document": async (context, { me, params, browser, language }) => {
    const found = await context.scans.personal.read(me.id, params.scan, browser.shown("session"));
    if (isRefusal(found)) return found;
    const { scan, document } = found;
    return {
      name: deliveredScanName(scan, language),
      type: scan.format,
      body: Readable.from(document, { objectMode: false }),
    };
  },

  "PUT /api/v1/me/scans/{scan}": (context, { body, ...call }) =>
    applyScanAction(context, call, { act: "send", ...body }),

  "POST /api/v1/me/scans/{scan}/claim": (context, call) => applyScanAction(context, call, { act: "claim" }),

  "DELETE /api/v1/me/scans/{scan}": async (context, call) => {
    const removed = await applyScanAction(context, call, { act: "remove" });
    return isRefusal(removed) ? removed : { done: true };
  },

  "POST /api/v1/me/scans/{scan}/keep": (context, call) => applyScanAction(context, call, { act: "keep" }),

  "GET /api/v1/kiosk/scan": (context, { terminal, language }) =>
    buildKioskScanView(context, terminal, language),

  "POST /api/v1/kiosk/scan": (context, { terminal, language, body }) =>
    startKioskScan(context, terminal, body) ?? buildKioskScanView(context, terminal, language),

  "PUT /api/v1/kiosk/scan": async (context, { terminal, language, body }) => {
    const user = context.scans.signedIn(terminal);
    if (user === undefined) return refuse("sign-in-failed");
    await context.scans.terminal.answer(terminal, user, body.act);
    return buildKioskScanView(context, terminal, language);
  },

  "DELETE /api/v1/kiosk/scan": (context, { terminal }) => {
    const user = context.scans.signedIn(terminal);
    if (user !== undefined) context.scans.terminal.stop(terminal, user);
    return { done: true };
  },
};

const refuseUnknownScan = (name: string): Refusal => notFound("scan", name);

interface OwnScanRequest {
  readonly me: User;
  readonly params: { readonly scan: ScanId };
  readonly browser: Browser;
}

async function applyScanAction(
  { scans }: ScansContext,
  { me, params, browser }: OwnScanRequest,
  act: ScanAction,
): Promise<ScanView | Refusal> {
  const scan = await scans.personal.act(me.id, params.scan, act, browser.shown("session"));
  return isRefusal(scan) ? scan : toOwnScanView(scan);
}

function findUserByLogin({ accounting }: Core, login: string): User | Refusal {
  return accounting.query({ name: "user-by-login", login }) ?? notFound("user", login);
}
