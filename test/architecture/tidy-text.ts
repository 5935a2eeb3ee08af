// Tidy rules for comments and documents: they check the files and identifiers that the text mentions, and
// forbid notes about the project's history.
import { dirname, join } from "node:path";
import { commentsOf, type Passage, proseOf } from "./comments.ts";
import type { SourceText, TidyRule } from "./tidy-rule.ts";

const isCode = ({ path }: SourceText): boolean => /\.(ts|tsx|mjs)$/.test(path);
const isDocument = ({ path }: SourceText): boolean => path.endsWith(".md");
/**
 * Tells whether a file belongs to the user manual. The manual is exempt from the rule that forbids notes
 * about the project's history, because its harmless text would trigger that rule: it has dates in its
 * examples, and describes how printers are found.
 */
const isManual = ({ path }: SourceText): boolean => path.startsWith("webui/help/");
/**
 * Matches files that the rules skip: dot folders, third-party documents and data, and this folder's tests,
 * which contain planted violations.
 */
const isExempt = ({ path }: SourceText): boolean =>
  /^(\.|test\/(fixtures|released)\/|test\/architecture\/.*\.test\.ts)/.test(path);

const isOurs = (file: SourceText): boolean => (isCode(file) || isDocument(file)) && !isExempt(file);

/** Yields the file names that a file's comments or prose mention, each with its line number. */
function* findMentionedFiles(file: SourceText): Iterable<{ line: number; name: string }> {
  const find = function* (
    passages: Iterable<Passage>,
    pattern: RegExp,
  ): Iterable<{ line: number; name: string }> {
    for (const { line, text } of passages) for (const [name] of text.matchAll(pattern)) yield { line, name };
  };
  const documents = /(?<![\w.*<{}/-])[\w./-]*\w\.md\b(?!\w)/g;
  const code = /(?<![\w.*<{}/$-])[\w./-]*\w\.(?:ts|tsx|mjs)\b(?![\w/*-])/g;
  if (isDocument(file)) yield* find(proseOf(file), code);
  else yield* find(commentsOf(file), code);
  yield* find(
    file.text.split("\n").map((text, index) => ({ line: index + 1, text })),
    documents,
  );
}

const namedFilesExist: TidyRule = {
  name: "named-files-exist",
  remedy:
    "A document or a comment names a file that is not in the repository: correct the name, or give the fact in its place.",
  *find({ files }) {
    const known = new Set<string>();
    for (const { path } of files) {
      const parts = path.split("/");
      for (let first = 0; first < parts.length; first++) known.add(parts.slice(first).join("/"));
    }
    for (const file of files.filter(isOurs)) {
      for (const { line, name } of findMentionedFiles(file)) {
        const exists =
          known.has(join(dirname(file.path), name)) || known.has(name.replace(/^(\.{1,2}\/)+/, ""));
        if (!exists) yield { path: file.path, line, what: `names ${name}, which does not exist` };
      }
    }
  },
};

/**
 * Yields each identifier that a line of text claims to be in some file, together with that file's path. Two
 * forms are recognised: the file name followed by a comma and the identifier, and the identifier followed by
 * "in" and the file name.
 */
function* findMentionedParts(text: string): Iterable<{ path: string; part: string }> {
  for (const [, path = "", parts = ""] of text.matchAll(/`([\w./-]+\.tsx?)`((?:, `\w+`)+)/g))
    for (const [, part = ""] of parts.matchAll(/`(\w+)`/g)) yield { path, part };
  for (const [, part = "", path = ""] of text.matchAll(/`(\w+)` in `([\w./-]+\.tsx?)`/g))
    yield { path, part };
}

const namedPartsExist: TidyRule = {
  name: "named-parts-exist",
  remedy:
    "A document names a part of a file, as in `price.ts`, `priced`, that is not in it: name the part that does this now.",
  *find({ files }) {
    const texts = new Map(files.filter(isCode).map(({ path, text }) => [path, text]));
    for (const file of files.filter((one) => isDocument(one) && isOurs(one))) {
      for (const { line, text } of proseOf(file)) {
        for (const { path, part } of findMentionedParts(text)) {
          const code = texts.get(path);
          if (code !== undefined && !code.includes(part))
            yield { path: file.path, line, what: `names ${part}, which is not in ${path}` };
        }
      }
    }
  },
};

const noHistory: TidyRule = {
  name: "no-history",
  remedy:
    "Text says what is true now: no date. Commits keep the history. A date that shows a form stands in backquotes, as an example.",
  *find({ files }) {
    const history = /\b20\d\d-\d\d-\d\d\b/;
    for (const file of files.filter((one) => isOurs(one) && !isManual(one))) {
      const passages = isDocument(file) ? proseOf(file) : commentsOf(file);
      for (const { line, text } of passages) {
        const found = history.exec(text.replace(/`[^`]*`/g, "``"))?.[0];
        if (found !== undefined) yield { path: file.path, line, what: `says "${found}"` };
      }
    }
  },
};

export const textRules: readonly TidyRule[] = [namedFilesExist, namedPartsExist, noHistory];
