// Finds printers that are not set up yet, and suggests a name for each.

import { defined } from "#domain/defined.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { suggestUnusedName } from "#domain/unused-name.ts";
import { type Language, say } from "#words/index.ts";
import { isSilence, troubleSentence } from "#words/printing/ways-round.ts";
import { markMovedPrinters } from "./moved-printers.ts";
import type { FoundPrinter } from "./routes/discovery.ts";
import type { PrintersContext } from "./service.ts";

/** A longer title does not fit on a terminal's screen. */
const maxTitleLength = 40;

/** Looks for printers at an address that a person typed. If there is none, the answer says why. */
export async function probeAddress(
  context: PrintersContext,
  address: string,
  language: Language,
): Promise<{ printers: FoundPrinter[]; sentence?: string } | Refusal> {
  // A folder is not probed, because that would create it.
  if (/^folder:/i.test(address)) {
    const folder = { name: say(language, "admin.printer.model.folder"), uri: address };
    return context.printers.refuses(address) ?? { printers: suggestNames(context, [folder]) };
  }
  const answers = await context.discovery.at(address);
  if (answers === undefined) return badInput("address", "network-address");
  const printers = answers.flatMap(({ uri, printer }) =>
    printer
      ? [
          {
            name: printer.makeModel || uri,
            uri,
            model: printer.makeModel,
            color: printer.color,
            duplex: printer.duplex,
          },
        ]
      : [],
  );
  const usable = suggestNames(context, printers);
  if (usable.length > 0) return { printers: await markMovedPrinters(context, usable) };
  const locked = answers.find(({ trouble }) => trouble === "printer-wants-password");
  if (locked)
    return { printers: suggestNames(context, [{ name: locked.uri, uri: locked.uri, wantsPassword: true }]) };
  // Refuse a complete URI that is not allowed for a printer, or an address of this box itself.
  const [own] = answers.length === 1 ? answers : printers;
  const refused = own && context.printers.refuses(own.uri);
  if (refused) return refused;
  if (printers.length > 0) return { printers: [] };
  // Prefer the error of an address that answered, because it is more informative than "unreachable".
  const troubles = answers.flatMap(({ trouble }) => (trouble && !isSilence([trouble]) ? trouble : []));
  // Of the paths that were tried, most lead to no printer.
  const trouble = troubles.find((each) => each !== "printer-not-there") ?? troubles[0];
  const silent = answers.find(({ isSilent }) => isSilent);
  if (silent && trouble === undefined)
    return { printers: [], sentence: say(language, "discovery.silent-port", { uri: silent.uri }) };
  return {
    printers: [],
    sentence: trouble === undefined ? say(language, "discovery.silent") : troubleSentence(language, trouble),
  };
}

export const searchPrinters = (
  discovery: PrintersContext["discovery"],
  scope: { readonly pluggedIn?: boolean; readonly announced?: boolean },
) =>
  scope.pluggedIn
    ? discovery.pluggedIn()
    : scope.announced
      ? discovery.announced()
      : discovery.searchNetwork();

/** A discovered printer, before Quoin has suggested a name to set it up under. */
type DiscoveredPrinter = Omit<FoundPrinter, "suggested" | "suggestedTitle" | "added">;

/**
 * Suggests a name for each discovered printer. Leaves out those whose address is not allowed for a printer,
 * such as the queues that this box announces itself.
 */
export function suggestNames(
  context: PrintersContext,
  candidates: readonly DiscoveredPrinter[],
): FoundPrinter[] {
  const known = context.accounting.query({ name: "printers" });
  const taken = new Set<string>(known.map(({ name }) => name));
  const titles = new Set(known.map(({ name, title = name }) => title));
  return candidates.flatMap((printer): FoundPrinter[] => {
    if (isRefusal(context.printers.refuses(printer.uri))) return [];
    const existing = known.find(({ uri }) => toDeviceKey(uri) === toDeviceKey(printer.uri));
    if (existing) return [{ ...printer, suggested: existing.name, added: existing.name }];
    const title = [printer.place, printer.model, printer.name].map((text) => text?.trim()).find(isHumanName);
    const suggested = suggestUnusedName(title ?? "", taken);
    taken.add(suggested);
    return [{ ...printer, suggested, ...defined({ suggestedTitle: title && numberTitle(title, titles) }) }];
  });
}

/** A printer that knows neither its place nor its model announces its address instead. */
const isHumanName = (text: string | undefined): boolean =>
  text !== undefined && text !== "" && !/:\/|^usb:|\d+(\.\d+){3}|\.local\b/i.test(text);

/** Appends a number to the title if another printer already has it, and adds the result to `taken`. */
function numberTitle(title: string, taken: Set<string>): string {
  const base = title.slice(0, maxTitleLength);
  let numbered = base;
  for (let n = 2; taken.has(numbered); n++) numbered = `${base} (${n})`;
  taken.add(numbered);
  return numbered;
}

/**
 * Reduces a printer URI to host, port and path, so that the URIs of one printer with and without TLS compare
 * equal. For a USB printer, the serial number replaces the path.
 */
const toDeviceKey = (uri: string): string => {
  const { hostname, port, pathname, search } = new URL(uri.replace(/^ipps?:/i, "http:"));
  return `${hostname}:${port === "" ? "631" : port}${search.startsWith("?serial=") ? search.split("&")[0] : pathname}`;
};
