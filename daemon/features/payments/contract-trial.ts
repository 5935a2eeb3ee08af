// Trial of a contract: goes the way of a payment as far as that is possible without paying, and notes what stays unproven. Its page is shown to
// nobody and is in no record.
import type { ContractName, PaymentId } from "../../domain/ids.ts";
import { money } from "../../domain/money.ts";
import type { PaymentReport } from "../../domain/payment.ts";
import { type Language, say } from "../../words/index.ts";
import type {
  Account,
  BegunPayment,
  PaymentOrder,
  PaymentProvider,
  ProviderTools,
  TrialNote,
} from "./provider.ts";

/** All but the contract are absent in the request of an older box. */
export interface TrialRequest {
  readonly contract: ContractName;
  /** Address of the boxes as the browser knows it. */
  readonly origin?: string;
  /** Public address of the boxes, where they have one. */
  readonly notified?: string;
  readonly language?: Language;
}

export interface TrialOutcome {
  readonly known: string;
  /** Absent in the answer of an older box, which only asks whether the contract is known. */
  readonly notes?: readonly TrialNote[];
}

interface Trial {
  readonly tools: ProviderTools;
  readonly provider: PaymentProvider;
  readonly account: Account;
  readonly payment: PaymentId;
  readonly currency: string;
}

/** Providers want a return address, to which no browser comes in a trial. */
const fallbackOrigin = "https://quoin.local";
/** Five units of the currency: a usual amount, unless the provider's least is more. */
const usualAmount = 50_000;

/** Throws like a provider where nobody could pay or be credited: the contract is unknown, or a page cannot be ordered or asked for. */
export async function tryContract(trial: Trial, request: TrialRequest): Promise<TrialOutcome> {
  const { tools, provider, account } = trial;
  const known = await provider.test(tools, account);
  const order = trialOrder(trial, request);
  const { reference } = await provider.createCheckout(tools, account, order);
  const begun = { id: order.payment, reference };
  const report = await provider.fetchStatus(tools, account, begun).catch(async (error: unknown) => {
    await endPage(trial, begun);
    throw error;
  });
  const address = request.notified === undefined ? undefined : order.notification;
  const notes = [
    { name: "page-ordered" } as const,
    judgeFreshPage(report, order),
    await endPage(trial, begun),
    ...(await provider.checkSetup(tools, account, address)),
    ...unprovenNotes(trial, address),
  ];
  return { known, notes };
}

function trialOrder({ tools, provider, payment, currency }: Trial, request: TrialRequest): PaymentOrder {
  const { contract, notified, origin = notified ?? fallbackOrigin, language = "en" } = request;
  return {
    payment,
    amount: money(Math.max(usualAmount, provider.minAmount(currency))),
    currency,
    purpose: say(language, "payment.purpose"),
    language,
    back: `${origin}/payments/${contract}/return`,
    notification: `${notified ?? origin}/payments/${contract}/notification`,
    until: tools.now() + provider.openMs,
  };
}

/** A provider without a transaction names no amount. */
function judgeFreshPage({ state, payment, amount }: PaymentReport, order: PaymentOrder): TrialNote {
  if (state !== "open") return { name: "page-misread", detail: state };
  if (payment !== order.payment) return { name: "page-misread", detail: "id" };
  return amount === 0 || amount === order.amount
    ? { name: "page-read" }
    : { name: "page-misread", detail: "amount" };
}

async function endPage({ tools, provider, account }: Trial, begun: BegunPayment): Promise<TrialNote> {
  if (!provider.cancel) return { name: "page-left-open" };
  try {
    await provider.cancel(tools, account, begun);
    const { state } = await provider.fetchStatus(tools, account, begun);
    return { name: state === "expired" || state === "canceled" ? "page-ended" : "page-not-ended" };
  } catch {
    // The provider's words are left out, as they may repeat a secret.
    return { name: "page-not-ended" };
  }
}

function unprovenNotes({ provider, account }: Trial, address: string | undefined): readonly TrialNote[] {
  const notes: TrialNote[] = [{ name: "payment" }];
  if (provider.modeOf(account) !== "live") notes.push({ name: "test-mode" });
  notes.push(address === undefined ? { name: "no-address" } : { name: "notifications", detail: address });
  if (provider.proof === "signature") notes.push({ name: "signature" });
  return notes;
}
