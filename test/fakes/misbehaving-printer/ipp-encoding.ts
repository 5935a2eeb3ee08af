// Encodes and decodes IPP messages as RFC 8010 says, and encodes collections as two makes of printer garble them.

export const tags = {
  operation: 0x01,
  job: 0x02,
  end: 0x03,
  printer: 0x04,
  unsupportedGroup: 0x05,
  unsupported: 0x10,
  integer: 0x21,
  boolean: 0x22,
  enum: 0x23,
  resolution: 0x32,
  range: 0x33,
  collection: 0x34,
  textWithLanguage: 0x35,
  nameWithLanguage: 0x36,
  endCollection: 0x37,
  text: 0x41,
  name: 0x42,
  keyword: 0x44,
  uri: 0x45,
  charset: 0x47,
  language: 0x48,
  mimeType: 0x49,
  memberName: 0x4a,
} as const;

/** A range is its two bounds, and a resolution its two densities in dots per inch. */
export type Value = string | number | boolean | readonly [number, number] | { readonly members: Attributes };
export interface Attribute {
  readonly tag: number;
  readonly values: readonly Value[];
}
/** Attributes by name, in the order of the message. */
export type Attributes = Record<string, Attribute>;

export interface Message {
  /** Such as "1.1". */
  readonly version: string;
  /** A request's operation, or an answer's status. */
  readonly code: number;
  readonly requestId: number;
  readonly groups: readonly (readonly [tag: number, attributes: Attributes])[];
}

export type Garbling = "named-members" | "early-end";

export const attribute = (type: keyof typeof tags, ...values: readonly Value[]): Attribute => ({
  tag: tags[type],
  values,
});

export const collections = (...all: readonly Attributes[]): Attribute =>
  attribute("collection", ...all.map((members) => ({ members })));

function encodeIntegers(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [index, value] of values.entries()) bytes.writeInt32BE(value, 4 * index);
  return bytes;
}

const withLength = (bytes: Buffer): Buffer =>
  Buffer.concat([Buffer.of(bytes.length >> 8, bytes.length), bytes]);

const encodeField = (tag: number, name: string, value: Buffer = Buffer.alloc(0)): Buffer =>
  Buffer.concat([Buffer.of(tag), withLength(Buffer.from(name)), withLength(value)]);

function encodeAttribute(name: string, { tag, values }: Attribute, garbling?: Garbling): Buffer[] {
  return values.flatMap((value, index) => {
    const label = index === 0 ? name : "";
    if (typeof value === "string") return encodeField(tag, label, Buffer.from(value));
    if (typeof value === "number") return encodeField(tag, label, encodeIntegers(value));
    if (typeof value === "boolean") return encodeField(tag, label, Buffer.of(Number(value)));
    if (!("members" in value)) {
      const dotsPerInch = tag === tags.resolution ? [3] : [];
      return encodeField(tag, label, Buffer.concat([encodeIntegers(...value), Buffer.from(dotsPerInch)]));
    }
    const members = Object.entries(value.members).map(([member, content]) =>
      garbling === "named-members"
        ? encodeAttribute(member, content, garbling)
        : [encodeField(tags.memberName, "", Buffer.from(member)), ...encodeAttribute("", content)],
    );
    const outside = garbling === "early-end" ? members.splice(-1) : [];
    return [
      encodeField(tag, label),
      ...members.flat(),
      encodeField(tags.endCollection, ""),
      ...outside.flat(),
    ];
  });
}

export function encodeMessage({ version, code, requestId, groups }: Message, garbling?: Garbling): Buffer {
  return Buffer.concat([
    Buffer.of(...version.split(".").map(Number), code >> 8, code),
    encodeIntegers(requestId),
    ...groups.flatMap(([tag, attributes]) => [
      Buffer.of(tag),
      ...Object.entries(attributes).flatMap(([name, content]) => encodeAttribute(name, content, garbling)),
    ]),
    Buffer.of(tags.end),
  ]);
}

function decodeValue(tag: number, bytes: Buffer): Value {
  if (tag === tags.integer || tag === tags.enum) return bytes.readInt32BE();
  if (tag === tags.boolean) return bytes.readUInt8() !== 0;
  if (tag === tags.range || tag === tags.resolution) return [bytes.readInt32BE(), bytes.readInt32BE(4)];
  const hasLanguage = tag === tags.textWithLanguage || tag === tags.nameWithLanguage;
  return bytes.toString("utf8", hasLanguage ? bytes.readUInt16BE() + 4 : 0);
}

/** Returns the message and the document that follows it. Throws if the message is malformed. */
export function decodeMessage(bytes: Buffer): Message & { readonly document: Buffer } {
  let at = 8;
  const readSized = (): Buffer => {
    const start = at + 2;
    at = start + bytes.readUInt16BE(at);
    return bytes.subarray(start, at);
  };
  /** Reads up to the next group, or to the end of the collection. */
  const readAttributes = (): Attributes => {
    const attributes: Attributes = {};
    let [name, values]: [string, Value[]] = ["", []];
    while (bytes.readUInt8(at) >= tags.unsupported) {
      const [tag, label, content] = [bytes.readUInt8(at++), readSized(), readSized()];
      if (tag === tags.endCollection) break;
      if (tag === tags.memberName || label.length > 0)
        [name, values] = [String(tag === tags.memberName ? content : label), []];
      if (tag === tags.memberName) continue;
      values.push(tag === tags.collection ? { members: readAttributes() } : decodeValue(tag, content));
      attributes[name] = { tag, values };
    }
    return attributes;
  };
  const groups: [number, Attributes][] = [];
  for (let tag = bytes.readUInt8(at++); tag !== tags.end; tag = bytes.readUInt8(at++))
    groups.push([tag, readAttributes()]);
  return {
    version: `${bytes[0]}.${bytes[1]}`,
    code: bytes.readUInt16BE(2),
    requestId: bytes.readInt32BE(4),
    groups,
    document: bytes.subarray(at),
  };
}
