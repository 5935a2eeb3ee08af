// Adds up the pages and the price of the session that is open at a copier, for display at its terminal.

import type { UserId } from "#domain/ids.ts";
import type { OfferRoom } from "#domain/limits/offer.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { CopierSessionTotals, CopierTerms, CopyShare } from "#domain/printers/copier.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { priceUnbookedPages } from "./allowed-functions.ts";
import type { CopierRecord, UnbookedPages } from "./copier-state-file.ts";
import { addSides, type Sides } from "./made-pages.ts";

export interface CopierUser {
  readonly user: UserId;
  /** Set if the user has not asked for the copier. */
  readonly scansOnly?: true;
  /** Set for somebody without an account, who is also notified of each change of their credit. */
  readonly isVisitor?: boolean;
  /** Set if the terminal can ask the user whether copies are theirs. */
  readonly canBeAsked?: boolean;
  copied(soFar: CopierSessionTotals): void;
}

export interface ActiveSession extends CopierUser {
  /** When the session began, in ms since 1970. */
  readonly since: number;
  activity?: string;
  purse?: Purse;
  /** The amount booked so far in this session. */
  charged: Money;
  /** Booked copies. */
  copies: Sides;
  /** Who paid for the booked copies. */
  shares: readonly CopyShare[];
  /** The obstacles and credit that were last sent to the terminal, as JSON. */
  outlook?: string;
  /** The terms at the last reading, whatever was copied, as JSON. */
  terms?: string;
}

/** All copies of this session, booked or not. */
export function copiesOf(visitor: ActiveSession, record: CopierRecord): Sides {
  const waiting = unbookedPagesOf(visitor, record).filter(({ service }) => service === "copy");
  return waiting.reduce(addSides, visitor.copies);
}

/** The pages of this session that are not booked yet. */
export function unbookedPagesOf(
  { user, since }: ActiveSession,
  record: CopierRecord,
): readonly UnbookedPages[] {
  return record.unbooked.filter((each) => each.user === user && each.at >= since);
}

/** Says whether any of an offer is left. Its colour pages decide only if it has no other limit. */
const hasRoom = ({ pages, sheets, amount, color = 0 }: OfferRoom): boolean =>
  (pages ?? sheets ?? amount ?? color) > 0;

/** Returns the running page count and price of a session. */
export function sumSession(
  visitor: ActiveSession,
  record: CopierRecord,
  terms: CopierTerms,
): CopierSessionTotals {
  const { mono, color } = copiesOf(visitor, record);
  const { cost, offer } = priceUnbookedPages(unbookedPagesOf(visitor, record), terms);
  const amount = visitor.charged + cost;
  const pages = mono + color;
  return {
    pages,
    amount: money(amount),
    ...(terms.offer && pages > 0 && amount === 0 ? { offered: true } : {}),
    ...(offer && hasRoom(offer.left) ? { hasOffer: true } : {}),
  };
}

export const sumShares = (shares: readonly CopyShare[]): readonly CopyShare[] =>
  [...Map.groupBy(shares, ({ purse }) => purse)].map(([purse, own]) => ({
    purse,
    pages: sumBy(own, ({ pages }) => pages),
    amount: money(totalAmount(own)),
  }));

/** Adds pages that were just booked to the session, if they were made in it. */
export function addBookedPages(
  visitor: ActiveSession,
  pages: UnbookedPages,
  charged: Money,
  shares: readonly CopyShare[],
): void {
  if (visitor.user !== pages.user || pages.at < visitor.since) return;
  visitor.shares = sumShares([...visitor.shares, ...shares]);
  visitor.charged = money(visitor.charged + charged);
  if (pages.service === "copy") visitor.copies = addSides(visitor.copies, pages);
}
