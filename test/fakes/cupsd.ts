// Runs a private CUPS server to act as a printer: it has one raw queue that prints to a plain socket or to
// another given device. Needs root and Debian's cups and cups-client.
import { spawnSync } from "node:child_process";
import { type AddressInfo, createServer } from "node:net";
import { retryUntilSuccess, startCupsServer } from "./printers/cups-server.ts";

/** Returns why cupsd cannot run on this machine, for a test's `skip` option, or false if it can. */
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
  /** Returns the bytes of all jobs that reached the socket, concatenated. */
  readonly paper: () => Buffer;
  close(): Promise<void>;
}

/**
 * Starts the server. `behind` is a device URI for the queue, such as a box's `ipp://…`, to use instead of the
 * socket. `model` is `raw` (pass documents through), `everywhere` (convert them for the printer's reported
 * capabilities) or a CUPS driver (`drv:///…`).
 */
export async function startCupsd(behind?: string, model = "raw"): Promise<Cupsd> {
  const server = await startCupsServer();
  const parts: Buffer[] = [];
  const device = createServer(
    (socket) => void socket.on("data", (part: Buffer) => parts.push(part)).on("error", () => undefined),
  );
  await new Promise<void>((resolve) => device.listen(0, "127.0.0.1", resolve));
  const { at, port, pid } = server;
  const close = async (): Promise<void> => {
    await server.close();
    device.close();
  };
  // The TCP server that stands in for the printer only collects bytes, so tell CUPS not to query it by SNMP
  // or wait for it to close.
  const sink = `socket://127.0.0.1:${(device.address() as AddressInfo).port}/?snmp=false&waiteof=false`;
  try {
    await retryUntilSuccess("lpadmin", [
      "-h",
      at("socket"),
      "-p",
      "queue",
      "-E",
      "-v",
      behind ?? sink,
      "-m",
      model,
    ]);
    // CUPS queries the printer in the background, and the queue has no options until that is done.
    if (model === "everywhere")
      await retryUntilSuccess("lpoptions", ["-h", `127.0.0.1:${port}`, "-p", "queue", "-l"], /PageSize/);
    return { uri: `ipp://127.0.0.1:${port}/printers/queue`, pid, paper: () => Buffer.concat(parts), close };
  } catch (error) {
    await close();
    throw error;
  }
}
