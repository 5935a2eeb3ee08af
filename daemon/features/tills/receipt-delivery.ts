// Finds the receipts of a till, and hands them out on paper or by mail.

import type { Core } from "#core.ts";
import { signatureOf, signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { type RowId, rowId, type TillName, takeBackCommandId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { payForms, type TillReceipt } from "#domain/money/till.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { nameAuthor } from "#http/person-names.ts";
import { formatDate, formatMoney, roundToCoin } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import type { HandedReceiptView, TillReceiptView } from "./routes.ts";
import { buildReceiptLine, refuseUnknownTill, tillTitleOf } from "./views.ts";

interface HandOutRequest {
  readonly payment: RowId;
  readonly mail?: boolean;
  readonly by: Parameters<Core["accounting"]["execute"]>[0]["by"];
  readonly language: Language;
}

export async function handOutReceipt(
  core: Core,
  name: TillName,
  { payment, mail, by, language }: HandOutRequest,
): Promise<HandedReceiptView | Refusal> {
  const { accounting, mailer } = core;
  const paid = findPaymentReceipt(core, name, payment);
  const user = paid && accounting.query({ name: "user", id: paid.user });
  if (!paid || !user) return notFound("receipt", payment);
  if (mail && user.email === undefined) return badInput("email", "missing");
  if (mail && !mailer.isSetUp) return refuse("mail-failed", { detail: "mail-not-set-up" });
  if (mail && mailer.isFull) return refuse("mail-failed", { detail: "mail-full" });
  const handed = await accounting.execute({ name: "hand-out-receipt", by, till: name, payment });
  if (isRefusal(handed)) return handed;
  const { receipt, amount, form, at, balance, vat, moreVat } = paid;
  const issuer = accounting.query({ name: "issuer", box: core.box, at });
  const view: HandedReceiptView = {
    receipt,
    duplicate: !handed.first,
    till: tillTitleOf(core, name),
    name: user.name,
    login: user.login,
    amount,
    form,
    at,
    by: nameAuthor(core, signerOf(paid), at, language),
    balance,
    ...defined({ issuer, vat, moreVat: moreVat && [...moreVat] }),
  };
  if (mail) await mailReceipt(core, user, view, language);
  return view;
}

/** Finds a payment's receipt among the till's recent receipts, or else in the ledger. */
function findPaymentReceipt(core: Core, name: TillName, id: RowId): TillReceipt | undefined {
  const recent = core.accounting
    .query({ name: "till", till: name })
    ?.state?.recent.find(({ row }) => row === id);
  const row = recent ? undefined : core.books.entry(id)?.row;
  return row?.till?.name === name ? buildReceiptFromRow(core, row) : recent;
}

function buildReceiptFromRow(
  { books }: Core,
  { id, legs, till, user, at, by, vat, moreVat }: MoneyRow,
): TillReceipt | undefined {
  const userLeg = legs.find(({ n }) => n !== undefined);
  if (!userLeg || till?.receipt === undefined) return undefined;
  return {
    row: id,
    receipt: till.receipt,
    line: till.line,
    user,
    amount: money(userLeg.amount),
    form: payForms.find((form) => (till.forms?.[form] ?? 0) !== 0) ?? "cash",
    at,
    ...signatureOf(by),
    balance: money(userLeg.balance ?? 0),
    // The ledger does not record whether the receipt was already handed out, so treat every copy as a
    // duplicate.
    handed: true,
    ...defined({ vat, moreVat }),
    ...(books.entry(rowId(takeBackCommandId(id), 0)) ? { back: true } : {}),
  };
}

async function mailReceipt(
  core: Core,
  user: User,
  receipt: HandedReceiptView,
  pageLanguage: Language,
): Promise<void> {
  const { mailer, currency, zone } = core;
  const language = chooseLanguage(core, user, pageLanguage);
  const formatAmount = (amount: number): string => formatMoney(language, money(amount), currency);
  const { amount, balance, issuer, till, at, by } = receipt;
  const lines = [
    ...(issuer === undefined ? [] : [issuer]),
    say(language, receipt.duplicate ? "till.receipt.duplicate" : "till.receipt.number", {
      number: receipt.receipt,
    }),
    `${formatDate(language, at, zone)} · ${till} · ${by}`,
    `${user.name} · ${say(language, `till.form.${receipt.form}`)} · ${formatAmount(amount)}`,
    ...[receipt.vat ?? [], receipt.moreVat ?? []].flat().map((vat) =>
      say(language, "till.receipt.vat", {
        percent: vat.permille / 10,
        amount: formatAmount(roundToCoin(vat.amount, currency)),
      }),
    ),
    say(language, "till.receipt.balance", { amount: formatAmount(balance) }),
  ];
  const subject = say(language, "till.receipt.mail", { number: receipt.receipt, till });
  await mailer.send(
    { to: user.email ?? "", subject, text: lines.join("\n"), language },
    { priority: "awaited", user: user.id },
  );
}

/** Finds the receipts with a number, among the recent ones and in the ledger. */
export async function findReceipts(
  core: Core,
  till: TillName,
  receipt: string,
): Promise<{ receipts: TillReceiptView[] } | Refusal> {
  const found = core.accounting.query({ name: "till", till });
  if (!found) return refuseUnknownTill(till);
  const recent = (found.state?.recent ?? []).filter((each) => each.receipt === receipt);
  const older = (await core.books.receiptRows(till, receipt)).filter(
    ({ id }) => !recent.some(({ row }) => row === id),
  );
  const receipts = [...recent, ...older.flatMap((row) => buildReceiptFromRow(core, row) ?? [])];
  if (receipts.length === 0) return notFound("receipt", receipt);
  return { receipts: receipts.map((each) => buildReceiptLine(core, each, found.state?.open?.first)) };
}
