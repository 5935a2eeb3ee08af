// Asks the box's search for people, jobs, receipts, orders, vouchers and activities, and links each to its page.
import { useDebouncedValue } from "@mantine/hooks";
import type { SearchResultView } from "#features/search/routes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { unitUrl } from "../parts/unit-kinds.ts";
import { accountUrl, jobUrl } from "../parts/urls.ts";

interface FoundRecord {
  readonly at: string;
  readonly name: string;
  readonly more: string;
}

interface FoundRecords {
  readonly groups: readonly { readonly title: string; readonly found: readonly FoundRecord[] }[];
  /** Set while the groups are still those of an earlier text. */
  readonly isPending: boolean;
}

export function useFoundRecords(text: string): FoundRecords {
  const { say } = useWords();
  const may = usePermissions();
  const [search] = useDebouncedValue(toSearch(text), 120);
  const { data, isPending, isPlaceholderData } = useApi("POST /api/v1/search", {
    body: { search },
    enabled: search !== "",
    isAbortable: true,
    keepsPrevious: true,
    retry: false,
  });
  const results = text === "" ? [] : (data?.results ?? []);
  return {
    groups: [...new Set(results.map(({ kind }) => kind))].map((kind) => ({
      title: say(`search.kind.${kind}`),
      found: results
        .filter((result) => result.kind === kind)
        .map((result) => ({ at: urlOf(result, may), name: result.title, more: result.detail })),
    })),
    isPending: text !== "" && (search !== toSearch(text) || isPending || isPlaceholderData),
  };
}

function urlOf(
  { kind, id, title, person, till }: SearchResultView,
  may: ReturnType<typeof usePermissions>,
): string {
  switch (kind) {
    case "person":
      return accountUrl(id);
    case "job":
      return jobUrl(encodeURIComponent(id));
    case "order":
      return `/admin/orders/${id}`;
    case "vouchers":
      return `/admin/vouchers?${new URLSearchParams({ q: title })}`;
    case "activity":
      return unitUrl("activity", id);
    case "receipt":
      if (till && may("money.add")) return `/admin/cash-desk?${new URLSearchParams({ till, receipt: id })}`;
      return person && may("people.see") ? accountUrl(person) : "/admin/cash-desk/closings";
  }
}
