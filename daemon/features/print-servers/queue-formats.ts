// Asks a box's queue which document formats it accepts. This runs on the print server, so it also tests the
// route that jobs will take.
import { connect } from "node:net";
import { charsetAndLanguage, group, groupOf, keyword, textsOf, uri } from "#ipp-protocol/build.ts";
import { sendIppRequest } from "#ipp-protocol/client.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";

const timeoutMs = 15_000;

/** Returns the queue's formats, or undefined if it does not respond. */
export async function fetchQueueFormats(
  address: string,
  clock: Clock,
): Promise<readonly string[] | undefined> {
  const attributes = [
    uri("printer-uri", address),
    keyword("requested-attributes", "document-format-supported"),
  ];
  const message = {
    version: [2, 0] as const,
    code: operations.getPrinterAttributes,
    requestId: 1,
    groups: [group(tags.operation, [...charsetAndLanguage("en"), ...attributes])],
  };
  try {
    const response = await sendIppRequest(address, message, {
      clock,
      signal: clock.timeout(timeoutMs),
      accept: async () => true,
    });
    return textsOf(groupOf(response, tags.printer), "document-format-supported");
  } catch (error) {
    if (isFault(error)) return undefined;
    throw error;
  }
}

/** Returns the local IP address that this machine uses to reach the box at `address`. */
export function ownAddressFor(address: string): Promise<string | undefined> {
  const { hostname, port } = new URL(address);
  return new Promise((resolve) => {
    const socket = connect({
      host: hostname.replace(/^\[|\]$/g, ""),
      port: Number(port || "631"),
      timeout: timeoutMs,
    });
    const done = (own?: string): void => {
      socket.destroy();
      resolve(own);
    };
    socket.once("connect", () => done(socket.localAddress));
    socket.once("timeout", () => done());
    socket.once("error", () => done());
  });
}
