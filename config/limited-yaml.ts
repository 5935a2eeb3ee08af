// Parses YAML within limits. The library recurses into nested values, compares each key of a map with all
// before it, and searches the document for each alias.
import {
  Composer,
  CST,
  Document,
  isAlias,
  isCollection,
  isNode,
  isPair,
  Lexer,
  type LineCounter,
  Parser,
  visit,
  YAMLParseError,
} from "yaml";
import { finishSteps, type Steps } from "./steps.ts";

/** Maximum length of a settings file. It is ample: a hundred terminals with all their devices take 40 kB. */
export const maxYamlLength = 1_000_000;
/** Names, values, signs, runs of spaces and line ends. */
const maxTokens = 50_000;
const maxDepth = 40;
const maxKeysPerMap = 1_000;
const maxAliases = 1_000;
/** The most errors, and the most warnings, that are reported. */
const maxErrors = 100;
const tokensPerStep = 256;

const errorAt = (offset: number, message: string): YAMLParseError =>
  new YAMLParseError([offset, offset], "RESOURCE_EXHAUSTION", message);

/** Parses one YAML document. A text beyond the limits gives an empty one with an error that names the limit. */
export const parseYaml = (text: string): Document => finishSteps(parseYamlInSteps(text));

export function* parseYamlInSteps(text: string, lines?: LineCounter): Steps<Document> {
  const tokens = yield* readTokens(text, lines);
  if (tokens instanceof YAMLParseError) return Object.assign(new Document(), { errors: [tokens] });
  const [document = new Document(), second] = composeWithoutTraces(tokens, text.length);
  yield;
  if (second) document.errors.push(errorAt(second.range?.[0] ?? 0, "a second document begins here"));
  visit(document, {
    Pair: (_key, { key }) => {
      if (!isCollection(key) && !isAlias(key)) return undefined;
      document.errors.push(
        errorAt(key.range?.[0] ?? 0, "a list, a section or an alias stands in place of a name"),
      );
      return visit.BREAK;
    },
  });
  document.errors.splice(maxErrors);
  document.warnings.splice(maxErrors);
  return document;
}

/** Returns a document's values, or undefined if its aliases repeat too much, or refer to nothing or themselves. */
export function expandYaml(document: Document): { readonly values: unknown } | undefined {
  if (countExpanded(document.contents, new Map()) > maxTokens) return undefined;
  try {
    return { values: document.toJS({ maxAliasCount: -1 }) };
  } catch {
    return undefined;
  }
}

/**
 * Counts a node's values as if its aliases were written out: with them a short text can expand without end. The
 * library's own count misses aliases of empty lists.
 */
function countExpanded(node: unknown, anchors: Map<string, number>): number {
  if (isAlias(node)) return anchors.get(node.source) ?? Number.POSITIVE_INFINITY;
  if (isPair(node)) return countExpanded(node.key, anchors) + countExpanded(node.value, anchors);
  if (!isNode(node)) return 0;
  if (node.anchor) anchors.delete(node.anchor);
  const items: readonly unknown[] = isCollection(node) ? node.items : [];
  const count = items.reduce<number>((sum, item) => sum + countExpanded(item, anchors), 1);
  if (node.anchor) anchors.set(node.anchor, count);
  return count;
}

/** Runs the library's first stage, which does not recurse, up to the first limit that the text passes. */
function* readTokens(text: string, lines: LineCounter | undefined): Steps<CST.Token[] | YAMLParseError> {
  lines?.addNewLine(0);
  if (text.length > maxYamlLength) return errorAt(0, `it has more than ${maxYamlLength} characters`);
  const parser = new Parser(lines?.addNewLine);
  const tokens: CST.Token[] = [];
  let count = 0;
  let aliases = 0;
  for (const source of new Lexer().lex(text)) {
    for (const token of parser.next(source)) tokens.push(token);
    if (CST.tokenType(source) === "alias") aliases++;
    const excess =
      (++count > maxTokens && `it has more than ${maxTokens} words and signs`) ||
      (aliases > maxAliases && `it has more than ${maxAliases} aliases`) ||
      (parser.stack.length > maxDepth && `it is nested more than ${maxDepth} deep`) ||
      (parser.stack.some(hasTooManyKeys) && `a section has more than ${maxKeysPerMap} names`);
    if (excess) return errorAt(parser.offset, excess);
    if (count % tokensPerStep === 0) yield;
  }
  return [...tokens, ...parser.end()];
}

const hasTooManyKeys = (token: CST.Token): boolean =>
  (token.type === "block-map" || (token.type === "flow-collection" && token.start.source === "{")) &&
  token.items.length > maxKeysPerMap;

/** Builds the first two documents. The library makes an error for each mistake, and their traces are costly. */
function composeWithoutTraces(tokens: readonly CST.Token[], length: number): (Document | undefined)[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    const [first, second] = new Composer({ logLevel: "error" }).compose(tokens, true, length);
    return [first, second];
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
