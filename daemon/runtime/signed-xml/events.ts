// Splits XML that arrives in pieces into tags and texts, in bounded memory. Unlike the XML libraries, it keeps
// all that a signature covers: prefixes, namespace declarations and processing instructions.

import { decodeEntities, localNameOf, normalizeLineEnds } from "../formats/xml-entities.ts";
import { opaqueNodes } from "../formats/xml-limits.ts";

export type XmlAttribute = readonly [name: string, value: string];

export interface OpeningTag {
  readonly kind: "open";
  /** With its prefix. */
  readonly name: string;
  /** Namespace declarations included. */
  readonly attributes: readonly XmlAttribute[];
}

export type XmlEvent =
  | OpeningTag
  | { readonly kind: "close"; readonly name: string }
  | { readonly kind: "text" | "instruction"; readonly text: string };

/** Thrown for XML that is not well-formed or is beyond a limit. The message is a clause for the log. */
export class UnreadableXml extends Error {}

const maxDepth = 40;
const maxAttributes = 100;
const maxValueLength = 16 * 1024;
/** The longest tag with the text after it. Federations' lists hold logos as text. */
const maxPieceLength = 2 * 1024 * 1024;

const openingPattern = /<([^\s<>/="'!?]{1,256})/y;
const attributePattern = /\s+([^\s<>/="']{1,256})\s*=\s*(?:"([^"<]*)"|'([^'<]*)')/y;
const tagEndPattern = /\s*(\/?)>/y;
const closingPattern = /<\/([^\s<>]{1,256})\s*>/y;

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

function decode(text: string): string {
  try {
    return text.includes("&") ? decodeEntities(text, false) : text;
  } catch {
    throw new UnreadableXml("it has an unknown entity");
  }
}

/** Turns pieces of one document into events. Comments and the XML declaration give none. */
export class XmlSplitter {
  #rest = "";
  readonly #open: string[] = [];
  #hasRoot = false;
  readonly #emit: (event: XmlEvent) => void;

  constructor(emit: (event: XmlEvent) => void) {
    this.#emit = emit;
  }

  /** Reads the next piece. Pieces should be some kilobytes long, since an unfinished node is searched again. */
  write(piece: string, { isLast = false } = {}): void {
    const text = this.#rest + piece;
    let at = 0;
    while (at < text.length) {
      const next = this.#readNode(text, at, isLast);
      if (next === undefined) break;
      at = next;
    }
    this.#rest = text.slice(at);
    if (this.#rest.length > maxPieceLength) throw new UnreadableXml("a tag or a text is too long");
    if (isLast && (this.#rest !== "" || this.#open.length > 0 || !this.#hasRoot))
      throw new UnreadableXml("it is cut off");
  }

  /** Reads the node at `at`, and returns where it ends. Returns undefined if it has not arrived whole. */
  #readNode(text: string, at: number, isLast: boolean): number | undefined {
    const opaque = opaqueNodes.find(([opening]) => text.startsWith(opening, at));
    if (opaque) {
      const [opening, ending] = opaque;
      const end = text.indexOf(ending, at + opening.length);
      if (end < 0) return undefined;
      const content = normalizeLineEnds(text.slice(at + opening.length, end));
      if (opening === "<![CDATA[") this.#readText(content);
      else if (opening === "<?" && !/^xml\s/.test(content))
        this.#emit({ kind: "instruction", text: content.replace(/\s+/, " ") });
      return end + ending.length;
    }
    // Neither a tag nor a text contains `<`, so each is whole once the next one has arrived.
    const next = text.indexOf("<", at + 1);
    if (next < 0 && !isLast) return undefined;
    if (text[at] === "<")
      return text[at + 1] === "/" ? this.#readClosing(text, at) : this.#readOpening(text, at);
    const end = next < 0 ? text.length : next;
    this.#readText(decode(normalizeLineEnds(text.slice(at, end))));
    return end;
  }

  #readText(text: string): void {
    if (this.#open.length > 0) this.#emit({ kind: "text", text });
    else if (text.trim() !== "") throw new UnreadableXml("it is not XML");
  }

  #readClosing(text: string, at: number): number {
    const [tag, name] = matchAt(closingPattern, text, at) ?? [];
    if (tag === undefined || name === undefined || name !== this.#open.pop())
      throw new UnreadableXml("it closes an element that is not open");
    this.#emit({ kind: "close", name });
    return at + tag.length;
  }

  #readOpening(text: string, start: number): number {
    const [opening, name] = matchAt(openingPattern, text, start) ?? [];
    if (opening === undefined || name === undefined || (this.#hasRoot && this.#open.length === 0))
      throw new UnreadableXml("it is not XML, or declares a document type");
    const attributes: XmlAttribute[] = [];
    let at = start + opening.length;
    for (
      let found = matchAt(attributePattern, text, at);
      found;
      found = matchAt(attributePattern, text, at)
    ) {
      const [whole, key = "", double, single = ""] = found;
      if (attributes.length >= maxAttributes || whole.length > maxValueLength)
        throw new UnreadableXml("a tag is too long");
      attributes.push([key, decode((double ?? single).replaceAll(/\r\n|[\t\n\r]/g, " "))]);
      at += whole.length;
    }
    const [ending, slash] = matchAt(tagEndPattern, text, at) ?? [];
    if (ending === undefined) throw new UnreadableXml("a tag is not closed");
    if (attributes.length > 1 && new Map(attributes).size < attributes.length)
      throw new UnreadableXml("an attribute is repeated");
    if (this.#open.length >= maxDepth) throw new UnreadableXml(`it is nested more than ${maxDepth} deep`);
    this.#hasRoot = true;
    this.#emit({ kind: "open", name, attributes });
    if (slash === "/") this.#emit({ kind: "close", name });
    else this.#open.push(name);
    return at + ending.length;
  }
}

export const attributeOf = ({ attributes }: OpeningTag, name: string): string | undefined =>
  attributes.find(([key]) => key === name)?.[1];

/** An `XmlElement` that is still being filled. */
interface GrowingElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  text: string;
  readonly children: GrowingElement[];
}

/** Builds the element that these events describe. Elements lose their prefixes, and attributes keep theirs. */
export function buildElement(events: readonly XmlEvent[]): GrowingElement | undefined {
  const document: GrowingElement = { name: "", attributes: {}, text: "", children: [] };
  const open = [document];
  for (const event of events) {
    const parent = open.at(-1) ?? document;
    if (event.kind === "text") parent.text += event.text;
    else if (event.kind === "close") open.pop();
    else if (event.kind === "open") {
      const attributes = Object.fromEntries(event.attributes);
      const element = { name: localNameOf(event.name), attributes, text: "", children: [] };
      parent.children.push(element);
      open.push(element);
    }
  }
  return document.children[0];
}
