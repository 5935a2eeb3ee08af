// Fetches one file by anonymous FTP (RFC 959, RFC 2428): passive, binary, from one address only.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import type { DocumentReference } from "./reference.ts";

/** Limit on reply lines per session. A real FTP server sends only one or two per command. */
const maxReplyLines = 200;

export async function* fetchByFtp(
  { address, port, path }: DocumentReference,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const name = decodeURIComponent(path).replace(/^\//, "");
  if (name === "" || /\p{Cc}/u.test(name)) throw new Error("no name of a file");
  const control = await openSocket(address, port, signal);
  const lines = createInterface({ input: control })[Symbol.asyncIterator]();
  let lineCount = 0;
  /** Returns the last line of a reply, which starts with its code and a space. */
  const readReply = async (): Promise<string> => {
    for (;;) {
      const { done, value } = await lines.next();
      if (done || ++lineCount > maxReplyLines) throw new Error("it said no more");
      if (/^\d{3} /.test(value)) return value;
    }
  };
  const sendCommand = async (command: string, expected: RegExp): Promise<string> => {
    control.write(`${command}\r\n`);
    const reply = await readReply();
    if (!expected.test(reply)) throw new Error(`${command.split(" ")[0]}: ${reply.slice(0, 100)}`);
    return reply;
  };
  let data: Socket | undefined;
  try {
    if (!/^2/.test(await readReply())) throw new Error("it takes nobody now");
    if (/^3/.test(await sendCommand("USER anonymous", /^[23]/))) await sendCommand("PASS quoin@", /^2/);
    await sendCommand("TYPE I", /^2/);
    const passivePort = /\(\|\|\|(\d{1,5})\|\)/.exec(await sendCommand("EPSV", /^229/))?.[1];
    data = await openSocket(address, Number(passivePort ?? 0), signal);
    await sendCommand(`RETR ${name}`, /^1/);
    for await (const chunk of data) yield chunk as Uint8Array;
    if (!/^2/.test(await readReply())) throw new Error("cut short");
  } finally {
    data?.destroy();
    control.destroy();
  }
}

async function openSocket(host: string, port: number, signal: AbortSignal): Promise<Socket> {
  const socket = connect({ host, port, signal });
  await once(socket, "connect");
  // Later errors reach the code that reads the socket.
  socket.on("error", () => undefined);
  return socket;
}
