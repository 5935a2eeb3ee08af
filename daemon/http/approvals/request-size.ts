// How much a request affects, such as the number of people and the amount of money. The approval rule uses
// this to decide whether a second administrator must approve the request.

import type { Core } from "#core.ts";
import type { LargeAct } from "#domain/access/approval.ts";
import { defined } from "#domain/defined.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { RefusalWith } from "#domain/refusal.ts";
import { sumAll } from "#domain/sum.ts";

export interface ActSize extends Pick<LargeAct, "kind" | "people" | "amount" | "user" | "rule" | "subject"> {
  /** The request lets somebody print without credit, which is more than any amount. */
  readonly unlimited?: true;
  /** The request needs re-authentication whatever its amount. */
  readonly needsProof?: true;
}

/** Describes a request by the command that was refused for lack of approval (`daemon/domain/access/safeguards.ts`). */
export function sizeOfRefusedCommand(refusal: RefusalWith<"approval-separate">): ActSize {
  const { given, ...facts } = refusal.with;
  return { ...facts, people: facts.user === undefined ? 0 : 1, amount: given };
}

export const creditSize = (amount: Money, people = 1): ActSize => ({
  kind: "credit",
  people,
  amount: money(Math.max(0, amount * people)),
});

/**
 * Describes the size of a request that credits one user, which decides whether it needs a second
 * administrator's approval.
 */
export const userCreditSize = ({ accounting }: Core, login: string, amount: Money): ActSize => ({
  ...creditSize(amount),
  ...defined({ user: accounting.query({ name: "user-by-login", login })?.id }),
});

export const sumMoney = (amounts: readonly number[]): Money => money(sumAll(amounts));
