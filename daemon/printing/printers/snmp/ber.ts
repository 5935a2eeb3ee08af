// The part of BER that SNMP uses (X.690, RFC 3417 §8), strict where it is read: any machine may answer at a printer's address. PURE.

/** A string is an object identifier; undefined says that there is nothing (null, or one of v2c's exceptions). */
export type Value = number | string | Uint8Array | undefined;

export const tags = { integer: 2, octets: 4, nothing: 5, oid: 6, sequence: 0x30 } as const;
/** Counter32, Gauge32, TimeTicks, Counter64. */
const counters: ReadonlySet<number> = new Set([0x41, 0x42, 0x43, 0x46]);
/** IpAddress, Opaque. */
const opaque: ReadonlySet<number> = new Set([0x40, 0x44]);
/** noSuchObject, noSuchInstance, endOfMibView. */
const exceptions: ReadonlySet<number> = new Set([0x80, 0x81, 0x82]);

/** Encodes one element: its tag, its length, and the parts as its body. */
export function wrap(tag: number, ...parts: readonly (Uint8Array | readonly number[])[]): number[] {
  const body = parts.flatMap((part) => [...part]);
  const { length } = body;
  const size =
    length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return [tag, ...size, ...body];
}

/** Encodes 0 to 2³¹ − 1 in the fewest octets that hold it with its sign: agents of BSD ignore any other form (X.690 §8.3.2). */
export function integer(value: number): number[] {
  const body = [value & 0xff];
  for (let left = value >>> 8; left > 0 || (body[0] ?? 0) >= 0x80; left >>>= 8) body.unshift(left & 0xff);
  return wrap(tags.integer, body);
}

/** Encodes an OCTET STRING. */
export const octets = (bytes: Uint8Array | readonly number[]): number[] => wrap(tags.octets, bytes);

/** Encodes an OBJECT IDENTIFIER from its dotted form. */
export function encodeOid(oid: string): number[] {
  const [first = 0, second = 0, ...others] = oid.split(".").map(Number);
  const arcs = [first * 40 + second, ...others].flatMap((arc) => {
    const groups = [arc & 0x7f];
    for (let left = Math.floor(arc / 0x80); left > 0; left = Math.floor(left / 0x80))
      groups.unshift((left & 0x7f) | 0x80);
    return groups;
  });
  return wrap(tags.oid, arcs);
}

/** Runs `read` over BER bytes; undefined: they are malformed. */
export function readStrictly<T>(bytes: Uint8Array, read: (reader: Reader) => T): T | undefined {
  try {
    return read(new Reader(bytes));
  } catch (error) {
    if (error instanceof Malformed) return undefined;
    throw error;
  }
}

class Malformed extends Error {}

/** RFC 2578 §3.5: an object identifier has at most 128 arcs. */
const mostArcs = 128;

/** Reads BER elements one after the other; throws where a tag or a length is wrong. */
export class Reader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get more(): boolean {
    return this.#at < this.#bytes.length;
  }

  /** Tag of the next element; 0: there is none. */
  get tag(): number {
    return this.#bytes[this.#at] ?? 0;
  }

  get rest(): Uint8Array {
    return this.#bytes.subarray(this.#at);
  }

  inside(tag: number): Reader {
    return new Reader(this.body(tag));
  }

  /** Body of the next element, which must have this tag. */
  body(tag: number): Uint8Array {
    if (this.#take(1)[0] !== tag) throw new Malformed();
    return this.#take(this.#length());
  }

  number(tag: number): number {
    return numberIn(this.body(tag));
  }

  oid(): string {
    return oidIn(this.body(tags.oid));
  }

  value(): Value {
    const { tag } = this;
    if (tag === tags.integer || counters.has(tag)) return numberIn(this.body(tag));
    if (tag === tags.oid) return this.oid();
    if (tag === tags.octets || opaque.has(tag)) return this.body(tag);
    if (tag !== tags.nothing && !exceptions.has(tag)) throw new Malformed();
    this.body(tag);
    return undefined;
  }

  /** Some agents write four octets of length for whatever they say. */
  #length(): number {
    const first = this.#take(1)[0] ?? 0;
    if (first < 0x80) return first;
    if (first === 0x80 || first > 0x84) throw new Malformed();
    return this.#take(first & 0x7f).reduce((length, byte) => length * 0x100 + byte, 0);
  }

  #take(count: number): Uint8Array {
    const end = this.#at + count;
    if (end > this.#bytes.length) throw new Malformed();
    const taken = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return taken;
  }
}

/** Two's complement. Counters that fill their octets come with a zero before them; agents that forget it show one below zero. */
function numberIn(body: Uint8Array): number {
  if (body.length === 0 || body.length > 9) throw new Malformed();
  const value = body.reduce((sum, byte) => sum * 0x100 + byte, (body[0] ?? 0) >= 0x80 ? -1 : 0);
  if (!Number.isSafeInteger(value)) throw new Malformed();
  return value;
}

function oidIn(body: Uint8Array): string {
  const arcs: number[] = [];
  let arc = 0;
  for (const byte of body) {
    arc = arc * 0x80 + (byte & 0x7f);
    if (arc > 0xffff_ffff || arcs.length >= mostArcs) throw new Malformed();
    if (byte >= 0x80) continue;
    if (arcs.length === 0)
      arcs.push(Math.min(2, Math.floor(arc / 40)), arc - 40 * Math.min(2, Math.floor(arc / 40)));
    else arcs.push(arc);
    arc = 0;
  }
  if (arcs.length === 0 || (body.at(-1) ?? 0) >= 0x80) throw new Malformed();
  return arcs.join(".");
}
