// Receives notifications from payment providers and processes them, on this box or through a voting box. Once
// acknowledged, a notification stays in the inbox until it is booked, recorded as a problem for an
// administrator (a finding), or proven forged.
import { z } from "zod";
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { ContractName } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { NotificationInbox, StoredNotification } from "./notification-inbox.ts";
import {
  contractStampOf,
  type ForwardedNotification,
  isProviderFailure,
  type NotificationHandler,
  type ProviderAccess,
} from "./notification-processing.ts";
import { paymentIdFor } from "./payment-booking.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { PaymentNotification } from "./provider-interface.ts";
import type { LoggedReport, PaymentReportLog } from "./report-log.ts";

interface NotificationParts extends Pick<ProviderAccess, "check"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly inbox: NotificationInbox;
  readonly handler: NotificationHandler;
  readonly records: PaymentRecords;
  readonly reportLog: PaymentReportLog;
  readonly observes: () => boolean;
  readonly isCutOff: () => boolean;
  /**
   * Verifies and handles a payment provider's notification. A voting box of the cluster does that itself; any
   * other box forwards the notification to a voting box.
   */
  readonly forward: (notification: ForwardedNotification) => Promise<"heard" | "forged" | Refusal>;
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
}

interface Retry {
  readonly firstAt: number;
  readonly lastAt: number;
  readonly pauseMs: number;
}

const initialRetryMs = 1_000;
const maxRetryMs = 10 * 60_000;
/**
 * Stop retrying a payment notification after its provider has failed for this long. The problem stays listed
 * for an administrator to decide.
 */
const giveUpAfterMs = 7 * 24 * 60 * 60_000;
/**
 * The fraction of the inbox that two kinds of message are allowed to fill: unsigned notifications, and
 * payment reports that are replayed from this box's log after a backup is restored.
 */
const secondaryShare = 0.5;

export class PaymentNotifications {
  readonly #parts: NotificationParts;
  readonly #inProgress = new Set<string>();
  readonly #retries = new Map<string, Retry>();
  #waitsForCluster = false;
  #replayed: string | undefined;
  /**
   * Entries of this box's payment log that must be processed again after a backup was restored, and that wait
   * for room in the notification inbox.
   */
  #entriesToReplay: LoggedReport[] | undefined;

  constructor(parts: NotificationParts) {
    this.#parts = parts;
  }

  /** Stores a notification and resolves once it is on disk. It is processed in the background. */
  async receive(
    contract: ContractName,
    notification: PaymentNotification,
  ): Promise<"heard" | "forged" | "full"> {
    const { accounting, inbox, check, observes, clock, log } = this.#parts;
    const checked = observes() ? undefined : check(contract, notification, clock.now());
    if (checked === "forged") {
      log.warn("a payment notification is not from the provider", { contract });
      return "forged";
    }
    if (checked === "nothing") return "heard";
    const entry = {
      contract,
      contractStamp: contractStampOf(accounting.query({ name: "payment-contract", contract })),
      ...defined({ checked }),
    };
    if (!(await inbox.keep(entry, notification, checked && "reference" in checked ? secondaryShare : 1)))
      return "full";
    this.workOff().catch((error: unknown) =>
      log.error("payment notifications were not worked off", { error }),
    );
    return "heard";
  }

  /**
   * Processes all waiting notifications. Those that cannot be recorded now are retried with exponential
   * backoff.
   */
  async workOff(): Promise<void> {
    const { inbox, clock, isCutOff } = this.#parts;
    // Each attempt may ask the provider, and would do so every second for as long as the outage lasts.
    this.#waitsForCluster &&= isCutOff();
    if (this.#waitsForCluster) return;
    for (const stored of await inbox.waiting()) {
      const retry = this.#retries.get(stored.id);
      const isPaused = retry !== undefined && Math.abs(clock.now() - retry.lastAt) < retry.pauseMs;
      if (isPaused || this.#inProgress.has(stored.id) || !inbox.has(stored.id)) continue;
      this.#inProgress.add(stored.id);
      try {
        const refusal = await this.#handle(stored);
        // No voting box of the cluster is reachable, so the remaining notifications would fail too.
        this.#waitsForCluster = refusal?.refused === "box-cut-off";
        if (this.#waitsForCluster) return;
        await this.#finish(stored, refusal);
      } finally {
        this.#inProgress.delete(stored.id);
      }
    }
  }

  /**
   * After a backup is restored, queues again the payment reports that are in this box's log but missing from
   * the restored state.
   */
  async replayLog(): Promise<void> {
    const { accounting, inbox, reportLog } = this.#parts;
    const incarnation = accounting.query({ name: "incarnation" });
    this.#replayed ??= (await reportLog.readNote("incarnation", z.string())) ?? "";
    if (this.#replayed === incarnation) return;
    this.#entriesToReplay ??= await this.#findLost();
    for (let entry = this.#entriesToReplay.at(-1); entry; entry = this.#entriesToReplay.at(-1)) {
      const body = "report" in entry ? entry.report.payment : entry.finding.payment;
      // Leave out the version of the payment contract (`contractStamp`), so that the voting box that receives
      // this replayed report cannot reject it as forged.
      if (
        !(await inbox.keep(
          { contract: entry.contract, checked: entry },
          { query: "", body, signature: "" },
          secondaryShare,
        ))
      )
        return;
      this.#entriesToReplay.pop();
    }
    await reportLog.writeNote("incarnation", incarnation);
    this.#replayed = incarnation;
    this.#entriesToReplay = undefined;
  }

  /**
   * Returns each payment's latest status report from this box's log, if that report is missing from the
   * replicated state. A report is skipped if newer totals have superseded the ones in it.
   */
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
    // Voting boxes do not trust the payment reports that an observer (non-voting) box has logged. They use
    // such a report only to learn which payment is concerned, and fetch that payment's status from the
    // provider.
    if (!("report" in entry))
      return observes() || accounting.query({ name: "payment-finding", id: entry.finding.id }) !== undefined;
    const payment = records.find(paymentIdFor(entry.contract, entry.report.payment), entry.payment?.user);
    if (!payment) return observes() && !entry.payment;
    return (
      payment.state === "paid" && (entry.report.reversed ?? payment.reversed ?? 0) === (payment.reversed ?? 0)
    );
  }

  async #handle(stored: StoredNotification): Promise<Refusal | undefined> {
    const { inbox, handler, observes, forward, clock, log } = this.#parts;
    const { contract, checked, at } = stored;
    try {
      const notification = inbox.open(stored);
      if (checked && !observes()) return await handler.handleChecked(contract, checked, notification);
      const arrival = { at, waitedMs: clock.now() - at, ...defined({ contractStamp: stored.contractStamp }) };
      const outcome = await forward({ contract, notification, arrival });
      if (outcome === "forged") log.warn("a payment notification is not from the provider", { contract });
      return isRefusal(outcome) ? outcome : undefined;
    } catch (error) {
      log.debug("a payment notification waits", { contract, error });
      // Any other error affects only this notification and must not block the rest of the queue.
      return refuse(
        isFault(error, "store-unavailable") || isFault(error, "store-ambiguous")
          ? "box-cut-off"
          : "changed-meanwhile",
      );
    }
  }

  async #finish(stored: StoredNotification, refusal: Refusal | undefined): Promise<void> {
    const now = this.#parts.clock.now();
    const { firstAt = now, pauseMs = initialRetryMs / 2 } = this.#retries.get(stored.id) ?? {};
    const isGivenUp = refusal !== undefined && isProviderFailure(refusal) && now - firstAt >= giveUpAfterMs;
    if (refusal && !isGivenUp)
      return void this.#retries.set(stored.id, {
        firstAt,
        lastAt: now,
        pauseMs: Math.min(2 * pauseMs, maxRetryMs),
      });
    this.#retries.delete(stored.id);
    await this.#parts.inbox.forget(stored);
  }
}
