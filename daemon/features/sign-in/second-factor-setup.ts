// Sets up, replaces and removes a user's second factor.
import type { Actor } from "#domain/access/actor.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isSecondFactorRequired } from "#http/cookies-and-csrf.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import type { secondFactorRoutes } from "./routes/second-factor.ts";
import type { SignInContext } from "./service.ts";
import { endSessions } from "./sessions.ts";

/** Says whether the user has a second factor, how many recovery codes are left, and whether they need one. */
export function describeSecondFactor(
  context: SignInContext,
  me: User,
): { on: boolean; app: boolean; recovery: number; needed: boolean } {
  const factor = context.accounting.query({ name: "second-factor", user: me.id });
  return {
    on: factor !== undefined,
    app: factor?.secret !== undefined,
    recovery: factor?.recovery.length ?? 0,
    needed: isSecondFactorRequired(context, me.id),
  };
}

type NewFactor = Call<(typeof secondFactorRoutes)["PUT /api/v1/me/second-factor"]>["body"];

/** Sets a user's second factor, signs out their other browsers, and returns the recovery codes. */
export async function replaceSecondFactor(
  context: SignInContext,
  me: User,
  factor: NewFactor,
  { by, session, address }: { readonly by: Actor; readonly session: string; readonly address: string },
): Promise<readonly string[] | Refusal> {
  // Require a code from the user's current app, so that a stranger at an unattended browser
  // cannot replace it.
  const refused =
    context.secondFactors.hasApp(me.id) &&
    (await context.secondFactors.check(me, factor.before, { at: "session", address }));
  if (refused) return refused;
  const recovery = await context.secondFactors.set(me, by, factor);
  if (!isRefusal(recovery)) await endSessions(context, me, by, session);
  return recovery;
}

export const removeOwnSecondFactor = async (
  { accounting, secondFactors }: SignInContext,
  me: User,
  code: string,
  { by, address }: { readonly by: Actor; readonly address: string },
): Promise<Outcome<"remove-second-factor">> =>
  (await secondFactors.check(me, code, { at: "session", address })) ??
  accounting.execute({ name: "remove-second-factor", by, user: me.id });

/** Removes another user's second factor, at an administrator's request. */
export async function removeLostSecondFactor(
  context: SignInContext,
  login: string,
  me: User | undefined,
  by: Actor,
): Promise<Outcome<"remove-second-factor">> {
  const user = context.accounting.query({ name: "user-by-name", typed: login });
  if (!user) return notFound("user", login);
  // Administrators cannot remove their own second factor here. They must use the route that asks for a
  // code.
  if (user.id === me?.id) return refuse("second-factor-needed");
  return context.accounting.execute({ name: "remove-second-factor", by, user: user.id });
}
