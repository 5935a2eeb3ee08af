// Reads the files in a winmail.dat, into which Outlook packs all attachments of a mail in Rich Text format.
// The format is TNEF (Microsoft's specification MS-OXTNEF).
import type { LongWork } from "#domain/long-work.ts";
import type { MailBudget, MailPart } from "./mime-parts.ts";

export interface WinmailFiles {
  readonly parts: readonly MailPart[];
  /** False if the file is cut short, damaged or beyond a limit. `parts` then has the files before that place. */
  readonly isWhole: boolean;
}

const signature = 0x223e9f78;
/** An attribute has a level, an identifier and a length before its value, and a checksum after it. */
const shortestAttribute = 11;
const attributes = {
  codePage: 0x9007,
  startOfAttachment: 0x9002,
  shortName: 0x8010,
  content: 0x800f,
  properties: 0x9005,
} as const;
const properties = {
  displayName: 0x3001,
  content: 0x3701,
  longName: 0x3707,
  mediaType: 0x370e,
  contentId: 0x3712,
  flags: 0x3714,
  isHidden: 0x7ffe,
} as const;
const types = { object: 0x0d, text: 0x1e, unicodeText: 0x1f, binary: 0x102 } as const;
/** The sizes of the other types of properties, with their padding. */
const fixedSizes: ReadonlyMap<number, number> = new Map([
  ...[0x01, 0x02, 0x03, 0x04, 0x0a, 0x0b].map((type) => [type, 4] as const),
  ...[0x05, 0x06, 0x07, 0x14, 0x40].map((type) => [type, 8] as const),
  [0x48, 16],
]);
const multipleValues = 0x1000;
const firstNamedProperty = 0x8000;
const guidBytes = 16;
const shownInHtml = 4;
const maxTextBytes = 2_048;
/** Real files have about ten attributes and forty properties for each attachment. */
const maxEntries = 50_000;
/** The Windows code pages whose label is not `windows-` and their number. */
const encodings: Readonly<Record<number, string>> = {
  932: "shift_jis",
  936: "gbk",
  949: "euc-kr",
  950: "big5",
  65001: "utf-8",
};

export const isWinmail = (content: Buffer): boolean =>
  content.length >= 6 && content.readUInt32LE(0) === signature;

/** Reads bytes in order. Throws a RangeError at their end, or after too many entries. */
class Cursor {
  readonly #bytes: Buffer;
  readonly #entries: { left: number };
  #at = 0;

  constructor(bytes: Buffer, entries = { left: maxEntries }) {
    this.#bytes = bytes;
    this.#entries = entries;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  take(length: number): Buffer {
    if (length > this.left) throw new RangeError("the winmail.dat is cut short");
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  number(length: 1 | 2 | 4): number {
    this.#at += length;
    return this.#bytes.readUIntLE(this.#at - length, length);
  }

  /** Reads a length, that many bytes, and the padding to a multiple of four. */
  takePadded(): Buffer {
    const value = this.take(this.number(4));
    this.#at += Math.min(this.left, -value.length & 3);
    return value;
  }

  countEntry(): void {
    if (--this.#entries.left < 0) throw new RangeError("the winmail.dat has too many entries");
  }

  /** Returns a cursor for a value, whose entries count towards the same limit. */
  enter(value: Buffer): Cursor {
    return new Cursor(value, this.#entries);
  }
}

interface Property {
  readonly type: number;
  readonly value: Buffer;
}

interface Attachment {
  shortName?: Property;
  content?: Buffer;
  readonly properties: Map<number, Property>;
}

export function* readWinmail(content: Buffer, budget: Pick<MailBudget, "parts">): LongWork<WinmailFiles> {
  const cursor = new Cursor(content.subarray(6));
  const attachments: Attachment[] = [];
  let codePage = 1252;
  let isWhole = true;
  try {
    // Some mail servers append a line break.
    while (cursor.left >= shortestAttribute) {
      yield cursor.countEntry();
      const level = cursor.number(1);
      if (level !== 1 && level !== 2) throw new RangeError("the winmail.dat is damaged");
      const id = cursor.number(4) & 0xffff;
      const value = cursor.take(cursor.number(4));
      cursor.take(2);
      if (id === attributes.codePage) codePage = value.readUInt32LE(0);
      if (id === attributes.startOfAttachment) {
        if (--budget.parts < 0) throw new RangeError("the winmail.dat has too many files");
        attachments.push({ properties: new Map() });
      }
      const attachment = attachments.at(-1);
      if (!attachment) continue;
      if (id === attributes.shortName) attachment.shortName = { type: types.text, value };
      if (id === attributes.content) attachment.content = value;
      if (id === attributes.properties) yield* readProperties(cursor.enter(value), attachment.properties);
    }
    isWhole = cursor.take(cursor.left).every((byte) => byte === 0 || byte === 0x0a || byte === 0x0d);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    isWhole = false;
  }
  const parts = attachments.map((attachment) => toPart(attachment, codePage));
  return { parts: parts.filter((part) => isWhole || part.content.length > 0), isWhole };
}

const wantedProperties: ReadonlySet<number> = new Set(Object.values(properties));

function* readProperties(cursor: Cursor, found: Map<number, Property>): LongWork<void> {
  for (let left = cursor.number(4); left > 0; left--) {
    yield cursor.countEntry();
    const declaredType = cursor.number(2);
    const id = cursor.number(2);
    if (id >= firstNamedProperty) {
      cursor.take(guidBytes);
      if (cursor.number(4) === 0) cursor.take(4);
      else cursor.takePadded();
    }
    const type = declaredType & ~multipleValues;
    const size = fixedSizes.get(type);
    if (size === undefined && !Object.values<number>(types).includes(type))
      throw new RangeError("the winmail.dat has a property of an unknown type");
    const count = size === undefined || type !== declaredType ? cursor.number(4) : 1;
    for (let n = 0; n < count; n++) {
      yield cursor.countEntry();
      const value = size === undefined ? cursor.takePadded() : cursor.take(size);
      if (wantedProperties.has(id)) found.set(id, { type, value });
    }
  }
}

function toPart({ shortName, content, properties: found }: Attachment, codePage: number): MailPart {
  const text = (id: number): string => decodeText(found.get(id), codePage);
  const firstByte = (id: number): number => found.get(id)?.value[0] ?? 0;
  const stored = found.get(properties.content);
  // An object begins with the identifier of its kind. A forwarded mail follows as another winmail.dat.
  const object = stored?.type === types.object ? stored.value.subarray(guidBytes) : undefined;
  const objectType = object && (isWinmail(object) ? "message/rfc822" : oleObjectType);
  return {
    name: text(properties.longName) || decodeText(shortName, codePage) || text(properties.displayName),
    type: objectType ?? (text(properties.mediaType).toLowerCase() || "application/octet-stream"),
    content: object ?? stored?.value ?? content ?? Buffer.alloc(0),
    contentId: text(properties.contentId) || undefined,
    isAttached: true,
    isInText: (firstByte(properties.flags) & shownInHtml) !== 0 || firstByte(properties.isHidden) !== 0,
  };
}

/** The type given to a picture or a table that was pasted into Rich Text, which only Windows can draw. */
export const oleObjectType = "application/x-ole-object";

function decodeText(property: Property | undefined, codePage: number): string {
  if (!property) return "";
  const isKnown = codePage === 874 || (codePage >= 1250 && codePage <= 1258);
  const encoding =
    property.type === types.unicodeText
      ? "utf-16le"
      : (encodings[codePage] ?? `windows-${isKnown ? codePage : 1252}`);
  return new TextDecoder(encoding).decode(property.value.subarray(0, maxTextBytes)).split("\0", 1)[0] ?? "";
}
