// Readers on the network: a TCP connection that the box opens, and on which the reader writes as on a serial line.
import { createConnection } from "node:net";
import type { Closable } from "../contract.ts";
import { DeviceFault } from "../faults.ts";
import type { ClosedAddresses } from "./closed-addresses.ts";

export interface Network {
  /** `gone` is called once, when the connection is lost; not after close(). Throws DeviceFault. */
  open(
    address: string,
    heard: (bytes: Uint8Array) => void,
    gone: (fault: DeviceFault) => void,
  ): Promise<Closable>;
}

/** A reader whose power is cut says nothing: the kernel asks it after this long without a word. */
const askAfterMs = 10_000;
const connectMs = 4_000;

/** Creates the transport for readers on the network; `closed` names the addresses that it must not reach. */
export const openNetwork = (closed: ClosedAddresses): Network => ({
  open: async (address, heard, gone) => {
    const { host, port } = placeOf(address);
    const socket = createConnection({
      host,
      port,
      blockList: closed(port),
      keepAlive: true,
      keepAliveInitialDelay: askAfterMs,
    });
    const opened = Promise.withResolvers<void>();
    let state: "opening" | "open" | "over" = "opening";
    const lost = (cause?: unknown): void => {
      socket.destroy();
      const isClosed = (cause as NodeJS.ErrnoException | undefined)?.code === "ERR_IP_BLOCKED";
      if (state === "opening")
        opened.reject(new DeviceFault(isClosed ? "not-allowed" : "absent", address, { cause }));
      else if (state === "open") gone(new DeviceFault("gone", address, { cause }));
      state = "over";
    };
    socket.setTimeout(connectMs, () => {
      if (state === "opening") lost();
    });
    socket.on("error", lost);
    socket.on("close", () => lost());
    socket.on("data", (bytes: Uint8Array) => {
      if (state === "open") heard(bytes);
    });
    socket.on("connect", () => {
      socket.setTimeout(0);
      state = "open";
      opened.resolve();
    });
    await opened.promise;
    return {
      close: async () => {
        state = "over";
        socket.destroy();
      },
    };
  },
});

/** Host and port of `host:port`; an IPv6 address is written in brackets. */
function placeOf(address: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(`tcp://${address}`);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port) };
}
