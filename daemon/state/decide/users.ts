// Finds the users that commands and records name.
import type { UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

export function findOpenUser(view: KeyReader, id: UserId): User | Refusal {
  const user = view.get(keys.user(id));
  return user && !user.closed ? user : notFound("user", id);
}

export function userOfLogin(view: KeyReader, login: string): User | undefined {
  const id = view.get(keys.login("local", login));
  return id && view.get(keys.user(id));
}

/** Finds the account that a joined one leads to, unless its person was erased. */
export function findHeir(view: KeyReader, user: User | undefined): User | undefined {
  const heir = user?.joinedTo && view.get(keys.user(user.joinedTo));
  return heir?.login ? heir : undefined;
}

export const ownerOfJob = (view: KeyReader, { sender }: Job): User | undefined =>
  sender.user && view.get(keys.user(sender.user));

export const loginOf = (view: KeyReader, id: UserId): string => view.get(keys.user(id))?.login ?? "";
