// Handles one notification at a box that votes: it ends as a booking or a finding, or waits with a refusal.
import { hash } from "node:crypto";
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import { type ContractName, type PaymentId, paymentTime } from "../../domain/ids.ts";
import type { PaymentContract, PaymentReport } from "../../domain/payment.ts";
import { findingId, type PaymentFindingKind } from "../../domain/payment-finding.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { type Bookkeeper, paymentIdFor, type RecordResult } from "./bookkeeper.ts";
import type { CheckedContent } from "./notification-inbox.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { Notification, NotificationResult } from "./provider.ts";
import type { ReportLog } from "./report-log.ts";

/** Arrival of a notification at the box that acknowledged it. */
export interface Arrival {
  /** By that box's clock, ms since 1970. */
  readonly at: number;
  readonly waitedMs: number;
  readonly contractStamp?: string;
}

export interface ForwardedNotification {
  readonly contract: ContractName;
  readonly notification: Notification;
  /** Absent: from a box of an earlier version. */
  readonly arrival?: Arrival;
}

/** Calls to a contract's provider. A refusal: the contract is gone, or the provider failed. */
export interface ProviderAccess {
  /** Checks the signature as of a time, ms since 1970. */
  readonly check: (contract: ContractName, notification: Notification, at: number) => NotificationResult;
  readonly fetchSubject: (
    contract: ContractName,
    subject: string,
  ) => Promise<PaymentReport | undefined | Refusal>;
  readonly fetchReport: (payment: {
    id: PaymentId;
    contract: ContractName;
    reference?: string;
  }) => Promise<PaymentReport | Refusal>;
}

interface HandlerParts extends ProviderAccess {
  readonly accounting: Pick<Accounting, "query">;
  readonly records: PaymentRecords;
  readonly bookkeeper: Bookkeeper;
  readonly reportLog: Pick<ReportLog, "append">;
  readonly clock: Pick<Clock, "now">;
}

/** Changes whenever a contract is saved or removed. */
export const contractStamp = (contract: PaymentContract | undefined): string =>
  contract ? `${contract.version}.${contract.changedAt}` : "";

/** Says whether a refusal is the provider's failure, and not the box's. */
export const isProviderFailure = ({ refused }: Refusal): boolean =>
  refused === "payment-silent" || refused === "payment-refused";

const digestOf = ({ query, body }: Notification): string => hash("sha256", `${query}\n${body}`).slice(0, 32);
const paymentNamedIn = ({ query, body }: Notification): PaymentId | undefined =>
  /QN[\dA-F]{26}/.exec(`${query} ${body}`)?.[0] as PaymentId;
const maxTextLength = 255;

export class NotificationHandler {
  readonly #parts: HandlerParts;

  constructor(parts: HandlerParts) {
    this.#parts = parts;
  }

  /** Checks and handles a notification that was acknowledged unchecked, as an observer has to. */
  async handleUnchecked({
    contract,
    notification,
    arrival,
  }: ForwardedNotification): Promise<"heard" | "forged" | Refusal> {
    const { accounting, records, bookkeeper, check, clock } = this.#parts;
    // A signature has to be fresh on arrival. The second time holds where the receiving box's clock is wrong.
    for (const at of arrival ? [arrival.at, clock.now() - arrival.waitedMs] : [clock.now()]) {
      const result = check(contract, notification, at);
      if (result === "nothing") return "heard";
      if (result !== "forged") return (await this.handleChecked(contract, result, notification)) ?? "heard";
    }
    // The secret may have been replaced since. Asking is safe, whoever sent it.
    const named = paymentNamedIn(notification);
    const payment = named && records.find(named);
    if (payment && !(await bookkeeper.refreshPayment(payment))) return "heard";
    if (
      !arrival ||
      arrival.contractStamp === contractStamp(accounting.query({ name: "payment-contract", contract }))
    )
      return "forged";
    return (await this.#recordFinding("unverified", contract, notification)) ?? "heard";
  }

  /** A failure of the provider is returned for another try, and stands as a finding until a try succeeds. */
  async handleChecked(
    contract: ContractName,
    content: CheckedContent,
    notification: Notification,
  ): RecordResult {
    const { bookkeeper } = this.#parts;
    if ("finding" in content) return bookkeeper.recordFinding(content.finding);
    if ("unreadable" in content)
      return this.#recordFinding("unreadable", contract, notification, { detail: content.unreadable });
    if ("reference" in content) return this.#handleUnsigned(contract, content.reference);
    const refused = await this.#handleSigned(contract, content, digestOf(notification));
    if (!refused)
      return void (await bookkeeper.withdrawFinding(findingId(digestOf(notification), "unconfirmed")));
    const isContractGone = refused.refused === "payment-off";
    if (!isContractGone && !isProviderFailure(refused)) return refused;
    const reference = "subject" in content ? content.subject : undefined;
    const unrecorded = await this.#recordFinding(
      "unconfirmed",
      contract,
      notification,
      defined({ reference }),
    );
    return unrecorded ?? (isContractGone ? undefined : refused);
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

  /** Anybody can send these, so only the provider's answer about one of our ids can become a finding. */
  async #handleUnsigned(contract: ContractName, reference: string): RecordResult {
    const { records, bookkeeper, fetchReport } = this.#parts;
    const known = records.find(reference as PaymentId) ?? records.findByReference(reference);
    if (known?.contract === contract) {
      const refused = await bookkeeper.refreshPayment(known);
      return refused?.refused === "payment-off" ? undefined : refused;
    }
    const report = await fetchReport({ id: reference as PaymentId, contract, reference });
    if (isRefusal(report)) return report.refused === "payment-silent" ? report : undefined;
    if (paymentTime(report.payment) === 0) return undefined;
    return bookkeeper.recordReport(report, { contract, source: "question", subject: reference });
  }

  /** Records a finding about a notification of which no report could be made. */
  async #recordFinding(
    kind: PaymentFindingKind,
    contract: ContractName,
    notification: Notification,
    { reference, detail }: { readonly reference?: string; readonly detail?: string } = {},
  ): RecordResult {
    const { accounting, records, bookkeeper, reportLog } = this.#parts;
    const digest = digestOf(notification);
    const payment = paymentNamedIn(notification) ?? paymentIdFor(contract, digest);
    const texts = { reference: reference?.slice(0, maxTextLength), detail: detail?.slice(0, maxTextLength) };
    const finding = {
      id: findingId(digest, kind),
      kind,
      contract,
      payment,
      ...defined({ ...texts, user: records.find(payment)?.user }),
    };
    const isNew = !accounting.query({ name: "payment-finding", id: finding.id });
    const refused = await bookkeeper.recordFinding(finding);
    if (!refused && isNew) await reportLog.append({ contract, finding });
    return refused;
  }
}
