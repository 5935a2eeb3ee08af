// Describes the result of a bulk action: how many items succeeded, and which were refused and why.
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { Problem } from "#shared/api.ts";
import type { Key, Values } from "#words/index.ts";

interface Words {
  readonly say: <K extends Key>(key: K, ...values: Values<K>) => string;
}

const maxListed = 3;

/** Describes the items that an undo could not restore. Returns undefined if it restored them all. */
export function describeUndoFailures(words: Words, responses: readonly BulkResultView[]): string | undefined {
  const failed = responses.flatMap((response) => response.failed);
  return failed.length === 0 ? undefined : describeOutcome(words, { done: [], failed }, () => "");
}

/** Describes the result of a bulk action, naming the first few refused items and counting the rest. */
export function describeOutcome(
  { say }: Words,
  { done, failed }: BulkResultView,
  sentence: (n: number) => string,
): string {
  const successText = done.length > 0 || failed.length === 0 ? sentence(done.length) : undefined;
  if (failed.length === 0) return successText ?? "";
  return [successText, say("acts.failed", { n: failed.length, list: formatFailures({ say }, failed) })]
    .filter((part) => part !== undefined)
    .join(" ");
}

export function formatFailures({ say }: Words, failed: BulkResultView["failed"]): string {
  const listed = failed.slice(0, maxListed).map(({ name, sentence }) => `${name} (${sentence})`);
  const remainder = failed.length > maxListed ? [say("acts.and-more", { n: failed.length - maxListed })] : [];
  return [...listed, ...remainder].join(", ");
}

/** Throws if an undo left something as it was, so that the toast stays and names it. */
export function assertUndone(words: Words, responses: readonly BulkResultView[]): void {
  const detail = describeUndoFailures(words, responses);
  if (detail !== undefined) throw new Problem({ code: "not-undone", status: 409, detail });
}
