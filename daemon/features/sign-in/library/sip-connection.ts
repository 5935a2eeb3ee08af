// Holds one short conversation with a library system. No connection is reused, so a late answer reaches nobody else.
import { connect, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import type { LibraryServer } from "../../../../config/index.ts";
import { ConnectionError, classifyConnectionError } from "../../../domain/boxes/connection-failure.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Guard } from "../../../runtime/outgoing/address-guard.ts";
import { loadSiteAuthorities } from "../../../runtime/outgoing/site-authorities.ts";
import { frameRequest, LibraryError, loginRequest, unframeAnswer } from "./sip-messages.ts";

/** For the whole conversation. A terminal waits ten seconds, in which a remembered PIN must still be checked. */
export const libraryTimeoutMs = 6_000;
/** An answer without lists of loans has a few hundred bytes. */
const maxAnswerBytes = 65_536;

export interface ConnectionParts {
  readonly clock: Clock;
  readonly guard: Pick<Guard, "atWeb">;
}

export type SendRequest = (request: string) => Promise<string>;

/** Signs the box in and runs `talk`. Throws a ConnectionError or a LibraryError. */
export async function talkToLibrary<T>(
  { clock, guard }: ConnectionParts,
  { host, port, isEncrypted, user, password }: LibraryServer & Readonly<Record<"user" | "password", string>>,
  talk: (send: SendRequest) => Promise<T>,
): Promise<T> {
  const address = `${host}:${port}`;
  const trust = isEncrypted && loadSiteAuthorities();
  const plain = connect({ host, port, blockList: guard.atWeb(port) });
  const socket = trust
    ? connectTls({ ...trust, socket: plain, host, ...(isIP(host) ? {} : { servername: host }) })
    : plain;
  const cancel = clock.after(libraryTimeoutMs, () =>
    socket.destroy(new ConnectionError({ problem: "silent", host: address, detail: "ETIMEDOUT" })),
  );
  const lost = { problem: "lost", host: address, detail: "ECONNRESET" } as const;
  const lines = readLines(socket);
  let sequence = 0;
  const send: SendRequest = async (request) => {
    sequence += 1;
    socket.write(frameRequest(request, sequence));
    const { value } = await lines.next().catch((error: unknown) => {
      throw error instanceof LibraryError
        ? error
        : new ConnectionError(classifyConnectionError(error, address) ?? lost);
    });
    if (!value) throw new ConnectionError(lost);
    return unframeAnswer(value, sequence);
  };
  try {
    if (user !== "") {
      const answer = await send(loginRequest(user, password));
      if (!answer.startsWith("941")) throw new LibraryError(answer.startsWith("940") ? "account" : "garbled");
    }
    return await talk(send);
  } finally {
    cancel();
    socket.destroy();
    plain.destroy();
  }
}

/** Only CR ends a line. Koha sends LF after it, and leaves LF in the fields. */
async function* readLines(socket: Socket): AsyncGenerator<Buffer, undefined> {
  let rest = "";
  for await (const text of socket.setEncoding("latin1")) {
    if (socket.bytesRead > maxAnswerBytes) throw new LibraryError("garbled");
    const lines = `${rest}${text}`.split("\r");
    rest = lines.pop() ?? "";
    for (const line of lines) yield Buffer.from(line.replace(/^\n/, ""), "latin1");
  }
}
