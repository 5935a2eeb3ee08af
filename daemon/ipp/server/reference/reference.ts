// Parses the `document-uri` of a Print-URI or Send-URI request.
import { isIP } from "node:net";
import { statuses } from "#ipp-protocol/codes.ts";

/** RFC 8011 §5.4.27 requires ftp for printing by reference. */
export const documentUriSchemes = ["ftp", "http"] as const;

export interface DocumentReference {
  readonly scheme: (typeof documentUriSchemes)[number];
  /** The IP address to fetch from, which is always the client's own. */
  readonly address: string;
  readonly port: number;
  /** The host as written in the URI, sent in the Host header for virtual hosting. */
  readonly host: string;
  /** The absolute, percent-encoded path, including the query. */
  readonly path: string;
}

const defaultPorts = { ftp: 21, http: 80 } as const;

/** Parses the URI of a document to fetch. A numeric result is the IPP status that refuses it. */
export function parseDocumentUri(uri: string, address: string): DocumentReference | number {
  if (!URL.canParse(uri)) return statuses.badRequest;
  const { protocol, host, hostname, port, pathname, search } = new URL(uri);
  const scheme = documentUriSchemes.find((each) => `${each}:` === protocol);
  if (scheme === undefined) return statuses.uriSchemeNotSupported;
  const literal = hostname.replace(/^\[|\]$/g, "");
  if (isIP(address) === 0 || (isIP(literal) !== 0 && literal !== address))
    return statuses.documentAccessError;
  return {
    scheme,
    address,
    host,
    port: port === "" ? defaultPorts[scheme] : Number(port),
    path: pathname + search,
  };
}
