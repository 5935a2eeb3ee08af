// Amounts as providers write them: whole numbers with so many decimals implied. Each provider has its own table of currencies, which
// differs from ISO 4217 and from the way a currency is displayed.
import { assert } from "../../domain/bug.ts";
import { type Money, money, unit } from "../../domain/money.ts";
import { UnreadableAnswer } from "./provider.ts";

/** Value of 1 in an amount with so many decimals: a cent for 2. */
export const minorUnit = (decimals: number): Money => money(unit / 10 ** decimals);

export function toMinorUnits(amount: Money, decimals: number): number {
  const count = amount / minorUnit(decimals);
  assert(Number.isInteger(count), `${amount} has more than ${decimals} decimals`);
  return count;
}

/** Reads an amount of a provider's answer. Throws `UnreadableAnswer` unless it is a whole number of at most eleven digits. */
export function fromMinorUnits(value: unknown, decimals: number): Money {
  const digits = typeof value === "number" || typeof value === "string" ? String(value) : "";
  if (!/^\d{1,11}$/.test(digits)) throw new UnreadableAnswer("amount", value);
  return money(Number(digits) * minorUnit(decimals));
}
