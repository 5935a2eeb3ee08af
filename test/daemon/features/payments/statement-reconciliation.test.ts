// Tests reconciling a provider's statement: differences are listed, and unreadable lines are reported.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PaymentId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { readStatement } from "#features/payments/statement-parser.ts";
import { compareStatement } from "#features/payments/statement-reconciliation.ts";

const id = (n: number): PaymentId => `QN${String(n).padStart(26, "0")}` as PaymentId;
const noon = Date.UTC(2026, 4, 4, 10);
const paid = (n: number, euros: number, more: { at?: number; reversed?: number } = {}) => ({
  id: id(n),
  amount: money(euros * 10_000),
  at: more.at ?? noon,
  reversed: money((more.reversed ?? 0) * 10_000),
});

/** Compares statement lines with credited payments. `#3` in a line stands for the id of payment 3. */
function compare(lines: readonly string[], credited: readonly ReturnType<typeof paid>[]) {
  const rows = lines.map((line, i) => ({
    row: i + 1,
    cells: line.replace(/#(\d)/, (_, n) => id(Number(n))).split(";"),
  }));
  const file = readStatement(rows, {
    currency: "EUR",
    amountHere: (payment) => credited.find((each) => each.id === payment)?.amount,
  });
  if (!file) return undefined;
  const differences = compareStatement(file.lines, credited, "Europe/Paris").map(
    ({ kind, payment, here, there }) =>
      `${Number(payment.slice(2))} ${kind} ${[here, there].map((amount) => (amount === undefined ? "-" : amount / 10_000)).join(" ")}`,
  );
  return {
    differences,
    refused: file.refused.map(({ row, why }) => `${row} ${why}`),
    others: file.others,
    inCents: file.inCents,
  };
}

test("checking a payment provider's statement against the ledger reports missing, unknown, duplicate and mismatched payments", () => {
  const lines = [
    "id;Converted Amount;Amount Refunded;Amount;Fee;Card CVC Status;Status;payment (metadata)",
    "ch_1;9.00;0.00;10.00;0.30;fail;Paid;#1",
    "ch_2;;;500.00;;;Paid;order #2",
    "ch_3;;;500;;;Paid;#3",
    "ch_4;;;5.00;;;Failed;#4",
    "ch_5;;;5.00;;;Paid;#5",
    "ch_6;;;7.00;;;Paid;somebody else's",
    "ch_7;;;5,00;;;Paid;#8",
    "ch_8;;;5,00;;;Paid;#8",
  ];
  const credited = [
    paid(1, 10),
    paid(2, 5),
    paid(3, 5),
    paid(6, 5),
    paid(7, 5, { at: noon + 3 * 24 * 3_600_000 }),
    paid(8, 5),
  ];
  assert.deepEqual(compare(lines, credited), {
    differences: ["2 amount 5 500", "3 amount 5 500", "5 not-here - 5", "8 amount 5 10", "6 not-there 5 -"],
    refused: [],
    others: 1,
    inCents: false,
  });
});

test("an unreadable row in a payment provider's statement is reported and never counted as matching", () => {
  const lines = [
    "Référence;Montant;Devise;Statut",
    "#1;cinq;EUR;Payé",
    "#2;5,00;USD;Payé",
    "#3;5,00;EUR;À l'étude",
    "#4;;EUR;Payé",
    "#5;5;00;EUR;Payé",
  ];
  const { differences, refused } =
    compare(
      lines,
      [1, 2, 3, 4, 5].map((n) => paid(n, 5)),
    ) ?? assert.fail();
  assert.deepEqual(refused, ["2 bad-credit", "3 currency", "4 bad-state", "5 bad-credit", "6 extra-cells"]);
  assert.equal(differences.length, 5);
});

test("statements of the payment provider Lyra are read in cents, and a refund missing from the ledger is reported", () => {
  const lines = [
    "TITRE;DEMO;260504_02:05:00;TABLE_V3",
    "ENTETE;ORDER_ID;AMOUNT;CURRENCY_CODE;OPERATION_TYPE;TRANSACTION_STATUS",
    "TRANSACTION;#1;1000;978;DT;REFUSED",
    "TRANSACTION;#1;1000;978;DT;CAPTURED",
    "TRANSACTION;#1;400;978;CT;CAPTURED",
    "TRANSACTION;#2;400;978;CT;CAPTURED",
    "TRANSACTION;#3;5;978;DT;CAPTURED",
    "FIN",
  ];
  const earlier = { at: noon - 9 * 24 * 3_600_000 };
  const credited = [paid(1, 10), paid(2, 10, { ...earlier, reversed: 4 }), paid(3, 5), paid(4, 5, earlier)];
  assert.deepEqual(compare(lines, credited), {
    differences: ["1 amount 10 6", "3 amount 5 0.05"],
    refused: [],
    others: 0,
    inCents: true,
  });
});

test("whole numbers in a payment provider's statement are read as cents only if the payments confirm it and no header says euros", () => {
  const credited = [paid(1, 10), paid(2, 5)];
  const read = (head: string, ...amounts: number[]) =>
    compare([`Ref;${head}`, ...amounts.map((amount, i) => `#${i + 1};${amount}`)], credited);
  assert.deepEqual(
    [read("Montant", 1000, 500)?.inCents, read("Montant", 1000, 500)?.differences],
    [true, []],
  );
  assert.deepEqual(read("Montant", 10, 500)?.differences, ["2 amount 5 500"]);
  assert.equal(read("Montant (€)", 1000, 500)?.differences.length, 2);
});

test("a payment provider's statement without amounts is refused", () => {
  assert.equal(compare(["name;login", "Amélie;amelie"], []), undefined);
  assert.deepEqual(
    compare(["Montant total;10,00", "Référence;Montant;Résultat", "#1;10,00;A"], [])?.differences,
    [],
  );
});
