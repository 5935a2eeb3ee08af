// The problems that a directory or list source can have, classified by what an administrator must do to fix
// them.

import {
  type ConnectionProblem,
  classifyConnectionError,
  formatConnectionFailure,
} from "#domain/boxes/connection-failure.ts";
import { cloudProblems } from "#runtime/clouds/cloud-problem.ts";

/** Connection problems, which occur before the directory has said anything about a user. */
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
  "no-start-tls",
  "client-certificate",
  "client-key",
] as const;
/** States of an account that a directory names when somebody signs in. */
const accountProblems = ["password-must-change", "account-locked", "account-restricted"] as const;
export type AccountProblem = (typeof accountProblems)[number];
/** All directory problems. `describeSourceProblem` words them. */
const directoryProblems = [
  ...connectionProblems,
  ...accountProblems,
  "incomplete",
  "tls-needed",
  "password-wrong",
  "account-refused",
  "base-missing",
  "filter-wrong",
  "size-limit",
  "time-limit",
  "refused",
] as const;
/** Problems that a list file of users can have. */
const listProblems = [
  "file-missing",
  "list-empty",
  "list-old-excel",
  "list-damaged",
  "list-no-list",
  "list-no-pupils",
  "list-too-large",
  "list-too-wide",
  "list-too-much",
  "list-far-cell",
  "list-no-login",
  "list-no-code",
] as const;
/** Problems of a cloud's directory. Their messages are in `daemon/features/directories/words/clouds.en.ts`. */
const cloudDirectoryProblems = [
  ...cloudProblems,
  "secret-missing",
  "consent-missing",
  "api-disabled",
  "not-administrator",
  "attribute-unknown",
  "group-unknown",
  "group-hidden",
  "unit-unknown",
  "foreign-link",
  "cloud-incomplete",
  "cloud-nobody",
  "cloud-too-large",
] as const;
/** Problems of a whole synchronisation run: it found no users, it was interrupted, or its SCIM token has ended. */
const runProblems = ["nobody-found", "broken-off", "token-ended"] as const;

export const sourceProblems = [
  ...directoryProblems,
  ...cloudDirectoryProblems,
  ...listProblems,
  ...runProblems,
] as const;
export type SourceProblemCode = (typeof sourceProblems)[number];

export interface SourceProblem {
  readonly problem: SourceProblemCode;
  /** The certificate's fingerprint, or the server's error message. */
  readonly detail?: string;
  /**
   * A value that changes whenever the list file does, so that a faulty file is read again only after it
   * changes.
   */
  readonly marker?: string;
  /** The address of the server with this problem, if the directory has several. */
  readonly server?: string;
}

/** Says whether the result of reading a user source (a directory or list file) is a problem. */
export const isSourceProblem = (value: unknown): value is SourceProblem =>
  typeof value === "object" && value !== null && "problem" in value && typeof value.problem === "string";

/** Says whether a problem is that of one server, so that another server of the directory may do better. */
export const isServerFailure = ({ problem }: SourceProblem): boolean =>
  problem === "incomplete" || problem === "time-limit" || connectionProblems.some((each) => each === problem);

export const accountProblemOf = ({ problem }: SourceProblem): AccountProblem | undefined =>
  accountProblems.find((each) => each === problem);

/**
 * Classifies a failed LDAP bind with a user's own password. A rejection that names no state of the account counts
 * as a wrong password, since servers use various codes for it. Failures of the server are returned unchanged.
 */
export const toUserBindProblem = (found: SourceProblem): SourceProblem =>
  isServerFailure(found) || accountProblemOf(found) ? found : { problem: "password-wrong" };

/** Thrown if a server leaves off in the middle of an answer that comes in parts. */
export class IncompleteAnswer extends Error {}

/** The Windows error codes, in hex, that Active Directory puts into the message of a refused bind. */
const problemsByWindowsCode: Readonly<Record<string, AccountProblem>> = {
  "530": "account-restricted", // not at this hour
  "531": "account-restricted", // not at this computer
  "532": "password-must-change", // the password has expired
  "773": "password-must-change",
  "775": "account-locked",
};

/** The TLS alerts by which a server refuses the client's certificate, or its absence. */
const clientCertificateAlert = /alert (certificate |bad certificate|unsupported certificate|unknown ca)/;

const problemsByResultCode: Readonly<Record<number, SourceProblemCode>> = {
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
  // LDAP result codes "busy" and "unavailable".
  51: "silent",
  52: "silent",
  53: "account-refused",
};

/** The codes under which sources store and serve a failed connection. */
const problemsByConnection: Partial<Record<ConnectionProblem, SourceProblemCode>> = {
  "name-unknown": "name-unknown",
  "dns-silent": "name-unknown",
  refused: "unreachable",
  silent: "silent",
  lost: "connection-lost",
  "certificate-expired": "certificate-expired",
  "certificate-name": "certificate-name",
  "no-tls": "no-tls",
};

function findConnectionProblem(code: string | undefined): SourceProblemCode | undefined {
  if (code?.endsWith("UNREACH")) return "unreachable";
  const failure = classifyConnectionError({ code });
  return failure && problemsByConnection[failure.problem];
}

/** Maps a TLS error code to the reason why a certificate is not trusted. */
export const certificateProblem = (code: string): SourceProblemCode =>
  findConnectionProblem(code) ?? "certificate-unknown";

/** Like `toSourceProblem`, for an error while connecting to `host`, which the detail then names. */
export function toConnectProblem(error: unknown, host: string): SourceProblem {
  const failure = classifyConnectionError(error, host);
  // For a failed handshake, directories have more precise advice of their own.
  if (!failure || failure.problem === "no-tls") return toSourceProblem(error);
  return { ...toSourceProblem(error), detail: formatConnectionFailure(failure) };
}

/** The longest server message that is shown. */
const maxDetailLength = 200;

/** Maps a network or `ldapts` error to a source problem. */
export function toSourceProblem(error: unknown): SourceProblem {
  const { code, message = "" } = error as { readonly code?: number | string; readonly message?: string };
  if (error instanceof IncompleteAnswer) return { problem: "incomplete" };
  if (clientCertificateAlert.test(message)) return { problem: "client-certificate" };
  const state = code === 49 && problemsByWindowsCode[/, data (\d{3}),/.exec(message)?.[1] ?? ""];
  if (state) return { problem: state };
  const known = typeof code === "number" ? problemsByResultCode[code] : findConnectionProblem(code);
  if (known)
    return {
      problem: known,
      ...(known === "account-refused" ? { detail: message.slice(0, maxDetailLength) } : {}),
    };
  if (/timed? ?out/i.test(message)) return { problem: "silent" };
  if (/closed before|socket error|not established|already open/i.test(message))
    return { problem: "connection-lost" };
  return { problem: "refused", detail: message.slice(0, maxDetailLength) };
}
