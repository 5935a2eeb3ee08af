// Lists people with their copier codes.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { Refusal } from "#domain/refusal.ts";
import { assignCopierCodes, copierCodeOf } from "#printing/printers/copier-codes.ts";
import { mapInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { escapeCsvCell } from "#runtime/sheets/csv-cell.ts";
import type { CopierPoint } from "../copier-controller.ts";
import type { CopierCodeUser } from "./maker-interface.ts";
import { findCodeMaker } from "./registry.ts";

const usersPerBatch = 100;

/** Yields all users in batches, regardless of the caller's scope. */
export async function* userBatches({ accounting }: Core): AsyncIterable<readonly User[]> {
  for (let after: UserId | undefined; ; await yieldToEventLoop()) {
    const users = accounting.query({ name: "users-after", limit: usersPerBatch, ...defined({ after }) });
    yield users;
    after = users.at(-1)?.id;
    if (users.length < usersPerBatch) return;
  }
}

/** Says whether a user may use the copier and is visible to the caller. */
const mayCopy = ({ accounting }: Core, copier: Copier, { id }: User): boolean =>
  accounting.query({ name: "user", id }) !== undefined &&
  accounting.query({ name: "copier-terms", copier: copier.name, user: id })?.functions.includes("copy") ===
    true;

/** Whoever knows a code copies as its owner, so it is guarded like a card. */
export const mayReadCode = ({ accounting }: Core, by: Actor, { id }: Pick<User, "id">): boolean =>
  accounting.query({ name: "operator-refusal", by, permission: "cards.change", user: id }) === undefined;

type CodedUser = CopierCodeUser & { readonly user: UserId };

export const withCodes = (core: Core, users: readonly User[]): readonly CodedUser[] =>
  users.flatMap(({ id: user, login, name }) => {
    const code = copierCodeOf(core, user);
    return code ? [{ ...code, user, login, name }] : [];
  });

/**
 * Builds the CSV file of user codes that the copier imports. It lists everybody who is allowed to use the
 * copier, except people who have more rights than `by`. People without a code are given one.
 */
export async function exportCodes(
  core: Core,
  copier: Copier,
  point: CopierPoint,
  by: Actor,
): Promise<string | Refusal> {
  const people: CodedUser[] = [];
  for await (const users of userBatches(core)) {
    const isListed = (user: User): boolean => mayCopy(core, copier, user) && mayReadCode(core, by, user);
    const listed = (await mapInTurns(users, (user) => (isListed(user) ? [user] : []))).flat();
    const lacking = listed.flatMap(({ id }) => (copierCodeOf(core, id) ? [] : [id]));
    const refusal = await assignCopierCodes(core, lacking, by);
    if (refusal) return refusal;
    people.push(...withCodes(core, listed));
  }
  await point.listCodes(people.map(({ user }) => user));
  const rows = findCodeMaker(copier.profile).list(people);
  return (await mapInTurns(rows, (cells) => `${cells.map(escapeCsvCell).join(",")}\r\n`)).join("");
}
