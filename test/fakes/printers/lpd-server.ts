// Runs LPD servers for tests: a fake one that records requests and can misbehave, and cups-lpd in front of a
// real cupsd.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";

export interface LpdServer {
  readonly port: number;
  /** Control files and documents that were received completely. */
  readonly jobs: readonly { readonly queue: string; readonly control: string; readonly document: Buffer }[];
  /** Source ports of the clients. */
  readonly callers: readonly number[];
  close(): void;
}

interface Behaviour {
  /** Rejects this step: 0 the job, 2 the control file, 3 the document. */
  readonly refuses?: 0 | 2 | 3;
  /** Closes the connection after this many bytes of a document. */
  readonly hangsUpAfter?: number;
  readonly state?: string;
  readonly arrived?: (document: Buffer) => void;
}

async function listen(answer: (socket: Socket) => void): Promise<{ port: number; close(): void }> {
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket.on("error", () => undefined));
    answer(socket);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { port: (server.address() as AddressInfo).port, close };
}

export async function startLpdServer(behaviour: Behaviour = {}): Promise<LpdServer> {
  const jobs: LpdServer["jobs"][number][] = [];
  const callers: number[] = [];
  const server = await listen((socket) => {
    callers.push(socket.remotePort ?? 0);
    void serveConnection(socket, behaviour, jobs).catch(() => undefined);
  });
  return { ...server, jobs, callers };
}

async function serveConnection(
  socket: Socket,
  { refuses, hangsUpAfter, state, arrived }: Behaviour,
  jobs: LpdServer["jobs"][number][],
): Promise<void> {
  let rest = Buffer.alloc(0);
  const parts = socket[Symbol.asyncIterator]();
  const more = async (): Promise<boolean> => {
    const { value, done } = await parts.next();
    if (!done) rest = Buffer.concat([rest, value as Buffer]);
    return !done;
  };
  const line = async (): Promise<string | undefined> => {
    while (!rest.includes(10)) if (!(await more())) return undefined;
    const text = rest.subarray(0, rest.indexOf(10)).toString("latin1");
    rest = rest.subarray(text.length + 1);
    return text;
  };
  const file = async (bytes: number): Promise<Buffer> => {
    while (rest.length < bytes + 1) {
      if (hangsUpAfter !== undefined && rest.length >= hangsUpAfter) socket.destroy();
      if (!(await more())) throw new Error("cut short");
    }
    const got = rest.subarray(0, bytes);
    rest = rest.subarray(bytes + 1);
    return got;
  };
  const command = await line();
  if (command?.startsWith("\x03")) return void socket.end(state ?? "no entries\n");
  const queue = command?.slice(1) ?? "";
  socket.write(Uint8Array.of(refuses === 0 ? 1 : 0));
  let control = "";
  for (let next = await line(); next !== undefined; next = await line()) {
    const kind = next.charCodeAt(0);
    if (kind === refuses) return void socket.write(Uint8Array.of(1));
    socket.write(Uint8Array.of(0));
    const got = await file(Number.parseInt(next.slice(1), 10));
    if (kind === 2) control = got.toString("latin1");
    else {
      jobs.push({ queue, control, document: got });
      arrived?.(got);
    }
    socket.write(Uint8Array.of(0));
  }
  socket.end();
}

/** Starts cups-lpd as inetd would, for the cupsd on this port. */
export const startCupsLpd = (cupsd: number): Promise<{ port: number; close(): void }> =>
  listen((socket) => {
    const server = spawn("/usr/lib/cups/daemon/cups-lpd", ["-n"], {
      stdio: "pipe",
      env: { CUPS_SERVER: `127.0.0.1:${cupsd}` },
    });
    socket.pipe(server.stdin.on("error", () => undefined));
    server.stdout.pipe(socket);
  });
