// Takes back a row of a person's account that an operator booked by mistake, with a row that mirrors it.
import {
  type CommandId,
  type RowId,
  rowId,
  takeBackCommandId,
  type UserId,
  undoIdOf,
  userAccount,
} from "#domain/ids.ts";
import { ownMoney } from "#domain/money/account.ts";
import { isGrantExpired, listRemainingGrants } from "#domain/money/grant.ts";
import { type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { canTakeBack, type Mirror, mirrorRow } from "#domain/money/take-back.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { findHeir } from "../users.ts";
import { type DebitLimit, type MovementRequest, moveCredit } from "./movement.ts";
import { findMoneyRow, hasRow } from "./rows.ts";
import { type CorrectionTerms, postCorrection } from "./top-ups-and-corrections.ts";
import { taxReversal } from "./vat.ts";
import { takeBackWriteOff } from "./write-offs.ts";

export interface TakeBackCommands {
  /**
   * Reverses the payment without a till, the gift or the correction that the command `payment` booked. The command's
   * id is derived from that command's, so this happens only once. A named list reverses only a `part` of a payment,
   * which follows the amount reversed `before`, and has ids of its own.
   *
   * With `row` instead of `payment`, it reverses that row: see `canTakeBack`. An undo by `payment` cannot be found from
   * the row, so the sender looks for one in the ledger. `after` is the number of the account's last row that it saw.
   */
  "take-back-top-up": {
    input: {
      user: UserId;
      payment?: CommandId;
      row?: RowId;
      after?: number;
      reason: string;
      part?: { before: number; amount: Money };
    };
    answer: TakenBack;
  };
}

export interface TakenBack {
  readonly balance: Money;
  /** How much of what the row gave was no longer there. */
  readonly spent?: Money;
}

export const takeBackCommands: CommandTable<TakeBackCommands> = {
  "take-back-top-up": {
    decide: (command, view) =>
      command.payment === undefined
        ? takeBackRow(command, view)
        : takeBackRequest(command, view, command.payment),
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => row.corrects !== undefined && isSameMovement(command, row, row.kind),
  },
};

type Command = CommandOf<TakeBackCommands>;

/** Refused if the user's own money no longer covers it. */
function takeBackRequest(command: Command, view: View, request: CommandId): TakenBack | Refusal {
  const { user, id, part } = command;
  if (!part && id !== undoIdOf(request)) return badInput("id", "key");
  const payment = view.past(request)[0]?.id ?? rowId(request, 0);
  const paid = findMoneyRow(view, payment);
  if (paid?.user !== user || paid.suspense || paid.corrects) return notFound("receipt", payment);
  if (hasRow(view, takeBackCommandId(payment))) return refuse("cannot-undo", { undone: 1 });
  const movement = movementOfRow(paid);
  const amount = paid.legs[0]?.amount ?? 0;
  const isByHand = canTakeBack(paid, { isLast: false, isClosed: false });
  if (isByHand && !part && movement === "correction") return bookMirror(command, view, paid, "overdraft");
  if (isByHand && !part && movement === "grant") return takeBackWholeGift(command, view, paid);
  if (movement !== "top-up" || amount <= 0) return notFound("receipt", payment);
  const { before, amount: reversed } = part ?? { before: 0, amount };
  if (before < 0 || reversed <= 0 || before + reversed > amount) return badInput("amount", "positive");
  const vat = taxReversal(view, { user, payment, before, after: before + reversed });
  return moveCredit({ ...command, amount: money(-reversed) }, view, {
    movement: "top-up",
    names: { ...vat, corrects: payment },
    ...(part && { limit: "payable" }),
  });
}

/** A gift of which a part is gone is taken back only on its line, which says so first and minds later corrections. */
function takeBackWholeGift(command: Command, view: View, gift: MoneyRow): TakenBack | Refusal {
  const missing = findMirror(view, gift)?.spentFree;
  return missing
    ? refuse("account-limit-reached", { missing })
    : bookMirror(command, view, gift, "overdraft");
}

/** Books the opposite of a row, with its VAT, even if the account is closed. */
function takeBackRow(command: Command, view: View): TakenBack | Refusal {
  const { row: corrects, user: owner } = command;
  if (corrects === undefined || command.id !== takeBackCommandId(corrects)) return badInput("id", "key");
  const row = findMoneyRow(view, corrects);
  const leg = row?.legs[0];
  if (!row || !leg || row.user !== owner) return notFound("receipt", corrects);
  const user = view.get(keys.user(owner));
  const account = view.get(keys.account(userAccount(owner)));
  if (!user || !account || user.erasedAt !== undefined) return refuse("cannot-undo", { erased: 1 });
  // A till's payment is taken back with a receipt of that till.
  if (row.till || !canTakeBack(row, { isLast: leg.n === account.n, isClosed: user.closed }))
    return refuse("cannot-undo");
  const movement = movementOfRow(row);
  if (movement === "write-off") {
    // A refund may have undone some of it already.
    const amount = money(Math.min(leg.amount, account.writtenOff?.amount ?? 0));
    if (amount <= 0) return refuse("cannot-undo", { moved: user.name });
    const names = { ...takeBackWriteOff(view, owner, amount, row.at), corrects };
    return moveCredit({ ...command, amount: money(-amount) }, view, { movement, names, limit: "none" });
  }
  if (movement !== "pay-out" && (command.after ?? leg.n) !== account.n)
    return refuse("cannot-undo", { moved: user.name });
  // The undo may leave a debt, but must not take money that is reserved or lent to another box.
  const holder = findHeir(view, user) ?? user;
  const { reserved, allowances, slices } = view.get(keys.account(userAccount(holder.id))) ?? account;
  const isInUse = reserved > 0 || allowances > 0 || Boolean(slices?.length);
  return bookMirror(command, view, row, leg.amount > 0 && isInUse && !holder.closed ? "overdraft" : "none");
}

function findMirror(view: View, row: MoneyRow): (Mirror & { readonly holder: UserId }) | undefined {
  // The money of a joined account has passed on.
  const holder = findHeir(view, view.get(keys.user(row.user)))?.id ?? row.user;
  const account = computeCurrentCredit(view, holder, view.today)?.account;
  if (!account) return undefined;
  const held = listRemainingGrants(account).filter((grant) => !isGrantExpired(grant, view.today));
  return { ...mirrorRow(row, { own: ownMoney(account), grants: held }), holder };
}

function bookMirror(command: Command, view: View, row: MoneyRow, limit: DebitLimit): TakenBack | Refusal {
  const mirror = findMirror(view, row);
  if (!mirror) return notFound("user", row.user);
  const { holder, amount, grants, spentOwn, spentFree } = mirror;
  if (amount === 0) return refuse("cannot-undo", { spent: 1 });
  const request = { ...command, amount, user: grants.length > 0 ? holder : row.user };
  const names = { corrects: row.id, ...(grants.length > 0 && { grants }) };
  const moved = postOpposite(request, view, row, { names, limit });
  const spent = money(spentOwn + spentFree);
  return isRefusal(moved) || spent === 0 ? moved : { ...moved, spent };
}

function postOpposite(
  request: MovementRequest,
  view: View,
  row: MoneyRow,
  terms: CorrectionTerms,
): TakenBack | Refusal {
  const movement = movementOfRow(row);
  if (movement === "correction") return postCorrection(request, view, { ...terms, chargedAt: row.at });
  if (movement === "grant") return moveCredit(request, view, { movement, ...terms });
  const [before, after] = movement === "pay-out" ? [request.amount, 0] : [0, -request.amount];
  const vat = taxReversal(view, { user: row.user, payment: row.id, before, after });
  return moveCredit(request, view, {
    movement: movement === "pay-out" ? movement : "top-up",
    names: { ...vat, ...terms.names },
    limit: terms.limit,
  });
}
