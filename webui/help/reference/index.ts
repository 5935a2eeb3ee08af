// The references that the build appends to two chapters. They follow from the code, so they are not committed.
import type { Language } from "#words/index.ts";
import type { References } from "../book.ts";
import { commandReference } from "./commands.ts";
import { settingsReference } from "./settings.ts";

export function generateReferences(language: Language): References {
  return { commands: commandReference(language), settings: settingsReference(language) };
}
