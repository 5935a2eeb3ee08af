// Proposes the printers that could take the place of one that is removed.
import type { Core } from "#core.ts";
import { displayName, type Printer } from "#domain/printers/printing.ts";
import type { Remedy } from "#http/handler.ts";
import { say } from "#words/index.ts";
import type { PrinterRemoval } from "./printer-setup.ts";

/** The nearest comes first. */
export function listSuccessors({ accounting }: Core, { params, query, language }: PrinterRemoval): Remedy[] {
  const removed = accounting.query({ name: "printer", printer: params.printer });
  if (!removed || query.successor !== undefined) return [];
  const [terminals, queues] = [accounting.query({ name: "terminals" }), accounting.query({ name: "queues" })];
  const listNeighbours = (records: readonly { readonly printers: readonly string[] }[]) =>
    new Set(records.flatMap(({ printers }) => (printers.includes(removed.name) ? printers : [])));
  const [atTerminal, inQueue] = [listNeighbours(terminals), listNeighbours(queues)];
  // A printer beside another terminal stands elsewhere.
  const besideTerminals = new Set(terminals.flatMap(({ printers }) => printers));
  const rateNearness = ({ name, place, groups = [] }: Printer): number =>
    (place && place === removed.place ? 16 : 0) +
    (atTerminal.has(name) ? 8 : 0) +
    (atTerminal.size > 0 && !besideTerminals.has(name) ? 4 : 0) +
    (groups.some((group) => removed.groups?.includes(group)) ? 2 : 0) +
    (inQueue.has(name) ? 1 : 0);
  return accounting
    .query({ name: "printers" })
    .filter((printer) => printer.name !== removed.name && canDoTheSame(printer, removed))
    .toSorted((a, b) => rateNearness(b) - rateNearness(a))
    .map((printer) => ({
      label: say(language, "harm.replace", { old: displayName(removed), name: displayName(printer) }),
      query: { successor: printer.name },
    }));
}

const isLargePaper = (media: string): boolean => /^iso_a[0-3]_/.test(media);

function canDoTheSame(
  { uri, site, cleared, outOfService, capabilities: can }: Printer,
  removed: Printer,
): boolean {
  const could = removed.capabilities;
  if (site !== removed.site || (removed.cleared && !cleared)) return false;
  if (outOfService || uri.startsWith("counted:")) return false;
  if ((could?.color && !can?.color) || (could?.duplex && !can?.duplex)) return false;
  return (could?.media ?? []).filter(isLargePaper).every((media) => can?.media.includes(media));
}
