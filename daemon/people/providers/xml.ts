// Reads the small XML documents of CAS servers and SAML metadata. Pure. What it is not sure of it refuses: document types, own entities,
// elements that do not close.

export interface XmlElement {
  /** Without its prefix. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly text: string;
  readonly children: readonly XmlElement[];
}

interface OpenElement extends XmlElement {
  text: string;
  readonly children: XmlElement[];
}

/** Deeper than any of these documents. */
const deepest = 40;

const part =
  /<\?[\s\S]*?\?>|<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>|<\/([\w:.-]+)\s*>|<([\w:.-]+)((?:\s+[\w:.-]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*)\s*(\/?)>|([^<]+)/gy;
const attribute = /([\w:.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

const localName = (name: string): string => name.slice(name.indexOf(":") + 1);

/** Replaces the entities in a text. undefined: one of them is not known. */
function plainText(text: string): string | undefined {
  let known = true;
  const plain = text.replaceAll(/&(?:#x([\da-f]{1,6})|#(\d{1,7})|(\w+));?/gi, (_, hex?: string, decimal?: string, name = "") => {
    const point = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16);
    const character =
      decimal === undefined && hex === undefined ? entities[name] : point <= 0x10ffff ? String.fromCodePoint(point) : undefined;
    known &&= character !== undefined;
    return character ?? "";
  });
  return known ? plain : undefined;
}

/** undefined: not such a document. */
export function readXml(document: string): XmlElement | undefined {
  const root: OpenElement = { name: "", attributes: {}, text: "", children: [] };
  const open: OpenElement[] = [root];
  part.lastIndex = 0;
  while (part.lastIndex < document.length) {
    const found = part.exec(document);
    const here = open.at(-1);
    if (!found || !here) return undefined;
    const [, data, closing, opening, given = "", alone, text] = found;
    if (data !== undefined) here.text += data;
    else if (text !== undefined) {
      const plain = plainText(text);
      if (plain === undefined) return undefined;
      here.text += plain;
    } else if (opening !== undefined) {
      const attributes = attributesIn(given);
      if (!attributes || open.length > deepest) return undefined;
      const element: OpenElement = { name: localName(opening), attributes, text: "", children: [] };
      here.children.push(element);
      if (alone === "") open.push(element);
    } else if (closing !== undefined) {
      if (open.length === 1 || here.name !== localName(closing)) return undefined;
      open.pop();
    }
  }
  const [first, ...others] = root.children;
  return open.length === 1 && others.length === 0 && root.text.trim() === "" ? first : undefined;
}

function attributesIn(given: string): Record<string, string> | undefined {
  const attributes: Record<string, string> = {};
  for (const [, name = "", double, single = ""] of given.matchAll(attribute)) {
    const plain = plainText(double ?? single);
    if (plain === undefined) return undefined;
    attributes[localName(name)] = plain;
  }
  return attributes;
}

/** All elements of that name below one, in their order. */
export function* elementsNamed(element: XmlElement, name: string): Generator<XmlElement> {
  for (const child of element.children) {
    if (child.name === name) yield child;
    yield* elementsNamed(child, name);
  }
}

/** First child of an element with this name. */
export const childNamed = ({ children }: XmlElement, name: string): XmlElement | undefined => children.find((child) => child.name === name);
