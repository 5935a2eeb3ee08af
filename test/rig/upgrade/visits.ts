// Workload for the upgrade soak: every second, a user sends a document to one box and prints one at another.
// Users skip a restarting box; any problem at a running box is a failure.

import { systemClock } from "#runtime/clock.ts";
import { PrintRefused, printJob } from "#test/e2e/support/box-process.ts";
import { markPdf } from "#test/fakes/printer.ts";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import type { History } from "../history.ts";
import type { Site } from "../site.ts";
import { people, printerName } from "../workload.ts";

/** Outcomes of the simulated users' attempts to print during the upgrade. Each attempt is one visit. */
export interface Visits {
  /** Visits that the upgrade did not affect: ms from the first print request to paper. */
  readonly atOnce: number[];
  /** Visits that found their box restarting and continued at another. */
  readonly elsewhere: number[];
  /** Visits that had to wait, because their document was on the restarting box. */
  readonly waited: number[];
  readonly failed: string[];
}

const everyMs = 1_000;
/** Number of documents that are held at any time, as on a school morning. */
const heldDocuments = 20;
/** Time limit for a document to be priced, and for a released job to print. */
const timeoutMs = 60_000;
const pollMs = 100;

/** Records when each box was down, by box index. */
export class Absences {
  readonly #times: { readonly box: number; readonly from: number; to: number }[] = [];

  async during(box: number, act: () => Promise<void>): Promise<void> {
    const absence = { box, from: systemClock.monotonic(), to: Number.POSITIVE_INFINITY };
    this.#times.push(absence);
    await act();
    absence.to = systemClock.monotonic();
  }

  since(box: number, from: number): boolean {
    return this.#times.some((absence) => absence.box === box && absence.to >= from);
  }
}

interface SentJob {
  readonly title: string;
  /** Index of the box that stores the document. */
  readonly from: number;
}

interface WaitingJob {
  readonly id: string;
  readonly title: string;
  readonly price?: number;
}

export class VisitWorkload {
  readonly visits: Visits = { atOnce: [], elsewhere: [], waited: [], failed: [] };
  readonly #site: Site;
  readonly #history: History;
  readonly #absences: Absences;
  readonly #document: Uint8Array;
  readonly #waiting: SentJob[] = [];
  #next = 0;

  private constructor(site: Site, history: History, absences: Absences, document: Uint8Array) {
    this.#site = site;
    this.#history = history;
    this.#absences = absences;
    this.#document = document;
  }

  static async prepare(site: Site, history: History, absences: Absences): Promise<VisitWorkload> {
    return new VisitWorkload(site, history, absences, await pagesPdf([{}], { packed: false }));
  }

  /**
   * Starts one visit per second without waiting for the earlier ones, and resolves when the last has ended.
   */
  async go(over: AbortSignal): Promise<void> {
    const under: Promise<void>[] = [];
    for (let n = 0; !over.aborted; n++) {
      under.push(this.#visit(n));
      await systemClock.sleep(everyMs, over).catch(() => undefined);
    }
    await Promise.all(under);
  }

  /**
   * Sends a document and prints an earlier one; every second print is at a box that does not store the
   * document.
   */
  async #visit(n: number): Promise<void> {
    const boxes = this.#site.stations.length;
    const sent = await this.#send(n % boxes, people[n % people.length] as string);
    if (sent) this.#waiting.push(sent);
    else this.visits.failed.push(`visit ${n}: no box took the document`);
    const document = this.#waiting.length > heldDocuments ? this.#waiting.shift() : undefined;
    if (document) await this.#fetch(document, (document.from + (n % 2)) % boxes);
  }

  async #fetch({ title, from }: SentJob, first: number): Promise<void> {
    const boxes = this.#site.stations.length;
    const beganAt = systemClock.monotonic();
    let at = first;
    let was: "atOnce" | "elsewhere" | "waited" = "atOnce";
    for (let since = beganAt; ; since = systemClock.monotonic()) {
      const problem = await this.#print(title, at);
      const tookMs = systemClock.monotonic() - beganAt;
      if (problem === undefined) return void this.visits[was].push(tookMs);
      const here = this.#absences.since(at, since);
      const there = this.#absences.since(from, since);
      if ((!here && !there) || tookMs > 2 * timeoutMs)
        return void this.visits.failed.push(
          `${title}, sent to ${this.#site.at(from).name}, at ${this.#site.at(at).name}: ${problem}`,
        );
      was = there ? "waited" : was === "waited" ? was : "elsewhere";
      if (here) at = (at + 1) % boxes;
      await systemClock.sleep(pollMs);
    }
  }

  async #send(first: number, login: string): Promise<SentJob | undefined> {
    const boxes = this.#site.stations.length;
    for (let i = 0; i < 2 * boxes; i++) {
      const from = (first + i) % boxes;
      const { name, ipp, box } = this.#site.at(from);
      if (!box) continue;
      const beganAt = systemClock.monotonic();
      const title = `act-${++this.#next}-of-rig`;
      const submission = {
        kind: "submission" as const,
        id: title,
        login,
        pages: 1,
        beganAt,
        boxes: [name],
        endedAt: beganAt,
      };
      try {
        await printJob(ipp, markPdf(this.#document, title), login, title);
        // Record the job by its title, not by its job number. The job can be printed at a different box,
        // where the same number might belong to another job.
        this.#history.submissions.push({ ...submission, outcome: "done", endedAt: systemClock.monotonic() });
        return { title, from };
      } catch (error) {
        this.#history.submissions.push({
          ...submission,
          outcome: error instanceof PrintRefused ? "refused" : "unknown",
        });
        if (!this.#absences.since(from, beganAt))
          this.visits.failed.push(`${title} was not taken by ${name}: ${error}`);
      }
    }
    return undefined;
  }

  /** Prints the document; returns the reason if no paper came out. */
  async #print(title: string, at: number): Promise<string | undefined> {
    const until = systemClock.monotonic() + timeoutMs;
    let why = "it is not in the list";
    while (systemClock.monotonic() < until) {
      if (this.#isPrinted(title)) return undefined;
      if (!this.#site.at(at).box) return "the box is not there";
      const { outcome, code, body } = await this.#site.sendRequest(at, "GET", "jobs?held=true");
      const job = ((body?.["jobs"] ?? []) as readonly WaitingJob[]).find(
        (one) => one.title === title && one.price !== undefined,
      );
      if (outcome !== "done") return `the list: ${code}`;
      if (!job) await systemClock.sleep(pollMs);
      else {
        const released = await this.#release(job, at);
        if (released !== undefined) return released;
        why = "it was released, and no paper came";
        if (await this.#isPrintedOrHeld(job, at, until))
          return this.#isPrinted(title) ? undefined : "it was released, and waits again";
      }
    }
    return this.#isPrinted(title) ? undefined : why;
  }

  async #release({ id, title }: WaitingJob, at: number): Promise<string | undefined> {
    const beganAt = systemClock.monotonic();
    const key = `act-${++this.#next}-of-rig`;
    const { outcome, code } = await this.#site.sendRequest(at, "POST", `jobs/${id}/release`, {
      once: key,
      body: { printer: printerName },
    });
    const boxes = [this.#site.at(at).name];
    this.#history.releases.push({
      kind: "release",
      id: title,
      boxes,
      beganAt,
      endedAt: systemClock.monotonic(),
      outcome,
    });
    return outcome === "done" ? undefined : `the release: ${code}`;
  }

  async #isPrintedOrHeld({ id, title }: WaitingJob, at: number, until: number): Promise<boolean> {
    while (systemClock.monotonic() < until) {
      if (this.#isPrinted(title)) return true;
      const { outcome, body } = await this.#site.sendRequest(at, "GET", `jobs/${id}`);
      if (outcome !== "done" || body?.["state"] === "pending-held") return true;
      await systemClock.sleep(pollMs);
    }
    return false;
  }

  readonly #isPrinted = (title: string): boolean =>
    this.#site.printer.paper.some(({ mark }) => mark === title);
}
