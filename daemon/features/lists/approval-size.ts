// Computes how many people and how much credit an import concerns, to decide whether it needs re-authentication or
// an approval. Regular grants of the groups that people join count with what they give in a year.
import type { Core } from "#core.ts";
import { maxWithoutProof } from "#domain/access/safeguards.ts";
import type { User } from "#domain/people/user.ts";
import { type ActSize, sumMoney } from "#http/approvals/request-size.ts";
import { measureGifts } from "./credit/listed-gifts.ts";
import type { PlannedImport } from "./importer.ts";
import type { ImportRecord } from "./undo-records.ts";
import type { PersonRow } from "./user-import-plan.ts";
import type { PlannedYear } from "./year/school-year.ts";

/** `granted` is the year's free credit. Debts in the list must not hide the credit that it gives. */
export async function measureImport(
  core: Core,
  { plan, credit }: PlannedImport,
  granted = 0,
): Promise<ActSize> {
  const due = credit?.due ?? [];
  const debts = -sumMoney(due.map(({ amount }) => Math.min(0, amount)));
  const changes = [
    ...plan.added.map((after) => ({ after })),
    ...plan.changed.map(({ user, to }) => ({ before: user, after: to })),
  ];
  const needsProof = debts > maxWithoutProof || plan.changed.some(({ user, to }) => changesSignIn(user, to));
  return {
    kind: "import",
    people: new Set([...changes.map(({ after }) => after), ...due].map(({ login }) => login)).size,
    ...(await measureGifts(core, changes, [(credit?.sums.booked ?? 0) + debts + granted])),
    ...(needsProof ? { needsProof } : {}),
  };
}

const changesSignIn = (user: User, { email, logins = [], cards, code, pin }: PersonRow): boolean =>
  cards.length > 0 ||
  (code ?? pin) !== undefined ||
  (email !== undefined && email !== user.email) ||
  logins.some((login) => !user.logins?.includes(login));

export async function measureSchoolYear(core: Core, planned: PlannedYear, granted: number): Promise<ActSize> {
  const size = await measureImport(core, planned, granted);
  return { ...size, kind: "school-year", people: size.people + planned.leavers.length };
}

/** Measures what undoing an import gives back: imported debts, former groups and unlimited credit. */
export async function measureUndo(core: Core, { changed, credits = [] }: ImportRecord): Promise<ActSize> {
  const changes = changed.map(({ before, after }) => ({ before: after, after: before }));
  return {
    kind: "import",
    people: 0,
    ...(await measureGifts(
      core,
      changes,
      credits.map(({ amount }) => -amount),
    )),
  };
}
