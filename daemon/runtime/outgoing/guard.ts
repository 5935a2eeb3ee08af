// Guards printers' addresses. Those on a network must not lead to the box itself, its etcd, the other boxes, or the configuration
// services of clouds. Each connection is checked by the address that its name led to: names change their meaning.
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { existsSync } from "node:fs";
import { dirname, resolve, sep } from "node:path";
import { type Refusal, refuse } from "../../domain/refusal.ts";

/**
 * Below 1024 are the services of a system: mail, names, files, shells. Printers are known at these: 35 is an old print server's (CUPS lists
 * it), 161 is SNMP, 502 is Modbus of the I/O modules beside copiers.
 */
const printersBelow1024: readonly number[] = [35, 80, 161, 443, 502, 515, 631];
const firstFreePort = 1024;
/** Services of files, shells, mail, names and directories, which might take the lines of an HTTP request for commands. */
const neverWebPorts: readonly number[] = [
  20, 21, 22, 23, 25, 53, 110, 111, 135, 139, 143, 389, 445, 465, 514, 515, 587, 636, 873, 993, 995,
];
/**
 * Ports for raw documents: 9100 and those beside it, of machines with several printers; 4010 to 4030, 5503 and 35 of old print servers
 * (CUPS lists them); LPD's. Databases and caches listen elsewhere, and would take a document's lines for commands.
 */
const barePorts: readonly number[] = [
  35, 515, 4010, 4020, 4030, 5503, 9100, 9101, 9102, 9103, 9104, 9105, 9106, 9107,
];

const everywhere = new BlockList();
everywhere.addSubnet("0.0.0.0", 0);
everywhere.addSubnet("::", 0, "ipv6");

/**
 * Configuration addresses of clouds, which reveal passwords, and multicast. Other link-local addresses belong to printers without a DHCP
 * server.
 */
function addNowhere(list: BlockList): void {
  for (const address of ["169.254.169.254", "169.254.170.2", "169.254.170.23", "100.100.100.200"])
    list.addAddress(address);
  list.addSubnet("fd00:ec2::", 32, "ipv6");
  list.addSubnet("224.0.0.0", 3);
  list.addSubnet("ff00::", 8, "ipv6");
}
const nowhere = new BlockList();
addNowhere(nowhere);

export type HostAndPort = { readonly host: string; readonly port: number };

const family = (address: string): "ipv4" | "ipv6" => (isIP(address) === 6 ? "ipv6" : "ipv4");

/** Knows the ports of this box and the addresses of the others, and lists what a connection to a printer must not reach. */
export class Guard {
  readonly #ownPorts = new Set<number>();
  readonly #boxes: () => readonly HostAndPort[];
  readonly #barePorts: ReadonlySet<number>;

  /** `boxes`: where the others of its cluster are; `ports`: where printers take documents as they are, beside the usual ones. */
  constructor(boxes: () => readonly HostAndPort[] = () => [], ports: readonly number[] = []) {
    this.#boxes = boxes;
    this.#barePorts = new Set([...barePorts, ...ports]);
  }

  /** This box listens there, or its etcd does. */
  addOwnPorts(ports: readonly (number | undefined)[]): void {
    for (const port of ports) if (port) this.#ownPorts.add(port);
  }

  /** Addresses that a connection to a device at this port must not reach. */
  at(port: number): BlockList {
    return port < firstFreePort && !printersBelow1024.includes(port) ? everywhere : this.#closedAt(port);
  }

  /** Addresses that a connection to a web server at this port must not reach. */
  atWeb(port: number): BlockList {
    return neverWebPorts.includes(port) ? everywhere : this.#closedAt(port);
  }

  #closedAt(port: number): BlockList {
    const boxes = this.#boxes();
    // Other boxes have the same settings, or nearly: where this one listens, they do.
    if (!this.#ownPorts.has(port) && !boxes.some((box) => box.port === port)) return nowhere;
    const list = new BlockList();
    addNowhere(list);
    list.addSubnet("0.0.0.0", 8);
    list.addSubnet("127.0.0.0", 8);
    list.addSubnet("::", 127, "ipv6");
    const own = Object.values(networkInterfaces()).flatMap((all) =>
      (all ?? []).map(({ address }) => address),
    );
    for (const address of [...own, ...boxes.map(({ host }) => host)])
      if (isIP(address)) list.addAddress(address, family(address));
    return list;
  }

  /**
   * Reason why the address cannot be a printer's, as far as that is known before its name is looked up. `bare`: documents go there raw, not
   * over IPP.
   */
  refuses(
    { host, port }: HostAndPort,
    bare: boolean,
  ): "own-address" | "no-printer" | "other-port" | undefined {
    if (host === "") return undefined;
    const address = host === "localhost" ? "127.0.0.1" : host;
    const list = this.at(port);
    if (list === everywhere || (isIP(address) !== 0 && nowhere.check(address, family(address))))
      return "no-printer";
    // Boxes may know each other by names.
    const isBox = list !== nowhere && this.#boxes().some((box) => box.host === address.toLowerCase());
    if (isBox || (isIP(address) !== 0 && list.check(address, family(address)))) return "own-address";
    return bare && !this.#barePorts.has(port) ? "other-port" : undefined;
  }
}

/** Refuses the address of a folder printer whose folder is in the box's own data, or missing, which is a typing mistake. */
export function refusesFolder(uri: string, data: string): Refusal | undefined {
  const { protocol, pathname } = new URL(uri);
  if (protocol !== "folder:" && protocol !== "simulated:") return undefined;
  const folder = resolve(decodeURIComponent(pathname));
  const inside = ["secrets", "spool", "store"].some((name) =>
    `${folder}${sep}`.startsWith(`${resolve(data, name)}${sep}`),
  );
  if (inside || folder === resolve(data)) return refuse("bad-input", { field: "uri", detail: "own-data" });
  // A folder printer makes its own directory, and none above it.
  return existsSync(dirname(folder))
    ? undefined
    : refuse("bad-input", { field: "uri", detail: "no-directory", directory: dirname(folder) });
}
