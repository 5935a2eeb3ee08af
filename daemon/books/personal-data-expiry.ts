// Decides which personal fields of a ledger row must be deleted, because its retention has expired or the
// user was erased. Deterministic, so all boxes delete the same fields.
import { hash } from "node:crypto";
import type { Erasure, IdentifierHashes } from "../domain/people/erasure.ts";
import { type UserId, uuidTimeOf } from "../domain/ids.ts";
import { isPosted, type JobRow, type Row } from "../domain/money/ledger.ts";
import { daysAgo, type Retention } from "../domain/people/personal-data-retention.ts";
import { foldForSearch } from "../domain/search-text.ts";
import type { PersonalField } from "./personal-fields.ts";

/**
 * Allowed clock difference between the box that created a user's id and the box that wrote the first ledger
 * row about that user.
 */
export const maxClockSkewMs = 10 * 60_000;

/**
 * A login identifies one person in the ledger. A name may be shared by several people, so it is matched only
 * in free text.
 */
type MarkKind = "login" | "name";

const hashIdentifier = (salt: string, kind: MarkKind, word: string): string =>
  hash(
    "sha256",
    JSON.stringify(kind === "login" ? [salt, foldForSearch(word)] : [salt, foldForSearch(word), kind]),
    "base64url",
  ).slice(0, 22);

interface PersonWords {
  readonly user: UserId;
  readonly logins: Iterable<string>;
  readonly names: Iterable<string | undefined>;
}

/** Hashes a user's logins and names, so that rows that mention the user without the user id can be found. */
export function hashUserIdentifiers(salt: string, { user, logins, names }: PersonWords): IdentifierHashes {
  const hashAll = (kind: MarkKind, words: Iterable<string | undefined>): string[] =>
    [...new Set(words)].flatMap((word) =>
      word === undefined || word.trim() === "" ? [] : [hashIdentifier(salt, kind, word)],
    );
  return {
    salt,
    hashes: [
      ...new Set([
        ...hashAll("login", logins),
        ...hashAll(
          "name",
          [...names].flatMap((name) => [name, name?.match(wordPattern)?.join(" ")]),
        ),
      ]),
    ],
    since: uuidTimeOf(user) - maxClockSkewMs,
  };
}

/** Period during which a login or name belonged to a user who has since been erased. */
interface Span {
  readonly since: number;
  readonly until: number;
}

/** Size limit of the lookup cache, which saves hashing the same login for thousands of rows. */
const maxCachedLookups = 10_000;
/** Maximum number of words in a name that is searched for as a phrase. */
const maxPhraseWords = 5;
/** A word of a text, without the punctuation around it. Logins and mail addresses have dots inside. */
const wordPattern = /[^\s,;:()<>"“”«».!?]+(?:[.!?][^\s,;:()<>"“”«».!?]+)*/g;
/** In a typed text such a number is a count or a year, even if it was somebody's login. */
export const shortNumber = /^\d{1,4}$/;
/** Spares every single word but a mail address, for texts in which a login is more likely an ordinary word. */
export const plainWord = /^[^@]*$/;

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
      for (const each of marks.hashes)
        marked.set(each, [...(marked.get(each) ?? []), { since: marks.since ?? 0, until: at }]);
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

  /** Whether a text mentions a user who existed at time `at` and has since been erased. */
  isMentionedIn(text: unknown, at: number, spared?: RegExp): boolean {
    return typeof text === "string" && this.cutOutOf(text, at, spared) !== text;
  }

  /**
   * Returns the text with "…" in place of each login, name and mail address that {@link isMentionedIn} finds.
   * One that is a single word and matches `spared` stays.
   */
  cutOutOf(text: string, at: number, spared?: RegExp): string {
    if (at > this.latest) return text;
    const found = [...text.matchAll(wordPattern)];
    const words = found.map(([word]) => word);
    let result = "";
    let copied = 0;
    for (const [first, { index }] of found.entries()) {
      const length =
        index < copied ? 0 : this.#measureMention(words.slice(first, first + maxPhraseWords), at);
      const last = found[first + length - 1];
      if (length === 0 || !last || (length === 1 && spared?.test(last[0]))) continue;
      result += `${text.slice(copied, index)}…`;
      copied = last.index + last[0].length;
    }
    return result + text.slice(copied);
  }

  /** Returns how many of these words, from the first, make up an erased user's name or login; else 0. */
  #measureMention(words: readonly string[], at: number): number {
    for (let length = words.length; length > 0; length--) {
      const phrase = words.slice(0, length).join(" ");
      const forms = new Set([phrase, phrase.replace(/['’]s$/, ""), phrase.replace(/^\p{L}['’]/u, "")]);
      for (const form of forms)
        if (this.#isMarked("name", form, at) || (length === 1 && this.#isMarked("login", form, at)))
          return length;
    }
    return 0;
  }

  #isMarked(kind: MarkKind, word: string, at: number): boolean {
    if (this.#marks.size === 0 || word === "") return false;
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
    return spans.some(({ since, until }) => since <= at && at <= until);
  }
}

export interface WordDeadlines {
  readonly retention: Retention;
  readonly erased: ErasedPeople;
  /** ms since 1970. */
  readonly now: number;
}

/** Returns the personal fields of a row that must be deleted now. */
export function findFieldsDueForDeletion(
  row: Row,
  { retention, erased, now }: WordDeadlines,
): readonly PersonalField[] {
  const isOlder = (kind: keyof Retention): boolean => row.at < daysAgo(now, retention[kind]);
  const due = new Set<PersonalField>();
  const add = (...fields: readonly PersonalField[]): void => fields.forEach((field) => void due.add(field));
  if ("title" in row && isOlder("titles")) add("title");
  if (isOlder(row.kind === "audit" ? "log" : isPosted(row) ? "money" : "history"))
    add("by", "login", "named", "title", "reason", "subject", "detail", "stopper");
  // If the ledger row has a user id, identify its user by that id and not by the login. The same login may
  // have belonged to someone else earlier or later.
  const ownLogin = "user" in row && row.user !== undefined && "login" in row ? row.login : undefined;
  if ("user" in row && erased.has(row.user, row.at)) {
    add("login", "named", "title", "reason", "fields", "namedActivity");
    if (row.by.kind === "user" || row.by.name === ownLogin) add("by");
    if (row.kind === "job" && row.evidence?.stoppedBy?.kind === "user") add("stopper");
  }
  if (row.kind === "job" && row.stopper !== ownLogin && erased.isLogin(row.stopper, row.at)) add("stopper");
  if (row.kind === "job") add(...findMentionsInJob(row, erased));
  if (row.by.name !== ownLogin && erased.isLogin(row.by.name, row.at)) add("by");
  if (ownLogin === undefined && "login" in row && erased.isLogin(row.login, row.at)) add("login", "named");
  if ("subject" in row && erased.isMentionedIn(row.subject, row.at)) add("subject", "detail", "reason");
  for (const [field, text] of Object.entries({
    reason: "reason" in row ? row.reason : "",
    detail: "detail" in row ? row.detail : "",
  }))
    if (erased.isMentionedIn(text, row.at)) add(field as PersonalField);
  return [...due];
}

/** Returns the fields in which a job names an erased person, who need not be its owner. */
function findMentionsInJob(row: JobRow, erased: ErasedPeople): PersonalField[] {
  const { at, title, named, login, namedActivity, fields = {} } = row;
  // Windows sends the name as `DOMAIN\login`.
  const sender = named.slice(named.lastIndexOf("\\") + 1);
  const texts = {
    title: [title],
    named: sender.toLowerCase() === login ? [] : [sender],
    namedActivity: [namedActivity],
    fields: Object.values(fields),
  };
  return (Object.keys(texts) as (keyof typeof texts)[]).filter((field) =>
    texts[field].some((text) => erased.isMentionedIn(text, at, field === "named" ? undefined : shortNumber)),
  );
}
