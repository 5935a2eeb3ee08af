// Lifts locks at an administrator's request, and logs who did.
import type { Core } from "#core.ts";
import { type Actor, signatureOf } from "#domain/access/actor.ts";
import type { LockKind } from "#domain/access/sign-in-lockout.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { SecurityEvent } from "#runtime/logs/security-events.ts";
import type { Outcome } from "#state/commands.ts";

interface Requester {
  readonly by: Actor;
  /** Empty for a request over the Unix socket. */
  readonly address: string;
}

const describeLifting = ({ by, address }: Requester): SecurityEvent => ({
  kind: "lock-lifted",
  ...signatureOf(by),
  ...(address === "" ? { way: "socket" } : { way: "web", address }),
});

export async function unlockUser(
  core: Core,
  user: User,
  requester: Requester,
): Promise<Outcome<"unlock-user">> {
  const outcome = await core.accounting.execute({ name: "unlock-user", by: requester.by, user: user.id });
  if (!isRefusal(outcome)) core.recordSecurityEvent({ ...describeLifting(requester), user });
  return outcome;
}

export async function unlockPlace(
  core: Core,
  { kind, name: place }: { readonly kind: LockKind; readonly name: string },
  requester: Requester,
): Promise<Outcome<"unlock-place">> {
  const outcome = await core.accounting.execute({ name: "unlock-place", by: requester.by, kind, place });
  if (!isRefusal(outcome)) core.recordSecurityEvent({ ...describeLifting(requester), what: kind, place });
  return outcome;
}
