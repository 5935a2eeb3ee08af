// What can go wrong with Microsoft's and Google's services, by what an administrator must do about it. Pure.
import { ConnectionError, isCertificateFailure } from "#domain/boxes/connection-failure.ts";

/** The service was not reached, or cannot serve for now. */
const serviceProblems = [
  "cloud-unreachable",
  "cloud-silent",
  "cloud-proxy-refused",
  "cloud-untrusted",
  "cloud-busy",
  "cloud-garbled",
] as const;

/** The service gives no token. */
const tokenProblems = [
  "tenant-unknown",
  "application-unknown",
  "application-disabled",
  "secret-wrong",
  "secret-expired",
  "certificate-refused",
  "key-unreadable",
  "key-refused",
  "delegation-missing",
  "subject-unknown",
  "clock-wrong",
  "cloud-refused",
] as const;

export const cloudProblems = [...serviceProblems, ...tokenProblems] as const;
export type CloudProblem = (typeof cloudProblems)[number];

const maxDetailLength = 200;

export class CloudError extends Error {
  readonly code: CloudProblem;
  /** The code or first line that the other side gave. It never holds a secret or a token. */
  readonly detail: string;
  /** How long the service asks to be left alone, if it says so. */
  readonly retryAfterMs: number | undefined;

  constructor(code: CloudProblem, detail = "", retryAfterMs?: number) {
    const line = detail.slice(0, maxDetailLength).split(/[\r\n]/)[0] ?? "";
    super(line === "" ? code : `${code}: ${line}`);
    this.code = code;
    this.detail = line;
    this.retryAfterMs = retryAfterMs;
  }
}

/** Says whether the same request may succeed later without any change. */
export const isPassing = ({ code }: CloudError): boolean =>
  code === "cloud-busy" || code === "cloud-silent" || code === "cloud-garbled";

/** Converts an error of the HTTP client. The detail then says who refused. */
export function toCloudError(error: unknown): CloudError {
  if (!(error instanceof ConnectionError)) return new CloudError("cloud-unreachable");
  return new CloudError(cloudProblemOf(error), error.message);
}

function cloudProblemOf({ failure, code }: ConnectionError): CloudProblem {
  if (code === "ERR_PROXY_REFUSED") return "cloud-proxy-refused";
  if (/TIMED?OUT/.test(code)) return "cloud-silent";
  if (isCertificateFailure(failure) || failure.problem === "no-tls") return "cloud-untrusted";
  return ["lost", "proxy-no-route", "block-page"].includes(failure.problem)
    ? "cloud-garbled"
    : "cloud-unreachable";
}
