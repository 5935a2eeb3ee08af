// Scanning at a terminal's screen: what the screen shows, and who may start a scan.
import type { Call } from "../../http/handler.ts";
import type { KioskScanView, routes } from "./routes.ts";
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { CopierName, ScannerName, TerminalName, UserId } from "../../domain/ids.ts";
import { functionOf, type Scanner } from "../../domain/scan.ts";
import { countsScans, scannersOf, targetAt } from "./scanners.ts";
import type { TerminalScan } from "./terminal-scans.ts";
import type { Language } from "../../words/index.ts";
import { sentence } from "../../words/refusals.ts";
import type { ScansContext } from "./service.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";

type KioskScanRequest = Call<(typeof routes)["POST /api/v1/kiosk/scan"]>["body"];

/** Starts a scan for the user who is signed in at the terminal, if they may send it to that target. */
export function startKioskScan(
  deps: ScansContext,
  terminal: TerminalName,
  { scanner: name, to, ...options }: KioskScanRequest,
): Refusal | undefined {
  const user = deps.scans.signedIn(terminal);
  if (user === undefined) return refuse("sign-in-failed");
  const scanner = scannersAt(deps, terminal).find((each) => each.name === name);
  if (!scanner) return refuse("no-such-thing", { kind: "scanner", name });
  if (!deps.scans.targets(user, name).includes(to))
    return refuse("right-missing", { function: functionOf[to], name });
  return deps.scans.terminal.start(terminal, { ...options, user, scanner, to });
}

export function kioskScanView(deps: ScansContext, terminal: TerminalName, language: Language): KioskScanView {
  const scanning = deps.accounting.query({ name: "scanning" });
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
  { accounting }: Core,
  { scanner, user, pages }: TerminalScan,
): Pick<KioskScanView, "price" | "counted"> {
  const price = accounting.query({ name: "scan-price", copier: scanner as string as CopierName, user, pages });
  return { price, ...defined({ counted: countsScans(accounting, scanner, true) || undefined }) };
}

/** Scanners beside a terminal at which it can start a scan. */
const scannersAt = ({ accounting }: Core, terminal: TerminalName): readonly Scanner[] =>
  scannersOf(accounting).filter((each) => each.terminal === terminal && each.escl !== undefined);
