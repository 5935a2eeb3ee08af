// Collects the payments that a provider's statement is compared with. They come from the ledger, so the
// statement can be of any age.

import { dateAt } from "#domain/calendar.ts";
import { type ContractName, type PaymentId, paymentPrefixAt } from "#domain/ids.ts";
import { noContract } from "#domain/money/booked-payment.ts";
import { money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { userNameOf } from "#http/person-names.ts";
import { describeRefusedRows, describeUnused } from "#http/refused-rows.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import { findUnused } from "#runtime/sheets/unused.ts";
import type { Language } from "#words/index.ts";
import type { PaymentDifferenceView, StatementComparison } from "./routes/payments.ts";
import type { PaymentsContext } from "./service.ts";
import { readStatement } from "./statement-parser.ts";
import { compareStatement, type StatementLine } from "./statement-reconciliation.ts";

/**
 * Maximum status requests to the provider in one comparison. Remaining payments are left to the regular
 * polling.
 */
const maxStatusRequests = 200;
/** Lines looked up before yielding to the event loop. */
const linesPerBatch = 200;
/** The longest possible day, when the clocks go back. */
const longestDayMs = 25 * 60 * 60_000;

const isCredited = ({ state, mode }: Payment): boolean => state === "paid" && mode === "live";

/** Lists the differences between the lines of a statement and the payments of its contract. */
async function compareWithPayments(
  context: PaymentsContext,
  contract: ContractName,
  lines: readonly StatementLine[],
): Promise<PaymentDifferenceView[]> {
  const listed = await findListedPayments(context, contract, lines);
  const credited = [...listed.values()].filter(isCredited);
  const others = (await creditedOnSameDays(context, credited)).filter(
    (payment) => payment.contract === contract && !listed.has(payment.id),
  );
  const users = new Map([...listed.values(), ...others].map(({ id, user }) => [id as string, user]));
  return compareStatement(lines, [...credited, ...others], context.zone).map((difference) => {
    const user = users.get(difference.payment);
    const login = user && context.accounting.query({ name: "user", id: user })?.login;
    return { ...difference, ...(login ? { login } : {}), ...userNameOf(context, { user, login }) };
  });
}

/**
 * Finds the payments that are listed in a provider's statement. If the box does not have one of them recorded
 * as paid, it first fetches that payment's current status from the provider.
 */
async function findListedPayments(
  context: PaymentsContext,
  contract: ContractName,
  lines: readonly StatementLine[],
): Promise<ReadonlyMap<string, Payment>> {
  const { accounting, payments } = context;
  // A payment also counts as this payment contract's in two other cases. It names no contract, as in older
  // ledger rows. Or it names a contract that no longer exists, which might have been set up again under
  // another name.
  const isOurs = ({ contract: own }: Payment): boolean =>
    own === contract || own === noContract || !accounting.query({ name: "payment-contract", contract: own });
  const listed = new Map<string, Payment>();
  let statusRequests = 0;
  for (const [place, line] of lines.entries()) {
    if (place % linesPerBatch === linesPerBatch - 1) await yieldToEventLoop();
    const payment = payments.records.find(line.payment as PaymentId);
    if (!payment || !isOurs(payment)) continue;
    const { id, user, state } = payment;
    const needsRefresh = state !== "paid" && statusRequests++ < maxStatusRequests;
    if (needsRefresh) await payments.act("ask", { payment: id, user });
    listed.set(id, (needsRefresh && payments.records.find(id, user)) || payment);
  }
  return listed;
}

/** Returns all credited payments that began on the same day as any payment in `credited`. */
async function creditedOnSameDays(
  { payments, zone }: PaymentsContext,
  credited: readonly Payment[],
): Promise<readonly Payment[]> {
  const days = new Map(credited.map(({ at }) => [dateAt(at, zone), at]));
  const found = new Map<PaymentId, Payment>();
  let searchedUntil = 0;
  for (const at of [...days.values()].sort((a, b) => a - b)) {
    const from = Math.max(searchedUntil, at - longestDayMs);
    searchedUntil = at + longestDayMs;
    for (const page of payments.records.credited(paymentPrefixAt(from), paymentPrefixAt(searchedUntil))) {
      for (const payment of page) if (days.has(dateAt(payment.at, zone))) found.set(payment.id, payment);
      await yieldToEventLoop();
    }
  }
  return [...found.values()];
}

/** Reads a provider's statement from a file, and compares it with the payments of the contract. */
export async function compareStatementFile(
  context: PaymentsContext,
  contract: ContractName,
  document: AsyncIterable<Uint8Array>,
  language: Language,
): Promise<StatementComparison | Refusal> {
  const { accounting, clock, currency, payments } = context;
  if (!accounting.query({ name: "payment-contract", contract })) return notFound("contract", contract);
  const sheet = await openList(document, clock);
  if (isRefusal(sheet)) return sheet;
  const file = readStatement(sheet.rows, {
    currency,
    amountHere: (id) => payments.records.find(id as PaymentId)?.amount,
  });
  if (!file) return badInput("file", "no-statement");
  const { lines, refused, others, inCents } = file;
  return {
    lines: lines.length,
    total: money(lines.reduce((sum, { amount = 0, refunded = 0 }) => sum + amount - refunded, 0)),
    differences: await compareWithPayments(context, contract, lines),
    refused: describeRefusedRows(language, "import.statement", refused),
    ...describeUnused(language, findUnused(sheet, [file.table])),
    others,
    inCents,
  };
}
