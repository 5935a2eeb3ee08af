// Finds the commands that were learned from a driver's PPD in a PostScript file, and marks them in the copy
// whose pages are counted. The marks call procedures of `postscript-settings.ts`, so a command counts only if
// the program runs it. Pure.
import {
  copiesPlaceholder,
  type DriverCommand,
  isPjlCommand,
  maxDriverCodeLength,
} from "#domain/printers/queue-driver.ts";

type Meaning = DriverCommand["means"];

interface CommandPattern {
  readonly means: Meaning;
  readonly source: string;
}

const word = String.raw`[^\s()<>[\]{}/%]`;
const token = new RegExp(String.raw`\(\w+\)|/?${word}+|\S`, "g");
const startsWithWord = new RegExp(`^${word}`);
const endsWithWord = new RegExp(`${word}$`);
const anyValue = String.raw`(?:\d{1,9}|true|false|\(\w{1,40}\))`;
const value = new RegExp(`^${anyValue}$`);

const tokensOf = (code: string): readonly string[] => code.match(token) ?? [];

const toExactPattern = (text: string): string =>
  text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(copiesPlaceholder, String.raw`(\d{1,9})`);

/** Builds a pattern for these tokens with any spacing. The token `open` stands for any value. */
function toPattern(tokens: readonly string[], open?: string): string {
  const patterns = tokens.map((text) => {
    const before = startsWithWord.test(text) ? `(?<!${word}|/)` : "";
    const after = endsWithWord.test(text) ? `(?!${word})` : "";
    return before + (text === open ? anyValue : toExactPattern(text)) + after;
  });
  return patterns.join(String.raw`\s*`);
}

/**
 * If a command for grey has a single value, then any other value in its place may mean colour. The standard
 * command is left to Ghostscript, because Epson's drivers name a colour model before they choose grey.
 */
function otherValuesOf({ means, code }: DriverCommand): readonly CommandPattern[] {
  const tokens = tokensOf(code);
  const values = tokens.filter((each) => value.test(each));
  return means === "gray" && values.length === 1 && !tokens.includes("/ProcessColorModel")
    ? [{ means: "color", source: toPattern(tokens, values[0]) }]
    : [];
}

/** This much text is held back, so that a command is found whole, also if the file indents it. */
const heldBackLength = 4 * maxDriverCodeLength;

/** Marks one file: feed it with `push`, then call `end`. Both return the text that is ready. */
export class LearnedPostScript {
  /** The meanings of the commands that stand in the file, whether they are run or not. */
  readonly found = new Set<Meaning>();
  readonly #patterns: readonly CommandPattern[];
  readonly #anyCommand: RegExp;
  #rest = "";

  constructor(commands: readonly DriverCommand[]) {
    // The longest comes first, because one command can begin with another.
    const sorted = commands
      .filter((command) => !isPjlCommand(command))
      .toSorted((a, b) => b.code.length - a.code.length);
    this.#patterns = [
      ...sorted.map(({ means, code }) => ({ means, source: toPattern(tokensOf(code)) })),
      ...sorted.flatMap(otherValuesOf),
    ];
    this.#anyCommand = new RegExp(
      this.#patterns.map(({ source }, i) => `(?<c${i}>${source})`).join("|"),
      "g",
    );
  }

  push(lines: string): string {
    if (this.#patterns.length === 0) return lines;
    this.#rest += lines;
    const limit = this.#rest.length - heldBackLength;
    return limit <= 0 ? "" : this.#markUpTo(this.#rest.lastIndexOf("\n", limit) + 1 || limit);
  }

  end(): string {
    return this.#markUpTo(this.#rest.length);
  }

  #markUpTo(limit: number): string {
    const text = this.#rest;
    let marked = "";
    let at = 0;
    for (const match of text.matchAll(this.#anyCommand)) {
      if (match.index >= limit) break;
      marked += text.slice(at, match.index) + this.#mark(match);
      at = match.index + match[0].length;
    }
    this.#rest = text.slice(Math.max(at, limit));
    return marked + text.slice(at, limit);
  }

  #mark(match: RegExpExecArray): string {
    const { 0: code, groups = {}, index, input } = match;
    const means = this.#patterns.find((_, i) => groups[`c${i}`] !== undefined)?.means;
    const isInComment = /%[^\r\n]*$/.test(input.slice(Math.max(0, index - maxLineLength), index));
    // The percent sign may stand in a string, so a command for colour is never passed over.
    if (means === undefined || (isInComment && means !== "color")) return code;
    this.found.add(means);
    if (means === "gray") return `{${code}\n} OwnRunGray `;
    if (means === "color") return ` /Learned false OwnNoteGray ${code}`;
    if (means === "copies") return ` OwnWishes /NumCopies ${match.findLast(Boolean)} put ${code}`;
    return ` ${means !== "one-sided"} ${means === "two-sided-short-edge"} OwnNoteSides ${code}`;
  }
}

/** The longest line that Adobe's Document Structuring Conventions allow. */
const maxLineLength = 255;
