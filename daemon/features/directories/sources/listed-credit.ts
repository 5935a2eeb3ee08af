// Measures the credit in the list of a source, for the approval rule.
import type { SourceName } from "../../../domain/ids.ts";
import type { ListOptions } from "./list-options.ts";
import { type ActSize, sumOf } from "../../../http/approvals/act-size.ts";
import type { DirectoriesContext } from "../service.ts";

/** Credit in the list of a source. A list that gives nothing new, as each night, is never held back. */
export async function listedCredit(
  { sources }: DirectoriesContext,
  source: SourceName,
  options: ListOptions,
  document?: AsyncIterable<Uint8Array>,
): Promise<ActSize | undefined> {
  const due = await sources.dueCredits(source, options, document);
  return due.length === 0 ? undefined : { kind: "import", people: due.length, amount: sumOf(due) };
}
