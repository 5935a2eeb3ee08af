// Lines of a till and their rows in the ledger. A till that was moved has a second drawer: the one that its former box, cut off, may
// have gone on with. That box's lines are booked in full, and leave the count of the present cashier alone.
import { defined } from "../../domain/defined.ts";
import { type AccountId, accountant, type BoxId, tillDifferences, type TillName } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import {
  added,
  type FormerDrawer,
  isNothing,
  lifeTag,
  newTillState,
  noAmounts,
  sumOf,
  type Till,
  tillAccount,
  type TillLine,
  type TillMovement,
  type TillState,
  withClosings,
  withLine,
  withNextSeries,
} from "../../domain/till.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { contraLeg } from "./legs.ts";

/** The part of a till that its lines need. */
export type TillPlace = Pick<Till, "name" | "zone" | "automatic">;

/** Returns the state of a till. After a restore a new series begins: lost numbers may already be printed. */
export function stateOf(view: View, name: TillName): TillState {
  const meta = view.get(keys.meta);
  const life = meta?.incarnation ?? "";
  const state = view.get(keys.tillState(name)) ?? newTillState(name, life);
  return state.life === life ? state : { ...withNextSeries(state), life, ...defined({ tag: lifeTag(life) }) };
}

/** Returns the user behind an actor; a program has none. */
export function userOf(view: View, by: Actor): User | undefined {
  const id = view.get(keys.login("local", by.name));
  return id === undefined ? undefined : view.get(keys.user(id));
}

/** Writes the closings that are due. */
export function closePeriods(view: View, by: Actor, till: TillPlace): void {
  const { state, lines } = withClosings(stateOf(view, till.name), till, view.today);
  for (const line of lines) appendLine(view, `closing.${till.name}.${line.line}`, by, line);
  view.put(keys.tillState(till.name), state);
}

/** Adds a line to the till, after the closings that are due. The caller adds the row that holds it. */
export function recordAtTill(view: View, by: Actor, till: TillPlace, movement: TillMovement): TillLine {
  closePeriods(view, by, till);
  const step = withLine(stateOf(view, till.name), till, view.today, movement);
  view.put(keys.tillState(till.name), step.state);
  return step.line;
}

/** Appends the row of a line that moves no user's credit. */
export function appendLine(view: View, act: string, by: Actor, line: TillLine): void {
  const moved = sumOf(added(noAmounts, line.forms ?? {}));
  const against: AccountId = line.act === "difference" ? tillDifferences : accountant;
  view.append(act, {
    kind: "till",
    by,
    legs: [contraLeg(tillAccount(line.name), moved), contraLeg(against, money(0 - moved))],
    ...defined({ user: userOf(view, by)?.id }),
    login: by.name,
    till: line,
  });
}

/** Author and id of the act that writes lines. */
export interface TillAction {
  readonly id: string;
  readonly by: Actor;
  readonly till: TillPlace;
}

/** Adds a line that moves no user's credit, with its row. */
export function writeLine(
  view: View,
  { id, by, till }: TillAction,
  movement: TillMovement,
  details: Partial<TillLine> = {},
): TillLine {
  const line = recordAtTill(view, by, till, movement);
  appendLine(view, id, by, { ...line, ...details });
  return line;
}

/** Boxes that a till has left, and whose journals it still waits for. */
const maxFormerDrawers = 10;

const withDrawer = (state: TillState, drawer: FormerDrawer): TillState => ({
  ...state,
  former: [drawer, ...(state.former ?? []).filter(({ box }) => box !== drawer.box)].slice(
    0,
    maxFormerDrawers,
  ),
});

/** Begins a new series at another box: the box that the till leaves may have given receipts that it has not reported. */
export function leaveBox(view: View, name: TillName, box: BoxId): void {
  const state = stateOf(view, name);
  const { held, open } = state;
  const known = state.former?.find((drawer) => drawer.box === box);
  const settled = added(held, known ? added(known.held, known.settled, -1) : {}, -1);
  view.put(
    keys.tillState(name),
    withDrawer(withNextSeries(state), { box, held, settled, ...defined({ open }) }),
  );
}

/** Runs an act from the journal of `view.box` on that box's drawer, whatever has become of the till. */
export function inDrawerOfBox<T>(
  view: View,
  name: TillName,
  act: (till: TillPlace, isFormer: boolean) => T,
): T {
  const till = view.get(keys.till(name));
  const state = stateOf(view, name);
  const place = till ?? { name, zone: state.removedFrom?.zone ?? "UTC" };
  if ((till?.box ?? state.removedFrom?.box ?? view.box) === view.box) return act(place, false);
  const unknown: FormerDrawer = { box: view.box, held: noAmounts, settled: noAmounts, recounted: "all" };
  const { held, open, ...drawer } = state.former?.find(({ box }) => box === view.box) ?? unknown;
  const { open: presentSession, ...present } = state;
  view.put(keys.tillState(name), { ...present, held, ...defined({ open }) });
  const result = act(place, true);
  const { open: session, ...after } = stateOf(view, name);
  const restored = {
    ...after,
    held: state.held,
    ...defined({ open: presentSession, unclaimed: joined(state, after) }),
  };
  view.put(
    keys.tillState(name),
    withDrawer(restored, { ...drawer, held: after.held, ...defined({ open: session }) }),
  );
  return result;
}

/** A count at a former box settles no coins of the present one. */
const joined = (before: TillState, after: Pick<TillState, "unclaimed">): TillState["unclaimed"] =>
  after.unclaimed ?? before.unclaimed;

/**
 * Accounts for the money that former boxes added to the drawer, or took out. It is in the present drawer; if that was counted in the
 * meantime, the count found it as a difference, which is taken back now.
 */
export function settleFormerDrawers(
  view: View,
  action: TillAction,
  counted?: FormerDrawer["recounted"],
): void {
  const key = keys.tillState(action.till.name);
  for (const drawer of stateOf(view, action.till.name).former ?? []) {
    const change = added(drawer.held, drawer.settled, -1);
    const before = stateOf(view, action.till.name);
    const recounted = drawer.recounted === "all" ? "all" : (counted ?? drawer.recounted);
    const settled: FormerDrawer = { ...drawer, settled: drawer.held, ...(recounted ? { recounted } : {}) };
    view.put(key, { ...withDrawer(before, settled), held: added(before.held, change) });
    const found = drawer.recounted === "all" ? change : { ...noAmounts, cash: change.cash };
    if (drawer.recounted && !isNothing(found))
      writeLine(view, action, { act: "difference", forms: added(noAmounts, found, -1) });
  }
}
