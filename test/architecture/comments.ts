// Finds the comments of a file of code and the prose of a document, for the tidy rules about text.
import type { SourceText } from "./tidy-rule.ts";

export interface Passage {
  /** From 1. */
  readonly line: number;
  readonly text: string;
}

/** Whole comments: neighbouring `//` lines are one. Text in strings that looks like a comment is taken for one only after a space. */
export function commentsOf({ text }: SourceText): Passage[] {
  const found: Passage[] = [];
  let isOpen = false; // amid /* … */
  let before = false; // the line above was a // comment of its own
  for (const [index, line] of text.split("\n").entries()) {
    const own = /^\s*\/\/\s?(.*)$/.exec(line)?.[1];
    const start = isOpen ? undefined : /^\s*(?:\{\s*)?\/\*+\s?(.*)$/.exec(line)?.[1];
    const last = found.at(-1);
    if (isOpen && last !== undefined)
      found[found.length - 1] = { ...last, text: `${last.text}\n${line.replace(/^\s*\*?\s?/, "")}` };
    else if (start !== undefined) found.push({ line: index + 1, text: start });
    else if (own !== undefined && before && last !== undefined)
      found[found.length - 1] = { ...last, text: `${last.text}\n${own}` };
    else if (own !== undefined) found.push({ line: index + 1, text: own });
    else {
      const trailing = /\S\s+\/\/ (.*)$/.exec(line)?.[1];
      if (trailing !== undefined) found.push({ line: index + 1, text: trailing });
    }
    if (start !== undefined) isOpen = true;
    if (isOpen && /\*\//.test(line)) isOpen = false;
    before = own !== undefined;
  }
  return found.map(({ line, text: comment }) => ({ line, text: comment.replace(/\s*\*\/.*$/s, "").trim() }));
}

/** The lines of a document outside blocks of code. */
export function proseOf({ text }: SourceText): Passage[] {
  let isCode = false;
  return text.split("\n").flatMap((line, index) => {
    const isFence = /^\s*```/.test(line);
    if (isFence) isCode = !isCode;
    return isFence || isCode ? [] : [{ line: index + 1, text: line }];
  });
}
