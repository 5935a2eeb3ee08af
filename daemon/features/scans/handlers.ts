// Scans, for those who set them up, for their owners, and for the screen beside a scanner.
import { Readable } from "node:stream";
import { defined } from "../../domain/defined.ts";
import type { CopierName, ScanId, ScannerName, TerminalName, UserId } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { functionOf, type Scanner, type Scanning, serverOf, typedFolder } from "../../domain/scan.ts";
import type { User } from "../../domain/user.ts";
import type { ScanAct } from "./personal-scans.ts";
import { deliveredName } from "./scan-cut-off.ts";
import type { Scan } from "./scan-store.ts";
import { countsScans, scannersOf, targetAt } from "./scanners.ts";
import type { TerminalScan } from "./terminal-scans.ts";
import type { Language } from "../../words/index.ts";
import { sentence } from "../../words/refusals.ts";
import type { KioskScanView, ScannerView, ScanningView, routes, ScanView } from "./routes.ts";
import type { Browser } from "../../http/browsers.ts";
import type { Handlers } from "../../http/handler.ts";
import type { ScansContext } from "./service.ts";

export const handlers: Handlers<typeof routes, ScansContext> = {
  "GET /api/v1/scanning": (deps) => scanningView(deps, deps.accounting.ask({ name: "scanning" })),

  "PUT /api/v1/scanning": async (deps, { by, body: { folder, version, ...body } }) => {
    const { version: _version, folder: before, ...kept } = deps.accounting.ask({ name: "scanning" });
    if (folder && isElsewhere(before, folder))
      return refuse("bad-input", { field: "password", detail: "missing" });
    const folderNow = folder ? folderOf(deps, before, folder) : before;
    const scanning = { ...kept, ...body, ...defined({ folder: folderNow }) };
    const set = await deps.accounting.propose({
      name: "set-scanning",
      by,
      scanning,
      ...defined({ version }),
    });
    return isRefusal(set) ? set : scanningView(deps, set);
  },

  "PUT /api/v1/scanning/scanners/{scanner}": async (
    deps,
    { by, params: { scanner: name }, body: { password, ...body } },
  ) => {
    const { version = 0, ...scanning } = deps.accounting.ask({ name: "scanning" });
    const before = scanning.scanners.find((each) => each.name === name);
    const ftpHash =
      password === undefined
        ? before?.ftpHash
        : password === ""
          ? ""
          : await deps.secrets.hashSecret(password);
    const filled = Object.entries({ ...before, ...body, ftpHash }).filter(
      ([, value]) => value !== undefined && value !== "" && value !== false,
    );
    const scanner = { ...Object.fromEntries(filled), name } as Scanner;
    const scanners = [...scanning.scanners.filter((each) => each !== before), scanner].sort((a, b) =>
      a.name < b.name ? -1 : 1,
    );
    const set = await deps.accounting.propose({
      name: "set-scanning",
      by,
      scanning: { ...scanning, scanners },
      version,
    });
    return isRefusal(set) ? set : scannerView(scanner);
  },

  "DELETE /api/v1/scanning/scanners/{scanner}": async (deps, { by, params }) => {
    const { version = 0, ...scanning } = deps.accounting.ask({ name: "scanning" });
    const scanners = scanning.scanners.filter(({ name }) => name !== params.scanner);
    if (scanners.length === scanning.scanners.length)
      return refuse("no-such-thing", { kind: "scanner", name: params.scanner });
    const set = await deps.accounting.propose({
      name: "set-scanning",
      by,
      scanning: { ...scanning, scanners },
      version,
    });
    return isRefusal(set) ? set : { done: true };
  },

  "POST /api/v1/scanning/trial": async (deps, { body }) => {
    const user = personOf(deps, body.login);
    if (isRefusal(user)) return user;
    const { folder } = deps.accounting.ask({ name: "scanning" });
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
      mailBytes: deps.accounting.ask({ name: "scanning" }).mailBytes,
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

  "POST /api/v1/kiosk/scan": (deps, { terminal, language, body: { scanner: name, to, ...wish } }) => {
    const user = deps.scans.signedIn(terminal);
    if (user === undefined) return refuse("sign-in-failed");
    const scanner = scannersAt(deps, terminal).find((each) => each.name === name);
    if (!scanner) return refuse("no-such-thing", { kind: "scanner", name });
    if (!deps.scans.targets(user, name).includes(to))
      return refuse("right-missing", { function: functionOf[to], name });
    return (
      deps.scans.terminal.start(terminal, { ...wish, user, scanner, to }) ??
      kioskScanView(deps, terminal, language)
    );
  },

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

function kioskScanView(deps: ScansContext, terminal: TerminalName, language: Language): KioskScanView {
  const scanning = deps.accounting.ask({ name: "scanning" });
  const user = deps.scans.signedIn(terminal);
  const scanners = scannersAt(deps, terminal).map(({ name, title }) => ({ name, ...defined({ title }) }));
  if (user === undefined) return { scanners, targets: [], mailBytes: scanning.mailBytes };
  const scan = deps.scans.terminal.of(terminal, user);
  const here = scanners[0]?.name as ScannerName | undefined;
  return {
    scanners,
    targets: [...deps.scans.targets(user, here)],
    mailBytes: scanning.mailBytes,
    ...defined({
      to: scan?.to ?? targetAt(deps.accounting, user, here),
      state: scan?.state,
      pages: scan?.pages,
      bytes: scan?.bytes,
      cut: scan?.cutReason && (true as const),
      cutReason: scan?.cutReason,
    }),
    ...uploadsAt(deps, terminal, user),
    ...(scan?.state === "ready" ? costOf(deps, scan) : {}),
    ...(scan?.refusal ? { sentence: sentence(language, scan.refusal, deps.currency) } : {}),
  };
}

/** A person who signs in later reads of a broken upload on their page only. */
const recentUploadMs = 2 * 60_000;

function uploadsAt(
  { accounting, scans, clock }: ScansContext,
  terminal: TerminalName,
  user: UserId,
): Pick<KioskScanView, "uploads" | "cutUpload"> {
  const senders = scannersOf(accounting).filter(
    (each) => each.terminal === terminal && each.ftpHash !== undefined,
  );
  if (senders.length === 0) return {};
  const last = scans
    .all()
    .find((scan) => scan.owner === user && senders.some(({ name }) => name === scan.scanner));
  const isCut = last?.cutReason === "transfer" && clock.now() - last.at < recentUploadMs;
  return { uploads: true, ...(isCut ? { cutUpload: last.id } : {}) };
}

function costOf(
  { accounting }: ScansContext,
  { scanner, user, pages }: TerminalScan,
): Pick<KioskScanView, "price" | "counted"> {
  const price = accounting.ask({ name: "scan-price", copier: scanner as string as CopierName, user, pages });
  return { price, ...defined({ counted: countsScans(accounting, scanner, true) || undefined }) };
}

/** Lists the scans of the users whom the caller may see, and unclaimed ones. */
const seenScans = ({
  scans,
  accounting,
}: ScansContext): readonly { readonly scan: Scan; readonly login: string | undefined }[] =>
  scans.all().flatMap((scan) => {
    const login = scan.owner && accounting.ask({ name: "user", id: scan.owner })?.login;
    return scan.owner === undefined || login ? [{ scan, login }] : [];
  });

/** Scanners beside a terminal at which it can start a scan. */
const scannersAt = ({ accounting }: ScansContext, terminal: TerminalName): readonly Scanner[] =>
  scannersOf(accounting).filter((each) => each.terminal === terminal && each.escl !== undefined);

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

function personOf({ accounting }: ScansContext, typed: string): User | Refusal {
  return (
    accounting.ask({ name: "user-by-login", login: typed }) ??
    refuse("no-such-thing", { kind: "user", name: typed })
  );
}

/** Says whether the saved password would go to another server. It must never: the owner of that server would learn it. */
const isElsewhere = (
  before: Scanning["folder"],
  { path, password }: { readonly path: string; readonly password?: string },
): boolean =>
  before?.secret !== undefined &&
  path !== "" &&
  password === undefined &&
  serverOf(before.path) !== serverOf(typedFolder(path));

function folderOf(
  { secrets }: ScansContext,
  before: Scanning["folder"],
  { path, user, password }: { readonly path: string; readonly user?: string; readonly password?: string },
): Scanning["folder"] {
  if (path === "") return undefined;
  const secret =
    password === undefined ? before?.secret : password === "" ? undefined : secrets.seal(password);
  return { path: typedFolder(path), user: user ?? before?.user ?? "", ...defined({ secret }) };
}

const scannerView = ({ ftpHash, ...scanner }: Scanner): ScannerView => ({
  ...scanner,
  ftp: ftpHash !== undefined,
});

function scanningView(
  { scans }: ScansContext,
  { scanners, to, groups = {}, folder, mailBytes, version = 0 }: Scanning,
): ScanningView {
  return {
    scanners: scanners.map(scannerView),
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

function scanView({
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
