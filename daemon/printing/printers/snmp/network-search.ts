// Finds printers that answer SNMP on the networks of the given interfaces, also those that announce themselves nowhere. Each address near
// its own is asked, and each network as a whole: net-snmp 5.9 receives broadcasts but cannot reply.
import { createSocket, type Socket } from "node:dgram";
import type { NetworkInterfaceInfo } from "node:os";
import { cut, printable } from "../drivers/printer-text.ts";
import type { Value } from "./ber.ts";
import { type Answer, decodeAnswer, encodeGetNext, versions } from "./codec.ts";
import { type SnmpDeps, SnmpLine } from "./line.ts";
import { columns, readState } from "./mib.ts";
import { decodePacket } from "./packet.ts";
import { mostDevices } from "./reader.ts";
import { SnmpSession } from "./session.ts";
import type { SnmpUser } from "./user.ts";

export interface AnsweringPrinter {
  readonly address: string;
  readonly model: string;
  /** sysLocation, where it is filled in. */
  readonly place: string;
}

/** sysLocation */
const location = "1.3.6.1.2.1.1.6";
/** Every agent knows v1 unless it was forbidden; asked twice, for packets are lost. */
const asked = [versions.v1, versions.v2c];
/** After the last question of a round; a round takes a third of a second more. */
const waitMs = 1_000;
/** A few questions at a time: a switch has others to serve. */
const atOnce = 16;
const gapMs = 20;
/** Limit of unanswered packets: those to unused addresses wait for seconds, and a socket holds some 250. Later ones would not leave. */
const mostWaiting = 128;
/** Each is knocked at next: more than that is not one hall's printers. */
const mostPrinters = 64;
/** A site has one, or two while it changes them; printers lock out who tries many. */
const mostUsers = 3;
const userMs = 2_000;

/** Lists the printers that answer SNMP on these interfaces. `users`: as whom those are asked that speak version 3 alone. */
export async function askAround(
  deps: SnmpDeps,
  users: readonly SnmpUser[],
  interfaces: readonly NetworkInterfaceInfo[],
): Promise<AnsweringPrinter[]> {
  const { clock, random, access } = deps;
  const found = new Map<string, AnsweringPrinter>();
  const guarded = new Set<string>();
  const requestId = new DataView(Uint8Array.from(random.bytes(4)).buffer).getUint32(0) >>> 1;
  const sockets: Socket[] = [];
  const opened = async (): Promise<Socket> => {
    const socket = createSocket("udp4");
    sockets.push(socket);
    socket.on("error", () => undefined);
    socket.on("message", (bytes, { address }) => {
      const answer = decodeAnswer(bytes);
      const printer = answer?.requestId === requestId ? printerIn(answer, address) : undefined;
      if (decodePacket(bytes)?.id === requestId && guarded.size < mostPrinters) guarded.add(address);
      if (printer && found.size < mostPrinters) found.set(address, printer);
    });
    await new Promise<void>((resolve) => socket.bind(0, resolve));
    socket.setBroadcast(true);
    return socket;
  };
  try {
    const questions = asked.map((version) =>
      encodeGetNext(version, access.community, requestId, [...columns.state, location]),
    );
    for (const user of users.slice(0, 1)) questions.push(new SnmpSession(user, deps).buildRequest(requestId, []));
    for (const question of questions) {
      let socket = await opened();
      for (const [i, address] of addressesOn(interfaces).entries()) {
        if (i > 0 && i % mostWaiting === 0) socket = await opened();
        // A network that is down says so, and the others are asked all the same.
        if (!found.has(address)) socket.send(question, access.port, address, () => undefined);
        if (i % atOnce === atOnce - 1) await clock.sleep(gapMs);
      }
      await clock.sleep(waitMs);
    }
  } finally {
    for (const socket of sockets) socket.close();
  }
  const asUsers = [...guarded]
    .filter((address) => !found.has(address))
    .map((address) => asOneOf(users.slice(0, mostUsers), address, deps));
  return [...found.values(), ...(await Promise.all(asUsers)).filter((printer) => printer !== undefined)];
}

async function asOneOf(
  users: readonly SnmpUser[],
  address: string,
  deps: SnmpDeps,
): Promise<AnsweringPrinter | undefined> {
  for (const user of users) {
    const session = new SnmpSession(user, deps);
    const read = async (line: SnmpLine): Promise<AnsweringPrinter | undefined> => {
      const state = readState(await line.rows(columns.state, mostDevices));
      const [place] = [...(await line.rows([location], 1)).values()].flat();
      return state && { address, model: state.model, place: placeIn(place) };
    };
    const printer = await SnmpLine.withConnection(address, { ...deps, session }, deps.clock.timeout(userMs), read).catch(
      () => undefined,
    );
    if (printer) return printer;
  }
  return undefined;
}

/** Only what answers in a printer's own columns is one; others answer with what they have further on. */
function printerIn({ error, bindings }: Answer, address: string): AnsweringPrinter | undefined {
  if (error !== 0) return undefined;
  const told = [...columns.state, location].map((column, i): Value => {
    const binding = bindings[i];
    return binding?.oid.startsWith(`${column}.`) ? binding.value : undefined;
  });
  const state = readState(new Map([["", told]]));
  return state && { address, model: state.model, place: placeIn(told.at(-1)) };
}

const placeIn = (place: Value): string =>
  place instanceof Uint8Array ? cut(printable(new TextDecoder().decode(place.subarray(0, 127))), 127) : "";

const addressesOn = (interfaces: readonly NetworkInterfaceInfo[]): string[] => [
  ...new Set(interfaces.flatMap((own) => (own.internal ? [own.address] : addressesAround(own)))),
];

/** Lists the others among the 256 addresses around this one that lie in its network, and the network as a whole. */
export function addressesAround({
  address,
  netmask,
}: Pick<NetworkInterfaceInfo, "address" | "netmask">): string[] {
  const own = numberOf(address);
  const mask = numberOf(netmask);
  const whole = (own | ~mask) >>> 0;
  const near = Array.from({ length: 256 }, (_, last) => ((own & 0xffff_ff00) | last) >>> 0);
  const others = near.filter(
    (one) => ((one ^ own) & mask) === 0 && one !== own && one !== whole && one !== (own & mask) >>> 0,
  );
  return [whole, ...others].map((one) => [24, 16, 8, 0].map((shift) => (one >>> shift) & 255).join("."));
}

const numberOf = (address: string): number =>
  address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
