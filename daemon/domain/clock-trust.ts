// Decides whether the box's clock may close a day, a month or a quota period. A clock is right once something outside vouched for it, and
// stays right for as long as the wall clock runs as evenly as the machine's own count of time since it started.
import { type Refusal, refuse } from "./refusal.ts";

/** Both clocks, read at one moment. */
export interface ClockReading {
  /** ms since 1970, as the wall clock says. */
  readonly now: number;
  /** ms since the machine started, sleep included; it cannot be set. */
  readonly up: number;
}

/** Source of trust in a clock: a time server, the machine's battery clock, or a person who compared it. */
export type Voucher = "network" | "chip" | "person";

/** A moment of this machine's present run at which the clock was right. */
export interface Anchor extends ClockReading {
  readonly by: Voucher;
}

export interface ClockFacts {
  readonly reading: ClockReading;
  /** A time service of this machine says that it follows a server now. */
  readonly synchronised: boolean;
  /** The machine set its clock at its start from one with a battery. */
  readonly chip: boolean;
  readonly anchor?: Anchor;
  /** The last moment, in whatever run, at which the clock was known to be right. */
  readonly last?: number;
}

export type ClockTrust =
  | { readonly trusted: true; readonly by: Voucher; readonly anchor: Anchor }
  /** unset: no confirmation since the machine started; stepped: it was set by so much since then; back: it shows a time that is past. */
  | { readonly trusted: false; readonly why: "unset" | "stepped" | "back"; readonly byMs?: number };

/** Difference up to which clocks agree. Slewing and rounding stay far below five minutes; a wrong hour or day never does. */
export const clockToleranceMs = 5 * 60_000;
/** A battery lasts for years, but a clock that says a year has passed has more likely lost its mind. */
const longestDarkMs = 400 * 24 * 60 * 60_000;

/** Judges the clock: trusted by the network, an earlier anchor or the battery clock; otherwise stepped, set back or unset. */
export function judgeClock({ reading, synchronised, chip, anchor, last }: ClockFacts): ClockTrust {
  const vouched = (by: Voucher): ClockTrust => ({ trusted: true, by, anchor: { ...reading, by } });
  if (synchronised) return vouched("network");
  if (anchor) {
    const byMs = reading.now - anchor.now - (reading.up - anchor.up);
    return Math.abs(byMs) <= clockToleranceMs
      ? { trusted: true, by: anchor.by, anchor }
      : { trusted: false, why: "stepped", byMs };
  }
  if (last !== undefined && reading.now < last - clockToleranceMs)
    return { trusted: false, why: "back", byMs: reading.now - last };
  // A battery clock is believed where this box has seen it right before.
  return chip && last !== undefined && reading.now - last <= longestDarkMs
    ? vouched("chip")
    : { trusted: false, why: "unset" };
}

/**
 * Current period, where the ledger is in `current` and the clock says `due` (both grow with time): never an earlier one, and a later one
 * only by a clock that can be trusted. Every change of period asks this.
 */
export const periodToday = (current: number, due: number, trust: ClockTrust): number =>
  due > current && trust.trusted ? due : current;

/**
 * Says whether data may be deleted because of its age. A clock that nothing vouches for may, where it has not left the box's `last` row further behind
 * than a box is ever off.
 */
export const mayJudgeAge = (
  trust: ClockTrust,
  { now, up }: ClockReading,
  last: number | undefined,
): boolean =>
  trust.trusted || (trust.byMs === undefined && (last === undefined || now - up - last <= longestDarkMs));

/** Refuses to close a period while the clock cannot be trusted. */
export const refusesClosing = (trust: ClockTrust): Refusal | undefined =>
  trust.trusted ? undefined : refuse("time-untrusted");
