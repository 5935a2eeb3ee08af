// Formats the lists of print options and their values, for text screens and two-line displays.

import { type Language, say } from "#words/index.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import type { ChoiceEntry, ScreenOf } from "../screen.ts";

/** Names the options that are set, or says that none is. */
export const summarizeOptions = (language: Language, chosen: readonly ChoiceEntry[]): string =>
  chosen.map(({ option, value }) => optionValueLabel(language, option, value)).join(", ") ||
  say(language, "option.auto");

/** Draws a page of choices as lines of text. */
export const choiceLines = (
  { option, entries, page, pages }: ScreenOf<"choices">,
  language: Language,
): string[] => [
  `${option === undefined ? say(language, "option.title") : optionLabel(language, option)}${pages > 1 ? ` (${page}/${pages})` : ""}`,
  "",
  ...entries.map((entry, index) => {
    const lead =
      option === undefined ? optionLabel(language, entry.option).padEnd(18) : entry.chosen ? "[x]" : "[ ]";
    return `  ${index + 1}  ${lead} ${optionValueLabel(language, entry.option, entry.value).slice(0, 50)}`;
  }),
];

/**
 * Draws a page of print options for a two-line display. For each option it shows the digit key and the
 * option's name, then the option's value.
 */
export const choiceSentences = (
  { option, entries }: ScreenOf<"choices">,
  language: Language,
): (readonly [name: string, value: string])[] =>
  entries.map((entry, index) => [
    `${index + 1} ${optionLabel(language, entry.option)}`,
    `${option !== undefined && entry.chosen ? "> " : ""}${optionValueLabel(language, entry.option, entry.value)}`,
  ]);
