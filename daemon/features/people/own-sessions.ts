// Lets a user sign out their other browsers.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { User } from "#domain/people/user.ts";
import { notFound } from "#domain/refusal.ts";
import type { Outcome } from "#state/commands.ts";

/** Signs out one of the user's browsers. Another user's session is reported as unknown. */
export async function endOwnSession(
  { accounting }: Core,
  me: User,
  id: string,
  by: Actor,
): Promise<Outcome<"end-session">> {
  const session = accounting.query({ name: "session", id });
  if (session?.user !== me.id) return notFound("session", id);
  return accounting.execute({ name: "end-session", by, hash: session.id });
}
