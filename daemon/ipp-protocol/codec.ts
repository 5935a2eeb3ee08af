// A strict, lossless, incremental parser of IPP messages (RFC 8010 §3). Its input is untrusted, whether a
// client's request or a printer's response.
import { assert } from "#domain/bug.ts";
import { statuses } from "./codes.ts";
import { type Group, type LocalText, type Message, tags, type Value } from "./message.ts";

export { encode } from "./encode.ts";

/**
 * Size limit of a request's attributes, far above normal use; the document does not count. Printers'
 * responses are read with a larger limit.
 */
export const maxRequestHeaderBytes = 64 * 1024;
/** media-col-database nests 3 deep, and no standard attribute nests more than 5 deep. */
export const maxCollectionDepth = 16;

/**
 * The fixed header of a message. It is kept when parsing fails, so that the error response can carry the
 * request id.
 */
export interface MessageStart {
  readonly version: readonly [number, number];
  readonly code: number;
  readonly requestId: number;
}

/**
 * Thrown when the bytes are not an IPP message or exceed the limits. `status` is the IPP status to respond
 * with.
 */
export class BadMessage extends Error {
  override readonly name = "BadMessage";
  readonly status: number;
  readonly sentence: string;
  readonly opening: MessageStart | undefined;

  constructor(status: number, sentence: string, opening?: MessageStart) {
    super(sentence);
    this.status = status;
    this.sentence = sentence;
    this.opening = opening;
  }
}

export interface DecodedMessage {
  readonly message: Message;
  /** Bytes after the end-of-attributes tag: the start of the document. A view into the last chunk. */
  readonly rest: Uint8Array;
}

/** Decodes a whole message. Throws BadMessage also when it ends early. */
export function decode(bytes: Uint8Array, maxBytes: number = Number.POSITIVE_INFINITY): DecodedMessage {
  const reader = new MessageReader(maxBytes);
  const decoded = reader.push(bytes);
  if (decoded === undefined) throw reader.truncationError();
  return decoded;
}

interface OpenAttribute {
  readonly name: string;
  readonly values: Value[];
}
interface OpenCollection {
  readonly members: OpenAttribute[];
  /**
   * The name of the IPP collection member that has been announced but whose first value has not been read
   * yet.
   */
  waiting: string | undefined;
}

/**
 * What to do with a malformed attribute: `refuse` the whole message, or `empty` the attribute and keep
 * reading.
 */
export type MalformedValuePolicy = "refuse" | "empty";

/**
 * Parses a message from chunks of any size. Time and memory are linear in the bytes, however they are split.
 */
export class MessageReader {
  readonly #maxBytes: number;
  readonly #malformedPolicy: MalformedValuePolicy;
  /** True while the remaining values of a malformed attribute are being skipped. */
  #isSkipping = false;
  #bytes: Uint8Array = new Uint8Array(0);
  #used = 0;
  #offset = 0;
  #header: MessageStart | undefined;
  readonly #groups: { readonly tag: number; readonly attributes: OpenAttribute[] }[] = [];
  readonly #operationNames = new Set<string>();
  readonly #collections: OpenCollection[] = [];

  constructor(maxBytes: number = maxRequestHeaderBytes, malformedPolicy: MalformedValuePolicy = "refuse") {
    this.#maxBytes = maxBytes;
    this.#malformedPolicy = malformedPolicy;
  }

  /**
   * Adds a chunk. Once the end tag is read, returns the message and the bytes after it. Throws BadMessage.
   * The reader cannot be reused after a result or an error.
   */
  push(chunk: Uint8Array): DecodedMessage | undefined {
    const usedBefore = this.#used;
    const fittingBytes = chunk.subarray(0, this.#maxBytes - usedBefore);
    if (usedBefore === 0) {
      this.#bytes = fittingBytes;
      this.#used = fittingBytes.length;
    } else this.#append(fittingBytes);
    if (this.#read()) {
      assert(this.#header !== undefined, "a message has an opening");
      return {
        message: { ...this.#header, groups: this.#groups as readonly Group[] },
        rest: chunk.subarray(this.#offset - usedBefore),
      };
    }
    if (fittingBytes.length < chunk.length) throw this.#tooLarge();
    // The caller owns the chunk, so copy the unfinished bytes.
    if (usedBefore === 0) this.#bytes = new Uint8Array(fittingBytes);
    return undefined;
  }

  /** Error for a stream that ended before the message did. */
  truncationError(): BadMessage {
    return this.#badRequest("The request ended before its end-of-attributes tag.");
  }

  #append(chunk: Uint8Array): void {
    const needed = this.#used + chunk.length;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(Math.min(this.#maxBytes, Math.max(needed, this.#bytes.length * 2)));
      grown.set(this.#bytes.subarray(0, this.#used));
      this.#bytes = grown;
    }
    this.#bytes.set(chunk, this.#used);
    this.#used = needed;
  }

  /** Parses all complete tokens in the buffer. Returns true once the end tag has been read. */
  #read(): boolean {
    const view = new DataView(this.#bytes.buffer, this.#bytes.byteOffset, this.#used);
    if (this.#header === undefined) {
      if (this.#used < 8) return false;
      this.#header = {
        version: [view.getUint8(0), view.getUint8(1)],
        code: view.getUint16(2),
        requestId: view.getInt32(4),
      };
      this.#offset = 8;
    }
    while (this.#offset < this.#used) {
      const tag = view.getUint8(this.#offset);
      if (tag < 0x10) {
        this.#offset += 1;
        if (this.#readDelimiter(tag)) return true;
      } else if (!this.#readValue(view, tag)) return false;
    }
    return false;
  }

  /**
   * Reads one value (tag, name length, name, value length, value). Returns false if more bytes are needed.
   */
  #readValue(view: DataView, tag: number): boolean {
    const nameAt = this.#offset + 3;
    if (this.#used < nameAt) return false;
    const valueAt = nameAt + view.getUint16(this.#offset + 1) + 2;
    // The extra byte leaves room for the end tag.
    if (valueAt + 1 > this.#maxBytes) throw this.#tooLarge();
    if (this.#used < valueAt) return false;
    const end = valueAt + view.getUint16(valueAt - 2);
    if (end + 1 > this.#maxBytes) throw this.#tooLarge();
    if (this.#used < end) return false;
    const name = this.#bytes.subarray(nameAt, valueAt - 2);
    const value = this.#bytes.subarray(valueAt, end);
    if (this.#malformedPolicy === "refuse") this.#addValue(tag, name, value);
    else this.#addValueLeniently(tag, name, value);
    this.#offset = end;
    return true;
  }

  /**
   * Adds a value from a printer's response. A malformed attribute loses its values, but the message is still
   * parsed. The attribute keeps its name, because in the unsupported-attributes group only names matter.
   */
  #addValueLeniently(tag: number, name: Uint8Array, value: Uint8Array): void {
    if (name.length > 0) {
      // a new attribute starts inside a collection that was never closed
      if (this.#collections.length > 0) this.#emptyLastAttribute();
      this.#isSkipping = false;
    }
    if (this.#isSkipping) return;
    try {
      this.#addValue(tag, name, value);
    } catch (error) {
      const group = this.#groups.at(-1);
      if (!(error instanceof BadMessage) || group === undefined) throw error;
      const attributeName = name.length > 0 ? readText(name) : undefined;
      if (attributeName !== undefined && group.attributes.at(-1)?.name !== attributeName)
        group.attributes.push({ name: attributeName, values: [] });
      if (name.length === 0 || attributeName !== undefined) this.#emptyLastAttribute();
      this.#isSkipping = true;
    }
  }

  #emptyLastAttribute(): void {
    this.#collections.length = 0;
    this.#groups.at(-1)?.attributes.at(-1)?.values.splice(0);
  }

  /** Handles a delimiter tag. Returns true for the end tag. */
  #readDelimiter(tag: number): boolean {
    this.#isSkipping = false;
    if (this.#collections.length > 0 && this.#malformedPolicy === "empty") this.#emptyLastAttribute();
    if (this.#collections.length > 0) throw this.#badRequest("A collection is not closed.");
    if (tag === tags.end) return true;
    if (tag === 0) throw this.#badRequest("The group tag 0x00 is reserved.");
    if (tag === tags.operation && this.#groups.some((group) => group.tag === tag))
      throw this.#badRequest("There are two groups of operation attributes.");
    this.#groups.push({ tag, attributes: [] });
    return false;
  }

  #addValue(tag: number, nameBytes: Uint8Array, bytes: Uint8Array): void {
    const group = this.#groups.at(-1);
    if (group === undefined) throw this.#badRequest("An attribute stands before the first group.");
    const collection = this.#collections.at(-1);
    if (collection !== undefined) {
      if (nameBytes.length > 0) throw this.#badRequest("An attribute begins inside a collection.");
      return this.#addMember(collection, tag, bytes);
    }
    if (tag === tags.memberName || tag === tags.endCollection)
      throw this.#badRequest("A part of a collection stands outside one.");
    if (nameBytes.length === 0) {
      const attribute = group.attributes.at(-1);
      if (attribute === undefined) throw this.#badRequest("An additional value has no attribute.");
      attribute.values.push(this.#decodeValue(tag, bytes));
      return;
    }
    const name = this.#decodeName(nameBytes);
    if (group.tag === tags.operation) {
      if (this.#operationNames.has(name))
        throw this.#badRequest(`The operation attribute ${toPrintable(name)} is there twice.`);
      this.#operationNames.add(name);
    }
    group.attributes.push({ name, values: [this.#decodeValue(tag, bytes)] });
  }

  #addMember(collection: OpenCollection, tag: number, bytes: Uint8Array): void {
    if (tag === tags.memberName) {
      if (collection.waiting !== undefined)
        throw this.#badRequest(`The collection member ${toPrintable(collection.waiting)} has no value.`);
      if (bytes.length === 0) throw this.#badRequest("A collection member has no name.");
      collection.waiting = this.#decodeName(bytes);
    } else if (tag === tags.endCollection) {
      if (collection.waiting !== undefined)
        throw this.#badRequest(`The collection member ${toPrintable(collection.waiting)} has no value.`);
      if (bytes.length > 0) throw this.#badRequest("The end of a collection carries a value.");
      this.#collections.pop();
    } else if (collection.waiting !== undefined) {
      collection.members.push({ name: collection.waiting, values: [this.#decodeValue(tag, bytes)] });
      collection.waiting = undefined;
    } else {
      const member = collection.members.at(-1);
      if (member === undefined)
        throw this.#badRequest("A collection begins with a value that has no member.");
      member.values.push(this.#decodeValue(tag, bytes));
    }
  }

  #decodeValue(tag: number, bytes: Uint8Array): Value {
    if (tag !== tags.begCollection) {
      const value = readPlain(tag, bytes);
      if (value === undefined)
        throw this.#badRequest(
          `A value of tag 0x${tag.toString(16)} has ${bytes.length} bytes that do not make one.`,
        );
      return value;
    }
    if (bytes.length > 0) throw this.#badRequest("The beginning of a collection carries a value.");
    if (this.#collections.length >= maxCollectionDepth)
      throw this.#badRequest(`Collections are nested more than ${maxCollectionDepth} deep.`);
    const members: OpenAttribute[] = [];
    this.#collections.push({ members, waiting: undefined });
    return { tag: tags.begCollection, value: members };
  }

  #decodeName(bytes: Uint8Array): string {
    const name = readText(bytes);
    if (name === undefined) throw this.#badRequest("The name of an attribute is not UTF-8.");
    return name;
  }

  #badRequest(sentence: string): BadMessage {
    return new BadMessage(statuses.badRequest, sentence, this.#header);
  }

  #tooLarge(): BadMessage {
    return new BadMessage(
      statuses.requestEntityTooLarge,
      `The attributes take more than ${this.#maxBytes} bytes.`,
      this.#header,
    );
  }
}

const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

function readText(bytes: Uint8Array): string | undefined {
  try {
    return strictUtf8.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Makes an attribute name short and printable, for error messages. */
const toPrintable = (name: string): string => name.slice(0, 40).replace(/[^\x21-\x7e]/g, "?");

/**
 * Decodes any value except a collection; undefined if the bytes do not fit the tag. Text that is not UTF-8 is
 * kept as bytes, so that nothing is lost.
 */
function readPlain(tag: number, bytes: Uint8Array): Value | undefined {
  switch (tag) {
    case tags.integer:
    case tags.enum:
      return bytes.length === 4 ? { tag, value: int32At(bytes, 0) } : undefined;
    case tags.boolean: {
      const [byte] = bytes;
      return bytes.length === 1 && (byte === 0 || byte === 1) ? { tag, value: byte === 1 } : undefined;
    }
    case tags.resolution:
      return bytes.length === 9
        ? { tag, value: { x: int32At(bytes, 0), y: int32At(bytes, 4), units: viewOf(bytes).getInt8(8) } }
        : undefined;
    case tags.rangeOfInteger:
      return bytes.length === 8
        ? { tag, value: { from: int32At(bytes, 0), to: int32At(bytes, 4) } }
        : undefined;
    case tags.dateTime:
      return bytes.length === 11 ? { tag, value: new Uint8Array(bytes) } : undefined;
    case tags.textWithLanguage:
    case tags.nameWithLanguage: {
      const local = readLocalText(bytes);
      return local === "not-utf8" ? { tag, value: new Uint8Array(bytes) } : local && { tag, value: local };
    }
    case tags.text:
    case tags.name:
    case tags.keyword:
    case tags.uri:
    case tags.uriScheme:
    case tags.charset:
    case tags.naturalLanguage:
    case tags.mimeMediaType: {
      const text = readText(bytes);
      return text === undefined ? { tag, value: new Uint8Array(bytes) } : { tag, value: text };
    }
    default:
      return { tag, value: new Uint8Array(bytes) };
  }
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
const int32At = (bytes: Uint8Array, at: number): number => viewOf(bytes).getInt32(at);

function readLocalText(bytes: Uint8Array): LocalText | "not-utf8" | undefined {
  if (bytes.length < 4) return undefined;
  const view = viewOf(bytes);
  const textAt = 4 + view.getUint16(0);
  if (bytes.length < textAt || bytes.length !== textAt + view.getUint16(textAt - 2)) return undefined;
  const language = readText(bytes.subarray(2, textAt - 2));
  const text = readText(bytes.subarray(textAt));
  return language === undefined || text === undefined ? "not-utf8" : { language, text };
}
