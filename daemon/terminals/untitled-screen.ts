// Hides the titles of documents on a terminal's screen, for somebody other than their owner. PURE.
import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import type { Screen } from "./screen.ts";

/** Returns the screen with every `title` and `titles` hidden, however deep they lie. */
export const withHiddenTitles = (screen: Screen): Screen => hideIn(screen, false) as Screen;

function hideIn(value: unknown, isTitle: boolean): unknown {
  if (typeof value === "string") return isTitle && value !== "" ? hiddenTitle : value;
  if (Array.isArray(value)) return value.map((item) => hideIn(item, isTitle));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, hideIn(item, key === "title" || key === "titles")]),
  );
}
