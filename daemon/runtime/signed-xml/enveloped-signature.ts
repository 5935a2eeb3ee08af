// Verifies the signature of a whole XML document while it streams by. The signature libraries need the document
// as a tree, which for a federation's list would take gigabytes.

import { createHash, type KeyObject, verify } from "node:crypto";
import { childNamed, type XmlElement } from "../formats/xml.ts";
import { localNameOf } from "../formats/xml-entities.ts";
import { createCanonicalWriter, type InclusivePrefixes } from "./canonical.ts";
import { attributeOf, buildElement, type OpeningTag, UnreadableXml, type XmlEvent } from "./events.ts";

/** Thrown for a document that has no signature, a wrong one, or one made in a way that is not accepted. */
export class BadXmlSignature extends Error {
  readonly problem: "unsigned" | "signature" | "algorithm";

  constructor(problem: BadXmlSignature["problem"], message = "") {
    super(message);
    this.problem = problem;
  }
}

/** SHA-1 is left out: whoever registers with a federation chooses part of the text that it signs. */
const hashPattern =
  /^http:\/\/www\.w3\.org\/2001\/04\/(?:xmlenc|xmldsig-more)#(?:rsa-|ecdsa-)?(sha(?:256|384|512))$/;
const exclusivePattern = /^http:\/\/www\.w3\.org\/2001\/10\/xml-exc-c14n#(WithComments)?$/;
const inclusivePattern = /^http:\/\/www\.w3\.org\/TR\/2001\/REC-xml-c14n-20010315(#WithComments)?$/;
const envelopedTransform = "http://www.w3.org/2000/09/xmldsig#enveloped-signature";
/** A signature has about 60 events and 5,000 characters. */
const maxHeadEvents = 1_000;
const maxHeadLength = 256 * 1024;
/** Hashing many short texts one by one is slow. */
const hashBatchLength = 32 * 1024;

/**
 * Verifies a signature that is the first child of the root and covers the root. Passes on exactly the events that
 * it covers. They prove nothing until `finish` has returned.
 */
export class EnvelopedSignature {
  readonly #keys: readonly KeyObject[];
  readonly #emit: (event: XmlEvent) => void;
  /** The events up to the end of the signature, which says how they are to be hashed. */
  readonly #head: XmlEvent[] = [];
  #headLength = 0;
  #depth = 0;
  #digest: DocumentDigest | undefined;

  constructor(keys: readonly KeyObject[], emit: (event: XmlEvent) => void) {
    this.#keys = keys;
    this.#emit = emit;
  }

  write(event: XmlEvent): void {
    if (this.#digest) {
      this.#digest.write(event);
      this.#emit(event);
      return;
    }
    this.#headLength += JSON.stringify(event).length;
    if (this.#head.push(event) > maxHeadEvents || this.#headLength > maxHeadLength)
      throw new UnreadableXml("its signature is too long");
    if (event.kind === "open" && ++this.#depth === 2 && localNameOf(event.name) !== "Signature")
      throw new BadXmlSignature("unsigned");
    if (event.kind !== "close" || --this.#depth !== 1) return;
    const rootAt = this.#head.findIndex(({ kind }) => kind === "open");
    const signatureAt = this.#head.findIndex(({ kind }, i) => kind === "open" && i > rootAt);
    this.#digest = readSignature(this.#head[rootAt] as OpeningTag, this.#head.slice(signatureAt), this.#keys);
    for (const before of this.#head.slice(0, signatureAt)) this.write(before);
  }

  /** Throws unless the whole document is as it was signed. */
  finish(): void {
    if (!this.#digest) throw new BadXmlSignature("unsigned");
    if (!this.#digest.matches()) throw new BadXmlSignature("signature", "it was changed after it was signed");
  }
}

interface DocumentDigest {
  write(event: XmlEvent): void;
  matches(): boolean;
}

/** Verifies the signed information of a signature, and returns the digest that the document must have. */
function readSignature(
  root: OpeningTag,
  events: readonly XmlEvent[],
  keys: readonly KeyObject[],
): DocumentDigest {
  const start = events.findIndex(({ kind }, i) => kind === "open" && i > 0);
  let depth = 0;
  const end = events.findIndex(({ kind }, i) => {
    if (i >= start) depth += kind === "open" ? 1 : kind === "close" ? -1 : 0;
    return i > start && depth === 0;
  });
  const infoEvents = events.slice(start, end + 1);
  const info = buildElement(infoEvents);
  const signature = buildElement(events);
  const [reference, another] = info?.children.filter(({ name }) => name === "Reference") ?? [];
  if (!signature || info?.name !== "SignedInfo" || !reference || another)
    throw new BadXmlSignature("signature", "its signature is damaged");
  const write = createCanonicalWriter(readPrefixes(childNamed(info, "CanonicalizationMethod")), [
    root,
    events[0] as OpeningTag,
  ]);
  const signed = Buffer.from(infoEvents.map(write).join(""));
  const value = Buffer.from(childNamed(signature, "SignatureValue")?.text ?? "", "base64");
  const hash = readHash(childNamed(info, "SignatureMethod"));
  if (!keys.some((key) => isSignedBy(key, hash, signed, value)))
    throw new BadXmlSignature("signature", "it is signed with another key");
  return createDigest(root, reference);
}

function isSignedBy(key: KeyObject, hash: string, signed: Buffer, value: Buffer): boolean {
  try {
    return verify(hash, signed, { key, dsaEncoding: "ieee-p1363" }, value);
  } catch {
    return false;
  }
}

function createDigest(root: OpeningTag, reference: XmlElement): DocumentDigest {
  const { URI: target } = reference.attributes;
  if (target !== "" && target !== `#${attributeOf(root, "ID")}`)
    throw new BadXmlSignature("signature", "its signature covers only a part of it");
  const [enveloped, canonical, third] = childNamed(reference, "Transforms")?.children ?? [];
  if (enveloped?.attributes["Algorithm"] !== envelopedTransform || third)
    throw new BadXmlSignature("algorithm", (third ?? enveloped)?.attributes["Algorithm"]);
  const write = createCanonicalWriter(canonical ? readPrefixes(canonical) : "all");
  const hash = createHash(readHash(childNamed(reference, "DigestMethod")));
  const expected = Buffer.from(childNamed(reference, "DigestValue")?.text ?? "", "base64");
  let batch = "";
  let depth = 0;
  let isAfterRoot = false;
  return {
    write: (event) => {
      if (event.kind === "open") depth++;
      // Instructions outside the root belong to the document, but not to the root that an id names.
      if (depth > 0) batch += write(event);
      else if (target === "") batch += isAfterRoot ? `\n${write(event)}` : `${write(event)}\n`;
      if (event.kind === "close") isAfterRoot = --depth === 0;
      if (batch.length < hashBatchLength) return;
      hash.update(batch);
      batch = "";
    },
    matches: () => hash.update(batch).digest().equals(expected),
  };
}

function readHash(method: XmlElement | undefined): string {
  const algorithm = method?.attributes["Algorithm"] ?? "";
  const hash = hashPattern.exec(algorithm)?.[1];
  if (hash === undefined) throw new BadXmlSignature("algorithm", algorithm);
  return hash;
}

function readPrefixes(method: XmlElement | undefined): InclusivePrefixes {
  const algorithm = method?.attributes["Algorithm"] ?? "";
  if (inclusivePattern.test(algorithm)) return "all";
  if (!method || !exclusivePattern.test(algorithm)) throw new BadXmlSignature("algorithm", algorithm);
  const listed = childNamed(method, "InclusiveNamespaces")?.attributes["PrefixList"]?.match(/\S+/g) ?? [];
  return new Set(listed.map((prefix) => (prefix === "#default" ? "" : prefix)));
}
