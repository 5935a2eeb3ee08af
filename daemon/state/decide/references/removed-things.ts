// Tells from a command's writes which things it has removed.
import type { CopierName } from "#domain/ids.ts";
import { copierMeterName } from "#domain/printers/meter-reading.ts";
import type { Named, NamedKind } from "#domain/references.ts";
import { isMissing } from "#state/references/existence.ts";
import type { Removed } from "#state/references/names-in-record.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandHeader, CommandOf } from "../command-table.ts";
import type { UnitCommands } from "../people/units.ts";
import type { PrinterCommands } from "../printers/printers.ts";

const kindsWithKeys: readonly NamedKind[] = [
  "printer",
  "copier",
  "queue",
  "price",
  "terminal",
  "contract",
  "source",
];

/** The one command whose writes do not tell what it has removed. */
type UnitRemoval = CommandOf<UnitCommands, "remove-unit">;
const isUnitRemoval = (command: NamedCommand): command is UnitRemoval => command.name === "remove-unit";

type PrinterRemoval = CommandOf<PrinterCommands, "remove-printer">;
const isPrinterRemoval = (command: NamedCommand): command is PrinterRemoval =>
  command.name === "remove-printer";

export type NamedCommand = CommandHeader & { readonly name: string };

export function listRemovedThings(view: View, command: NamedCommand): Removed[] {
  // A unit also exists without a record, as long as people name it. So deleting its record does not end it.
  if (isUnitRemoval(command)) return command.onlyRecord ? [] : [{ kind: command.kind, name: command.unit }];
  const removed: Removed[] = [];
  for (const [key, value] of view.writes) {
    const kind = value === undefined && kindsWithKeys.find((each) => key.startsWith(`/q/${each}/`));
    if (kind && view.getStored(key as Key) !== undefined)
      removed.push(...listNamesOf(view, { kind, name: key.slice(`/q/${kind}/`.length) }));
  }
  if (!isPrinterRemoval(command) || !command.leavesQueues) return removed;
  const successor = command.successor === undefined ? undefined : view.get(keys.printer(command.successor));
  return removed.map((each) => ({ ...each, isReleased: true, successor }));
}

/** Printers and copiers are also named as machines and as devices. */
function listNamesOf(view: View, thing: Named): Removed[] {
  const { kind, name } = thing;
  if (kind !== "printer" && kind !== "copier") return [thing];
  const device = {
    kind: "device",
    name: kind === "copier" ? copierMeterName(name as CopierName) : name,
  } as const;
  const machine = { kind: "machine", name } as const;
  const heirs = [
    ...(isMissing(view, machine) ? [] : [name]),
    ...(kind === "printer" ? listCopiersOf(view, name) : []),
  ];
  return [thing, device, { ...machine, heirs }];
}

/** A copier has the rights and rules of the printer that is the same machine, and keeps them under its own name. */
const listCopiersOf = (view: View, printer: string): string[] =>
  listKeysThatMayName(view, { kind: "printer", name: printer }, "/q/copier/").flatMap((key) => {
    const copier = view.get(key as `/q/copier/${string}`);
    return copier?.printer === printer && !view.get(`/q/printer/${copier.name}`) ? copier.name : [];
  });

/**
 * Lists the keys under a prefix whose records may name a thing: those that this box's copy of the state shows, and
 * those whose changes that copy has yet to show.
 */
export const listKeysThatMayName = (view: View, named: Named, prefix: string): string[] =>
  [
    ...new Set([
      ...(view.stamp.keysNaming?.(named, prefix) ?? []),
      ...(view.stamp.pendingKeys?.() ?? []),
      ...view.writes.keys(),
    ]),
  ].filter((key) => key.startsWith(prefix));
