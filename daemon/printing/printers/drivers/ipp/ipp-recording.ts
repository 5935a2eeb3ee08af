// Asks an IPP printer, for a recording, the driver's own questions and then for all its attributes.
import { groupOf } from "#ipp-protocol/build.ts";
import { type Attribute, type Message, tags } from "#ipp-protocol/message.ts";
import { isFault } from "#runtime/faults.ts";
import type { RawAnswers } from "../driver-interface.ts";
import { listSentFormats } from "./ipp-capabilities.ts";
import type { IppPrinterClient } from "./ipp-client.ts";
import {
  buildCapabilitiesRequest,
  buildFormatRequest,
  buildFullRequest,
  buildStatusRequest,
  readAnnouncedCapabilities,
} from "./ipp-messages.ts";

const attributesOf = (response: Message): readonly Attribute[] =>
  groupOf(response, tags.printer)?.attributes ?? [];

/** Throws Fault printer-failed only if the first question fails. */
export async function recordIppAnswers(client: IppPrinterClient, signal: AbortSignal): Promise<RawAnswers> {
  const requester = client.requester();
  const general = await client.send(buildCapabilitiesRequest(requester), signal);
  const outcome: { trouble?: string } = {};
  const ask = (request: Message): Promise<readonly Attribute[]> =>
    client.send(request, signal).then(attributesOf, (error: unknown) => {
      if (!isFault(error)) throw error;
      outcome.trouble = "cut-short";
      return [];
    });
  const status = await ask(buildStatusRequest(requester));
  const byFormat = new Map<string, readonly Attribute[]>();
  for (const format of listSentFormats(readAnnouncedCapabilities(general, 0)))
    byFormat.set(format, await ask(buildFormatRequest(requester, format)));
  const all = [...attributesOf(general), ...status, ...(await ask(buildFullRequest(requester)))];
  const attributes = [...Map.groupBy(all, ({ name }) => name).values()].flatMap((twins) => twins.slice(0, 1));
  return { ipp: { version: general.version, attributes, byFormat }, ...outcome };
}
