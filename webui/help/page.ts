// Renders the manual's pages as plain HTML that works without JavaScript: contents, chapter, and previous and
// next links.

import { languageNames } from "#shared/languages/language-names.ts";
import { type Key, type Language, languages, say } from "../../daemon/words/index.ts";
import type { Manual } from "./book.ts";
import { type ChapterId, chapters, manualParts, type PartId } from "./chapters.ts";
import type { Chapter } from "./render.ts";

export interface Shell {
  /** HTML template into which each page's title and body are inserted. */
  readonly html: string;
}

const escapeHtml = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

const partTitleKeyOf = (part: PartId): Extract<Key, `help.part.${string}`> => `help.part.${part}`;

export function renderChapterPage(shell: Shell, book: Manual, chapter: Chapter): string {
  const index = chapters.indexOf(chapter.id);
  const body = `<article>
${chapter.html}</article>
${renderPager(book, chapters[index - 1], chapters[index + 1])}`;
  return renderPage(shell, book, { title: chapter.title, here: chapter.id, body });
}

export function renderContentsPage(shell: Shell, book: Manual): string {
  const { language } = book;
  const cards = manualParts
    .map(
      (part) => `<section class="part"><h2>${escapeHtml(say(language, partTitleKeyOf(part.id)))}</h2>
<p>${escapeHtml(say(language, `${partTitleKeyOf(part.id)}.hint`))}</p>
<ul>${part.chapters.map((id) => `<li><a href="${id}">${escapeHtml(titleOf(book, id))}</a></li>`).join("")}</ul></section>`,
    )
    .join("\n");
  const body = `<div class="welcome"><h1>${escapeHtml(say(language, "help.title"))}</h1><p>${escapeHtml(say(language, "help.hint"))}</p></div>
<div class="parts">${cards}</div>`;
  return renderPage(shell, book, { title: say(language, "help.title"), body });
}

export function renderNotFoundPage(shell: Shell, book: Manual): string {
  const { language } = book;
  const body = `<article><h1>${escapeHtml(say(language, "help.nowhere"))}</h1>
<p><a href="/help/${language}/">${escapeHtml(say(language, "help.nowhere.contents"))}</a></p></article>`;
  return renderPage(shell, book, { title: say(language, "help.nowhere"), body });
}

interface PageContent {
  readonly title: string;
  readonly body: string;
  readonly here?: ChapterId;
}

function renderPage(shell: Shell, book: Manual, { title, body, here }: PageContent): string {
  const { language } = book;
  const translate = (key: Key): string => escapeHtml(say(language, key as "help.title"));
  const main = `<a class="skip" href="#content">${translate("help.skip")}</a>
<header class="head">
<a class="mark" href="/help/${language}/"><svg width="28" height="28" viewBox="0 0 24 24" fill="currentColor" aria-hidden="true"><path d="M3 3h18L3 17.6z"/><path d="M21 21H3L21 6.4z"/></svg><span>Quoin</span><span class="what">${translate("help.title")}</span></a>
<search class="search" hidden data-words="/help/${language}/words.json"><input type="search" aria-label="${translate("help.search")}" placeholder="${translate("help.search")}" autocomplete="off" spellcheck="false"><ol class="found" hidden></ol><p class="none" role="status" hidden>${translate("help.search.none")}</p></search>
${here === undefined ? "" : `<a class="to-contents" href="#contents">${translate("help.contents")}</a>\n`}<nav class="languages" aria-label="${translate("page.language")}">${languages.map((each) => renderLanguageLink(each, language, here)).join("")}</nav>
</header>
<div class="frame${here === undefined ? "" : " with-contents"}">
<main id="content" tabindex="-1">
${body}
<footer class="foot"><a href="/">${translate("help.to-portal")}</a><a href="/admin">${translate("help.to-console")}</a></footer>
</main>
${here === undefined ? "" : renderContents(book, here)}</div>`;
  return shell.html
    .replace('lang="fr"', `lang="${language}"`)
    .replace("{{title}}", () => escapeHtml(`${title} · Quoin`))
    .replace("{{body}}", () => main);
}

/**
 * Link to the same chapter in another language. The page's script appends the current heading's anchor to the
 * link.
 */
function renderLanguageLink(
  target: Language,
  language: Language,
  currentChapter: ChapterId | undefined,
): string {
  const current = target === language ? ' aria-current="true"' : "";
  return `<a href="/help/${target}/${currentChapter ?? ""}" lang="${target}" hreflang="${target}"${current}>${languageNames[target]}</a>`;
}

function renderContents(book: Manual, currentChapter: ChapterId): string {
  const label = escapeHtml(say(book.language, "help.contents"));
  const renderEntry = (id: ChapterId): string => {
    const current = id === currentChapter ? ' aria-current="page"' : "";
    return `<li><a href="${id}"${current}>${escapeHtml(titleOf(book, id))}</a>${id === currentChapter ? renderHeadingList(book, id) : ""}</li>`;
  };
  const lists = manualParts.map(
    (part) =>
      `<h2>${escapeHtml(say(book.language, partTitleKeyOf(part.id)))}</h2><ul>${part.chapters.map(renderEntry).join("")}</ul>`,
  );
  return `<nav class="contents" id="contents" aria-label="${label}">\n${lists.join("\n")}\n</nav>\n`;
}

function renderHeadingList(book: Manual, id: ChapterId): string {
  const headings = book.chapters.get(id)?.headings.filter(({ level }) => level === 2) ?? [];
  return headings.length === 0
    ? ""
    : `<ul>${headings.map(({ id: to, text }) => `<li><a href="#${to}">${escapeHtml(text)}</a></li>`).join("")}</ul>`;
}

function renderPager(book: Manual, previous: ChapterId | undefined, next: ChapterId | undefined): string {
  const renderLink = (id: ChapterId | undefined, key: "help.before" | "help.after", rel: string): string =>
    id === undefined
      ? "<span></span>"
      : `<a rel="${rel}" href="${id}"><small>${escapeHtml(say(book.language, key))}</small>${escapeHtml(titleOf(book, id))}</a>`;
  return `<nav class="turn" aria-label="${escapeHtml(say(book.language, "help.turn"))}">${renderLink(previous, "help.before", "prev")}${renderLink(next, "help.after", "next")}</nav>`;
}

const titleOf = (book: Manual, id: ChapterId): string => book.chapters.get(id)?.title ?? id;
