// Classifies a failed outgoing connection by who refused it. Every feature uses this one classification, and its
// sentences in `daemon/words/problems/connection-failure.ts`.

const connectionProblems = [
  "name-unknown", // the name server does not know the host
  "dns-silent", // no name server answers
  "address-blocked", // the box itself does not connect to this address
  "refused", // nothing listens at the port, or a firewall rejects the connection
  "silent",
  "lost",
  "no-tls", // the two sides found no encryption in common
  "authority-unknown",
  "certificate-name",
  "certificate-expired",
  "block-page", // a web page came where the protocol has none
  "proxy-unknown", // the proxy's name was not found
  "proxy-silent",
  "proxy-garbled", // the port is not that of an HTTP proxy
  "proxy-sign-in", // the proxy wants an account, and the box has none
  "proxy-password", // the proxy refuses the box's account
  "proxy-method", // the proxy offers no Basic authentication
  "proxy-forbids",
  "proxy-no-route", // the proxy itself does not reach the host
  "proxy-authority", // a certificate of an unknown authority came through the proxy
] as const;
export type ConnectionProblem = (typeof connectionProblems)[number];

export interface ConnectionFailure {
  readonly problem: ConnectionProblem;
  /** The server as HOST or HOST:PORT; for a problem that does not depend on the server, the proxy. */
  readonly host: string;
  /** An error code, an HTTP status or the proxy's methods of authentication. It never holds a secret. */
  readonly detail: string;
}

/** A classified failure. `code` is that of the system or of TLS, or `ERR_PROXY_REFUSED`. */
export class ConnectionError extends Error {
  readonly failure: ConnectionFailure;
  readonly code: string;

  constructor(failure: ConnectionFailure, code = failure.detail) {
    super(formatConnectionFailure(failure));
    this.failure = failure;
    this.code = code;
  }
}

/** The first match counts. The codes are those of the system, OpenSSL, undici, ImapFlow and smbclient. */
const problemsByCode: readonly (readonly [RegExp, ConnectionProblem])[] = [
  [/^(ENOTFOUND|ENODATA)$/, "name-unknown"],
  [/^(EAI_\w+|ESERVFAIL|EREFUSED|EDNS)$/, "dns-silent"],
  [/^ERR_IP_BLOCKED$/, "address-blocked"],
  [/^(ECONNREFUSED|NT_STATUS_CONNECTION_REFUSED)$/, "refused"],
  [/TIMEDOUT|TIMEOUT|UNREACH|^(EHOSTDOWN|ENETDOWN|EADDRNOTAVAIL)$/, "silent"],
  [/^(ECONNRESET|ECONNABORTED|EPIPE|UND_ERR_SOCKET|NT_STATUS_CONNECTION_\w+)$/, "lost"],
  [/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/, "certificate-expired"],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, "certificate-name"],
  [/^(ERR_SSL_|ERR_TLS_|EPROTO$)/, "no-tls"],
  [/SELF_SIGNED|^(CERT_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|PATH_LENGTH_)/, "authority-unknown"],
];

/** Nodemailer replaces a socket's error code with one of these, and leaves only the message. */
const replacedCode = /^(ESOCKET|EDNS|ETLS|ECONNECTION)$/;
const codesByMessage: readonly (readonly [RegExp, string])[] = [
  [/certificate has expired/, "CERT_HAS_EXPIRED"],
  [/certificate is not yet valid/, "CERT_NOT_YET_VALID"],
  [/does not match certificate/, "ERR_TLS_CERT_ALTNAME_INVALID"],
  [/self.signed certificate|unable to (get|verify) .*certificate/, "CERT_UNTRUSTED"],
  [/SSL routines/, "EPROTO"],
  [/^Connection closed|socket disconnected/, "ECONNRESET"],
];

const restoreCode = (message: string): string | undefined =>
  /^(?:connect|getaddrinfo|read|write) (E[A-Z_]+)/.exec(message)?.[1] ??
  codesByMessage.find(([pattern]) => pattern.test(message))?.[1];

/**
 * Says who refused a connection to `host`, also if a library has wrapped the error. Errors of the HTTP client
 * know their host. Returns undefined for any other error, such as a server's answer in its own protocol.
 */
export function classifyConnectionError(error: unknown, host = ""): ConnectionFailure | undefined {
  if (error instanceof ConnectionError) return error.failure;
  if (typeof error !== "object" || error === null) return undefined;
  const { code, message, cause } = error as Partial<Record<"code" | "message" | "cause", unknown>>;
  const wrapped = classifyConnectionError(cause, host);
  if (wrapped || typeof code !== "string") return wrapped;
  const detail = (replacedCode.test(code) && restoreCode(String(message))) || code;
  const problem = problemsByCode.find(([pattern]) => pattern.test(detail))?.[1];
  return problem && { problem, host, detail };
}

export const isCertificateFailure = ({ problem }: ConnectionFailure): boolean =>
  problem === "authority-unknown" || problem === "proxy-authority" || problem.startsWith("certificate-");

/**
 * Writes a failure as one line, such as `proxy-forbids at api.example:443 (HTTP 403)`. Logs, refusals and stored
 * records hold this line where they hold a server's own words, so that each reader gets it in their language.
 */
export const formatConnectionFailure = ({ problem, host, detail }: ConnectionFailure): string =>
  `${problem} at ${host} (${detail})`;

/** Reads a line of `formatConnectionFailure`. Returns undefined for any other text. */
export function parseConnectionFailure(line: string): ConnectionFailure | undefined {
  const [, name, host = "", detail = ""] = /^([a-z-]+) at (\S*) \((.*)\)$/.exec(line) ?? [];
  const problem = connectionProblems.find((each) => each === name);
  return problem && { problem, host, detail };
}
