// Looks up the display names of printers.

import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";

/** Returns a printer's display title, if it has one. */
export function printerTitleOf(
  { accounting }: Pick<Core, "accounting">,
  printer: PrinterName,
): { title?: string } {
  const { title } = accounting.query({ name: "printer", printer }) ?? {};
  return title === undefined ? {} : { title };
}

/** Returns a printer's title for use in sentences, or its name if it has no title. */
export const printerDisplayName = (context: Pick<Core, "accounting">, printer: PrinterName): string =>
  printerTitleOf(context, printer).title ?? printer;

/** Maps printer names to display titles, omitting printers without a title. */
export const printerTitles = ({
  accounting,
}: {
  readonly accounting: Pick<Core["accounting"], "query">;
}): Record<string, string> =>
  Object.fromEntries(
    accounting
      .query({ name: "printers" })
      .flatMap(({ name, title }) => (title === undefined ? [] : [[name, title]])),
  );
