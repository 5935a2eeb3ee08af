// Type of the lines that describe a queue: one for each attribute of IPP's Printer object, over all that is known of the queue.
import type { PrinterCondition } from "../../../printing/printers/printer-monitor.ts";
import type { Language } from "../../../words/index.ts";
import type { QueueOffer } from "../queue-offer.ts";
import type { AttributeDeclaration } from "../requested-attributes.ts";

export interface PrinterSubject {
  readonly offer: QueueOffer;
  /** Name in the lists of users' devices. */
  readonly name: string;
  readonly uuid: string;
  /** The client's, for sentences that people read. */
  readonly language: Language;
  /** Addresses of the queue, each with its encryption and the proof it asks of senders. */
  readonly uris: readonly {
    readonly uri: string;
    readonly secure: boolean;
    readonly authentication: "basic" | "requesting-user-name";
  }[];
  /** Quoin's own, such as 1.2.3. */
  readonly version: string;
  /** ms since 1970. */
  readonly now: number;
  /** Since when it is in its state, and since when it can do what it can, ms since 1970. */
  readonly changes: { readonly stateAt: number; readonly configAt: number };
  /** The box's pages, where people see their jobs. */
  readonly web: string | undefined;
  readonly jobs: () => { readonly queued: number; readonly processing: boolean };
  /** Printed documents stay for a while. */
  readonly reprints: boolean;
  /** Its printers, as they were last heard. */
  readonly conditions: readonly PrinterCondition[];
}

type Kind = "job-template" | "printer-description";
export type PrinterAttribute = AttributeDeclaration<PrinterSubject, Kind | "explicit">;

/** Declares an attribute of the group `job-template`; `tell` computes its value. */
export const template = (name: string, tell: PrinterAttribute["tell"]): PrinterAttribute => ({
  name,
  kind: "job-template",
  tell,
});
/** Declares an attribute of the group `printer-description`; `tell` computes its value. */
export const description = (name: string, tell: PrinterAttribute["tell"]): PrinterAttribute => ({
  name,
  kind: "printer-description",
  tell,
});
/** A template attribute with its default and what it may be. */
export const choice = (
  name: string,
  tell: (suffixed: string) => {
    readonly default: PrinterAttribute["tell"];
    readonly supported: PrinterAttribute["tell"];
  },
): readonly PrinterAttribute[] => [
  template(`${name}-default`, tell(`${name}-default`).default),
  template(`${name}-supported`, tell(`${name}-supported`).supported),
];
