// Types and helpers for declaring the attributes of IPP's Printer object. Each attribute is computed from a
// `PrinterSubject`, which holds all that is known about the queue.
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import type { Language } from "#words/index.ts";
import type { IppLanguages } from "../language.ts";
import type { QueueOffer } from "../queue-capabilities.ts";
import type { AttributeDeclaration } from "../requested-attributes.ts";

export interface PrinterSubject {
  readonly offer: QueueOffer;
  /** The printer name that users see on their devices. */
  readonly name: string;
  readonly uuid: string;
  /** The client's language, for messages that people read. */
  readonly language: Language;
  readonly languages: IppLanguages;
  /** The queue's URIs, each with whether it uses TLS and how senders authenticate. */
  readonly uris: readonly {
    readonly uri: string;
    readonly secure: boolean;
    readonly authentication: "basic" | "requesting-user-name";
  }[];
  /** Quoin's version, such as 1.2.3. */
  readonly version: string;
  /** The current time, in ms since 1970. */
  readonly now: number;
  /** When the queue's state and its configuration last changed, in ms since 1970. */
  readonly changes: { readonly stateAt: number; readonly configAt: number };
  /** URL of the box's web pages, where people see their jobs. */
  readonly web: string | undefined;
  readonly jobs: () => { readonly queued: number; readonly processing: boolean };
  /** True if printed documents are kept for a while and can be reprinted. */
  readonly reprints: boolean;
  /** True for a client that only its personal address admits. */
  readonly isOutside: boolean;
  /** The last known condition of each of the queue's printers. */
  readonly conditions: readonly PrinterCondition[];
}

type Kind = "job-template" | "printer-description";
export type PrinterAttribute = AttributeDeclaration<PrinterSubject, Kind | "explicit">;

/** Declares an attribute of the group `job-template`, with the function that computes it. */
export const declareTemplate = (name: string, compute: PrinterAttribute["build"]): PrinterAttribute => ({
  name,
  kind: "job-template",
  build: compute,
});
/** Declares an attribute of the group `printer-description`, with the function that computes it. */
export const declareDescription = (name: string, compute: PrinterAttribute["build"]): PrinterAttribute => ({
  name,
  kind: "printer-description",
  build: compute,
});
/** Declares the `-default` and `-supported` attributes of one job option. */
export const declareChoice = (
  name: string,
  compute: (suffixed: string) => {
    readonly default: PrinterAttribute["build"];
    readonly supported: PrinterAttribute["build"];
  },
): readonly PrinterAttribute[] => [
  declareTemplate(`${name}-default`, compute(`${name}-default`).default),
  declareTemplate(`${name}-supported`, compute(`${name}-supported`).supported),
];
