// Asks an IPP printer what it can do, in general and in each format that the box may send.
import { producibleFormats } from "#domain/jobs/conversion-plan.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { groupOf, textsOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { parseTarget } from "#ipp-protocol/connection.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import { isFault, printerFault } from "#runtime/faults.ts";
import { isLoopback } from "#runtime/network/client-address.ts";
import type { IppPrinterClient } from "./ipp-client.ts";
import { readFormatSupport, readRasters, withFormatSupport } from "./ipp-formats.ts";
import {
  type AnnouncedCapabilities,
  buildCapabilitiesRequest,
  buildFormatRequest,
  buildFullRequest,
  listsTls,
  readAnnouncedCapabilities,
} from "./ipp-messages.ts";
import { PrinterRefusal } from "./ipp-refusal.ts";

/** Fetches all that the box stores of a printer. */
export async function fetchCapabilities(
  client: IppPrinterClient,
  signal: AbortSignal,
): Promise<Capabilities> {
  const general = await withOmittedRasters(client, await fetchAnnounced(client, signal), signal);
  const {
    dialect: _,
    accepting: __,
    device: ___,
    ...capabilities
  } = await narrowByFormats(client, general, listSentFormats(general), signal);
  return capabilities;
}

export const createsJobs = ({ dialect }: AnnouncedCapabilities): boolean =>
  dialect.operations.includes(operations.createJob) && dialect.operations.includes(operations.sendDocument);

/**
 * Fetches what a printer announces in general. One that lists formats but no operations is taken to have
 * Print-Job, which RFC 8011 §4.2.1 requires. Any other device must list a way to print.
 */
export async function fetchAnnounced(
  client: IppPrinterClient,
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  const response = await client.send(buildCapabilitiesRequest(client.requester()), signal);
  const announced = readAnnouncedCapabilities(response, client.clock.now());
  const listed = announced.dialect.operations;
  const prints = listed.length === 0 ? announced.formats.length > 0 : listed.includes(operations.printJob);
  if (!prints && !createsJobs(announced))
    throw printerFault("what answers there does not say that it prints", "never", "printer-not-there");
  if (listsTls(response) && crossesNetworkInClear(client.uri))
    await client.tryEncryption(signal, { otherPort: findOtherTlsPort(response, client.uri) });
  else client.forgetOffer();
  return announced;
}

/** Many printers encrypt only at port 443. */
function findOtherTlsPort(response: Message, uri: string): number | undefined {
  const ports = textsOf(groupOf(response, tags.printer), "printer-uri-supported")
    .flatMap((each) => (each.startsWith("ipps:") && URL.parse(each)) || [])
    .map(({ port }) => Number(port || 631));
  return ports.includes(parseTarget(uri).port) ? undefined : ports[0];
}

function crossesNetworkInClear(uri: string): boolean {
  const { secure, host } = parseTarget(uri);
  return !secure && host !== "localhost" && !isLoopback(host);
}

/** A Canon MG4120 describes its rasters only when it is asked for all its attributes. */
async function withOmittedRasters(
  client: IppPrinterClient,
  general: AnnouncedCapabilities,
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  const { formats, raster, urfDpi } = general;
  const isOmitted =
    (formats.includes("image/pwg-raster") || formats.includes("image/urf")) && !raster && !urfDpi;
  if (!isOmitted) return general;
  try {
    const all = await client.send(buildFullRequest(client.requester()), signal);
    return { ...general, ...readRasters(groupOf(all, tags.printer)) };
  } catch (error) {
    if (isFault(error, "printer-failed")) return general;
    throw error;
  }
}

/** The formats that the box may send to a printer. */
const sentFormats: readonly string[] = [...producibleFormats, "image/jpeg"];

export const listSentFormats = ({ formats }: Capabilities): string[] =>
  sentFormats.flatMap((format) => formats.find((each) => each.toLowerCase() === format.toLowerCase()) ?? []);

/**
 * Narrows a printer's general capabilities by querying each format. If a query is refused or unanswered, the
 * general values stand.
 */
export async function narrowByFormats(
  client: IppPrinterClient,
  general: AnnouncedCapabilities,
  formats: readonly string[],
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  let announced = general;
  for (const format of formats) {
    try {
      const response = await client.send(buildFormatRequest(client.requester(), format), signal);
      announced = withFormatSupport(announced, format, readFormatSupport(groupOf(response, tags.printer)));
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
      if (!(error instanceof PrinterRefusal)) break;
    }
  }
  return announced;
}
