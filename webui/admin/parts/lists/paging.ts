// Reads a list that the box serves page by page. Each page names the next in `next`.
import {
  infiniteQueryOptions,
  keepPreviousData,
  type QueryKey,
  type UseQueryOptions,
  useInfiniteQuery,
  usePrefetchInfiniteQuery,
} from "@tanstack/react-query";

/** Loads the first page, and further ones on request. */
export function usePages<Cursor, Page extends { readonly next?: Cursor }>(
  queryKey: QueryKey,
  fetchPage: (cursor: Cursor | undefined, signal: AbortSignal) => Promise<Page>,
  options: Pick<UseQueryOptions, "meta"> & { readonly refetchInterval?: number } = {},
) {
  const query = infiniteQueryOptions({
    queryKey,
    queryFn: ({ pageParam, signal }) => fetchPage(pageParam as Cursor | undefined, signal),
    initialPageParam: undefined as unknown,
    getNextPageParam: ({ next }: Page) => next,
    placeholderData: keepPreviousData,
    ...options,
  });
  // Ask before the page is rendered, so that the box works on its answer meanwhile.
  usePrefetchInfiniteQuery(query);
  return useInfiniteQuery(query);
}

export async function fetchAllPages<Cursor, Page extends { readonly next?: Cursor }>(
  fetchPage: (cursor?: Cursor) => Promise<Page>,
): Promise<Page[]> {
  const pages: Page[] = [];
  do pages.push(await fetchPage(pages.at(-1)?.next));
  while (pages.at(-1)?.next !== undefined);
  return pages;
}
