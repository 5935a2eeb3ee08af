// Hides the titles of documents on a terminal's screen, for somebody other than their owner. PURE.

import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Screen } from "./screen.ts";

/** Returns the screen with every `title` and `titles` hidden, however deep they lie. */
export const withHiddenTitles = (screen: Screen): Screen => hideIn(screen, false, () => true) as Screen;

/** Hides the titles of those of `jobs` that are confidential. A message holds only the beginning of a long title. */
export function withoutConfidentialTitles(
  screen: Screen,
  jobs: readonly Pick<Job, "title" | "confidential">[],
): Screen {
  if (screen.state === "told" && screen.message.confidential) return withHiddenTitles(screen);
  const titles = jobs.flatMap(({ title, confidential }) => (confidential ? title : []));
  return hideIn(screen, false, (shown) => titles.some((title) => title.startsWith(shown))) as Screen;
}

function hideIn(value: unknown, isTitle: boolean, isHidden: (title: string) => boolean): unknown {
  if (typeof value === "string") return isTitle && value !== "" && isHidden(value) ? hiddenTitle : value;
  if (Array.isArray(value)) return value.map((item) => hideIn(item, isTitle, isHidden));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      hideIn(item, key === "title" || key === "titles", isHidden),
    ]),
  );
}
