// Handles one notification from a payment provider, on a voting box. The result is a booking, a problem
// recorded for an administrator (a finding), or a refusal that means "retry later".
import { hash } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import { type ContractName, type PaymentId, paymentTime } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import type { PaymentContract, PaymentReport } from "#domain/money/payment.ts";
import { findingId, type PaymentFindingKind } from "#domain/money/payment-finding.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { CheckedContent } from "./notification-inbox.ts";
import { type Bookkeeper, paymentIdFor, type RecordResult } from "./payment-booking.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { NotificationResult, PaymentNotification } from "./provider-interface.ts";
import type { PaymentReportLog } from "./report-log.ts";

/** Describes when a notification arrived at the box that acknowledged it. */
export interface NotificationArrival {
  /** The arrival time by that box's clock, in ms since 1970. */
  readonly at: number;
  readonly waitedMs: number;
  readonly contractStamp?: string;
}

export interface ForwardedNotification {
  readonly contract: ContractName;
  readonly notification: PaymentNotification;
  readonly arrival: NotificationArrival;
}

/**
 * The calls that can be made to the payment provider behind a contract. A call returns a refusal if the
 * contract no longer exists or the provider failed.
 */
export interface ProviderAccess {
  /** Verifies a notification's signature as of time `at` (ms since 1970). */
  readonly check: (
    contract: ContractName,
    notification: PaymentNotification,
    at: number,
  ) => NotificationResult;
  readonly fetchSubject: (
    contract: ContractName,
    subject: string,
  ) => Promise<PaymentReport | undefined | Refusal>;
  readonly fetchReport: (payment: {
    id: PaymentId;
    contract: ContractName;
    reference?: string;
    amount?: Money;
  }) => Promise<PaymentReport | Refusal>;
}

interface HandlerParts extends ProviderAccess {
  readonly accounting: Pick<Accounting, "query">;
  readonly records: PaymentRecords;
  readonly bookkeeper: Bookkeeper;
  readonly reportLog: Pick<PaymentReportLog, "append">;
  readonly clock: Pick<Clock, "now">;
}

/** A version stamp that changes whenever a contract is saved or removed. */
export const contractStampOf = (contract: PaymentContract | undefined): string =>
  contract ? `${contract.version}.${contract.changedAt}` : "";

/** Says whether a refusal is the provider's failure, and not the box's. */
export const isProviderFailure = ({ refused: refusal }: Refusal): boolean =>
  refusal === "payment-silent" || refusal === "payment-refused";

const digestOf = ({ query, body }: PaymentNotification): string =>
  hash("sha256", `${query}\n${body}`).slice(0, 32);
const findPaymentIdIn = ({ query, body }: PaymentNotification): PaymentId | undefined =>
  /QN[\dA-F]{26}/.exec(`${query} ${body}`)?.[0] as PaymentId;
const maxTextLength = 255;

export class NotificationHandler {
  readonly #parts: HandlerParts;

  constructor(parts: HandlerParts) {
    this.#parts = parts;
  }

  /**
   * Verifies and handles a notification that was acknowledged to the payment provider without being verified.
   * Observer (non-voting) boxes acknowledge without verifying, because they lack the secrets needed to
   * verify.
   */
  async handleUnchecked({
    contract,
    notification,
    arrival,
  }: ForwardedNotification): Promise<"heard" | "forged" | Refusal> {
    const { accounting, records, bookkeeper, check, clock } = this.#parts;
    // A signature is valid only if it was recent when the notification arrived. First check it against the
    // arrival time that the receiving box recorded. That box's clock may have been wrong, so then try this
    // box's current time minus how long the notification has waited.
    for (const at of [arrival.at, clock.now() - arrival.waitedMs]) {
      const result = check(contract, notification, at);
      if (result === "nothing") return "heard";
      if (result !== "forged") return (await this.handleChecked(contract, result, notification)) ?? "heard";
    }
    // The signature may have failed only because the contract's secret changed after the notification
    // arrived. So fetch the payment's status from the provider, which is safe whoever sent the notification.
    const mentionedId = findPaymentIdIn(notification);
    const payment = mentionedId && records.find(mentionedId);
    if (payment && !(await bookkeeper.refreshPayment(payment))) return "heard";
    if (arrival.contractStamp === contractStampOf(accounting.query({ name: "payment-contract", contract })))
      return "forged";
    return (await this.#recordFinding("unverified", contract, notification)) ?? "heard";
  }

  /**
   * Handles a verified notification. If a call to the payment provider fails, the refusal is returned so that
   * the caller retries. Until a retry succeeds, the problem is listed for an administrator as an open
   * finding.
   */
  async handleChecked(
    contract: ContractName,
    content: CheckedContent,
    notification: PaymentNotification,
  ): RecordResult {
    const { bookkeeper } = this.#parts;
    if ("finding" in content) return bookkeeper.recordFinding(content.finding);
    if ("unreadable" in content)
      return this.#recordFinding("unreadable", contract, notification, { detail: content.unreadable });
    if ("reference" in content) return this.#handleUnsigned(contract, content.reference);
    const refusal = await this.#handleSigned(contract, content, digestOf(notification));
    if (!refusal)
      return void (await bookkeeper.withdrawFinding(findingId(digestOf(notification), "unconfirmed")));
    const isContractGone = refusal.refused === "payment-off";
    if (!isContractGone && !isProviderFailure(refusal)) return refusal;
    const reference = "subject" in content ? content.subject : undefined;
    const unrecorded = await this.#recordFinding(
      "unconfirmed",
      contract,
      notification,
      defined({ reference }),
    );
    return unrecorded ?? (isContractGone ? undefined : refusal);
  }

  async #handleSigned(
    contract: ContractName,
    content: Exclude<CheckedContent, { finding: unknown } | { unreadable: string } | { reference: string }>,
    digest: string,
  ): RecordResult {
    const { bookkeeper, fetchSubject } = this.#parts;
    if ("report" in content) {
      if ("payment" in content && content.payment) await bookkeeper.restorePayment(content.payment);
      return bookkeeper.recordReport(content.report, { contract, source: "notification", subject: digest });
    }
    const { subject } = content;
    const report = await fetchSubject(contract, subject);
    if (report === undefined || isRefusal(report)) return report;
    return bookkeeper.recordReport(report, { contract, source: "prompted", subject });
  }

  /**
   * Handles an unsigned notification. Anyone can send one, so it is never enough to record a problem for an
   * administrator (a finding). A finding is recorded only from what the provider itself answers when asked
   * about one of our payment ids.
   */
  async #handleUnsigned(contract: ContractName, reference: string): RecordResult {
    const { records, bookkeeper, fetchReport } = this.#parts;
    const known = records.find(reference as PaymentId) ?? records.findByReference(reference);
    if (known?.contract === contract) {
      const refusal = await bookkeeper.refreshPayment(known);
      return refusal?.refused === "payment-off" ? undefined : refusal;
    }
    const report = await fetchReport({ id: reference as PaymentId, contract, reference });
    if (isRefusal(report)) return report.refused === "payment-silent" ? report : undefined;
    if (paymentTime(report.payment) === 0) return undefined;
    return bookkeeper.recordReport(report, { contract, source: "question", subject: reference });
  }

  /**
   * Records a finding for an administrator when a notification could not be turned into a payment status
   * report.
   */
  async #recordFinding(
    kind: PaymentFindingKind,
    contract: ContractName,
    notification: PaymentNotification,
    { reference, detail }: { readonly reference?: string; readonly detail?: string } = {},
  ): RecordResult {
    const { accounting, records, bookkeeper, reportLog } = this.#parts;
    const digest = digestOf(notification);
    const payment = findPaymentIdIn(notification) ?? paymentIdFor(contract, digest);
    const texts = { reference: reference?.slice(0, maxTextLength), detail: detail?.slice(0, maxTextLength) };
    const finding = {
      id: findingId(digest, kind),
      kind,
      contract,
      payment,
      ...defined({ ...texts, user: records.find(payment)?.user }),
    };
    const isNew = !accounting.query({ name: "payment-finding", id: finding.id });
    const refusal = await bookkeeper.recordFinding(finding);
    if (!refusal && isNew) await reportLog.append({ contract, finding });
    return refusal;
  }
}
