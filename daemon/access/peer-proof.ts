// Decides whether another box may act for a person, such as to read their scans or a picture of their document.
import type { Accounting } from "#accounting.ts";
import { isSessionExpired, isSessionOfCurrentStay } from "#domain/access/session-lifetime.ts";
import type { BoxId, UserId } from "#domain/ids.ts";
import { isUserActive } from "#domain/people/user.ts";
import type { Clock } from "#runtime/clock.ts";
import { tokenHash } from "#runtime/crypto/secrets.ts";

interface Parts {
  readonly accounting: Pick<Accounting, "query">;
  readonly clock: Pick<Clock, "now">;
}

/**
 * An observer (a box that does not vote) is not trusted, because it could be stolen. It must present the token of
 * the user's browser session, and a voting box must have opened that session.
 */
export function mayPeerActFor(
  { accounting, clock }: Parts,
  box: string,
  user: UserId,
  token: string,
): boolean {
  if (accounting.query({ name: "box", id: box as BoxId })?.role !== "observer") return true;
  const person = accounting.query({ name: "user", id: user });
  const session = accounting.query({ name: "session", id: tokenHash(token) });
  return (
    person !== undefined &&
    session?.user === user &&
    session.onlyAt === undefined &&
    !isSessionExpired(session, clock.now()) &&
    isUserActive(person, clock.now()) &&
    isSessionOfCurrentStay(session, person)
  );
}

/** Returns what this box shows another of a person's token. A voter needs none, and the other box may be stolen. */
export const tokenForPeers = (
  { accounting, box }: Pick<Parts, "accounting"> & { readonly box: BoxId },
  token: string,
): string => (accounting.query({ name: "box", id: box })?.role === "observer" ? token : "");
