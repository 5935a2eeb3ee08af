// Fuzzes printers' IPP, SNMP and DNS-SD responses, and parses each with the product's own code.
import type { Socket } from "node:dgram";
import { EventEmitter } from "node:events";
import { BadMessage, decode, encode } from "#ipp-protocol/codec.ts";
import type { Group, Message } from "#ipp-protocol/message.ts";
import { openMulticastDns } from "#printing/printers/discovery/browse.ts";
import { Announcements } from "#printing/printers/discovery/records.ts";
import {
  findJobByToken,
  readAnnouncedCapabilities,
  readFirstJob,
  readStatus,
} from "#printing/printers/drivers/ipp/ipp-messages.ts";
import type { SnmpValue } from "#printing/printers/snmp/ber.ts";
import { decodeSnmpResponse, type SnmpResponse } from "#printing/printers/snmp/codec.ts";
import { readAlerts, readLifeCount, readState, readSupplies } from "#printing/printers/snmp/mib.ts";
import { SnmpSession } from "#printing/printers/snmp/session.ts";
import { deriveSnmpUser, localizeKeys, type SnmpKeys } from "#printing/printers/snmp/user.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { buildReply, describeFakePrinter, jobGroupOf } from "#test/fakes/printers/printer-answers.ts";
import { createEngine, type FakeJob } from "#test/fakes/printers/printer-engine.ts";
import {
  agentEngine,
  berElement,
  buildSnmpResponse,
  buildUsmReport,
  pduOf,
  wrapInSnmpV3,
} from "#test/fakes/printers/snmp-nonsense.ts";
import { Chance } from "./chance.ts";
import { arbitraryAttribute } from "./grammar.ts";
import { mutateBytes } from "./mutate.ts";

interface Protocol {
  /** Generates a printer's response: usually corrupted, sometimes valid. */
  answer(chance: Chance): Uint8Array;
  /**
   * Parses a response; returns undefined if it is rejected. Throws any error that the product would not
   * handle.
   */
  read(bytes: Uint8Array): unknown;
}

const engine = createEngine({ pageMs: 0, quirks: {} });
const job: FakeJob = {
  id: 7,
  name: "Q0123456789abcdef Homework",
  user: "ann",
  state: "processing",
  reasons: ["job-printing"],

  bytes: 1000,
  pages: 3,
  out: 2,
  sheets: 2,
  counted: { out: 2, sheets: 2 },
  ticket: { copies: 1, duplex: false, numberUp: 1, ranges: [], monochrome: false, finishings: [] },
};

/** Replaces some attribute values with arbitrary ones. */
const withArbitraryValues = ({ tag, attributes }: Group, chance: Chance): Group => ({
  tag,
  attributes: attributes.map((each) => (chance.once(8) ? arbitraryAttribute(chance, each.name) : each)),
});

/** Generates a response that has the request's id, unless the corruption hits the id. */
export function ippAnswer(request: Pick<Message, "requestId">, chance: Chance): Uint8Array {
  const whole = buildReply({ ...request, version: [2, 0], code: 0, groups: [] }, 0, [
    describeFakePrinter({}, engine, {}),
    jobGroupOf(job, {}),
  ]);
  return mutateBytes(
    encode({ ...whole, groups: whole.groups.map((group) => withArbitraryValues(group, chance)) }),
    chance,
    2,
  );
}

const ipp: Protocol = {
  answer: (chance) => ippAnswer({ requestId: 1 }, chance),
  read(bytes) {
    try {
      const { message } = decode(bytes, 1024 * 1024);
      const job = [readFirstJob(message), findJobByToken(message, "Q0123456789abcdef")];
      return [readAnnouncedCapabilities(message, 1), readStatus(message), job];
    } catch (error) {
      if (error instanceof BadMessage) return undefined;
      throw error;
    }
  },
};

/** Generates an SNMP value of an arbitrary type: a number, text, an OID or null. */
function snmpValue(chance: Chance): Uint8Array {
  const tag = chance.pick([2, 2, 4, 4, 5, 6, 0x41, 0x42, 0x46, 0x82]);
  return berElement(tag, tag === 5 || tag === 0x82 ? [] : chance.bytes(chance.below(tag === 4 ? 60 : 6)));
}

/** Generates an SNMP response with the value that follows each of the requested `oids` in the MIB. */
export function snmpAnswer(id: Uint8Array, oids: readonly Uint8Array[], chance: Chance): Uint8Array {
  const bindings = oids.map((oid) =>
    berElement(0x30, berElement(6, oid, [1 + chance.below(3)]), snmpValue(chance)),
  );
  return mutateBytes(buildSnmpResponse(id, bindings, chance.once(20) ? chance.below(9) : 0), chance, 2);
}

const column = Uint8Array.of(0x2b, 6, 1, 2, 1, 43, 11, 1, 1, 6);

const snmpReader = deriveSnmpUser({
  user: "quoin",
  authentication: "sha256",
  password: "correct horse",
  encryption: "battery staple",
});
const keys = localizeKeys(snmpReader, agentEngine);

/** Generates an SNMPv3 response, corrupted before or after it is signed and encrypted. */
function secureAnswer(chance: Chance): Uint8Array {
  const bindings = [berElement(0x30, berElement(6, column, [1]), snmpValue(chance))];
  const pdu = chance.once(3)
    ? buildUsmReport(chance.below(8))
    : pduOf(Uint8Array.of(1), bindings, chance.once(9) ? 16 : 0);
  const signed = chance.pick([keys, keys, { signs: keys.signs }, {}]);
  return mutateBytes(wrapInSnmpV3(mutateBytes(pdu, chance, 2), 1, signed as SnmpKeys), chance, 6);
}

const introduction = wrapInSnmpV3(buildUsmReport(4), 1, {});

/** Parses an SNMPv3 response in a session that has already discovered the agent's engine. */
function parseSecureAnswer(bytes: Uint8Array): SnmpResponse | undefined {
  const session = new SnmpSession(snmpReader, { clock: systemClock, random: systemRandom });
  session.parseResponse(introduction, 1);
  const response = session.parseResponse(bytes, 1);
  // The session must still be able to build the next request.
  session.buildRequest(2, ["1.3.6.1"]);
  return typeof response === "string" ? { requestId: 1, error: 0, bindings: [] } : response;
}

const snmp: Protocol = {
  answer: (chance) =>
    chance.once(2)
      ? secureAnswer(chance)
      : snmpAnswer(Uint8Array.of(0, 0, 0, 1), Array<Uint8Array>(1 + chance.below(5)).fill(column), chance),
  read(bytes) {
    const answer = decodeSnmpResponse(bytes) ?? parseSecureAnswer(bytes);
    if (answer === undefined) return undefined;
    const rows = new Map<string, readonly SnmpValue[]>([["1.1", answer.bindings.map(({ value }) => value)]]);
    return [readState(rows), readLifeCount(rows), readAlerts(rows), readSupplies(rows, rows)];
  },
};

const label = (text: string): Uint8Array => {
  const bytes = Buffer.from(text).subarray(0, 63);
  return Buffer.concat([Uint8Array.of(bytes.length), bytes]);
};
/** Encodes a DNS name: the labels in `before`, followed by `domain`. */
const nameOf = (domain: string, ...before: readonly string[]): Uint8Array =>
  Buffer.concat([...before, ...domain.split(".")].map(label).concat(Uint8Array.of(0)));

function record(name: Uint8Array, type: number, ttl: number, ...data: readonly Uint8Array[]): Uint8Array {
  const body = Buffer.concat(data);
  return Buffer.concat([
    name,
    Uint8Array.of(0, type, 0x80, 1, 0, 0, ttl >> 8, ttl & 0xff, body.length >> 8, body.length & 0xff),
    body,
  ]);
}

const services = ["_ipp._tcp.local", "_ipps._tcp.local"] as const;
const words = ["Hall", "Étage 2 (couleur)", "a.b", "", "x".repeat(63), "<script>", "\u0000\u202e"] as const;
const paths = ["ipp/print", "", "//", "%00", "a b"] as const;

/**
 * Generates a DNS-SD announcement (RFC 6763): a PTR record, and SRV, TXT and address records that are
 * sometimes missing.
 */
export function announcement(chance: Chance): Uint8Array {
  const service = chance.pick(services);
  const name = nameOf(service, chance.pick(words));
  const host = nameOf(`brw${chance.below(99)}.local`);
  const facts = ["txtvers=1", `rp=${chance.pick(paths)}`, `ty=${chance.pick(words)}`, "Color=T", "=", "note"];
  const others = [
    record(
      name,
      33,
      120,
      chance.pick([Uint8Array.of(0, 0, 0, 0, 2, 0x77), Uint8Array.of(0, 0, 0, 0, 0, 0)]),
      host,
    ),
    record(name, 16, 4500, ...facts.map(label)),
    record(host, 1, 120, Uint8Array.of(192, 0, 2, 20)),
  ].filter(() => !chance.once(5));
  // Sometimes mark the packet as a query that carries known answers.
  const head = Uint8Array.of(0, 0, chance.once(8) ? 0 : 0x84, 0, 0, 0, 0, 1 + others.length, 0, 0, 0, 0);
  return Buffer.concat([head, record(nameOf(service), 12, chance.once(9) ? 0 : 4500, name), ...others]);
}

/** A fake socket: the test emits packets on it, and outgoing queries are dropped. */
const wire = Object.assign(new EventEmitter(), {
  bind: (_port: number, _host: string, bound: () => void) => bound(),
  send: () => undefined,
});
const line = await openMulticastDns(wire as unknown as Socket, { multicast: false });
let announcements: Announcements | undefined;
line.on("response", ({ answers = [], additionals = [] }) => {
  announcements = new Announcements();
  announcements.add([...answers, ...additionals], "192.0.2.20");
});

const dnsSd: Protocol = {
  answer: (chance) => mutateBytes(announcement(chance), chance, 4),
  read(bytes) {
    announcements = undefined;
    wire.emit("message", Buffer.from(bytes), { address: "192.0.2.20" });
    // Also build the queries for the missing DNS records, because that tests encoding the names that were
    // received.
    if (announcements !== undefined)
      line.query({ questions: [...(announcements as Announcements).missing()] });
    return (announcements as Announcements | undefined)?.printers();
  },
};

const protocols = { ipp, snmp, "dns-sd": dnsSd } as const satisfies Readonly<Record<string, Protocol>>;

/**
 * Size limit of one printer's record in the store. Whatever a printer sends, the parsed result must be
 * truncated to stay below this limit.
 */
const maxResultBytes = 64 * 1024;

export const fuzzPrinterAnswer =
  (protocol: keyof typeof protocols) =>
  (seed: number, index: number): boolean => {
    const { answer, read } = protocols[protocol];
    const result = read(answer(new Chance(seed, index)));
    if (result !== undefined && JSON.stringify(result).length > maxResultBytes)
      throw new Error("more is read than a record may hold");
    return result !== undefined;
  };
