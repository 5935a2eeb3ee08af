// Brings scans to where their owners have them, and tries again until they are there. What a server refuses for all is asked once for all: a
// wrong password, tried for each scan, would lock the account.
import type { Accounting } from "../../accounting.ts";
import type { ScanId } from "../../domain/ids.ts";
import type { User } from "../../domain/user.ts";
import { folderOf, isLasting, type ScanFolder, type ScanProblem } from "../../domain/scan.ts";
import type { Mailer } from "../../runtime/mail/mailer.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { type Language, languageOf, say } from "../../words/index.ts";
import { deliverToFolder, type FolderFile, type FolderOutcome } from "../../runtime/outgoing/smb-client.ts";
import { deliveredName, describeCut } from "./scan-cut-off.ts";
import type { Scan, ScanStore } from "./scan-store.ts";
import { secondMs } from "../../domain/time-units.ts";

export interface ScanDeliveriesParts {
  readonly store: ScanStore;
  readonly accounting: Pick<Accounting, "query">;
  readonly mailer: Pick<Mailer, "isSetUp" | "attempt">;
  readonly secrets: Pick<Secrets, "unseal">;
  readonly language: () => Language;
  readonly clock: Clock;
  readonly log: Log;
}

const lookEveryMs = 2 * secondMs;
const mostAtOnce = 3;
/** Pauses after a failure, by the number of tries: a server that comes back has its scans within a minute. */
const pausesMs = [5, 10, 20, 40, 60].map((seconds) => seconds * secondMs);
/** Pause after failures that people mend. */
const longPausesMs: Readonly<Partial<Record<ScanProblem, number>>> = {
  "folder-password": 15 * 60 * secondMs,
  "folder-program": 10 * 60 * secondMs,
  "folder-off": 60 * secondMs,
};
/** Failures of the server, not of one person's folder. */
const ofServer: ReadonlySet<ScanProblem> = new Set<ScanProblem>([
  "folder-away",
  "folder-password",
  "folder-full",
  "folder-program",
]);

type Failure = { readonly problem: ScanProblem; readonly told: string };

export class ScanDeliveries {
  readonly #parts: ScanDeliveriesParts;
  readonly #task: ScheduledTask;
  readonly #running = new Map<ScanId, Promise<void>>();
  /** The file server failed: no scan is sent there before `until`, unless its settings change. */
  #halt:
    | { readonly until: number; readonly problem: ScanProblem; readonly version: number | undefined }
    | undefined;

  constructor(parts: ScanDeliveriesParts) {
    this.#parts = parts;
    this.#task = every(lookEveryMs, "deliver scans", () => this.#begin(), parts);
  }

  soon(): void {
    void this.#task.runNow();
  }

  async close(): Promise<void> {
    await this.#task.stop();
    await Promise.all(this.#running.values());
  }

  /** Writes a small file into a user's folder, and leaves it there to be seen. */
  async trial(user: User, folder: ScanFolder): Promise<FolderOutcome> {
    const text = Buffer.from(`${say(this.#parts.language(), "scan.trial.text")}\n`);
    const outcome = await this.#toFolder(folder, user, {
      name: say(this.#parts.language(), "scan.trial.name"),
      id: "trial",
      bytes: text.length,
      open: async function* () {
        yield text;
      },
    });
    if ("name" in outcome) this.#halt = undefined;
    return outcome;
  }

  #begin(): void {
    const now = this.#parts.clock.now();
    const due = this.#parts.store
      .list()
      .filter(
        ({ id, arrived, leavingSince }) => !arrived && leavingSince === undefined && !this.#running.has(id),
      )
      .filter(({ nextAt }) => nextAt !== undefined && nextAt <= now)
      .toReversed();
    for (const scan of due) {
      if (this.#running.size >= mostAtOnce) return;
      if (scan.to === "folder" && this.#isHalted()) continue;
      const run = this.#deliver(scan)
        .catch((error: unknown) =>
          this.#failed(scan, {
            problem: `${scan.to === "folder" ? "folder" : "mail"}-failed`,
            told: String(error),
          }),
        )
        .catch((error: unknown) =>
          this.#parts.log.error("a scan was not delivered", { error, scan: scan.id }),
        )
        .finally(() => {
          this.#running.delete(scan.id);
          this.soon();
        });
      this.#running.set(scan.id, run);
    }
  }

  #isHalted(): boolean {
    const { accounting, clock } = this.#parts;
    return (
      this.#halt !== undefined &&
      this.#halt.until > clock.now() &&
      this.#halt.version === accounting.query({ name: "scanning" }).version
    );
  }

  async #deliver(scan: Scan): Promise<void> {
    const { accounting, store, log } = this.#parts;
    const user = scan.owner && accounting.query({ name: "user", id: scan.owner });
    if (!user || scan.to === "portal") return void (await store.change(scan.id, { nextAt: undefined }));
    const outcome = scan.to === "folder" ? await this.#file(scan, user) : await this.#mail(scan, user);
    if ("problem" in outcome) return this.#failed(scan, outcome);
    if (scan.to === "folder") this.#halt = undefined;
    await store.arrived(scan.id, outcome.name);
    log.info("a scan was delivered", { scan: scan.id, to: scan.to, bytes: scan.bytes });
  }

  async #failed({ id, to, tries = 0 }: Scan, { problem, told }: Failure): Promise<void> {
    const { accounting, clock, store, log } = this.#parts;
    const pause = longPausesMs[problem] ?? pausesMs[Math.min(tries, pausesMs.length - 1)] ?? 0;
    const until = clock.now() + pause;
    log.warn("a scan was not delivered", { scan: id, problem, told });
    if (ofServer.has(problem))
      this.#halt = { until, problem, version: accounting.query({ name: "scanning" }).version };
    await store.change(id, { problem, tries: tries + 1, nextAt: isLasting(problem) ? undefined : until });
    // Scans that wait for the same server have the same reason.
    if (!ofServer.has(problem)) return;
    for (const other of store.list())
      if (other.to === to && other.nextAt !== undefined && other.problem !== problem)
        await store.change(other.id, { problem });
  }

  #languageOf({ language }: User): Language {
    return language === undefined ? this.#parts.language() : languageOf(language);
  }

  async #file(scan: Scan, user: User): Promise<FolderOutcome> {
    const { folder } = this.#parts.accounting.query({ name: "scanning" });
    if (!folder) return { problem: "folder-off", told: "" };
    const name = deliveredName(scan, this.#languageOf(user));
    return this.#toFolder(folder, user, {
      name,
      id: scan.id,
      bytes: scan.bytes,
      open: () => this.#parts.store.read(scan.id),
    });
  }

  async #toFolder(folder: ScanFolder, { login }: User, file: FolderFile): Promise<FolderOutcome> {
    const place = folderOf(folder, login);
    if (!place) return { problem: "folder-login", told: "" };
    const password = folder.secret === undefined ? "" : this.#parts.secrets.unseal(folder.secret);
    if (password === undefined)
      return { problem: "folder-password", told: "the kept password cannot be opened" };
    return deliverToFolder({ ...place, user: folder.user, password }, file, this.#parts.clock);
  }

  async #mail(scan: Scan, user: User): Promise<FolderOutcome> {
    const { accounting, mailer, store } = this.#parts;
    if (!mailer.isSetUp) return { problem: "mail-off", told: "" };
    const faxTo = scan.to === "fax" ? scan.faxTo : undefined;
    const to = faxTo ?? user.email;
    if (!to) return { problem: "mail-missing", told: "" };
    if (scan.bytes > accounting.query({ name: "scanning" }).mailBytes)
      return { problem: "mail-large", told: "" };
    const pieces: Uint8Array[] = [];
    for await (const piece of store.read(scan.id)) pieces.push(piece);
    const language = this.#languageOf(user);
    const name = deliveredName(scan, language);
    const text = [say(language, "scan.mail.text"), describeCut(scan, language)]
      .filter((line) => line !== undefined)
      .join("\n\n");
    // A fax machine would print a text, or refuse it: a fax is its TIFF alone.
    const texts = faxTo === undefined ? { text } : { text: "", html: "" };
    // Without the mailer's queue, which keeps its mail in clear: the scan waits here, sealed.
    const failure = await mailer.attempt({
      to,
      language,
      subject: name,
      ...texts,
      attachments: [{ name, type: scan.format, data: Buffer.concat(pieces).toString("base64") }],
    });
    if (!failure) return { name: to };
    const lasting = faxTo === undefined ? "mail-missing" : "fax-refused";
    return { problem: failure.isFinal ? lasting : "mail-failed", told: failure.told };
  }
}
