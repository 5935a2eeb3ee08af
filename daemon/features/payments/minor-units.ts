// Converts amounts to and from the integer minor units that payment providers use. Each provider has its own
// table of decimals per currency, which can differ from ISO 4217 and from the display format.
import { assert } from "#domain/bug.ts";
import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import { UnreadableResponse } from "./provider-interface.ts";

/** The value of one minor unit, such as a cent for 2 decimals. */
export const minorUnit = (decimals: number): Money => money(currencyUnit / 10 ** decimals);

export function toMinorUnits(amount: Money, decimals: number): number {
  const count = amount / minorUnit(decimals);
  assert(Number.isInteger(count), `${amount} has more than ${decimals} decimals`);
  return count;
}

/**
 * Parses an amount from a provider's response. Throws `UnreadableResponse` unless it is an integer of at most
 * eleven digits.
 */
export function fromMinorUnits(value: unknown, decimals: number): Money {
  const digits = typeof value === "number" || typeof value === "string" ? String(value) : "";
  if (!/^\d{1,11}$/.test(digits)) throw new UnreadableResponse("amount", value);
  return money(Number(digits) * minorUnit(decimals));
}
