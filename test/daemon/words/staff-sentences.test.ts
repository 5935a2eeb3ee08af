// Tests that nothing which the console says of a job speaks to the job's owner.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toUnprintedQuestion } from "#domain/jobs/job-question.ts";
import { releaseRefusalCodes } from "#domain/jobs/release-refusals.ts";
import type { Refusal, RefusalCode } from "#domain/refusal.ts";
import { describePlaceToStaff } from "#features/jobs/job-view.ts";
import { delaySentence } from "#words/printing/progress.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { refusals } from "#words/problems/refusals.ts";
import { staffSentence } from "#words/problems/staff-sentence.ts";

/** The second person. French shows an imperative by its ending; English advice begins with one of these verbs. */
const addressing = {
  en: /\b[Yy]ou(rs?|rself)?\b|(^|[.:] )(Add|Ask|Change|Check|Choose|Fill|Open|Pay|Please|Print|Save|Send|Try|Type|Use)\b/,
  fr: /\b(vous|votre|vos|vôtre|(?!assez|chez)\p{L}+ez)\b/iu,
} as const;
const languages = ["en", "fr"] as const;

const questions: readonly RefusalCode[] = [
  "copier-code-missing",
  "job-sent-twice",
  "job-waited-too-long",
  "pool-stopped",
];
const documentCodes = (Object.keys(refusals) as RefusalCode[]).filter((code) => code.startsWith("document-"));
const sampleFacts: Readonly<Record<string, string>> = {
  conditions: "[]",
  function: "copy",
  resized: "",
  effect: "",
};

/** One refusal for each message of each code that can keep a job from printing. */
const samples = [...releaseRefusalCodes, ...documentCodes, ...questions].flatMap((refused) =>
  refusals[refused].sentences.map(({ needs }) => {
    const facts = Object.fromEntries(needs.map((name) => [name, sampleFacts[name] ?? 2]));
    return { refused, with: facts } as Refusal;
  }),
);

test("staff read every reason for which a job can be refused in the third person, without advice for its owner", () => {
  const unprinted = (["box", "owner"] as const).map((resentBy) =>
    toUnprintedQuestion({ printer: "Hall", causes: ["media-jam"], resentBy }),
  );
  for (const language of languages) {
    const isWrong = (sentence: string): boolean =>
      addressing[language].test(sentence) || /[{}]/.test(sentence);
    const write = (toSentence: typeof staffSentence): string[] =>
      [...samples, ...unprinted].map(
        (refusal) => `${toSentence(language, refusal, "EUR")} <${refusal.refused}>`,
      );
    assert.deepEqual(write(staffSentence).filter(isWrong), []);
    assert.ok(write(refusalSentence).filter(isWrong).length > 50, "the owner's sentences are recognised");
  }
});

test("staff read a job's place in a printer's line in the third person", () => {
  for (const language of languages)
    for (const state of ["waiting", "stopped"] as const)
      for (const ahead of [undefined, 1, 2])
        for (const reasons of [[], ["media-jam"]]) {
          const sentence = delaySentence(language, { state, ahead, reasons }, describePlaceToStaff);
          assert.doesNotMatch(sentence ?? assert.fail(), addressing[language]);
        }
});
