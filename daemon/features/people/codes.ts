// Draws codes for people: trying one out reveals no other.
import type { Accounting } from "../../accounting.ts";
import type { UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { codeDigitsToSet } from "../../domain/user.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Random } from "../../runtime/random.ts";
import type { Secrets } from "../../runtime/secrets.ts";

/** Most draws for a free code. With a digit to spare one code in ten at most is taken: so many draws in vain are a bug. */
const mostDraws = 20;

/** Digits of which each is as likely. */
export function drawDigits(random: Random, digits: number): string {
  let code = "";
  // 250 is the last multiple of ten below 256: beyond it the first digits would come more often.
  while (code.length < digits)
    code += [...random.bytes(digits)].flatMap((byte) => (byte < 250 ? byte % 10 : [])).join("");
  return code.slice(0, digits);
}

interface CodeParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "codeIndex">;
  readonly random: Random;
}

/** Gives a user a new code that no other user has. `least`: digits. */
export async function giveCode(
  { accounting, secrets, random }: CodeParts,
  user: UserId,
  by: Actor,
  least = 0,
): Promise<string | Refusal> {
  const digits = Math.max(least, codeDigitsToSet(accounting.query({ name: "user-count" })));
  for (let tries = 0; tries < mostDraws; tries++) {
    const code = drawDigits(random, digits);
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
