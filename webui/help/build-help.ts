// Writes the manual into the build output: one HTML file per chapter and language, the search index and the
// pictures.
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { languages } from "../../daemon/words/index.ts";
import { type Manual, readManual } from "./book.ts";
import { renderChapterPage, renderContentsPage, renderNotFoundPage } from "./page.ts";
import { generateReferences } from "./reference/index.ts";

export async function buildHelp(dist: string): Promise<void> {
  const shellFile = join(dist, "help", "shell.html");
  const html = await readFile(shellFile, "utf8");
  await rm(shellFile);
  for (const language of languages)
    await writeManual(join(dist, "help"), { html }, await readManual(language, generateReferences(language)));
}

async function writeManual(
  helpFolder: string,
  shell: { readonly html: string },
  book: Manual,
): Promise<void> {
  const folder = join(helpFolder, book.language);
  const pictures = join(helpFolder, "pictures", book.language);
  await Promise.all([mkdir(folder, { recursive: true }), mkdir(pictures, { recursive: true })]);
  const pages = [
    ...[...book.chapters.values()].map(
      (chapter) => [`${chapter.id}.html`, renderChapterPage(shell, book, chapter)] as const,
    ),
    ["index.html", renderContentsPage(shell, book)] as const,
    ["nowhere.html", renderNotFoundPage(shell, book)] as const,
    ["words.json", JSON.stringify(buildSearchIndex(book))] as const,
  ];
  for (const [name, text] of pages) await writeFile(join(folder, name), text);
  for (const { url, bytes } of book.pictures) await writeFile(join(pictures, basename(url)), bytes);
}

/** Search index: each heading with the text below it. */
const buildSearchIndex = (book: Manual): readonly object[] =>
  [...book.chapters.values()].flatMap(({ id, title, headings }) =>
    headings.map((heading) => ({
      at: `${id}#${heading.id}`,
      chapter: title,
      heading: heading.text,
      words: heading.words.trim(),
    })),
  );
