// Tests a payment contract by going through a payment as far as possible without paying, and notes what
// remains untested. The checkout page is never shown or recorded.

import { ConnectionError } from "#domain/boxes/connection-failure.ts";
import type { ContractName, PaymentId } from "#domain/ids.ts";
import type { LearntStatuses } from "#domain/money/learnt-statuses.ts";
import { money } from "#domain/money/money.ts";
import type { PaymentReport } from "#domain/money/payment.ts";
import { addFacts, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { type Language, say } from "#words/index.ts";
import type {
  CheckoutRequest,
  PaymentProvider,
  ProviderCredentials,
  ProviderTools,
  StartedPayment,
  TrialNote,
} from "./provider-interface.ts";

/** A request to test a payment contract (the site's account with a payment provider). */
export interface TrialRequest {
  readonly contract: ContractName;
  /**
   * The origin (scheme, host and port) at which the browser reaches Quoin. It is used for the test payment's
   * return URL.
   */
  readonly origin?: string;
  /**
   * The public origin (scheme, host and port) to which the payment provider can send its notifications, if
   * there is one.
   */
  readonly notified?: string;
  readonly language?: Language;
}

export interface TrialOutcome {
  readonly known: string;
  /** What the test found. */
  readonly notes: readonly TrialNote[];
  /** The page that the test ordered. */
  readonly checkout: StartedPayment;
}

interface Trial {
  readonly tools: ProviderTools;
  readonly provider: PaymentProvider;
  readonly account: ProviderCredentials;
  readonly payment: PaymentId;
  readonly currency: string;
  readonly statuses?: LearntStatuses | undefined;
}

/**
 * Payment providers require a return URL even for a test payment, where no browser follows it. This origin is
 * used if no real one is known.
 */
const fallbackOrigin = "https://quoin.local";
/** The trial amount: five currency units, unless the provider's minimum is higher. */
const usualAmount = 50_000;

/**
 * Runs the trial. Throws the provider's error if payments could not work: the credentials are rejected, or a
 * checkout cannot be created or queried.
 */
export async function testContract(trial: Trial, request: TrialRequest): Promise<TrialOutcome> {
  const { tools, provider, account } = trial;
  const accountName = await provider.test(tools, account);
  const order = trialOrder(trial, request);
  const { reference } = await provider.createCheckout(tools, account, order);
  const checkout = { id: order.payment, reference };
  const report = await provider.fetchStatus(tools, account, checkout).catch(async (error: unknown) => {
    await cancelCheckout(trial, checkout);
    throw error;
  });
  const address = request.notified === undefined ? undefined : order.notification;
  const notes = [
    { name: "page-ordered" } as const,
    checkNewCheckout(report, order, trial),
    await cancelCheckout(trial, checkout),
    ...(await provider.checkSetup(tools, account, address)),
    noteRealPayment(trial),
    ...unprovenNotes(trial, address),
  ];
  return { known: accountName, notes, checkout };
}

/** Adds who refused the connection to a trial's refusal. People who pay are not told about the site's network. */
export const withConnectionFailure = (refusal: Refusal, error: unknown): Refusal =>
  error instanceof ConnectionError && isRefusedAs(refusal, "payment-refused", "payment-silent")
    ? addFacts(refusal, { told: error.message })
    : refusal;

function trialOrder(
  { tools, provider, account, payment, currency }: Trial,
  request: TrialRequest,
): CheckoutRequest {
  const { contract, notified, origin = notified ?? fallbackOrigin, language = "en" } = request;
  return {
    payment,
    amount: money(Math.max(usualAmount, provider.minAmount(currency, account))),
    currency,
    purpose: say(language, "payment.purpose"),
    language,
    back: `${origin}/payments/${contract}/return`,
    notification: `${notified ?? origin}/payments/${contract}/notification`,
    until: tools.now() + provider.openMs,
  };
}

/**
 * Checks the status of a newly created checkout. An amount of 0 is fine, since the provider may have no
 * transaction yet.
 */
function checkNewCheckout(
  { state, payment, amount, raw }: PaymentReport,
  order: CheckoutRequest,
  { statuses }: Trial,
): TrialNote {
  if (raw && raw.value === statuses?.paid) return { name: "page-misread", detail: "paid" };
  if (state !== "open") return { name: "page-misread", detail: state };
  if (payment !== order.payment) return { name: "page-misread", detail: "id" };
  return amount === 0 || amount === order.amount
    ? { name: "page-read" }
    : { name: "page-misread", detail: "amount" };
}

async function cancelCheckout(
  { tools, provider, account }: Trial,
  checkout: StartedPayment,
): Promise<TrialNote> {
  if (!provider.cancel) return { name: "page-left-open" };
  try {
    await provider.cancel(tools, account, checkout);
    const { state } = await provider.fetchStatus(tools, account, checkout);
    return { name: state === "expired" || state === "canceled" ? "page-ended" : "page-not-ended" };
  } catch {
    // Omit the provider's error message, which could contain a secret.
    return { name: "page-not-ended" };
  }
}

function noteRealPayment({ statuses }: Trial): TrialNote {
  if (!statuses) return { name: "payment" };
  return { name: statuses.paid === undefined ? "status-not-learnt" : "status-learnt" };
}

function unprovenNotes({ provider, account }: Trial, address: string | undefined): readonly TrialNote[] {
  const notes: TrialNote[] = [];
  if (provider.modeOf(account) !== "live") notes.push({ name: "test-mode" });
  notes.push(address === undefined ? { name: "no-address" } : { name: "notifications", detail: address });
  if (provider.proof === "signature") notes.push({ name: "signature" });
  return notes;
}
