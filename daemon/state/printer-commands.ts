// Commands that set up printers, queues, prices and terminals.
import type { PrinterAccounting } from "../domain/accounting-code.ts";
import type { JobId, PriceName, PrinterName, QueueName, TerminalName } from "../domain/ids.ts";
import type { PriceChange, PriceProfile } from "../domain/price.ts";
import type { Capabilities, OpeningHours, Printer, Queue, SnmpReader, Terminal } from "../domain/printing.ts";
import type { CardForm, ReaderProfiles } from "../domain/reader-profile.ts";
import type { SeenVersion } from "./seen-version.ts";

/** One or the other, or neither. */
type PageEvidence = Pick<Printer, "evidence" | "countsNothing">;

export interface PrinterCommandTypes {
  /**
   * Adds or changes a printer. A field that is not given stays as it is. `snmp`: "none": as the box's settings say. Measurements come with
   * a printer that was removed and returns.
   */
  "set-printer": [
    {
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
      SeenVersion,
    { done: true },
  ];
  "report-printer": [{ printer: PrinterName; capabilities?: Capabilities } & PageEvidence, { done: true }];
  "remove-printer": [{ printer: PrinterName; usedBy: readonly QueueName[] }, { done: true }];
  /**
   * Adds or changes a queue. A field that is not given stays as it is; a new queue accepts named senders and reports to each client what
   * suits it.
   */
  "set-queue": [
    { queue: Pick<Queue, "name" | "mode" | "printers"> & Partial<Queue>; makeDefault: boolean } & SeenVersion,
    Queue,
  ];
  "remove-queue": [{ queue: QueueName }, { done: true }];
  /** Sizes that are not given stay as they are. */
  "set-price": [{ profile: PriceChange } & SeenVersion, PriceProfile];
  /** Refused while a printer follows it; `usedBy` are those the caller saw. */
  "remove-price": [{ price: PriceName; usedBy: readonly PrinterName[] }, { done: true }];
  "set-terminal": [{ terminal: Pick<Terminal, "name" | "printers"> } & SeenVersion, Terminal];
  /** Without a form the profile is removed. */
  "clear-overrun": [{ job: JobId }, { done: true }];
  "set-reader-profile": [{ profile: string; form?: CardForm }, ReaderProfiles];
  /** Removes a terminal, with the screens that are bound to it, as the caller saw them. */
  "remove-terminal": [{ terminal: TerminalName; screens: readonly string[] }, { done: true }];
  "add-screen": [{ terminal: TerminalName; hash: string }, { done: true }];
  "remove-screen": [{ hash: string }, { done: true }];
}
