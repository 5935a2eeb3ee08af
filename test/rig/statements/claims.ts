// Turns the boxes' findings and mails into claims. A mail carries no code, so its subject is looked up among
// the product's English sentences.
import type { FindingView } from "#features/diagnosis/routes/status.ts";
import { en } from "#words/en.ts";
import type { Mail, Reading } from "./observations.ts";

const findBoxNames = (text: string): string[] => [...new Set(text.match(/\bbox\d+\b/g))].sort();

/** Makes one claim of an urgent finding for each box that found it. `names` maps the boxes' ids to their names. */
export function toClaims(
  findings: readonly FindingView[],
  reader: string,
  names: ReadonlyMap<string, string>,
): Reading["claims"] {
  const unchecked = findings.filter(({ code }) => code === "box-unchecked").map(({ subject }) => subject);
  return findings
    .filter(({ level }) => level === "needs")
    .flatMap(({ code, subject = "", sentence, boxes }) =>
      (boxes?.map((id) => names.get(id) ?? id) ?? [reader]).map((finder) => ({
        code,
        // "On box1, box2: …" names all that found it, and each has a claim of its own.
        boxes: findBoxNames(`${finder} ${subject} ${sentence.replace(/^On [^:]+: /, "")}`),
        sentence,
        ...(unchecked.includes(finder) ? { isRecorded: true } : {}),
      })),
    );
}

const toPattern = (text: string): RegExp =>
  new RegExp(
    `${text
      .split(/\{\w+\}/)
      .map(escapeRegExp)
      .join(".+")}$`,
  );

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");

/** The longest wording comes first, because "{name} doesn't answer." also fits "The box {name} doesn't answer." */
const wordings = Object.entries(en)
  .flatMap(([key, text]) => {
    const code = key === "findings.outage" ? "box-cut-off" : /^doctor\.([\w-]+)$/.exec(key)?.[1];
    const forms: readonly string[] = typeof text === "string" ? [text] : Object.values(text);
    return code === undefined ? [] : forms.map((form) => ({ code, form }));
  })
  .map(({ code, form }) => ({ code, pattern: toPattern(form), length: form.replace(/\{\w+\}/g, "").length }))
  .filter(({ length }) => length > 0)
  .sort((a, b) => b.length - a.length);

export function toMail(subject: string, at: number): Mail {
  const [, solved] = subject.split(en["mail.incident.over"].replace("{sentence}", ""));
  const sentence = solved ?? subject;
  const code = wordings.find(({ pattern }) => pattern.test(sentence))?.code ?? "unknown";
  return { at, isSolved: solved !== undefined, code, boxes: findBoxNames(sentence), sentence };
}
