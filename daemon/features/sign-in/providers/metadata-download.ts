// Downloads SAML metadata and reads it while it arrives, in slices between which the box serves others.
import type { Core } from "#core.ts";
import { errorMessage } from "#domain/error-message.ts";
import { minuteMs } from "#domain/time-units.ts";
import { inSlices, yieldToEventLoop } from "#runtime/event-loop.ts";
import { holdHeapGrowth } from "#runtime/memory.ts";
import { findBlockPage } from "#runtime/outgoing/block-page.ts";
import type { HttpClient, HttpStream } from "#runtime/outgoing/http-client.ts";
import {
  type MetadataChoice,
  type MetadataFailure,
  type ReadMetadata,
  readSamlMetadata,
} from "./metadata-reader.ts";
import { isSafeAddress } from "./protocol.ts";

export type DownloadParts = Pick<Core, "http" | "clock">;

/** The largest lists, which join the federations of all countries, have about 100 MB. */
const maxMetadataBytes = 256 * 1024 * 1024;
const maxDownloadMs = 10 * minuteMs;
const maxPauseMs = 30_000;
const maxRedirects = 3;
const minSliceBytes = 32 * 1024;

class MetadataTooLarge extends Error {}

/** Whether metadata may be read from this address: a signature makes up for a connection without TLS. */
export const isMetadataAddress = (address: string, isSigned: boolean): boolean =>
  isSafeAddress(isSigned ? address.replace(/^http:/, "https:") : address);

export async function downloadMetadata(
  parts: DownloadParts,
  address: string,
  choice: MetadataChoice,
  stop?: AbortSignal,
): Promise<ReadMetadata | MetadataFailure> {
  const release = holdHeapGrowth();
  try {
    const stream = await openMetadata(parts.http, address, choice.signers !== undefined);
    const cancel = parts.clock.after(maxDownloadMs, stream.close);
    stop?.addEventListener("abort", stream.close);
    try {
      stop?.throwIfAborted();
      return judgeMetadata(await readSamlMetadata(decodeInSlices(stream), choice), choice, parts.clock.now());
    } finally {
      stop?.removeEventListener("abort", stream.close);
      cancel();
      stream.close();
    }
  } catch (error) {
    if (error instanceof MetadataTooLarge) return { problem: "too-large", told: "" };
    const isEncoding = (error as NodeJS.ErrnoException).code === "ERR_ENCODING_INVALID_ENCODED_DATA";
    return { problem: isEncoding ? "unreadable" : "unreachable", told: errorMessage(error).slice(0, 200) };
  } finally {
    release();
  }
}

function judgeMetadata(
  read: ReadMetadata | MetadataFailure,
  { signers }: MetadataChoice,
  now: number,
): ReadMetadata | MetadataFailure {
  if ("problem" in read) return read;
  if (read.isList && signers === undefined) return { problem: "needs-certificate", told: "" };
  return read.validUntil !== undefined && read.validUntil <= now ? { problem: "expired", told: "" } : read;
}

/** Follows redirects itself, because one to plain HTTP would let anybody on the way change the keys. */
export async function openMetadata(http: HttpClient, first: string, isSigned: boolean): Promise<HttpStream> {
  const headers = { accept: "application/samlmetadata+xml, application/xml;q=0.9, */*;q=0.1" };
  let address = first;
  for (let redirects = 0; ; redirects++) {
    if (!isMetadataAddress(address, isSigned)) throw new Error(`it leads to ${address}`);
    const stream = await http.open(address, { method: "GET", headers, timeoutMs: maxPauseMs });
    if (stream.status === 200) return stream;
    stream.close();
    const { location } = stream.headers;
    if (location === undefined || redirects >= maxRedirects)
      throw findBlockPage(address, stream) ?? new Error(`HTTP ${stream.status}`);
    address = new URL(location, address).href;
  }
}

/** Joins small chunks and cuts large ones, so that the work does not depend on how the server sends them. */
async function* decodeInSlices({ body }: HttpStream): AsyncGenerator<string> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let waiting: Uint8Array[] = [];
  let decoded = 0;
  let total = 0;
  for await (const chunk of body) {
    total += chunk.length;
    if (total > maxMetadataBytes) throw new MetadataTooLarge();
    waiting.push(chunk);
    if (total - decoded < minSliceBytes) continue;
    for await (const slice of inSlices(Buffer.concat(waiting))) yield decoder.decode(slice, { stream: true });
    waiting = [];
    decoded = total;
    await yieldToEventLoop();
  }
  yield decoder.decode(Buffer.concat(waiting));
}
