// The site that a walk lives in: one box, or a main box and an ordinary one, and the time that they share.
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { minuteMs } from "#domain/time-units.ts";
import { type Clock, dateOf, systemClock, waitAtMost } from "#runtime/clock.ts";
import { PrintRefused, printJob } from "#test/e2e/support/box-process.ts";
import { ManualClock, readDateOfPeers } from "#test/fakes/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { buildPdf, Callers } from "./callers.ts";
import type { Fence } from "./fence.ts";
import type { Ground } from "./ground.ts";
import { isReading } from "./routes.ts";
import { type Action, type Answer, type Input, isDone, isRequest, type Json, type Pdf } from "./steps.ts";
import { WalkedBox } from "./walked-box.ts";

/** Where the steps are sent. At `cut-off`, the link to the main box comes and goes. */
export type Place = "alone" | "ordinary" | "cut-off";

/** The clock stands still while the box works, unless the work lasts so long that it may be waiting for the clock. */
const patienceMs = 25;
const deadlineMs = 60_000;
/** A simulated printer takes this long for a side. */
const sideMs = 400;
const maxSidesAwaited = 12;
const maxFolderPrintMs = 5_000;
/** Within this time a box carries out an act that a second administrator has approved. */
const approvalDelayMs = 2_000;
const dayFormat = new Intl.DateTimeFormat("sv", { timeZone: "Europe/Paris" });
const ownChanges =
  /^(reserve|begin-print|settle|void|refund|decide-refund|book-|refill|(close|remove|erase)-user)/;
const passed: Answer = { status: 200, json: {} };

/**
 * Two timers keep the machine's time. A box ends its ledger readers when they have been idle, and starting them again
 * after each leap would take most of the walk's time. And it reopens its copy of the state in a turn of the event loop
 * of its own, whereas the walk's clock fires many timers in one.
 */
const keepsRealTime = (ms: number): boolean =>
  ms >= 5_000 &&
  /books\/reading\.ts|local-replica-file\.ts/.test(new Error().stack?.split("\n", 5).join() ?? "");

export class Site {
  readonly place: Place;
  readonly folder: string;
  readonly startedAt: number;
  /** The box that gets the steps, and the one that decides. They are the same at `alone`. */
  box!: WalkedBox;
  main!: WalkedBox;
  callers!: Callers;
  mainCallers!: Callers;
  isCut = false;
  readonly #fence: Fence;
  readonly #clock: ManualClock;
  readonly #ended = new AbortController();

  private constructor(place: Place, { folder, fence }: Ground) {
    this.place = place;
    this.folder = mkdtempSync(join(folder, "site-"));
    this.#fence = fence;
    // TLS between boxes judges their certificates by the machine's date.
    this.#clock = place === "alone" ? new ManualClock() : new ManualClock(readDateOfPeers());
    this.startedAt = this.now;
  }

  static async open(place: Place, ground: Ground): Promise<Site> {
    const site = new Site(place, ground);
    const manual = site.#clock;
    const clock: Clock = {
      now: () => manual.now(),
      monotonic: () => manual.monotonic(),
      after: (ms, act) => (keepsRealTime(ms) ? systemClock : manual).after(Math.max(1, Math.ceil(ms)), act),
      sleep: (ms, signal) => manual.sleep(Math.max(1, Math.ceil(ms)), signal),
      timeout: systemClock.timeout,
    };
    const start = (name: string) => site.#await(WalkedBox.start(name, site.folder, clock, ground));
    if (place !== "alone") void site.#keepRealPace();
    site.box = site.main = await start("lobby");
    site.callers = site.mainCallers = new Callers(site.main);
    if (place === "alone") return site;
    site.box = await start("annex");
    site.callers = new Callers(site.box, site.mainCallers);
    await site.#formCluster();
    return site;
  }

  get now(): number {
    return this.#clock.now();
  }

  /** Returns the site's day at a moment, as YYYY-MM-DD. */
  dayOf(at = this.now): string {
    return dayFormat.format(dateOf(at));
  }

  get boxes(): readonly WalkedBox[] {
    return [...new Set([this.main, this.box])];
  }

  /** Returns a function that lists the commands of all boxes from now on, except those for callers' sessions. */
  watchCommands(): () => WalkedBox["commands"] {
    const firsts = this.boxes.map(({ commands }) => commands.length);
    return () =>
      this.boxes
        .flatMap(({ commands }, n) => commands.slice(firsts[n]))
        .filter(({ name }) => !name.endsWith("-session"));
  }

  /**
   * Returns a function that says whether a box has since moved money or ended an account by itself. Two readings
   * may then differ, although the step between them is not the cause.
   */
  watchOwnChanges(): () => boolean {
    const listCommands = this.watchCommands();
    const wasBusy = this.boxes.some(({ commandsUnderWay }) => commandsUnderWay > 0);
    return () => wasBusy || listCommands().some(({ name, isOwn }) => isOwn && ownChanges.test(name));
  }

  /** Reads with the box's token, outside the steps. Returns undefined for a refusal. */
  async read(route: string, input: Input = {}, callers = this.callers): Promise<Json> {
    const answer = await this.#await(callers.send({ as: "token", route, ...input }));
    return isDone(answer) ? answer.json : undefined;
  }

  /** Carries out an action, and waits for what it sets off. */
  async perform(action: Action, callers = this.callers, key?: string): Promise<Answer> {
    if ("passMs" in action) return this.#pass(action.passMs).then(() => passed);
    if ("link" in action) return this.#setLink(action.link === "cut").then(() => passed);
    const answer = await this.#await(isRequest(action) ? callers.send(action, key) : this.#receive(action));
    if (isRequest(action) && action.route === "POST /approvals/{act}") this.#clock.advance(approvalDelayMs);
    // The box commits an uploaded job only after its response. Reading the job waits for that commit.
    if (isRequest(action) && action.route === "POST /me/documents" && isDone(answer))
      await this.read("GET /jobs/{job}", { params: { job: answer.json.id } });
    if (!isRequest(action)) await this.#settle();
    else if (!isReading(action.route) && isDone(answer))
      await this.#settle(/jobs|kiosk|terminals|printers|orders|test-print/.test(action.route));
    if (
      isRequest(action) &&
      typeof action.document === "string" &&
      action.document.includes(";pin") &&
      !this.isCut
    )
      await this.#await(this.#poll(async () => (await this.read("GET /imports")).pins === 0));
    return answer;
  }

  getIn(as: string, refusal: Answer, callers = this.callers): Promise<boolean> {
    return this.#await(callers.getIn(as, refusal));
  }

  /** Like `perform`, but signs in or confirms the password if the box asks for that. */
  async insist(action: Action, callers = this.callers): Promise<Answer> {
    const answer = await this.perform(action, callers);
    const mayRetry = isRequest(action) && (await this.getIn(action.as, answer, callers));
    return mayRetry ? this.perform(action, callers) : answer;
  }

  async #receive({ sender, pdf }: { sender: string; pdf: Pdf }): Promise<Answer> {
    try {
      const job = await printJob(this.box.ipp, buildPdf(pdf), sender, `Notes of ${pdf.pages} pages`);
      return await this.callers.send({ as: "token", route: "GET /jobs/{job}", params: { job } });
    } catch (error) {
      if (error instanceof PrintRefused) return { status: 409, json: { code: "ipp", detail: error.message } };
      throw error;
    }
  }

  /** Lets the box read its new documents and lists, and its printers print. */
  async #settle(mayPrint = true): Promise<void> {
    this.#clock.advance(10);
    await this.#rest();
    const hasJob = (test: (job: Json) => boolean): boolean => this.box.scan("/q/job/").some(test);
    const isInspected = (): boolean =>
      !hasJob(({ document }) => document && !document.facts && !document.problem);
    const hasRead = (): boolean => this.box.scan("/q/run/").every(({ endedAt }) => endedAt !== undefined);
    if (!(await this.#await(this.#poll(() => isInspected() && (this.isCut || hasRead())))))
      throw new DeadlineError("a document or a list was not read");
    for (
      let side = 0;
      mayPrint && side < maxSidesAwaited && hasJob(({ state }) => state === "processing");
      side++
    ) {
      this.#clock.advance(sideMs);
      await this.#rest();
    }
  }

  /** A folder printer needs no time on the box's clock, but a busy machine may not have written its files yet. */
  async outwaitFolderPrint(job: Json, printer: Json): Promise<void> {
    const { uri } = (await this.read("GET /printers/{printer}", { params: { printer } })) ?? {};
    if (!uri?.startsWith("folder:")) return;
    const hasEnded = async () =>
      (await this.read("GET /jobs/{job}", { params: { job } }))?.state !== "processing";
    await this.#poll(hasEnded, maxFolderPrintMs);
  }

  async #rest(): Promise<void> {
    for (const box of this.boxes) await this.#await(box.rest());
    await this.#await(this.callers.catchUp());
  }

  /** Time passes as for a machine that sleeps: each periodic task runs once at the end. The frequent ones also run before and after. */
  async #pass(ms: number): Promise<void> {
    for (const leapMs of [minuteMs / 2, ms, minuteMs / 2]) {
      this.#clock.leap(leapMs);
      await this.#rest();
    }
    if (this.place !== "alone" && !this.isCut) await this.waitForLink();
    await this.#settle();
  }

  async #await<T>(work: Promise<T>): Promise<T> {
    const start = systemClock.monotonic();
    while (!(await waitAtMost(systemClock, patienceMs, work))) {
      if (systemClock.monotonic() - start > deadlineMs) throw new DeadlineError("the box did not answer");
      if (this.place === "alone") this.#clock.advance(patienceMs);
    }
    return work;
  }

  /** etcd keeps the machine's time, so the boxes of a cluster must at least keep its pace. */
  async #keepRealPace(): Promise<void> {
    for (let last = this.startedAt; !this.#ended.signal.aborted;) {
      await systemClock.sleep(5);
      const now = readDateOfPeers();
      this.#clock.advance(Math.max(0, now - last));
      last = now;
    }
  }

  /** Returns whether the condition came to hold in time. A box that is restarting is asked again. */
  async #poll(holds: () => Promise<boolean> | boolean, limitMs = deadlineMs): Promise<boolean> {
    const start = systemClock.monotonic();
    const ask = async (): Promise<boolean> => holds();
    while (!(await ask().catch(() => false))) {
      const waitedMs = systemClock.monotonic() - start;
      if (waitedMs > limitMs) return false;
      await systemClock.sleep(Math.min(100, 2 + waitedMs / 4));
    }
    return true;
  }

  async #formCluster(): Promise<void> {
    await this.mainCallers.send({ as: "owner", route: "POST /cluster" });
    let token: string | undefined;
    await this.#poll(async () => {
      ({ token } = (await this.mainCallers.send({ as: "owner", route: "POST /cluster/tokens" })).json);
      return token !== undefined;
    });
    await this.callers.send({ as: "owner", route: "POST /cluster/membership", body: { token } });
    await this.waitForLink();
    // The restarts have broken off some of the questions above.
    for (const box of this.boxes) box.takeLog();
  }

  /** Waits until the boxes reach each other, and have booked what was done without the link. */
  async waitForLink(): Promise<void> {
    const isLinked = async (callers: Callers): Promise<boolean> => {
      const { linked, boxes, cutOffSince } = await this.read("GET /cluster", {}, callers);
      const isThere = ({ state, undrained }: Json): boolean => state === "reached" && !undrained;
      return linked && !cutOffSince && boxes.length === 2 && boxes.every(isThere);
    };
    const areLinked = async () => (await isLinked(this.callers)) && isLinked(this.mainCallers);
    if (!(await this.#poll(areLinked))) throw new DeadlineError("the boxes did not reach each other");
  }

  /** On a busy machine a connected box may take itself for cut off. Returns whether it did, once that is over. */
  async outwaitStall({ json }: Answer): Promise<boolean> {
    if (this.place === "alone" || this.isCut) return false;
    const hasStalled = this.box.core.cutOff.since() !== undefined || /^(box-cut-off|store-)/.test(json?.code);
    if (hasStalled) await this.waitForLink();
    return hasStalled;
  }

  async #setLink(isCut: boolean): Promise<void> {
    if (isCut === this.isCut) return;
    this.isCut = isCut;
    for (const { peerPort } of this.boxes) this.#fence[isCut ? "close" : "open"](peerPort);
    if (!isCut) return this.waitForLink();
    if (!(await this.#poll(() => this.box.core.cutOff.since() !== undefined)))
      throw new DeadlineError("the box did not notice the cut");
  }

  async close(): Promise<void> {
    this.callers.close();
    this.mainCallers.close();
    for (const box of this.boxes.toReversed()) await this.#await(box.stop());
    this.#ended.abort();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
