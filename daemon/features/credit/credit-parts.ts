// Parts of a person's credit, and the words for granted money in their statement.
import { firstBefore } from "../../domain/calendar.ts";
import { type MoneyRow, movementOfRow } from "../../domain/ledger.ts";
import type { PersonCredit } from "../../state/queries/credit.ts";
import { type Language, say } from "../../words/index.ts";

/** Reason of a movement, or the document of an order. Regular grants, and ends of grants, have none of a person's. */
export function reasonOf(language: Language, row: MoneyRow): string | undefined {
  const { title, reason = title, kind, grants, legs } = row;
  const [own] = legs;
  if (movementOfRow(row) === "write-off")
    return (own?.amount ?? 0) < 0
      ? say(language, "entry.write-off-undone")
      : say(language, "entry.written-off", { reason: reason ?? "" });
  if (reason !== undefined || kind !== "adjustment" || !grants) return reason;
  return say(language, (own?.amount ?? 0) < 0 ? "entry.grant-ended" : "entry.grant");
}

/** Parts of a person's credit, for their own page and the console. */
export function creditParts(credit: PersonCredit | undefined): CreditPartsView {
  const { own = 0, debt = 0, grants = [], coming } = credit ?? {};
  return {
    own,
    ...(debt > 0 ? { debt } : {}),
    grants: grants.map(({ amount, next }) => ({ amount, until: firstBefore("day", next) })),
    ...(coming ? { nextGrant: coming } : {}),
  };
}

interface CreditPartsView {
  readonly own: number;
  readonly debt?: number;
  readonly grants: { amount: number; until: string }[];
  readonly nextGrant?: { amount: number; day: string };
}
