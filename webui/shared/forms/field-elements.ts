// Reads the fields of a form from the page, so that whatever component draws one, it is checked and kept.

export type FieldElement = HTMLInputElement;

/** Text areas and drop-downs have all that is used of an input. Anything can be a field that names a mistake. */
export const listFields = (root: ParentNode): FieldElement[] => [
  ...root.querySelectorAll<FieldElement>("input:not([type=hidden]), textarea, select, [data-mistake]"),
];

/** A label's first node leaves out the star of a required field. */
export const labelOf = (field: FieldElement): string =>
  field.labels?.[0]?.firstChild?.textContent || field.getAttribute("aria-label") || "";

/** Whether a field takes text from the keyboard. */
export const isTyped = (field: FieldElement): boolean =>
  field.matches("textarea, input:not([type=checkbox]):not([type=radio]):not([type=file])") && !field.readOnly;

/** The element that holds a field with its label and messages. */
export const frameOf = (field: Element): Element =>
  field.closest(".mantine-InputWrapper-root, .mantine-Checkbox-root") ?? field.parentElement ?? field;

/** Whether the field's own component shows an error. */
export const showsError = (field: Element): boolean =>
  frameOf(field).querySelector(".mantine-InputWrapper-error:not([data-added])") !== null;
