// Protects against SSRF through printer addresses: they must not lead to the box itself, its etcd, the other
// boxes or cloud metadata services. Each connection is checked by its resolved IP address, because DNS
// answers can change.

import { existsSync } from "node:fs";
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { dirname, resolve, sep } from "node:path";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { familyOf } from "../network/client-address.ts";

/**
 * The only allowed ports below 1024, where system services listen. 35 is used by old print servers (CUPS
 * lists it), 161 is SNMP, and 502 is Modbus for the I/O modules beside copiers.
 */
const printersBelow1024: readonly number[] = [35, 80, 161, 443, 502, 515, 631];
const firstUnprivilegedPort = 1024;
/**
 * Ports of file, shell, mail, name and directory services, which might read the lines of an HTTP request as
 * commands.
 */
const neverWebPorts: readonly number[] = [
  20, 21, 22, 23, 25, 53, 110, 111, 135, 139, 143, 389, 445, 465, 514, 515, 587, 636, 873, 993, 995,
];
/**
 * The only ports that raw documents may go to: 9100–9107, LPD's 515, and those of old print servers that CUPS
 * lists. A database or cache on another port would read a document's lines as commands.
 */
const rawPorts: readonly number[] = [
  35, 515, 4010, 4020, 4030, 5503, 9100, 9101, 9102, 9103, 9104, 9105, 9106, 9107,
];

const blockAll = new BlockList();
blockAll.addSubnet("0.0.0.0", 0);
blockAll.addSubnet("::", 0, "ipv6");

/**
 * Blocks multicast and the cloud metadata addresses, which reveal credentials. Other link-local addresses
 * stay allowed, because printers use them without DHCP.
 */
function addAlwaysBlocked(list: BlockList): void {
  for (const address of ["169.254.169.254", "169.254.170.2", "169.254.170.23", "100.100.100.200"])
    list.addAddress(address);
  list.addSubnet("fd00:ec2::", 32, "ipv6");
  list.addSubnet("224.0.0.0", 3);
  list.addSubnet("ff00::", 8, "ipv6");
}
export const alwaysBlocked = new BlockList();
addAlwaysBlocked(alwaysBlocked);

export type HostAndPort = { readonly host: string; readonly port: number };

/**
 * Lists the addresses that a connection to a printer must not reach. For that it keeps track of this box's
 * own ports and the other boxes' addresses.
 */
export class Guard {
  readonly #ownPorts = new Set<number>();
  readonly #boxes: () => readonly HostAndPort[];
  readonly #rawPorts: ReadonlySet<number>;

  /**
   * `boxes` lists the addresses of the cluster's boxes; `ports` are extra ports allowed for raw documents.
   */
  constructor(boxes: () => readonly HostAndPort[] = () => [], ports: readonly number[] = []) {
    this.#boxes = boxes;
    this.#rawPorts = new Set([...rawPorts, ...ports]);
  }

  /** Registers ports on which this box or its etcd listens. */
  addOwnPorts(ports: readonly (number | undefined)[]): void {
    for (const port of ports) if (port) this.#ownPorts.add(port);
  }

  /** Addresses that a connection to a device at this port must not reach. */
  at(port: number): BlockList {
    return port < firstUnprivilegedPort && !printersBelow1024.includes(port)
      ? blockAll
      : this.#blockListFor(port);
  }

  /** Addresses that a connection to a web server at this port must not reach. */
  atWeb(port: number): BlockList {
    return neverWebPorts.includes(port) ? blockAll : this.#blockListFor(port);
  }

  #blockListFor(port: number): BlockList {
    const boxes = this.#boxes();
    // Other boxes have nearly the same settings, so assume that they listen on the same ports as this one.
    if (!this.#ownPorts.has(port) && !boxes.some((box) => box.port === port)) return alwaysBlocked;
    const list = new BlockList();
    addAlwaysBlocked(list);
    list.addSubnet("0.0.0.0", 8);
    list.addSubnet("127.0.0.0", 8);
    list.addSubnet("::", 127, "ipv6");
    const ownAddresses = Object.values(networkInterfaces()).flatMap((interfaceAddresses) =>
      (interfaceAddresses ?? []).map(({ address }) => address),
    );
    for (const address of [...ownAddresses, ...boxes.map(({ host }) => host)])
      if (isIP(address)) list.addAddress(address, familyOf(address));
    return list;
  }

  /**
   * Returns why an address must not be used for a printer, as far as that is known without a DNS lookup.
   * `isRaw` means that documents would be sent there as plain bytes, not over IPP.
   */
  refuses(
    { host, port }: HostAndPort,
    isRaw: boolean,
  ): "own-address" | "no-printer" | "other-port" | undefined {
    if (host === "") return undefined;
    const address = host === "localhost" ? "127.0.0.1" : host;
    const list = this.at(port);
    if (list === blockAll || (isIP(address) !== 0 && alwaysBlocked.check(address, familyOf(address))))
      return "no-printer";
    // Boxes may be configured by host name, so compare names too.
    const isBox = list !== alwaysBlocked && this.#boxes().some((box) => box.host === address.toLowerCase());
    if (isBox || (isIP(address) !== 0 && list.check(address, familyOf(address)))) return "own-address";
    return isRaw && !this.#rawPorts.has(port) ? "other-port" : undefined;
  }
}

/**
 * Refuses a folder printer whose folder is inside the box's own data, or whose parent folder is missing
 * (probably a typo).
 */
export function checkFolderAddress(uri: string, data: string): Refusal | undefined {
  const { protocol, pathname } = new URL(uri);
  if (protocol !== "folder:" && protocol !== "simulated:") return undefined;
  const folder = resolve(decodeURIComponent(pathname));
  const inside = ["secrets", "spool", "store"].some((name) =>
    `${folder}${sep}`.startsWith(`${resolve(data, name)}${sep}`),
  );
  if (inside || folder === resolve(data)) return badInput("uri", "own-data");
  // A folder printer creates its own directory, but not its parents.
  return existsSync(dirname(folder))
    ? undefined
    : badInput("uri", "no-directory", { directory: dirname(folder) });
}
