// Tells which steps of an interrupted import were carried out. Its record was written before the first of them.
import type { Core } from "#core.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { filterInTurns } from "#runtime/event-loop.ts";
import type { BookedCredit } from "./credit/booked-lists.ts";
import type { ImportRecord, ProfileChange, ProfilePart, UnitStep } from "./undo-records.ts";

interface Deps extends Pick<BookedCredit, "findBooking"> {
  readonly accounting: Pick<Core["accounting"], "query">;
}

export async function keepDoneSteps(
  { accounting, findBooking }: Deps,
  record: ImportRecord,
): Promise<ImportRecord> {
  const find = (id: UserId): User | undefined => accounting.query({ name: "user", id });
  const isChanged = ({ user, before, after }: ProfileChange): boolean =>
    (Object.keys(after) as (keyof ProfilePart)[]).some(
      (key) => String(find(user)?.[key] || "") !== String(before[key] || ""),
    );
  const exists = ({ kind, name }: UnitStep): boolean =>
    accounting.query({ name: "unit", kind, unit: name }) !== undefined;
  return {
    ...record,
    added: await filterInTurns(record.added, (user) => find(user) !== undefined),
    changed: await filterInTurns(record.changed, isChanged),
    cards: await filterInTurns(record.cards, ({ user, index }) => find(user)?.cards.includes(index) === true),
    codes: await filterInTurns(record.codes ?? [], ({ user, after }) => find(user)?.code === after.index),
    pins: await filterInTurns(record.pins ?? [], (user) => find(user)?.pin !== undefined),
    credits: await filterInTurns(
      record.credits ?? [],
      ({ id }) => findBooking(id as CommandId) !== undefined,
    ),
    ...(record.units && { units: await filterInTurns(record.units, exists) }),
  };
}
