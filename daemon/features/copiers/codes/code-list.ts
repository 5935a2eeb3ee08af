// Lists people with their copier codes.
import type { Core } from "../../../core.ts";
import type { CodedPerson } from "./contract.ts";
import { copierCodeOf, giveCopierCodes } from "../../../printing/printers/copier-codes.ts";
import { codeMakerNamed } from "./registry.ts";
import type { CopierPoint } from "../copier-point.ts";
import type { Copier } from "../../../domain/copier.ts";
import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import type { Refusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import { csvCell } from "../../../runtime/sheets/csv-cell.ts";

const learntAtOnce = 1_000;

/** All users, some at a time, whatever the caller's scope. */
export async function* everyUser({ accounting, clock }: Core): AsyncIterable<readonly User[]> {
  for (let after: UserId | undefined; ; await clock.sleep(0)) {
    const users = accounting.query({ name: "users-after", limit: learntAtOnce, ...defined({ after }) });
    yield users;
    after = users.at(-1)?.id;
    if (users.length < learntAtOnce) return;
  }
}

/** Says whether a user may copy there, and the caller may see them. */
const mayCopy = ({ accounting }: Core, copier: Copier, { id }: User): boolean =>
  accounting.query({ name: "user", id }) !== undefined &&
  accounting.query({ name: "copier-terms", copier: copier.name, user: id })?.functions.includes("copy") ===
    true;

type CodedUser = CodedPerson & { readonly user: UserId };

export const withCodes = (deps: Core, users: readonly User[]): readonly CodedUser[] =>
  users.flatMap(({ id: user, login, name }) => {
    const code = copierCodeOf(deps, user);
    return code ? [{ ...code, user, login, name }] : [];
  });

/** Lists everybody who may copy there, as the CSV file that the copier loads. People without a code get one. */
export async function exportCodes(
  deps: Core,
  copier: Copier,
  point: CopierPoint,
  by: Actor,
): Promise<string | Refusal> {
  const people: CodedUser[] = [];
  for await (const users of everyUser(deps)) {
    const listed = users.filter((user) => mayCopy(deps, copier, user));
    const lacking = listed.flatMap(({ id }) => (copierCodeOf(deps, id) ? [] : [id]));
    const refusal = await giveCopierCodes(deps, lacking, by);
    if (refusal) return refusal;
    people.push(...withCodes(deps, listed));
  }
  await point.listCodes(people.map(({ user }) => user));
  const lines = codeMakerNamed(copier.profile)
    .list(people)
    .map((cells) => `${cells.map(csvCell).join(",")}\r\n`);
  return lines.join("");
}
