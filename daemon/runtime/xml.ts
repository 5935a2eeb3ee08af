// The reader of XML, for sign-in services, payment providers, clouds, scanners and print logs. Document types are refused, and with them
// entities of a document's own.
import { XMLParser, XMLValidator } from "fast-xml-parser";

export interface XmlElement {
  /** Without its prefix, as are the names of attributes. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly text: string;
  readonly children: readonly XmlElement[];
}

/** The library's form: the one key beside `:@`, the attributes, is the element's name, `#text` or `#cdata`. */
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

const entities = new Map(Object.entries({ amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" }));

/**
 * undefined: the text is not one well-formed element. `lenient` is for devices and logs that write XML carelessly: a bare `&` and an unknown
 * entity stay as they are, and text after the first element is ignored.
 */
export function readXml(
  document: string,
  { lenient = false }: { readonly lenient?: boolean } = {},
): XmlElement | undefined {
  // `trim` takes a byte order mark, too.
  const text = document.trim();
  if (/<!(DOCTYPE|ENTITY)/i.test(text) || (!lenient && XMLValidator.validate(text) !== true))
    return undefined;
  try {
    const { children, text: outside } = elementOf("", {}, parser.parse(text) as ParsedNode[], lenient);
    return lenient || (children.length === 1 && outside.trim() === "") ? children[0] : undefined;
  } catch {
    return undefined;
  }
}

function elementOf(
  name: string,
  written: Readonly<Record<string, string>>,
  nodes: readonly ParsedNode[],
  lenient: boolean,
): XmlElement {
  const children: XmlElement[] = [];
  let text = "";
  for (const node of nodes) {
    const key = Object.keys(node).find((each) => each !== ":@") ?? "";
    if (key === "#text") text += decodeEntities(String(node[key]), lenient);
    else if (key === "#cdata") text += String((node[key] as ParsedNode[])[0]?.["#text"] ?? "");
    else children.push(elementOf(localName(key), node[":@"] ?? {}, node[key] as ParsedNode[], lenient));
  }
  const attributes = Object.entries(written).map(([key, value]) => [
    localName(key.slice(1)),
    decodeEntities(value, lenient),
  ]);
  return { name, attributes: Object.fromEntries(attributes), text, children };
}

const localName = (name: string): string => name.slice(name.indexOf(":") + 1);

/** Throws at an unknown entity, unless `lenient`. */
const decodeEntities = (text: string, lenient: boolean): string =>
  text.replaceAll(
    /&(?:#x([\da-fA-F]{1,6})|#(\d{1,7})|(\w{1,32}));/g,
    (whole, hex?: string, decimal?: string, name?: string) => {
      const point = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16);
      const character =
        name === undefined
          ? point > 0 && point <= 0x10ffff
            ? String.fromCodePoint(point)
            : undefined
          : entities.get(name);
      if (character === undefined && !lenient) throw new Error(`unknown entity ${whole}`);
      return character ?? whole;
    },
  );

/** All elements of that name below one, in their order. */
export function* elementsNamed(element: XmlElement, name: string): Generator<XmlElement> {
  for (const child of element.children) {
    if (child.name === name) yield child;
    yield* elementsNamed(child, name);
  }
}

/** First child of an element with this name. */
export const childNamed = ({ children }: XmlElement, name: string): XmlElement | undefined =>
  children.find((child) => child.name === name);
