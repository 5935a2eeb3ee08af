// Plays the card reader of a vending machine through the adapter's cashless slave. The adapter outlives the box's program and cannot be asked
// for its state: after a start it gets time to tell how an open sale ended, and is then switched off and on.
import type { VendingControls, VendingOutcome, VendingReports } from "../../cashless.ts";
import type { Timers } from "../../contract.ts";
import { DeviceFault, deviceFault } from "../../faults.ts";
import { type Adapter, replyMs } from "./adapter.ts";
import { type MachineLine, type MachineState, written } from "./codec.ts";

/** Time that a sale from before the start gets to end. */
const resumeMs = 20_000;
const maxSaleMs = 300_000;
const checkEveryMs = 5_000;
/** MDB has 16 bits for a credit, and the highest value means "unknown". */
const maxCents = 65_534;

export class CashlessSlave implements VendingControls {
  readonly #adapter: Adapter<MachineLine>;
  readonly #timers: Timers;
  readonly #report: VendingReports;
  /** "stopping": the machine was asked to end its session. */
  #state: MachineState | "stopping" = "inactive";
  /** The machine's request while the box books it. */
  #request: MachineLine | undefined;
  /** Time of the approval of a sale that has not ended. */
  #approvedAt: number | undefined;
  #wantedCents = 0;
  #shownCents = 0;
  #error: string | undefined;
  #isStarted = false;
  #bookings: Promise<void> = Promise.resolve();
  #openBookings = 0;
  #cancelCheck: () => void = () => undefined;

  constructor(adapter: Adapter<MachineLine>, timers: Timers, report: VendingReports) {
    this.#adapter = adapter;
    this.#timers = timers;
    this.#report = report;
    if (report.awaitsOutcome()) this.#approvedAt = timers.monotonic();
    adapter.onLine = (line) => this.#apply(line);
  }

  get trouble(): DeviceFault | undefined {
    if (this.#error !== undefined) return new DeviceFault("mdb-error", this.#error);
    if (this.#state === "inactive") return new DeviceFault("mdb-no-machine", this.#state);
    return this.#state === "disabled" ? new DeviceFault("mdb-machine-disabled", this.#state) : undefined;
  }

  async start(): Promise<void> {
    const isOver = (): boolean => this.#approvedAt === undefined;
    // A line about the last sale may come first, and does not say whether the adapter was on.
    const reply = await this.#switchOn();
    if (reply.is !== "inactive" && reply.is !== "disabled") {
      if (!isOver()) await this.#adapter.next(isOver, resumeMs);
      await this.#restart();
    }
    this.#endSale("unknown");
    if (this.trouble) await this.#adapter.next(({ is }) => is === "enabled", replyMs);
    this.#isStarted = true;
    this.#scheduleCheck();
  }

  present(cents: number): void {
    this.#wantedCents = Math.min(maxCents, Math.max(0, cents));
    this.#showCredit();
  }

  /** An adapter amid a sale stays on, to tell its end to the next start. */
  async close(): Promise<void> {
    this.#cancelCheck();
    this.#request = undefined;
    if (this.#approvedAt === undefined) await this.#adapter.send("C,0").catch(() => undefined);
    await this.#adapter.close();
  }

  #apply(line: MachineLine): void {
    if (line.is === "already-on") return;
    if (line.is === "error") this.#error = line.text;
    else if (line.is === "no-session") this.#state = this.#state === "session" ? "enabled" : this.#state;
    else if (line.is === "asked") this.#takeRequest(line);
    else if (line.is === "delivered" || line.is === "failed" || line.is === "reset") {
      this.#request = undefined;
      this.#endSale(line.is);
    } else this.#enter(line.is);
  }

  #enter(state: MachineState): void {
    if (state === "session") {
      if (this.#state !== "stopping") this.#state = state;
      return;
    }
    this.#state = state;
    this.#shownCents = 0;
    this.#request = undefined;
    // Machines disable their reader while they prepare a drink, and report the sale afterwards.
    if (state !== "disabled") this.#endSale("unknown");
    this.#showCredit();
  }

  #takeRequest(request: Extract<MachineLine, { is: "asked" }>): void {
    const { cents, item } = request;
    this.#endSale("unknown");
    this.#state = "session";
    this.#request = request;
    this.#book(async () => {
      if (this.#request !== request) return;
      const isPaid =
        cents !== undefined && this.#isStarted && (await this.#report.asked(cents, item).catch(() => false));
      if (this.#request !== request) {
        // The machine gave up meanwhile: an approval now could pay for its next request.
        if (isPaid) await this.#report.ended("failed");
        return;
      }
      this.#request = undefined;
      if (isPaid) this.#approvedAt = this.#timers.monotonic();
      else this.#state = "stopping";
      await this.#adapter.send(isPaid ? `C,VEND,${written(cents)}` : "C,STOP");
    });
  }

  #endSale(outcome: VendingOutcome): void {
    if (this.#approvedAt === undefined) return;
    this.#approvedAt = undefined;
    this.#book(() => this.#report.ended(outcome));
  }

  #book(step: () => Promise<void>): void {
    this.#openBookings++;
    this.#bookings = this.#bookings
      .then(step)
      .catch((error: unknown) => this.#report.lost(deviceFault(error)))
      .finally(() => {
        this.#openBookings--;
        this.#showCredit();
      });
  }

  /** A session has one credit, so another needs a new session. Nothing is sent amid a sale: `C,STOP` would deny it. */
  #showCredit(): void {
    if (
      this.#openBookings > 0 ||
      this.#approvedAt !== undefined ||
      !this.#isStarted ||
      this.#shownCents === this.#wantedCents
    )
      return;
    if (this.#state !== "enabled" && this.#state !== "session") return;
    const starts = this.#state === "enabled";
    if (starts && this.#wantedCents === 0) return;
    this.#state = starts ? "session" : "stopping";
    this.#shownCents = starts ? this.#wantedCents : 0;
    this.#adapter.send(starts ? `C,START,${written(this.#wantedCents)}` : "C,STOP").catch(() => undefined);
  }

  /** An adapter that is on already says so, which also shows that it is alive. */
  async #switchOn(): Promise<MachineLine> {
    const reply =
      (await this.#adapter.request("C,1", () => true)) ?? (await this.#adapter.request("C,1", () => true));
    if (!reply) throw new DeviceFault("mdb-silent", "C,1");
    return reply;
  }

  async #restart(): Promise<void> {
    await this.#adapter.request("C,0", ({ is }) => is === "inactive", replyMs / 2);
    this.#enter("inactive");
    this.#error = undefined;
    await this.#switchOn();
  }

  async #check(): Promise<void> {
    const isOverdue =
      this.#approvedAt !== undefined && this.#timers.monotonic() - this.#approvedAt > maxSaleMs;
    if (isOverdue) return this.#restart();
    if (this.#approvedAt !== undefined || this.#openBookings > 0) return;
    if (this.#error !== undefined) return this.#restart();
    await this.#switchOn();
    // A session that was refused, or whose end was not told, is tried again.
    if (this.#state === "stopping") this.#state = "enabled";
    if (this.#state === "enabled") this.#shownCents = 0;
    this.#showCredit();
  }

  #scheduleCheck(): void {
    if (this.#adapter.isClosed) return;
    this.#cancelCheck = this.#timers.after(checkEveryMs, () => {
      this.#check().then(
        () => this.#scheduleCheck(),
        (error: unknown) => this.#report.lost(deviceFault(error)),
      );
    });
  }
}
