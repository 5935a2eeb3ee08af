// Searches the print room's orders, on its board and in the search of the help desk.
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";

interface SearchedOrder {
  readonly number?: number;
  readonly title: string;
  readonly name: string;
  readonly login: string;
  readonly sentFrom?: string;
}

interface OrderSearch {
  /** Whether the search is for this order's number. */
  hasNumber(order: Pick<SearchedOrder, "number">): boolean;
  matches(order: SearchedOrder): boolean;
}

export function createOrderSearch(search: string): OrderSearch {
  const typed = foldForSearch(search.trim());
  // An order's card writes its number as "no. 5" or "n° 5".
  const [written = "", digits] = /(?:\bn[o°º]\.?\s*|^(?=\d+$))(\d+)/.exec(typed) ?? [];
  const words = splitSearchWords(typed);
  const otherWords = splitSearchWords(typed.replace(written, ""));
  const hasNumber: OrderSearch["hasNumber"] = ({ number }) => Number(digits) === number;
  return {
    hasNumber,
    matches: ({ title, name, login, sentFrom = "", ...order }) =>
      containsAllWords(
        foldForSearch(`${title} ${name} ${login} ${sentFrom} ${order.number ?? ""}`),
        hasNumber(order) ? otherWords : words,
      ),
  };
}
