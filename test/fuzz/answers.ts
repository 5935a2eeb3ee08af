// Generates printers' answers by IPP, by SNMP and by DNS-SD, with anything wrong in them, and reads each by the very code that hears
// printers.
import type { Socket } from "node:dgram";
import { EventEmitter } from "node:events";
import { decode, BadMessage, encode } from "../../daemon/ipp-protocol/codec.ts";
import type { Group, Message } from "../../daemon/ipp-protocol/message.ts";
import { openLine } from "../../daemon/printing/printers/discovery/browse.ts";
import { Announcements } from "../../daemon/printing/printers/discovery/records.ts";
import {
  findJob,
  leftAside,
  readAnnounced,
  readStatus,
  readTheJob,
} from "../../daemon/printing/printers/drivers/ipp-messages.ts";
import type { Value } from "../../daemon/printing/printers/snmp/ber.ts";
import { type Answer, decodeAnswer } from "../../daemon/printing/printers/snmp/codec.ts";
import {
  readAlerts,
  readLifeCount,
  readState,
  readSupplies,
} from "../../daemon/printing/printers/snmp/mib.ts";
import { SnmpSession } from "../../daemon/printing/printers/snmp/session.ts";
import { type Keys, keysAt, snmpUser } from "../../daemon/printing/printers/snmp/user.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { systemRandom } from "../../daemon/runtime/random.ts";
import { describe, jobGroupOf, reply } from "../fakes/printer-answers.ts";
import { createEngine, type FakeJob } from "../fakes/printer-engine.ts";
import { agentEngine, answerTo, element, pduOf, reportOf, securely } from "../fakes/snmp-nonsense.ts";
import { Chance } from "./chance.ts";
import { any } from "./grammar.ts";
import { spoilt } from "./mutate.ts";

interface Language {
  /** Answer as a printer might give it: mostly spoilt, some sound. */
  answer(chance: Chance): Uint8Array;
  /** Result of reading it; undefined: it is no answer. Throws errors that the product does not expect. */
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
  ticket: { copies: 1, duplex: false, numberUp: 1, ranges: [], monochrome: false, finishings: [] },
};

/** Attributes with values of any kind where a printer's own would be. */
const wild = ({ tag, attributes }: Group, chance: Chance): Group => ({
  tag,
  attributes: attributes.map((each) => (chance.once(8) ? any(chance, each.name) : each)),
});

/** To this very request, unless that is what is wrong. */
export function ippAnswer(request: Pick<Message, "requestId">, chance: Chance): Uint8Array {
  const whole = reply({ ...request, version: [2, 0], code: 0, groups: [] }, 0, [
    describe({}, engine, {}),
    jobGroupOf(job, {}),
  ]);
  return spoilt(encode({ ...whole, groups: whole.groups.map((group) => wild(group, chance)) }), chance, 2);
}

const ipp: Language = {
  answer: (chance) => ippAnswer({ requestId: 1 }, chance),
  read(bytes) {
    try {
      const { message } = decode(bytes, 1024 * 1024);
      const job = [readTheJob(message), findJob(message, "Q0123456789abcdef"), leftAside(message)];
      return [readAnnounced(message, 1), readStatus(message), job];
    } catch (error) {
      if (error instanceof BadMessage) return undefined;
      throw error;
    }
  },
};

/** Numbers, text, identifiers and nothing, where either belongs. */
function snmpValue(chance: Chance): Uint8Array {
  const tag = chance.pick([2, 2, 4, 4, 5, 6, 0x41, 0x42, 0x46, 0x82]);
  return element(tag, tag === 5 || tag === 0x82 ? [] : chance.bytes(chance.below(tag === 4 ? 60 : 6)));
}

/** `oids`: as they were asked; the answer lies one row further on. */
export function snmpAnswer(id: Uint8Array, oids: readonly Uint8Array[], chance: Chance): Uint8Array {
  const bindings = oids.map((oid) =>
    element(0x30, element(6, oid, [1 + chance.below(3)]), snmpValue(chance)),
  );
  return spoilt(answerTo(id, bindings, chance.once(20) ? chance.below(9) : 0), chance, 2);
}

const column = Uint8Array.of(0x2b, 6, 1, 2, 1, 43, 11, 1, 1, 6);

const keeper = snmpUser({
  user: "quoin",
  authentication: "sha256",
  password: "correct horse",
  encryption: "battery staple",
});
const keys = keysAt(keeper, agentEngine);

/** By version 3, spoilt before it was signed and encrypted, or after. */
function secureAnswer(chance: Chance): Uint8Array {
  const bindings = [element(0x30, element(6, column, [1]), snmpValue(chance))];
  const pdu = chance.once(3)
    ? reportOf(chance.below(8))
    : pduOf(Uint8Array.of(1), bindings, chance.once(9) ? 16 : 0);
  const signed = chance.pick([keys, keys, { signs: keys.signs }, {}]);
  return spoilt(securely(spoilt(pdu, chance, 2), 1, signed as Keys), chance, 6);
}

const introduction = securely(reportOf(4), 1, {});

/** Reads an answer as a box that has met that engine. */
function heardSecurely(bytes: Uint8Array): Answer | undefined {
  const session = new SnmpSession(keeper, { clock: systemClock, random: systemRandom });
  session.hear(introduction, 1);
  const heard = session.hear(bytes, 1);
  // The next question must still be possible.
  session.buildRequest(2, ["1.3.6.1"]);
  return typeof heard === "string" ? { requestId: 1, error: 0, bindings: [] } : heard;
}

const snmp: Language = {
  answer: (chance) =>
    chance.once(2)
      ? secureAnswer(chance)
      : snmpAnswer(Uint8Array.of(0, 0, 0, 1), Array<Uint8Array>(1 + chance.below(5)).fill(column), chance),
  read(bytes) {
    const answer = decodeAnswer(bytes) ?? heardSecurely(bytes);
    if (answer === undefined) return undefined;
    const rows = new Map<string, readonly Value[]>([["1.1", answer.bindings.map(({ value }) => value)]]);
    return [readState(rows), readLifeCount(rows), readAlerts(rows), readSupplies(rows, rows)];
  },
};

const label = (text: string): Uint8Array => {
  const bytes = Buffer.from(text).subarray(0, 63);
  return Buffer.concat([Uint8Array.of(bytes.length), bytes]);
};
/** Name of a host or service, with what stands before it. */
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

/** A pointer, a server, its facts and its address (RFC 6763), any but the first missing at times. */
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
  // At times as a question that brings answers it knows.
  const head = Uint8Array.of(0, 0, chance.once(8) ? 0 : 0x84, 0, 0, 0, 0, 1 + others.length, 0, 0, 0, 0);
  return Buffer.concat([head, record(nameOf(service), 12, chance.once(9) ? 0 : 4500, name), ...others]);
}

/** Packets come to the line as from a socket; questions go nowhere. */
const wire = Object.assign(new EventEmitter(), {
  bind: (_port: number, _host: string, bound: () => void) => bound(),
  send: () => undefined,
});
const line = await openLine(wire as unknown as Socket, { multicast: false });
let heard: Announcements | undefined;
line.on("response", ({ answers = [], additionals = [] }) => {
  heard = new Announcements();
  heard.add([...answers, ...additionals], "192.0.2.20");
});

const dnsSd: Language = {
  answer: (chance) => spoilt(announcement(chance), chance, 4),
  read(bytes) {
    heard = undefined;
    wire.emit("message", Buffer.from(bytes), { address: "192.0.2.20" });
    // Missing records are asked for by the names that came.
    if (heard !== undefined) line.query({ questions: [...(heard as Announcements).missing()] });
    return (heard as Announcements | undefined)?.printers();
  },
};

const languages = { ipp, snmp, "dns-sd": dnsSd } as const satisfies Readonly<Record<string, Language>>;

/** Limit of one printer's record in the store: what is read must have been cut to less. */
const mostRead = 64 * 1024;

export const takesAnswer =
  (language: keyof typeof languages) =>
  (seed: number, index: number): boolean => {
    const { answer, read } = languages[language];
    const told = read(answer(new Chance(seed, index)));
    if (told !== undefined && JSON.stringify(told).length > mostRead)
      throw new Error("more is read than a record may hold");
    return told !== undefined;
  };
