// Finds the printer, the copier and the scanner that are one machine.
import { z } from "zod";
import type { Core } from "#core.ts";
import type { Scanner } from "#domain/jobs/scans/scan.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { toOwnHost } from "#domain/printers/metered-device.ts";
import { deviceOf, type Printer } from "#domain/printers/printing.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";

export const machineNames = z
  .object({ printer: z.string(), copier: z.string(), scanner: z.string() } satisfies ShapeOf<Machine>)
  .partial();
export type MachineNames = z.output<typeof machineNames>;

export interface Machine {
  readonly printer: Printer | undefined;
  readonly copier: Copier | undefined;
  readonly scanner: Scanner | undefined;
}

type State = Pick<Core, "accounting">;

export const findNamed = ({ accounting }: State, names: MachineNames): Machine => ({
  printer: accounting.query({ name: "printers" }).find(({ name }) => name === names.printer),
  copier: accounting.query({ name: "copiers" }).find(({ name }) => name === names.copier),
  scanner: accounting.query({ name: "scanning" }).scanners.find(({ name }) => name === names.scanner),
});

/** Empty if the machine has no address of its own. A printer's SNMP user goes only to that printer's address. */
export function hostOf({ printer, copier, scanner }: Partial<Machine>): string {
  if (copier && !printer?.snmp) return toOwnHost(copier.address);
  return toOwnHost(
    printer ? deviceOf(printer) : deviceOf({ uri: scanner?.escl ?? "" }) || (scanner?.address ?? ""),
  );
}

/** Adds the other parts of a printer or a copier, as far as the caller may see them. */
export function completeMachine({ accounting }: State, named: Machine): Machine {
  if (named.scanner) return named;
  const host = hostOf(named);
  const isThere = (part: Partial<Machine>): boolean => host !== "" && hostOf(part) === host;
  const copiers = accounting.query({ name: "copiers" });
  const copier =
    named.copier ??
    copiers.find(({ printer }) => printer === named.printer?.name) ??
    copiers.find((each) => isThere({ copier: each }));
  const printer =
    named.printer ??
    accounting
      .query({ name: "printers" })
      .find((each) => (copier?.printer ? each.name === copier.printer : isThere({ printer: each })));
  const scanner = accounting
    .query({ name: "scanning" })
    .scanners.find((each) => each.escl && (String(each.name) === copier?.name || isThere({ scanner: each })));
  return { printer, copier, scanner };
}
