// Fetches one file by anonymous FTP (RFC 959, RFC 2428): passive, binary, from one address only.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Reference } from "./reference.ts";

/** A server says a line or two; a longer one is none. */
const mostLines = 200;

export async function* fetchByFtp(
  { address, port, path }: Reference,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const name = decodeURIComponent(path).replace(/^\//, "");
  if (name === "" || /\p{Cc}/u.test(name)) throw new Error("no name of a file");
  const control = await open(address, port, signal);
  const lines = createInterface({ input: control })[Symbol.asyncIterator]();
  let heard = 0;
  /** The last line of an answer has its code and a space. */
  const answer = async (): Promise<string> => {
    for (;;) {
      const { done, value } = await lines.next();
      if (done || ++heard > mostLines) throw new Error("it said no more");
      if (/^\d{3} /.test(value)) return value;
    }
  };
  const say = async (command: string, wanted: RegExp): Promise<string> => {
    control.write(`${command}\r\n`);
    const said = await answer();
    if (!wanted.test(said)) throw new Error(`${command.split(" ")[0]}: ${said.slice(0, 100)}`);
    return said;
  };
  let data: Socket | undefined;
  try {
    if (!/^2/.test(await answer())) throw new Error("it takes nobody now");
    if (/^3/.test(await say("USER anonymous", /^[23]/))) await say("PASS quoin@", /^2/);
    await say("TYPE I", /^2/);
    const passive = /\(\|\|\|(\d{1,5})\|\)/.exec(await say("EPSV", /^229/))?.[1];
    data = await open(address, Number(passive ?? 0), signal);
    await say(`RETR ${name}`, /^1/);
    for await (const chunk of data) yield chunk as Uint8Array;
    if (!/^2/.test(await answer())) throw new Error("cut short");
  } finally {
    data?.destroy();
    control.destroy();
  }
}

async function open(host: string, port: number, signal: AbortSignal): Promise<Socket> {
  const socket = connect({ host, port, signal });
  await once(socket, "connect");
  // Later errors reach the code that reads the socket.
  socket.on("error", () => undefined);
  return socket;
}
