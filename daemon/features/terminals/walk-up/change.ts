// Gives change to a visitor who leaves a copier: it waits for their last coin and their last page, pays out what
// the hoppers can, and turns the rest into a voucher. Each step reads the balance, so it can be run again.
import type { Core } from "../../../core.ts";
import { defined } from "../../../domain/defined.ts";
import type { TerminalName, UserId } from "../../../domain/ids.ts";
import { type Money, money } from "../../../domain/money/money.ts";
import type { VisitEnding } from "../../../domain/printers/copy-offer.ts";
import type { LeavingVisitor } from "../../../terminals/walk-up-interface.ts";
import type { Copiers } from "../../copiers/index.ts";
import type { PaymentDevices } from "../../tills/index.ts";
import { createReceiptKey } from "./links.ts";
import { buildVisitReceipt, listVisitRows } from "./receipt.ts";

export interface ChangeParts extends Pick<Core, "accounting" | "books" | "secrets" | "clock" | "log"> {
  readonly paymentDevices: Pick<PaymentDevices, "coinAcceptorAt" | "issueVoucherForRest">;
  readonly copiers: Pick<Copiers, "settle">;
  /** Resolves once the ledger has all that is booked. */
  readonly ledgerCaughtUp: () => Promise<void>;
  /** The origin of links that must reach this box. */
  readonly origin: () => string;
}

interface Leaver extends LeavingVisitor {
  readonly terminal: TerminalName;
  readonly hasSlot: boolean;
  /** Whether the visit began at this terminal. Such a visitor has no other way to their money, and gets it all. */
  readonly isWalkUp: boolean;
}

/** How long a visitor is kept waiting for a device, which is enough for it to be found again after a restart. */
const patienceMs = 30_000;
const lookMs = 250;

/** Returns a visitor's own money, less what a running print has reserved. */
export function creditOfVisitor({ accounting }: Pick<Core, "accounting">, user: UserId): Money {
  const credit = accounting.query({ name: "user-credit", user });
  return money(credit ? Math.min(credit.own, credit.balance - credit.reserved) : 0);
}

/** Resolves to undefined if a device does not tell what it took, made or gave. The money then stays credit. */
export async function giveChange(parts: ChangeParts, leaver: Leaver): Promise<VisitEnding | undefined> {
  const { paymentDevices, copiers, log } = parts;
  const { terminal, user, hasSlot, isWalkUp } = leaver;
  const slot = () => paymentDevices.coinAcceptorAt(terminal);
  const isBooked = (): boolean => !hasSlot || slot()?.hasUnbooked(user) === false;
  const [isCharged] = await Promise.all([
    waitFor(parts, () => copiers.settle(terminal, user)),
    waitFor(parts, () => !hasSlot || (slot()?.isClosedFor(user) === true && isBooked())),
  ]);
  const paid = leaver.paid - (await leaver.endCardPayment());
  if (!isCharged || !isBooked()) return undefined;
  const changeFrom = isWalkUp ? 0 : await countRows(parts, user);
  const staying = isWalkUp ? 0 : Math.max(0, creditOfVisitor(parts, user) - paid);
  const due = (): Money => money(Math.max(0, creditOfVisitor(parts, user) - staying));
  await slot()
    ?.payOut(user, due())
    .catch((error: unknown) => log.warn("change was interrupted", { error, terminal }));
  if (!(await waitFor(parts, isBooked))) return undefined;
  await paymentDevices.issueVoucherForRest(terminal, user, due(), { atMost: due() });
  if (due() > 0) return undefined;
  const rows = { user, changeFrom, count: await countRows(parts, user) };
  const receipt = buildVisitReceipt(parts, rows);
  const link = `${parts.origin()}/guest?receipt#${createReceiptKey(parts, rows)}`;
  const kept = creditOfVisitor(parts, user);
  return defined({ receipt: receipt && { ...receipt, link }, kept: kept > 0 ? kept : undefined });
}

async function countRows(parts: ChangeParts, user: UserId): Promise<number> {
  await parts.ledgerCaughtUp();
  return listVisitRows(parts, user).length;
}

async function waitFor({ clock }: ChangeParts, isDone: () => boolean | Promise<boolean>): Promise<boolean> {
  const until = clock.monotonic() + patienceMs;
  while (!(await isDone())) {
    if (clock.monotonic() >= until) return false;
    await clock.sleep(lookMs);
  }
  return true;
}
