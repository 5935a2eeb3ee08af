// Lines between the demonstration's boxes: every connection to a box goes through here, and all of one box's can be cut, both ways. No root
// and no real network: the process at the other end tells which box connects.
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { createServer, connect, type Server, type Socket } from "node:net";

interface Line {
  readonly to: string;
  readonly from: string | undefined;
  readonly ends: readonly [Socket, Socket];
}

export class CuttableLinks {
  readonly #servers: Server[] = [];
  readonly #lines = new Set<Line>();
  readonly #cut = new Set<string>();
  readonly #processes: (box: string) => readonly number[];

  /** `processes`: of a box, its etcd among them. */
  constructor(processes: (box: string) => readonly number[]) {
    this.#processes = processes;
  }

  /** Opens a line to `port` of a box, and answers the port through which others reach it. */
  addProxy(box: string, port: number): Promise<number> {
    const server = createServer((socket) => this.#carry(socket, box, port));
    this.#servers.push(server);
    return new Promise((resolve) =>
      server.listen(0, "127.0.0.1", () => resolve((server.address() as { port: number }).port)),
    );
  }

  cut(box: string): void {
    this.#cut.add(box);
    for (const line of this.#lines)
      if (this.#isCut(line.to, line.from)) for (const end of line.ends) end.destroy();
  }

  mend(box: string): void {
    this.#cut.delete(box);
  }

  close(): void {
    for (const { ends } of this.#lines) for (const end of ends) end.destroy();
    for (const server of this.#servers) server.close();
  }

  #isCut(to: string, from: string | undefined): boolean {
    // A connection whose process is not known for a moment is refused, and tried again.
    return (
      to !== from && (this.#cut.has(to) || (from === undefined ? this.#cut.size > 0 : this.#cut.has(from)))
    );
  }

  #carry(socket: Socket, to: string, port: number): void {
    const from = this.#ownerOf(socket.remotePort ?? 0, socket.localPort ?? 0);
    if (this.#isCut(to, from)) return void socket.destroy();
    const onward = connect(port, "127.0.0.1");
    const line: Line = { to, from, ends: [socket, onward] };
    this.#lines.add(line);
    for (const end of line.ends) {
      end.on("error", () => undefined);
      end.once("close", () => {
        this.#lines.delete(line);
        for (const other of line.ends) other.destroy();
      });
    }
    socket.pipe(onward).pipe(socket);
  }

  /** The box one of whose processes holds this end. */
  #ownerOf(port: number, to: number): string | undefined {
    const inode = inodeOf(port, to);
    return inode === undefined
      ? undefined
      : this.#boxes.find((box) => this.#processes(box).some((pid) => holds(pid, inode)));
  }

  #boxes: readonly string[] = [];

  /** All that there are. */
  setBoxes(boxes: readonly string[]): void {
    this.#boxes = boxes;
  }
}

const established = "01";

/** Inode of a connection from this port of loopback, as the kernel lists them (proc(5), /proc/net/tcp). */
function inodeOf(port: number, to: number): string | undefined {
  // One port may have connections to several places.
  const [local, remote] = [port, to].map(
    (one) => `0100007F:${one.toString(16).toUpperCase().padStart(4, "0")}`,
  );
  const lines = readFileSync("/proc/net/tcp", "utf8").split("\n").slice(1);
  return lines
    .map((line) => line.trim().split(/\s+/))
    .find(([, at, other, state]) => at === local && other === remote && state === established)?.[9];
}

function holds(pid: number, inode: string): boolean {
  try {
    return readdirSync(`/proc/${pid}/fd`).some((fd) => isSocket(`/proc/${pid}/fd/${fd}`, inode));
  } catch {
    return false; // it is gone
  }
}

function isSocket(path: string, inode: string): boolean {
  try {
    return readlinkSync(path) === `socket:[${inode}]`;
  } catch {
    return false; // already closed
  }
}
