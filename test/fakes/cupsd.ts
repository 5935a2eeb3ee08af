// A private CUPS server with one raw queue before a printer that is only a socket, or any other device: the most common print server there is, as a printer. Needs
// root and Debian's cups and cups-client.
import { spawnSync } from "node:child_process";
import { type AddressInfo, createServer } from "node:net";
import { startCupsServer, untilRuns } from "./cups-server.ts";

/** Reason why it cannot run here, for a test's `skip`; false when it can. */
export function noCupsd(): string | false {
  const missing = ["cupsd", "lpadmin"].filter(
    (program) => spawnSync("sh", ["-c", `PATH=$PATH:/usr/sbin command -v ${program}`]).status !== 0,
  );
  if (missing.length > 0) return `${missing.join(", ")} missing: apt-get install cups cups-client`;
  return process.getuid?.() === 0 ? false : "cupsd needs root";
}

export interface Cupsd {
  readonly uri: string;
  readonly pid: number;
  /** Bytes that reached the socket, a job after the other. */
  readonly paper: () => Buffer;
  close(): Promise<void>;
}

/**
 * `behind`: the device of its queue, such as a box's `ipp://…`, instead of the socket. `model`: `everywhere` is what its printer says of itself, and documents are
 * made for it; `raw` sends them on as they are; `drv:///…` is a driver that CUPS has.
 */
export async function startCupsd(behind?: string, model = "raw"): Promise<Cupsd> {
  const server = await startCupsServer();
  const parts: Buffer[] = [];
  const device = createServer(
    (socket) => void socket.on("data", (part) => parts.push(part)).on("error", () => undefined),
  );
  await new Promise<void>((resolve) => device.listen(0, "127.0.0.1", resolve));
  const { at, port, pid } = server;
  const close = async (): Promise<void> => {
    await server.close();
    device.close();
  };
  // No SNMP, and no wait for a printer that closes: it is a sink.
  const sink = `socket://127.0.0.1:${(device.address() as AddressInfo).port}/?snmp=false&waiteof=false`;
  try {
    await untilRuns("lpadmin", ["-h", at("socket"), "-p", "queue", "-E", "-v", behind ?? sink, "-m", model]);
    // The printer is asked in the background, and until then there are no options.
    if (model === "everywhere")
      await untilRuns("lpoptions", ["-h", `127.0.0.1:${port}`, "-p", "queue", "-l"], /PageSize/);
    return { uri: `ipp://127.0.0.1:${port}/printers/queue`, pid, paper: () => Buffer.concat(parts), close };
  } catch (error) {
    await close();
    throw error;
  }
}
