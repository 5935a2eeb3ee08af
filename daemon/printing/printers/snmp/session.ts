// An SNMP v3 session with one agent: learns its engine id and time, signs and encrypts questions, and accepts only answers that are signed
// and encrypted as well. It sends nothing itself.
import type { Clock } from "../../../runtime/clock.ts";
import type { PrinterTrouble } from "../../../runtime/faults.ts";
import type { Random } from "../../../runtime/random.ts";
import { octets, readStrictly, tags, wrap } from "./ber.ts";
import { type Answer, getNextPdu, pdus, readPdu } from "./codec.ts";
import { decodePacket, encodePacket, type Packet } from "./packet.ts";
import { decrypt, encrypt, isSignedBy, type Keys, keysAt, saltOctets, sign, type SnmpUser } from "./user.ts";

/** Ask again: it said what was missing. A trouble: it refuses. */
export type SecureAnswer = Answer | "again" | PrinterTrouble;

interface Engine extends Keys {
  readonly id: Uint8Array;
  readonly boots: number;
  /** Its seconds since it started, and our monotonic ms when it said so. */
  readonly time: number;
  readonly at: number;
}

/** RFC 3411, SnmpEngineID. */
const leastId = 5;
const mostId = 32;
/** RFC 3416: this user may not read here. */
const authorizationError = 16;
/** usmStats (RFC 3414 §5). */
const stats = "1.3.6.1.6.3.15.1.1";
const wrongTime = `${stats}.2.0`;
const unknownEngine = `${stats}.4.0`;
const troubles: Readonly<Record<string, PrinterTrouble>> = {
  [`${stats}.1.0`]: "snmp-level",
  [`${stats}.3.0`]: "snmp-user",
  [`${stats}.5.0`]: "snmp-password",
  [`${stats}.6.0`]: "snmp-encryption",
};
const none = new Uint8Array();
const nobody = { user: "", boots: 0, time: 0, digest: none, salt: none, isSigned: false, isEncrypted: false };

/** One user's session with one agent: makes the packets of questions and checks those of answers. */
export class SnmpSession {
  readonly #user: SnmpUser;
  readonly #clock: Clock;
  readonly #random: Random;
  #engine: Engine | undefined;
  #hasAnswered = false;

  constructor(user: SnmpUser, { clock, random }: { readonly clock: Clock; readonly random: Random }) {
    this.#user = user;
    this.#clock = clock;
    this.#random = random;
  }

  /** Reason for its silence: agents that accepted the signature ignore what they cannot decrypt. */
  get silence(): PrinterTrouble | undefined {
    const isMet = (this.#engine?.boots ?? 0) > 0;
    return isMet && this.#user.encrypts && !this.#hasAnswered ? "snmp-encryption" : undefined;
  }

  /** `id`: new each time, for by it an answer is known to be none of yesterday's. */
  buildRequest(id: number, oids: readonly string[]): Uint8Array {
    const engine = this.#engine;
    const plain = Uint8Array.from(
      wrap(
        tags.sequence,
        octets(engine?.id ?? none),
        octets(none),
        getNextPdu(id, engine === undefined ? [] : oids),
      ),
    );
    if (engine === undefined) return encodePacket({ ...nobody, id, engine: none, data: plain });
    const now = {
      boots: engine.boots,
      time: engine.time + Math.floor((this.#clock.monotonic() - engine.at) / 1000),
    };
    const { signs, encrypts } = engine;
    const salt = encrypts ? this.#random.bytes(saltOctets) : none;
    const data = encrypts ? encrypt(plain, encrypts, { ...now, salt }) : plain;
    const told = { ...now, id, engine: engine.id, user: this.#user.name, salt, data };
    return sign({ ...told, isSigned: signs !== undefined, isEncrypted: encrypts !== undefined }, signs);
  }

  /** undefined: this answers no question of that id, or not as it must. */
  hear(bytes: Uint8Array, id: number): SecureAnswer | undefined {
    const packet = decodePacket(bytes);
    if (packet?.id !== id) return undefined;
    const engine = this.#known(packet.engine);
    if (packet.isSigned && !(engine?.signs && isSignedBy(bytes, packet, engine.signs))) return undefined;
    if (packet.isEncrypted && !(packet.isSigned && engine?.encrypts)) return undefined;
    const data = packet.isEncrypted && engine?.encrypts ? decrypt(packet, engine.encrypts) : packet.data;
    return readStrictly(data, (reader) => {
      const scoped = reader.inside(tags.sequence);
      scoped.body(tags.octets);
      scoped.body(tags.octets);
      if (scoped.tag === pdus.report)
        return this.#report(packet, readPdu(scoped, pdus.report).bindings[0]?.oid ?? "");
      const answer = readPdu(scoped, pdus.response);
      const isAsAsked =
        packet.isSigned === (engine?.signs !== undefined) &&
        packet.isEncrypted === (engine?.encrypts !== undefined);
      if (engine === undefined || !isAsAsked || answer.requestId !== id) return undefined;
      this.#learn(packet);
      this.#hasAnswered = true;
      return answer.error === authorizationError ? "snmp-access" : answer;
    });
  }

  #report(packet: Packet, why: string): SecureAnswer | undefined {
    const isKnown = this.#known(packet.engine) !== undefined;
    if (why === unknownEngine) {
      if (isKnown || packet.engine.length < leastId || packet.engine.length > mostId) return undefined;
      this.#learn({ engine: packet.engine, boots: 0, time: 0 });
      return "again";
    }
    if (why !== wrongTime) return isKnown ? troubles[why] : undefined;
    // Only who knows the password sets our clock.
    if (!packet.isSigned) return undefined;
    this.#learn(packet);
    return "again";
  }

  /** A clock that went back is believed, too: printers forget theirs, and this packet answers a question of just now. */
  #learn({ engine, boots, time }: Pick<Packet, "engine" | "boots" | "time">): void {
    const id = Uint8Array.from(engine);
    const known = this.#known(id) ?? { id, ...keysAt(this.#user, id) };
    this.#engine = { ...known, boots, time, at: this.#clock.monotonic() };
  }

  #known(id: Uint8Array): Engine | undefined {
    return this.#engine && Buffer.from(id).equals(this.#engine.id) ? this.#engine : undefined;
  }
}
