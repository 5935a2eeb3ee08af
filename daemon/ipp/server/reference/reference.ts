// Reads the address of a document that its client names instead of sending it.
import { isIP } from "node:net";
import { statuses } from "../../../ipp-protocol/codes.ts";

/** RFC 8011 §5.4.27 requires ftp for printing by reference. */
export const schemes = ["ftp", "http"] as const;

export interface Reference {
  readonly scheme: (typeof schemes)[number];
  /** Address to fetch from: the client's own. */
  readonly address: string;
  readonly port: number;
  /** Host as it was written, for the server's virtual hosts. */
  readonly host: string;
  /** Absolute, escaped, with its query. */
  readonly path: string;
}

const usualPorts = { ftp: 21, http: 80 } as const;

/** Reads the address of a document to fetch; a number is the status that says what is wrong with it. */
export function readReference(uri: string, address: string): Reference | number {
  if (!URL.canParse(uri)) return statuses.badRequest;
  const { protocol, host, hostname, port, pathname, search } = new URL(uri);
  const scheme = schemes.find((each) => `${each}:` === protocol);
  if (scheme === undefined) return statuses.uriSchemeNotSupported;
  const literal = hostname.replace(/^\[|\]$/g, "");
  if (isIP(literal) !== 0 && literal !== address) return statuses.documentAccessError;
  return {
    scheme,
    address,
    host,
    port: port === "" ? usualPorts[scheme] : Number(port),
    path: pathname + search,
  };
}
