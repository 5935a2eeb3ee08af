// Problems of a directory or a list, told apart by what an administrator does about them.

/** Problems on the way to a directory, which has then said nothing of a person. */
const connectionProblems = [
  "name-unknown",
  "unreachable",
  "silent",
  "connection-lost",
  "certificate-unknown",
  "certificate-name",
  "certificate-expired",
  "certificate-changed",
  "no-tls",
] as const;
/** Each has its sentence (`daemon/features/directories/words/sources.en.ts`). */
const directoryProblems = [
  ...connectionProblems,
  "tls-needed",
  "password-wrong",
  "account-refused",
  "base-missing",
  "filter-wrong",
  "size-limit",
  "time-limit",
  "refused",
] as const;
/** Problems of a list. */
const listProblems = [
  "file-missing",
  "list-empty",
  "list-old-excel",
  "list-damaged",
  "list-no-list",
  "list-too-large",
  "list-no-login",
] as const;
/** Problems of a run: no person was read, or its box stopped. */
const runProblems = ["nobody-found", "broken-off"] as const;

export const sourceProblems = [...directoryProblems, ...listProblems, ...runProblems] as const;
export type SourceProblemCode = (typeof sourceProblems)[number];

export interface SourceProblem {
  readonly problem: SourceProblemCode;
  /** Fingerprint of the certificate, or what the server said. */
  readonly detail?: string;
  /** State of the file: it is read again when it is another one. */
  readonly marker?: string;
}

/** Says whether an outcome is a problem of a source. */
export const isSourceProblem = (value: unknown): value is SourceProblem =>
  typeof value === "object" && value !== null && "problem" in value && typeof value.problem === "string";

/**
 * Judges what went wrong as a person signed in with their own password. Each answer of the directory refuses them, since servers have several for
 * accounts that are locked or switched off; without an answer the problem is the connection's.
 */
export const ownSignInProblem = (found: SourceProblem): SourceProblem =>
  connectionProblems.some((problem) => problem === found.problem) ? found : { problem: "password-wrong" };

const byNumber: Readonly<Record<number, SourceProblemCode>> = {
  3: "time-limit",
  4: "size-limit",
  8: "tls-needed",
  11: "size-limit",
  13: "tls-needed",
  32: "base-missing",
  34: "base-missing",
  48: "account-refused",
  49: "password-wrong",
  50: "account-refused",
  // Busy and unavailable.
  51: "silent",
  52: "silent",
  53: "account-refused",
};

const bySystem: Readonly<Record<string, SourceProblemCode>> = {
  ENOTFOUND: "name-unknown",
  EAI_AGAIN: "name-unknown",
  ECONNREFUSED: "unreachable",
  EHOSTUNREACH: "unreachable",
  ENETUNREACH: "unreachable",
  ECONNRESET: "connection-lost",
  EPIPE: "connection-lost",
  ETIMEDOUT: "silent",
  CERT_HAS_EXPIRED: "certificate-expired",
  CERT_NOT_YET_VALID: "certificate-expired",
  ERR_TLS_CERT_ALTNAME_INVALID: "certificate-name",
  ERR_SSL_WRONG_VERSION_NUMBER: "no-tls",
};

/** Says by a code of TLS why a certificate is not trusted. */
export const certificateProblem = (code: string): SourceProblemCode =>
  bySystem[code] ?? "certificate-unknown";

/** Longest text of a server that is shown. */
const longestDetail = 200;

/** Problem that an error of a connection or of the package `ldapts` means. */
export function problemIn(error: unknown): SourceProblem {
  const { code, message = "" } = error as { readonly code?: number | string; readonly message?: string };
  const known = typeof code === "number" ? byNumber[code] : bySystem[code ?? ""];
  if (known)
    return {
      problem: known,
      ...(known === "account-refused" ? { detail: message.slice(0, longestDetail) } : {}),
    };
  if (/timed? ?out/i.test(message)) return { problem: "silent" };
  if (/closed before|socket error|not established|already open/i.test(message))
    return { problem: "connection-lost" };
  return { problem: "refused", detail: message.slice(0, longestDetail) };
}
