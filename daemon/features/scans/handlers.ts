// Scans, for those who set them up, for their owners, and for the screen beside a scanner.
import type { Core } from "../../core.ts";
import { Readable } from "node:stream";
import { defined } from "../../domain/defined.ts";
import type { ScanId } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { functionOf } from "../../domain/scan.ts";
import type { User } from "../../domain/user.ts";
import type { ScanAct } from "./personal-scans.ts";
import { deliveredName } from "./scan-cut-off.ts";
import type { routes, ScanView } from "./routes.ts";
import type { Browser } from "../../http/browsers.ts";
import type { Handlers } from "../../http/handler.ts";
import type { ScansContext } from "./service.ts";
import { kioskScanView, startKioskScan } from "./kiosk-scan.ts";
import { scannerView, scanningView, scanView, seenScans } from "./views.ts";
import { removeScanner, saveScanner, saveScanning } from "./scan-setup.ts";

export const handlers: Handlers<typeof routes, ScansContext> = {
  "GET /api/v1/scanning": (deps) => scanningView(deps, deps.accounting.query({ name: "scanning" })),

  "PUT /api/v1/scanning": async (deps, { by, body }) => {
    const scanning = await saveScanning(deps, body, by);
    return isRefusal(scanning) ? scanning : scanningView(deps, scanning);
  },

  "PUT /api/v1/scanning/scanners/{scanner}": async (deps, { by, params, body }) => {
    const scanner = await saveScanner(deps, params.scanner, body, by);
    return isRefusal(scanner) ? scanner : scannerView(scanner);
  },

  "DELETE /api/v1/scanning/scanners/{scanner}": (deps, { by, params }) =>
    removeScanner(deps, params.scanner, by),

  "POST /api/v1/scanning/trial": async (deps, { body }) => {
    const user = personOf(deps, body.login);
    if (isRefusal(user)) return user;
    const { folder } = deps.accounting.query({ name: "scanning" });
    if (!folder) return refuse("scan-not-delivered", { detail: "folder-off" });
    const outcome = await deps.scans.trial(user, folder);
    return "name" in outcome
      ? { name: outcome.name }
      : refuse("scan-not-delivered", { detail: outcome.problem, told: outcome.told });
  },

  "GET /api/v1/scans": (deps) => ({
    scans: seenScans(deps).map(({ scan, login }) => ({ ...scanView(scan), ...defined({ login }) })),
  }),

  "PUT /api/v1/scans/{scan}/owner": async (deps, { params, body }) => {
    const user = personOf(deps, body.login);
    if (isRefusal(user)) return user;
    const scan = await deps.scans.assign(params.scan, user.id);
    return isRefusal(scan) ? scan : scanView(scan);
  },

  "DELETE /api/v1/scans/{scan}": async (deps, { params }) => {
    if (!seenScans(deps).some(({ scan }) => scan.id === params.scan)) return unknown(params.scan);
    await deps.scans.remove(params.scan);
    return { done: true };
  },

  "GET /api/v1/me/scans": async (deps, { me, browser }) => {
    const { scans, unclaimed } = await deps.scans.personal.list(me.id, browser.shown("session"));
    return {
      scans: scans.map(scanView),
      unclaimed: unclaimed.map(scanView),
      targets: [...deps.scans.targets(me.id)],
      mailBytes: deps.accounting.query({ name: "scanning" }).mailBytes,
    };
  },

  "GET /api/v1/me/scans/{scan}/document": async (deps, { me, params, browser, language }) => {
    const found = await deps.scans.personal.read(me.id, params.scan, browser.shown("session"));
    if (isRefusal(found)) return found;
    const { scan, document } = found;
    if (!deps.scans.targets(me.id, scan.scanner).includes("portal"))
      return refuse("right-missing", { function: functionOf.portal, name: scan.scanner });
    return {
      name: deliveredName(scan, language),
      type: scan.format,
      body: Readable.from(document, { objectMode: false }),
    };
  },

  "PUT /api/v1/me/scans/{scan}": (deps, { body, ...call }) => acted(deps, call, { act: "send", to: body.to }),

  "POST /api/v1/me/scans/{scan}/claim": (deps, call) => acted(deps, call, { act: "claim" }),

  "DELETE /api/v1/me/scans/{scan}": async (deps, call) => {
    const removed = await acted(deps, call, { act: "remove" });
    return isRefusal(removed) ? removed : { done: true };
  },

  "POST /api/v1/me/scans/{scan}/keep": (deps, call) => acted(deps, call, { act: "keep" }),

  "GET /api/v1/kiosk/scan": (deps, { terminal, language }) => kioskScanView(deps, terminal, language),

  "POST /api/v1/kiosk/scan": (deps, { terminal, language, body }) =>
    startKioskScan(deps, terminal, body) ?? kioskScanView(deps, terminal, language),

  "PUT /api/v1/kiosk/scan": async (deps, { terminal, language, body }) => {
    const user = deps.scans.signedIn(terminal);
    if (user === undefined) return refuse("sign-in-failed");
    await deps.scans.terminal.answer(terminal, user, body.act);
    return kioskScanView(deps, terminal, language);
  },

  "DELETE /api/v1/kiosk/scan": (deps, { terminal }) => {
    const user = deps.scans.signedIn(terminal);
    if (user !== undefined) deps.scans.terminal.stop(terminal, user);
    return { done: true };
  },
};

const unknown = (name: string): Refusal => refuse("no-such-thing", { kind: "scan", name });

interface OwnScan {
  readonly me: User;
  readonly params: { readonly scan: ScanId };
  readonly browser: Browser;
}

async function acted(
  { scans }: ScansContext,
  { me, params, browser }: OwnScan,
  act: ScanAct,
): Promise<ScanView | Refusal> {
  const scan = await scans.personal.act(me.id, params.scan, act, browser.shown("session"));
  return isRefusal(scan) ? scan : scanView(scan);
}

function personOf({ accounting }: Core, typed: string): User | Refusal {
  return (
    accounting.query({ name: "user-by-login", login: typed }) ??
    refuse("no-such-thing", { kind: "user", name: typed })
  );
}
