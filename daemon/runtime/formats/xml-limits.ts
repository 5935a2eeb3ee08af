// Measures XML in one pass before any library parses it. The libraries take more than linear time on deep
// nesting, very many nodes or attributes, and very long tags.

export interface XmlLimits {
  /** Elements, comments, CDATA sections and processing instructions together. */
  readonly nodes: number;
  /** Attributes in the whole document, namespace declarations included. */
  readonly attributes: number;
  /** The characters of one attribute. By default 16,384. */
  readonly valueLength?: number;
}

/** Enough for a folder of 10,000 files in a cloud, which is the largest XML that a box reads. */
const defaultLimits: XmlLimits = { nodes: 100_000, attributes: 100_000 };

const maxDepth = 40;
const maxAttributesPerElement = 100;
/** The most characters of a tag before, between or after its quoted values: names and white space. */
const maxUnquotedLength = 256;
const defaultValueLength = 16 * 1024;

/** The openings and endings of the nodes that contain no markup. */
export const opaqueNodes = [
  ["<!--", "-->"],
  ["<![CDATA[", "]]>"],
  ["<?", "?>"],
] as const;

/** Returns why the XML must not be parsed, as a clause for the log, or undefined if it is within the limits. */
export function findXmlExcess(text: string, limits: XmlLimits = defaultLimits): string | undefined {
  let nodes = 0;
  let attributes = 0;
  let depth = 0;
  for (let at = text.indexOf("<"); at >= 0; at = text.indexOf("<", at)) {
    const isClosing = text[at + 1] === "/";
    if (!isClosing && ++nodes > limits.nodes) return `it has more than ${limits.nodes} nodes`;
    const [opening, ending] = opaqueNodes.find(([start]) => text.startsWith(start, at)) ?? [];
    if (opening !== undefined) {
      const end = text.indexOf(ending, at + opening.length);
      if (end < 0) return "it is cut off";
      if (opening === "<?" && end - at > maxUnquotedLength) return "a tag is too long";
      at = end + ending.length;
      continue;
    }
    if (text[at + 1] === "!") return "it declares a document type";
    const tag = measureTag(text, at, limits.valueLength ?? defaultValueLength);
    if (typeof tag === "string") return tag;
    attributes += tag.attributes;
    if (attributes > limits.attributes) return `it has more than ${limits.attributes} attributes`;
    if (isClosing) depth--;
    else if (text[tag.end - 1] !== "/") depth++;
    if (depth > maxDepth) return `it is nested more than ${maxDepth} deep`;
    if (depth < 0) return "it closes an element that is not open";
    at = tag.end;
  }
  return undefined;
}

/** Finds the `>` of the tag that begins at `start` and counts its attributes, or says what is wrong with it. */
function measureTag(
  text: string,
  start: number,
  maxValueLength: number,
): { end: number; attributes: number } | string {
  let attributes = 0;
  let unquotedFrom = start;
  for (let at = start + 1; at < text.length; at++) {
    const character = text[at];
    if (character === ">") return { end: at, attributes };
    if (character === "<") return "a tag is not closed";
    if (at - unquotedFrom > maxUnquotedLength) return "a tag is too long";
    if (character !== '"' && character !== "'") continue;
    const end = text.indexOf(character, at + 1);
    if (end < 0) break;
    if (end - at > maxValueLength) return "an attribute is too long";
    if (++attributes > maxAttributesPerElement)
      return `an element has more than ${maxAttributesPerElement} attributes`;
    at = end;
    unquotedFrom = end;
  }
  return "it is cut off";
}
