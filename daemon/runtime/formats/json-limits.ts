// Measures JSON from outside in one pass before it is parsed. A value takes many times the memory of its text,
// and code that walks or prints a deeply nested one runs out of stack.

const maxDepth = 40;
/** V8 builds a layout of several hundred bytes for each sequence of names with which an object begins. */
const maxLayouts = 30_000;
/** Enough for a list of 100 objects of a payment provider, or a person in thousands of groups. */
const defaultMaxValues = 30_000;

/** Checks a JSON text before it is parsed. Returns the limit that it exceeds, in words for the log, if any. */
export function findJsonExcess(text: string, maxValues: number = defaultMaxValues): string | undefined {
  const layouts = new Map<string, number>();
  /** For each open object or array, the number of the sequence of names that it has so far. */
  const open: number[] = [];
  let values = 0;
  let stringStart = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '"') {
      isInString = !isInString;
      if (isInString) stringStart = at;
    } else if (isInString) at += character === "\\" ? 1 : 0;
    else if (character === "]" || character === "}") open.pop();
    else if (character === ":" && stringStart > 0) {
      const layout = open.pop() + text.slice(stringStart, at);
      open.push(layouts.get(layout) ?? layouts.set(layout, layouts.size + 1).size);
      stringStart = 0;
      if (layouts.size > maxLayouts) return `it has more than ${maxLayouts} different names`;
    } else if (character === "[" || character === "{" || character === ",") {
      if (character !== "," && open.push(0) > maxDepth) return `it is nested more than ${maxDepth} deep`;
      if (++values > maxValues) return `it has more than ${maxValues} values`;
    }
  }
  return undefined;
}

/** Says whether a text begins like a JSON object or array. */
export const isJson = (text: string): boolean => /^\s*[[{]/.test(text);

/** Throws if the text begins like JSON and is beyond the limits. */
export function assertJsonWithinLimits(text: string): void {
  const excess = isJson(text) ? findJsonExcess(text) : undefined;
  if (excess !== undefined)
    throw Object.assign(new Error(`the answer is not read, because ${excess}`), { code: "ERR_TOO_LARGE" });
}

/** Parses JSON from outside. Throws if it is not JSON or is beyond the limits. */
export function parseLimitedJson(text: string): unknown {
  assertJsonWithinLimits(text);
  return JSON.parse(text);
}
