// Reads the LDAP requests that a sign-in needs, and writes their responses (RFC 4511). Pure.
import {
  type BerReader,
  berTags,
  encodeElement,
  encodeInteger,
  readStrictly,
} from "#printing/printers/snmp/ber.ts";

/** A sign-in's longest request, a search that names many attributes, has a few hundred bytes. */
export const maxMessageBytes = 8_192;
const maxFilterDepth = 8;
const maxFilterTerms = 64;

export const resultCodes = {
  success: 0,
  operationsError: 1,
  protocolError: 2,
  authMethodNotSupported: 7,
  unavailableCriticalExtension: 12,
  confidentialityRequired: 13,
  noSuchObject: 32,
  invalidCredentials: 49,
  insufficientAccessRights: 50,
  unavailable: 52,
  unwillingToPerform: 53,
} as const;
export type ResultName = keyof typeof resultCodes;

export const oids = {
  startTls: "1.3.6.1.4.1.1466.20037",
  whoAmI: "1.3.6.1.4.1.4203.1.11.3",
  disconnection: "1.3.6.1.4.1.1466.20036",
} as const;

/** Paged results and ManageDsaIT change nothing in an answer that has one entry at most, and no referral. */
const harmlessControls: readonly string[] = ["1.2.840.113556.1.4.319", "2.16.840.1.113730.3.4.2"];

/** Attributes are in lower case. `unsupported` is any inexact match, and whatever exceeds the limits. */
export type Filter =
  | { readonly kind: "and" | "or" | "not"; readonly parts: readonly Filter[] }
  | { readonly kind: "equal"; readonly attribute: string; readonly value: string }
  | { readonly kind: "present"; readonly attribute: string }
  | { readonly kind: "unsupported" };

export interface BindRequest {
  readonly kind: "bind";
  readonly version: number;
  readonly name: string;
  /** Undefined for SASL and other methods. */
  readonly password: string | undefined;
}

export interface SearchRequest {
  readonly kind: "search";
  readonly base: string;
  readonly isBaseOnly: boolean;
  readonly typesOnly: boolean;
  readonly filter: Filter;
  readonly attributes: readonly string[];
}

type Operation =
  | BindRequest
  | SearchRequest
  | { readonly kind: "extended"; readonly oid: string }
  | { readonly kind: "unbind" | "abandon" | "unsupported" };

export interface LdapRequest {
  readonly id: number;
  readonly responseTag: number;
  readonly operation: Operation;
  readonly hasUnknownCriticalControl: boolean;
}

export interface Entry {
  readonly name: string;
  readonly attributes: Readonly<Record<string, readonly string[]>>;
}

export interface LdapResponse {
  readonly result: ResultName;
  readonly message?: string;
  readonly entry?: Entry;
  /** The name and the value of an extended response. */
  readonly oid?: string;
  readonly value?: string;
}

const tags = {
  ...berTags,
  boolean: 0x01,
  enumerated: 0x0a,
  set: 0x31,
  unbind: 0x42,
  delete: 0x4a,
  abandon: 0x50,
  bind: 0x60,
  search: 0x63,
  entry: 0x64,
  searchDone: 0x65,
  deleteDone: 0x6b,
  extended: 0x77,
  password: 0x80,
  requestName: 0x80,
  present: 0x87,
  responseName: 0x8a,
  responseValue: 0x8b,
  controls: 0xa0,
  equal: 0xa3,
} as const;
/** Modify, add, delete, rename and compare. */
const unsupportedTags: readonly number[] = [0x66, 0x68, tags.delete, 0x6c, 0x6e];
/** Every other response has the tag after its request's. */
const responseTags: Readonly<Record<number, number>> = {
  [tags.search]: tags.searchDone,
  [tags.delete]: tags.deleteDone,
};
const connectives: Readonly<Record<number, "and" | "or" | "not">> = { 160: "and", 161: "or", 162: "not" };

/** Returns the length of the first message once all of it is there. One that is too long fails at its header. */
export function measureMessage(bytes: Uint8Array): number | "incomplete" | "malformed" {
  const [tag, first] = bytes;
  if (tag !== undefined && tag !== tags.sequence) return "malformed";
  if (first === undefined) return "incomplete";
  if (first === 0x80 || first > 0x84) return "malformed";
  const header = first < 0x80 ? 2 : 2 + (first & 0x7f);
  if (bytes.length < header) return "incomplete";
  const body = first < 0x80 ? first : bytes.subarray(2, header).reduce((sum, byte) => sum * 0x100 + byte, 0);
  if (header + body > maxMessageBytes) return "malformed";
  return bytes.length < header + body ? "incomplete" : header + body;
}

/** Returns undefined for a message that is no LDAP request. */
export const decodeRequest = (bytes: Uint8Array): LdapRequest | undefined =>
  readStrictly(bytes, (outer) => {
    const message = outer.inside(tags.sequence);
    const id = message.number(tags.integer);
    const { tag } = message;
    const operation = readOperation(tag, message.inside(tag));
    if (!operation || id < 1 || id >= 2 ** 31) return undefined;
    const critical = message.more ? listCriticalControls(message.inside(tags.controls)) : [];
    return {
      id,
      responseTag: responseTags[tag] ?? tag + 1,
      operation,
      hasUnknownCriticalControl: critical.some((oid) => !harmlessControls.includes(oid)),
    };
  });

const utf8 = new TextDecoder();

/** Clients of LDAP version 2 may send Latin-1. */
function readText(reader: BerReader, tag: number = tags.octets): string {
  const bytes = reader.body(tag);
  const text = utf8.decode(bytes);
  return text.includes("\ufffd") ? String.fromCharCode(...bytes) : text;
}

const readBoolean = (reader: BerReader): boolean => reader.number(tags.boolean) !== 0;

function readEach<T>(reader: BerReader, read: (reader: BerReader) => T): T[] {
  const items: T[] = [];
  while (reader.more) items.push(read(reader));
  return items;
}

const listCriticalControls = (controls: BerReader): string[] =>
  readEach(controls, (each) => each.inside(tags.sequence)).flatMap((control) => {
    const oid = readText(control);
    return control.tag === tags.boolean && readBoolean(control) ? [oid] : [];
  });

function readOperation(tag: number, body: BerReader): Operation | undefined {
  switch (tag) {
    case tags.bind:
      return {
        kind: "bind",
        version: body.number(tags.integer),
        name: readText(body),
        password: body.tag === tags.password ? readText(body, tags.password) : undefined,
      };
    case tags.search:
      return readSearch(body);
    case tags.extended:
      return { kind: "extended", oid: readText(body, tags.requestName) };
    case tags.unbind:
      return { kind: "unbind" };
    case tags.abandon:
      return { kind: "abandon" };
    default:
      return unsupportedTags.includes(tag) ? { kind: "unsupported" } : undefined;
  }
}

function readSearch(body: BerReader): SearchRequest {
  const base = readText(body);
  const isBaseOnly = body.number(tags.enumerated) === 0;
  // Aliases and the limits on size and time do not matter for one entry.
  for (const tag of [tags.enumerated, tags.integer, tags.integer]) body.number(tag);
  const typesOnly = readBoolean(body);
  const filter = readFilter(body, 1, { terms: 0 });
  const attributes = readEach(body.inside(tags.sequence), (list) => readText(list).toLowerCase());
  return { kind: "search", base, isBaseOnly, typesOnly, filter, attributes };
}

function readFilter(reader: BerReader, depth: number, seen: { terms: number }): Filter {
  const { tag } = reader;
  seen.terms += 1;
  const isWithinLimits = depth <= maxFilterDepth && seen.terms <= maxFilterTerms;
  if (isWithinLimits && tag === tags.present)
    return { kind: "present", attribute: readText(reader, tag).toLowerCase() };
  const body = reader.inside(tag);
  if (isWithinLimits && tag === tags.equal)
    return { kind: "equal", attribute: readText(body).toLowerCase(), value: readText(body) };
  const kind = connectives[tag];
  if (!isWithinLimits || !kind) return { kind: "unsupported" };
  return { kind, parts: readEach(body, (part) => readFilter(part, depth + 1, seen)) };
}

const encodeText = (text: string | undefined, tag: number = tags.octets): number[] =>
  text === undefined ? [] : encodeElement(tag, new TextEncoder().encode(text));

function encodeEntry({ name, attributes }: Entry): number[] {
  const list = Object.entries(attributes).map(([type, values]) =>
    encodeElement(
      tags.sequence,
      encodeText(type),
      encodeElement(tags.set, ...values.map((each) => encodeText(each))),
    ),
  );
  return encodeElement(tags.entry, encodeText(name), encodeElement(tags.sequence, ...list));
}

export function encodeResponse(
  { id, responseTag }: Pick<LdapRequest, "id" | "responseTag">,
  { result, message = "", entry, oid, value }: LdapResponse,
): Uint8Array {
  const done = encodeElement(
    responseTag,
    encodeElement(tags.enumerated, [resultCodes[result]]),
    encodeText(""),
    encodeText(message),
    encodeText(oid, tags.responseName),
    encodeText(value, tags.responseValue),
  );
  const operations = entry ? [encodeEntry(entry), done] : [done];
  return Uint8Array.from(operations.flatMap((each) => encodeElement(tags.sequence, encodeInteger(id), each)));
}

/** Tells a client why its connection is closed (RFC 4511 §4.4.1). */
export const encodeDisconnection = (message: string): Uint8Array =>
  encodeResponse(
    { id: 0, responseTag: tags.extended + 1 },
    { result: "protocolError", message, oid: oids.disconnection },
  );
