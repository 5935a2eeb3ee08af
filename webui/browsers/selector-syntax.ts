// Reads minified CSS selectors, and computes their specificity.

/** A selector's simple selectors and combinators, in their order: `a>.b:not(.c)` has four. */
export type Tokens = readonly string[];

export type Specificity = readonly [ids: number, classes: number, types: number];

const piece = /\[(?:"[^"]*"|[^\]])*\]|(?:::?|[.#])?(?:\\.|[\w-])+\(?|\s*[>+~,]\s*|./g;

export function parseSelectors(list: string): Tokens[] {
  let tokens: string[] = [];
  const selectors = [tokens];
  let depth = 0;
  for (const [text] of list.trim().matchAll(piece)) {
    if (depth > 0) tokens.push(tokens.pop() + text);
    else if (text.trim() !== ",") tokens.push(text.trim() || " ");
    else {
      tokens = [];
      selectors.push(tokens);
    }
    if (text.endsWith("(")) depth += 1;
    if (text === ")") depth -= 1;
  }
  return selectors;
}

/** Reads a pseudo-class whose arguments are selectors. */
export function parseLogical(token: string): { name: string; selectors: Tokens[] } | undefined {
  const [, name, list = ""] = /^:(is|where|not|has)\((.*)\)$/.exec(token) ?? [];
  return name === undefined ? undefined : { name, selectors: parseSelectors(list) };
}

export const isCombinator = (token: string): boolean => /^[ >+~]$/.test(token);
export const isType = (token: string): boolean => /^\w/.test(token);
export const isPseudoElement = (token: string): boolean =>
  /^::|^:(before|after|first-line|first-letter)$/.test(token);

export const specificityOf = (tokens: Tokens): Specificity =>
  tokens.map(specificityOfToken).reduce((a, b) => [a[0] + b[0], a[1] + b[1], a[2] + b[2]], [0, 0, 0]);

function specificityOfToken(token: string): Specificity {
  const logical = parseLogical(token);
  if (logical?.name === "where" || token === "*" || isCombinator(token)) return [0, 0, 0];
  if (logical) return logical.selectors.map(specificityOf).reduce(higher);
  if (token.startsWith("#")) return [1, 0, 0];
  return isType(token) || isPseudoElement(token) ? [0, 0, 1] : [0, 1, 0];
}

const higher = (a: Specificity, b: Specificity): Specificity =>
  (a[0] - b[0] || a[1] - b[1] || a[2] - b[2]) > 0 ? a : b;
