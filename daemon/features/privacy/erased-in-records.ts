// Takes erased people out of any record, in the state, in memory or in a file. It goes by the names of fields, so
// a new record that has a `by`, a `title`, a `note` or the like is covered without being listed.

import type { ErasedPeople, TextKind } from "#books/index.ts";
import { signerOf } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";

/**
 * What a field holds: a kind of text, a map of typed `texts` or of `facts` that a box wrote,
 * the `login` of whoever acted, a list of mail `addresses`, or `keywords`, which name nobody and must stay.
 */
type FieldKind = TextKind | "login" | "addresses" | "texts" | "facts" | "keywords";
export type FieldKinds = Readonly<Record<string, FieldKind>>;

const usualFields: FieldKinds = {
  by: "login",
  judge: "login",
  to: "addresses",
  forwardTo: "addresses",
  sentTo: "addresses",
  recipients: "addresses",
  named: "record",
  answer: "typed",
  comment: "typed",
  detail: "typed",
  message: "typed",
  note: "typed",
  notice: "typed",
  reason: "typed",
  remedy: "typed",
  sentence: "typed",
  choices: "label",
  location: "label",
  place: "label",
  subtitle: "label",
  title: "label",
};

export const jobFields: FieldKinds = { title: "typed", fields: "texts", station: "typed" };

/** Returns a copy of a record without the erased people. `fields` says where it departs from the usual. */
export type RecordEraser = <T>(record: T, fields?: FieldKinds) => T;

interface Place {
  readonly erased: ErasedPeople;
  readonly fields: FieldKinds;
  /** When the text was written. */
  readonly at: number;
  /** Set inside a record of the erased person, whose texts are emptied. */
  readonly isOwn?: boolean;
  readonly kind?: FieldKind | undefined;
}

/**
 * A record without a time of its own counts as written at `undatedAt`, so it loses only the people who were erased
 * since then.
 */
export const createRecordEraser =
  (erased: ErasedPeople, undatedAt: number): RecordEraser =>
  <T>(record: T, fields: FieldKinds = {}) =>
    cleanValue(record, { erased, fields, at: undatedAt }) as T;

function cleanValue(value: unknown, place: Place): unknown {
  const { erased, at, kind } = place;
  if (kind === "keywords") return value;
  if (typeof value === "string") return cleanText(value, place);
  if (typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value)) return cleanObject({ ...value }, place);
  const entries = kind === "addresses" ? value.filter((to) => !isErasedAddress(to, erased, at)) : value;
  return entries.map((entry) => cleanValue(entry, place));
}

export const isErasedAddress = (to: unknown, erased: ErasedPeople, at: number): boolean =>
  typeof to === "string" && to.includes("@") && erased.isMentionedIn(to, at);

const isTextKind = (kind: FieldKind | undefined): kind is TextKind =>
  kind !== undefined &&
  kind !== "login" &&
  kind !== "addresses" &&
  kind !== "texts" &&
  kind !== "facts" &&
  kind !== "keywords";

function cleanText(text: string, { erased, at, kind, isOwn }: Place): string {
  // Only logins count here: an erased person's name, such as "Martin", can be somebody else's login.
  if (kind === "login") return erased.isActor(signerOf({ by: text }), at) ? "" : text;
  if (!isTextKind(kind)) return text;
  return isOwn ? "" : erased.cutOutOf(text, at, kind);
}

function cleanObject(record: Readonly<Record<string, unknown>>, outer: Place): object {
  const { erased, fields } = outer;
  const at =
    [record["at"], record["madeAt"], record["createdAt"]].find((time) => typeof time === "number") ??
    outer.at;
  const { user, sender } = record as { user?: UserId; sender?: { user?: UserId } };
  const isOwn = erased.has(user ?? sender?.user, at) || (outer.isOwn === true && outer.kind === "texts");
  const isActor = record["kind"] === "operator" || record["kind"] === "user";
  const kindOf = (field: string): FieldKind | undefined => {
    if (outer.kind === "texts") return "typed";
    if (outer.kind === "facts") return "record";
    if (field === "name" && isActor) return "login";
    return [fields, usualFields].find((kinds) => Object.hasOwn(kinds, field))?.[field];
  };
  const cleanField = (field: string, part: unknown): unknown => {
    const kind = kindOf(field);
    // The id of whoever acted stands beside their login: `user` in an actor, `byUser` beside `by`.
    const id = kind === "login" && (field === "name" ? user : record[`${field}User`]);
    if (id) return erased.has(id as UserId, at) ? "" : part;
    return cleanValue(part, { erased, fields, at, isOwn, kind });
  };
  return Object.fromEntries(Object.entries(record).map(([field, part]) => [field, cleanField(field, part)]));
}
