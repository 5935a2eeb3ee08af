// An in-memory terminal service with the domain's real prices and accounts, and printers that the test
// controls. It has no store, spool or network.
import assert from "node:assert/strict";
import { defined } from "#domain/defined.ts";
import {
  type JobId,
  type PriceName,
  type PrinterName,
  type QueueName,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import {
  type PriceProfile,
  type Quote,
  quoteDocument,
  quoteFirstImpressions,
} from "#domain/jobs/charges/price.ts";
import type { PackedFacts, Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { listMissingOptions } from "#domain/jobs/options/print-options.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import type { Offer } from "#domain/limits/offer.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import {
  type Account,
  checkSpendable,
  openAccount,
  postAmount,
  reserve,
  spendableCredit,
  unreserve,
} from "#domain/money/account.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { type Capabilities, listOfferedFinishings } from "#domain/printers/printer-capabilities.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { ReleaseRequest } from "#printing/jobs/release.ts";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import type { CreditView } from "#state/queries/money/credit.ts";
import type { ActivityOwner } from "#terminals/activity-search.ts";
import type { OtherPrinter, PriceAnswer, PriceQuery, PrinterOutlook } from "#terminals/job-selection.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { jobOf, type NewJob, type NewUser, type PrintingNow } from "./service-entries.ts";

export class MemoryService implements TerminalService {
  readonly users = new Map<UserId, User>();
  readonly accounts = new Map<UserId, Account>();
  readonly held = new Map<JobId, Job>();
  readonly prices = new Map<PrinterName, PriceProfile>();
  /** Every requested release, in order, including refused ones. */
  readonly asked: ReleaseRequest[] = [];
  readonly printing: PrintingNow[] = [];
  readonly messagesByUser = new Map<UserId, readonly Message[]>();
  readonly failedAttempts: string[] = [];
  /** Refusals to return for the next releases, oldest first. */
  readonly refuseNext: Refusal[] = [];
  /** Error that the next call throws. */
  failNext: Error | undefined;
  lockedUntil: number | undefined;
  /** Stopped printers, with their reasons. */
  readonly stoppedAt = new Map<PrinterName, readonly string[]>();
  readonly able = new Map<PrinterName, Capabilities>();
  /** Printer to suggest for a job that no local printer can print now. */
  other: OtherPrinter | undefined;
  readonly #cards = new Map<string, UserId>();
  readonly #codes = new Map<string, UserId>();
  readonly #locked = new Map<JobId, NewJob>();
  /** Jobs whose PIN was entered. Each has a function that says whether the job is still unlocked. */
  readonly #open = new Map<JobId, () => boolean>();
  readonly #only = new Map<JobId, readonly string[]>();
  readonly #followers = new Map<() => void, UserId>();
  #number = 0;

  /** Sets a printer's prices. If `notify` is false, the terminal learns of them only when it next asks. */
  price(printer: string, mono: number, color: number, notify = true): void {
    const name = printer as PrinterName;
    this.prices.set(name, { name: printer as PriceName, mono: money(mono), color: money(color), sizes: {} });
    if (notify) this.#changed();
  }

  user({
    login,
    name = login,
    card,
    code,
    pin,
    credit,
    release = "default",
    titlesHidden = false,
    moreTime = false,
  }: NewUser): User {
    const id = `u-${login}` as UserId;
    const user: User = {
      id,
      realm: "",
      login,
      name,
      limited: credit !== undefined,
      release,
      titlesHidden,
      moreTime,
      cards: [],
      closed: false,
      ...(pin === undefined ? {} : { pin: `hash:${pin}` }),
    };
    this.users.set(id, user);
    const account = openAccount(userAccount(id), credit !== undefined);
    this.accounts.set(id, credit ? postAmount(account, credit) : account);
    if (card !== undefined) this.#cards.set(card, id);
    if (code !== undefined) this.#codes.set(code, id);
    return user;
  }

  topUp(login: string, amount: Money): void {
    const id = `u-${login}` as UserId;
    const account = this.accounts.get(id);
    assert.ok(account);
    this.accounts.set(id, postAmount(account, amount));
    this.#changed(id);
  }

  job({ only, ...newJob }: NewJob): Job {
    const job = jobOf(++this.#number, newJob);
    this.held.set(job.id, job);
    if (only) this.#only.set(job.id, only);
    if (newJob.password !== undefined) this.#locked.set(job.id, newJob);
    this.#changed(job.sender.user);
    return job;
  }

  inspected(job: JobId, pages: string): void {
    const was = this.held.get(job);
    assert.ok(was?.document);
    this.held.set(job, {
      ...was,
      document: { ...was.document, facts: { pages, copiesInside: 1, engine: "test" } },
    });
    this.#changed(was.sender.user);
  }

  /** Records each call of `tellOwner`: the job's title, and the code of the refusal. */
  readonly told: (readonly [string | undefined, string])[] = [];

  async tellOwner({ job }: Pick<ReleaseRequest, "job">, { refused }: Refusal): Promise<void> {
    this.told.push([this.held.get(job)?.title, refused]);
  }

  /** Refusals that the terminal itself decided and reported. */
  readonly refusals: Refusal[] = [];

  async refused(_request: unknown, refusal: Refusal): Promise<void> {
    this.refusals.push(refusal);
  }

  /** Set while the reader is over its limit of failed attempts. */
  isOverLimit = false;
  async signInByCard(number: string): Promise<User | Refusal> {
    return this.isOverLimit ? refuse("card-needs-secret") : this.#known(this.#cards.get(number), "card");
  }

  /** Treats the secret as the user's PIN. */
  async signInByCardAndSecret(number: string, secret: string): Promise<User | Refusal> {
    return this.checkPin(this.#cards.get(number) ?? ("" as UserId), secret);
  }

  async signInByCode(code: string): Promise<User | Refusal> {
    return this.#known(this.#codes.get(code), "code");
  }

  async checkPin(id: UserId, pin: string): Promise<User | Refusal> {
    const user = this.users.get(id);
    return this.#known(user?.pin === `hash:${pin}` ? id : undefined, "pin");
  }

  readonly automatic: QueueName[] = [];
  automaticQueues(): readonly QueueName[] {
    return this.automatic;
  }

  jobs(user: UserId): Job[] {
    this.#failing();
    const own = [...this.held.values()].filter((job) => job.sender.user === user);
    return own.map(({ pin, ...job }) =>
      pin === undefined || this.#open.get(job.id)?.() ? job : { ...job, pin },
    );
  }

  quoteAll(queries: readonly PriceQuery[]): LongWork<readonly PriceAnswer[]> {
    return mapInSteps(queries, ({ job, printer, ticket }) => ({ answer: this.quote(job, printer, ticket) }));
  }

  quote(id: JobId, printer: PrinterName, ticket: Ticket, opened = false): Quote | Refusal {
    const job = this.held.get(id);
    const profile = this.prices.get(printer);
    if (!job) return refuse("job-not-found");
    if (this.away.has(id)) return refuse("job-not-here", { box: "north" });
    const facts = job.document?.facts;
    if (job.pin !== undefined && !opened && !this.#open.get(id)?.()) return refuse("job-password-wait");
    if (!facts) return refuse(job.document?.problem ?? "job-not-possible");
    const only = this.#only.get(id);
    if (only && !only.includes(printer))
      return refuse("document-format-not-supported", { name: printer, other: only[0] ?? "" });
    if (listMissingOptions(ticket, this.able.get(printer) ?? {}).length > 0)
      return refuse("printer-not-compatible", { name: printer });
    if (!profile) return refuse("no-such-thing", { kind: "printer", name: printer });
    const { suggested, black } = this.rules;
    const isBlackened =
      black === true &&
      !ticket.asSent &&
      ticket.color !== "monochrome" &&
      facts.pages !== facts.pages.toLowerCase();
    const priced = quoteDocument(facts, isBlackened ? { ...ticket, color: "monochrome" } : ticket, profile);
    const ruled = {
      rules: ["r"],
      becomes: isBlackened ? (["black"] as const) : [],
      ...defined({ suggested }),
    };
    if (this.offer)
      return { ...priced, total: money(priced.total - this.offer.use.amount), offered: this.offer };
    return isBlackened || suggested !== undefined ? { ...priced, ruled } : priced;
  }

  /** What a quota offers of every job. */
  offer: Offer | undefined;

  /**
   * Simulated print rules: force black, or suggest a printer. With `keepsColor`, users may switch back to
   * colour.
   */
  rules: { readonly black?: true; readonly keepsColor?: true; readonly suggested?: PrinterName } = {};

  /** Activity codes that every user may choose. */
  codes: readonly string[] = [];
  /** The code that was chosen last, which the box lists first. */
  lastCode: string | undefined;
  activities(
    _of: ActivityOwner,
    search: string,
    from: number,
    _field?: string,
    first = this.lastCode,
  ): ReturnType<TerminalService["activities"]> {
    const found = this.codes
      .filter((code) => code.includes(search))
      .toSorted((a, b) => Number(b === first) - Number(a === first))
      .map((name) => ({ name }));
    return { activities: found.slice(from, from + 9), total: found.length };
  }

  /** Treats the secret as the user's PIN. */
  async signInByLogin(login: string, secret: string): Promise<User | Refusal> {
    return this.checkPin(`u-${login}` as UserId, secret);
  }

  /** Jobs that are stored on an unreachable box. */
  readonly away = new Set<JobId>();

  outlook(id: JobId, printer: PrinterName, ticket: Ticket): PrinterOutlook {
    const stopped = this.stoppedAt.get(printer);
    const facts = this.held.get(id)?.document?.facts;
    const gone = this.away.has(id) ? { away: { box: "north", seenAt: Date.UTC(2026, 0, 5, 9, 2) } } : {};
    const able = this.able.get(printer);
    const does = {
      finishings: listOfferedFinishings([able]),
      options: able ?? {},
      ...(facts ? { leavesOut: listOmittedOptions(ticket, facts, able) } : {}),
    };
    return {
      ...gone,
      ...does,
      ...(stopped ? { stopped } : {}),
      ...(this.rules.keepsColor ? { keepsColor: true } : {}),
    };
  }

  elsewhere(): OtherPrinter | undefined {
    return this.other;
  }

  /** Stops a printer for the given reasons; with no reasons, the printer works again. */
  stop(printer: string, ...reasons: readonly string[]): void {
    if (reasons.length === 0) this.stoppedAt.delete(printer as PrinterName);
    else this.stoppedAt.set(printer as PrinterName, reasons);
    this.#changed();
  }

  userCredit(id: UserId): CreditView | undefined {
    const account = this.accounts.get(id);
    return (
      account && {
        balance: account.balance,
        reserved: account.reserved,
        spendable: spendableCredit(account),
        limited: account.limited,
      }
    );
  }

  messages(id: UserId): readonly Message[] {
    return this.messagesByUser.get(id) ?? [];
  }

  async confirmMessage(id: UserId, message: string, by: Actor): Promise<unknown> {
    this.#failing();
    assert.equal(id, `u-${by.name}`, "nobody else confirms");
    this.messagesByUser.set(
      id,
      this.messages(id).filter((one) => one.id !== message),
    );
    return { done: true };
  }

  async release(request: ReleaseRequest): ReturnType<TerminalService["release"]> {
    this.#failing();
    this.asked.push(request);
    const refused = this.refuseNext.shift();
    if (refused) return refused;
    const job = this.held.get(request.job);
    if (!job) return refuse("job-not-possible");
    const priced = this.quote(request.job, request.printer, request.ticket, request.opened);
    if (isRefusal(priced)) return priced;
    if (priced.offered?.cutOff && request.shown !== priced.total)
      return refuse("price-changed", { total: priced.total, cutOff: 1 });
    if (request.shown !== undefined && request.shown !== priced.total)
      return refuse("price-changed", { total: priced.total });
    const id = job.sender.user as UserId;
    const account = this.accounts.get(id) as Account;
    const short = checkSpendable(account, priced.total);
    if (short) return short;
    this.accounts.set(id, reserve(account, priced.total));
    this.held.delete(job.id);
    return this.#run(job, request, priced);
  }

  #run(
    job: Job,
    request: ReleaseRequest,
    priced: Quote,
  ): Exclude<Awaited<ReturnType<TerminalService["release"]>>, Refusal> {
    const followers = new Set<(progress: Progress) => void>();
    const { promise, resolve } = Promise.withResolvers<SettlementAnswer>();
    const id = job.sender.user as UserId;
    const now: PrintingNow = {
      request,
      quote: priced,
      stopped: false,
      left: false,
      reportProgress: (progress) => {
        for (const follower of followers) follower(progress);
      },
      end: (impressions, review) => {
        const profile = this.prices.get(request.printer) as PriceProfile;
        const charged = quoteFirstImpressions(
          job.document?.facts as PackedFacts,
          request.ticket,
          profile,
          impressions,
        ).total;
        this.accounts.set(
          id,
          postAmount(unreserve(this.accounts.get(id) as Account, priced.total), money(0 - charged)),
        );
        if (impressions === 0) this.held.set(job.id, job);
        if (this.printing.includes(now)) this.printing.splice(this.printing.indexOf(now), 1);
        resolve({
          charged,
          refunded: money(priced.total - charged),
          impressions,
          verified: true,
          heldAgain: impressions === 0,
          ...defined({ review }),
        });
        this.#changed(id);
      },
    };
    let isAhead = request.ahead === true;
    if (!isAhead) this.printing.push(now);
    return {
      done: promise,
      begin: async () => {
        if (now.stopped) return "stopped";
        const refused = this.refuseNext.shift();
        if (refused) now.end(0);
        else this.printing.push(now);
        isAhead = false;
        return refused ?? "begun";
      },
      follow: (listener) => {
        followers.add(listener);
        listener({ state: "sending" });
        return () => followers.delete(listener);
      },
      leave: () => {
        now.left = true;
      },
      stop: () => {
        now.stopped = true;
        if (isAhead) now.end(0);
      },
    };
  }

  async unlock(
    id: JobId,
    secret: string,
    by: Actor,
    isSignedIn: () => boolean,
  ): Promise<{ done: true } | Refusal> {
    const job = this.held.get(id);
    if (job?.pin !== undefined) {
      if (secret !== job.pin) return refuse("pin-wrong");
      this.#open.set(id, isSignedIn);
      return { done: true };
    }
    const { password, ...open } = this.#locked.get(id) ?? assert.fail("it is not locked");
    if (secret !== password) return refuse("password-wrong");
    assert.equal(open.owner, by.name);
    this.held.delete(id);
    this.job(open);
    return { done: true };
  }

  async saveOptions({ job, ticket }: Pick<ReleaseRequest, "job" | "ticket">): Promise<void> {
    // A commit takes longer than the next sign-in.
    await new Promise((resolve) => setImmediate(resolve));
    const held = this.held.get(job);
    if (held) this.held.set(job, { ...held, ticket });
  }

  async deleteJob(id: JobId, by: Actor): Promise<unknown> {
    this.#failing();
    const job = this.held.get(id);
    if (!job) return refuse("job-not-found");
    assert.equal(job.sender.user, `u-${by.name}`, "only the owner deletes here");
    this.held.delete(id);
    this.#changed(job.sender.user);
    return { done: true };
  }

  follow(user: UserId, changed: () => void): () => void {
    this.#followers.set(changed, user);
    return () => this.#followers.delete(changed);
  }

  get following(): number {
    return this.#followers.size;
  }

  #changed(user?: UserId): void {
    for (const [changed, followed] of [...this.#followers])
      if (user === undefined || followed === user) changed();
  }

  #known(id: UserId | undefined, how: string): User | Refusal {
    this.#failing();
    if (this.lockedUntil !== undefined) return refuse("locked", { until: this.lockedUntil });
    const user = id === undefined ? undefined : this.users.get(id);
    if (user) return user;
    this.failedAttempts.push(how);
    return refuse("sign-in-failed");
  }

  #failing(): void {
    const error = this.failNext;
    this.failNext = undefined;
    if (error) throw error;
  }
}
