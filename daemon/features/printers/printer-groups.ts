// Groups of printers.
import { plain } from "../../domain/plain.ts";
import type { Core } from "../../core.ts";

/** Group of printers with this name, as it was written first: without regard to capitals and accents. */
export const knownPrinterGroup = (
  { accounting }: Pick<Core, "accounting">,
  name: string,
): string | undefined =>
  accounting
    .query({ name: "printers" })
    .flatMap(({ groups = [] }) => groups)
    .find((group) => plain(group) === plain(name));
