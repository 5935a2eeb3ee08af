// Finds the print URIs of printers that respond to SNMP but do not announce themselves.
import { defined } from "#domain/defined.ts";
import type { AnsweringPrinter } from "../snmp/network-search.ts";
import { listCandidateUris, type ProbeDeps, type ProbedAddress, probeAddress } from "./probe.ts";
import type { AnnouncedPrinter } from "./records.ts";

/** Each probe opens several connections. */
const probedAtOnce = 64;

/**
 * Finds a print URI for each SNMP responder that is not already `announced`. Printers that support none of
 * our protocols are left out.
 */
export async function findUnannouncedPrinters(
  responders: readonly AnsweringPrinter[],
  announced: readonly AnnouncedPrinter[],
  deps: ProbeDeps,
): Promise<AnnouncedPrinter[]> {
  const known = new Set(announced.map(({ uri }) => new URL(uri.replace(/^ipps?:/, "http:")).hostname));
  const unknown = responders.filter(({ address }) => !known.has(address));
  const found: (AnnouncedPrinter | undefined)[] = [];
  for (let from = 0; from < unknown.length; from += probedAtOnce) {
    const batch = unknown.slice(from, from + probedAtOnce);
    found.push(...(await Promise.all(batch.map((printer) => findPrintUri(printer, deps)))));
  }
  return found.filter((printer) => printer !== undefined);
}

async function findPrintUri(
  { address, model, place }: AnsweringPrinter,
  deps: ProbeDeps,
): Promise<AnnouncedPrinter | undefined> {
  // SNMP has shown that this is a printer, so accept port 9100 even if it only takes the connection and
  // reports nothing.
  const rounds = [listCandidateUris(address) ?? [], [[`socket://${address}`]]];
  let probed: ProbedAddress | undefined;
  for (const round of rounds)
    probed ??= (await probeAddress(round, deps)).find(({ printer }) => printer !== undefined);
  if (probed?.printer === undefined) return undefined;
  const { uri, printer } = probed;
  const name = printer.makeModel || model;
  // A printer that reported no capabilities is queried again once it is added.
  const { color, duplex } = printer.makeModel === "" ? {} : printer;
  return {
    name: name === "" ? address : name,
    uri,
    ...(name === "" ? {} : { model: name }),
    ...(place === "" ? {} : { place }),
    ...defined({ color, duplex }),
  };
}
