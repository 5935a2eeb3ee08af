// Finds what is wrong in a form before it is sent, and says what to type instead. A field states its rules by the
// attributes of HTML, and any other mistake as a sentence in `data-mistake`.
import type { MouseEvent } from "react";
import type { Words } from "../languages/words.tsx";
import { type FieldElement, isTyped, labelOf, listFields } from "./field-elements.ts";

export interface Mistake {
  readonly field: FieldElement;
  readonly sentence: string;
}

/** The property with which a field names its mistake, if it has one. */
export const mistakeOf = (sentence: string | false | undefined) => ({
  "data-mistake": sentence || undefined,
});

export const listMistakes = (root: ParentNode, words: Words): Mistake[] =>
  listFields(root).flatMap((field) => {
    const sentence = field.matches(":disabled") ? undefined : describeMistake(field, words);
    return sentence ? [{ field, sentence }] : [];
  });

function describeMistake(field: FieldElement, { say, calendarDay }: Words): string | undefined {
  const { dataset, validity, type, min, max, minLength, title } = field;
  if (dataset["mistake"]) return dataset["mistake"];
  if (validity.badInput) return say("page.date.incomplete");
  if (type === "checkbox") return validity.valueMissing ? say("mistake.unticked") : undefined;
  if (type === "radio")
    return validity.valueMissing && isFirstOption(field) ? say("mistake.options") : undefined;
  const text = type === "password" ? field.value : field.value.trim();
  if (text === "") {
    if (!field.matches("[required], [aria-required=true]")) return undefined;
    if (!isTyped(field) || field.matches(".mantine-Select-input")) return say("mistake.options");
    const label = labelOf(field);
    return label ? say("mistake.empty", { label }) : say("mistake.missing");
  }
  if (text.length < minLength) return say("mistake.too-short", { n: minLength });
  if (validity.typeMismatch)
    return type === "email" ? say("mistake.email") : say("mistake.like", { example: "https://example.org" });
  if (validity.patternMismatch) return title || say("mistake.characters");
  const isDay = type.startsWith("date");
  if (validity.rangeUnderflow && isDay)
    return say("mistake.too-early", { day: calendarDay(min.slice(0, 10)) });
  if (validity.rangeOverflow && isDay) return say("mistake.too-late", { day: calendarDay(max.slice(0, 10)) });
  return validity.valid ? undefined : say("mistake.other");
}

const isFirstOption = (radio: FieldElement): boolean =>
  (radio.closest("[role=radiogroup]")?.querySelector("input") ?? radio) === radio;

/**
 * Returns the click handler of a button that acts on fields outside a form. A half-typed date or a
 * mistyped amount reads as an empty field, so the handler points at such a field instead.
 */
export const ifFieldsAreReadable =
  (act: () => void) =>
  ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const unreadable = listFields(currentTarget.closest("[role=dialog]") ?? document).find(
      (field) => field.dataset["mistake"] || field.validity.badInput,
    );
    if (!unreadable) act();
    else unreadable.focus();
  };
