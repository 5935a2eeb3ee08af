// Reads capabilities in a printer's address, for printers that report none: `socket://printer?takes=PCL&color=no&duplex=no`. Pages are
// converted and priced by them. A printer that answers is believed instead.
import type { Capabilities } from "../../../domain/printing.ts";
import { languageOf } from "./pjl-abilities.ts";

/** Says whether a query holds only a known language in `takes`, `color=no` or `duplex=no`. */
export const isSaid = (query: URLSearchParams): boolean =>
  [...query].every(([name, value]) =>
    name === "takes"
      ? value === "RAW" || languageOf(value) !== undefined
      : /^(?:color|duplex)$/.test(name) && value === "no",
  );

/** Says whether an address names a printer of raw queues only, which gets no byte that its documents do not have. */
export const takesRaw = (query: URLSearchParams | undefined): boolean => query?.get("takes") === "RAW";

/** Applies the query of a printer's address to the capabilities that are believed without it. */
export function asSaid(believed: Capabilities, query: URLSearchParams | undefined): Capabilities {
  const format = takesRaw(query) ? "application/octet-stream" : languageOf(query?.get("takes") ?? "");
  return {
    ...believed,
    formats: format ? [format] : believed.formats,
    color: believed.color && query?.get("color") !== "no",
    duplex: believed.duplex && query?.get("duplex") !== "no",
  };
}
