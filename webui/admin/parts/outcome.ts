// Sentence about one act on many things: how many were done, and which were refused, with the reason.
import type { DoneView } from "../../../daemon/http/schemas/acts.ts";
import type { Key, Values } from "../../../daemon/words/index.ts";

interface Words {
  readonly say: <K extends Key>(key: K, ...values: Values<K>) => string;
}

const mostNamed = 3;

/** Sentence about what an undo could not bring back; undefined: it brought back everything. */
export function notUndone(words: Words, answers: readonly DoneView[]): string | undefined {
  const failed = answers.flatMap((answer) => answer.failed);
  return failed.length === 0 ? undefined : outcomeOf(words, { done: [], failed }, () => "");
}

/** Writes the result of an act on many things; it names the first refusals and counts the rest. */
export function outcomeOf(
  { say }: Words,
  { done, failed }: DoneView,
  sentence: (n: number) => string,
): string {
  const first = done.length > 0 || failed.length === 0 ? sentence(done.length) : undefined;
  if (failed.length === 0) return first ?? "";
  const named = failed.slice(0, mostNamed).map(({ name, sentence }) => `${name} (${sentence})`);
  const more = failed.length > mostNamed ? [say("acts.and-more", { n: failed.length - mostNamed })] : [];
  return [first, say("acts.failed", { n: failed.length, list: [...named, ...more].join(", ") })]
    .filter((part) => part !== undefined)
    .join(" ");
}
