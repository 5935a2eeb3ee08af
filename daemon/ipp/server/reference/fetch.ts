// Fetches a document that its client names instead of sending it (Print-URI, Send-URI): only from the device that asks, whatever host its
// address names. Otherwise any client could have the box read, and print, what only the box can reach.
import { type IncomingMessage, request } from "node:http";
import { DocumentTrouble } from "../answer.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { fetchByFtp } from "./ftp.ts";
import type { Reference } from "./reference.ts";

const accessTrouble = (cause?: unknown): DocumentTrouble =>
  new DocumentTrouble(
    statuses.documentAccessError,
    "The document could not be fetched from the device that asked for it.",
    { cause },
  );

/** Streams the document at an FTP or HTTP address. Throws DocumentTrouble, also while it is read. */
export async function* fetchDocument(reference: Reference, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    yield* reference.scheme === "ftp" ? fetchByFtp(reference, signal) : fetchByHttp(reference, signal);
  } catch (error) {
    throw accessTrouble(error);
  }
}

async function* fetchByHttp(
  { address, port, host, path }: Reference,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ host: address, port, path, signal, agent: false, headers: { host, accept: "*/*" } }, resolve)
      .on("error", reject)
      .end();
  });
  // Nowhere else is looked, whatever it says.
  if (answer.statusCode !== 200) {
    answer.destroy();
    throw new Error(`answered ${answer.statusCode}`);
  }
  for await (const chunk of answer) yield chunk as Uint8Array;
  if (!answer.complete) throw new Error("cut short");
}
