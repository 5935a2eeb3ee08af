// Finds printers that respond to SNMP on the networks of the given interfaces, including those that do not
// announce themselves. It queries each nearby address as well as the broadcast address, because net-snmp 5.9
// receives broadcasts but cannot reply to them.
import { createSocket, type Socket } from "node:dgram";
import type { NetworkInterfaceInfo } from "node:os";
import { toPrintableLine, truncateToBytes } from "../drivers/printer-text.ts";
import type { SnmpValue } from "./ber.ts";
import { decodeSnmpResponse, encodeGetNext, type SnmpResponse, snmpVersions } from "./codec.ts";
import { isInPrinterNetworks, publicCommunity, SnmpConnection, type SnmpDeps } from "./connection.ts";
import { mibColumns, readState } from "./mib.ts";
import { decodePacket } from "./packet.ts";
import { maxDeviceRows } from "./reader.ts";
import { SnmpSession } from "./session.ts";
import type { SnmpUser } from "./user.ts";

export interface AnsweringPrinter {
  readonly address: string;
  readonly model: string;
  /** The printer's sysLocation; empty if it is not set. */
  readonly place: string;
}

/** The OID of sysLocation. */
const sysLocationOid = "1.3.6.1.2.1.1.6";
/**
 * The SNMP versions to search with. The search makes one round per version, so the second round also makes up
 * for lost packets. Every agent supports v1 unless v1 was disabled.
 */
const searchVersions = [snmpVersions.v1, snmpVersions.v2c];
/** How long to wait after the last request of a round. Sending a round takes another third of a second. */
const waitMs = 1_000;
/** Requests go out in small batches, so as not to flood the switch. */
const batchSize = 16;
const gapMs = 20;
/**
 * Use a new socket after this many packets. Packets to unused addresses stay in the socket's queue for
 * seconds, and about 250 queued packets block later ones.
 */
const maxPacketsPerSocket = 128;
/** Limit on printers found, because each is probed afterwards. Four full networks of 256 addresses fit. */
const maxPrinters = 1_024;
const v3TimeoutMs = 2_000;

/**
 * Lists the printers that respond to SNMP on these interfaces. Any device may answer, so the box's community
 * and its `user` for v3 are tried only once the printers' networks are named, and only there.
 */
export async function searchSnmpPrinters(
  deps: SnmpDeps,
  user: SnmpUser | undefined,
  interfaces: readonly NetworkInterfaceInfo[],
): Promise<AnsweringPrinter[]> {
  const { clock, random, access } = deps;
  const mayGetSecrets = (address: string): boolean =>
    Boolean(access.networks?.length) && isInPrinterNetworks(access, address);
  const found = new Map<string, AnsweringPrinter>();
  const v3Addresses = new Set<string>();
  const requestId = new DataView(Uint8Array.from(random.bytes(4)).buffer).getUint32(0) >>> 1;
  const sockets: Socket[] = [];
  const openSocket = async (): Promise<Socket> => {
    const socket = createSocket("udp4");
    sockets.push(socket);
    socket.on("error", () => undefined);
    socket.on("message", (bytes, { address }) => {
      const response = decodeSnmpResponse(bytes);
      const printer = response?.requestId === requestId ? toAnsweringPrinter(response, address) : undefined;
      if (decodePacket(bytes)?.id === requestId && v3Addresses.size < maxPrinters) v3Addresses.add(address);
      if (printer && found.size < maxPrinters) found.set(address, printer);
    });
    await new Promise<void>((resolve) => socket.bind(0, resolve));
    socket.setBroadcast(true);
    return socket;
  };
  try {
    const requests = searchVersions.map((version) => (address: string) => {
      const community = mayGetSecrets(address) ? access.community : publicCommunity;
      return encodeGetNext(version, community, requestId, [...mibColumns.state, sysLocationOid]);
    });
    if (user) requests.push(() => new SnmpSession({ name: "" }, deps).buildRequest(requestId, []));
    for (const request of requests) {
      let socket = await openSocket();
      for (const [i, address] of addressesOn(interfaces).entries()) {
        if (i > 0 && i % maxPacketsPerSocket === 0) socket = await openSocket();
        // Ignore send errors, so that one network that is down does not stop the others from being searched.
        if (!found.has(address)) socket.send(request(address), access.port, address, () => undefined);
        if (i % batchSize === batchSize - 1) await clock.sleep(gapMs);
      }
      await clock.sleep(waitMs);
    }
  } finally {
    for (const socket of sockets) socket.close();
  }
  const v3Queries = [...v3Addresses]
    .filter((address) => !found.has(address) && mayGetSecrets(address))
    .map((address) => user && queryAsUser(user, address, deps));
  return [...found.values(), ...(await Promise.all(v3Queries)).filter((printer) => printer !== undefined)];
}

function queryAsUser(user: SnmpUser, address: string, deps: SnmpDeps): Promise<AnsweringPrinter | undefined> {
  const session = new SnmpSession(user, deps);
  const read = async (connection: SnmpConnection): Promise<AnsweringPrinter | undefined> => {
    const state = readState(await connection.rows(mibColumns.state, maxDeviceRows));
    const [place] = [...(await connection.rows([sysLocationOid], 1)).values()].flat();
    return state && { address, model: state.model, place: decodeLocation(place) };
  };
  return SnmpConnection.withConnection(
    address,
    { ...deps, session },
    deps.clock.timeout(v3TimeoutMs),
    read,
  ).catch(() => undefined);
}

/**
 * Recognises a printer from a GetNext response: a printer returns OIDs inside the requested printer columns,
 * while other devices return OIDs that come after those columns.
 */
function toAnsweringPrinter(
  { error, bindings }: SnmpResponse,
  address: string,
): AnsweringPrinter | undefined {
  if (error !== 0) return undefined;
  const values = [...mibColumns.state, sysLocationOid].map((column, i): SnmpValue => {
    const binding = bindings[i];
    return binding?.oid.startsWith(`${column}.`) ? binding.value : undefined;
  });
  const state = readState(new Map([["", values]]));
  return state && { address, model: state.model, place: decodeLocation(values.at(-1)) };
}

const decodeLocation = (place: SnmpValue): string =>
  place instanceof Uint8Array
    ? truncateToBytes(toPrintableLine(new TextDecoder().decode(place.subarray(0, 127))), 127)
    : "";

const addressesOn = (interfaces: readonly NetworkInterfaceInfo[]): string[] => [
  ...new Set(interfaces.flatMap((own) => (own.internal ? [own.address] : addressesAround(own)))),
];

/**
 * Lists the broadcast address, and the other hosts of this network that share the address's first three
 * bytes.
 */
export function addressesAround({
  address,
  netmask,
}: Pick<NetworkInterfaceInfo, "address" | "netmask">): string[] {
  const own = ipv4ToNumber(address);
  const mask = ipv4ToNumber(netmask);
  const broadcast = (own | ~mask) >>> 0;
  const near = Array.from({ length: 256 }, (_, last) => ((own & 0xffff_ff00) | last) >>> 0);
  const others = near.filter(
    (candidate) =>
      ((candidate ^ own) & mask) === 0 &&
      candidate !== own &&
      candidate !== broadcast &&
      candidate !== (own & mask) >>> 0,
  );
  return [broadcast, ...others].map((candidate) =>
    [24, 16, 8, 0].map((shift) => (candidate >>> shift) & 255).join("."),
  );
}

const ipv4ToNumber = (address: string): number =>
  address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
