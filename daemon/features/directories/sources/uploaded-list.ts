// Stores an uploaded list of users as the file of a user source, and starts synchronising from it.

import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName } from "#domain/ids.ts";
import type { Source } from "#domain/people/user-source.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { readUploadBytes } from "#runtime/sheets/sheet-reader.ts";
import type { ListUploadQuery } from "../routes/sources.ts";
import type { DirectoriesContext } from "../service.ts";
import { type ListOptions, listOptions, maxListColumns } from "./list-options.ts";

/** Returns the choices of an upload that stay with the source. What the upload does not say stays as it is. */
export const toReadingOptions = ({
  columns,
  same: _same,
  creditAs: _creditAs,
  ...options
}: ListUploadQuery): Partial<ListOptions> => ({
  ...options,
  ...(columns ? { columns: columns.slice(0, maxListColumns).map((field) => field ?? "") } : {}),
});

/** Creates the source if none has this name. Refuses if the name belongs to a source that is no list. */
export async function runUploadedList(
  context: DirectoriesContext,
  name: SourceName,
  document: AsyncIterable<Uint8Array>,
  by: Actor,
  query: ListUploadQuery,
): Promise<Source | Refusal> {
  const { accounting, box, sources } = context;
  const before = accounting.query({ name: "source", source: name });
  if (before && before.kind !== "list") return refuse("already-exists", { kind: "source", name });
  const file = (before && listOptions.safeParse(before.options).data?.file) ?? name;
  const bytes = await readUploadBytes(document);
  if (bytes === "too-large") return badInput("file", "list-too-large");
  const options = {
    ...before?.options,
    ...toReadingOptions(query),
    box,
    file,
    ...defined({ creditAs: query.creditAs }),
  };
  const source = await accounting.execute({
    name: "set-source",
    by,
    source: { name, kind: "list", options },
  });
  if (isRefusal(source)) return source;
  await sources.keepFile(file, bytes, by);
  const begun = await sources.run(name, { by, full: true, same: query.same });
  return isRefusal(begun) ? begun : source;
}
