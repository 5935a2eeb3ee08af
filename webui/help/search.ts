// Search-as-you-type over the manual's headings and their text. The pages also work without this script.
import { findBestHeadings, type SearchIndexEntry, toSearchWords } from "./find.ts";

const box = document.querySelector<HTMLElement>(".search");
const input = box?.querySelector("input");
const list = box?.querySelector("ol");
const noResults = box?.querySelector<HTMLElement>(".none");
if (box && input && list && noResults) enableSearch(box, input, list, noResults);
syncLanguageLinks();

function enableSearch(
  box: HTMLElement,
  input: HTMLInputElement,
  list: HTMLOListElement,
  noResults: HTMLElement,
): void {
  let entries: Promise<readonly SearchIndexEntry[]> | undefined;
  box.hidden = false;
  const show = async (): Promise<void> => {
    const searchWords = toSearchWords(input.value).split(/\s+/).filter(Boolean);
    entries ??= fetch(box.dataset["words"] ?? "").then((response) => response.json());
    const found = findBestHeadings(await entries.catch(() => []), searchWords);
    if (toSearchWords(input.value).split(/\s+/).filter(Boolean).join(" ") !== searchWords.join(" ")) return;
    list.replaceChildren(...found.map(renderResult));
    list.hidden = found.length === 0;
    noResults.hidden = searchWords.length === 0 || found.length > 0;
  };
  input.addEventListener("input", () => void show());
  const close = (): void => {
    list.hidden = noResults.hidden = true;
  };
  box.addEventListener("keydown", (event) => {
    const links = [...list.querySelectorAll("a")];
    const focusedIndex = links.indexOf(document.activeElement as HTMLAnchorElement);
    if (event.key === "Escape") {
      close();
      input.focus();
    } else if (event.key === "Enter" && focusedIndex < 0) links[0]?.click();
    else if (event.key === "ArrowDown") links[Math.min(focusedIndex + 1, links.length - 1)]?.focus();
    else if (event.key === "ArrowUp") (links[focusedIndex - 1] ?? input).focus();
    else return;
    event.preventDefault();
  });
  list.addEventListener("click", close);
  box.addEventListener("focusout", ({ relatedTarget }) => {
    if (!(relatedTarget instanceof Node) || !box.contains(relatedTarget)) close();
  });
  input.addEventListener("focus", () => void show());
}

function renderResult({ at, chapter, heading }: SearchIndexEntry): HTMLLIElement {
  const line = document.createElement("li");
  const link = document.createElement("a");
  link.href = at.replace(/#top$/, "");
  const small = document.createElement("small");
  small.textContent = heading === chapter ? "" : chapter;
  link.append(heading, small);
  line.append(link);
  return line;
}

/** Keeps the language links pointing at the current heading. */
function syncLanguageLinks(): void {
  const links = document.querySelectorAll<HTMLAnchorElement>(".languages a");
  const update = (): void => {
    for (const link of links) link.hash = location.hash;
  };
  addEventListener("hashchange", update);
  update();
}
