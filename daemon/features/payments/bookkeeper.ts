// Turns a provider's report into credit, a reversal, a new state or a finding. Every step can be repeated, also by another box.
import { hash } from "node:crypto";
import type { Accounting } from "../../accounting.ts";
import { reversalRound } from "../../domain/booked-payment.ts";
import { defined } from "../../domain/defined.ts";
import {
  type BoxId,
  type ContractName,
  creditOf,
  type PaymentId,
  paymentPrefixAt,
  paymentTime,
  reversalOf,
} from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { type Money, money, unit } from "../../domain/money.ts";
import {
  isPaymentOver,
  isPaymentUndone,
  judgePayment,
  type Payment,
  type PaymentDoubt,
  type PaymentReport,
} from "../../domain/payment.ts";
import { findingId, type NewPaymentFinding, type PaymentFindingKind } from "../../domain/payment-finding.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { PaymentRecords } from "./payment-records.ts";
import { providerNamed } from "./registry.ts";
import type { ReportLog } from "./report-log.ts";

/**
 * `question`: the provider's answer just now. `prompted`: the same, asked for because of a signed notification. `notification`: signed,
 * and perhaps older than what is booked.
 */
export type ReportSource = "question" | "prompted" | "notification";

/** undefined: recorded. A refusal says why that is not possible now. */
export type RecordResult = Promise<Refusal | undefined>;

export interface ReportOrigin {
  readonly contract: ContractName;
  readonly source: ReportSource;
  /** Stands for a payment that has no id at all. */
  readonly subject: string;
}

interface BookkeeperParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly records: PaymentRecords;
  readonly reportLog: Pick<ReportLog, "append">;
  readonly fetchReport: (
    payment: Pick<Payment, "id" | "contract" | "reference">,
  ) => Promise<PaymentReport | Refusal>;
  readonly box: BoxId;
  readonly config: { readonly currency: string };
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
}

type FindingAmounts = Pick<NewPaymentFinding, "amount" | "reversed" | "detail">;

/** Returns our id for what a provider calls a payment. Another program's order gets one that is the same at every box, for ever. */
export const paymentIdFor = (contract: ContractName, order: string): PaymentId =>
  (paymentTime(order) > 0
    ? order
    : paymentPrefixAt(0) + hash("sha256", `${contract}/${order}`).slice(0, 14).toUpperCase()) as PaymentId;

const isMoney = ({ state, mode }: PaymentReport): boolean => state === "paid" && mode === "live";
const isPayerGone = (refusal: Refusal): boolean =>
  refusal.refused === "no-such-thing" && refusal.with?.["kind"] === "user";
const maxReferenceLength = 255;

export class Bookkeeper {
  readonly #parts: BookkeeperParts;
  readonly #by: Actor;

  constructor(parts: BookkeeperParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  /** Asks the provider for a payment, and records the answer. */
  async refreshPayment(payment: Payment, source: Exclude<ReportSource, "notification"> = "question"): RecordResult {
    const report = await this.#parts.fetchReport(payment);
    return isRefusal(report) ? report : this.#record(payment, report, source);
  }

  /** Records a report that came by itself, whether or not its payment is known. */
  async recordReport(report: PaymentReport, { contract, source, subject }: ReportOrigin): RecordResult {
    const { accounting, records, reportLog } = this.#parts;
    const order = report.payment || subject;
    const id = paymentIdFor(contract, order);
    const payment = records.find(id);
    // Two contracts can share an account at the provider. Only a payment's own contract is believed.
    if (
      payment &&
      payment.contract !== contract &&
      accounting.query({ name: "payment-contract", contract: payment.contract })
    )
      return this.refreshPayment(payment, "prompted");
    if (payment) return this.#record({ ...payment, contract }, { ...report, payment: id }, source);
    if (!isMoney(report)) return undefined;
    const reference = order === id ? {} : { reference: order.slice(0, maxReferenceLength) };
    const finding = {
      id: findingId(id, "unknown"),
      kind: "unknown",
      contract,
      payment: id,
      ...reference,
    } as const;
    const refused = await this.recordFinding({ ...finding, ...this.#amountsOf(report) }, source);
    if (!refused) await reportLog.append({ contract, report: { ...report, payment: order } });
    return refused;
  }

  /** Records a payment again that a restore has lost. Without its contract it stays unknown. */
  async restorePayment({
    id,
    contract,
    mode,
    user,
    amount,
    box,
    at,
    until,
    reference,
  }: Payment): Promise<void> {
    if (this.#parts.records.find(id, user)) return;
    const payment: Payment = {
      id,
      contract,
      mode,
      user,
      amount,
      box,
      at,
      until,
      state: "open",
      ...defined({ reference }),
    };
    await this.#parts.accounting.execute({ name: "begin-payment", by: this.#by, payment });
  }

  async recordFinding(finding: NewPaymentFinding, source: ReportSource = "question"): RecordResult {
    const { accounting, log } = this.#parts;
    const before = accounting.query({ name: "payment-finding", id: finding.id });
    const isStale = source === "notification" && (finding.reversed ?? 0) < (before?.reversed ?? 0);
    if (before && (isStale || JSON.stringify({ ...before, ...finding }) === JSON.stringify(before)))
      return undefined;
    const outcome = await accounting.execute({ name: "record-payment-finding", by: this.#by, finding });
    if (isRefusal(outcome)) return outcome;
    if (!before && accounting.query({ name: "payment-finding", id: finding.id }))
      log.warn("a payment needs checking", { finding: finding.id });
    return undefined;
  }

  async withdrawFinding(id: string): Promise<void> {
    const { accounting, reportLog } = this.#parts;
    if (!accounting.query({ name: "payment-finding", id })) return;
    await reportLog.append({ withdrawn: id });
    await accounting.execute({ name: "withdraw-payment-finding", by: this.#by, finding: id });
  }

  /** Records a finding for a payment that an earlier version left in doubt. */
  async adoptDoubt(payment: Payment): Promise<void> {
    const { id, doubt, reported, amount, settledAt, mode } = payment;
    const kind = doubt === "account" ? "account" : "mismatch";
    if (
      settledAt !== undefined ||
      mode !== "live" ||
      this.#parts.accounting.query({ name: "payment-finding", id: findingId(id, kind) })
    )
      return;
    await this.recordFinding(
      findingOf(payment, kind, defined({ doubt, amount: doubt === "account" ? amount : reported })),
    );
  }

  /** Ends an open payment for which its provider has never answered. It may have been paid, so an administrator has to look. */
  async giveUp(payment: Payment): Promise<void> {
    const refused =
      payment.mode === "live" ? await this.recordFinding(findingOf(payment, "unconfirmed", {})) : undefined;
    if (!refused) await this.change(payment, { state: "expired" });
  }

  async change(
    payment: Payment,
    change: Partial<Pick<Payment, "state" | "doubt" | "reported">>,
  ): RecordResult {
    if (payment.state === change.state && payment.doubt === change.doubt) return undefined;
    const changed = await this.#parts.accounting.execute({
      name: "change-payment",
      by: this.#by,
      payment: payment.id,
      change,
    });
    // Another box may have credited it first.
    return isRefusal(changed) && changed.refused !== "no-such-thing" ? changed : undefined;
  }

  async #record(payment: Payment, report: PaymentReport, source: ReportSource): RecordResult {
    const refused = await this.#apply(payment, report, source);
    const isNews =
      source !== "question" || payment.state !== "paid" || (report.reversed ?? 0) !== (payment.reversed ?? 0);
    const { page: _page, ...logged } = payment;
    if (!refused && isNews && (isMoney(report) || isPaymentUndone(payment, report)))
      await this.#parts.reportLog.append({ contract: payment.contract, report, payment: logged });
    return refused;
  }

  async #apply(payment: Payment, report: PaymentReport, source: ReportSource): RecordResult {
    const { config, clock } = this.#parts;
    const verdict = judgePayment(payment, report, config.currency);
    if (verdict.state === "paid" && payment.mode === "live") return this.#credit(payment, report, source);
    if (verdict.doubt) return this.#doubt(payment, report, { ...verdict, doubt: verdict.doubt }, source);
    if (isPaymentUndone(payment, report)) return this.#reverse(payment, payment.amount, source);
    // Only credit ends a doubt, and nothing ends a credit but its reversal.
    if (payment.state === "paid" || payment.state === "doubt") return undefined;
    if (verdict.state !== "open" && verdict.state !== "pending") return this.change(payment, verdict);
    if (payment.endedAt !== undefined) return undefined;
    return this.change(payment, isPaymentOver(payment, clock.now()) ? { state: "expired" } : verdict);
  }

  async #doubt(
    payment: Payment,
    report: PaymentReport,
    change: { doubt: PaymentDoubt; reported?: Money },
    source: ReportSource,
  ): RecordResult {
    const refused =
      payment.state === "paid" ? undefined : await this.change(payment, { ...change, state: "doubt" });
    if (refused || (payment.mode !== "live" && report.mode !== "live")) return refused;
    const { doubt } = change;
    const amounts = doubt === "payment" ? {} : this.#amountsOf(report);
    const unrecorded = await this.recordFinding(
      findingOf(payment, doubt === "account" ? "account" : "mismatch", { doubt, ...amounts }),
      source,
    );
    // The payment is listed in doubt, and gets its finding once every box knows findings.
    return source === "question" && unrecorded?.refused === "upgrade-under-way" ? undefined : unrecorded;
  }

  async #credit(payment: Payment, report: PaymentReport, source: ReportSource): RecordResult {
    const { accounting, log } = this.#parts;
    const { id, user, amount } = payment;
    if (payment.state !== "paid") {
      const reason = this.#reasonFor(payment);
      const credited = await accounting.execute({
        name: "credit-payment",
        by: this.#by,
        id: creditOf(id),
        payment: id,
        user,
        amount,
        reason,
      });
      if (isRefusal(credited))
        return isPayerGone(credited) ? this.#doubt(payment, report, { doubt: "account" }, source) : credited;
      log.info("a payment is credited", { payment: id });
    }
    if (report.reversed === undefined) return undefined;
    const reversed =
      source === "notification" ? await this.#confirmReversed(payment, report.reversed) : report.reversed;
    return isRefusal(reversed) ? reversed : this.#reverse(payment, reversed, source);
  }

  /** Notifications overtake each other: the provider is asked for the total of now. Without an answer, only a first rise is believed. */
  async #confirmReversed(payment: Payment, notified: Money): Promise<Money | Refusal> {
    const booked = payment.reversed ?? 0;
    if (notified === booked) return notified;
    const current = await this.#parts.fetchReport(payment);
    if (!isRefusal(current) && current.payment === payment.id && current.reversed !== undefined)
      return current.reversed;
    if (notified > booked && !payment.reinstatements) return notified;
    return isRefusal(current) ? current : refuse("payment-refused", { name: this.#reasonFor(payment) });
  }

  async #reverse(payment: Payment, reversed: Money, source: ReportSource): RecordResult {
    const { id, user, amount, reversedByHand = money(0) } = payment;
    const total = money(Math.max(Math.min(reversed, amount), reversedByHand));
    let isGone = false;
    if (total !== (payment.reversed ?? 0)) {
      const act = reversalOf(id, total, reversalRound(payment, total));
      const reason = this.#reasonFor(payment);
      const booked = await this.#parts.accounting.execute({
        name: "reverse-payment",
        by: this.#by,
        id: act,
        payment: id,
        user,
        total,
        reason,
        after: payment.confirmations ?? 0,
      });
      if (isRefusal(booked) && !isPayerGone(booked)) return booked;
      isGone = isRefusal(booked);
    }
    const unconfirmed =
      isGone || source === "question" ? undefined : await this.#confirmBooked(payment, total);
    if (unconfirmed) return unconfirmed;
    const causes = [
      ["reversal", isGone],
      ["excess", reversed > amount],
      ["reinstated", reversed < reversedByHand],
    ] as const;
    for (const [kind, holds] of causes) {
      if (!holds) await this.withdrawFinding(findingId(id, kind));
      // A reversal by hand is often one that the provider never reports: only its own word casts doubt on it.
      if (!holds || (kind === "reinstated" && source === "question")) continue;
      const refused = await this.recordFinding(findingOf(payment, kind, { amount, reversed }));
      if (refused) return refused;
    }
    return undefined;
  }

  /** This box's copy of the state may lag or be cut off: a notification is done only once the voters have the same total. */
  async #confirmBooked({ id, user }: Payment, total: Money): RecordResult {
    const outcome = await this.#parts.accounting.execute({
      name: "reverse-payment",
      by: this.#by,
      payment: id,
      user,
      total,
      reason: "",
    });
    // A voter of an earlier version knows no such question.
    return isRefusal(outcome) && outcome.refused !== "no-such-thing" ? outcome : undefined;
  }

  /** The same words at every box: they are part of the act that happens once. */
  #reasonFor({ contract }: Payment): string {
    return (
      providerNamed(this.#parts.accounting.query({ name: "payment-contract", contract })?.provider ?? "")
        ?.title ?? contract
    );
  }

  #amountsOf({ amount, currency, mode, reversed }: PaymentReport): FindingAmounts {
    if (mode !== "live") return {};
    if (currency.toUpperCase() === this.#parts.config.currency) return { amount, ...defined({ reversed }) };
    const foreign = (sum: Money): string => `${sum / unit} ${currency.toUpperCase().slice(0, 3)}`;
    return { detail: reversed ? `${foreign(amount)} − ${foreign(reversed)}` : foreign(amount) };
  }
}

const findingOf = (
  { id, contract, user, reference }: Payment,
  kind: PaymentFindingKind,
  facts: Partial<NewPaymentFinding>,
): NewPaymentFinding => ({
  id: findingId(id, kind),
  kind,
  contract,
  payment: id,
  user,
  ...defined({ reference }),
  ...facts,
});
