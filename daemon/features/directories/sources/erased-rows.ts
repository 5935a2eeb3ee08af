// Finds the rows of erased people in a list. A row that may be somebody's who has an account today is never one of
// them, since the next run would close that account.
import type { ErasedPeople } from "#books/index.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import {
  createPersonReader,
  hasField,
  type IdentityChoices,
  type ImportedList,
  identifyRows,
  loadTransliteration,
  namesPeople,
  toNameLogin,
} from "#features/lists/index.ts";
import { inTurns, mapInTurns } from "#runtime/event-loop.ts";
import { rowsInTurns } from "#runtime/sheets/rows-in-turns.ts";
import { cellsOfField, listDamagedCells } from "#runtime/sheets/table.ts";
import type { RowIdDeps } from "./list-row-ids.ts";

/** Returns the numbers of the rows. `at` is when the list was written. */
export async function findErasedRows(
  deps: RowIdDeps,
  list: ImportedList,
  choices: IdentityChoices,
  erased: ErasedPeople,
  at: number,
): Promise<ReadonlySet<number>> {
  const { accounting, secrets, zone } = deps;
  const isErasedLogin = (cell: string): boolean =>
    erased.isLogin(cell, at) && !accounting.query({ name: "user-by-login", login: normalizeLogin(cell) });
  const hasLogins = hasField(list, "login");
  const makesLogins = namesPeople(list) && (!hasLogins || choices.logins !== undefined);
  const read = createPersonReader(list, { mac: secrets.mac, zone, dates: choices.dates });
  const transliterate = makesLogins ? await loadTransliteration() : undefined;
  const rows = new Set<number>();
  for await (const row of rowsInTurns(list.rows)) {
    const logins = cellsOfField(list, row, "login");
    if (transliterate && logins.length === 0) {
      const { name, parts, address } = read(row);
      const isNamed = [name, address, ...cellsOfField(list, row, "name")].some(
        (text) => erased.cutOutOf(text, at) === "…",
      );
      if (isNamed || erased.isLogin(toNameLogin(parts, transliterate), at)) rows.add(row.row);
    }
    if ((hasLogins ? logins : row.cells).some(isErasedLogin)) rows.add(row.row);
  }
  if (makesLogins && rows.size > 0)
    for (const row of await listRowsWithAccount(deps, list, choices)) rows.delete(row);
  return rows;
}

/** The box assumes that an ambiguous row belongs to the user of the same name in the same class. */
async function listRowsWithAccount(
  { accounting, secrets, zone, clock }: RowIdDeps,
  list: ImportedList,
  choices: IdentityChoices,
): Promise<readonly number[]> {
  const deps = { accounting, mac: secrets.mac, zone, now: clock.now() };
  // A row with a damaged number is still matched by its name here.
  const sound = await mapInTurns(list.rows, (each) => {
    const damaged = listDamagedCells(list, each).map(({ what }) => what);
    return damaged.length === 0
      ? each
      : { ...each, cells: each.cells.map((cell) => (damaged.includes(cell) ? "" : cell)) };
  });
  const { byRow, toCheck } = await identifyRows({ ...list, rows: sound }, deps, choices);
  const rows: number[] = [];
  const taken = new Set<User["id"]>();
  const keep = (row: number, user: User | undefined): void => {
    if (!user) return;
    rows.push(row);
    taken.add(user.id);
  };
  for await (const [row, identity] of inTurns(byRow))
    if ("login" in identity) keep(row, accounting.query({ name: "user-by-login", login: identity.login }));
  for (const { kind, person, candidates } of toCheck)
    if (kind === "doubt")
      keep(
        person.row,
        candidates.find(({ id, department }) => !taken.has(id) && department === person.department),
      );
  return rows;
}
