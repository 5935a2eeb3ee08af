// Receives notifications and works them off, here or through a voter. One that was acknowledged leaves the inbox only when it is booked,
// is a finding, or is proven forged.
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { ContractName } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { paymentIdFor } from "./bookkeeper.ts";
import {
  contractStamp,
  type ForwardedNotification,
  isProviderFailure,
  type NotificationHandler,
  type ProviderAccess,
} from "./notification-handler.ts";
import type { KeptNotification, NotificationInbox } from "./notification-inbox.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { Notification } from "./provider.ts";
import type { LoggedReport, ReportLog } from "./report-log.ts";

interface NotificationParts extends Pick<ProviderAccess, "check"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly inbox: NotificationInbox;
  readonly handler: NotificationHandler;
  readonly records: PaymentRecords;
  readonly reportLog: ReportLog;
  readonly observes: () => boolean;
  /** Has a notification checked: here, or at a voter where this box is none. */
  readonly forward: (notification: ForwardedNotification) => Promise<"heard" | "forged" | Refusal>;
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
}

interface Retry {
  readonly firstAt: number;
  readonly lastAt: number;
  readonly pauseMs: number;
}

const firstPauseMs = 1_000;
const maxPauseMs = 10 * 60_000;
/** A provider that fails for so long is no longer asked for a notification, whose finding stays. */
const retriedForMs = 7 * 24 * 60 * 60_000;
/** Part of the inbox for notifications that anybody can send, and for the log after a restore. */
const secondaryShare = 0.5;

export class Notifications {
  readonly #parts: NotificationParts;
  readonly #working = new Set<string>();
  readonly #retries = new Map<string, Retry>();
  #replayed: string | undefined;
  /** Entries of the log that wait for room in the inbox. */
  #lost: LoggedReport[] | undefined;

  constructor(parts: NotificationParts) {
    this.#parts = parts;
  }

  /** Resolves once a notification is durable: it is worked off after the answer. */
  async receive(contract: ContractName, notification: Notification): Promise<"heard" | "forged" | "full"> {
    const { accounting, inbox, check, observes, clock, log } = this.#parts;
    const checked = observes() ? undefined : check(contract, notification, clock.now());
    if (checked === "forged") {
      log.warn("a payment notification is not from the provider", { contract });
      return "forged";
    }
    if (checked === "nothing") return "heard";
    const entry = {
      contract,
      contractStamp: contractStamp(accounting.query({ name: "payment-contract", contract })),
      ...defined({ checked }),
    };
    if (!(await inbox.keep(entry, notification, checked && "reference" in checked ? secondaryShare : 1)))
      return "full";
    this.workOff().catch((error: unknown) =>
      log.error("payment notifications were not worked off", { error }),
    );
    return "heard";
  }

  /** Works off all notifications that wait. Those that cannot be recorded now are tried again, less and less often. */
  async workOff(): Promise<void> {
    const { inbox, clock } = this.#parts;
    for (const kept of await inbox.waiting()) {
      const retry = this.#retries.get(kept.id);
      const isPaused = retry !== undefined && Math.abs(clock.now() - retry.lastAt) < retry.pauseMs;
      if (isPaused || this.#working.has(kept.id) || !inbox.has(kept.id)) continue;
      this.#working.add(kept.id);
      try {
        const refused = await this.#handle(kept);
        // No voter decides now, for the others either.
        if (refused?.refused === "box-cut-off") return;
        await this.#finish(kept, refused);
      } finally {
        this.#working.delete(kept.id);
      }
    }
  }

  /** After a restore, puts into the inbox again what this box once recorded and the state now lacks. */
  async replayLog(): Promise<void> {
    const { accounting, inbox, reportLog } = this.#parts;
    const incarnation = accounting.query({ name: "incarnation" });
    this.#replayed ??= (await reportLog.readNote<string>("incarnation")) ?? "";
    if (this.#replayed === incarnation) return;
    this.#lost ??= await this.#findLost();
    for (let entry = this.#lost.at(-1); entry; entry = this.#lost.at(-1)) {
      const body = "report" in entry ? entry.report.payment : entry.finding.payment;
      // Without a stamp, a voter that is sent the entry cannot call it forged.
      if (
        !(await inbox.keep(
          { contract: entry.contract, checked: entry },
          { query: "", body, signature: "" },
          secondaryShare,
        ))
      )
        return;
      this.#lost.pop();
    }
    await reportLog.writeNote("incarnation", incarnation);
    this.#replayed = incarnation;
    this.#lost = undefined;
  }

  /** Returns the last word on each payment, where the state lacks it. Totals that a later report has replaced are passed over. */
  async #findLost(): Promise<LoggedReport[]> {
    const lost = new Map<string, LoggedReport>();
    for await (const entry of this.#parts.reportLog.entries()) {
      const key = "report" in entry ? entry.report.payment : entry.finding.id;
      const earlier = lost.get(key);
      const reversed = earlier && "report" in earlier ? earlier.report.reversed : undefined;
      const latest =
        "report" in entry ? { ...entry, report: { ...defined({ reversed }), ...entry.report } } : entry;
      if (this.#isRecorded(latest)) lost.delete(key);
      else lost.set(key, latest);
    }
    return [...lost.values()];
  }

  #isRecorded(entry: LoggedReport): boolean {
    const { accounting, records, observes } = this.#parts;
    // An observer's word is not believed: it can only name payments that the voters should ask for.
    if (!("report" in entry))
      return observes() || accounting.query({ name: "payment-finding", id: entry.finding.id }) !== undefined;
    const payment = records.find(paymentIdFor(entry.contract, entry.report.payment), entry.payment?.user);
    if (!payment) return observes() && !entry.payment;
    return (
      payment.state === "paid" && (entry.report.reversed ?? payment.reversed ?? 0) === (payment.reversed ?? 0)
    );
  }

  async #handle(kept: KeptNotification): Promise<Refusal | undefined> {
    const { inbox, handler, observes, forward, clock, log } = this.#parts;
    const { contract, checked, at } = kept;
    try {
      const notification = inbox.open(kept);
      if (checked && !observes()) return await handler.handleChecked(contract, checked, notification);
      const arrival = { at, waitedMs: clock.now() - at, ...defined({ contractStamp: kept.contractStamp }) };
      const outcome = await forward({ contract, notification, arrival });
      if (outcome === "forged") log.warn("a payment notification is not from the provider", { contract });
      return isRefusal(outcome) ? outcome : undefined;
    } catch (error) {
      log.debug("a payment notification waits", { contract, error });
      // Any other error concerns this notification alone, which must not hold up those behind it.
      return refuse(
        isFault(error, "store-unavailable") || isFault(error, "store-ambiguous")
          ? "box-cut-off"
          : "changed-meanwhile",
      );
    }
  }

  async #finish(kept: KeptNotification, refused: Refusal | undefined): Promise<void> {
    const now = this.#parts.clock.now();
    const { firstAt = now, pauseMs = firstPauseMs / 2 } = this.#retries.get(kept.id) ?? {};
    const isGivenUp = refused !== undefined && isProviderFailure(refused) && now - firstAt >= retriedForMs;
    if (refused && !isGivenUp)
      return void this.#retries.set(kept.id, {
        firstAt,
        lastAt: now,
        pauseMs: Math.min(2 * pauseMs, maxPauseMs),
      });
    this.#retries.delete(kept.id);
    await this.#parts.inbox.forget(kept);
  }
}
