// Gives each row of a synchronised list its login and the id by which later runs know the person.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import type { SyncedFields } from "#domain/people/user-source.ts";
import {
  createPersonReader,
  hasField,
  hasLeft,
  type IdentityChoices,
  type ImportedList,
  identifyRows,
  type RefusedRow,
  wouldTakeOthersAccount,
} from "#features/lists/index.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { inTurns } from "#runtime/event-loop.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { cellsOfField } from "#runtime/sheets/table.ts";
import type { KnownUsers } from "./known-users.ts";

export interface RowIdDeps extends Pick<Core, "clock" | "zone"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
}

type Known = KnownUsers["known"];

export interface SourceRow {
  readonly id: string;
  readonly login: string;
  readonly disabled: boolean;
  readonly fields: Pick<SyncedFields, "name" | "endsAt" | "listKeys">;
  /** A cell that was left out. */
  readonly problem?: RefusedRow;
}

export interface SourceRows {
  /** Returns whose row this is, or why it is skipped. */
  readonly identify: (row: SheetRow) => SourceRow | RefusedRow;
  /** The ids of people who may be the person of a skipped row. They must not be treated as leavers. */
  readonly staying: readonly string[];
}

/** Begins the id of a person whose login was made. The rest says nothing about them. */
const madeId = "made.";

const findIdIn = (source: SourceName, user: User | undefined): string | undefined =>
  user?.sources?.find(({ name }) => name === source)?.id;

/** Whether a source has people whom it knows by a login or number of its list. */
export const hasListedLogins = (known: Known): boolean =>
  known.entries().some(([id, { isGone }]) => !isGone && !id.startsWith(madeId));

/** In a list with logins, a person's id is their number, or else their login. A row under another's login is skipped. */
export async function identifyByLogin(
  { accounting, secrets, clock, zone }: RowIdDeps,
  list: ImportedList,
  known: Known,
  choices: IdentityChoices & { readonly source: SourceName },
): Promise<SourceRows> {
  const hasEnds = hasField(list, "lastDay", "active", "off");
  const read = createPersonReader(list, { mac: secrets.mac, zone, dates: choices.dates });
  // A list may begin to name the logins that were made for it.
  const madeIds = new Map<string, string>();
  for await (const [id, { login, isGone }] of inTurns(known))
    if (!isGone && id.startsWith(madeId)) madeIds.set(login, id);
  const doubted = new Map<number, User>();
  for await (const row of inTurns(list.rows)) {
    const [login] = cellsOfField(list, row, "login");
    const holder = login && accounting.query({ name: "user-by-login", login: normalizeLogin(login) });
    if (holder && wouldTakeOthersAccount({ accounting }, choices, read(row), holder))
      doubted.set(row.row, holder);
  }
  const identify = (row: SheetRow): SourceRow | RefusedRow => {
    const [login = ""] = cellsOfField(list, row, "login");
    if (doubted.has(row.row)) return { row: row.row, why: "login-of-another", what: login };
    const person = hasEnds ? read(row) : undefined;
    return {
      id: madeIds.get(normalizeLogin(login)) ?? cellsOfField(list, row, "id")[0] ?? login.toLowerCase(),
      login,
      disabled: person !== undefined && hasLeft(person, clock.now()),
      fields: hasField(list, "lastDay") && !person?.problem ? { endsAt: person?.endsAt ?? 0 } : {},
      ...defined({ problem: person?.problem }),
    };
  };
  return { identify, staying: [...doubted.values()].flatMap((user) => findIdIn(choices.source, user) ?? []) };
}

/** In a list without logins, people are found as an import finds them, and keep the id that they have. */
export async function identifyByPerson(
  { accounting, secrets, clock, zone }: RowIdDeps,
  list: ImportedList,
  known: Known,
  choices: IdentityChoices & { readonly source: SourceName },
): Promise<SourceRows> {
  const now = clock.now();
  const { byRow, mentioned } = await identifyRows(list, { accounting, mac: secrets.mac, zone, now }, choices);
  const byLogin = (login: string): User | undefined => accounting.query({ name: "user-by-login", login });
  const idOf = (user: User | undefined): string | undefined => findIdIn(choices.source, user);
  const findFormerId = await indexFormerPeople(accounting, known);
  const identify = ({ row }: SheetRow): SourceRow | RefusedRow => {
    const identity = byRow.get(row) ?? { row, why: "no-name", what: "" };
    if ("why" in identity) return identity;
    const { login, name, listKeys, endsAt = 0, isOff = false } = identity;
    const user = byLogin(login);
    const isOthers =
      (user?.roles ?? []).length > 0 ||
      (user?.sources ?? []).some(({ name: source }) => accounting.query({ name: "source", source }));
    if (isOthers && idOf(user) === undefined) return { row, why: "kept-elsewhere", what: login };
    const id = user ? idOf(user) : findFormerId(listKeys);
    return {
      id: id ?? `${madeId}${secrets.mac(`${login} ${now}`).slice(0, 22)}`,
      login: user?.login ?? login,
      disabled: isOff,
      fields: { ...defined({ name, listKeys }), ...(hasField(list, "lastDay") ? { endsAt } : {}) },
    };
  };
  const staying: string[] = [];
  for await (const login of inTurns(mentioned)) staying.push(...[idOf(byLogin(login)) ?? []].flat());
  return { identify, staying };
}

/**
 * Returns a function that finds somebody who has left this source and is back, by their national number or their
 * name and birth date. An address or a name alone may be a successor's, who must not get their credit.
 */
async function indexFormerPeople(
  accounting: RowIdDeps["accounting"],
  known: Known,
): Promise<(keys?: readonly string[]) => string | undefined> {
  const keyOf = (keys: readonly string[], kind: string): string | undefined =>
    keys.find((key) => key.startsWith(`${kind}.`));
  const byKey = new Map<string | undefined, { readonly id: string; readonly national: string | undefined }>();
  for await (const [id, { user, isGone }] of inTurns(known)) {
    const { closed, listKeys = [] } = (isGone && accounting.query({ name: "user", id: user })) || {};
    for (const key of closed ? listKeys : []) byKey.set(key, { id, national: keyOf(listKeys, "national") });
  }
  return (keys = []) => {
    const national = keyOf(keys, "national");
    const former = byKey.get(national) ?? byKey.get(keyOf(keys, "birth"));
    return (former?.national ?? national) === (national ?? former?.national) ? former?.id : undefined;
  };
}
