// Fetches the document of a Print-URI or Send-URI request, always from the client's own address, whatever
// host the URI names. Otherwise any client could make the box read and print things that only the box can
// reach (SSRF).
import { type IncomingMessage, request } from "node:http";
import { statuses } from "#ipp-protocol/codes.ts";
import { DocumentError } from "../responses.ts";
import { fetchByFtp } from "./ftp.ts";
import type { DocumentReference } from "./reference.ts";

const accessError = (cause?: unknown): DocumentError =>
  new DocumentError(
    statuses.documentAccessError,
    "The document could not be fetched from the device that asked for it.",
    { cause },
  );

/**
 * Streams the document at an FTP or HTTP address. Any failure, including one mid-stream, throws
 * DocumentError.
 */
export async function* fetchDocument(
  reference: DocumentReference,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  try {
    yield* reference.scheme === "ftp" ? fetchByFtp(reference, signal) : fetchByHttp(reference, signal);
  } catch (error) {
    throw accessError(error);
  }
}

async function* fetchByHttp(
  { address, port, host, path }: DocumentReference,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ host: address, port, path, signal, agent: false, headers: { host, accept: "*/*" } }, resolve)
      .on("error", reject)
      .end();
  });
  // Redirects are not followed.
  if (response.statusCode !== 200) {
    response.destroy();
    throw new Error(`answered ${response.statusCode}`);
  }
  for await (const chunk of response) yield chunk as Uint8Array;
  if (!response.complete) throw new Error("cut short");
}
