// Generates random sign-in codes for users, so that knowing one code reveals nothing about another.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { Fault } from "#runtime/faults.ts";
import type { Random } from "#runtime/random.ts";

/**
 * The most attempts to draw a random sign-in code that nobody has yet. At most one possible code in ten is in
 * use, so this many failed attempts indicate a bug.
 */
const maxAttempts = 20;

/** Generates uniformly random decimal digits. */
export function randomDigits(random: Random, digits: number): string {
  let code = "";
  // Discard bytes of 250 and above to avoid modulo bias.
  while (code.length < digits)
    code += [...random.bytes(digits)].flatMap((byte) => (byte < 250 ? byte % 10 : [])).join("");
  return code.slice(0, digits);
}

interface CodeParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "codeIndex">;
  readonly random: Random;
}

/** Assigns a user a new unique code of at least `minDigits` digits. */
export async function assignUserCode(
  { accounting, secrets, random }: CodeParts,
  user: UserId,
  by: Actor,
  minDigits = 0,
): Promise<string | Refusal> {
  const digits = Math.max(minDigits, accounting.query({ name: "new-code-digits" }));
  for (let tries = 0; tries < maxAttempts; tries++) {
    const code = randomDigits(random, digits);
    const outcome = await accounting.execute({
      name: "set-code",
      by,
      user,
      index: secrets.codeIndex(code),
      digits: code.length,
    });
    if (!isRefusal(outcome)) return code;
    if (outcome.refused !== "code-refused") return outcome;
  }
  throw new Fault("overloaded", "no free code was drawn", { retry: "now" });
}
