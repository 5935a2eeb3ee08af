// Finds the queue or job that a request addresses: by printer-uri or job-uri, not by the HTTP path. `lp -h box -d q` asks at `/` and prints
// at `/ipp/print`.
import { defined } from "../../domain/defined.ts";
import { isName } from "../../domain/ids.ts";
import { textOf } from "../../ipp-protocol/build.ts";
import type { Group } from "../../ipp-protocol/message.ts";

export interface Target {
  /** undefined: the default queue. */
  readonly queue?: string;
  /** Token of a personal queue URI `/ipp/print/<queue>/<token>`. */
  readonly token?: string;
  /** Number in a job's own URI. */
  readonly job?: number;
  /** No queue was named, but the box: to clients of CUPS that is all its queues. */
  readonly box?: true;
}

/** Target of a request, or a sentence about what is wrong. */
export function targetOf(operation: Group, httpPath: string): Target | string {
  const jobUri = textOf(operation, "job-uri");
  const printerUri = textOf(operation, "printer-uri");
  if (jobUri === undefined && printerUri === undefined) return "There is neither printer-uri nor job-uri.";
  const target = parsePath(pathOf(printerUri ?? jobUri ?? ""));
  if (target === undefined) return "The printer-uri or job-uri names nothing this box could have.";
  if (printerUri === undefined && target.job === undefined) return "The job-uri is not one of a job.";
  if (printerUri !== undefined && target.job !== undefined) return "The printer-uri is one of a job.";
  // Some clients put the personal part only into the HTTP path.
  const token = target.token ?? parsePath(pathOf(httpPath))?.token;
  return token === undefined ? target : { ...target, token };
}

/** The path of an absolute or relative URI; without the query. `lp -h` of CUPS 2.4.2 joins all the URIs of a queue with commas, and asks at the whole. */
function pathOf(uris: string): string {
  const [uri = ""] = uris.split(/,(?=ipps?:)/, 1);
  const path = /^[a-z][a-z0-9+.-]*:\/\/[^/?#]*([^?#]*)/i.exec(uri)?.[1] ?? /^\/[^?#]*/.exec(uri)?.[0];
  return path ?? "?";
}

const tokenShape = /^[A-Za-z0-9_-]{16,128}$/;

/** Phones begin a typed path with a capital. */
function parsePath(path: string): Target | undefined {
  if (/^(?:\/printers)?\/?$/i.test(path)) return { box: true };
  const job = /^\/jobs\/([1-9]\d{0,9})$/i.exec(path);
  if (job) return { job: Number(job[1]) };
  const place = /^(?:\/printers|\/ipp\/print)(?:\/([^/]+)(?:\/([^/]+))?)?\/?$/i.exec(path);
  if (!place) return undefined;
  const queue = decoded(place[1]);
  const token = decoded(place[2]);
  if (queue !== undefined && !isName(queue)) return undefined;
  if (token !== undefined && !tokenShape.test(token)) return undefined;
  return { ...defined({ queue, token }) };
}

function decoded(part: string | undefined): string | undefined {
  if (part === undefined) return undefined;
  try {
    return decodeURIComponent(part);
  } catch {
    return "?";
  }
}

/** Path of a queue, and of its jobs. */
export const queuePath = (queue: string, token?: string): string =>
  `/ipp/print/${queue}${token === undefined ? "" : `/${token}`}`;
/** The path in a job's URI. */
export const jobPath = (number: number): string => `/jobs/${number}`;
