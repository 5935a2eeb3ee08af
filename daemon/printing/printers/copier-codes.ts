// Generates the codes that users type at copiers with built-in user codes. Codes are derived from the site's
// secret; the state stores only their hashes, to keep them unique.
import { hash } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

interface CodeParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "mac">;
}

/**
 * Up to six candidate codes are tried per user. With 100,000 users, the chance that all six are taken is 1 in
 * 10¹¹.
 */
const attempts = [0, 1, 2, 3, 4, 5];
/**
 * How many users get their copier codes in one command. The number is small because the command's transaction
 * must check every key that it read from the key-value store.
 */
const usersPerCommand = 50;

const toFixedDigits = (digits: number, random: number): string =>
  String((random % (9 * 10 ** (digits - 1))) + 10 ** (digits - 1));

function deriveCandidateCode(
  { mac }: CodeParts["secrets"],
  user: UserId,
  attempt: number,
): CopierCode & { readonly index: string } {
  const bytes = hash(
    "sha256",
    mac(attempt === 0 ? `copier code ${user}` : `copier code ${user} ${attempt}`),
    "buffer",
  );
  const code = toFixedDigits(8, bytes.readUInt32BE(0));
  const id = code.slice(0, 7);
  return {
    code,
    id,
    pin: toFixedDigits(7, bytes.readUInt32BE(4)),
    index: hash("sha256", mac(`copier id ${id}`), "hex"),
  };
}

/** Returns a user's copier code, or undefined if none has been assigned yet. */
export function copierCodeOf({ accounting, secrets }: CodeParts, user: UserId): CopierCode | undefined {
  for (const attempt of attempts) {
    const { index, ...code } = deriveCandidateCode(secrets, user, attempt);
    const owner = accounting.query({ name: "copier-code-owner", index });
    if (owner === undefined) return undefined;
    if (owner === user) return code;
  }
  return undefined;
}

/** Gives a code to each of these users who has none. */
export async function assignCopierCodes(
  { accounting, secrets }: CodeParts,
  users: readonly UserId[],
  by: Actor,
): Promise<Refusal | undefined> {
  for (let from = 0; from < users.length; from += usersPerCommand) {
    const people = users.slice(from, from + usersPerCommand).map((user) => ({
      user,
      indexes: attempts.map((attempt) => deriveCandidateCode(secrets, user, attempt).index),
    }));
    const outcome = await accounting.execute({ name: "give-copier-codes", by, people });
    if (isRefusal(outcome)) return outcome;
  }
  return undefined;
}

/** Digits that a user types at copiers. */
export interface CopierCode {
  /** Eight digits. */
  readonly code: string;
  /**
   * For copiers that ask for an id and a PIN: `id` is the first seven digits of `code` and is unique; `pin`
   * is seven other digits.
   */
  readonly id: string;
  readonly pin: string;
}
