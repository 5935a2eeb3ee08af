// Extracts the comments from source files and the prose from Markdown documents, for the tidy rules that
// check text.
import type { SourceText } from "./tidy-rule.ts";

export interface Passage {
  /** Line number, starting at 1. */
  readonly line: number;
  readonly text: string;
}

/**
 * Returns a file's comments, with consecutive `//` lines joined. A comment marker inside a string is mistaken
 * for a real comment, but only if a space precedes it.
 */
export function commentsOf({ text }: SourceText): Passage[] {
  const found: Passage[] = [];
  let isOpen = false; // inside a block comment
  let before = false; // the previous line held only a // comment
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

/** Returns the lines of a Markdown document that are outside code blocks. */
export function proseOf({ text }: SourceText): Passage[] {
  let isCode = false;
  return text.split("\n").flatMap((line, index) => {
    const isFence = /^\s*```/.test(line);
    if (isFence) isCode = !isCode;
    return isFence || isCode ? [] : [{ line: index + 1, text: line }];
  });
}
