// Finds other ports on which a printer accepts documents, through which clients could bypass the box. The box
// cannot see whether a firewall blocks those ports for other hosts. So every open port is reported, for the
// operator to close it or restrict it to this box.
import { type BlockList, connect } from "node:net";
import { deviceOf, type Printer } from "#domain/printers/printing.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";

export interface OpenPort {
  readonly port: number;
  readonly protocol: "IPP" | "LPD" | "RAW";
}

const printPorts: readonly (OpenPort & { readonly scheme: RegExp })[] = [
  { port: 9100, protocol: "RAW", scheme: /^socket:/i },
  { port: 515, protocol: "LPD", scheme: /^lpd:/i },
  { port: 631, protocol: "IPP", scheme: /^ipps?:/i },
];
/** Timeout per port, short because a web page is waiting and a firewalled port never responds. */
const connectTimeoutMs = 1_500;

/** Lists the printer's open print ports, except the one that the box itself uses. */
export async function findOtherOpenPorts(
  printer: Pick<Printer, "uri">,
  guard: Pick<Guard, "at">,
  clock: Clock,
): Promise<readonly OpenPort[]> {
  const host = deviceOf(printer).replace(/^\[|\]$/g, "");
  if (host === "" || host === "localhost") return []; // not a network printer
  const others = printPorts.filter(({ scheme }) => !scheme.test(printer.uri));
  const open = await Promise.all(others.map(({ port }) => isOpen(host, port, guard.at(port), clock)));
  return others.filter((_, i) => open[i]).map(({ port, protocol }) => ({ port, protocol }));
}

const isOpen = (host: string, port: number, blockList: BlockList, clock: Clock): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, blockList, signal: clock.timeout(connectTimeoutMs) });
    const end = (open: boolean) => () => {
      resolve(open);
      socket.destroy();
    };
    socket.on("connect", end(true)).on("error", end(false));
  });
