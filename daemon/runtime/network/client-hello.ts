// Reads from the first message of a TLS client which host it asks for and which keys it can use (RFC 8446 §4.1.2).

export type KeyType = "ec" | "rsa";

export interface ClientHello {
  /** The host that the client names (SNI), in lower case. */
  readonly name?: string;
  readonly keyTypes: readonly KeyType[];
  /** Whether the client can check a certificate that was signed with ECDSA. */
  readonly verifiesEcdsa: boolean;
}

/** The first byte of a TLS handshake. */
export const tlsHandshakeByte = 0x16;

const recordHeadBytes = 5;
const messageHeadBytes = 4;
const versionAndRandomBytes = 34;
/** A client's message takes about 2 KB in one record. These limits bound the work for one that never ends. */
const maxBytes = 32 * 1024;
const maxRecords = 64;

const extensionTypes = { serverName: 0, groups: 10, signatures: 13, versions: 43 };
const tls13 = 0x0304;
const p256 = 23;
/** The cipher suites of TLS 1.2 with AES or ChaCha20 that Node accepts, and the signature schemes, by IANA's numbers. */
const suites = {
  ec: [0xc009, 0xc00a, 0xc023, 0xc024, 0xc02b, 0xc02c, 0xc0ac, 0xc0ad, 0xcca9],
  rsa: [0x2f, 0x35, 0x3c, 0x3d, 0x9c, 0x9d, 0xc013, 0xc014, 0xc027, 0xc028, 0xc02f, 0xc030, 0xcca8],
};
const signatures = { ec: [0x0403, 0x0503, 0x0603], rsa: [0x0401, 0x0501, 0x0601, 0x0804, 0x0805, 0x0806] };

/** What cannot be read here is left to OpenSSL, which answers it with the right alert. */
const unreadable: ClientHello = { keyTypes: ["ec", "rsa"], verifiesEcdsa: true };

/** Parses the first bytes of a connection. `offersTls13` says whether the listener speaks TLS 1.3. */
export function parseClientHello(bytes: Buffer, offersTls13: boolean): ClientHello | "incomplete" {
  let message = Buffer.alloc(0);
  for (let at = 0, records = 0; at < bytes.length; records++) {
    if (bytes[at] !== tlsHandshakeByte || records === maxRecords) return unreadable;
    if (bytes.length < at + recordHeadBytes) break;
    const end = at + recordHeadBytes + bytes.readUInt16BE(at + 3);
    if (end > maxBytes) return unreadable;
    if (bytes.length < end) break;
    message = Buffer.concat([message, bytes.subarray(at + recordHeadBytes, end)]);
    at = end;
    if (message.length < messageHeadBytes) continue;
    const length = messageHeadBytes + message.readUIntBE(1, 3);
    if (length > maxBytes) return unreadable;
    if (message.length < length) continue;
    try {
      return parseMessage(message, offersTls13);
    } catch {
      return unreadable;
    }
  }
  return "incomplete";
}

/** Throws a RangeError if the message is cut short. */
function parseMessage(message: Buffer, offersTls13: boolean): ClientHello {
  const session = splitVector(message.subarray(messageHeadBytes + versionAndRandomBytes), 1);
  const offered = splitVector(session.rest, 2);
  const compression = splitVector(offered.rest, 1);
  const extensions = new Map<number, Buffer>();
  for (let unread = compression.rest.subarray(2); unread.length > 0;) {
    const { content, rest } = splitVector(unread.subarray(2), 2);
    extensions.set(unread.readUInt16BE(), content);
    unread = rest;
  }
  const schemes = extensions.get(extensionTypes.signatures)?.subarray(2);
  const groups = extensions.get(extensionTypes.groups)?.subarray(2);
  const isTls13 = offersTls13 && listsAny(extensions.get(extensionTypes.versions)?.subarray(1), [tls13]);
  const canUse = (type: KeyType): boolean => {
    // A client that lists no schemes signs with SHA-1, which leaves only the key exchange by RSA.
    if (!(schemes ? listsAny(schemes, signatures[type]) : type === "rsa")) return false;
    const hasCurve = type === "rsa" || !groups || listsAny(groups, [p256]);
    return isTls13 || (hasCurve && listsAny(offered.content, suites[type]));
  };
  const names = extensions.get(extensionTypes.serverName);
  return {
    ...(names && { name: splitVector(names.subarray(3), 2).content.toString("latin1").toLowerCase() }),
    keyTypes: unreadable.keyTypes.filter(canUse),
    verifiesEcdsa: listsAny(schemes, signatures.ec),
  };
}

function splitVector(bytes: Buffer, lengthBytes: number): { content: Buffer; rest: Buffer } {
  const end = lengthBytes + bytes.readUIntBE(0, lengthBytes);
  return { content: bytes.subarray(lengthBytes, end), rest: bytes.subarray(end) };
}

function listsAny(list: Buffer | undefined, numbers: readonly number[]): boolean {
  for (let at = 0; list && at < list.length; at += 2)
    if (numbers.includes(list.readUInt16BE(at))) return true;
  return false;
}
