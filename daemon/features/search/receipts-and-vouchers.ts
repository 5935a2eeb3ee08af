// Finds receipts and batches of vouchers for the search.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import type { VoucherBatch } from "#domain/money/voucher.ts";
import { refuseIfSpent } from "#domain/money/voucher.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { findReceipts } from "#features/tills/index.ts";
import { findVoucher } from "#features/vouchers/index.ts";
import { formatDate, formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { type Finder, joinDetails, maxResultsOfKind, referenceOf } from "./finder.ts";
import type { SearchResultView } from "./routes.ts";

/** What a receipt prints before its number, as in "Receipt 12" or "Reçu, réf. 12", without accents. */
const receiptLabel = /^((receipt|recu|r[ei]f|n[o°º])[.,\s]+)*/;

const withoutLabel = (text: string): string => foldForSearch(text).replace(receiptLabel, "");

interface Receipt {
  readonly number: string;
  readonly name: string | undefined;
  readonly payer: User | undefined;
  readonly amount: number;
  readonly at: number;
}

const toReceiptResult = (
  { currency, zone }: Core,
  { number, name, payer, amount, at }: Receipt,
  language: Language,
): SearchResultView => ({
  kind: "receipt",
  id: number,
  title: say(language, "till.receipt.number", { number }),
  detail: joinDetails(name, formatMoney(language, money(amount), currency), formatDate(language, at, zone)),
  isExact: true,
  ...defined({ person: payer && referenceOf(payer) }),
});

/** A till's receipts begin with its name, such as `desk-12`. */
export const findTillReceipts: Finder = async (core, text, { language }) => {
  const { accounting } = core;
  const [, name, serial] = /^(.+)-([a-z]*\d+)$/.exec(withoutLabel(text)) ?? [];
  if (!serial) return [];
  const { till, state } =
    accounting.query({ name: "tills" }).find(({ till }) => foldForSearch(till.name) === name) ?? {};
  const found = till && (await findReceipts(core, till.name, `${till.name}-${serial.toUpperCase()}`));
  if (!found || isRefusal(found)) return [];
  return found.receipts.map(({ receipt: number, login, ...receipt }) => {
    const payer = accounting.query({ name: "login-holder", login, at: receipt.at });
    return {
      ...toReceiptResult(core, { ...receipt, number, payer }, language),
      ...(state?.open && till.box === core.box && { till: till.name }),
    };
  });
};

/** The receipts of the portal and of a photocopy bear the number of their ledger row. */
export const findLedgerReceipts: Finder = (core, text, { language }) => {
  const { accounting, books } = core;
  const number = withoutLabel(text);
  if (!/^[1-9]\d*$/.test(number) || Number(number) > books.rowCount) return [];
  const [entry] = books.entries({ before: Number(number) + 1 });
  if (entry?.seq !== Number(number) || (entry.row.kind !== "charge" && entry.row.kind !== "top-up"))
    return [];
  const { user, login, legs, at } = entry.row;
  // A row whose login was erased must not lead to its person.
  const payer = login ? accounting.query({ name: "user", id: user }) : undefined;
  const amount = Math.abs(legs[0]?.amount ?? 0);
  return [toReceiptResult(core, { number, name: payer?.name, payer, amount, at }, language)];
};

/** Finds batches by their title, or by the code of one of their vouchers. */
export const findVoucherBatches: Finder = (core, text, { language }) => {
  const { accounting, clock, currency, zone } = core;
  const toResult = ({ id, title, amount, madeAt }: VoucherBatch, state?: string): SearchResultView => ({
    kind: "vouchers",
    id,
    title,
    detail: joinDetails(
      amount !== undefined && formatMoney(language, amount, currency),
      state ?? formatDate(language, madeAt, zone),
    ),
  });
  const batches = accounting.query({ name: "voucher-batch-records" });
  const { voucher } = findVoucher(core, text) ?? {};
  const batch = batches.find(({ id }) => id === voucher?.batch);
  if (voucher && batch) {
    const spent = refuseIfSpent(voucher, batch, clock.now());
    const state = spent
      ? refusalSentence(language, spent, currency, zone)
      : say(language, "search.voucher.unused");
    return [{ ...toResult({ ...batch, amount: voucher.amount }, state), isExact: true }];
  }
  const words = splitSearchWords(text);
  return batches
    .filter(({ id, title }) => id === text || containsAllWords(foldForSearch(title), words))
    .slice(0, maxResultsOfKind)
    .map((each) => toResult(each));
};
