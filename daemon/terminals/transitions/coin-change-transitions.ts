// State transitions for giving change to visitors, whose credit expires soon. Money that a visitor paid at
// this terminal and did not spend is returned in coins. What cannot be paid in coins becomes a voucher code,
// for use at the cash desk or for a later print. Pure.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { money, zero } from "#domain/money/money.ts";
import type { UserSession } from "../job-selection.ts";
import { isCopierOpen } from "../open-copier.ts";
import {
  messageMs,
  type PrintRun,
  type Problem,
  readingMs,
  receiptMs,
  type SignedInState,
  type State,
  type StateNamed,
  type TerminalSession,
} from "../states-and-timeouts.ts";
import type { Transition, TransitionTable } from "./transition.ts";

/** Signs the user out, by a key, a timeout or a problem. A visitor who has paid here gets change first. */
export function signOutWithChange(turn: Transition, state: SignedInState, problem?: Problem): State {
  const { coins, ...visit } = state.visit;
  if (!visit.person.guest || !coins) {
    const idle = turn.leave(state);
    return problem ? { name: "message", problem, until: turn.now + messageMs } : idle;
  }
  turn.leavePrinting(state);
  // A receipt shows neither a problem nor a running print, but it alone waits for an open copier's last page.
  const fitsReceipt = !problem && listRunsOf(turn, visit.person.id).length === 0;
  if (isCopierOpen(visit) || (visit.copier && fitsReceipt)) return toReceiptState(turn, state.visit);
  // The box knows how much of it is left. The screen's credit may lack the last coin.
  const waiting = turn.request({ name: "give-back", amount: coins.amount });
  return { name: "change", visit, waiting, since: turn.now, ...defined({ problem }) };
}

/** Lists the prints that continue for a person who has left them. */
export const listRunsOf = (
  { background }: Pick<TerminalSession, "background">,
  user: UserId,
): readonly PrintRun[] => background.filter(({ person }) => person.id === user);

/** Closes the slot and the copier, and asks for the visitor's change and receipt. */
export function toReceiptState(turn: Transition, { coins, copied, copier, ...visit }: UserSession): State {
  const id = turn.request({ name: "settle-visit", user: visit.person.id, paid: coins?.amount ?? zero });
  const hasCopied = copier === "asked" || copied?.pages;
  return { name: "receipt", visit, id, since: turn.now, ...(hasCopied ? { usedCopier: true } : {}) };
}

/** Records a visitor's card payment like inserted coins, so that it counts towards their change. */
export const withPayment = (visit: UserSession, amount: number): UserSession =>
  visit.person.guest
    ? {
        ...visit,
        coins: {
          amount: money((visit.coins?.amount ?? 0) + amount),
          returnable: visit.coins?.returnable ?? false,
        },
      }
    : visit;

/** Undoes {@link withPayment}. */
export function withoutPayment(session: UserSession, amount: number): UserSession {
  const { coins, ...visit } = session;
  if (!visit.person.guest || !coins) return session;
  return coins.amount > amount ? withPayment(session, -amount) : visit;
}

/** Returns when the screen closes without a countdown, which it does if it has only coins to name. */
export const changeEndOf = ({ returned, code, problem, since }: StateNamed<"change">): number | undefined =>
  returned && code === undefined && !problem ? since + receiptMs : undefined;

export const changeMoves: TransitionTable<"change"> = {
  change: {
    // Any other key may belong to the next person's code, and must not clear a voucher.
    key: (turn, state, { key }) => {
      const isUnread = state.code !== undefined && turn.now < state.since + readingMs;
      return state.waiting !== undefined || isUnread || key !== "back" ? state : turn.leave(state);
    },
    tick: (turn, state) =>
      turn.now >= (changeEndOf(state) ?? Number.POSITIVE_INFINITY) ? turn.leave(state) : state,
  },
};
