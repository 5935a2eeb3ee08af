// Finds other ports at which a printer takes documents: any client that reaches them prints past the box. A firewall's rules for others
// cannot be seen from here, so an open port is reported, and the operator closes it or admits this box alone.
import { type BlockList, connect } from "node:net";
import { deviceOf, type Printer } from "../../domain/printing.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Guard } from "../../runtime/outgoing/guard.ts";

export interface OpenPort {
  readonly port: number;
  readonly protocol: "IPP" | "LPD" | "RAW";
}

const ways: readonly (OpenPort & { readonly scheme: RegExp })[] = [
  { port: 9100, protocol: "RAW", scheme: /^socket:/i },
  { port: 515, protocol: "LPD", scheme: /^lpd:/i },
  { port: 631, protocol: "IPP", scheme: /^ipps?:/i },
];
/** Time limit while a page waits; a port behind a firewall is silent. */
const limitMs = 1_500;

/** Open ports, without the one that the box itself uses. */
export async function otherWaysIn(
  printer: Pick<Printer, "uri">,
  guard: Pick<Guard, "at">,
  clock: Clock,
): Promise<readonly OpenPort[]> {
  const host = deviceOf(printer).replace(/^\[|\]$/g, "");
  if (host === "" || host === "localhost") return []; // on a cable
  const others = ways.filter(({ scheme }) => !scheme.test(printer.uri));
  const open = await Promise.all(others.map(({ port }) => isOpen(host, port, guard.at(port), clock)));
  return others.filter((_, i) => open[i]).map(({ port, protocol }) => ({ port, protocol }));
}

const isOpen = (host: string, port: number, blockList: BlockList, clock: Clock): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, blockList, signal: clock.timeout(limitMs) });
    const end = (open: boolean) => () => {
      resolve(open);
      socket.destroy();
    };
    socket.on("connect", end(true)).on("error", end(false));
  });
