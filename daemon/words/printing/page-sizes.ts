// Names the sizes of a waiting document's pages in its owner's lists.
import { isPoster } from "#domain/jobs/charges/size-price.ts";
import { pagesOf, type Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { PageSize } from "#domain/jobs/paper/paper-size.ts";
import { usualPaper } from "../place-usage.ts";
import { findSheetName } from "./papers.ts";

/** A list's row has room for no more. */
const maxNamedSizes = 4;

const toCentimetres = ({ millimetres }: PageSize): string =>
  `${millimetres?.map((side) => Math.round(side / 10)).join(" × ")} cm`;

/**
 * Returns a text such as "A1" or "A4, A3", or undefined if the pages have the usual size. Small pages of no
 * standard size, such as slides and photos, are not named.
 */
export function nameUnusualSizes({ document }: Pick<Job, "document">, ticket: Ticket): string | undefined {
  const pages = document?.facts ? pagesOf(document.facts, ticket) : [];
  const sizes = [...new Map(pages.map((page) => [`${page.size} ${page.millimetres}`, page])).values()].filter(
    (page) => findSheetName(page) !== undefined || isPoster(page),
  );
  if (sizes.every(({ size }) => size === usualPaper())) return undefined;
  // A terminal's screen has no language. In whole centimetres, a size reads the same in all of them.
  const names = sizes.slice(0, maxNamedSizes).map((page) => findSheetName(page) ?? toCentimetres(page));
  return [...names, ...(sizes.length > maxNamedSizes ? ["…"] : [])].join(", ");
}
