// Reads the two lists of the auditor's page: changes from the ledger, and security events from the box's log.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { hadLogin, hasActed, noSpanEnd, type SoughtPerson } from "#domain/people/login-spans.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { beginningOf, endOfDay } from "#runtime/days.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { type LogFileLine, parseLogLine } from "#runtime/logs/log-line.ts";
import type { Language } from "#words/index.ts";
import type { AuditEntry, AuditPage, ChangeListQuery, SignInListQuery } from "../routes/audit.ts";
import type { ReportsContext } from "../service.ts";
import { describeChange } from "./change-sentences.ts";
import { describeSecurityEvent, findEventAuthor } from "./sign-in-sentences.ts";

/** Converts the first and last day to a period in ms since 1970, whose end is exclusive. */
function toPeriod(
  { from, to }: Pick<ChangeListQuery, "from" | "to">,
  zone: string,
): { from: number; to: number } {
  // Dates far from now are clamped, because the calendar's arithmetic needs years of four digits.
  const clamp = (day: string): string => (day < "1971" ? "1971-01-01" : day > "9000" ? "9000-01-01" : day);
  return {
    from: from === undefined ? 0 : beginningOf(clamp(from), zone),
    to: to === undefined ? Number.MAX_SAFE_INTEGER : endOfDay(clamp(to), zone),
  };
}

/** Resolves a person's typed name or id. A login that nobody has now, or a key's name, counts at any time. */
function findPerson({ accounting }: ReportsContext, typed: string): SoughtPerson {
  const user =
    accounting.query({ name: "user-by-name", typed }) ??
    accounting.query({ name: "user", id: typed as UserId });
  return user
    ? { id: user.id, logins: accounting.query({ name: "login-spans", of: user }) }
    : { logins: [{ login: typed, from: 0, until: noSpanEnd }] };
}

function parseUnit(text: string): { kind: UnitKind; name: string } {
  const colon = text.indexOf(":");
  return { kind: text.slice(0, colon) as UnitKind, name: text.slice(colon + 1) };
}

export async function listChanges(
  context: ReportsContext,
  query: ChangeListQuery,
  language: Language,
): Promise<AuditPage> {
  const { changes, next } = await context.books.changes({
    ...query,
    ...toPeriod(query, context.zone),
    by: query.by === undefined ? undefined : findPerson(context, query.by),
    unit: query.unit === undefined ? undefined : parseUnit(query.unit),
    about: query.about === undefined ? undefined : findPerson(context, query.about),
  });
  const entries = await mapInTurns(changes, ({ row }) => describeChange(context, row, language));
  return { entries, ...defined({ next }) };
}

const entriesPerRead = 500;

/** Yields all changes that fit, newest first. */
export async function* readChanges(
  context: ReportsContext,
  filter: Omit<ChangeListQuery, "limit">,
  language: Language,
): AsyncGenerator<AuditEntry> {
  for (let before: number | undefined; ;) {
    const page = await listChanges(
      context,
      { ...filter, ...defined({ before }), limit: entriesPerRead },
      language,
    );
    yield* page.entries;
    if (page.next === undefined) return;
    before = page.next;
  }
}

/** Creates the test of whether the reader may see an event. A limited reader sees only those of their people. */
function createScopeCheck({ accounting, scope }: ReportsContext): (line: LogFileLine) => boolean {
  return ({ facts: { user } }) =>
    !scope || (user !== undefined && accounting.query({ name: "user", id: user as UserId }) !== undefined);
}

/** Says whether a security event is about this person, or was their act. */
function isInEvent(person: SoughtPerson, { at, facts }: LogFileLine): boolean {
  const author = findEventAuthor(facts);
  const isAbout = person.id ? facts["user"] === person.id : hadLogin(person.logins, facts["login"], at);
  return isAbout || (author !== undefined && hasActed(person, author, at));
}

/** Yields all security events of this box that fit, newest first. */
export async function* readSignIns(
  context: ReportsContext,
  filter: Omit<SignInListQuery, "limit">,
  language: Language,
): AsyncGenerator<AuditEntry> {
  const { outcome, before = Number.MAX_SAFE_INTEGER } = filter;
  const { from, to } = toPeriod(filter, context.zone);
  const by = filter.by === undefined ? undefined : findPerson(context, filter.by);
  const words = splitSearchWords(filter.search ?? "");
  const isInScope = createScopeCheck(context);
  let sameTime = { at: 0, lines: 0 };
  for await (const raw of context.securityLog.newestFirst()) {
    const line = parseLogLine(raw);
    if (line === undefined || line.at >= Math.min(to, before) || line.at < from) continue;
    sameTime = { at: line.at, lines: line.at === sameTime.at ? sameTime.lines + 1 : 0 };
    if (by && !isInEvent(by, line)) continue;
    if (outcome !== undefined && (line.level === "info") !== (outcome === "succeeded")) continue;
    const text = words.length === 0 ? "" : foldForSearch(Object.values(line.facts).join(" "));
    if (containsAllWords(text, words) && isInScope(line))
      yield { id: `${line.at}.${sameTime.lines}`, ...describeSecurityEvent(context, line, language) };
  }
}

/** Returns one page of security events. Pages are cut by time, so events of one millisecond stay together. */
export async function listSignIns(
  context: ReportsContext,
  query: SignInListQuery,
  language: Language,
): Promise<AuditPage> {
  const entries: AuditEntry[] = [];
  for await (const entry of readSignIns(context, query, language)) {
    const last = entries.at(-1);
    if (last && entries.length >= query.limit && entry.at < last.at) return { entries, next: last.at };
    entries.push(entry);
  }
  return { entries };
}
