// The money simulation's payment provider: the simulated Stripe, called in-process, with a record of all its
// notifications.
import type { ProviderPayment, ProviderServer } from "#demo/payments/provider-server.ts";
import { StripeApi, signEvent } from "#demo/payments/stripe-server.ts";
import type { UserId } from "#domain/ids.ts";
import type { PaymentNotification } from "#features/payments/provider-interface.ts";
import type { Clock } from "#runtime/clock.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import { dayMs } from "./audit/calendar.ts";
import { sum } from "./audit/observations.ts";
import type { World } from "./world.ts";

export interface ProviderEvent {
  /** The payment's state at the time of the event. */
  readonly payment: ProviderPayment;
  readonly type: string;
  /** Which change of the payment this event reports, counted from 0. */
  readonly change: number;
  readonly at: number;
  wasAcknowledged: boolean;
}

/** Maximum time that a bank takes to confirm or reject a debit. */
const debitMs = 14 * dayMs;

/** Returns the cents that the school keeps of a payment, after refunds and disputes. */
export const keptOf = ({ end, cents, refunds = [], disputes = [] }: ProviderPayment): number =>
  end === "paid"
    ? cents -
      sum([...refunds, ...disputes.filter(({ status }) => status !== "won")].map((each) => each.cents))
    : 0;

export class SimProvider {
  readonly events: ProviderEvent[] = [];
  readonly #world: World;
  readonly #api = new StripeApi();
  readonly #server: ProviderServer;
  /**
   * For each payment whose checkout page was opened: the payer, and how many times the payment has changed.
   */
  readonly #histories = new Map<ProviderPayment, { readonly user: UserId; changes: number }>();
  #requests = 0;

  constructor(world: World) {
    this.#world = world;
    const now = (): number => world.now;
    this.#server = {
      address: "https://stripe.invalid",
      payments: [],
      requests: [],
      away: false,
      now,
      [Symbol.asyncDispose]: async () => {},
    };
  }

  /** Payments whose checkout page was opened. */
  get payments(): readonly ProviderPayment[] {
    return [...this.#histories.keys()];
  }

  /** Tells whether no request is in flight. */
  get isIdle(): boolean {
    return this.#requests === 0;
  }

  /**
   * Returns a box's HTTP client for the provider. Its requests and responses are delayed and sometimes lost.
   */
  clientOf(clock: Clock): HttpClient {
    const { chance, cluster, time } = this.#world;
    const travel = async (): Promise<void> => {
      const ms = chance.below(cluster.calm ? 10 : 400);
      this.#requests += 1;
      time.at(ms + 50, () => {
        this.#requests -= 1;
      });
      await clock.sleep(ms);
      if (!cluster.calm && chance.is(0.03))
        throw Object.assign(new Error("no answer"), { code: "ETIMEDOUT" });
    };
    return {
      open: () => Promise.reject(new Error("providers read whole answers")),
      send: async (address, { method = "GET", headers = {}, body = "" }) => {
        await travel();
        const open = this.payments.filter(({ end }) => end === undefined);
        const kept = this.payments
          .filter(({ end }) => end === "paid")
          .map((each) => [each, keptOf(each)] as const);
        const answer = this.#api.answer({ method, headers }, new URL(address), String(body), this.#server);
        for (const payment of open)
          if (payment.end !== undefined) this.record(payment, "checkout.session.expired");
        for (const [payment, before] of kept)
          if (keptOf(payment) !== before) this.record(payment, "charge.refunded");
        await travel();
        return { status: answer.status ?? 200, headers: {}, text: answer.body };
      },
    };
  }

  /** A person opens a payment's checkout page. Returns undefined if the page was opened before. */
  openPage(id: string, user: UserId): ProviderPayment | undefined {
    const payment = this.#server.payments.find(({ order }) => order === id);
    if (!payment || this.#histories.has(payment)) return undefined;
    this.#histories.set(payment, { user, changes: 0 });
    this.#show(payment, user);
    return payment;
  }

  /** Records a change to a payment, and returns its event. */
  record(payment: ProviderPayment, type: string): ProviderEvent {
    const history = this.#histories.get(payment) as { user: UserId; changes: number };
    history.changes += 1;
    this.#show(payment, history.user);
    const event = {
      payment: structuredClone(payment),
      type,
      change: history.changes,
      at: this.#world.now,
      wasAcknowledged: false,
    };
    this.events.push(event);
    return event;
  }

  /** Builds a notification with a fresh signature and the payment's state at the time of the event. */
  notificationOf({ payment, type }: ProviderEvent): PaymentNotification {
    const { body = "", headers } = signEvent(payment, this.#server, { type });
    return { query: "", body, signature: headers["stripe-signature"] ?? "" };
  }

  #show(payment: ProviderPayment, user: UserId): void {
    const { auditor, now } = this.#world;
    const pageEnd = Number(payment.asked["expires_at"]) * 1_000;
    const openUntil = payment.end === undefined ? pageEnd : payment.end === "pending" ? now + debitMs : 0;
    auditor.observe({
      kind: "provider",
      payment: payment.order,
      user,
      kept: keptOf(payment) * 100,
      openUntil,
    });
  }
}
