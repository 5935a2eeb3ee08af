// Tells a statement's reader why its older lines have no title.
import type { Core } from "#core.ts";
import { daysAgo } from "#domain/people/personal-data-retention.ts";
import { type Language, say } from "#words/index.ts";

/** Returns the note for a statement whose oldest job is of that time, if its title is due for deletion. */
export function explainDeletedTitles(
  { accounting, clock }: Core,
  language: Language,
  oldest: number | undefined,
): string[] {
  const { titles: n } = accounting.query({ name: "retention" });
  if (oldest === undefined || oldest >= daysAgo(clock.now(), n)) return [];
  return [n === 0 ? say(language, "report.note.no-titles") : say(language, "report.note.titles", { n })];
}
