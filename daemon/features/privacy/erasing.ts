// Erases a user's personal data from the state, and repeats erasures that were undone by restoring an older
// backup.
import { join } from "node:path";
import { z } from "zod";
import type { Accounting } from "#accounting.ts";
import { hashUserIdentifiers } from "#books/index.ts";
import type { Core } from "#core.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { isOpenPayment } from "#domain/people/erasure-blockers.ts";
import { noSpanEnd } from "#domain/people/login-spans.ts";
import { listIdentifiers, type User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { closeForErasure } from "#features/people/index.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored, storedText } from "#runtime/formats/json-file.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { listComputerNames, listUntaggedAddresses } from "./other-names.ts";
import { judgeSpellings } from "./spellings.ts";

type PeopleState = Pick<Accounting, "query" | "execute">;

export interface ErasureInput {
  readonly user: User;
  readonly by: Actor;
  /** The user's earlier logins, taken from the ledger. */
  readonly formerLogins: readonly string[];
  /** The names under which the user's jobs were sent, taken from the ledger. They outlast taught names. */
  readonly sentNames?: readonly string[];
  /**
   * The salt for hashing the erased user's names. Each box finds those names in its ledger by hashing the
   * ledger's words and comparing the hashes. All erasures made on one box share the salt, so that each word
   * needs to be hashed only once.
   */
  readonly salt: string;
  /** The current time in ms since 1970. */
  readonly now: number;
  /**
   * Set when an erasure is repeated after a backup was restored. Payments that the backup shows as open are
   * then ignored, because they had ended before the original erasure.
   */
  readonly isRepeated?: true;
}

/**
 * Erases a user irreversibly. Refused while they have paid-in credit, a debt, an open payment or a job that
 * is printing.
 */
export async function eraseUser(
  accounting: PeopleState,
  { user, by, formerLogins, sentNames = [], salt, now, isRepeated }: ErasureInput,
): Promise<Refusal | { done: true }> {
  const findPayments = (): readonly Payment[] =>
    isRepeated
      ? []
      : accounting
          .query({ name: "payments", user: user.id })
          .filter((payment) => isOpenPayment(payment, now));
  // Closing the account deletes these.
  const taught = accounting.query({ name: "taught-names", user: user.id }).map(({ named }) => named);
  const refused = await closeForErasure(accounting, user, by, findPayments(), now);
  if (refused) return refused;
  const tokens = accounting.query({ name: "queue-tokens", user: user.id }).map(({ id }) => id);
  const sessions = accounting.query({ name: "sessions", user: user.id }).map(({ id }) => id);
  const known = listIdentifiers(user);
  const { logins, ...times } = sortLogins(accounting, user, [...known.logins, ...formerLogins]);
  // Skip addresses that another user has too, such as an office's mailbox, which must go on getting its mails.
  const addresses = [...known.emails, ...listUntaggedAddresses(user)].filter((email) =>
    accounting.query({ name: "users-by-email", email }).every(({ id }) => id === user.id),
  );
  const computerNames = listComputerNames(accounting, user, [...taught, ...sentNames]);
  const marks = hashUserIdentifiers(salt, {
    user: user.id,
    logins,
    ...times,
    names: [...known.names, ...computerNames, ...addresses],
    ...judgeSpellings(accounting, user.id, { logins: [...logins, ...computerNames], names: known.names }),
  });
  const signIns = accounting.query({ name: "sign-ins-of", user: user.id });
  const refunds = refundRequestsOf(accounting, user.id).map(({ reservation }) => reservation);
  const payments = findPayments().map(({ id }) => id);
  return accounting.execute({
    name: "erase-user",
    by,
    user: user.id,
    marks,
    tokens,
    sessions,
    signIns,
    refunds,
    payments,
  });
}

/** Tells a user's own logins from those that somebody else had before or after them, whose records must stay intact. */
function sortLogins(accounting: PeopleState, user: User, all: readonly string[]) {
  const isAnother = (holder: User | undefined): boolean => holder !== undefined && holder.id !== user.id;
  const isAnothersAt = (login: string, at: number): boolean =>
    isAnother(accounting.query({ name: "login-holder", login, at }));
  const isPassed = (login: string): boolean =>
    isAnother(accounting.query({ name: "user-by-login", login })) || isAnothersAt(login, noSpanEnd);
  const spans = accounting.query({
    name: "login-spans",
    of: accounting.query({ name: "user", id: user.id }) ?? user,
  });
  const isHeir = spans.some(({ login, from }) => isAnothersAt(login, from - 1));
  return {
    logins: all.filter((login) => login !== "" && !isPassed(login)),
    since: isHeir ? Math.min(...spans.map(({ from }) => from)) : undefined,
    passed: spans.filter(({ login, until }) => until !== noSpanEnd && isPassed(login)),
  };
}

/** Lists a user's refund requests, which contain text that they wrote. */
export const refundRequestsOf = (
  accounting: Pick<Accounting, "query">,
  user: UserId,
): readonly RefundRequest[] =>
  accounting.query({ name: "refund-requests" }).filter((request) => request.user === user);

/** The file that lists erased users, by id only. It is kept in the data directory and next to backups. */
export const erasedListFileName = "erased.json";

const erasedUser = z.object({ user: storedText<UserId>(), at: z.number() });
export type ErasedList = readonly Stored<typeof erasedUser>[];

/** Reads the list of erased users in a directory. A damaged entry does not undo the other erasures. */
export async function readErasedList(directory: string, log?: Core["log"]): Promise<ErasedList> {
  const list = await readDispensableFile(join(directory, erasedListFileName), z.array(z.unknown()), log);
  return list?.flatMap((entry) => erasedUser.safeParse(entry).data ?? []) ?? [];
}

const enqueue = createSerialQueue();

/**
 * Adds users to the list of erased users that is kept in a folder on disk. For each user, the latest erasure
 * time is kept. Writes run one at a time, because erasures and the maintenance task update the same file.
 */
export function saveErasedList(directory: string, erased: ErasedList): Promise<void> {
  return enqueue(() => addErased(directory, erased));
}

async function addErased(directory: string, erased: ErasedList): Promise<void> {
  const before = await readErasedList(directory);
  const all = new Map(before.map(({ user, at }) => [user, at]));
  const isNew = ({ user, at }: ErasedList[number]): boolean =>
    at > (all.get(user) ?? Number.NEGATIVE_INFINITY);
  const later = erased.filter(isNew);
  for (const { user, at } of later) if (isNew({ user, at })) all.set(user, at);
  if (later.length > 0)
    await replaceFile(
      join(directory, erasedListFileName),
      JSON.stringify(Array.from(all, ([user, at]) => ({ user, at }))),
    );
}

interface RepeatParts extends Pick<Core, "data" | "log"> {
  readonly box: string;
  readonly accounting: PeopleState;
}

/** Erases again the users who reappeared because the state was restored from an older backup. */
export async function repeatErasures({ data, box, accounting, log }: RepeatParts): Promise<void> {
  const by: Actor = { kind: "box", name: box };
  for (const { user: id, at } of await readErasedList(data, log)) {
    const user = accounting.query({ name: "user", id });
    if (!user || user.login === "" || (user.erasedAt ?? Number.NEGATIVE_INFINITY) >= at) continue;
    const { own = 0, debt = 0 } = accounting.query({ name: "user-credit", user: id }) ?? {};
    // The balance was zero when the user was first erased. Any balance in the restored backup was therefore
    // settled after the backup was made.
    const settled = {
      name: "adjust",
      by,
      user: id,
      id: `erased.${id}.${at}` as CommandId,
      reason: "paid out before the erasure",
    } as const;
    if (own !== debt) await accounting.execute({ ...settled, amount: money(debt - own), own: true });
    const erased = await eraseUser(accounting, {
      user,
      by,
      formerLogins: [],
      salt: box,
      now: at,
      isRepeated: true,
    });
    if (isRefusal(erased))
      log.error("an erasure could not be repeated", { user: id, refused: erased.refused });
    else log.warn("an erasure was repeated: the restored backup is older", { user: id });
  }
}
