// The headline over a list of findings. Nothing else says that everything works.
import { type Language, say } from "../say.ts";

export function summarizeFindings(
  language: Language,
  findings: readonly { readonly level: "needs" | "advice" }[],
): string {
  const n = findings.filter(({ level }) => level === "needs").length;
  if (n > 0) return say(language, "findings.needs", { n });
  return say(language, findings.length > 0 ? "findings.advice" : "findings.none");
}
