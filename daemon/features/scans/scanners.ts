// Scanners as they are set up, with what the copier of the same name says of the machine.
import type { Accounting } from "../../accounting.ts";
import { supportOf } from "../copiers/index.ts";
import type { Copier } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { PrinterName, UserId } from "../../domain/ids.ts";
import { type GroupedPrinter, judgeRight } from "../../domain/right.ts";
import { type Scanner, type ScanTarget, targetsOf, usualTarget } from "../../domain/scan.ts";

type State = Pick<Accounting, "query">;

const copierOf = (accounting: State, name: string): Copier | undefined =>
  accounting.query({ name: "copiers" }).find((copier) => copier.name === name);

/** Lists the scanners. Each takes the title, address and terminal that it lacks from the copier of the same name. */
export const scannersOf = (accounting: State): readonly Scanner[] =>
  accounting.query({ name: "scanning" }).scanners.map((scanner) => {
    const copier = copierOf(accounting, scanner.name);
    return copier
      ? {
          ...defined({ title: copier.title, address: copier.address, terminal: copier.terminal }),
          ...scanner,
        }
      : scanner;
  });

/** Says whether the pages are booked by the machine's own counters. A scan that a terminal started has no user code. */
export function countsScans(accounting: State, name: string, isFromTerminal: boolean): boolean {
  const copier = copierOf(accounting, name);
  if (!copier) return false;
  if (copier.interface === "codes" && isFromTerminal) return false;
  return copier.address.startsWith("simulated:") || supportOf(copier).counters.scans !== "unknown";
}

/** Printer whose rights hold at a scanner: that of its copier, else the one of its name. */
function machineOf(accounting: State, scanner: string): GroupedPrinter {
  const printer = copierOf(accounting, scanner)?.printer;
  return (printer && accounting.query({ name: "printer", printer })) ?? { name: scanner as PrinterName };
}

/** Says whether a user's groups may send Internet faxes from a scanner. */
export function maySendFaxes(accounting: State, user: UserId, scanner: string): boolean {
  const groups = accounting.query({ name: "user", id: user })?.groups ?? [];
  return judgeRight(accounting.query({ name: "rights" }), groups, "ifax", machineOf(accounting, scanner))
    .allowed;
}

/** Destinations that a user may choose, at a scanner by the rights of the printer that is the same machine. */
export function targetsAt(accounting: State, user: UserId, scanner?: string): readonly ScanTarget[] {
  const machine = scanner === undefined ? undefined : machineOf(accounting, scanner);
  const groups = accounting.query({ name: "user", id: user })?.groups;
  return targetsOf(accounting.query({ name: "scanning" }), accounting.query({ name: "rights" }), groups, machine);
}

/** Destination that the settings give a user there; undefined: they may not scan. */
export const targetAt = (accounting: State, user: UserId, scanner?: string): ScanTarget | undefined =>
  usualTarget(
    accounting.query({ name: "scanning" }),
    targetsAt(accounting, user, scanner),
    accounting.query({ name: "user", id: user })?.groups,
  );
