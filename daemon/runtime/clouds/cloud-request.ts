// Makes one request to a service of Microsoft or Google, and reads its answer as a JSON object.
import { type Clock, parseTimestamp } from "../clock.ts";
import { findJsonExcess } from "../formats/json-limits.ts";
import { findBlockPage } from "../outgoing/block-page.ts";
import { type HttpClient, type HttpRequest, readText } from "../outgoing/http-client.ts";
import { CloudError, toCloudError } from "./cloud-problem.ts";

export interface CloudParts {
  readonly http: HttpClient;
  readonly clock: Pick<Clock, "now">;
}

export interface CloudAnswer {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

/** Room for a page of a thousand people with all their addresses. */
const maxAnswerBytes = 8 * 1024 * 1024;
const maxAnswerValues = 300_000;
const timeoutMs = 30_000;

/**
 * Throws a `CloudError` if the service is not reached, is overloaded, or answers with anything but a JSON
 * object. Redirects are not followed.
 */
export async function requestJson(
  { http, clock }: CloudParts,
  address: string,
  request: HttpRequest,
): Promise<CloudAnswer> {
  const stream = await http.open(address, { timeoutMs, ...request }).catch((error: unknown) => {
    throw toCloudError(error);
  });
  const { status, headers } = stream;
  const text = await readText(stream, maxAnswerBytes).catch(() => undefined);
  const blocked = findBlockPage(address, { status, headers, text });
  if (blocked) throw toCloudError(blocked);
  if (status === 429 || status >= 500)
    throw new CloudError("cloud-busy", `HTTP ${status}`, parseRetryAfter(headers["retry-after"], clock));
  const body = parseObject(text);
  if (!body) throw new CloudError("cloud-garbled", `HTTP ${status}`);
  return { status, body };
}

function parseObject(text: string | undefined): CloudAnswer["body"] | undefined {
  if (!text?.trimStart().startsWith("{") || findJsonExcess(text, maxAnswerValues)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Reads the header `Retry-After`, which holds a date or seconds. Microsoft's seconds can have a fraction. */
function parseRetryAfter(header: string | undefined, clock: CloudParts["clock"]): number | undefined {
  if (header === undefined) return undefined;
  const ms = /^\d+(\.\d+)?$/.test(header) ? Number(header) * 1000 : parseTimestamp(header) - clock.now();
  return Number.isNaN(ms) ? undefined : Math.max(0, Math.ceil(ms));
}
