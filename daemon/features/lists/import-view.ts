// The preview and the refused rows of an import as the API shows them.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { describeConsequences } from "#http/previews.ts";
import { describeRefusedRows, describeUnused } from "#http/refused-rows.ts";
import type { Language } from "#words/index.ts";
import type { CreditOutcome } from "./credit/credit-import.ts";
import type { ImportResult, PlannedImport } from "./importer.ts";
import type { ListReading } from "./list-plan.ts";
import type { ImportPreview } from "./routes/imports.ts";
import type { ReadingView } from "./routes/list-reading.ts";
import type { CreditView } from "./routes/listed-credit.ts";
import { credentialNoteKinds, type ImportPlan, type PersonRow } from "./user-import-plan.ts";

export const maxShownRows = 1000;

type Outcome = Pick<ImportResult, "newcomers" | "changed" | "refused"> & { readonly credit?: CreditFigures };
type CreditFigures = Omit<CreditOutcome, "refused">;

/** Preview of an import for the API: its columns with examples, and the outcome of its rehearsal. */
export const buildImportPreview = (
  context: Pick<Core, "accounting" | "currency">,
  { columns, firstRows, plan, reading }: PlannedImport,
  { newcomers, changed, refused, credit }: Outcome,
  language: Language,
): ImportPreview => ({
  columns: [...columns],
  ...describeUnused(language, reading.unused),
  added: newcomers.length,
  changed,
  unchanged: plan.unchanged,
  refused: describeRefusedRows(language, "import.why", refused, context),
  refusedInAll: refused.length,
  ...(credit && describeCredit(credit)),
  ...describeReading(context, reading, newcomers),
  ...describeEnds(plan),
  ...describeListed({ columns, firstRows, plan: { ...plan, added: newcomers } }),
});

/** Says what the import that was rehearsed on `tried` would do. */
export async function describeRehearsedImport(
  tried: Pick<Core, "accounting" | "currency" | "zone">,
  language: Language,
): Promise<Pick<ImportPreview, "consequences" | "groupTitles">> {
  const consequences = await describeConsequences(tried, language);
  const titles = consequences.harms
    .flatMap(({ leftGroups }) => leftGroups)
    .map((unit) => [unit, tried.accounting.query({ name: "unit-title", kind: "group", unit })]);
  return { consequences, groupTitles: Object.fromEntries(titles) };
}

const shownPerDepartment = 4;
const maxShownCellLength = 80;

/** Builds the preview of an imported list: its first rows as read, and its people by department. */
function describeListed({
  columns,
  firstRows,
  plan,
}: Pick<PlannedImport, "columns" | "firstRows" | "plan">): Pick<ImportPreview, "sample" | "departments"> {
  const people = [...plan.added, ...plan.changed.map(({ to }) => to), ...plan.same].filter(
    ({ isOff }) => !isOff,
  );
  const sample = firstRows.map(({ row, cells }) => ({
    row,
    cells: columns.map(({ field }, i) =>
      field === "pin" && cells[i] ? "••••" : (cells[i] ?? "").slice(0, maxShownCellLength),
    ),
    ...defined({ login: people.find((person) => person.row === row)?.login }),
  }));
  const departments = [...Map.groupBy(people, ({ department = "" }) => department)]
    .slice(0, maxShownRows)
    .map(([name, members]) => ({
      name,
      people: members.length,
      first: members
        .slice(0, shownPerDepartment)
        .map(({ login, name: person = login }) => ({ name: person, login })),
    }));
  return { sample, departments };
}

/** Converts the result of an import or of a new school year for the API. */
export const describeImportResult = <Result extends ImportResult>(
  context: Pick<Core, "accounting" | "currency">,
  { reading, newcomers, refused, credit, ...counts }: Result,
  language: Language,
) => ({
  ...counts,
  ...(credit && describeCredit(credit)),
  ...describeReading(context, reading, newcomers),
  ...describeUnused(language, reading.unused),
  refused: describeRefusedRows(language, "import.why", refused, { ...context, limit: refused.length }),
});

const maxNamedPeople = 20;

function describeCredit({ sums, due, already, overlap }: CreditFigures): CreditView {
  const corrected = due.flatMap(({ login, before, amount }) =>
    before ? { login, before, after: before + amount } : [],
  );
  const newcomers = due.flatMap(({ user, login }) => (user ? [] : login));
  const isMixed = newcomers.length > 0 && newcomers.length < due.length + already.length;
  return {
    credit: sums,
    ...defined({ overlap }),
    credited: due.length,
    ...(corrected.length > 0 ? { corrected: corrected.slice(0, maxShownRows) } : {}),
    bookedAlready: already.slice(0, maxShownRows).map(({ user: _user, ...row }) => row),
    ...(isMixed ? { creditedNewcomers: [...new Set(newcomers)].slice(0, maxNamedPeople) } : {}),
  };
}

const checkOrder = ["doubt", "chosen", "namesake", "by-name"];

const nameFirst = (names: readonly string[]): ReadingView["absent"] =>
  names.length === 0 ? undefined : { n: names.length, names: names.slice(0, maxNamedPeople) };

function describeReading(
  { accounting }: Pick<Core, "accounting">,
  {
    layout,
    headerRow,
    sheets,
    sheet,
    needsColumns,
    unreadEnds,
    loginsFrom,
    toCheck,
    keptEnds = [],
    renamed = [],
    formerlyClosed = [],
    credentials = [],
    recalled,
    keptGroups,
    newUnits,
    formerNames,
    absent,
    withoutGroup,
  }: ListReading,
  newcomers: readonly PersonRow[],
): ReadingView {
  const shown = toCheck
    .toSorted((a, b) => checkOrder.indexOf(a.kind) - checkOrder.indexOf(b.kind))
    .slice(0, maxShownRows)
    .map(({ kind, person: { row, name, address, department }, login, candidates }) => ({
      kind,
      row,
      name: name || address,
      ...defined({ department, login }),
      // The query leaves out the accounts beyond the reach of an operator who is limited to some sites.
      candidates: candidates
        .flatMap(({ id }) => accounting.query({ name: "user", id }) ?? [])
        .map((user) => ({ login: user.login, name: user.name, ...defined({ department: user.department }) })),
    }));
  const made = newcomers
    .slice(0, maxShownRows)
    .map(({ row, login, name = login, department }) => ({ row, login, name, ...defined({ department }) }));
  const ungrouped = newcomers.flatMap(({ row, login, name = login }) => (withoutGroup.has(row) ? name : []));
  return {
    headerRow,
    ...defined({ layout }),
    ...(sheets.length > 1 ? { sheets: [...sheets], sheet } : {}),
    ...(unreadEnds.length > 0 ? { unreadEnds: [...unreadEnds] } : {}),
    ...(keptEnds.length > 0 ? { keptEnds: keptEnds.slice(0, maxShownRows) } : {}),
    ...(renamed.length > 0 ? { renamed: renamed.slice(0, maxShownRows) } : {}),
    ...(formerlyClosed.length > 0 ? { formerlyClosed: formerlyClosed.slice(0, maxShownRows) } : {}),
    ...describeCredentials(credentials),
    ...(recalled && { recalled: { at: recalled.at, unknown: [...recalled.unknown] } }),
    ...(keptGroups.length > 0 ? { keptGroups: [...keptGroups] } : {}),
    ...(newUnits.length > 0 ? { newUnits: newUnits.slice(0, maxShownRows) } : {}),
    ...(formerNames.length > 0 ? { formerNames: formerNames.slice(0, maxShownRows) } : {}),
    ...defined({ absent: nameFirst(absent), withoutGroup: nameFirst(ungrouped) }),
    ...(shown.length > 0 ? { toCheck: shown } : {}),
    ...(needsColumns ? { needsColumns } : loginsFrom ? { loginsFrom, made, toCheck: shown } : {}),
  };
}

function describeCredentials(
  notes: NonNullable<ListReading["credentials"]>,
): Pick<ReadingView, "credentials"> {
  const credentials = credentialNoteKinds.flatMap((kind) => {
    const all = notes.filter((note) => note.kind === kind);
    const people = all.slice(0, maxShownRows).map(({ kind: _kind, ...person }) => person);
    return all.length > 0 ? { kind, count: all.length, people } : [];
  });
  return credentials.length > 0 ? { credentials } : {};
}

function describeEnds({ changed }: ImportPlan): Pick<ImportPreview, "ending" | "endingInAll"> {
  const ending = changed.filter(({ to }) => to.isOff).map(({ user: { login, name } }) => ({ login, name }));
  return ending.length === 0 ? {} : { ending: ending.slice(0, maxShownRows), endingInAll: ending.length };
}
