// Scanning at a terminal's screen: what the screen shows, and who may start a scan.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { CopierName, ScannerName, TerminalName, UserId } from "#domain/ids.ts";
import { rightByScanTarget, type Scanner } from "#domain/jobs/scans/scan.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { KioskScanView, routes } from "./routes.ts";
import { likelyOwnerOf } from "./rules/scan-owner.ts";
import { defaultScanTarget, isCountedByCopier, listScanners } from "./scanners.ts";
import type { ScansContext } from "./service.ts";
import type { TerminalScan } from "./terminal-scans.ts";

type KioskScanRequest = Call<(typeof routes)["POST /api/v1/kiosk/scan"]>["body"];

/** Starts a scan for the user who is signed in at the terminal, if they may send it to that target. */
export function startKioskScan(
  context: ScansContext,
  terminal: TerminalName,
  { scanner: name, to, ...options }: KioskScanRequest,
): Refusal | undefined {
  const user = context.scans.signedIn(terminal);
  if (user === undefined) return refuse("sign-in-failed");
  const suspended = refuseIfSuspended(
    context.accounting.query({ name: "user", id: user }),
    context.clock.now(),
  );
  if (suspended) return suspended;
  const scanner = listTerminalScanners(context, terminal).find((each) => each.name === name);
  if (!scanner) return notFound("scanner", name);
  if (!context.scans.targets(user, name).includes(to))
    return refuse("right-missing", { function: rightByScanTarget[to], name });
  return context.scans.terminal.start(terminal, { ...options, user, scanner, to });
}

export function buildKioskScanView(
  context: ScansContext,
  terminal: TerminalName,
  language: Language,
): KioskScanView {
  const scanning = context.accounting.query({ name: "scanning" });
  const user = context.scans.signedIn(terminal);
  const scanners = listTerminalScanners(context, terminal).map(({ name, title }) => ({
    name,
    ...defined({ title }),
  }));
  if (user === undefined) return { scanners, targets: [], mailBytes: scanning.mailBytes };
  const scan = context.scans.terminal.of(terminal, user);
  const scannerName = scanners[0]?.name as ScannerName | undefined;
  return {
    scanners,
    targets: [...context.scans.targets(user, scannerName)],
    mailBytes: scanning.mailBytes,
    ...defined({
      to: scan?.to ?? defaultScanTarget(context.accounting, user, scannerName),
      state: scan?.state,
      pages: scan?.pages,
      bytes: scan?.bytes,
      cut: scan?.cutReason && (true as const),
      cutReason: scan?.cutReason,
    }),
    ...buildUploadStatus(context, terminal, user),
    ...(scan?.state === "ready" ? buildScanCost(context, scan) : {}),
    ...(scan?.refusal ? { sentence: refusalSentence(language, scan.refusal, context.currency) } : {}),
  };
}

/** How long the terminal shows an interrupted upload. After that, the user sees it only on their own page. */
const recentUploadMs = 2 * 60_000;

function buildUploadStatus(
  { accounting, scans, clock }: ScansContext,
  terminal: TerminalName,
  user: UserId,
): Pick<KioskScanView, "uploads" | "cutUpload"> {
  const senders = listScanners(accounting).filter(
    (each) => each.terminal === terminal && each.ftpHash !== undefined,
  );
  if (senders.length === 0) return {};
  const last = scans
    .all()
    .find((scan) => likelyOwnerOf(scan) === user && senders.some(({ name }) => name === scan.scanner));
  const isCut = last?.cutReason === "transfer" && clock.now() - last.at < recentUploadMs;
  return { uploads: true, ...(isCut ? { cutUpload: last.id } : {}) };
}

function buildScanCost(
  { accounting }: Core,
  { scanner, user, pages }: TerminalScan,
): Pick<KioskScanView, "price" | "offer" | "counted"> {
  const cost = accounting.query({
    name: "scan-price",
    copier: scanner as string as CopierName,
    user,
    pages,
  });
  return { ...cost, ...defined({ counted: isCountedByCopier(accounting, scanner, true) || undefined }) };
}

/** Lists the scanners on which a terminal can start a scan (through eSCL). */
const listTerminalScanners = ({ accounting }: Core, terminal: TerminalName): readonly Scanner[] =>
  listScanners(accounting).filter((each) => each.terminal === terminal && each.escl !== undefined);
