// Finds printers that answer SNMP and announce themselves nowhere, each with the address at which it takes jobs.
import { defined } from "../../../domain/defined.ts";
import type { AnsweringPrinter } from "../snmp/network-search.ts";
import { candidates, type ProbedAddress, probeAddress, type ProbeDeps } from "./probe.ts";
import type { AnnouncedPrinter } from "./records.ts";

/**
 * Finds the address for jobs of each answering printer that is not `announced`: those are known already, and better.
 * Printers that take jobs in no way of ours are left out.
 */
export async function unannounced(
  answering: readonly AnsweringPrinter[],
  announced: readonly AnnouncedPrinter[],
  deps: ProbeDeps,
): Promise<AnnouncedPrinter[]> {
  const known = new Set(announced.map(({ uri }) => new URL(uri.replace(/^ipps?:/, "http:")).hostname));
  const found = await Promise.all(
    answering.filter(({ address }) => !known.has(address)).map((printer) => addressed(printer, deps)),
  );
  return found.filter((printer) => printer !== undefined);
}

async function addressed(
  { address, model, place }: AnsweringPrinter,
  deps: ProbeDeps,
): Promise<AnnouncedPrinter | undefined> {
  // That it is a printer is known, so port 9100 is believed where it takes a connection and says nothing.
  const rounds = [candidates(address) ?? [], [[`socket://${address}`]]];
  let heard: ProbedAddress | undefined;
  for (const round of rounds)
    heard ??= (await probeAddress(round, deps)).find(({ printer }) => printer !== undefined);
  if (heard?.printer === undefined) return undefined;
  const { uri, printer } = heard;
  const name = printer.makeModel || model;
  // One that said nothing of itself is asked again once it is added.
  const { color, duplex } = printer.makeModel === "" ? {} : printer;
  return {
    name: name === "" ? address : name,
    uri,
    ...(name === "" ? {} : { model: name }),
    ...(place === "" ? {} : { place }),
    ...defined({ color, duplex }),
  };
}
