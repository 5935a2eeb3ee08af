// Says which fields a draft keeps, reads them, and fills them in again as a person would. What a draft restores is
// thus always in sight, and goes through the field's own checks.
import { useId, useLayoutEffect } from "react";
import { type FieldElement, labelOf, listFields } from "./field-elements.ts";

interface Choice {
  readonly value: unknown;
  readonly restore: (json: string) => void;
}

/** The lists whose value is not the text in their input, by the id in `data-choice`. */
const choices = new Map<string, Choice>();

/** Returns the property with which a drop-down or a list of tags takes part in its form's draft. */
export function useKeptChoice<Value>(value: Value, change: (value: Value) => void) {
  const id = useId();
  useLayoutEffect(() => {
    choices.set(id, { value, restore: (json) => change(JSON.parse(json)) });
    return () => void choices.delete(id);
  });
  return { "data-choice": id };
}

const choiceOf = (field: FieldElement): Choice | undefined => choices.get(field.dataset["choice"] ?? "");

const neverKept =
  "[type=password], [type=file], [type=search], button, div, fieldset, .mantine-PasswordInput-innerInput, [autocomplete$=password], [autocomplete=one-time-code]";
/** Matched against a field's name and label, so that a new field for a secret is left out without being marked. */
const secretNames = /pass|secret|token|jeton|proof|\bpin\b|code|key|clé|card|carte|communit|^(number|word) /i;
/** An address with a password in it, or a key. */
const secretValues = /\/\/[^/\s]*:[^/\s]*@|PRIVATE KEY/;

function isKept(field: FieldElement): boolean {
  if (field.matches(neverKept) || field.closest("[data-no-draft]")) return false;
  if (choiceOf(field) || field.matches("select, [type=checkbox], [data-amount]")) return true;
  if (field.type === "radio") return radiosOf(field)[0] === field;
  // The text in a list's input is only a search.
  if (field.readOnly || field.matches(".mantine-Select-input, .mantine-PillsInputField-field, [data-type]"))
    return false;
  const name = field.dataset["path"] ?? field.dataset["part"] ?? "";
  return !secretNames.test(`${name} ${labelOf(field)}`) && !secretValues.test(field.value);
}

/** The first button of a group of radio buttons stands for the group. */
export const listKeptFields = (form: ParentNode): FieldElement[] => listFields(form).filter(isKept);

export const radiosOf = (radio: FieldElement): FieldElement[] =>
  listFields(radio.form ?? document).filter(({ type, name }) => type === "radio" && name === radio.name);

const nameOption = (radio: FieldElement): string => `${radio.value} ${radio.labels?.[0]?.textContent}`;

export function readField(field: FieldElement): string {
  const choice = choiceOf(field);
  if (choice) return JSON.stringify(choice.value ?? null);
  if (field.type === "checkbox") return String(field.checked);
  if (field.type !== "radio") return field.value;
  const chosen = radiosOf(field).find(({ checked }) => checked);
  return chosen ? nameOption(chosen) : "";
}

/** Returns false if the field does not offer the value, or not yet. */
export function writeField(field: FieldElement, value: string): boolean {
  const choice = choiceOf(field);
  if (choice) choice.restore(value);
  else if (field.type === "checkbox") field.click();
  else if (field.type === "radio") {
    const radio = radiosOf(field).find((each) => nameOption(each) === value);
    if (!radio) return false;
    radio.click();
  } else {
    const isSelect = field.localName === "select";
    if (isSelect && ![...field.querySelectorAll("option")].some((each) => each.value === value)) return false;
    // React ignores a value that was set through the element's own property.
    Reflect.set(Object.getPrototypeOf(field), "value", value, field);
    field.dispatchEvent(new Event(isSelect ? "change" : "input", { bubbles: true }));
    // This closes the suggestions that typing has opened.
    if (field.matches(".mantine-Autocomplete-input"))
      field.dispatchEvent(new Event("focusout", { bubbles: true }));
  }
  return true;
}
