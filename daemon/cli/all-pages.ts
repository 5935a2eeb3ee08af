// Reads a list of the API to its end.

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
