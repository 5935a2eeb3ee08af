// Lets tests write amounts as decimal texts.
import { currencyUnit, type Money, money } from "#domain/money/money.ts";

/**
 * Parses the output of `showMoney`; returns undefined for anything else, including more than four decimals.
 * User input is parsed in `daemon/domain/money/typed-amount.ts`.
 */
export function parseMoney(text: string): Money | undefined {
  const match = /^(-?)(\d{1,11})(?:[.,](\d{1,4}))?$/.exec(text.trim());
  if (!match) return undefined;
  const amount = Number(match[2]) * currencyUnit + Number((match[3] ?? "").padEnd(4, "0"));
  return money(match[1] === "-" ? -amount : amount);
}
