// The money that a session at a copier reserves for its next pages. A slice may overlap what is lent to boxes,
// since booking the pages recalls that. Unless it is renewed, all lapses but what is already copied.
import type { BoxId, CopierName, UserId } from "../ids.ts";
import { totalAmount } from "../sum.ts";
import { dayMs } from "../time-units.ts";
import { type Money, money } from "./money.ts";

export interface CopierSlice {
  readonly copier: CopierName;
  readonly user: UserId;
  readonly box: BoxId;
  readonly amount: Money;
  /** The price of the pages that are counted and not yet booked. */
  readonly made: Money;
  /** What quotas offer of those pages and of the next. Without this or `made`, the session is idle. */
  readonly offered?: Readonly<Record<"pages" | "sheets" | "color" | "amount", number>>;
  /** When it was last renewed, in ms since 1970. */
  readonly at: number;
}

interface SlicedAccount {
  readonly limited: boolean;
  readonly lent?: true;
  /** The oldest session first. */
  readonly slices?: readonly CopierSlice[];
}

export const sliceLifetimeMs = 120_000;

const isIdle = ({ made, offered }: CopierSlice): boolean => made === 0 && !offered;

/** A box that is off or cut off in mid-run gets a day to book that run. */
function listUnlapsed(slice: CopierSlice, now: number): readonly CopierSlice[] {
  const age = Math.abs(now - slice.at);
  if (age < sliceLifetimeMs) return [slice];
  return age < dayMs && !isIdle(slice)
    ? [{ ...slice, amount: money(Math.min(slice.amount, slice.made)) }]
    : [];
}

/** A cut-off box spends only what it was lent, and takes its own copiers' pages off that. */
export const listSlices = (
  { limited, lent, slices = [] }: SlicedAccount,
  now: number,
): readonly CopierSlice[] => (limited && !lent ? slices.flatMap((slice) => listUnlapsed(slice, now)) : []);

export type Spender = Partial<Pick<CopierSlice, "user" | "box">>;

/**
 * Lists the slices that somebody cannot spend. One card opens both a copier and the waiting prints, so a
 * person's idle slice gives way to what they choose later. The copiers of one `box` share a person's slices.
 */
export function listSlicesAgainst(
  account: SlicedAccount,
  now: number,
  { user, box }: Spender,
): readonly CopierSlice[] {
  const slices = listSlices(account, now);
  const own = slices.findLastIndex((slice) => slice.user === user && slice.box === box);
  const givesWay = (slice: CopierSlice, place: number): boolean =>
    slice.user === user && (slice.box === box || (isIdle(slice) && (own < 0 || place < own)));
  return slices.filter((slice, place) => !givesWay(slice, place));
}

export const sumSlicesAgainst = (account: SlicedAccount, now: number, spender: Spender): Money =>
  money(totalAmount(listSlicesAgainst(account, now, spender)));

/** Sets or ends the slice of a session. A renewed slice keeps its place, even if no money is left for it. */
export function withSlice<A extends SlicedAccount>(account: A, slice: CopierSlice, isOpen: boolean): A {
  const before = listSlices(account, slice.at);
  const place = before.findIndex(({ copier, user }) => copier === slice.copier && user === slice.user);
  const slices = (place < 0 ? [...before, slice] : before.with(place, slice)).filter(
    (each) => isOpen || each !== slice,
  );
  const { slices: _before, ...rest } = account;
  return (slices.length > 0 ? { ...rest, slices } : rest) as A;
}
