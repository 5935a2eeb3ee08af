// Rewrites a selector without `:is()`, `:where()`, `:has()` and lists in `:not()`, and keeps its rank in the
// cascade. Lightning CSS rewrites neither `:where()` nor `:has()`.
import { type Marker, markerAttribute, writePadding } from "../shared/older-browsers/plain-styles.ts";
import {
  isCombinator,
  isPseudoElement,
  isType,
  parseLogical,
  parseSelectors,
  specificityOf,
  type Tokens,
} from "./selector-syntax.ts";

/** Returns plain selectors that together match the same elements. Adds to `markers` what needs a script. */
export const toPlainSelectors = (list: string, markers: Marker[]): string[] =>
  parseSelectors(list).flatMap((tokens) => expand(tokens, markers).map((plain) => pad(plain, tokens)));

function expand(tokens: Tokens, markers: Marker[]): Tokens[] {
  let starts: Tokens[] = [[]];
  for (const token of tokens) starts = starts.flatMap((start) => append(start, token, markers));
  return starts;
}

function append(start: Tokens, token: string, markers: Marker[]): Tokens[] {
  const logical = parseLogical(token);
  if (!logical) return [[...start, token]];
  const choices = logical.selectors.flatMap((selector) => expand(selector, markers));
  const markAll = (choice: Tokens): string => mark({ selector: choice.join("") }, markers);
  if (logical.name === "has") {
    const selector = splitSubject(start).subject.join("") || "*";
    return [[...start, mark({ selector, has: choices.map((choice) => choice.join("")) }, markers)]];
  }
  if (logical.name !== "not")
    return choices.map((choice) => intersect(start, choice) ?? [...start, markAll(choice)]);
  // An element is not `.a.b` if it is not `.a`, or not `.b`.
  let results = [start];
  for (const choice of choices) {
    const conditions = choice.some(isCombinator) ? [markAll(choice)] : choice;
    results = results.flatMap((result) =>
      conditions.map(negate).map((other) => intersect(result, [other]) ?? [...result, markAll([other])]),
    );
  }
  return results;
}

const negate = (token: string): string => /^:not\((.*)\)$/.exec(token)?.[1] ?? `:not(${token})`;

/** Separates what a selector says of the styled element from what it says of others. */
function splitSubject(tokens: Tokens): { context: Tokens; subject: Tokens } {
  const at = tokens.findLastIndex(isCombinator) + 1;
  return { context: tokens.slice(0, at), subject: tokens.slice(at) };
}

/** Returns the selector of the elements that match both, if there is a plain one. */
function intersect(first: Tokens, second: Tokens): Tokens | undefined {
  const [a, b] = [splitSubject(first), splitSubject(second)];
  const subject = [...a.subject, ...b.subject].filter((token) => token !== "*");
  const types = subject.filter(isType);
  if (types.length > 1 || (a.context.length > 0 && b.context.length > 0)) return undefined;
  const ordered = [...types, ...subject.filter((token) => !isType(token))];
  return [...a.context, ...b.context, ...(ordered.length > 0 ? ordered : ["*"])];
}

function mark(marker: Marker, markers: Marker[]): string {
  const text = JSON.stringify(marker);
  if (/:(hover|active|focus-visible)/.test(text))
    throw new Error(`Older browsers cannot follow :hover, :active or :focus-visible in ${text}`);
  const known = markers.findIndex((other) => JSON.stringify(other) === text);
  return `[${markerAttribute}${known < 0 ? markers.push(marker) - 1 : known}]`;
}

function pad(plain: Tokens, original: Tokens): string {
  const [is, was] = [specificityOf(plain), specificityOf(original)];
  const padding = writePadding(is[0] - was[0], is[1] - was[1], is[2] - was[2]);
  if (padding === undefined)
    throw new Error(`${original.join("")} has too much in :where() or :not() for older browsers`);
  const pseudoElement = plain.findIndex(isPseudoElement);
  return plain.toSpliced(pseudoElement < 0 ? plain.length : pseudoElement, 0, padding).join("");
}
