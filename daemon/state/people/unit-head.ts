// Finds the head of a department, group or activity, whom people are told to ask and who is warned.
import type { Unit } from "#domain/people/organisational-unit.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { TimedReader } from "../storage/transaction-view.ts";

/** A unit keeps the id of a head who has left, or whose account has ended. Nobody is sent to them. */
export function findPresentHead(
  view: TimedReader,
  unit: Pick<Unit, "manager"> | undefined,
): User | undefined {
  const head = unit?.manager ? view.get(keys.user(unit.manager)) : undefined;
  return head && isUserActive(head, view.at) ? head : undefined;
}
