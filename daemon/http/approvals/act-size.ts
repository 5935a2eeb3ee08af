// The size of a request, by which the approval rule decides whether it needs a second administrator.
import type { LargeAct } from "../../domain/approval.ts";
import { defined } from "../../domain/defined.ts";
import { money, type Money } from "../../domain/money.ts";
import type { Core } from "../../core.ts";

export type ActSize = Pick<LargeAct, "kind" | "people" | "amount" | "user" | "rule">;

export const creditSize = (amount: Money, people = 1): ActSize => ({
  kind: "credit",
  people,
  amount: money(Math.max(0, amount * people)),
});

/** Money for one person. */
export const creditOf = ({ accounting }: Core, login: string, amount: Money): ActSize => ({
  ...creditSize(amount),
  ...defined({ user: accounting.query({ name: "user-by-login", login })?.id }),
});

export const sumOf = (amounts: readonly number[]): Money =>
  money(amounts.reduce((sum, amount) => sum + amount, 0));

export const raisedCredit = (
  sums: { readonly before: number; readonly after: number } | undefined,
): Pick<ActSize, "amount"> => (sums ? { amount: money(Math.max(0, sums.after - sums.before)) } : {});
