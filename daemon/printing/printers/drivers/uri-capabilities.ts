// Reads capabilities from a printer's URI, for printers that report none:
// `socket://printer?takes=PCL&color=no&duplex=no`. They determine conversion and prices. If the printer does
// report its own, those win.
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { formatOfPjlLanguage } from "./pjl/pjl-capabilities.ts";

/** Says whether a query holds only a known language in `takes`, a colour, `duplex=no` or `pjl=no`. */
export const isCapabilityQuery = (query: URLSearchParams): boolean =>
  [...query].every(([name, value]) =>
    name === "takes"
      ? value === "RAW" || formatOfPjlLanguage(value) !== undefined
      : ["color=yes", "color=no", "duplex=no", "pjl=no"].includes(`${name}=${value}`),
  );

/**
 * Says whether the URI marks a printer (`takes=RAW`) that is used only by raw queues. Such a printer must
 * receive nothing but the documents' own bytes, with no commands added.
 */
const takesRaw = (query: URLSearchParams | undefined): boolean => query?.get("takes") === "RAW";

/** Says whether the URI marks a printer (`pjl=no`) that prints ordinary documents, but PJL commands as text. */
export const lacksPjl = (query: URLSearchParams | undefined): boolean => query?.get("pjl") === "no";

export const mustGetNoPjl = (query: URLSearchParams | undefined): boolean =>
  takesRaw(query) || lacksPjl(query);

/** Applies the query of a printer's URI to the default capabilities. */
export function applyUriCapabilities(
  defaults: Capabilities,
  query: URLSearchParams | undefined,
): Capabilities {
  const format = takesRaw(query)
    ? "application/octet-stream"
    : formatOfPjlLanguage(query?.get("takes") ?? "");
  return {
    ...defaults,
    formats: format ? [format] : defaults.formats,
    color: defaults.color && query?.get("color") !== "no",
    duplex: defaults.duplex && query?.get("duplex") !== "no",
  };
}
