// Erases a person from the state, and repeats erasures that a restored backup does not know.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Accounting } from "../../accounting.ts";
import { marksOf } from "../../books/index.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { isOpenPayment, refusesOpenMoney } from "../../domain/open-money.ts";
import type { Payment, RefundRequest } from "../../domain/payment.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { closePerson } from "../people/index.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";

type PeopleState = Pick<Accounting, "query" | "execute">;

export interface ErasureInput {
  readonly user: User;
  readonly by: Actor;
  /** Further names of the person, from the ledger. */
  readonly formerLogins: readonly string[];
  /** Salt of the hashes by which ledgers find their names: shared by the erasures of one box, so that each word is hashed once. */
  readonly salt: string;
  /** ms since 1970. */
  readonly now: number;
  /** The person was erased before a restore: a payment that the backup calls open has ended since. */
  readonly isRepeated?: true;
}

/** Refused while they have own money, a debt or an open payment, or a job of theirs is printing. Cannot be undone. */
export async function erasePerson(
  accounting: PeopleState,
  { user, by, formerLogins, salt, now, isRepeated }: ErasureInput,
): Promise<Refusal | { done: true }> {
  const findPayments = (): readonly Payment[] =>
    isRepeated
      ? []
      : accounting.query({ name: "payments", user: user.id }).filter((payment) => isOpenPayment(payment, now));
  const { own = 0, debt = 0, reserved = 0 } = accounting.query({ name: "user-credit", user: user.id }) ?? {};
  // Checked before the account is closed. Credit that is lent to boxes is recalled after that.
  const open = refusesOpenMoney(
    user.name || user.login || user.id,
    { own: own - debt, reserved, lent: 0, payments: findPayments() },
    now,
  );
  if (open) return open;
  if (!user.closed) {
    const closed = await closePerson(accounting, user, by, "erased");
    if (isRefusal(closed)) return closed;
    // A copy of the state that lacks the closing may lack a payment that began before it.
    if (!accounting.query({ name: "user", id: user.id })?.closed)
      return refuse("changed-meanwhile", { kind: "user", name: user.login });
  }
  const tokens = accounting.query({ name: "queue-tokens", user: user.id }).map(({ id }) => id);
  const sessions = accounting.query({ name: "sessions", user: user.id }).map(({ id }) => id);
  // Another person may have the login by now: what they did stays theirs.
  const isTheirs = (login: string): boolean =>
    (accounting.query({ name: "user-by-login", login })?.id ?? user.id) === user.id;
  const logins = [user.login, ...(user.logins ?? []), ...formerLogins].filter(
    (login) => login !== "" && isTheirs(login),
  );
  const marks = marksOf(salt, { user: user.id, logins, names: [user.name, user.email, user.enteredEmail] });
  const signIns = accounting.query({ name: "sign-ins-of", user: user.id });
  const refunds = refundsOf(accounting, user.id).map(({ reservation }) => reservation);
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

/** Refunds that a person asked for, with their own words. */
export const refundsOf = (accounting: Pick<Accounting, "query">, user: UserId): readonly RefundRequest[] =>
  accounting.query({ name: "refund-requests" }).filter((request) => request.user === user);

/** List of erased people, in the data directory and beside backups: their ids alone. */
export const erasedName = "erased.json";

export type ErasedList = readonly { readonly user: UserId; readonly at: number }[];

/** Reads the list of erased users in a directory. A missing or damaged file is an empty list. */
export async function readErased(directory: string): Promise<ErasedList> {
  try {
    const list = JSON.parse(await readFile(join(directory, erasedName), "utf8")) as ErasedList;
    return Array.isArray(list)
      ? list.filter(({ user, at }) => typeof user === "string" && typeof at === "number")
      : [];
  } catch {
    return [];
  }
}

let keeping: Promise<void> = Promise.resolve();

/**
 * Adds to the list in a directory, where something is new. A user who came back and was erased again has the later time. One at a time: an
 * erasure and the upkeep write the same file.
 */
export function keepErased(directory: string, erased: ErasedList): Promise<void> {
  const kept = keeping.then(() => addErased(directory, erased));
  keeping = kept.catch(() => undefined);
  return kept;
}

async function addErased(directory: string, erased: ErasedList): Promise<void> {
  const before = await readErased(directory);
  const all = new Map(before.map(({ user, at }) => [user, at]));
  const isNew = ({ user, at }: ErasedList[number]): boolean =>
    at > (all.get(user) ?? Number.NEGATIVE_INFINITY);
  const later = erased.filter(isNew);
  for (const { user, at } of later) if (isNew({ user, at })) all.set(user, at);
  if (later.length > 0)
    await replaceFile(
      join(directory, erasedName),
      JSON.stringify(Array.from(all, ([user, at]) => ({ user, at }))),
    );
}

interface RepeatParts {
  readonly data: string;
  readonly box: string;
  readonly accounting: PeopleState;
  readonly log: Log;
}

/** Erases the users whom the state knows again although they were erased: it was restored from an older backup. */
export async function repeatErasures({ data, box, accounting, log }: RepeatParts): Promise<void> {
  const by: Actor = { kind: "box", name: box };
  for (const { user: id, at } of await readErased(data)) {
    const user = accounting.query({ name: "user", id });
    if (!user || user.login === "" || (user.erasedAt ?? Number.NEGATIVE_INFINITY) >= at) continue;
    const { own = 0, debt = 0 } = accounting.query({ name: "user-credit", user: id }) ?? {};
    // Nothing was left when they were erased: what the backup still has was paid out since.
    const settled = {
      name: "adjust",
      by,
      user: id,
      id: `erased.${id}.${at}` as CommandId,
      reason: "paid out before the erasure",
    } as const;
    if (own !== debt) await accounting.execute({ ...settled, amount: money(debt - own), own: true });
    const erased = await erasePerson(accounting, {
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
