// Selects the steps of an import that are undone, and names the people for whom they are not.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import { flatMapInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import type { KeptPerson } from "#words/kept-people.ts";
import type { ImportRecord } from "./undo-records.ts";

export interface PrintHistory {
  /** Says whether a user has printed at or after a time, in ms since 1970. */
  readonly hasPrintedSince: (user: UserId, since: number) => boolean;
  readonly listActivitiesUsedSince: (since: number) => readonly string[];
}

/** People who are looked up in the ledger before yielding to the event loop. */
const lookupsPerSlice = 200;

/**
 * Leaves their account, their credit and their shared accounts to the people who have printed since the import.
 * Their balance does not show a print that a budget, the establishment or a quota paid.
 */
export async function spareWhoPrinted(
  { hasPrintedSince, listActivitiesUsedSince }: PrintHistory,
  whole: ImportRecord,
  since: number,
): Promise<{
  readonly record: ImportRecord;
  readonly printed: ReadonlySet<UserId>;
  /** The activities that somebody has printed for. Those that the import added stay. */
  readonly used: ReadonlySet<string>;
}> {
  const { added, credits = [], changed, units } = whole;
  const members = units ? changed : [];
  const people = new Set([...added, ...[...credits, ...members].map(({ user }) => user)]);
  const printed = new Set<UserId>();
  for (const [i, user] of [...people].entries()) {
    if (hasPrintedSince(user, since)) printed.add(user);
    if ((i + 1) % lookupsPerSlice === 0) await yieldToEventLoop();
  }
  const record = {
    ...whole,
    added: added.filter((user) => !printed.has(user)),
    credits: credits.filter(({ user }) => !printed.has(user)),
    changed: units ? changed.filter(({ user }) => !printed.has(user)) : changed,
  };
  const addsActivity = units?.some(({ kind, isNew }) => kind === "activity" && isNew);
  return { record, printed, used: new Set(addsActivity ? listActivitiesUsedSince(since) : []) };
}

/** Lists the people whom an undo left unchanged. Leaves out shared accounts, and people outside the caller's scope. */
export const nameKeptPeople = async (
  { accounting, scope }: Pick<Core, "scope"> & { readonly accounting: Pick<Accounting, "query"> },
  kept: ReadonlySet<string>,
  printed: ReadonlySet<UserId>,
): Promise<KeptPerson[]> => {
  const people = await flatMapInTurns([...kept], (id): KeptPerson[] => {
    const user = accounting.query({ name: "user", id: id as UserId });
    if (!user?.login || !isWithinReach(scope?.reach ?? "everywhere", user)) return [];
    const why = user.closed ? "closed" : printed.has(user.id) ? "printed" : "changed";
    return [{ login: user.login, name: user.name, why }];
  });
  return people.sort((a, b) => (a.login < b.login ? -1 : 1));
};

/**
 * Reduces an import's undo record to the selected users. Departments and activities are dropped, since they
 * belong to no single user.
 */
export function filterRecordByUser(
  record: ImportRecord,
  isSelected: (user: UserId) => boolean,
): ImportRecord {
  const filterSelected = <T extends { readonly user: UserId }>(all: readonly T[] = []): readonly T[] =>
    all.filter(({ user }) => isSelected(user));
  const { added, changed, cards, codes, pins = [], credits, year, units: _units, ...rest } = record;
  return {
    ...rest,
    added: added.filter(isSelected),
    changed: filterSelected(changed),
    cards: filterSelected(cards),
    codes: filterSelected(codes),
    pins: pins.filter(isSelected),
    credits: filterSelected(credits),
    ...(year
      ? { year: { ...year, leavers: filterSelected(year.leavers), grants: filterSelected(year.grants) } }
      : {}),
  };
}
