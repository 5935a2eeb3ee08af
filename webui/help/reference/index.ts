// The texts that the build appends to three chapters. They follow from other files, so they are not committed.
import type { Language } from "#words/index.ts";
import type { References } from "../book.ts";
import { readChangelog } from "./changelog.ts";
import { commandReference } from "./commands.ts";
import { settingsReference } from "./settings.ts";

export function generateReferences(language: Language): References {
  return {
    commands: commandReference(language),
    settings: settingsReference(language),
    ...(language === "en" && { changelog: readChangelog() }),
  };
}
