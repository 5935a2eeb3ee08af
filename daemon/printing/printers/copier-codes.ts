// Codes that people type at copiers with codes of their own. They are made from the site's secret: the state keeps only their hashes, so that no
// two people have the same.
import { hash } from "node:crypto";
import type { Accounting } from "../../accounting.ts";
import type { UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { Secrets } from "../../runtime/secrets.ts";

interface CodeParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "mac">;
}

/** Codes that are tried for a user. Among 100,000 people, all six are taken for one user in 10¹¹. */
const attempts = [0, 1, 2, 3, 4, 5];
/** Users in one command: a transaction compares every key that it read. */
const givenAtOnce = 50;

const withDigits = (digits: number, random: number): string =>
  String((random % (9 * 10 ** (digits - 1))) + 10 ** (digits - 1));

function candidate(
  { mac }: CodeParts["secrets"],
  user: UserId,
  attempt: number,
): CopierCode & { readonly index: string } {
  const bytes = hash(
    "sha256",
    mac(attempt === 0 ? `copier code ${user}` : `copier code ${user} ${attempt}`),
    "buffer",
  );
  const code = withDigits(8, bytes.readUInt32BE(0));
  const id = code.slice(0, 7);
  return {
    code,
    id,
    pin: withDigits(7, bytes.readUInt32BE(4)),
    index: hash("sha256", mac(`copier id ${id}`), "hex"),
  };
}

/** Code of a user. undefined: they were on no list yet. */
export function copierCodeOf({ accounting, secrets }: CodeParts, user: UserId): CopierCode | undefined {
  for (const attempt of attempts) {
    const { index, ...code } = candidate(secrets, user, attempt);
    const owner = accounting.query({ name: "copier-code-owner", index });
    if (owner === undefined) return undefined;
    if (owner === user) return code;
  }
  return undefined;
}

/** Gives a code to each of these users who has none. */
export async function giveCopierCodes(
  { accounting, secrets }: CodeParts,
  users: readonly UserId[],
  by: Actor,
): Promise<Refusal | undefined> {
  for (let from = 0; from < users.length; from += givenAtOnce) {
    const people = users
      .slice(from, from + givenAtOnce)
      .map((user) => ({ user, indexes: attempts.map((attempt) => candidate(secrets, user, attempt).index) }));
    const given = await accounting.execute({ name: "give-copier-codes", by, people });
    if (isRefusal(given)) return given;
  }
  return undefined;
}

/** Digits that a user types at copiers. */
export interface CopierCode {
  /** Eight digits. */
  readonly code: string;
  /** First seven digits of `code`, which no other user has; `pin` is seven other digits. Both are for makers that ask for both. */
  readonly id: string;
  readonly pin: string;
}
