// Parses XML from identity and payment providers, clouds, scanners and print logs. DOCTYPEs, and so custom
// entities, are rejected.
import { XMLParser, XMLValidator } from "fast-xml-parser";
import { decodeEntities, localNameOf } from "./xml-entities.ts";
import { findXmlExcess } from "./xml-limits.ts";

export interface XmlElement {
  /** The element's name without its namespace prefix. Attribute names are stripped likewise. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly text: string;
  readonly children: readonly XmlElement[];
}

/**
 * A node from the XML library. `:@` holds the attributes; the only other key is the element's name, `#text`
 * or `#cdata`.
 */
interface ParsedNode {
  readonly [name: string]: unknown;
  readonly ":@"?: Readonly<Record<string, string>>;
}

const parser = new XMLParser({
  preserveOrder: true,
  ignoreAttributes: false,
  attributeNamePrefix: "@",
  ignoreDeclaration: true,
  ignorePiTags: true,
  cdataPropName: "#cdata",
  parseTagValue: false,
  trimValues: false,
  processEntities: false,
  jPath: false,
  maxNestedTags: 40,
});

/**
 * Parses XML, or returns undefined if it is not one well-formed element within the limits of
 * `xml-limits.ts`. `lenient`, for sloppy devices and logs, keeps a bare `&` or unknown entity and ignores
 * text after the first element.
 */
export function readXml(
  document: string,
  { lenient = false }: { readonly lenient?: boolean } = {},
): XmlElement | undefined {
  // `trim` also removes a byte-order mark.
  const text = document.trim();
  if (/<!(DOCTYPE|ENTITY)/i.test(text) || findXmlExcess(text) !== undefined) return undefined;
  if (!lenient && XMLValidator.validate(text) !== true) return undefined;
  try {
    const { children, text: outside } = toElement("", {}, parser.parse(text) as ParsedNode[], lenient);
    return lenient || (children.length === 1 && outside.trim() === "") ? children[0] : undefined;
  } catch {
    return undefined;
  }
}

function toElement(
  name: string,
  rawAttributes: Readonly<Record<string, string>>,
  nodes: readonly ParsedNode[],
  lenient: boolean,
): XmlElement {
  const children: XmlElement[] = [];
  let text = "";
  for (const node of nodes) {
    const key = Object.keys(node).find((each) => each !== ":@") ?? "";
    if (key === "#text") text += decodeEntities(String(node[key]), lenient);
    else if (key === "#cdata") text += String((node[key] as ParsedNode[])[0]?.["#text"] ?? "");
    else children.push(toElement(localNameOf(key), node[":@"] ?? {}, node[key] as ParsedNode[], lenient));
  }
  const attributes = Object.entries(rawAttributes).map(([key, value]) => [
    localNameOf(key.slice(1)),
    decodeEntities(value, lenient),
  ]);
  return { name, attributes: Object.fromEntries(attributes), text, children };
}

/** Yields all descendants with this name, in document order. */
export function* elementsNamed(element: XmlElement, name: string): Generator<XmlElement> {
  for (const child of element.children) {
    if (child.name === name) yield child;
    yield* elementsNamed(child, name);
  }
}

/** First child of an element with this name. */
export const childNamed = ({ children }: XmlElement, name: string): XmlElement | undefined =>
  children.find((child) => child.name === name);
