// Finds erased people in texts, by salted hashes of their logins, names and mail addresses.

import { hash } from "node:crypto";
import { type Actor, bareLoginOf } from "#domain/access/actor.ts";
import { type UserId, uuidTimeOf } from "#domain/ids.ts";
import type { Erasure, IdentifierHashes } from "#domain/people/erasure.ts";
import { maxClockSkewMs } from "#domain/people/login-spans.ts";
import type { LoginSpan } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";

/**
 * A login identifies one person in the ledger. A name may be shared by several people, so it is matched only
 * in free text. `start` is the first part of a distinctive spelling, which saves hashing most phrases of a text.
 */
type MarkKind = "login" | "name" | "ambiguous" | "distinctive" | "start";

const hashIdentifier = (salt: string, kind: MarkKind, word: string): string =>
  hash(
    "sha256",
    JSON.stringify(kind === "login" ? [salt, foldForSearch(word)] : [salt, foldForSearch(word), kind]),
    "base64url",
  ).slice(0, 22);

/** How surely a person's words mean that person. */
export interface Spellings {
  /** Those that are also a namesake's, or an ordinary word. */
  readonly ambiguous?: readonly string[];
  /** Those that mean nothing else, even inside a file name or a path. Their parts are joined by spaces. */
  readonly distinctive?: readonly string[];
}

interface PersonWords extends Spellings {
  readonly user: UserId;
  readonly logins: Iterable<string>;
  readonly names: Iterable<string | undefined>;
  /** Set if their login was somebody else's before that time. */
  readonly since?: number | undefined;
  /** Their logins that went to somebody else. */
  readonly passed?: readonly LoginSpan[];
}

/** A name as it is, and as its words stand in a text. */
const listForms = (name: string | undefined): (string | undefined)[] => [
  name,
  name?.match(wordPattern)?.join(" "),
];

/** Hashes a user's logins and names, so that rows that mention the user without the user id can be found. */
export function hashUserIdentifiers(
  salt: string,
  { user, logins, names, ambiguous = [], distinctive = [], since, passed = [] }: PersonWords,
): IdentifierHashes {
  const hashAll = (kind: MarkKind, words: Iterable<string | undefined>): string[] =>
    [...new Set(words)].flatMap((word) =>
      word === undefined || word.trim() === "" ? [] : [hashIdentifier(salt, kind, word)],
    );
  return {
    salt,
    hashes: [
      ...new Set([
        ...hashAll("login", logins),
        ...hashAll("name", [...names].flatMap(listForms)),
        ...hashAll("ambiguous", ambiguous.flatMap(listForms)),
        ...hashAll("distinctive", distinctive),
        ...hashAll(
          "start",
          distinctive.map((spelling) => spelling.split(" ")[0]),
        ),
      ]),
    ],
    since: since ?? uuidTimeOf(user) - maxClockSkewMs,
    ...(passed.length > 0 && {
      passed: passed.map(({ login, ...span }) => ({ hash: hashIdentifier(salt, "login", login), ...span })),
    }),
  };
}

/**
 * Adds the logins that went to somebody else, each as an erasure that ended then. This is only for what has a time
 * of its own, such as the ledger: an undated record with that login may be the new holder's.
 */
export const withPassedLogins = (erasures: readonly Erasure[]): Erasure[] =>
  erasures.flatMap((erasure) => [
    ...(erasure.marks.passed ?? []).map(({ hash: mark, from, until }) => ({
      user: erasure.user,
      at: Math.min(until, erasure.at),
      marks: { salt: erasure.marks.salt, hashes: [mark], since: from },
    })),
    erasure,
  ]);

/** Period during which a login or name belonged to a user who has since been erased. One object per erasure. */
interface Span {
  readonly since: number;
  readonly until: number;
}

/** Size limit of the lookup cache, which saves hashing the same login for thousands of rows. */
const maxCachedLookups = 10_000;
/** Maximum number of words in a name that is searched for as a phrase. */
export const maxPhraseWords = 5;
/** A word of a text, without the punctuation around it. Logins and mail addresses have dots inside. */
const wordPattern = /[^\s,;:()<>"“”«».!?]+(?:[.!?][^\s,;:()<>"“”«».!?]+)*/g;
const partPattern = /[\p{L}\p{N}\p{M}]+/gu;

/** Splits a name or a login at all punctuation, and drops accents and capitals. */
export const splitNameParts = (text: string): readonly string[] =>
  (text.match(partPattern) ?? []).map(foldForSearch);

/** In a typed text this is a count, a year or a small word, even if it was somebody's login. */
const shortWord = /^(\d{1,4}|\p{Script=Latin}{1,3})$/u;
/** Any single word but a mail address. */
const plainWord = /^[^@\s]*$/;

interface Sparing {
  readonly words?: RegExp;
  /** The marks that do not count where they are ambiguous. */
  readonly ifAmbiguous: readonly MarkKind[];
}

/** What stays in each kind of text, although an erased person was called so. */
const spared = {
  /** A mail address or a name, and nothing else. */
  exact: { ifAmbiguous: [] },
  /** Written by a box, which calls people by their logins. */
  record: { ifAmbiguous: ["name"] },
  /** A reason, a note, a comment or a document's title. */
  typed: { words: shortWord, ifAmbiguous: ["name", "login"] },
  /** What a thing is called. Erasing the login `annex` must not rename the annex's printer. */
  label: { words: plainWord, ifAmbiguous: ["name", "login"] },
  /** The label of something that the erased person managed, where the name is not a namesake's. */
  "own-label": { words: plainWord, ifAmbiguous: [] },
} as const satisfies Record<string, Sparing>;
export type TextKind = keyof typeof spared;

/** Puts "…" in place of phrases. `measure` says how many of the words that it gets, from the first, are one. */
function cutPhrases(
  text: string,
  word: RegExp,
  measure: (words: readonly RegExpExecArray[]) => number,
): string {
  const words = [...text.matchAll(word)];
  let result = "";
  let copied = 0;
  for (const [first, { index }] of words.entries()) {
    const length = index < copied ? 0 : measure(words.slice(first, first + maxPhraseWords));
    const last = words[first + length - 1];
    if (length === 0 || !last) continue;
    result += `${text.slice(copied, index)}…`;
    copied = last.index + last[0].length;
  }
  return result + text.slice(copied);
}

/** Says whether parts read as one name. "Martin, Paul" does, but not in "Sophie Martin, Paul Roy". */
function isOneName(parts: readonly RegExpExecArray[]): boolean {
  return parts.slice(1).every(({ 0: part, index, input }, n) => {
    const before = parts[n];
    const gap = before ? input.slice(before.index + before[0].length, index) : "";
    return gap === ", "
      ? !/^ \p{Lu}/u.test(input.slice(index + part.length))
      : gap.trim() === "" || gap.length === 1;
  });
}

/** Looks up erased users by id, login or name. */
export class ErasedPeople {
  readonly #byId = new Map<UserId, number>();
  /**
   * The periods in which a login or name belonged to a user who has since been erased. Keyed first by salt,
   * then by the salted hash of the login or name.
   */
  readonly #marks = new Map<string, Map<string, readonly Span[]>>();
  readonly #cache = new Map<string, readonly Span[]>();
  /** The time of the latest erasure. What was written after it names nobody who is erased. */
  readonly latest: number;

  constructor(erasures: readonly Erasure[]) {
    this.latest = erasures.reduce((latest, { at }) => Math.max(latest, at), Number.NEGATIVE_INFINITY);
    for (const { user, at, marks } of erasures) {
      this.#byId.set(user, at);
      const marked = this.#marks.get(marks.salt) ?? new Map<string, readonly Span[]>();
      this.#marks.set(marks.salt, marked);
      const span = { since: marks.since ?? 0, until: at };
      for (const each of marks.hashes) marked.set(each, [...(marked.get(each) ?? []), span]);
    }
  }

  /** Says whether the person with this id was erased after `at`. */
  has(user: UserId | undefined, at: number): boolean {
    return user !== undefined && at <= (this.#byId.get(user) ?? Number.NEGATIVE_INFINITY);
  }

  /**
   * Whether `word` was, at time `at`, the login of a user who has since been erased. A trailing " at <IP
   * address>" is ignored.
   */
  isLogin(word: unknown, at: number): boolean {
    return typeof word === "string" && this.#isMarked("login", word.replace(/ at [\d.:a-f]+$/i, ""), at);
  }

  /** Whether the person who acted at time `at` has since been erased. */
  isActor(by: Actor, at: number): boolean {
    return by.user ? this.has(by.user, at) : this.isLogin(bareLoginOf(by), at);
  }

  /** Whether a text mentions a user who existed at time `at` and has since been erased. */
  isMentionedIn(text: unknown, at: number, kind?: TextKind): boolean {
    return typeof text === "string" && this.cutOutOf(text, at, kind) !== text;
  }

  /** Returns the text with "…" in place of each login, name and mail address of an erased user. */
  cutOutOf(text: string, at: number, kind: TextKind = "exact"): string {
    if (at > this.latest) return text;
    const rest = cutPhrases(text, wordPattern, (words) => this.#measureMention(words, at, spared[kind]));
    return kind === "exact"
      ? rest
      : cutPhrases(rest, partPattern, (parts) => this.#measureSpelling(parts, at));
  }

  /** Returns how many of these words, from the first, make up an erased user's name or login; else 0. */
  #measureMention(words: readonly RegExpExecArray[], at: number, sparing: Sparing): number {
    const counts = (kind: MarkKind, form: string): boolean =>
      this.#findSpans(kind, form, at).some(
        (span) =>
          !sparing.ifAmbiguous.includes(kind) || !this.#findSpans("ambiguous", form, at).includes(span),
      );
    for (let length = words.length; length > 0; length--) {
      const phrase = words
        .slice(0, length)
        .map(([word]) => word)
        .join(" ");
      const forms = new Set([phrase, phrase.replace(/['’]s$/, ""), phrase.replace(/^\p{L}['’]/u, "")]);
      for (const form of forms)
        if (!sparing.words?.test(form) && (counts("name", form) || (length === 1 && counts("login", form))))
          return length;
    }
    return 0;
  }

  /** Returns how many of these parts, from the first, make up a distinctive spelling; else 0. */
  #measureSpelling(parts: readonly RegExpExecArray[], at: number): number {
    if (!this.#isMarked("start", parts[0]?.[0] ?? "", at)) return 0;
    for (let length = parts.length; length > 0; length--) {
      const phrase = parts.slice(0, length);
      if (isOneName(phrase) && this.#isMarked("distinctive", phrase.map(([part]) => part).join(" "), at))
        return length;
    }
    return 0;
  }

  #isMarked(kind: MarkKind, word: string, at: number): boolean {
    return this.#findSpans(kind, word, at).length > 0;
  }

  #findSpans(kind: MarkKind, word: string, at: number): readonly Span[] {
    if (this.#marks.size === 0 || word === "") return [];
    const key = `${kind} ${word}`;
    let spans = this.#cache.get(key);
    if (spans === undefined) {
      if (this.#cache.size >= maxCachedLookups) this.#cache.clear();
      spans = Array.from(
        this.#marks,
        ([salt, marked]) => marked.get(hashIdentifier(salt, kind, word)) ?? [],
      ).flat();
      this.#cache.set(key, spans);
    }
    return spans.filter(({ since, until }) => since <= at && at <= until);
  }
}
