// The payment provider of a simulated site: the simulated Stripe without a socket, with a record of every notification that it ever made.
import type { ProviderPayment, ProviderServer } from "../../../daemon/demo/payments/provider-server.ts";
import { signEvent, StripeApi } from "../../../daemon/demo/payments/stripe-server.ts";
import type { UserId } from "../../../daemon/domain/ids.ts";
import type { HttpClient } from "../../../daemon/runtime/outgoing/http-client.ts";
import type { Notification } from "../../../daemon/features/payments/provider.ts";
import type { Clock } from "../../../daemon/runtime/clock.ts";
import { dayMs } from "./audit/calendar.ts";
import { sum } from "./audit/observations.ts";
import type { World } from "./world.ts";

export interface ProviderEvent {
  /** The payment as it was. */
  readonly payment: ProviderPayment;
  readonly type: string;
  /** Number of the payment's change, from 0. */
  readonly change: number;
  readonly at: number;
  wasAcknowledged: boolean;
}

/** Banks answer for a debit within this time. */
const debitMs = 14 * dayMs;

/** Cents that the school keeps of a payment. */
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
  /** Payer and number of changes of each payment whose page a person has seen. */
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

  /** Payments whose page a person has seen. */
  get payments(): readonly ProviderPayment[] {
    return [...this.#histories.keys()];
  }

  /** No request is under way. */
  get isIdle(): boolean {
    return this.#requests === 0;
  }

  /** The way from a box to the provider, on which requests and answers take time and are lost now and then. */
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
        const answer = this.#api.answer({ method, headers }, new URL(address), String(body), this.#server);
        for (const payment of open)
          if (payment.end !== undefined) this.record(payment, "checkout.session.expired");
        await travel();
        return { status: answer.status ?? 200, headers: {}, text: answer.body };
      },
    };
  }

  /** A person opens the page of a payment. undefined: they have had it open before. */
  openPage(id: string, user: UserId): ProviderPayment | undefined {
    const payment = this.#server.payments.find(({ order }) => order === id);
    if (!payment || this.#histories.has(payment)) return undefined;
    this.#histories.set(payment, { user, changes: 0 });
    this.#show(payment, user);
    return payment;
  }

  /** Records a change of a payment, and makes its event. */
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

  /** Each delivery is signed anew, and holds the payment as it was at the event. */
  notificationOf({ payment, type }: ProviderEvent): Notification {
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
