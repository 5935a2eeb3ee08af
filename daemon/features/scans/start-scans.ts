// Starts the services that receive, store and deliver scans.

import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { join } from "node:path";
import { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import type { Scanner } from "#domain/jobs/scans/scan.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type Copiers, ScanNotices } from "#features/copiers/index.ts";
import { HoldTimes, type HoldTimesDeps } from "#printing/jobs/held-time-counter.ts";
import { openTrust } from "#printing/printers/drivers/ipp/certificate-pinning.ts";
import type { Printing } from "#printing/start.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import type { Shutdown } from "#runtime/shutdown.ts";
import type { TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { say } from "#words/index.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import { CloudFolders } from "./destinations/cloud-folders.ts";
import { type EsclParts, EsclScanner } from "./escl/escl-client.ts";
import { startFtpListener } from "./ftp/ftp-listener.ts";
import { MailedScans } from "./mailed-scans.ts";
import { PersonalScans, type PersonalScansParts } from "./personal-scans.ts";
import { findRecognizer, joinScanFiles } from "./recognition/recognition-process.ts";
import { ScanBookings } from "./scan-charging.ts";
import { ScanEvidenceLog } from "./scan-evidence.ts";
import { type Scan, ScanStore } from "./scan-store.ts";
import { listScanners } from "./scanners.ts";
import { Scans } from "./scans.ts";
import { TerminalScans } from "./terminal-scans.ts";

export interface ScansStart
  extends Pick<
    Core,
    | "zone"
    | "data"
    | "config"
    | "accounting"
    | "http"
    | "box"
    | "recordSecurityEvent"
    | "clock"
    | "random"
    | "log"
  > {
  readonly secrets: Pick<Secrets, "boxKey" | "decrypt" | "verifySecret">;
  readonly mailer: Pick<Mailer, "isSetUp" | "sendUnstored">;
  readonly printing: Pick<Printing, "inspect" | "guard" | "spool" | "releases">;
  readonly visits: TerminalSessionLog;
  readonly stay: (terminal: TerminalName) => void;
  readonly copiers: Pick<Copiers, "running">;
  readonly others?: PersonalScansParts["others"];
  readonly time: HoldTimesDeps["time"];
  readonly shutdown: Shutdown;
}

/** Number of ports for passive FTP data connections, starting at the configured `ftpDataPort`. */
const dataPortCount = 100;

export interface StartedScans {
  readonly scans: Scanning;
  /** Returns the client for the eSCL service at an address. */
  readonly openScanner: (address: string) => EsclScanner;
}

export async function startScans(parts: ScansStart): Promise<StartedScans> {
  const { data, config, secrets, printing, visits, clock, random, shutdown } = parts;
  const log = parts.log.child("scans");
  const store = await ScanStore.open({
    directory: join(data, "scans"),
    boxKey: secrets.boxKey,
    clock,
    random,
    log,
    limits: {
      documentBytes: config.spool.maxDocumentBytes,
      totalBytes: config.scans.maxBytes,
      keepFreeBytes: config.spool.keepFreeBytes,
    },
  });
  const recognizer = await findRecognizer();
  const clouds = new CloudFolders({ ...parts, nextcloud: () => config.clouds.nextcloud });
  const evidence = await ScanEvidenceLog.open({ ...parts, log }, join(data, "scan-evidence.json"));
  shutdown.add("sign-ins at scanners", () => evidence.close());
  const scans = new Scans({
    ...parts,
    evidence,
    recognizer,
    clouds,
    printingIdle: () => printing.releases.idle(),
    store,
    log,
    inspect: printing.inspect,
    holds: await HoldTimes.open(parts, join(data, "scan-times.json"), { trustsDates: true }),
    keepDays: () => config.scans.keepDays,
    language: (reader) => chooseLanguage(parts, reader),
    zone: parts.zone,
  });
  shutdown.add("scans", () => scans.close());
  const mailed = new MailedScans({ ...parts, store, scans, evidence, log, join: joinScanFiles });
  shutdown.add("mailed scans", () => mailed.close());
  const bookings = new ScanBookings({
    ...parts,
    store,
    scans,
    log,
    nextNumber: () => printing.spool.nextNumber(),
    title: (service) => say(config.language, `copier.title.${service}`),
  });
  shutdown.add("bookings of scans", () => bookings.close());
  const esclParts = await openEsclParts(parts);
  const notices = new ScanNotices({ ...parts, peers: parts.others?.peers, log });
  const terminal = new TerminalScans({
    scans,
    visits,
    log,
    stay: parts.stay,
    notices,
    ...esclParts,
  });
  shutdown.add("scans at terminals", async () => terminal.close());
  const scannerAt = (address: string): Promise<Scanner | undefined> => findScanner(parts, address);
  const port = await startFtpIfConfigured(parts, scans, log);
  const scanning = Object.assign(scans, {
    terminal,
    evidence,
    mailed,
    clouds,
    canRecognize: recognizer !== undefined,
    storedBytes: () => store.storedBytes,
    personal: new PersonalScans({ ...parts, scans, log }),
    amend: (change: (scan: Scan) => Scan | undefined) => store.amend(change),
    signedIn: (name: TerminalName) => visits.now(name),
    scannerAt,
    ftpAddress: () => (port === undefined ? undefined : `ftp://${config.scans.ftp?.host}:${port}`),
  });
  return { scans: scanning, openScanner: (address) => new EsclScanner(address, esclParts) };
}

async function openEsclParts({ data, clock, printing }: ScansStart): Promise<EsclParts> {
  const trust = await openTrust(join(data, "scanner-certificates.json"));
  return {
    clock,
    closed: (port) => printing.guard.at(port),
    accept: (authority, fingerprint) => trust.accept(authority, fingerprint),
  };
}

async function startFtpIfConfigured(parts: ScansStart, scans: Scans, log: Log): Promise<number | undefined> {
  const { config, accounting, secrets, clock, shutdown } = parts;
  const { ftp, ftpDataPort: first } = config.scans;
  if (!ftp) return undefined;
  const tries = new SignInAttempts(parts);
  const listener = await startFtpListener(ftp, {
    passivePorts: first === 0 ? [0, 0] : [first, first + dataPortCount - 1],
    isKnown: async (address) => (await findScanner(parts, address)) !== undefined,
    signIn: async (name, password, address) => {
      // Only scanners can connect. Failed attempts count against the one that sent them, whichever it names.
      const sender = await findScanner(parts, address);
      if (!sender) return undefined;
      const description = { way: "copier", proof: "password", address, place: sender.name } as const;
      const found = await tries.attempt([countOf("scanner", sender.name)], description, async () => {
        const scanner = listScanners(accounting).find((each) => each.name === name);
        const isPasswordValid = await secrets.verifySecret(password, scanner?.ftpHash);
        return isPasswordValid && scanner && (await hasAddress(scanner, address)) ? scanner : undefined;
      });
      return isRefusal(found) ? undefined : found.name;
    },
    closed: (port) => parts.printing.guard.at(port),
    scans,
    clock,
    log,
  });
  shutdown.add("ftp", () => listener.close());
  return listener.port;
}

async function findScanner(
  { accounting }: Pick<ScansStart, "accounting">,
  address: string,
): Promise<Scanner | undefined> {
  for (const scanner of listScanners(accounting)) if (await hasAddress(scanner, address)) return scanner;
  return undefined;
}

async function hasAddress({ address: configuredHost }: Scanner, address: string): Promise<boolean> {
  if (configuredHost === undefined) return false;
  if (isIP(configuredHost) !== 0) return configuredHost === address;
  const found = await lookup(configuredHost, { all: true }).catch(() => []);
  return found.some((each) => each.address === address);
}

export interface Scanning extends Pick<Scans, "all" | "targets" | "assign" | "remove" | "trial" | "take"> {
  readonly evidence: Pick<ScanEvidenceLog, "judge" | "signInsOf">;
  readonly mailed: Pick<MailedScans, "take" | "partsOf">;
  /** Whether this box has the programs and the sandbox for text recognition. */
  readonly canRecognize: boolean;
  readonly clouds: Pick<CloudFolders, "nextcloudAccessOf" | "trial">;
  /** Access to a user's own scans, across all boxes. */
  readonly personal: Pick<PersonalScans, "list" | "act" | "read">;
  /** The bytes that count against the setting `scans.maxBytes`. */
  storedBytes(): number;
  /** Scans that were started at terminals. */
  readonly terminal: Pick<TerminalScans, "of" | "start" | "stop" | "answer">;
  /** User who is signed in at a terminal now. */
  signedIn(terminal: TerminalName): UserId | undefined;
  readonly amend: ScanStore["amend"];
  /** Finds the scanner with this network address. */
  scannerAt(address: string): Promise<Scanner | undefined>;
  /** Address at which scanners reach this box by FTP. */
  ftpAddress(): string | undefined;
}
