// Calculates how pages fit on paper of another size.
import { type PackedFacts, pagesOf, type Ticket } from "./document.ts";
import { type PaperSize, paperSizes } from "./paper-size.ts";

/** Lists the sizes of the selected pages, each once. Undefined stands for pages whose dimensions are not known. */
export const listPageSizes = (facts: PackedFacts, ticket: Ticket): readonly (PaperSize | undefined)[] => [
  ...new Set(pagesOf(facts, ticket).map(({ size }) => paperSizes[size] ?? facts.odd)),
];

/** The largest scale at which the whole page lies on the sheet, turned if need be. */
export const scaleToFit = (page: PaperSize, sheet: PaperSize): number =>
  Math.min(Math.min(...sheet) / Math.min(...page), Math.max(...sheet) / Math.max(...page));

/** Whether the page lies on the sheet at its own size, rounding aside. */
export const isWithinSheet = (page: PaperSize, sheet: PaperSize): boolean => scaleToFit(page, sheet) > 0.995;

/**
 * Returns the factor that takes fitted pages back to their own size, if the ticket forbids enlarging them. One
 * factor serves a whole conversion, so pages of mixed sizes stay fitted.
 */
export function zoomToOwnSize(facts: PackedFacts, ticket: Ticket, sheet: PaperSize): number | undefined {
  if (ticket.numberUp > 1 || (ticket.scaling !== "none" && ticket.scaling !== "auto-fit")) return undefined;
  const [page, ...others] = listPageSizes(facts, ticket);
  return page && others.length === 0 && !isWithinSheet(sheet, page) && scaleToFit(page, sheet) > 1
    ? 1 / scaleToFit(page, sheet)
    : undefined;
}
