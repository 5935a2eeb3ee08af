// Writes a till's lines (the entries in its cash book) and their ledger rows. When a till is moved to another
// box, the former box might be cut off and keep taking money. The till therefore tracks that box's money
// separately, as a second drawer. Lines from the former box are booked in full, but do not change the amount
// that the current cashier is expected to count.
import { defined } from "#domain/defined.ts";
import {
  type AccountId,
  accountantAccount,
  type BoxId,
  type TillName,
  tillDifferencesAccount,
} from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { toIncarnationTag, withNextSeries } from "#domain/money/receipt-numbers.ts";
import {
  addAmounts,
  areAmountsZero,
  type FormerDrawer,
  newTillState,
  noAmounts,
  subtractAmounts,
  sumAmounts,
  type Till,
  type TillLine,
  type TillState,
  tillAccount,
} from "#domain/money/till.ts";
import { chooseTillZone, type TillMovement, withClosings, withLine } from "#domain/money/till-bookkeeping.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { contraLeg } from "./legs.ts";

/** The fields of a till that are needed to write entries in its cash book. */
export type TillPlace = Pick<Till, "name" | "zone" | "automatic">;

/**
 * If a backup was restored, starts a new series of receipt numbers. Receipts might have been printed after
 * the backup was made, and their numbers must not be used again.
 */
export function tillStateOf(view: View, name: TillName): TillState {
  const meta = view.get(keys.meta);
  const incarnation = meta?.incarnation ?? "";
  const state = view.get(keys.tillState(name)) ?? newTillState(name, incarnation);
  return state.life === incarnation
    ? state
    : { ...withNextSeries(state), life: incarnation, ...defined({ tag: toIncarnationTag(incarnation) }) };
}

/** Moves a till to the place's time zone if that is due, and returns the till as it then is. */
function followPlaceZone(view: View, till: TillPlace): TillPlace {
  const zone = chooseTillZone(till, calendarOf(view).zone, view.today);
  if (zone === till.zone) return till;
  const stored = view.get(keys.till(till.name));
  if (!stored) return till;
  view.put(keys.till(till.name), { ...stored, zone });
  return { ...till, zone };
}

/** Writes a closing entry in the till's cash book for each accounting period that has ended. */
export function closeEndedPeriods(view: View, by: Actor, till: TillPlace): void {
  const { state, lines } = withClosings(
    tillStateOf(view, till.name),
    followPlaceZone(view, till),
    view.today,
  );
  for (const line of lines) appendTillLineRow(view, `closing.${till.name}.${line.line}`, by, line);
  view.put(keys.tillState(till.name), state);
}

/**
 * Adds an entry to a till's cash book, after closing any accounting periods that have ended. The caller
 * appends the matching ledger row.
 */
export function recordAtTill(view: View, by: Actor, till: TillPlace, movement: TillMovement): TillLine {
  closeEndedPeriods(view, by, till);
  const step = withLine(tillStateOf(view, till.name), followPlaceZone(view, till), view.today, movement);
  view.put(keys.tillState(till.name), step.state);
  return step.line;
}

/** Appends the ledger row for an entry in a till's cash book that changes no user's credit. */
function appendTillLineRow(view: View, act: string, by: Actor, line: TillLine, reason?: string): void {
  const moved = sumAmounts(addAmounts(noAmounts, line.forms ?? {}));
  const contraAccount: AccountId = line.act === "difference" ? tillDifferencesAccount : accountantAccount;
  view.append(act, {
    kind: "till",
    by,
    legs: [contraLeg(tillAccount(line.name), moved), contraLeg(contraAccount, money(0 - moved))],
    ...defined({ user: by.user ?? findActingUser(view, by)?.id, reason }),
    login: by.name,
    till: line,
  });
}

/** The id, actor and till of a command that writes entries in a till's cash book. */
export interface TillAction {
  readonly id: string;
  readonly by: Actor;
  readonly till: TillPlace;
  readonly reason?: string;
}

/** Adds an entry that changes no user's credit to a till's cash book, and appends its ledger row. */
export function writeTillLine(
  view: View,
  { id, by, till, reason }: TillAction,
  movement: TillMovement,
  details: Partial<TillLine> = {},
): TillLine {
  const line = recordAtTill(view, by, till, movement);
  appendTillLineRow(view, id, by, { ...line, ...details }, reason);
  return line;
}

/** How many former boxes of a till are remembered, whose journals it awaits. */
const maxFormerDrawers = 10;

const withDrawer = (state: TillState, drawer: FormerDrawer): TillState => ({
  ...state,
  former: [drawer, ...(state.former ?? []).filter(({ box }) => box !== drawer.box)].slice(
    0,
    maxFormerDrawers,
  ),
});

/**
 * Records that a till moves away from `box`. Starts a new receipt series, because that box may have issued
 * receipts that it has not reported yet.
 */
export function moveTillFromBox(view: View, name: TillName, box: BoxId): void {
  const state = tillStateOf(view, name);
  const { held, open } = state;
  const known = state.former?.find((drawer) => drawer.box === box);
  const settled = subtractAmounts(held, known ? subtractAmounts(known.held, known.settled) : {});
  view.put(
    keys.tillState(name),
    withDrawer(withNextSeries(state), { box, held, settled, ...defined({ open }) }),
  );
}

/**
 * Runs `act`, which books a journal's entry, on the drawer of `view.box`, even if the till has since been
 * moved or removed.
 */
export function inDrawerOfBox<T>(
  view: View,
  name: TillName,
  act: (till: TillPlace, isFormer: boolean) => T,
): T {
  const till = view.get(keys.till(name));
  const state = tillStateOf(view, name);
  const place = till ?? { name, zone: state.removedFrom?.zone ?? "UTC" };
  if ((till?.box ?? state.removedFrom?.box ?? view.box) === view.box) return act(place, false);
  const unknown: FormerDrawer = { box: view.box, held: noAmounts, settled: noAmounts, recounted: "all" };
  const { held, open, ...drawer } = state.former?.find(({ box }) => box === view.box) ?? unknown;
  const { open: presentSession, ...present } = state;
  view.put(keys.tillState(name), { ...present, held, ...defined({ open }) });
  const result = act(place, true);
  const { open: session, ...after } = tillStateOf(view, name);
  const restored = {
    ...after,
    held: state.held,
    ...defined({ open: presentSession, unclaimed: mergeUnclaimed(state, after) }),
  };
  view.put(
    keys.tillState(name),
    withDrawer(restored, { ...drawer, held: after.held, ...defined({ open: session }) }),
  );
  return result;
}

/** A count at a former box does not cover the coins at the current one, so it clears no unclaimed money. */
const mergeUnclaimed = (before: TillState, after: Pick<TillState, "unclaimed">): TillState["unclaimed"] =>
  after.unclaimed ?? before.unclaimed;

/**
 * After a till has moved to another box, adds the money that its former boxes took in or paid out to the
 * till's current drawer. If a cashier has counted the drawer since the move, that money was already booked as
 * an unexplained difference. That difference is reversed here.
 */
export function settleFormerDrawers(
  view: View,
  action: TillAction,
  counted?: FormerDrawer["recounted"],
): void {
  const key = keys.tillState(action.till.name);
  for (const drawer of tillStateOf(view, action.till.name).former ?? []) {
    const change = subtractAmounts(drawer.held, drawer.settled);
    const before = tillStateOf(view, action.till.name);
    const recounted = drawer.recounted === "all" ? "all" : (counted ?? drawer.recounted);
    const settled: FormerDrawer = { ...drawer, settled: drawer.held, ...(recounted ? { recounted } : {}) };
    view.put(key, { ...withDrawer(before, settled), held: addAmounts(before.held, change) });
    const found = drawer.recounted === "all" ? change : { ...noAmounts, cash: change.cash };
    if (drawer.recounted && !areAmountsZero(found))
      writeTillLine(view, action, { act: "difference", forms: subtractAmounts(noAmounts, found) });
  }
}
