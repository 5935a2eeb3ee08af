// Looks up printer groups by name.

import type { Core } from "#core.ts";
import { foldForSearch } from "#domain/search-text.ts";

/** Finds an existing printer group by name, ignoring case and accents, and returns its stored spelling. */
export const findPrinterGroup = (
  { accounting }: Pick<Core, "accounting">,
  name: string,
): string | undefined =>
  accounting
    .query({ name: "printers" })
    .flatMap(({ groups = [] }) => groups)
    .find((group) => foldForSearch(group) === foldForSearch(name));
