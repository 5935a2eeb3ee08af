// Adds, changes and removes printers, and records what they report.
import type { PrinterAccounting } from "../../domain/accounting-code.ts";
import { defined } from "../../domain/defined.ts";
import { isName, type PriceName, type PrinterName, type QueueName } from "../../domain/ids.ts";
import {
  type Capabilities,
  isSameModel,
  type OpeningHours,
  type Printer,
  type SnmpReader,
} from "../../domain/printing.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import { accountingCodesFrom, levelOf, profiledFrom } from "../levels.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { View } from "../view.ts";
import { endAlerts } from "./alerts.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { withoutEmpty } from "./emptied.ts";
import { defaultPrice } from "./prices.ts";
import { auditChange, invalidName, notFound, versionConflict } from "./setup-changes.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface PrinterCommands {
  /**
   * Adds or changes a printer. A field that is not given stays as it is. `snmp`: "none": as the box's settings say. Measurements come with
   * a printer that was removed and returns.
   */
  "set-printer": {
    input: {
      printer: PrinterName;
      uri: string;
      price?: PriceName;
      title?: string;
      comment?: string;
      snmp?: SnmpReader | "none";
      /** Without hours: at any hour. */
      open?: OpeningHours;
      cleared?: boolean;
      /** Empty: none. */
      site?: string;
      groups?: readonly string[];
      pinNeeded?: boolean;
      accounting?: PrinterAccounting | "none";
    } & PageEvidence &
      SeenVersion;
    answer: { done: true };
  };
  "report-printer": {
    input: { printer: PrinterName; capabilities?: Capabilities } & PageEvidence;
    answer: { done: true };
  };
  "remove-printer": { input: { printer: PrinterName; usedBy: readonly QueueName[] }; answer: { done: true } };
}

/** One or the other, or neither. */
type PageEvidence = Pick<Printer, "evidence" | "countsNothing">;

export const printerCommands: CommandTable<PrinterCommands> = {
  "set-printer": {
    decide: setPrinter,
    level: 1,
    observer: "administrator",
    permission: "printers.change",
    offline: "never",
    repeat: "by-id",
  },
  "report-printer": {
    decide: reportPrinter,
    level: 1,
    // A box sees how its printers count, as it sees what they print.
    observer: "nothing",
    permission: "printers.change",
    offline: "never",
    repeat: "by-id",
  },
  "remove-printer": {
    decide: removePrinter,
    level: 1,
    observer: "administrator",
    permission: "printers.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof PrinterCommands> = CommandOf<PrinterCommands, N>;

const done = { done: true } as const;

/** Adds or changes a printer. With another address its capabilities and its way of counting are forgotten. */
function setPrinter(command: Command<"set-printer">, view: View): { done: true } | Refusal {
  if (!isName(command.printer)) return invalidName("printer");
  if (
    [command.open, command.cleared, command.site, command.groups, command.pinNeeded].some(
      (given) => given !== undefined,
    ) &&
    levelOf(view.get(keys.meta)) < profiledFrom
  )
    return refuse("upgrade-under-way");
  if (typeof command.accounting === "object" && levelOf(view.get(keys.meta)) < accountingCodesFrom)
    return refuse("upgrade-under-way");
  const before = view.get(keys.printer(command.printer));
  if (isStale(command, before)) return versionConflict(command, "printer", command.printer);
  const price = command.price ?? before?.price ?? defaultPrice;
  if (price !== defaultPrice && !view.get(keys.price(price))) return notFound("price", price);
  // Another address is another device: what the old one could do, and how it counted, says nothing of it.
  const {
    snmp: reader,
    capabilities,
    evidence: _1,
    countsNothing: _2,
    open: openBefore,
    accounting: coded,
    ...known
  }: Partial<Printer> = before ?? {};
  for (const field of ownFields) delete (known as Partial<Record<OwnField, unknown>>)[field];
  const isThere = before?.uri === command.uri;
  const measured = {
    ...(isThere && capabilities ? { capabilities } : {}),
    ...countedBy(isThere ? before : command),
  };
  const own = ownSettings(command, before);
  const snmp = command.snmp ?? reader ?? "none";
  const accounting = command.accounting === "none" ? undefined : (command.accounting ?? coded);
  const hours = command.open ?? openBefore;
  const open = hours?.hours.length === 0 ? undefined : hours;
  // A printer that is asked again what it can do is still the same printer.
  const isSame =
    before?.uri === command.uri &&
    before.price === price &&
    JSON.stringify([openBefore, coded, ownSettings(before)]) === JSON.stringify([open, accounting, own]) &&
    snmp === (reader ?? "none");
  view.put(keys.printer(command.printer), {
    ...known,
    ...measured,
    name: command.printer,
    uri: command.uri,
    price,
    version: isSame ? (before?.version ?? 1) : nextVersion(before),
    ...own,
    ...(snmp === "none" ? {} : { snmp }),
    ...defined({ open, accounting }),
  });
  return auditChange(view, command, "printer set", command.printer, command.uri);
}

/** Settings of a printer that are left out where they are empty. */
const ownFields = ["comment", "title", "cleared", "site", "groups", "pinNeeded"] as const;
type OwnField = (typeof ownFields)[number];
type OwnSettings = Pick<Printer, OwnField>;

const ownSettings = (changed: OwnSettings, before: OwnSettings = {}): OwnSettings =>
  withoutEmpty(Object.fromEntries(ownFields.map((field) => [field, changed[field] ?? before[field]])));

const countedBy = ({
  evidence,
  countsNothing,
}: Pick<Printer, "evidence" | "countsNothing">): Partial<Printer> =>
  evidence ? { evidence } : countsNothing ? { countsNothing } : {};

/** Says whether another printer was put in the place of the old one, at its address. */
const isAnotherModel = ({ capabilities: before }: Printer, now: Capabilities | undefined): boolean =>
  !isSameModel(before?.makeModel ?? "", now?.makeModel ?? "");

/** Records what a printer can do and how it counts. Another model loses the way of counting that was measured before. */
function reportPrinter(command: Command<"report-printer">, view: View): { done: true } | Refusal {
  const before = view.get(keys.printer(command.printer));
  if (!before) return notFound("printer", command.printer);
  const { capabilities } = command;
  const { evidence: _1, countsNothing: _2, ...rest } = before;
  const isMeasured = command.evidence !== undefined || command.countsNothing !== undefined;
  const measured = countedBy(isMeasured || isAnotherModel(before, capabilities) ? command : before);
  view.put(keys.printer(command.printer), {
    ...rest,
    ...(capabilities ? { capabilities } : {}),
    ...measured,
  });
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  return done;
}

/** Removes a printer and ends its alerts. Refused while a queue of `usedBy` has it. */
function removePrinter(command: Command<"remove-printer">, view: View): { done: true } | Refusal {
  if (!view.get(keys.printer(command.printer))) return notFound("printer", command.printer);
  for (const name of command.usedBy) {
    if (view.get(keys.queue(name))?.printers.includes(command.printer))
      return refuse("still-in-use", { kind: "queue", name });
  }
  view.delete(keys.printer(command.printer));
  endAlerts(view, { kind: "printer", name: command.printer });
  return auditChange(view, command, "printer removed", command.printer);
}
