// Asks a box's queue, from the print server itself, which formats it takes: the same way that documents will go.
import { connect } from "node:net";
import { group, groupOf, keyword, languageOf, textsOf, uri } from "../../ipp-protocol/build.ts";
import { ippCall } from "../../ipp-protocol/client.ts";
import { operations } from "../../ipp-protocol/codes.ts";
import { tags } from "../../ipp-protocol/message.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";

const patienceMs = 15_000;

/** undefined: nothing answers there. */
export async function formatsAt(address: string, clock: Clock): Promise<readonly string[] | undefined> {
  const asked = [uri("printer-uri", address), keyword("requested-attributes", "document-format-supported")];
  const message = {
    version: [2, 0] as const,
    code: operations.getPrinterAttributes,
    requestId: 1,
    groups: [group(tags.operation, [...languageOf("en"), ...asked])],
  };
  try {
    const answer = await ippCall(address, message, {
      clock,
      signal: clock.timeout(patienceMs),
      accept: async () => true,
    });
    return textsOf(groupOf(answer, tags.printer), "document-format-supported");
  } catch (error) {
    if (isFault(error)) return undefined;
    throw error;
  }
}

/** Address of this machine, as the box at `address` sees it. */
export function ownAddressFor(address: string): Promise<string | undefined> {
  const { hostname, port } = new URL(address);
  return new Promise((resolve) => {
    const socket = connect({
      host: hostname.replace(/^\[|\]$/g, ""),
      port: Number(port || "631"),
      timeout: patienceMs,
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
