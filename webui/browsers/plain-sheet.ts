// Makes the plain twin of a built style sheet, for browsers that lack `:has()` or the unit `dvh`.
import { parse } from "postcss";
import type { Marker } from "../shared/older-browsers/plain-styles.ts";
import { toPlainSelectors } from "./plain-selectors.ts";
import { parseSelectors } from "./selector-syntax.ts";

export const findMantineClasses = (text: string): string[] => text.match(/\bm_[\da-f]{6,8}\b/g) ?? [];

/** Leaves out the rules of Mantine's components that the app does not contain. */
export function toPlainSheet(css: string, usedClasses: ReadonlySet<string>, markers: Marker[]): string {
  const sheet = parse(css);
  sheet.walkRules((rule) => {
    if (rule.parent && "name" in rule.parent && String(rule.parent.name).endsWith("keyframes")) return;
    const selectors = isUnused(rule.selector, usedClasses) ? [] : toPlainSelectors(rule.selector, markers);
    // Safari before 15.4 drops a whole rule if one of its selectors has `:focus-visible`.
    for (const group of Map.groupBy(selectors, (selector) => selector.includes(":focus-visible")).values())
      rule.cloneBefore({ selector: group.join() });
    rule.remove();
  });
  sheet.walkDecls((declaration) => {
    declaration.value = declaration.value.replaceAll(/(\d)dvh\b/g, "$1vh");
    if (declaration.prop === "overflow-wrap" && declaration.value === "anywhere")
      declaration.assign({ prop: "word-break", value: "break-word" });
  });
  return sheet.toString();
}

/** Says whether each selector of a list needs one of Mantine's classes that no script sets. */
export const isUnused = (list: string, usedClasses: ReadonlySet<string>): boolean =>
  parseSelectors(list).every((tokens) =>
    tokens.some((token) => token.startsWith(".m_") && !usedClasses.has(token.slice(1))),
  );
