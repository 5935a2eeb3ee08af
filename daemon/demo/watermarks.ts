// The demo school stamps its exam papers.
import type { Rule } from "#domain/limits/print-rule.ts";

/** The title of a document that waits for a teacher, and that the rule stamps. */
export const examPaperTitle = "Épreuve commune de seconde";

export const examPaperRule: Rule = {
  id: "epreuves",
  title: "Épreuves en filigrane",
  when: { title: "Épreuve*" },
  action: { do: "watermark", message: "Ne pas diffuser", diagonal: true },
};
