// Decides what the pages' style sheets hide in a window of a given size. jsdom's own cascade would take most
// of a test's time, so it gets no style sheets, and only their `display` is read here.
import { readFileSync } from "node:fs";
import { findBuiltFile } from "./scripts.ts";

export interface Size {
  readonly width: number;
  readonly height: number;
}

interface DisplayRule {
  readonly selector: string;
  readonly media: readonly string[];
  readonly hides: boolean;
}

/** The rules of all loaded sheets in their order, by the class that an element needs for them to match. */
const rulesByClass = new Map<string, DisplayRule[]>();
const loadedSheets = new Set<string>();

export function loadStyleSheet(path: string): void {
  if (loadedSheets.has(path)) return;
  loadedSheets.add(path);
  const blocks: string[] = [];
  for (const [, text = "", brace] of readFileSync(findBuiltFile(path), "utf8").matchAll(/([^{}]*)([{}])/g)) {
    if (brace === "{") {
      blocks.push(text.trim());
      continue;
    }
    const selectors = blocks.pop() ?? "";
    const display = /(?:^|;)display:([\w-]+)/.exec(text)?.[1];
    if (display === undefined) continue;
    const media = blocks.filter((block) => block.startsWith("@media")).map((block) => block.slice(6));
    for (const selector of selectors.split(/,(?![^(]*\))/)) {
      const name = /\.([\w-]+)[^ >+~]*$/.exec(selector.replaceAll(/\([^)]*\)/g, ""))?.[1];
      if (name === undefined || /::|:before|:after|:hover/.test(selector)) continue;
      rulesByClass.set(name, [
        ...(rulesByClass.get(name) ?? []),
        { selector, media, hides: display === "none" },
      ]);
    }
  }
}

/** Evaluates a media query for a light screen with reduced motion. */
export function matchesMedia(query: string, size: Size): boolean {
  const [, negated] = /^\s*not all and (.*)/.exec(query) ?? [];
  if (negated !== undefined) return !matchesMedia(negated, size);
  const reduced = query.replaceAll(/\(([^()]*)\)/g, (_, inner: string) => ` ${matchesMedia(inner, size)} `);
  if (reduced !== query) return matchesMedia(reduced, size);
  return query
    .split(/,| or /)
    .some((choice) => choice.split(" and ").every((feature) => hasFeature(feature.trim(), size)));
}

function hasFeature(feature: string, size: Size): boolean {
  if (feature.startsWith("not ")) return !hasFeature(feature.slice(4).trim(), size);
  if (feature.startsWith("orientation")) return feature.endsWith("portrait") === size.height >= size.width;
  const [, side, figure, em] = /(width|height)\D*([\d.]+)(r?em)?/.exec(feature) ?? [];
  if (side !== "width" && side !== "height") return /^(true|screen)$|: ?(reduce|light)$/.test(feature);
  const pixels = Number(figure) * (em === undefined ? 1 : 16);
  return /min-|>/.test(feature) ? size[side] >= pixels : size[side] <= pixels;
}

/** Tells whether the element itself is not displayed, whatever its ancestors are. */
export function isUndisplayed(element: HTMLElement): boolean {
  if (element.hidden || /(^| )(display: none|visibility: hidden)/.test(element.getAttribute("style") ?? ""))
    return true;
  if (element.localName === "style" || element.getAttribute("type") === "hidden") return true;
  const parent = element.parentElement;
  if (parent?.localName === "details" && !parent.hasAttribute("open") && element.localName !== "summary")
    return true;
  const { innerWidth: width = 0, innerHeight: height = 0 } = element.ownerDocument.defaultView ?? {};
  const applies = ({ selector, media }: DisplayRule): boolean =>
    media.every((query) => matchesMedia(query, { width, height })) && element.matches(selector);
  return (element.getAttribute("class") ?? "").split(" ").some((name) => {
    const rules = rulesByClass.get(name) ?? [];
    return rules.some(({ hides }) => hides) && rules.findLast(applies)?.hides === true;
  });
}

export const isVisible = (element: HTMLElement | null): boolean =>
  element === null || (!isUndisplayed(element) && isVisible(element.parentElement));
