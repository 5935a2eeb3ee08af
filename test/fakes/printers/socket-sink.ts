// A printer on a TCP port that never responds, and records the bytes of each connection.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

export interface SocketSink {
  readonly port: number;
  /** Bytes of each connection that has ended, as Latin-1. */
  readonly received: string[];
}

export async function startSocketSink(t: { after(end: () => void): void }): Promise<SocketSink> {
  const received: string[] = [];
  const server = createServer((socket) => {
    const parts: Buffer[] = [];
    socket.on("data", (part: Buffer) => parts.push(part)).on("error", () => undefined);
    socket.on("end", () => parts.length > 0 && received.push(Buffer.concat(parts).toString("latin1")));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close());
  return { port: (server.address() as AddressInfo).port, received };
}
