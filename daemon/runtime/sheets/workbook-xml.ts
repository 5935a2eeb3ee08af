// Reads an XML part of a workbook as a series of tags and texts, without holding the part in memory.
import { Parser } from "saxen";
import { decodeEntities, localNameOf, normalizeLineEnds } from "../formats/xml-entities.ts";
import { SheetRefused } from "./sheet-limits.ts";
import { unpackEntry, type ZipEntry } from "./workbook-archive.ts";

export type Attributes = Readonly<Partial<Record<string, string>>>;

/** Names of elements come without their prefix. Entities are decoded in texts, but not in attributes. */
export interface XmlListener {
  open(name: string, getAttributes: () => Attributes): void;
  close?(name: string): void;
  text?(text: string): void;
}

const maxDepth = 40;
/** The longest tag, text or comment. A conditional format lists all its ranges in one attribute. */
const maxNodeLength = 1024 * 1024;

/** The parser's own decoder garbles characters above U+FFFF. */
export const decode = (text: string): string => (text.includes("&") ? decodeEntities(text, true) : text);

/** Passes a part to the listener, and yields after each slice. Throws if the XML is damaged. */
export async function* walkPart(
  entry: ZipEntry,
  listener: XmlListener,
  encoding = "utf-8",
): AsyncGenerator<void> {
  let depth = 0;
  let sinceTag = 0;
  const parser = new Parser()
    .on("openTag", (name, getAttributes) => {
      sinceTag = 0;
      if (++depth > maxDepth) throw new Error("the XML is nested too deeply");
      listener.open(localNameOf(name), getAttributes);
    })
    .on("closeTag", (name) => {
      depth--;
      listener.close?.(localNameOf(name));
    })
    .on("text", (text) => listener.text?.(decode(normalizeLineEnds(text))))
    .on("cdata", (text) => listener.text?.(normalizeLineEnds(text)))
    .on("attention", () => {
      throw new Error("the XML declares a document type");
    })
    .on("warn", (warning) => {
      throw warning;
    });
  const decoder = new TextDecoder(encoding);
  let rest = "";
  for await (const slice of unpackEntry(entry)) {
    const text = decoder.decode(slice, { stream: true });
    if (sinceTag > maxNodeLength) throw new SheetRefused("too-much");
    sinceTag += text.length;
    // The parser mistakes a `>` in an attribute for the end of the tag if it has only half of the attribute.
    const lastTag = text.lastIndexOf("<");
    if (lastTag >= 0) parser.write(rest + text.slice(0, lastTag));
    rest = lastTag >= 0 ? text.slice(lastTag) : rest + text;
    yield;
  }
  parser.write(rest).end();
}

/** Passes a whole part to the listener. */
export async function readPart(entry: ZipEntry, listener: XmlListener): Promise<void> {
  for await (const _ of walkPart(entry, listener));
}
