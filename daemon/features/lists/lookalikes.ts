// Finds the accounts that a list lacks, and that may be those of its newcomers under another name: Smith has become
// Smith-Carter, or Carter. A likeness proves nothing, so the operator is asked.
import { listNameWords } from "#domain/people/person-names.ts";
import type { User } from "#domain/people/user.ts";
import { inTurns } from "#runtime/event-loop.ts";

interface Person {
  readonly name: string;
  readonly department?: string | undefined;
}

/** Where more people than this have left, two who share a word of their names do so by chance. */
const maxLeavers = 20;
/** Longer names are compared only as a whole. */
const maxWords = 6;

const toKey = (words: readonly string[]): string => words.toSorted().join(" ");

/** Lists a name without each of its words in turn, as long as two are left. */
const listShortened = (words: readonly string[]): string[] =>
  words.length < 3 || words.length > maxWords ? [] : words.map((_, i) => toKey(words.toSpliced(i, 1)));

export const sharesWord = (a: string, b: string): boolean =>
  listNameWords(a).some((word) => listNameWords(b).includes(word));

/**
 * Returns a function that lists the accounts which resemble a newcomer. Anywhere, those are the ones whose name has a
 * word more or less, or other spaces. Among the leavers whose classmates are in the newcomer's class, one shared word
 * is enough. `found` are the accounts that the list has, with the class that it gives them.
 */
export async function indexLookalikes(
  unlisted: readonly User[],
  found: readonly { readonly user: User; readonly department?: string | undefined }[],
): Promise<(newcomer: Person) => readonly User[]> {
  const byKey = new Map<string, User[]>();
  for await (const user of inTurns(unlisted)) {
    const words = listNameWords(user.name);
    const keys = [
      `letters ${words.join("")}`,
      `whole ${toKey(words)}`,
      ...listShortened(words).map((key) => `shortened ${key}`),
    ];
    for (const key of keys) byKey.getOrInsert(key, []).push(user);
  }
  const leaversByClass = new Map<string | undefined, User[]>();
  const absentByClass = Map.groupBy(unlisted, ({ department }) => department);
  for await (const [former, stayers] of inTurns(Map.groupBy(found, ({ user }) => user.department))) {
    const absent = absentByClass.get(former) ?? [];
    // Those who are absent from a list of only a few of their class have not left.
    if (absent.length > Math.min(stayers.length, maxLeavers)) continue;
    for (const now of new Set(stayers.map(({ department }) => department)))
      leaversByClass.getOrInsert(now, []).push(...absent);
  }
  return ({ name, department }) => {
    const words = listNameWords(name);
    if (words.length === 0) return [];
    const keys = [
      `letters ${words.join("")}`,
      `shortened ${toKey(words)}`,
      ...listShortened(words).map((key) => `whole ${key}`),
    ];
    const leavers = leaversByClass.get(department) ?? [];
    const near = leavers.length > maxLeavers ? [] : leavers.filter((user) => sharesWord(user.name, name));
    return [...new Set([...keys.flatMap((key) => byKey.get(key)?.slice(0, maxLeavers) ?? []), ...near])];
  };
}
