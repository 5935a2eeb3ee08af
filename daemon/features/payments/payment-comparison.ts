// Collects the payments that a provider's statement is compared with. They come from the ledger, so the statement can be of any age.
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { money } from "../../domain/money.ts";
import { rowSentences } from "../../http/refused-rows.ts";
import { readSheetApart } from "../../runtime/sheets/sheet-reader.ts";
import type { Language } from "../../words/index.ts";
import { readStatement } from "./statement-file.ts";
import type { PaymentDifferenceView, StatementComparison } from "./routes/payments.ts";
import { noContract } from "../../domain/booked-payment.ts";
import { dateAt } from "../../domain/calendar.ts";
import { type ContractName, type PaymentId, paymentPrefixAt } from "../../domain/ids.ts";
import type { Payment } from "../../domain/payment.ts";
import { compareStatement, type StatementLine } from "./statement.ts";
import type { PaymentsContext } from "./service.ts";

/** Questions of one comparison: the others are asked for in their turn. */
const maxQuestions = 200;
/** Lines that are looked up before other work gets its turn. */
const linesAtOnce = 200;
/** No day is longer, also where the clocks change. */
const longestDayMs = 25 * 60 * 60_000;

const isCredited = ({ state, mode }: Payment): boolean => state === "paid" && mode === "live";

/** Lists the differences between the lines of a statement and the payments of its contract. */
async function compareWithPayments(
  deps: PaymentsContext,
  contract: ContractName,
  lines: readonly StatementLine[],
): Promise<PaymentDifferenceView[]> {
  const named = await findNamed(deps, contract, lines);
  const credited = [...named.values()].filter(isCredited);
  const others = (await creditedOnSameDays(deps, credited)).filter(
    (payment) => payment.contract === contract && !named.has(payment.id),
  );
  const users = new Map([...named.values(), ...others].map(({ id, user }) => [id as string, user]));
  return compareStatement(lines, [...credited, ...others], deps.zone).map((difference) => {
    const user = users.get(difference.payment);
    const login = user && deps.accounting.query({ name: "user", id: user })?.login;
    return { ...difference, ...(login ? { login } : {}) };
  });
}

/** Finds the payments that the lines name. For one that is paid there and not here, the provider is asked first. */
async function findNamed(
  deps: PaymentsContext,
  contract: ContractName,
  lines: readonly StatementLine[],
): Promise<ReadonlyMap<string, Payment>> {
  const { accounting, payments, clock } = deps;
  // Older rows name no contract, and a contract may have been entered again under another name.
  const isOurs = ({ contract: own }: Payment): boolean =>
    own === contract || own === noContract || !accounting.query({ name: "payment-contract", contract: own });
  const named = new Map<string, Payment>();
  let questions = 0;
  for (const [place, line] of lines.entries()) {
    if (place % linesAtOnce === linesAtOnce - 1) await clock.sleep(0);
    const payment = payments.records.find(line.payment as PaymentId);
    if (!payment || !isOurs(payment)) continue;
    const { id, user, state } = payment;
    const isAsked = state !== "paid" && questions++ < maxQuestions;
    if (isAsked) await payments.act("ask", { payment: id, user });
    named.set(id, (isAsked && payments.records.find(id, user)) || payment);
  }
  return named;
}

/** Returns all credited payments that began on a day on which one of these did. */
async function creditedOnSameDays(
  { payments, clock, zone }: PaymentsContext,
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
      await clock.sleep(0);
    }
  }
  return [...found.values()];
}

/** Reads a provider's statement from a file, and compares it with the payments of the contract. */
export async function compareStatementFile(
  deps: PaymentsContext,
  contract: ContractName,
  document: AsyncIterable<Uint8Array>,
  language: Language,
): Promise<StatementComparison | Refusal> {
  const { accounting, clock, currency, payments } = deps;
  if (!accounting.query({ name: "payment-contract", contract }))
    return refuse("no-such-thing", { kind: "contract", name: contract });
  const rows = await readSheetApart(document, clock);
  if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
  const file = readStatement(rows, {
    currency,
    amountHere: (id) => payments.records.find(id as PaymentId)?.amount,
  });
  if (!file) return refuse("bad-input", { field: "file", detail: "no-statement" });
  const { lines, refused, others, inCents } = file;
  return {
    lines: lines.length,
    total: money(lines.reduce((sum, { amount = 0, refunded = 0 }) => sum + amount - refunded, 0)),
    differences: await compareWithPayments(deps, contract, lines),
    refused: rowSentences(language, "import.statement", refused),
    others,
    inCents,
  };
}
