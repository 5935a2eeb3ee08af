// Checks the administrator's password before a restore begins.

import { type Actor, isProgram } from "#domain/access/actor.ts";
import { asksApproval } from "#domain/access/approval.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { ActSize } from "#http/approvals/request-size.ts";
import type { BackupContext } from "./service.ts";

/**
 * A wrong password counts as a failed sign-in. Callers using the API token or the local socket have no
 * password to check.
 */
export async function confirmAdministrator(
  { signIn }: BackupContext,
  me: User | undefined,
  password: string | undefined,
  address: string,
): Promise<Refusal | undefined> {
  if (me === undefined) return undefined;
  const outcome = await signIn.byPassword(me.login, password ?? "", { at: "session", address });
  return isRefusal(outcome) ? outcome : undefined;
}

/**
 * A backup contains its own administrators and approval rule, so a restore waits for approval. One by the token
 * or on the socket does not, so that a site can always be recovered.
 */
export function measureRestore({ accounting }: BackupContext, by: Actor): ActSize | undefined {
  const waits =
    !isProgram(by) &&
    asksApproval(accounting.query({ name: "approval-rule" })) &&
    !accounting.query({ name: "approvers", by }).isAlone;
  return waits ? { kind: "restore", people: 0 } : undefined;
}
