// Finds the queue or job that a request addresses, from `printer-uri` or `job-uri`. The HTTP path is
// unreliable: `lp -h box -d q` queries `/` and prints to `/ipp/print`.
import { defined } from "#domain/defined.ts";
import { isName } from "#domain/ids.ts";
import { textOf } from "#ipp-protocol/build.ts";
import type { Group } from "#ipp-protocol/message.ts";

export interface IppTarget {
  /** The queue's name; undefined for the default queue. */
  readonly queue?: string;
  /** Token of a personal queue URI `/ipp/print/<queue>/<token>`. */
  readonly token?: string;
  /** The job number, if the URI is a job's. */
  readonly job?: number;
  /** Set if the URI names the box but no queue, which CUPS clients use to mean all queues. */
  readonly box?: true;
}

/** Parses the target of a request. A string result is an error message. */
export function parseIppTarget(operation: Group, httpPath: string): IppTarget | string {
  const jobUri = textOf(operation, "job-uri");
  const printerUri = textOf(operation, "printer-uri");
  if (jobUri === undefined && printerUri === undefined) return "There is neither printer-uri nor job-uri.";
  const target = parsePath(pathOf(printerUri ?? jobUri ?? ""));
  if (target === undefined) return "The printer-uri or job-uri names nothing this box could have.";
  if (printerUri === undefined && target.job === undefined) return "The job-uri is not one of a job.";
  if (printerUri !== undefined && target.job !== undefined) return "The printer-uri is one of a job.";
  // Some clients put the token of a personal queue URI only in the HTTP path.
  const token = target.token ?? parsePath(pathOf(httpPath))?.token;
  return token === undefined ? target : { ...target, token };
}

/**
 * Returns the path of an absolute or relative URI, without the query. `lp -h` (CUPS 2.4.2) sends all of a
 * queue's URIs joined by commas, so only the first is used.
 */
function pathOf(uris: string): string {
  const [uri = ""] = uris.split(/,(?=ipps?:)/, 1);
  const path = /^[a-z][a-z0-9+.-]*:\/\/[^/?#]*([^?#]*)/i.exec(uri)?.[1] ?? /^\/[^?#]*/.exec(uri)?.[0];
  return path ?? "?";
}

const tokenPattern = /^[A-Za-z0-9_-]{16,128}$/;

/** Matches case-insensitively, because phone keyboards capitalise the first letter of a typed path. */
function parsePath(path: string): IppTarget | undefined {
  if (/^(?:\/printers)?\/?$/i.test(path)) return { box: true };
  const job = /^\/jobs\/([1-9]\d{0,9})$/i.exec(path);
  if (job) return { job: Number(job[1]) };
  const queueMatch = /^(?:\/printers|\/ipp\/print)(?:\/([^/]+)(?:\/([^/]+))?)?\/?$/i.exec(path);
  if (!queueMatch) return undefined;
  const queue = decodePathSegment(queueMatch[1]);
  const token = decodePathSegment(queueMatch[2]);
  if (queue !== undefined && !isName(queue)) return undefined;
  if (token !== undefined && !tokenPattern.test(token)) return undefined;
  return { ...defined({ queue, token }) };
}

/** Reads the path of a personal queue URI, in the form that the box hands out. */
export function parsePersonalPath(httpPath: string): { queue: string; token: string } | undefined {
  const { queue, token } = (httpPath.startsWith("/ipp/print/") && parsePath(pathOf(httpPath))) || {};
  return queue === undefined || token === undefined ? undefined : { queue, token };
}

function decodePathSegment(part: string | undefined): string | undefined {
  if (part === undefined) return undefined;
  try {
    return decodeURIComponent(part);
  } catch {
    return "?";
  }
}

/** The path in a queue's URI; with `token`, in a personal queue URI. */
export const queuePath = (queue: string, token?: string): string =>
  `/ipp/print/${queue}${token === undefined ? "" : `/${token}`}`;
/** The path in a job's URI. */
export const jobPath = (number: number): string => `/jobs/${number}`;
