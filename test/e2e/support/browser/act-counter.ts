// Counts what a person does on a page, from the page's own events.
import type { Page } from "playwright-core";

/**
 * Every click is an act, and so is every field that gets text, a choice or a file. A click that the browser or a
 * script passes on, as from a label to its checkbox, belongs to the click before it.
 */
const listen = (watchedText: string): string => `{
  let field;
  let isSameClick = false;
  const report = (kind, target) => reportAct(kind + " " + (target.labels?.[0] ?? target).textContent.slice(0, 40));
  addEventListener("click", ({ target, isTrusted }) => {
    field = undefined;
    if (isTrusted && !isSameClick) report("click", target);
    isSameClick = isTrusted && target.closest("label")?.control != null;
  }, true);
  addEventListener("input", ({ target }) => {
    if (target === field || ["checkbox", "radio"].includes(target.type)) return;
    field = target;
    report("fill", target);
  }, true);
  new MutationObserver(() => {
    if (document.body?.textContent.includes(${JSON.stringify(watchedText)})) reportText();
  }).observe(document, { childList: true, subtree: true });
}`;

/** Lists the acts on a page from its first load on, and notices if it ever shows `watchedText`. */
export async function watchAdministrator(page: Page, watchedText: string) {
  const acts: string[] = [];
  let showedText = false;
  await page.exposeFunction("reportAct", (act: string) => void acts.push(act));
  await page.exposeFunction("reportText", () => {
    showedText = true;
  });
  await page.addInitScript(listen(watchedText));
  return { acts: acts as readonly string[], showedText: () => showedText };
}
