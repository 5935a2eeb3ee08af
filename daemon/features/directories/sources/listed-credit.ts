// Measures the credit in the list of a source, for the approval rule.
import type { SourceName } from "../../../domain/ids.ts";
import { type ActSize, sumMoney } from "../../../http/approvals/act-size.ts";
import type { DirectoriesContext } from "../service.ts";
import type { ListOptions } from "./list-options.ts";

/**
 * Measures the new credit in a source's list, for the approval rule. Returns undefined if there is none, so
 * nightly repeats need no approval.
 */
export async function measureListedCredit(
  { sources }: DirectoriesContext,
  source: SourceName,
  options: ListOptions,
  document?: AsyncIterable<Uint8Array>,
): Promise<ActSize | undefined> {
  const due = await sources.dueCredits(source, options, document);
  return due.length === 0 ? undefined : { kind: "import", people: due.length, amount: sumMoney(due) };
}
