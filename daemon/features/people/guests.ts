// Makes accounts for guests: a drawn login, a code that serves at printers and as a password, an end, and credit.
import type { Accounting } from "../../accounting.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { drawDigits, giveCode } from "./codes.ts";
import type { Secrets } from "../../runtime/secrets.ts";

interface GuestParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "codeIndex" | "hashSecret">;
  readonly clock: Pick<Clock, "now">;
  readonly random: Random;
}

export interface GuestWish {
  /** Word before the digits of the login: `guest`. */
  readonly word: string;
  readonly displayName?: string;
  readonly endsAt: number;
  readonly credit?: Money;
  readonly reason: string;
  readonly groups?: readonly string[];
  readonly department?: string;
  readonly site?: string;
}

/** The code opens the guest's page, too: long enough for a password that is locked after five wrong tries. */
const leastDigits = 8;
const loginDigits = 5;

export interface Guest {
  readonly user: User;
  readonly code: string;
}

export async function addGuest(parts: GuestParts, wish: GuestWish, by: Actor): Promise<Guest | Refusal> {
  const { accounting, secrets, clock, random } = parts;
  const { word, displayName, credit, reason, ...profile } = wish;
  const id = uuidv7(clock.now(), random) as UserId;
  const login = freeLogin(parts, word);
  const made = await accounting.execute({
    name: "add-user",
    by,
    user: id,
    login,
    displayName: displayName ?? login,
    limited: true,
    kind: "guest",
    ...profile,
  });
  if (isRefusal(made)) return made;
  const code = await giveCode(parts, id, by, leastDigits);
  if (isRefusal(code)) return code;
  const password = await secrets.hashSecret(code);
  const user = await accounting.execute({ name: "change-user", by, user: id, change: { password } });
  if (isRefusal(user)) return user;
  if (credit !== undefined && credit > 0) {
    const paid = await accounting.execute({
      name: "top-up",
      by,
      id: `guest.${id}` as CommandId,
      user: id,
      amount: credit,
      reason,
    });
    if (isRefusal(paid)) return paid;
  }
  return { user, code };
}

/** Draws a login that is free. That of a user who left stays theirs as long as their money is here. */
function freeLogin({ accounting, random }: GuestParts, word: string): string {
  for (;;) {
    const login = `${word}-${drawDigits(random, loginDigits)}`;
    if (
      !accounting.query({ name: "user-by-login", login }) &&
      accounting.query({ name: "closed-users", login }).length === 0
    )
      return login;
  }
}
