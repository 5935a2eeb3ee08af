// Decides which personal fields of a ledger row must be deleted, because its retention has expired or the
// user was erased. Deterministic, so all boxes delete the same fields.

import { type Actor, bareLoginOf } from "#domain/access/actor.ts";
import { type AuditRow, isPosted, type JobRow, type Row, stopperOf } from "#domain/money/ledger.ts";
import { daysAgo, type Retention } from "#domain/people/personal-data-retention.ts";
import { listConcerned, thingOf } from "#domain/reports/audit-entry.ts";
import { findAuditedField } from "#state/fields/audited-records.ts";
import type { ErasedPeople, TextKind } from "./erased-people.ts";
import { hideFields } from "./hidden-fields.ts";
import {
  formerStopperPath,
  type KeptRow,
  listInnerTexts,
  type PersonalField,
  withoutPersonalFields,
} from "./personal-fields.ts";
import { listTextPaths, type RowPath, readPath } from "./row-paths.ts";

export interface WordDeadlines {
  readonly retention: Retention;
  readonly erased: ErasedPeople;
  /** ms since 1970. */
  readonly now: number;
}

/**
 * Returns the row without the personal data that is due, and with the same hash. What names an erased person but
 * cannot be deleted is hidden.
 */
export function withoutDueData(row: KeptRow, deadlines: WordDeadlines): KeptRow {
  const due = findFieldsDueForDeletion(row, deadlines);
  // A restore gives old rows a salt, after which some of their hidden fields can be deleted.
  const cleaned = withoutPersonalFields(row, [...due, ...(row.hidden ?? [])]);
  return due.length > 0 ? hideFields(cleaned, findErasedFields(row, deadlines.erased)) : cleaned;
}

/** Returns the personal fields of a row that must be deleted now. */
export function findFieldsDueForDeletion(
  row: Row,
  { retention, erased, now }: WordDeadlines,
): readonly PersonalField[] {
  const isOlder = (kind: keyof Retention): boolean => row.at < daysAgo(now, retention[kind]);
  const expired: PersonalField[] = "title" in row && isOlder("titles") ? ["title"] : [];
  if (isOlder(row.kind === "audit" ? "log" : isPosted(row) ? "money" : "history"))
    expired.push(
      "by",
      "login",
      "named",
      "title",
      "reason",
      "subject",
      "detail",
      "stopper",
      ...listTypedValues(row),
    );
  return [...new Set([...expired, ...findErasedFields(row, erased)])];
}

function findErasedFields(row: Row, erased: ErasedPeople): readonly PersonalField[] {
  if (row.at > erased.latest) return [];
  const due = new Set<PersonalField>();
  const add = (...fields: readonly PersonalField[]): void => fields.forEach((field) => void due.add(field));
  // If the ledger row has a user id, identify its user by that id and not by the login. The same login may
  // have belonged to someone else earlier or later.
  const ownLogin = "user" in row && row.user !== undefined && "login" in row ? row.login : undefined;
  const isOwner = (by: Actor): boolean => ownLogin !== undefined && bareLoginOf(by) === ownLogin;
  const isErasedOther = (by: Actor | undefined): boolean =>
    by !== undefined && !isOwner(by) && erased.isActor(by, row.at);
  if ("user" in row && erased.has(row.user, row.at)) {
    add("login", "named", "title", "reason", "fields", "namedActivity");
    if (row.by.kind === "user" || isOwner(row.by)) add("by");
    if (row.kind === "job" && row.evidence?.stoppedBy?.kind === "user") add("stopper");
  }
  if (row.kind === "job" && isErasedOther(stopperOf(row))) add("stopper");
  if (row.kind === "job") add(...findMentionsInJob(row, erased));
  if (isErasedOther(row.by)) add("by");
  if (ownLogin === undefined && "login" in row && erased.isLogin(row.login, row.at)) add("login", "named");
  if (row.kind === "job" && erased.isLogin(row.evidence?.stoppedBy?.name, row.at)) add(formerStopperPath);
  if (row.kind === "audit") add(...findMentionsInAudit(row, erased));
  const isMention = (kind: TextKind) => (field: PersonalField) =>
    erased.isMentionedIn(readPath(row, field), row.at, kind);
  add(...(["title", "reason", ...listTypedValues(row)] as const).filter(isMention("typed")));
  add(...listInnerTexts(row).filter(isMention(row.kind === "attempt" ? "record" : "label")));
  return [...due];
}

/** Lists the paths of the typed texts among an audit row's values. The other values never expire. */
function listTypedValues(row: Row): RowPath[] {
  if (row.kind !== "audit") return [];
  return (row.changes ?? []).flatMap((change, n) => {
    const field = findAuditedField(row.act, change);
    return (["before", "after"] as const).flatMap((side) => {
      const path = `changes.${n}.${side}` as const;
      const paths = typeof change[side] === "string" ? [path] : listTextPaths(change[side], path);
      return paths.filter((_, position) => (field?.keys[position] ?? field)?.audit === "text");
    });
  });
}

function findMentionsInAudit(row: AuditRow, erased: ErasedPeople): PersonalField[] {
  // A printer may be called what somebody's login was.
  const kind = thingOf(row) === "printers" && listConcerned(row).length === 0 ? "typed" : "record";
  if (erased.isMentionedIn(row.subject, row.at, kind)) return ["subject", "detail", "reason"];
  return erased.isMentionedIn(row.detail, row.at, kind) ? ["detail"] : [];
}

/** Returns the fields in which a job names an erased person, who need not be its owner. */
function findMentionsInJob(row: JobRow, erased: ErasedPeople): PersonalField[] {
  const { at, named, login, namedActivity, fields = {} } = row;
  // Windows sends the name as `DOMAIN\login`.
  const sender = named.slice(named.lastIndexOf("\\") + 1);
  const texts = {
    named: sender.toLowerCase() === login ? [] : [named, sender],
    namedActivity: [namedActivity],
    fields: Object.values(fields),
  };
  return (Object.keys(texts) as (keyof typeof texts)[]).filter((field) =>
    texts[field].some((text) => erased.isMentionedIn(text, at, field === "named" ? "record" : "typed")),
  );
}
