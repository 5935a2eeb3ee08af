// Searches activities in the same way for the console's list and for its exports, which go to clients.
import { containsAllWords, foldForSearch, splitSearchWords, straightenApostrophes } from "../search-text.ts";
import type { ActivityDescription } from "./activity.ts";

export interface SearchedActivity extends Pick<ActivityDescription, "code" | "title" | "client"> {
  /** Other texts that the list shows, such as the manager's name. */
  readonly notes?: readonly (string | undefined)[];
}

const listWholeWords = (text: string): readonly string[] =>
  foldForSearch(text).match(/[\p{L}\p{N}]+/gu) ?? [];

function hasWholeWords(text: string, search: string): boolean {
  const [words, wanted] = [listWholeWords(text), listWholeWords(search)];
  return wanted.length > 0 && wanted.every((word) => words.includes(word));
}

const normalize = (text: string): string => splitSearchWords(straightenApostrophes(text)).join(" ");

/** The ways in which an activity can match a search, the closest first. */
const ways: readonly ((activity: SearchedActivity, search: string) => boolean)[] = [
  ({ client = "" }, search) => normalize(client) === normalize(search),
  ({ client = "" }, search) => hasWholeWords(client, search),
  ({ code, title, client = "" }, search) => hasWholeWords(`${code} ${title} ${client}`, search),
  ({ code, title, client, notes = [] }, search) =>
    containsAllWords(foldForSearch([code, title, client, ...notes].join(" ")), splitSearchWords(search)),
];

/**
 * Returns the test for a search. It uses the closest way in which any of the site's activities matches, so "Martin"
 * finds Martinez only if nothing is called Martin.
 */
export function createActivityFilter(
  all: readonly SearchedActivity[],
  search: string,
): (activity: SearchedActivity) => boolean {
  if (search.trim() === "") return () => true;
  const way = ways.find((matches) => all.some((activity) => matches(activity, search))) ?? ways.at(-1);
  return (activity) => way?.(activity, search) ?? false;
}
