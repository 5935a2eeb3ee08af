// Tells from the keys that a change writes whom it can affect, so that a change of a few people judges only those.
import type { Key, Prefix } from "../storage/keys.ts";
import type { ComparedStates } from "./compared-states.ts";

/** With people's records, these say who signs in, who prints where, at what price, and who pays. No print or top-up changes them. */
const termPrefixes: readonly Prefix[] = [
  ...(["/q/printer/", "/q/queue/", "/q/default/queue", "/q/copier/", "/q/price/", "/q/unit/"] as const),
  ...(["/q/budget/", "/q/budget-member/", "/q/payer/", "/q/quota/", "/q/quotas/group"] as const),
  ...(["/q/grant-plans", "/q/rights", "/q/page/right-cells/", "/q/rules", "/q/rule-part/"] as const),
  ...(["/q/calendar", "/q/establishment", "/q/source/"] as const),
];
const termTables = /^\/q\/(table|page)\/(group-|department-groups|grant-plans|rights)/;

export const isTerm = (key: string): boolean =>
  termTables.test(key) ||
  termPrefixes.some((prefix) => (prefix.endsWith("/") ? key.startsWith(prefix) : key === prefix));

const ownRecord = /^\/q\/(?:user\/|account\/user\.)(.+)/;
/** What budgets and quotas have left. */
const sharedFunds = /^\/q\/(account|usage)\//;

/** Returns the ids of the people whose own records differ, unless something differs that holds for others too. */
export function findAffectedPeople({
  before,
  after,
  changed,
}: ComparedStates): ReadonlySet<string> | "everybody" {
  if (before.at !== after.at) return "everybody";
  const people = new Set<string>();
  for (const key of changed as ReadonlySet<Key>) {
    const id = ownRecord.exec(key)?.[1];
    if (id) people.add(id);
    else if (isTerm(key) || sharedFunds.test(key))
      if (JSON.stringify(before.get(key)) !== JSON.stringify(after.get(key))) return "everybody";
  }
  return people;
}
