// A run of a source whose file lists activities, and not people. It is the import of that file.
import { Readable } from "node:stream";
import type { Actor } from "#domain/access/actor.ts";
import type { Source } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type ListsService, recallSender } from "#features/lists/index.ts";
import type { UnusedParts } from "#runtime/sheets/unused.ts";
import { listOptions } from "./list-options.ts";
import type { RunParts } from "./run-comparison.ts";
import type { PersonProblem } from "./source-person.ts";
import { isSourceProblem, type SourceProblem, sourceProblems } from "./source-problem.ts";

export interface ActivityImporting {
  readonly accountImporter?: ListsService["accountImporter"];
}

/** What a run saw and did not act on. A list of activities adds those that it neither closed nor reopened. */
export interface UnusedByRun extends UnusedParts {
  readonly activities?: Readonly<
    Record<"missing" | "returning", { readonly n: number; readonly names: readonly string[] }>
  >;
}

export const holdsActivities = (source: Source | undefined): boolean =>
  source?.kind === "list" && source.options["holds"] === "activities";

/** Only a row's status closes an activity, so a file that is cut short closes none. */
export async function importActivities(
  { accounting, files, accountImporter }: Pick<RunParts, "accounting" | "files"> & ActivityImporting,
  source: Source,
  asker: Actor,
) {
  const file = await files.read(listOptions.parse(source.options).file);
  if (isSourceProblem(file)) return file;
  const { bytes, marker, sender } = file;
  const by = sender ? recallSender(accounting, sender) : asker;
  const result = await accountImporter
    ?.within({ accounting })
    .run(Readable.from([bytes]), by, { kind: "activity", isSource: true });
  if (!result || isRefusal(result)) {
    const problem = sourceProblems.find((code) => code === result?.with?.detail) ?? "list-damaged";
    return { problem, marker } satisfies SourceProblem;
  }
  const { added, changed, unchanged, refused, names, missing, returning } = result;
  const unused: UnusedByRun = { ...result.unused, activities: { missing, returning } };
  const problems = refused.map(({ row, why, what }): PersonProblem => ({ row: String(row), why, what }));
  const counts = { read: added + changed + unchanged, added, changed, left: 0, refused: refused.length };
  return { counts, marker, names, problems, unused };
}
