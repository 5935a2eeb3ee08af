// Personal words whose time is over: by the age of their row, and those of people who were erased. Every ledger finds the same ones.
import { hash } from "node:crypto";
import type { Erasure, WordMarks } from "../domain/erasure.ts";
import { madeAt, type UserId } from "../domain/ids.ts";
import { isPosted, type Row } from "../domain/ledger.ts";
import { plain } from "../domain/plain.ts";
import { daysAgo, type Retention } from "../domain/retention.ts";
import type { PersonalField } from "./personal-words.ts";

/** The box that made an id and the one that wrote the first row may differ by this. */
export const clocksDifferMs = 10 * 60_000;

/** Logins mean one person in the ledger; other names may be those of several people, and are looked for in free texts alone. */
type MarkKind = "login" | "name";

const markOf = (salt: string, kind: MarkKind, word: string): string =>
  hash(
    "sha256",
    JSON.stringify(kind === "login" ? [salt, plain(word)] : [salt, plain(word), kind]),
    "base64url",
  ).slice(0, 22);

interface PersonWords {
  readonly user: UserId;
  readonly logins: Iterable<string>;
  readonly names: Iterable<string | undefined>;
}

/** Hashes of a person's names, by which rows without their id are found. */
export function marksOf(salt: string, { user, logins, names }: PersonWords): WordMarks {
  const marked = (kind: MarkKind, words: Iterable<string | undefined>): string[] =>
    [...new Set(words)].flatMap((word) =>
      word === undefined || word.trim() === "" ? [] : [markOf(salt, kind, word)],
    );
  return {
    salt,
    hashes: [...new Set([...marked("login", logins), ...marked("name", names)])],
    since: madeAt(user) - clocksDifferMs,
  };
}

/** Time in which a word was a name of a user who was erased. */
interface Span {
  readonly since: number;
  readonly until: number;
}

/** Words hashed and remembered: logins come again in thousands of rows. */
const mostKnown = 10_000;
/** Words of the longest name that is looked for as a phrase. */
const longestPhrase = 3;

/** People who were erased, by their ids and by their names. */
export class ErasedPeople {
  readonly #byId = new Map<UserId, number>();
  /** Salt → hash → times. */
  readonly #marks = new Map<string, Map<string, readonly Span[]>>();
  readonly #known = new Map<string, readonly Span[]>();

  constructor(erasures: readonly Erasure[]) {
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

  /** Says whether this was the login, at that time, of a user who was erased since. A row may name the device behind it. */
  isLogin(word: unknown, at: number): boolean {
    return typeof word === "string" && this.#isMarked("login", word.replace(/ at [\d.:a-f]+$/i, ""), at);
  }

  /** Says whether a text names a user who was there at that time and was erased since. */
  isMentionedIn(text: unknown, at: number): boolean {
    if (this.#marks.size === 0 || typeof text !== "string") return false;
    const words = text.split(/[\s,;:()"“”«»]+/).filter((word) => word !== "");
    return words.some(
      (word, first) =>
        this.#isMarked("login", word, at) ||
        Array.from({ length: longestPhrase }, (_, more) =>
          words.slice(first, first + more + 1).join(" "),
        ).some((phrase) => this.#isMarked("name", phrase, at)),
    );
  }

  #isMarked(kind: MarkKind, word: string, at: number): boolean {
    if (this.#marks.size === 0 || word === "") return false;
    const key = `${kind} ${word}`;
    let spans = this.#known.get(key);
    if (spans === undefined) {
      if (this.#known.size >= mostKnown) this.#known.clear();
      spans = Array.from(this.#marks, ([salt, marked]) => marked.get(markOf(salt, kind, word)) ?? []).flat();
      this.#known.set(key, spans);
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

/** Fields of a row whose words are to be deleted now. */
export function dueWords(row: Row, { retention, erased, now }: WordDeadlines): readonly PersonalField[] {
  const isOlder = (kind: keyof Retention): boolean => row.at < daysAgo(now, retention[kind]);
  const due = new Set<PersonalField>();
  const add = (...fields: readonly PersonalField[]): void => fields.forEach((field) => void due.add(field));
  if ("title" in row && isOlder("titles")) add("title");
  if (isOlder(row.kind === "audit" ? "log" : isPosted(row) ? "money" : "history"))
    add("by", "login", "named", "title", "reason", "subject", "detail", "stopper");
  // A row with the id of its person is judged by it: a namesake before or after them is another one.
  const own = "user" in row && row.user !== undefined && "login" in row ? row.login : undefined;
  if ("user" in row && erased.has(row.user, row.at)) {
    add("login", "named", "title", "reason");
    if (row.by.kind === "user") add("by");
    if (row.kind === "job" && row.evidence?.stoppedBy?.kind === "user") add("stopper");
  }
  if (row.kind === "job" && row.stopper !== own && erased.isLogin(row.stopper, row.at)) add("stopper");
  if (row.by.name !== own && erased.isLogin(row.by.name, row.at)) add("by");
  if (own === undefined && "login" in row && erased.isLogin(row.login, row.at)) add("login", "named");
  if ("subject" in row && erased.isMentionedIn(row.subject, row.at)) add("subject", "detail", "reason");
  for (const [field, text] of Object.entries({
    reason: "reason" in row ? row.reason : "",
    detail: "detail" in row ? row.detail : "",
  }))
    if (erased.isMentionedIn(text, row.at)) add(field as PersonalField);
  return [...due];
}
