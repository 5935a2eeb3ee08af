// Sample commands about money for `kept-fields.test.ts`.
import {
  type CommandId,
  type ContractName,
  type PaymentId,
  paymentCreditCommandId,
  type ReservationId,
  type RowId,
  refundCommandId,
  reversalCommandId,
  rowId,
  suspenseAccount,
  type TillName,
  takeBackCommandId,
  type UserId,
  undoIdOf,
} from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { contraAccountOf } from "#domain/money/movement.ts";
import { chargeIdOf } from "#domain/money/refund-amount.ts";
import { noAmounts, type TillState } from "#domain/money/till.ts";
import type { LatePageCommands } from "#state/decide/jobs/late-pages.ts";
import type { BudgetMemberCommands } from "#state/decide/limits/budget-members.ts";
import type { BudgetOpeningCommands } from "#state/decide/limits/budget-opening.ts";
import type { BudgetCommands } from "#state/decide/limits/budgets.ts";
import type { PayerCommands } from "#state/decide/limits/payers.ts";
import type { ActivityMoveCommands } from "#state/decide/money/activity-move.ts";
import type { BookCorrectionCommands } from "#state/decide/money/book-corrections.ts";
import type { BookkeepingCommands } from "#state/decide/money/bookkeeping.ts";
import type { ChargeMoveCommands } from "#state/decide/money/charge-move.ts";
import type { DebtCommands } from "#state/decide/money/debts.ts";
import type { GrantPlanCommands } from "#state/decide/money/grant-plans.ts";
import type { HeldPaymentCommands } from "#state/decide/money/held-payments.ts";
import { contraLeg } from "#state/decide/money/legs.ts";
import type { MonthClosingCommands } from "#state/decide/money/month-closing.ts";
import type { PayOutCommands } from "#state/decide/money/pay-outs-and-transfers.ts";
import type { PaymentFindingCommands } from "#state/decide/money/payment-findings.ts";
import type { PaymentCommands } from "#state/decide/money/payments.ts";
import type { RefundCommands } from "#state/decide/money/refund.ts";
import type { RefundRequestCommands } from "#state/decide/money/refund-requests.ts";
import type { SuspenseCommands } from "#state/decide/money/suspense-clearing.ts";
import type { TakeBackCommands } from "#state/decide/money/take-backs.ts";
import type { TillCountCommands } from "#state/decide/money/till-opening-and-closing.ts";
import type { TillShortageCommands } from "#state/decide/money/till-shortages.ts";
import type { TillCommands } from "#state/decide/money/tills.ts";
import type { CreditCommands } from "#state/decide/money/top-ups-and-corrections.ts";
import type { VatCommands } from "#state/decide/money/vat-setting.ts";
import type { VoucherCommands } from "#state/decide/money/vouchers.ts";
import type { ActivityMemberCommands } from "#state/migrations/activity-members.ts";
import { keys } from "#state/storage/keys.ts";
import { settleUnconfirmed, unknownReservation } from "./jobs/unconfirmed-print.ts";
import { by, contract, debtor, j1, last, type Samples, visitor } from "./kept-fields-fixtures.ts";
import { closingOf, frenchBookkeeping } from "./limits/budget-fixtures.ts";
import { amelie, asAmelie, byBox, desk, printedEvidence } from "./school.ts";
import { box, type World } from "./world.ts";

const letters = { kind: "department", name: "letters" } as const;

type MoneyCommands = CreditCommands &
  TakeBackCommands &
  BudgetCommands &
  HeldPaymentCommands &
  SuspenseCommands &
  ChargeMoveCommands &
  ActivityMoveCommands &
  MonthClosingCommands &
  BudgetMemberCommands &
  ActivityMemberCommands &
  BudgetOpeningCommands &
  PayerCommands &
  GrantPlanCommands &
  PayOutCommands &
  DebtCommands &
  RefundCommands &
  RefundRequestCommands &
  BookkeepingCommands &
  VatCommands &
  BookCorrectionCommands &
  TillCommands &
  TillCountCommands &
  TillShortageCommands &
  VoucherCommands &
  LatePageCommands &
  PaymentCommands &
  PaymentFindingCommands;

/** Adds a waiting payment of Amélie's, as a box that came back with a token leaves it, and returns its id. */
function holdPayment(world: World): string {
  const held = { id: `${box}.${world.revision}`, box, user: amelie, amount: money(1), at: world.now };
  world.apply(new Map([[`/q/held-payment/${held.id}`, held]]));
  return held.id;
}

/** Adds the row of a payment that was beyond its box's limit, and returns its id. */
function suspendPayment(world: World): RowId {
  const id = rowId(`beyond-${world.revision}`, 0);
  const legs = [
    contraLeg(suspenseAccount, money(-1)),
    contraLeg(contraAccountOf({ movement: "top-up" }), money(1)),
  ];
  const row = { id, at: world.now, box, by, legs, user: amelie, login: "amelie" };
  world.apply(new Map([[`/k/row/${id}`, { ...row, kind: "top-up", suspense: "box-takes-no-more" }]]));
  return id;
}

export const moneySamples: Samples<keyof MoneyCommands> = {
  "set-budget": (_, n) => ({
    by,
    owner: letters,
    change: n % 2 ? { pays: true } : { refill: { way: "add", amount: money(100), span: "day", zone: "UTC" } },
  }),
  "allocate-budget": (world) => ({
    by,
    id: `ab-${world.revision}` as CommandId,
    owner: letters,
    amount: money(10_000),
    reason: "term",
  }),
  "refill-budget": () => ({ by: byBox, owner: letters }),
  "list-month-budgets": (_, n) => ({ by, closing: closingOf("2025-12"), list: "l", n, budgets: [] }),
  "set-bookkeeping": () => ({ by, settings: frenchBookkeeping }),
  "close-month": () => ({ by, closing: closingOf("2025-12") }),
  "remove-budget": () => ({ by, owner: letters }),
  "open-budgets": () => ({
    by,
    budgets: [{ owner: { kind: "department", name: "Optics" }, change: { pays: true } }],
  }),
  "open-budget": (world) => ({
    by,
    id: `ob-${world.revision}` as CommandId,
    owner: letters,
    amount: money(100),
    reason: "imported",
  }),
  "convert-quota": (world) => ({
    by,
    id: `cq-${world.revision}` as CommandId,
    owner: letters,
    reason: "left",
  }),
  "merge-activity-member": () => ({ by: byBox, member: amelie }),
  "set-budget-member": (_, n) => ({ by, owner: letters, member: amelie, isMember: n % 3 > 0 }),
  "set-payer": (_, n) => ({
    by,
    owner: n % 2 ? { kind: "user", name: amelie } : { kind: "group", name: "staff" },
    setting: { pays: (["department", "department:letters", "credit"] as const)[n % 3] ?? "credit" },
  }),
  "set-till": (_, n) => ({ by, till: { ...desk, title: `${n}` } }),
  "remove-till": (_, n) => ({ by, till: n % 4 ? ("none" as TillName) : desk.name }),
  "open-till": (world, n) => ({
    by,
    id: `to-${world.revision}` as CommandId,
    till: desk.name,
    float: money(n),
  }),
  "empty-till": (world) => ({
    by,
    id: `te-${world.revision}` as CommandId,
    till: desk.name,
    amounts: { ...noAmounts, cash: money(1) },
  }),
  "close-till": (world, n) => ({
    by,
    id: `tc-${world.revision}` as CommandId,
    till: desk.name,
    counted: { ...noAmounts, cash: money(n) },
    left: money(0),
  }),
  "correct-till-count": (world, n) => ({
    by,
    till: desk.name,
    count: 1,
    lines: (world.get(keys.tillState(desk.name)) as TillState | undefined)?.lines ?? 0,
    recount: { line: 1, counted: { ...noAmounts, cash: money(n + 1) }, left: money(0) },
    reason: "Typo",
  }),
  "explain-till-shortage": (_, n) => ({ by, till: desk.name, line: n + 1, reason: "Wrong change" }),
  "close-till-periods": () => ({ by, till: desk.name }),
  "report-unclaimed": (world, n) => ({
    by,
    id: `tu-${world.revision}` as CommandId,
    till: desk.name,
    unclaimed: { at: n, coins: 1 },
  }),
  "hand-out-receipt": (world) => ({
    by,
    till: desk.name,
    payment:
      world.rows.find((row) => row.kind === "top-up" && row.till?.act === "paid")?.id ?? ("none/0" as RowId),
  }),
  "take-back": (world) => {
    const paid =
      world.rows.findLast((row) => row.kind === "top-up" && row.till?.act === "paid")?.id ??
      ("none/0" as RowId);
    return { by, id: takeBackCommandId(paid), till: desk.name, payment: paid, reason: "error" };
  },
  "pay-out-cash": (world) => ({
    by,
    id: `tp-${world.revision}` as CommandId,
    till: desk.name,
    user: amelie,
    amount: money(1),
    reason: "left",
  }),
  "set-vat": (_, n) => ({ by, vat: { due: n % 2 ? "print" : "payment", permille: 200 } }),
  "correct-books": () => ({ by, corrections: [] }),
  "add-vouchers": (_, n) => ({
    by,
    batch: { id: "b1", title: "Prize" },
    cards: [{ index: `v${n}`, amount: money(100) }],
  }),
  "end-vouchers": (_, n) => ({ by, batch: n % 9 === 1 ? "b1" : "none" }),
  "redeem-voucher": (world) => ({
    by,
    id: `vr-${world.revision}` as CommandId,
    user: amelie,
    voucher: last(world, "/q/voucher/"),
  }),
  "give-voucher": (world) => ({
    by,
    id: `vg-${world.revision}` as CommandId,
    user: visitor,
    batch: { id: "b2", title: "Rest" },
    voucher: `vr${world.revision}`,
  }),
  "top-up": (world, n) => {
    const isOpen = (world.get(keys.tillState(desk.name)) as TillState | undefined)?.open !== undefined;
    const paid = { by, id: `c${n}` as CommandId, user: amelie, amount: money(1_000), reason: "cash" };
    return { ...paid, ...(isOpen ? { till: { name: desk.name, form: "cash" } } : {}) };
  },
  "carry-over": (_, n) => ({
    by,
    id: `co${n}` as CommandId,
    user: amelie,
    amount: money(100),
    reason: "Gespage",
  }),
  "take-back-top-up": (world) => {
    const paid = world.rows.findLast(
      (row) => row.kind === "top-up" && !row.till && !row.corrects && !row.means,
    );
    const payment = (paid?.id.split("/")[0] ?? "none") as CommandId;
    return { by, id: undoIdOf(payment), user: amelie, payment, reason: "undone" };
  },
  "take-back-grant": (world, n) => ({
    by,
    id: `tg-${world.revision}` as CommandId,
    user: amelie,
    amount: money(n % 100),
    next: "2099-01-01",
    zone: "UTC",
    reason: "undone",
  }),
  "grant-credit": (_, n) => ({
    by,
    id: `g${n}` as CommandId,
    user: amelie,
    amount: money(100),
    next: "2099-01-01",
    zone: "UTC",
    reason: "new term",
  }),
  "book-grants": () => ({ by: byBox, users: [amelie] }),
  "set-grant-plan": (_, n) => ({
    by,
    group: "staff",
    plan: { amount: money(100 + n), span: "month", zone: "UTC" },
  }),
  adjust: (_, n) => ({ by, id: `a${n}` as CommandId, user: amelie, amount: money(-100), reason: "mistake" }),
  "move-to-activity": (world) => {
    const ended = world.rows.findLast((row) => row.kind === "job") ?? { job: j1 };
    return { by, job: ended.job, reservation: chargeIdOf(ended), activity: "" };
  },
  "move-charge": (world) => {
    const charge = world.rows.findLast((row) => row.kind === "charge");
    const reservation = (charge?.kind === "charge" && charge.reservation) || ("r" as ReservationId);
    const purse = charge?.kind === "charge" && charge.purse ? "credit" : "department:letters";
    return { by, id: refundCommandId(reservation), user: amelie, reservation, purse, reason: "wrong payer" };
  },
  refund: (world) => {
    const charge = world.rows.findLast((row) => row.kind === "charge");
    const reservation = (charge?.kind === "charge" && charge.reservation) || ("r" as ReservationId);
    return {
      by,
      id: refundCommandId(reservation),
      user: amelie,
      reservation,
      amount: money(1),
      reason: "a stain",
    };
  },
  "set-payment-contract": (_, n) => ({
    by,
    contract: { name: contract, provider: "stripe", title: `${n}` },
    secrets: { key: `${n}` },
  }),
  "learn-payment-statuses": (_, n) => ({ by, contract, statuses: { waiting: [], unpaid: [], paid: `${n}` } }),
  "remove-payment-contract": (_, n) => ({ by, contract: n % 9 ? ("other" as ContractName) : contract }),
  "begin-payment": (world, n) => ({
    by,
    payment: {
      id: `QN${n % 20}` as PaymentId,
      contract,
      mode: "live",
      user: amelie,
      amount: money(10_000),
      state: "open",
      box,
      at: world.now,
      until: world.now,
    },
  }),
  "change-payment": (world, n) => ({
    by,
    payment: last(world, "/q/payment/") as PaymentId,
    change: { page: `${n}` },
  }),
  "credit-payment": (world) => {
    const payment = last(world, "/q/payment/") as PaymentId;
    return {
      by,
      id: paymentCreditCommandId(payment),
      payment,
      user: amelie,
      amount: money(10_000),
      reason: "Stripe",
    };
  },
  "reverse-payment": (world, n) => {
    const payment = last(world, `/q/paid/${amelie}/`) as PaymentId;
    return {
      by,
      id: reversalCommandId(payment, n),
      payment,
      user: amelie,
      total: money(n),
      reason: "Stripe",
    };
  },
  "record-payment-finding": (_, n) => ({
    by,
    finding: {
      id: `${n % 3}`,
      kind: "unreadable",
      contract,
      payment: `QNF${n}` as PaymentId,
      amount: money(n + 1),
    },
  }),
  "withdraw-payment-finding": (_, n) => ({ by, finding: `${n % 9}` }),
  "settle-payment-finding": (_, n) => ({
    by,
    finding: `${n % 3}`,
    reason: "checked",
    ...(n % 2 ? { user: amelie } : {}),
  }),
  "request-refund": (_, n) => ({
    by: asAmelie,
    user: amelie,
    request: {
      reservation: `r${n % 50}`,
      job: "j1",
      pages: 1,
      printed: 2,
      amount: money(1),
      reason: "a stain",
    },
  }),
  "decide-refund": (world, n) => ({
    by,
    user: amelie,
    reservation: last(world, "/q/refund/") as ReservationId,
    amount: money(0),
    reason: `${n}`,
  }),
  "pay-out": (_, n) => ({
    by,
    id: `o${n}` as CommandId,
    user: amelie,
    amount: money(1),
    reason: "transfer 12",
  }),
  "clear-suspense": (world) => ({ by, row: suspendPayment(world), how: "payer", reason: "checked" }),
  "book-held-payment": (world, n) => ({
    by,
    id: `h${n}` as CommandId,
    payment: holdPayment(world),
    reason: "paid",
  }),
  "dismiss-held-payment": (world) => ({ by, payment: holdPayment(world), reason: "entered by hand" }),
  "settle-debt": (_, n) => ({
    by,
    id: `d${n}` as CommandId,
    user: debtor,
    amount: money(1),
    how: "written-off",
    reason: "gone",
  }),
  transfer: (world, n) => ({
    by: asAmelie,
    id: `t${n}` as CommandId,
    user: amelie,
    to: world.get("/q/login/local/bob") as UserId,
    amount: money(1),
    reason: "a gift",
  }),
  "set-transfers": (_, n) => ({ by, open: n % 5 > 0 }),
  "settle-late-pages": (world, n) => ({
    by,
    reservation: settleUnconfirmed(world, `j${world.revision}`) ?? unknownReservation,
    evidence: printedEvidence(1 + (n % 3), "canceled"),
  }),
  "approve-charge": () => ({ by, job: j1 }),
};
