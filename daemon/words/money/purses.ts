// Names who pays, as a noun that fits into a sentence.

import { budgetOwnerOf, type Purse } from "#domain/limits/purse.ts";
import type { UsableAmount } from "#domain/money/account.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { fill, type Language } from "../say.ts";

/** `title` is that of a budget's department or activity, and defaults to its name. */
export function purseLabel(language: Language, purse: Purse | "department", title?: string): string {
  if (purse === "credit" || purse === "establishment" || purse === "department")
    return fill(language, `purse.${purse}`, {});
  return fill(language, "purse.budget", { name: title ?? budgetOwnerOf(purse)?.name ?? purse });
}

export const paidBySentence = (language: Language, purse: Purse, title?: string): string =>
  fill(language, "purse.paid-by", { payer: purseLabel(language, purse, title) });

interface JobAmounts {
  readonly charged?: number;
  readonly price?: number;
  readonly purse?: string;
}

/** What an ended job cost its payer. The establishment has no account to charge, so its jobs only have a price. */
export const costToPayer = ({ charged = 0, price = charged, purse }: JobAmounts): number =>
  purse === "establishment" ? price : charged;

type FormatMoney = (amount: number) => string;

interface Usable extends Pick<UsableAmount, "reason"> {
  readonly amount: number;
}

interface Standing {
  readonly purse: string;
  readonly title?: string;
  readonly spendable?: number;
  readonly credit?: number;
  readonly usable?: Usable;
  readonly stopped?: object;
}

/** Says what can be spent at this box now, and why that is not the credit. */
export const usableSentence = (language: Language, { amount, reason }: Usable, money: FormatMoney): string =>
  fill(language, `credit.usable.${reason}`, { amount: money(amount) });

/**
 * Returns what a purse has left, with what can be spent of it if that differs. Undefined if it has no limit.
 * A budget that has stopped paying still has its money, so it shows no amount.
 */
export function purseAmount(
  language: Language,
  { spendable, credit, usable, stopped }: Standing,
  money: FormatMoney,
): string | undefined {
  if (stopped) return fill(language, "budget.stopped", {});
  if (credit === undefined || !usable) return spendable === undefined ? undefined : money(spendable);
  return fill(language, "credit.with-usable", { credit: money(credit), amount: money(usable.amount) });
}

/** Names a purse as an answer to "Who pays?", with what it has left if `money` is given. */
export function payerLabel(language: Language, standing: Standing, money?: FormatMoney): string {
  const { purse, title } = standing;
  const payer =
    purse === "credit" || purse === "establishment"
      ? fill(language, purse === "credit" ? "payer.myself" : "payer.establishment", {})
      : (title ?? budgetOwnerOf(purse)?.name ?? purse);
  const amount = money && purseAmount(language, standing, money);
  if (money && standing.stopped) return `${payer} · ${amount}`;
  return amount === undefined ? payer : fill(language, "payer.with-rest", { payer, amount });
}

/** Returns the label of an answer to the question of which activity a job is for. */
export const activityLabel = (language: Language, choice: string): string =>
  choice === noActivity ? fill(language, "job.activity.no", {}) : choice;

/** Labels the key that gives an earlier document's activity to all that follow. */
export const sameChoiceText = (language: Language, choice: string): string =>
  fill(language, "screen.activity.same", { choice: activityLabel(language, choice) });
