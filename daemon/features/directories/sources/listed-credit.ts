// Computes how much credit a synchronised list of users would give them, to decide whether that needs
// approval.
import { Readable } from "node:stream";
import type { SourceName } from "#domain/ids.ts";
import { measureGifts } from "#features/lists/index.ts";
import type { ActSize } from "#http/approvals/request-size.ts";
import { readUploadBytes } from "#runtime/sheets/sheet-reader.ts";
import type { ListUploadQuery } from "../routes/sources.ts";
import type { DirectoriesContext } from "../service.ts";
import { type ListOptions, listOptions } from "./list-options.ts";
import { toReadingOptions } from "./uploaded-list.ts";

/**
 * Computes how much new credit a synchronised list file would give to users, to decide whether that needs
 * approval. Returns undefined if it gives no new credit, so reading the same file every night needs no
 * approval.
 */
export async function measureListedCredit(
  context: DirectoriesContext,
  source: SourceName,
  options: ListOptions,
): Promise<ActSize | undefined> {
  return sizeOf(context, [await context.sources.dueGifts({ source, options })]);
}

/** Measures an upload for every source that reads the uploaded file, since each has its own columns. */
export async function measureUploadedList(
  context: DirectoriesContext,
  source: SourceName,
  document: AsyncIterable<Uint8Array>,
  query: ListUploadQuery,
): Promise<ActSize | undefined> {
  const bytes = await readUploadBytes(document);
  if (bytes === "too-large") return undefined;
  const lists = new Map<SourceName, ListOptions>([[source, { file: source }]]);
  for (const { name, options } of context.accounting.query({ name: "sources" })) {
    const { data } = listOptions.safeParse(options);
    if (data) lists.set(name, data);
  }
  lists.set(source, { file: source, ...lists.get(source), ...toReadingOptions(query) });
  const due: DueGifts[] = [];
  for (const [name, options] of lists)
    if (options.file === lists.get(source)?.file)
      due.push(
        await context.sources.dueGifts(
          { source: name, options, same: name === source ? query.same : undefined },
          Readable.from([bytes]),
        ),
      );
  return sizeOf(context, due);
}

type DueGifts = Awaited<ReturnType<DirectoriesContext["sources"]["dueGifts"]>>;

async function sizeOf(context: DirectoriesContext, due: readonly DueGifts[]): Promise<ActSize | undefined> {
  const credits = due.flatMap((each) => each.credits);
  const changes = due.flatMap((each) => each.changes);
  const gifts = await measureGifts(context, changes, credits);
  return gifts.amount > 0 || gifts.unlimited
    ? { kind: "import", people: credits.length, ...gifts }
    : undefined;
}
