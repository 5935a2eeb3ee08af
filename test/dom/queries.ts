// Finds elements by role, label and text, by the rules of Playwright's locators.
import { isUndisplayed, isVisible } from "./styles.ts";

export type Pattern = string | RegExp;

export interface TextOptions {
  readonly exact?: boolean;
}

export interface RoleOptions extends TextOptions {
  readonly name?: Pattern;
  readonly level?: number;
  readonly checked?: boolean;
  readonly pressed?: boolean;
  readonly disabled?: boolean;
}

/** The elements that have a role without naming it. */
const implicitRoles: Readonly<Record<string, string>> = {
  article: "article",
  banner: "header:not(main *, section *, article *)",
  button: "button, input[type=submit], input[type=file]",
  cell: "td",
  checkbox: "input[type=checkbox]",
  columnheader: "thead th",
  combobox: "select, input[list]",
  definition: "dd",
  form: "form",
  group: "fieldset, details",
  heading: "h1, h2, h3, h4, h5, h6",
  img: "img",
  link: "a[href]",
  list: "ul, ol",
  listitem: "li",
  main: "main",
  navigation: "nav",
  option: "option",
  paragraph: "p",
  progressbar: "progress",
  radio: "input[type=radio]",
  region: "section[aria-label], section[aria-labelledby]",
  row: "tr",
  searchbox: "input[type=search]",
  status: "output",
  table: "table",
  textbox: "textarea, input:not([type=checkbox], [type=radio], [type=file], [type=search])",
};

export const findAll = (root: HTMLElement, selector: string): HTMLElement[] => [
  ...root.querySelectorAll<HTMLElement>(selector),
];

const collapseSpaces = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

export function matchesText(text: string, pattern: Pattern, { exact = false }: TextOptions = {}): boolean {
  const shown = collapseSpaces(text);
  if (typeof pattern !== "string") return pattern.test(text) || pattern.test(shown);
  const wanted = collapseSpaces(pattern);
  return exact ? shown === wanted : shown.toLowerCase().includes(wanted.toLowerCase());
}

export const isDisabled = (element: HTMLElement): boolean =>
  element.closest("[disabled], [aria-disabled=true]") !== null;

export const isChecked = (element: HTMLElement): boolean =>
  "checked" in element ? element.checked === true : element.getAttribute("aria-checked") === "true";

const isElement = (node: Node): node is HTMLElement => node.nodeType === node.ELEMENT_NODE;

/** Returns what a screen reader says of a node's content, with `gap` around each element. */
function readAloud(node: Node, gap: string): string {
  let text = "";
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (!isElement(child)) text += child.nodeValue;
    else if (child.getAttribute("aria-hidden") !== "true" && !isUndisplayed(child))
      text +=
        gap + (child.getAttribute("aria-label") ?? child.getAttribute("alt") ?? readAloud(child, gap)) + gap;
  }
  return text;
}

/** Returns the displayed texts and the labels inside a node, one to a line. */
export function readAllText(node: Node): string {
  if (!isElement(node)) return `${node.nodeValue}\n`;
  if (isUndisplayed(node)) return "";
  return (
    (node.getAttribute("aria-label")?.concat("\n") ?? "") + [...node.childNodes].map(readAllText).join("")
  );
}

function readLabels(element: HTMLElement, read: (label: Element) => string): string[] {
  const ids = element.getAttribute("aria-labelledby")?.split(" ") ?? [];
  const named = ids.flatMap((id) => element.ownerDocument.getElementById(id) ?? []);
  if (named.length > 0) return named.map(read);
  const own = element.getAttribute("aria-label");
  if (own) return [own];
  if (!["input", "select", "textarea", "button"].includes(element.localName)) return [];
  const beside = element.id === "" ? [] : findAll(element.ownerDocument.body, `label[for="${element.id}"]`);
  return [...new Set([...beside, element.closest("label")])].flatMap((label) => (label ? [read(label)] : []));
}

function readName(element: HTMLElement, gap: string): string {
  const caption =
    ["fieldset", "table"].includes(element.localName) && element.querySelector("legend, caption");
  return (
    readLabels(element, (label) => readAloud(label, gap)).join(" ") ||
    readAloud(caption || element, gap).trim() ||
    (element.getAttribute("alt") ??
      element.getAttribute("title") ??
      element.getAttribute("placeholder") ??
      "")
  );
}

export function findByRole(root: HTMLElement, role: string, options: RoleOptions = {}): HTMLElement[] {
  const { name, level, checked, pressed, disabled } = options;
  return findAll(root, [`[role=${role}]`, implicitRoles[role] ?? []].flat().join(", ")).filter(
    (element) =>
      (element.getAttribute("role") ?? role) === role &&
      (level === undefined || element.localName === `h${level}`) &&
      (checked === undefined || isChecked(element) === checked) &&
      (pressed === undefined || element.getAttribute("aria-pressed") === String(pressed)) &&
      (disabled === undefined || isDisabled(element) === disabled) &&
      // Only layout tells whether two elements are separated by a space, so both readings count.
      (name === undefined || [" ", ""].some((gap) => matchesText(readName(element, gap), name, options))) &&
      isVisible(element) &&
      element.closest("[aria-hidden=true]") === null,
  );
}

export const findByLabel = (root: HTMLElement, label: Pattern, options?: TextOptions): HTMLElement[] =>
  findAll(root, "input, select, textarea, button, [aria-label], [aria-labelledby]").filter((element) =>
    readLabels(element, ({ textContent }) => textContent ?? "").some((text) =>
      matchesText(text, label, options),
    ),
  );

/** Returns the innermost elements whose text matches. */
export function findByText(root: HTMLElement, pattern: Pattern, options?: TextOptions): HTMLElement[] {
  const found: HTMLElement[] = [];
  const visit = (node: Node): string => {
    if (!isElement(node)) return node.nodeValue ?? "";
    if (node.localName === "style" || node.localName === "head") return "";
    const foundBefore = found.length;
    let text = "";
    for (let child = node.firstChild; child !== null; child = child.nextSibling) text += visit(child);
    if (found.length === foundBefore && matchesText(text, pattern, options)) found.push(node);
    return text;
  };
  visit(root);
  return found;
}
