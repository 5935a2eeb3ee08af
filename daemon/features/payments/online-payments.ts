// Payments on the web: leads people to a provider's page, hears its notifications, and asks it for every payment that is still open. An
// observer has no secrets, and lets a voter do it.
import { join } from "node:path";
import type { Accounting } from "../../accounting.ts";
import { type BoxId, type ContractName, type PaymentId, paymentId, type UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { isPaymentOver, type Payment, type PaymentContract, paymentPauseMs } from "../../domain/payment.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { HttpClient } from "../../runtime/outgoing/http-client.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { every } from "../../runtime/schedule.ts";
import type { Language } from "../../words/index.ts";
import { Bookkeeper } from "./bookkeeper.ts";
import { type TrialOutcome, type TrialRequest, tryContract } from "./contract-trial.ts";
import type { FolderParts } from "./folder.ts";
import {
  type ForwardedNotification,
  isProviderFailure,
  NotificationHandler,
  type ProviderAccess,
} from "./notification-handler.ts";
import { type InboxBacklog, NotificationInbox } from "./notification-inbox.ts";
import { Notifications } from "./notifications.ts";
import { PaymentRecords, type RecordParts } from "./payment-records.ts";
import {
  type Account,
  type Notification,
  type PaymentOrder,
  type PaymentProvider,
  ProviderRefused,
  type ProviderTools,
} from "./provider.ts";
import { providerNamed } from "./registry.ts";
import { ReportLog } from "./report-log.ts";
import { reviewPayments } from "./reviews.ts";
import { dayMs, hourMs } from "../../domain/time-units.ts";
import { errorMessage } from "../../domain/error-message.ts";

export interface PaymentStart {
  readonly user: UserId;
  readonly contract: ContractName;
  readonly amount: Money;
  /** Address of the boxes as the browser knows it, and as providers do. */
  readonly origin: string;
  readonly notified: string;
  readonly purpose: string;
  readonly language: Language;
}

/** Acts that need the secrets: name → what they carry, what they answer. */
export interface PaymentActs {
  begin: [PaymentStart, { readonly payment: PaymentId; readonly page: string } | Refusal];
  /** Checks a notification, and has its payment credited. */
  hear: [ForwardedNotification, "heard" | "forged" | Refusal];
  /** Asks more often for a while: the user came back from a provider's page, and looks at their credit. */
  await: [{ readonly user: UserId }, { readonly done: true } | Refusal];
  ask: [{ readonly payment: PaymentId; readonly user: UserId }, { readonly done: true } | Refusal];
  test: [TrialRequest, TrialOutcome | Refusal];
}
export type PaymentAct = keyof PaymentActs;

/** Lets a voter act; undefined: none answers. */
export type ActThere = <N extends PaymentAct>(
  act: N,
  given: PaymentActs[N][0],
) => Promise<PaymentActs[N][1] | undefined>;

interface Parts extends Pick<FolderParts, "openFolder"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "seal" | "unseal">;
  readonly books: RecordParts["books"];
  readonly box: BoxId;
  readonly data: string;
  readonly config: { readonly currency: string };
  readonly http: HttpClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** Contract with its provider and its opened secrets. */
interface OpenContract {
  readonly contract: PaymentContract;
  readonly provider: PaymentProvider;
  readonly account: Account;
}

const lookEveryMs = 1_000;
/** Payments of one person that wait for them at a provider. */
const mostOpen = 5;
/** A page that is left within this is made anew. */
const spareMs = 2 * 60_000;
/** Questions under way at once. */
const atOnce = 8;
/** Payments that ended without credit are asked for again for so long, once a day. */
const doubtMs = 3 * dayMs;
const dailyMs = 20 * hourMs;
/** An open payment whose provider fails for so long becomes a finding. */
const unansweredMs = 30 * dayMs;

export class OnlinePayments {
  readonly records: PaymentRecords;
  readonly #parts: Parts;
  readonly #tools: ProviderTools;
  readonly #inbox: NotificationInbox;
  readonly #reportLog: ReportLog;
  readonly #bookkeeper: Bookkeeper;
  readonly #handler: NotificationHandler;
  readonly #notifications: Notifications;
  readonly #askedAt = new Map<string, number>();
  readonly #waitingSince = new Map<UserId, number>();
  readonly #failures = new Map<ContractName, string>();
  #isStopped = false;
  #there: ActThere = async () => undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    const { clock, http, data } = parts;
    this.#tools = { http: http.send, now: () => clock.now() };
    this.records = new PaymentRecords(parts);
    this.#inbox = new NotificationInbox({ ...parts, directory: join(data, "payments") });
    this.#reportLog = new ReportLog({ ...parts, directory: join(data, "payment-log") });
    const shared = { ...parts, ...this.#access, records: this.records, reportLog: this.#reportLog };
    this.#bookkeeper = new Bookkeeper(shared);
    this.#handler = new NotificationHandler({ ...shared, bookkeeper: this.#bookkeeper });
    this.#notifications = new Notifications({
      ...shared,
      inbox: this.#inbox,
      handler: this.#handler,
      observes: this.#observes,
      forward: (notification) => this.act("hear", notification),
    });
  }

  /** Begins to ask providers. `there`: the way to a voter, for a box that is none. */
  start(there: ActThere): { stop(): Promise<void> } {
    this.#there = there;
    const tasks = [
      every(lookEveryMs, "work off payment notifications", () => this.workOff(), this.#parts),
      every(lookEveryMs, "ask payment providers", () => this.pollDuePayments(), this.#parts),
      every(hourMs, "review payments", () => this.review(), this.#parts),
    ];
    const stop = async (): Promise<void> => {
      this.#isStopped = true;
      await Promise.all(tasks.map((task) => task.stop()));
    };
    return { stop };
  }

  /** Contracts by which a person can pay: those of their site, or else those of no site. `trials`: also those that move no money yet. */
  offers({ site }: Pick<User, "site">, trials = false): readonly PaymentContract[] {
    const { accounting, config } = this.#parts;
    const offered = accounting.query({ name: "payment-contracts" }).filter(({ provider, mode, offered }) => {
      const known = providerNamed(provider);
      return (
        known &&
        (known.currencies?.includes(config.currency) ?? true) &&
        offered &&
        (mode === "live" || trials)
      );
    });
    const own = offered.filter((contract) => contract.site !== undefined && contract.site === site);
    return own.length > 0 ? own : offered.filter((contract) => contract.site === undefined);
  }

  /** Words of a provider that failed last time. */
  failure(contract: ContractName): string | undefined {
    return this.#failures.get(contract);
  }

  /** Here, or at a voter where this box is none. */
  async act<N extends PaymentAct>(act: N, given: PaymentActs[N][0]): Promise<PaymentActs[N][1]> {
    if (!this.#observes()) return this.actHere(act, given);
    return (await this.#there(act, given)) ?? (refuse("box-cut-off") as PaymentActs[N][1]);
  }

  actHere<N extends PaymentAct>(act: N, given: PaymentActs[N][0]): Promise<PaymentActs[N][1]> {
    return this.#acts[act](given);
  }

  /** Resolves once a notification is durable: it is worked off after the answer. */
  receive(contract: ContractName, notification: Notification): Promise<"heard" | "forged" | "full"> {
    return this.#notifications.receive(contract, notification);
  }

  /** Works off all notifications that wait, and after a restore those that it has lost. */
  async workOff(): Promise<void> {
    await this.#notifications.workOff();
    await this.#notifications.replayLog();
  }

  backlog(): InboxBacklog {
    return this.#inbox.backlog();
  }

  /** Asks for each payment whose time has come. */
  async pollDuePayments(): Promise<void> {
    const { accounting, clock, box } = this.#parts;
    if (this.#observes()) return;
    const now = clock.now();
    const isDue = (payment: Payment): boolean => {
      const paused = this.#pausedFor(payment, now);
      const { state, endedAt = now } = payment;
      // A trial that was paid, and what ended without credit.
      if (state !== "open" && state !== "pending")
        return state !== "paid" && Math.abs(now - endedAt) < doubtMs && paused >= dailyMs;
      const waitingSince = this.#waitingSince.get(payment.user);
      return paused >= paymentPauseMs(payment, now, { waitingSince, elsewhere: payment.box !== box });
    };
    const due = accounting.query({ name: "payments-open" }).filter(isDue);
    for (const { id } of due) this.#askedAt.set(id, now);
    // Payments without a page can end in one way only.
    for (const payment of due)
      if (payment.reference === undefined && isPaymentOver(payment, now))
        await this.#bookkeeper.change(payment, { state: "canceled" });
    await this.#askAll(due.filter(({ reference }) => reference !== undefined));
  }

  /** Asks whether providers took back what was credited, and tidies up. */
  async review(): Promise<void> {
    const { accounting, clock } = this.#parts;
    await this.#reportLog.trim();
    if (this.#observes()) return;
    const uncredited = accounting.query({ name: "payments-open" });
    const ids = new Set<string>(uncredited.map(({ id }) => id));
    for (const id of this.#askedAt.keys()) if (!ids.has(id)) this.#askedAt.delete(id);
    for (const payment of uncredited)
      if (payment.state === "doubt") await this.#bookkeeper.adoptDoubt(payment);
    await reviewPayments({
      clock,
      records: this.records,
      bookkeeper: this.#bookkeeper,
      reportLog: this.#reportLog,
      // A provider that signs nothing reports no reversals either.
      isReviewable: ({ contract }) =>
        providerNamed(accounting.query({ name: "payment-contract", contract })?.provider ?? "")?.proof ===
        "signature",
      isStopped: () => this.#isStopped,
    });
  }

  readonly #acts: { readonly [N in PaymentAct]: (given: PaymentActs[N][0]) => Promise<PaymentActs[N][1]> } = {
    begin: (given) => this.#begin(given),
    hear: (given) => this.#handler.handleUnchecked(given),
    await: async ({ user }) => {
      this.#waitingSince.set(user, this.#parts.clock.now());
      return { done: true };
    },
    ask: async ({ payment: id, user }) => {
      const payment = this.records.find(id, user);
      if (!payment) return refuse("no-such-thing", { kind: "payment", name: id });
      return (await this.#bookkeeper.refreshPayment(payment)) ?? { done: true };
    },
    test: async (request) => {
      const { clock, random, config } = this.#parts;
      const known = this.#open(request.contract);
      if (isRefusal(known)) return known;
      try {
        const payment = paymentId(uuidv7(clock.now(), random));
        const outcome = await tryContract(
          { ...known, tools: this.#tools, payment, currency: config.currency },
          request,
        );
        this.#failures.delete(request.contract);
        return outcome;
      } catch (error) {
        return this.#failed(known, error);
      }
    },
  };

  #observes = (): boolean =>
    this.#parts.accounting.query({ name: "box", id: this.#parts.box })?.role === "observer";

  /** Time since a payment was asked for, as far as this box knows. */
  #pausedFor = ({ id, at }: Payment, now: number): number => Math.abs(now - (this.#askedAt.get(id) ?? at));

  #open(name: ContractName): OpenContract | Refusal {
    const { accounting, secrets } = this.#parts;
    const contract = accounting.query({ name: "payment-contract", contract: name });
    const provider = contract && providerNamed(contract.provider);
    if (!contract || !provider) return refuse("payment-off");
    const sealed = Object.entries(accounting.query({ name: "payment-secrets", contract: name }));
    return {
      contract,
      provider,
      account: {
        ...contract.fields,
        ...Object.fromEntries(sealed.map(([of, text]) => [of, secrets.unseal(text)])),
      },
    };
  }

  async #begin({
    user: id,
    contract: name,
    amount,
    origin,
    notified,
    purpose,
    language,
  }: PaymentStart): PaymentOutcome<"begin"> {
    const { accounting, clock, random, config, box } = this.#parts;
    const user = accounting.query({ name: "user", id });
    const known = this.#open(name);
    if (isRefusal(known)) return known;
    if (!user) return refuse("no-such-thing", { kind: "user", name: id });
    const { contract, provider } = known;
    const least = provider.minAmount(config.currency);
    if (amount < least) return refuse("payment-least", { total: least });
    const step = provider.step(config.currency, contract.mode);
    if (amount % step !== 0)
      return refuse("bad-input", { field: "amount", detail: "multiple-money", total: step });
    const now = clock.now();
    const open = accounting
      .query({ name: "payments-open" })
      .filter(({ user: of, state, until }) => of === id && state === "open" && now < until);
    // Pressed again, the button leads to the same page, which takes the money once.
    const same = open.find(
      (each) => each.contract === name && each.amount === amount && now < each.until - spareMs,
    );
    if (same?.page !== undefined) return { payment: same.id, page: same.page };
    if (open.length >= mostOpen) return refuse("payments-open");
    const by: Actor = { kind: "user", name: user.login };
    const until = now + provider.openMs;
    const payment = {
      id: paymentId(uuidv7(now, random)),
      contract: name,
      user: id,
      amount,
      box,
      at: now,
      until,
    };
    const begun = await accounting.execute({
      name: "begin-payment",
      by,
      payment: { ...payment, mode: contract.mode, state: "open" },
    });
    if (isRefusal(begun)) return begun;
    const order = {
      payment: begun.id,
      amount,
      currency: config.currency,
      purpose,
      language,
      until,
      ...(user.email ? { email: user.email } : {}),
      back: `${origin}/payments/${name}/return`,
      notification: `${notified}/payments/${name}/notification`,
    };
    return this.#requestPage(known, order, by);
  }

  /** Gets the page for a new payment from its provider. If that fails, the payment is canceled. */
  async #requestPage(known: OpenContract, order: PaymentOrder, by: Actor): PaymentOutcome<"begin"> {
    const { accounting } = this.#parts;
    const { contract, provider, account } = known;
    try {
      const page = await provider.createCheckout(this.#tools, account, order);
      this.#failures.delete(contract.name);
      const changed = await accounting.execute({
        name: "change-payment",
        by,
        payment: order.payment,
        change: page,
      });
      return isRefusal(changed) ? changed : { payment: order.payment, page: page.page };
    } catch (error) {
      await accounting.execute({
        name: "change-payment",
        by,
        payment: order.payment,
        change: { state: "canceled" },
      });
      return this.#failed(known, error);
    }
  }

  async #askAll(payments: readonly Payment[]): Promise<void> {
    for (let i = 0; i < payments.length; i += atOnce)
      await Promise.all(payments.slice(i, i + atOnce).map((payment) => this.#askUncredited(payment)));
  }

  async #askUncredited(payment: Payment): Promise<void> {
    const refused = await this.#bookkeeper.refreshPayment(payment);
    if (!refused || payment.endedAt !== undefined || this.#parts.clock.now() - payment.until < unansweredMs)
      return;
    if (isProviderFailure(refused) || refused.refused === "payment-off")
      await this.#bookkeeper.giveUp(payment);
  }

  readonly #access: ProviderAccess = {
    check: (contract, notification, at) => {
      const known = this.#open(contract);
      return isRefusal(known)
        ? "forged"
        : known.provider.hear({ now: () => at }, known.account, notification);
    },
    fetchSubject: (contract, subject) =>
      this.#call(contract, async ({ provider, account }) =>
        provider.fetchSubject?.(this.#tools, account, subject),
      ),
    fetchReport: ({ id, contract, reference = "" }) =>
      this.#call(contract, ({ provider, account }) => provider.fetchStatus(this.#tools, account, { id, reference })),
  };

  /** Calls a contract's provider, and turns its failure into a refusal. */
  async #call<T>(contract: ContractName, request: (known: OpenContract) => Promise<T>): Promise<T | Refusal> {
    const known = this.#open(contract);
    if (isRefusal(known)) return known;
    try {
      const response = await request(known);
      this.#failures.delete(contract);
      return response;
    } catch (error) {
      return this.#failed(known, error);
    }
  }

  /** Keeps a provider's words for the console, without any secret that they repeat. */
  #failed({ contract, provider, account }: OpenContract, error: unknown): Refusal {
    const secrets = provider.fields.flatMap(({ name, secret }) => (secret ? [account[name] ?? ""] : []));
    const words = errorMessage(error);
    const told = secrets
      .filter((text) => text !== "")
      .reduce((text, secret) => text.replaceAll(secret, "…"), words)
      .slice(0, longestWords);
    this.#failures.set(contract.name, told);
    const isRefused = error instanceof ProviderRefused;
    this.#parts.log.debug("a payment provider failed", { contract: contract.name, isRefused, told });
    const name = contract.title ?? provider.title;
    return isRefused ? refuse("payment-refused", { name, told }) : refuse("payment-silent", { name });
  }
}

type PaymentOutcome<N extends PaymentAct> = Promise<PaymentActs[N][1]>;

/** A provider's sentence fits. */
const longestWords = 300;
