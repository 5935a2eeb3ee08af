// Says what to do about a finding, to somebody who has no command line.
import { fill, isKey, type Language, say } from "#words/say.ts";
import type { FindingView } from "./routes.ts";

const shellCommand = /\b(quoin|apt|np[mx]|chmod|\w+ctl) [a-z]| --?[a-z]/;

/**
 * Explains a finding for the inbox and for mails. Remedies are written for `quoin doctor`, so one that contains a
 * shell command is replaced by a sentence for the console.
 */
export function explainFinding(
  language: Language,
  { code, remedy }: Pick<FindingView, "code" | "remedy">,
): string {
  const key = `home.why.${code}`;
  if (isKey(key)) return fill(language, key, {});
  return shellCommand.test(remedy) ? say(language, "home.why.machine") : remedy;
}
