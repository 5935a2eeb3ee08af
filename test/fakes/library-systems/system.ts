// What describes a library system to the server that plays it.
import type { Encoding } from "./lines.ts";
import type { Patron } from "./patrons.ts";

/** What a site may have changed. A switch that is absent stands as the system is delivered. */
export interface SiteSwitches {
  /** Requires a checksum on every line, or takes none. Koha and Evergreen always follow the client. */
  readonly errorDetection?: boolean;
  readonly encoding?: Encoding;
  /** FOLIO's `patronPasswordVerificationRequired`. The other systems always check. */
  readonly checksPins?: boolean;
  /** False for an Alma, Polaris, Sierra or Symphony that answers without a login. */
  readonly needsLogin?: boolean;
}

export interface Reply {
  /** With their terminator. */
  readonly bytes?: string;
  readonly closes?: boolean;
}

/** Answers the lines of one connection, which come without their carriage return. */
export type Conversation = (line: string) => Reply;

export interface System {
  readonly institution: string;
  readonly location: string;
  /** The category of every patron, if the system tells it. */
  readonly category?: { readonly field: string; readonly value: string };
  readonly expiryField?: string;
  readonly needsClientCertificate?: boolean;
  /** The name as the system writes it, before it is encoded. */
  nameOf(patron: Patron): string;
  converse(switches: SiteSwitches): Conversation;
}

/** Fails the test, because an invented answer would prove nothing. */
export function refuseToImitate(message: string): never {
  throw new Error(`The library systems imitate the requests 93, 99 and 63, but not: ${message}`);
}
