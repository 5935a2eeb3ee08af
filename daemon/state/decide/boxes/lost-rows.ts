// Lists what a box had booked in a ledger that the site left behind: by going on without it, or by a restore.
import { defined } from "#domain/defined.ts";
import { type AccountId, type BoxId, rowId } from "#domain/ids.ts";
import { heldPaymentId } from "#domain/money/held-payment.ts";
import { type LostRow, maxLostRowsAtOnce } from "#domain/money/lost-row.ts";
import { contraAccountOf, maxMovementAmount } from "#domain/money/movement.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { holdPayment } from "../money/held-payments.ts";
import { findRow } from "../money/rows.ts";
import { bookToSuspense } from "../money/suspense.ts";
import { recordOfflinePayment } from "../money/tills.ts";
import { loginOf } from "../users.ts";
import { isObserverBox } from "./observers.ts";
import { putBox } from "./upgrades.ts";

export interface LostRowCommands {
  /**
   * Records those of the rows that the ledger lacks. A payment waits for an administrator on the suspense account.
   * Any other row is only named in the audit log, because a journal or a voucher may still bring the same amount.
   */
  "list-lost-rows": { input: { box: BoxId; rows: readonly LostRow[] }; answer: Done };
}

export const lostRowCommands: CommandTable<LostRowCommands> = {
  "list-lost-rows": { decide: listLostRows, ...usualRules.ownBox("none"), repeat: "idempotent" },
};

function listLostRows({ box, rows }: CommandOf<LostRowCommands>, view: View): Done | Refusal {
  const record = view.get(keys.box(box));
  if (!record) return notFound("box", box);
  if (rows.length > maxLostRowsAtOnce) return badInput("rows", "too-many", { n: maxLostRowsAtOnce });
  // The rows' ids name nobody already, and must not be hashed again.
  const secrecy = view.stamp.secrecy && { ...view.stamp.secrecy, namelessAct: (act: string) => act };
  const before = record.lostRows?.n ?? 0;
  let n = before;
  for (const row of rows) {
    const [act, auditAct] = [row.id.slice(0, row.id.lastIndexOf("/")), `lost.${row.id}`];
    if ([row.id, row.bridge, rowId(auditAct, 0)].some((id) => id && findRow(view, id))) continue;
    // An online payment that the state awaits is credited as usual, once its provider is asked.
    if (row.paid?.online && view.get(keys.payment(row.paid.online))) continue;
    const heldId = heldPaymentId(`${box}.lost` as BoxId, ++n);
    // An observer speaks only for its own tills.
    const stamp = {
      at: Math.min(row.at, view.at),
      box: isObserverBox(view) ? box : row.box,
      ...defined({ secrecy }),
    };
    view.part(stamp, (part) =>
      isPayment(row) && row.id === rowId(act, 0)
        ? hold(part, { act, heldId }, row)
        : audit(part, auditAct, row),
    );
  }
  if (n > before) putBox(view, { ...record, lostRows: { at: view.at, n } });
  return done;
}

const isPayment = ({ paid, amount }: LostRow): boolean =>
  paid !== undefined && Number.isSafeInteger(amount) && amount > 0 && amount <= maxMovementAmount;

/** The row keeps its id, so neither a repeated request nor a box's journal credits the payment again. */
function hold(
  view: View,
  { act, heldId }: { act: string; heldId: string },
  { user, amount, paid = {} }: LostRow,
): void {
  const by = { kind: "box", name: view.box } as const;
  const { receipt } = paid;
  const till =
    paid.till &&
    recordOfflinePayment(view, by, paid.till.name, {
      act: "paid",
      forms: { [paid.till.form]: amount },
      receipt: receipt ?? true,
    });
  const against: AccountId = contraAccountOf(
    till
      ? { movement: "till-payment", till: till.name }
      : { movement: paid.online ? "online-payment" : "top-up" },
  );
  const held = { id: heldId, box: view.box, user, amount, at: view.at };
  const vat = holdPayment(view, { ...held, ...defined({ till: till?.name, receipt }) });
  const row = { kind: "top-up", by, user, login: loginOf(view, user), ...vat, ...defined({ till }) } as const;
  bookToSuspense(view, { act, amount, against, row, why: "box-returned" });
}

function audit(view: View, act: string, { user, amount, budget }: LostRow): void {
  view.append(act, {
    kind: "audit",
    act: "entry lost",
    by: { kind: "box", name: view.box },
    subject: loginOf(view, user),
    changes: [
      { field: "amount", after: amount },
      ...(budget ? [{ field: "budget" as const, after: budget }] : []),
    ],
  });
}
