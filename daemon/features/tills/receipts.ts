// Finds the receipts of a till, and hands them out on paper or by mail.
import type { HandedReceiptView, TillReceiptView } from "./routes.ts";
import { noSuchTill, receiptLine, titleOf } from "./views.ts";
import { defined } from "../../domain/defined.ts";
import { rowId, type RowId, takenBackOf, type TillName } from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { payForms, type TillReceipt } from "../../domain/till.ts";
import type { User } from "../../domain/user.ts";
import { formatDate, formatMoney } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import type { Core } from "../../core.ts";

interface HandOut {
  readonly payment: RowId;
  readonly mail?: boolean;
  readonly by: Parameters<Core["accounting"]["execute"]>[0]["by"];
  readonly language: Language;
}

export async function handOut(
  deps: Core,
  name: TillName,
  { payment, mail, by, language }: HandOut,
): Promise<HandedReceiptView | Refusal> {
  const { accounting, mailer } = deps;
  const paid = paymentOf(deps, name, payment);
  const user = paid && accounting.query({ name: "user", id: paid.user });
  if (!paid || !user) return refuse("no-such-thing", { kind: "receipt", name: payment });
  if (mail && user.email === undefined) return refuse("bad-input", { field: "email", detail: "missing" });
  if (mail && !mailer.isSetUp) return refuse("mail-failed", { detail: "mail-not-set-up" });
  const handed = await accounting.execute({ name: "hand-out-receipt", by, till: name, payment });
  if (isRefusal(handed)) return handed;
  const { receipt, amount, form, at, balance, vat, moreVat } = paid;
  const issuer = accounting.query({ name: "issuer", box: deps.box, at });
  const view: HandedReceiptView = {
    receipt,
    duplicate: !handed.first,
    till: titleOf(deps, name),
    name: user.name,
    login: user.login,
    amount,
    form,
    at,
    by: accounting.query({ name: "user-by-login", login: paid.by })?.name ?? paid.by,
    balance,
    ...defined({ issuer, vat, moreVat: moreVat && [...moreVat] }),
  };
  if (mail) await mailReceipt(deps, user, view, language);
  return view;
}

/** Among the last receipts, or in the ledger. */
function paymentOf(deps: Core, name: TillName, id: RowId): TillReceipt | undefined {
  const recent = deps.accounting
    .query({ name: "till", till: name })
    ?.state?.recent.find(({ row }) => row === id);
  const row = recent ? undefined : deps.books.entry(id)?.row;
  return row?.till?.name === name ? receiptOfRow(deps, row) : recent;
}

function receiptOfRow(
  { books }: Core,
  { id, legs, till, user, at, by, vat, moreVat }: MoneyRow,
): TillReceipt | undefined {
  const own = legs.find(({ n }) => n !== undefined);
  if (!own || till?.receipt === undefined) return undefined;
  return {
    row: id,
    receipt: till.receipt,
    line: till.line,
    user,
    amount: money(own.amount),
    form: payForms.find((form) => (till.forms?.[form] ?? 0) !== 0) ?? "cash",
    at,
    by: by.name,
    balance: money(own.balance ?? 0),
    // The ledger does not know whether it was handed out, so every copy is a duplicate.
    handed: true,
    ...defined({ vat, moreVat }),
    ...(books.entry(rowId(takenBackOf(id), 0)) ? { back: true } : {}),
  };
}

async function mailReceipt(
  { mailer, currency, zone }: Core,
  user: User,
  receipt: HandedReceiptView,
  pageLanguage: Language,
): Promise<void> {
  const language = user.language === "fr" || user.language === "en" ? user.language : pageLanguage;
  const shown = (amount: number): string => formatMoney(language, money(amount), currency);
  const { amount, balance, issuer, till, at, by } = receipt;
  const lines = [
    ...(issuer === undefined ? [] : [issuer]),
    say(language, receipt.duplicate ? "till.receipt.duplicate" : "till.receipt.number", {
      number: receipt.receipt,
    }),
    `${formatDate(language, at, zone)} · ${till} · ${by}`,
    `${user.name} · ${say(language, `till.form.${receipt.form}`)} · ${shown(amount)}`,
    ...[receipt.vat ?? [], receipt.moreVat ?? []]
      .flat()
      .map((vat) =>
        say(language, "till.receipt.vat", { percent: vat.permille / 10, amount: shown(vat.amount) }),
      ),
    say(language, "till.receipt.balance", { amount: shown(balance) }),
  ];
  const subject = say(language, "till.receipt.mail", { number: receipt.receipt, till });
  await mailer.send({ to: user.email ?? "", subject, text: lines.join("\n"), language });
}

/** Finds the receipts with a number, among the recent ones and in the ledger. */
export async function findReceipts(
  deps: Core,
  till: TillName,
  receipt: string,
): Promise<{ receipts: TillReceiptView[] } | Refusal> {
  const found = deps.accounting.query({ name: "till", till });
  if (!found) return noSuchTill(till);
  const recent = (found.state?.recent ?? []).filter((each) => each.receipt === receipt);
  const older = (await deps.books.receiptRows(till, receipt)).filter(
    ({ id }) => !recent.some(({ row }) => row === id),
  );
  const receipts = [...recent, ...older.flatMap((row) => receiptOfRow(deps, row) ?? [])];
  if (receipts.length === 0) return refuse("no-such-thing", { kind: "receipt", name: receipt });
  return { receipts: receipts.map((each) => receiptLine(deps, each, found.state?.open?.first)) };
}
