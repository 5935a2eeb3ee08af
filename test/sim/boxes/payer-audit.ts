// Audits who pays at several boxes: budgets, the establishment and offered pages. It works out each bill from
// the plan, the answers and the paper, and imports only types from the product.

import { type JobId, jobOfCharge, type ReservationId, type UserId } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import { firstPartOf, restIdOf } from "#domain/jobs/job-parts.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { QuotaAccount } from "#domain/limits/quota.ts";
import type { Account } from "#domain/money/account.ts";
import type { Row } from "#domain/money/ledger.ts";
import { recordsUnder } from "../auditor.ts";
import { legOn, sum } from "../money/audit/observations.ts";
import { costOf } from "../sent.ts";
import type { DurableKeys } from "../store.ts";
import { CutAudit } from "./cut-audit.ts";
import type { Member, PayerPlan } from "./payer-plans.ts";

export interface Document {
  readonly user: UserId;
  /** One entry per side, true for colour. */
  readonly sides: readonly boolean[];
  /** The purse that the job asks for. */
  readonly choice?: Purse | undefined;
}

interface Count {
  readonly pages: number;
  readonly color: number;
}

/** What some sides cost, and who pays. */
export interface Bill {
  readonly user: UserId;
  readonly purse: Purse;
  /** The amount that leaves the purse. */
  readonly due: number;
  readonly listPrice: number;
  readonly offered: Count;
}

const none: Count = { pages: 0, color: 0 };
const accountOf = ({ user, purse }: Pick<Bill, "user" | "purse">): string =>
  purse === "credit" ? `user.${user}` : `budget.${purse.replace(":", ".")}`;

/** Offers the first sides for which there is room. A colour side needs a page and a colour page. */
function computeBill({ user, sides }: Document, purse: Purse, room: Count): Bill {
  const offered = { ...none };
  const paid = sides.filter((isColor) => {
    if (offered.pages === room.pages || (isColor && offered.color === room.color)) return true;
    offered.pages += 1;
    offered.color += isColor ? 1 : 0;
    return false;
  });
  return {
    user,
    purse,
    offered,
    due: purse === "establishment" ? 0 : costOf(paid),
    listPrice: costOf(sides),
  };
}

export class PayerAudit {
  readonly cuts: CutAudit;
  readonly #plan: PayerPlan;
  readonly #documents = new Map<JobId, Document>();
  /** The document of each release that was asked for, and may thus hold offered pages. */
  readonly #asked: Document[] = [];
  readonly #promises = new Map<ReservationId, { document: Document; purse: Purse; room: Count }>();
  /** What jams left of a job. There can be several, if cut-off boxes each printed their copy of it. */
  readonly #rests = new Map<JobId, readonly Document[]>();
  readonly #bills = new Map<ReservationId, Bill>();
  readonly #findings: string[] = [];

  constructor(plan: PayerPlan) {
    this.#plan = plan;
    this.cuts = new CutAudit(plan.cutPlan);
  }

  recordDocument(job: JobId, document: Document): void {
    this.#documents.set(job, document);
  }

  recordRequest(job: JobId): void {
    this.#asked.push(this.#documentOf(job));
  }

  /** Checks a granted release. `hasAgreed`: the person said yes to a price that a cut has raised. */
  checkRelease(job: JobId, { id, quote }: ReservationAnswer, hasAgreed: boolean): void {
    const rests = this.#rests.get(job);
    const rest = rests?.find(({ sides }) => sides.length === quote.impressions);
    if (rests && !rest) this.#findings.push(`${id} is for ${quote.impressions} sides, which no jam left`);
    const document = rest ?? this.#documentOf(job);
    const { user } = document;
    const member = this.#memberOf(user);
    const purse = this.#purseOf(document);
    const room = quote.offered?.use ?? none;
    const bill = computeBill(document, purse, room);
    this.#promises.set(id, { document, purse, room });
    if (purse !== member.purse && !member.choices?.includes(purse))
      this.#findings.push(`rule payers: ${user} may not choose ${purse}, and ${id} was released`);
    if ((quote.purse ?? "credit") !== purse)
      this.#findings.push(`rule payers: ${id} is paid by ${quote.purse ?? "credit"}, not by ${purse}`);
    const offer = purse === "credit" ? member.offer : undefined;
    if (!offer) {
      if (room.pages > 0)
        this.#findings.push(`rule offered-pages: ${id} is offered pages, and ${purse} pays`);
    } else if (quote.total !== bill.due || room.pages !== bill.offered.pages)
      this.#findings.push(
        `rule offered-pages: ${id} is to pay ${quote.total}, and ${bill.due} is not offered`,
      );
    else if (bill.due > 0 && offer.beyond === "refuse")
      this.#findings.push(`rule offered-pages: ${id} goes beyond a quota that refuses`);
    else if (bill.due > 0 && !hasAgreed && !this.#mayHaveUsed(user, offer))
      this.#findings.push(`rule offered-pages: ${id} is to pay without a yes, and offered pages are unused`);
  }

  recordPaper(id: ReservationId, out: number): void {
    const promise = this.#promises.get(id);
    if (!promise) return void this.#findings.push(`${id} was printed without a release`);
    const { document, purse, room } = promise;
    const rest = restIdOf(jobOfCharge(id));
    this.#rests.set(rest, [
      ...(this.#rests.get(rest) ?? []),
      { ...document, sides: document.sides.slice(out) },
    ]);
    const bill = computeBill({ ...document, sides: document.sides.slice(0, out) }, purse, room);
    this.#bills.set(id, bill);
    this.cuts.recordPaper(id, bill);
  }

  dueFor(id: ReservationId): number {
    return this.#bills.get(id)?.due ?? 0;
  }

  /** Returns the value of the paper that a budget, or one user's credit, has to pay. */
  spentFrom(purse: Purse, user?: UserId): number {
    const bills = [...this.#bills.values()];
    return sum(
      bills.map((bill) => (bill.purse === purse && (user ?? bill.user) === bill.user ? bill.due : 0)),
    );
  }

  offeredTo(user: UserId): Count {
    const offers = [...this.#bills.values()].filter((bill) => bill.user === user).map((bill) => bill.offered);
    return { pages: sum(offers.map(({ pages }) => pages)), color: sum(offers.map(({ color }) => color)) };
  }

  /** Checks that the paper stays within each budget and each offer, at every moment. */
  *checkInvariants(): Generator<string> {
    yield* this.#findings;
    yield* this.cuts.checkInvariants();
    for (const [budget, allocated] of this.#plan.budgets)
      if (this.spentFrom(budget) > allocated + this.cuts.toleranceFor(budget))
        yield `rule budgets: paper for ${this.spentFrom(budget)} came out on ${budget}, which has ${allocated}`;
    for (const { id, offer } of this.#plan.members) {
      const { pages, color } = offer ? this.offeredTo(id) : none;
      const extra = this.cuts.toleranceFor("credit", id) / costOf([false]);
      if (offer && (pages > offer.pages + extra || color > offer.color + extra))
        yield `rule offered-pages: ${id} was offered ${pages} sides, ${color} in colour, beyond the quota`;
    }
  }

  *atRest(durable: DurableKeys, rows: readonly Row[]): Generator<string> {
    for (const row of rows) {
      const bill = "reservation" in row && row.reservation ? this.#bills.get(row.reservation) : undefined;
      if (bill) yield* checkRow(row, bill);
    }
    const accounts = [...recordsUnder(durable, "/q/account/")].map(({ value }) => value as Account);
    for (const [purse, allocated] of this.#plan.budgets) {
      const account = accounts.find(({ id }) => id === `budget.${purse.replace(":", ".")}`);
      const left = allocated - this.spentFrom(purse);
      if (account?.balance !== left || account.reserved !== 0)
        yield `rule budgets: ${purse} has ${account?.balance}, ${account?.reserved} reserved, and paper leaves ${left}`;
    }
    for (const { id: user } of this.#plan.members.filter(({ offer }) => offer))
      for (const [unit, offered] of Object.entries(this.offeredTo(user))) {
        const counters = accounts.filter(({ id }) => id.startsWith(`quota.user.${user}.${unit}.`));
        const used = sum((counters as QuotaAccount[]).map(({ limit, balance }) => limit - balance));
        // Pages that are drawn on the plan open no account. It gets them when a connected box opens it.
        const isUnopened = counters.length === 0 && this.#plan.cutPlan !== undefined;
        if (used !== offered && !isUnopened)
          yield `rule offered-pages: the quota of ${user} counted ${used} ${unit}, and offered ${offered}`;
      }
  }

  /** Tells whether all releases of a user that may have been granted need more than the offer together. */
  #mayHaveUsed(user: UserId, offer: Count): boolean {
    const sides = this.#asked
      .filter((document) => document.user === user && this.#purseOf(document) === "credit")
      .flatMap((document) => document.sides);
    return sides.length > offer.pages || sides.filter((isColor) => isColor).length > offer.color;
  }

  #purseOf({ user, choice }: Document): Purse {
    return choice ?? this.#memberOf(user).purse;
  }

  #memberOf(user: UserId): Member {
    return this.#plan.members.find(({ id }) => id === user) as Member;
  }

  #documentOf(job: JobId): Document {
    return this.#documents.get(firstPartOf(job)) as Document;
  }
}

/** Checks that a charge takes the bill from its purse alone, and that a job's row holds what was given. */
function* checkRow(row: Row, bill: Bill): Generator<string> {
  const { purse, due, listPrice, offered } = bill;
  if (row.kind === "charge" && (legOn(row, accountOf(bill)) !== -due || row.legs.length !== 2))
    yield `rule payers: ${purse} owes ${due}, and row ${row.id} posts ${JSON.stringify(row.legs)}`;
  if (row.kind !== "job") return;
  if ((row.purse ?? "credit") !== purse) yield `rule payers: row ${row.id} names ${row.purse}, not ${purse}`;
  if (purse === "establishment" && row.price !== listPrice)
    yield `rule payers: row ${row.id} holds a value of ${row.price}, not ${listPrice}`;
  const { pages = 0, color = 0, amount = 0 } = row.offered ?? {};
  const value = purse === "credit" ? listPrice - due : 0;
  if (pages !== offered.pages || color !== offered.color || amount !== value)
    yield `rule offered-pages: row ${row.id} offers ${pages} sides for ${amount}, not ${offered.pages} for ${value}`;
}
