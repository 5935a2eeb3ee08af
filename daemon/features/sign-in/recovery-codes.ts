// Makes the administrator's recovery code, and lets whoever has it choose a new password.

import { type AttemptParts, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import { hashRecoveryCode } from "#access/site-proof.ts";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { findRecoveryCode, minStickCodeLength, normalizeCode } from "#domain/access/recovery-code.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { UserId } from "#domain/ids.ts";
import { isAdministrator, type User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { hashChosenPassword } from "#runtime/crypto/chosen-password.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import { drawReadableCode } from "#runtime/random.ts";
import type { Outcome } from "#state/commands.ts";

export interface RecoveryRequest {
  readonly code: string;
  readonly password: string;
  readonly address: string;
}

export type RecoveryVerdict = { readonly user: UserId } | Refusal;
export type RecoverAccount = (request: RecoveryRequest) => Promise<RecoveryVerdict>;

/** 116 bits, since every box holds the code's hash and its key. */
const codeLength = 25;

/** Returns the new code, which is stored nowhere. */
export async function makeRecoveryCode(
  core: Core,
  user: User,
  by: Actor,
): Promise<{ code: string } | Refusal> {
  // The user of a session lacks the roles that their way of signing in does not open.
  if (!isAdministrator(user)) return refuse("recovery-no-administrator");
  const code = drawReadableCode(core.random, codeLength).replaceAll(/(.{5})(?=.)/g, "$1-");
  const outcome = await core.accounting.execute({
    name: "set-recovery-code",
    by,
    user: user.id,
    hash: hashRecoveryCode(core.secrets, code),
  });
  return isRefusal(outcome) ? outcome : { code };
}

export async function acceptStickCode(
  core: Core,
  user: User,
  code: string,
): Promise<Outcome<"accept-stick-code">> {
  if (!core.config.people.recoveryByStick) return refuse("recovery-stick-off");
  if (normalizeCode(code).length < minStickCodeLength)
    return badInput("code", "too-short", { n: minStickCodeLength });
  const by: Actor = { kind: "box", name: core.box };
  return core.accounting.execute({
    name: "accept-stick-code",
    by,
    user: user.id,
    hash: hashRecoveryCode(core.secrets, code),
  });
}

/** Creates the check of a code. A refused password leaves the code unspent. */
export function createAccountRecovery(parts: AttemptParts & Pick<Core, "secrets">): RecoverAccount {
  const { accounting, secrets, clock, box } = parts;
  const tries = new SignInAttempts(parts);
  return async ({ code, password: chosen, address }) => {
    const hash = hashRecoveryCode(secrets, code);
    const counts = [countOf("recovery-code", addressGroupOf(address)), countOf("web-codes", box)];
    const user = await tries.attempt(counts, { way: "web", proof: "recovery-code", address }, () => {
      const found = findRecoveryCode(accounting.query({ name: "recovery" }), hash, clock.now());
      return found && accounting.query({ name: "user", id: found.user });
    });
    if (isRefusal(user)) return user.refused === "sign-in-failed" ? refuse("recovery-code-wrong") : user;
    const password = await hashChosenPassword(secrets, chosen, user);
    if (isRefusal(password)) return password;
    const by: Actor = { kind: "box", name: box };
    const outcome = await accounting.execute({ name: "recover-account", by, hash, password, address });
    return isRefusal(outcome) ? outcome : { user: user.id };
  };
}
