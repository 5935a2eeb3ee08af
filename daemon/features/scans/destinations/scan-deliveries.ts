// Delivers scans to their owners' folders, clouds or mailboxes, until they arrive. If a failure concerns the
// whole file server, all deliveries to that server are paused. Otherwise a wrong password would be tried once
// for every scan, which would lock the box's account on that server.
//
// A crash just after a WebDAV upload can deliver that scan twice.

import { hash } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { ScanId } from "#domain/ids.ts";
import {
  findScanFolder,
  isHomePath,
  isPermanentScanProblem,
  type ScanFolder,
  type ScanProblem,
  serverOf,
} from "#domain/jobs/scans/scan.ts";
import { refuseIfScanWithheld } from "#domain/people/suspension.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { secondMs } from "#domain/time-units.ts";
import { waitAtMost } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { isSingledOut, type MailFailure } from "#runtime/mail/mail-failure.ts";
import type { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { lastAnswerMs } from "#runtime/mail/servers.ts";
import { deliverToFolder, type FolderFile, type FolderOutcome } from "#runtime/outgoing/smb-client.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { type Language, say } from "#words/index.ts";
import { deliveredScanName, describeCut } from "../incomplete-scans.ts";
import type { Scan, ScanStore } from "../scan-store.ts";
import { mayMailScan } from "../scanners.ts";
import { buildTrialFile, type CloudFolders } from "./cloud-folders.ts";

export interface ScanDeliveriesParts extends Pick<Core, "clock" | "log"> {
  readonly store: ScanStore;
  readonly accounting: Pick<Accounting, "query">;
  readonly mailer: Pick<Mailer, "isSetUp" | "sendUnstored">;
  readonly secrets: Pick<Secrets, "decrypt">;
  readonly clouds: Pick<CloudFolders, "deliver">;
  readonly language: (reader?: User) => Language;
}

const pollIntervalMs = 2 * secondMs;
const maxConcurrentDeliveries = 3;
/** Clouds that hang leave room for the other destinations. */
const maxCloudDeliveries = 2;
/** Retry delays by number of attempts, capped so that a recovered server gets its scans within a minute. */
const retryDelaysMs = [5, 10, 20, 40, 60].map((seconds) => seconds * secondMs);
/** Longer retry delays for failures that an administrator has to fix. */
const longRetryDelaysMs: Readonly<Partial<Record<ScanProblem, number>>> = {
  "folder-password": 15 * 60 * secondMs,
  "folder-program": 10 * 60 * secondMs,
  "folder-off": 60 * secondMs,
  "cloud-certificate": 15 * 60 * secondMs,
  "cloud-full": 15 * 60 * secondMs,
  "cloud-missing": 15 * 60 * secondMs,
  "cloud-denied": 15 * 60 * secondMs,
};
/** Failures that affect the whole file server, not just one user's folder. */
const serverProblems: ReadonlySet<ScanProblem> = new Set<ScanProblem>([
  "folder-away",
  "folder-password",
  "folder-full",
  "folder-program",
]);

/** Stands for all file servers, where a failure concerns the account or the box. */
const everyServer = "*";

/** A scan whose content a mail server keeps refusing is uploaded at each attempt, so the retries back off. */
const refusedContent = { afterTries: 10, pauseMs: 15 * 60 * secondMs };

const leaverPauseMs = 15 * 60 * secondMs;

type Failure = { readonly problem: ScanProblem; readonly response: string; readonly pauseMs?: number };

export class ScanDeliveries {
  readonly #parts: ScanDeliveriesParts;
  readonly #task: ScheduledTask;
  readonly #running = new Map<ScanId, Promise<void>>();
  /** The owners of the scans that are being written to a cloud. Each has one at a time. */
  readonly #cloudOwners = new Set<Scan["owner"]>();
  /** The scan that is being mailed. There is one at a time, so a slow mail server leaves room for the others. */
  #mailed: ScanId | undefined;
  readonly #closing = new AbortController();
  /** The file servers that failed. Nothing is sent there before `until`, unless the scan settings change. */
  readonly #halts = new Map<string, { readonly until: number; readonly version: number | undefined }>();

  constructor(parts: ScanDeliveriesParts) {
    this.#parts = parts;
    this.#task = runEvery(pollIntervalMs, "deliver scans", () => this.#startDueDeliveries(), parts);
  }

  soon(): void {
    void this.#task.runNow();
  }

  async close(): Promise<void> {
    await this.#task.stop();
    this.#closing.abort();
    // A mail server may take ten minutes to answer.
    await Promise.all(
      Array.from(this.#running, ([id, run]) =>
        id === this.#mailed ? waitAtMost(this.#parts.clock, lastAnswerMs, run) : run,
      ),
    );
  }

  /** Tests delivery by writing a small file to a user's folder and leaving it there. */
  async trial(user: User, folder: ScanFolder): Promise<FolderOutcome> {
    const outcome = await this.#toFolder(folder, user, buildTrialFile(this.#parts.language()));
    if ("name" in outcome) this.#halts.clear();
    return outcome;
  }

  #startDueDeliveries(): void {
    const now = this.#parts.clock.now();
    const due = this.#parts.store
      .list()
      .filter(
        ({ id, arrived, leavingSince }) => !arrived && leavingSince === undefined && !this.#running.has(id),
      )
      .filter(({ nextAt, recognition }) => nextAt !== undefined && nextAt <= now && recognition !== "waiting")
      .toReversed();
    for (const scan of due) {
      if (this.#running.size >= maxConcurrentDeliveries) return;
      if (scan.to === "folder" && this.#isHalted(scan)) continue;
      if (scan.to === "cloud") {
        if (this.#cloudOwners.size >= maxCloudDeliveries || this.#cloudOwners.has(scan.owner)) continue;
        this.#cloudOwners.add(scan.owner);
      }
      if (scan.to === "mail" || scan.to === "fax") {
        if (this.#mailed !== undefined) continue;
        this.#mailed = scan.id;
      }
      const run = this.#deliver(scan)
        .catch((error: unknown) =>
          this.#recordFailure(scan, {
            problem: `${scan.to === "folder" || scan.to === "cloud" ? scan.to : "mail"}-failed`,
            response: String(error),
          }),
        )
        .catch((error: unknown) =>
          this.#parts.log.error("a scan was not delivered", { error, scan: scan.id }),
        )
        .finally(() => {
          this.#running.delete(scan.id);
          if (this.#mailed === scan.id) this.#mailed = undefined;
          if (scan.to === "cloud") this.#cloudOwners.delete(scan.owner);
          this.soon();
        });
      this.#running.set(scan.id, run);
    }
  }

  #isHalted(scan: Scan): boolean {
    const { accounting, clock } = this.#parts;
    const { version } = accounting.query({ name: "scanning" });
    return [everyServer, this.#serverOf(scan)].some((server) => {
      const halt = this.#halts.get(server);
      return halt !== undefined && halt.until > clock.now() && halt.version === version;
    });
  }

  /** Names the file server that holds the folder of a scan's owner, or "" if there is none. */
  #serverOf({ owner }: Scan): string {
    const { accounting } = this.#parts;
    const { folder } = accounting.query({ name: "scanning" });
    const user = owner && accounting.query({ name: "user", id: owner });
    const place = folder && user && findScanFolder(folder, user);
    return typeof place === "object" ? `${serverOf(place.share)}:${place.port}` : "";
  }

  async #deliver(scan: Scan): Promise<void> {
    const { accounting, store, clock, log } = this.#parts;
    const user = scan.owner && accounting.query({ name: "user", id: scan.owner });
    if (!user || scan.to === "portal") return void (await store.change(scan.id, { nextAt: undefined }));
    // A leaver's address and login may be a newcomer's by now. The scan waits, in case its owner comes back.
    if (!isUserActive(user, clock.now()) || refuseIfScanWithheld(user, scan.at, clock.now()))
      return void (await store.change(scan.id, {
        problem: "right-missing",
        nextAt: clock.now() + leaverPauseMs,
      }));
    const outcome =
      scan.to === "folder" || scan.to === "cloud"
        ? await this.#deliverAsFile(scan, user)
        : await this.#deliverAsMail(scan, user);
    if ("problem" in outcome) {
      await this.#recordFailure(scan, outcome);
      return this.#reportFinalFailure(scan, user, outcome.problem);
    }
    if (scan.to === "folder")
      for (const server of [everyServer, this.#serverOf(scan)]) this.#halts.delete(server);
    const isRedirected = this.#isRedirected(scan);
    // The owner keeps a scan that went to somebody else, since the address may have been mistyped.
    if (scan.mailTo !== undefined)
      await store.change(scan.id, {
        sentTo: [...(scan.sentTo ?? []), scan.mailTo],
        ...(isRedirected
          ? {}
          : {
              to: "portal",
              mailTo: undefined,
              mailToUser: undefined,
              problem: undefined,
              nextAt: undefined,
            }),
      });
    else if (!isRedirected) await store.arrived(scan.id, outcome.name);
    log.info("a scan was delivered", { scan: scan.id, to: scan.to, bytes: scan.bytes });
  }

  /** Mails the owner that a scan will not arrive, since they wait for it elsewhere than on their page. */
  async #reportFinalFailure(scan: Scan, user: User, problem: ScanProblem): Promise<void> {
    const { mailer } = this.#parts;
    const isAboutOwnMailbox = problem === "mail-missing" || problem === "mail-unconfirmed";
    if (!isPermanentScanProblem(problem) || isAboutOwnMailbox || !user.email || !mailer.isSetUp) return;
    const language = this.#parts.language(user);
    const subject = deliveredScanName(scan, language);
    const text = say(language, problem === "mail-large" ? "scan.mail.too-large" : "scan.mail.undelivered");
    const id = hash("sha256", `${scan.id} ${problem} ${scan.nextAt}`, "base64url");
    await mailer.sendUnstored({ to: user.email, language, subject, text }, { id, tries: 0 });
  }

  /** Says whether the owner has chosen another destination since this delivery began. */
  #isRedirected({ id, to, mailTo }: Scan): boolean {
    const current = this.#parts.store.get(id);
    return current?.to !== to || current?.mailTo !== mailTo;
  }

  async #recordFailure(scan: Scan, { problem, response, pauseMs }: Failure): Promise<void> {
    const { id, to, tries = 0 } = scan;
    const { accounting, clock, store, log } = this.#parts;
    const pause =
      pauseMs ?? longRetryDelaysMs[problem] ?? retryDelaysMs[Math.min(tries, retryDelaysMs.length - 1)] ?? 0;
    const until = clock.now() + pause;
    log.warn("a scan was not delivered", { scan: id, problem, told: response });
    const { version, folder } = accounting.query({ name: "scanning" });
    // Home folders have quotas of their own, so a full one says nothing about the others.
    const isOwnQuota = problem === "folder-full" && folder !== undefined && isHomePath(folder.path);
    const isServerWide = serverProblems.has(problem) && !isOwnQuota;
    const server = problem === "folder-away" ? this.#serverOf(scan) : everyServer;
    if (isServerWide) this.#halts.set(server, { until, version });
    if (!this.#isRedirected(scan))
      await store.change(id, {
        problem,
        tries: tries + 1,
        nextAt: isPermanentScanProblem(problem) ? undefined : until,
      });
    // After a server-wide failure, show the same problem on all scans waiting for that server.
    if (!isServerWide) return;
    for (const other of store.list())
      if (
        other.to === to &&
        other.nextAt !== undefined &&
        other.problem !== problem &&
        [everyServer, this.#serverOf(other)].includes(server)
      )
        await store.change(other.id, { problem });
  }

  async #deliverAsFile(scan: Scan, user: User): Promise<FolderOutcome> {
    const { accounting, store, clouds } = this.#parts;
    const name = deliveredScanName(scan, this.#parts.language(user));
    const file = { name, id: scan.id, bytes: scan.bytes, open: () => store.read(scan.id) };
    if (scan.to === "cloud") return clouds.deliver(user.id, file, this.#closing.signal);
    const { folder } = accounting.query({ name: "scanning" });
    return folder ? this.#toFolder(folder, user, file) : { problem: "folder-off", response: "" };
  }

  async #toFolder(folder: ScanFolder, user: User, file: FolderFile): Promise<FolderOutcome> {
    const place = findScanFolder(folder, user);
    if (typeof place === "string") return { problem: place, response: "" };
    const password = folder.secret === undefined ? "" : this.#parts.secrets.decrypt(folder.secret);
    if (password === undefined)
      return { problem: "folder-password", response: "the kept password cannot be opened" };
    return deliverToFolder({ ...place, user: folder.user, password }, file, this.#parts.clock);
  }

  async #deliverAsMail(scan: Scan, user: User): Promise<FolderOutcome | Failure> {
    const { accounting, mailer, store, clock } = this.#parts;
    if (!mailer.isSetUp) return { problem: "mail-off", response: "" };
    const faxTo = scan.to === "fax" ? scan.faxTo : undefined;
    const { mailTo } = scan;
    if (mailTo !== undefined && !mayMailScan(accounting, mailTo, clock.now(), scan.mailToUser))
      return { problem: "recipient-denied", response: "" };
    const to = faxTo ?? mailTo ?? user.email;
    if (!to) return { problem: "mail-missing", response: "" };
    if (scan.bytes > accounting.query({ name: "scanning" }).mailBytes)
      return { problem: "mail-large", response: "" };
    const pieces: Uint8Array[] = [];
    for await (const piece of store.read(scan.id)) pieces.push(piece);
    const language = this.#parts.language(user);
    const name = deliveredScanName(scan, language);
    const opening =
      mailTo === undefined
        ? say(language, "scan.mail.text")
        : say(language, "scan.mail.from", { name: user.name, login: user.login });
    const text = [opening, describeCut(scan, language), describeRecognition(scan, language)]
      .filter((line) => line !== undefined)
      .join("\n\n");
    // A fax contains only its TIFF, because a fax machine would print or reject a text body.
    const texts = faxTo === undefined ? { text } : { text: "", html: "" };
    const mail = {
      to,
      language,
      subject: name,
      ...(mailTo !== undefined && user.email ? { replyTo: user.email } : {}),
      ...texts,
      attachments: [{ name, type: scan.format, data: Buffer.concat(pieces).toString("base64") }],
    };
    const { tries = 0, sentTo = [] } = scan;
    const id = hash("sha256", `${scan.id} ${to} ${sentTo.length}`, "base64url");
    // A waiting scan is kept only in the scan store, and not in the mail queue as well.
    const failure = await mailer.sendUnstored(mail, { id, tries });
    if (!failure) return { name: to };
    if (failure.mayHaveArrived && tries > 0 && scan.unansweredMail === id)
      return { problem: "mail-unconfirmed", response: failure.told };
    if (failure.mayHaveArrived) await store.change(scan.id, { unansweredMail: id });
    return toScanFailure(scan, failure);
  }
}

function toScanFailure({ to, mailTo, tries = 0 }: Scan, failure: MailFailure): Failure {
  const { problem, isFinal, told: response } = failure;
  if (!isFinal && !(isSingledOut(failure) && (problem === "address" || problem === "relay"))) {
    const isSlowed = problem === "rejected" && tries >= refusedContent.afterTries;
    return { problem: "mail-failed", response, ...(isSlowed && { pauseMs: refusedContent.pauseMs }) };
  }
  if (to === "fax") return { problem: "fax-refused", response };
  if (problem === "large") return { problem: "mail-large", response };
  return { problem: mailTo === undefined ? "mail-missing" : "recipient-refused", response };
}

/** Tells the reader of a mail that its scan cannot be searched, or that it lacks blank pages. */
function describeRecognition({ recognition, textLayer }: Scan, language: Language): string | undefined {
  if (textLayer?.droppedPages) return say(language, "scan.text.dropped", { n: textLayer.droppedPages });
  return recognition === undefined || recognition === "done" || recognition === "own-text"
    ? undefined
    : say(language, `scan.recognition.${recognition}`);
}
