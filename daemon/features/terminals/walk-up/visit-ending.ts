// Ends the stay of a visitor at a copier: it waits for their last coin and their last page, has their change
// given, and builds their receipt. It can be run again after a restart.
import type { Core } from "#core.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { VisitEnding } from "#domain/printers/copy-offer.ts";
import type { Copiers } from "#features/copiers/index.ts";
import { type PaymentDevices, returnableCredit, waitForDevice } from "#features/tills/index.ts";
import type { LeavingVisitor } from "#terminals/walk-up/walk-up-interface.ts";
import { createReceiptKey } from "./links.ts";
import { buildVisitReceipt, listVisitRows } from "./receipt.ts";

export interface EndingParts extends Pick<Core, "accounting" | "books" | "secrets" | "clock" | "log"> {
  readonly paymentDevices: Pick<PaymentDevices, "coinAcceptorAt" | "giveChange">;
  readonly copiers: Pick<Copiers, "settle">;
  /** Resolves once the ledger has all that is booked. */
  readonly ledgerCaughtUp: () => Promise<void>;
  /** The origin of a link that shows a receipt, or that opens the copier. */
  readonly origin: () => string;
}

interface Leaver extends LeavingVisitor {
  readonly terminal: TerminalName;
  readonly hasSlot: boolean;
  /** Whether the visit began at this terminal. Such a visitor has no other way to their money, and gets it all. */
  readonly isWalkUp: boolean;
}

/** Resolves to undefined if a device does not tell what it took, made or gave. The money then stays credit. */
export async function settleVisit(parts: EndingParts, leaver: Leaver): Promise<VisitEnding | undefined> {
  const { paymentDevices, copiers, clock } = parts;
  const { terminal, user, hasSlot, isWalkUp } = leaver;
  const slot = () => paymentDevices.coinAcceptorAt(terminal);
  const isBooked = (): boolean => !hasSlot || slot()?.hasUnbooked(user) === false;
  const [isCharged] = await Promise.all([
    waitForDevice(clock, () => copiers.settle(terminal, user)),
    waitForDevice(clock, () => !hasSlot || (slot()?.isClosedFor(user) === true && isBooked())),
  ]);
  const paid = leaver.paid - (await leaver.endCardPayment());
  if (!isCharged || !isBooked()) return undefined;
  const changeFrom = isWalkUp ? 0 : await countRows(parts, user);
  const findSpare = () => money(Math.min(returnableCredit(parts, user), leaver.findSpareCredit()));
  const due = isWalkUp ? findSpare() : money(Math.max(0, Math.min(paid, leaver.findSpareCredit())));
  if (!(await paymentDevices.giveChange(terminal, user, due)).isWhole) return undefined;
  const rows = { user, changeFrom, count: await countRows(parts, user) };
  const receipt = buildVisitReceipt(parts, rows);
  const link = `${parts.origin()}/guest?receipt#${createReceiptKey(parts, rows)}`;
  const kept = findSpare();
  const credit = kept > 0 ? { kept } : {};
  if (!receipt) return credit;
  const { at: _at, issuer: _issuer, vat: _vat, ...shown } = receipt;
  return { receipt: { ...shown, link }, ...credit };
}

async function countRows(parts: EndingParts, user: UserId): Promise<number> {
  await parts.ledgerCaughtUp();
  return listVisitRows(parts, user).length;
}
