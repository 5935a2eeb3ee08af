// The titles under which people know the printers.
import type { PrinterName } from "../domain/ids.ts";
import type { Core } from "../core.ts";

/** Name of a printer for people, where it has one. */
export function titleOf({ accounting }: Pick<Core, "accounting">, printer: PrinterName): { title?: string } {
  const { title } = accounting.query({ name: "printer", printer }) ?? {};
  return title === undefined ? {} : { title };
}

/** Name of a printer in sentences. */
export const printerName = (deps: Pick<Core, "accounting">, printer: PrinterName): string =>
  titleOf(deps, printer).title ?? printer;

/** Names of printers that people read, by those of their addresses; without those that have no other. */
export const printerTitles = ({ accounting }: Pick<Core, "accounting">): Record<string, string> =>
  Object.fromEntries(
    accounting
      .query({ name: "printers" })
      .flatMap(({ name, title }) => (title === undefined ? [] : [[name, title]])),
  );
