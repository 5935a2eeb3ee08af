// Reads a list of the API to its end, or says that it goes on.
import type { Lines, Say } from "./context.ts";

/** Asks for one page after the other, and returns them all. */
export async function readAllPages<Page extends { readonly next?: string }>(
  readPage: (paging: { limit: number; after?: string }) => Promise<Page>,
): Promise<Page[]> {
  const limit = 1_000;
  const pages = [await readPage({ limit })];
  for (let after = pages[0]?.next; after !== undefined; after = pages.at(-1)?.next)
    pages.push(await readPage({ limit, after }));
  return pages;
}

/** Returns the last line for the newest page of a history, which is too long to be read whole. */
export const mentionOlder = (say: Say, next: string | number | undefined): Lines =>
  next !== undefined && say("cli.older-rows");
