// French texts of the undo.

import type { Translation } from "#words/shape.ts";
import type { undo as english } from "./undo.en.ts";

export const undo: Translation<typeof english> = {
  "cli.help.undo": "Annuler votre dernière modification",
  "cli.undo.done": "Votre dernière modification est annulée.",
  "audit.undone": "{by} a annulé cette modification : {sentence}",
};
