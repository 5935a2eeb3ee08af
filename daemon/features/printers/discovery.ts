// Finds printers that are not set up yet, and suggests a name for each.
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { FoundPrinter } from "./routes/discovery.ts";
import type { PrintersContext } from "./service.ts";
import { freeName } from "../../domain/free-name.ts";
import { type Language, say } from "../../words/index.ts";
import { reasonSentence } from "../../words/reasons.ts";

/** Looks for printers at an address that a person typed. If there is none, the answer says why. */
export async function probeAddress(
  deps: PrintersContext,
  address: string,
  language: Language,
): Promise<{ printers: FoundPrinter[]; sentence?: string } | Refusal> {
  const answers = await deps.discovery.at(address);
  if (answers === undefined) return refuse("bad-input", { field: "address", detail: "network-address" });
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
  const usable = found(deps, printers);
  if (usable.length > 0) return { printers: usable };
  // A whole address that no printer can have, and one of this box itself.
  const [own] = answers.length === 1 ? answers : printers;
  const refused = own && deps.printers.refuses(own.uri);
  if (refused) return refused;
  if (printers.length > 0) return { printers: [] };
  // An address that answered tells more than a silent one.
  const failure = answers.find(({ trouble }) => trouble !== "printer-unreachable")?.trouble;
  const why = failure === undefined ? undefined : reasonSentence(language, failure);
  return {
    printers: [],
    sentence:
      why === undefined ? say(language, "discovery.silent") : say(language, "discovery.no-printer", { why }),
  };
}

export const searched = (
  discovery: PrintersContext["discovery"],
  how: { readonly pluggedIn?: boolean; readonly announced?: boolean },
) => (how.pluggedIn ? discovery.pluggedIn() : how.announced ? discovery.announced() : discovery.around());

/** Announcement of a printer before it is set up. */
type DiscoveredPrinter = Omit<FoundPrinter, "suggested" | "added">;

/** This box announces queues itself; those are no printers to it. */
export function found(deps: PrintersContext, heard: readonly DiscoveredPrinter[]): FoundPrinter[] {
  const known = deps.accounting.query({ name: "printers" });
  const taken = new Set<string>(known.map(({ name }) => name));
  return heard.flatMap((printer): FoundPrinter[] => {
    if (isRefusal(deps.printers.refuses(printer.uri))) return [];
    const same = known.find(({ uri }) => placeOf(uri) === placeOf(printer.uri));
    if (same) return [{ ...printer, suggested: same.name, added: same.name }];
    const suggested = freeName(printer.place ?? printer.model ?? printer.name, taken);
    taken.add(suggested);
    return [{ ...printer, suggested }];
  });
}

/** Host, port and path: the same printer with and without TLS. A serial number says more than where its cable is. */
const placeOf = (uri: string): string => {
  const { hostname, port, pathname, search } = new URL(uri.replace(/^ipps?:/i, "http:"));
  return `${hostname}:${port === "" ? "631" : port}${search.startsWith("?serial=") ? search : pathname}`;
};
