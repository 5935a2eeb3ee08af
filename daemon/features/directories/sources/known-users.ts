// Loads the users that a source gave before, and computes the hash by which a run sees who has changed.
import { createHash } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName, UserId } from "#domain/ids.ts";
import { isClosedByHand } from "#domain/people/user.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { FoundPerson } from "./source-person.ts";
import { SourceUnits } from "./source-units.ts";
import type { KnownPerson } from "./sync-plan.ts";

export interface KnownUsers {
  readonly known: ReadonlyMap<string, KnownPerson>;
  readonly units: SourceUnits;
}

/** Users scanned before yielding to the event loop (about 10 ms). */
const usersPerYield = 200;

/**
 * Collects the users previously imported from a directory or list file, keyed by the id that this source
 * has for them. Also collects the groups, departments and activities that the source put them in. The users of `reread`
 * are read by themselves, because a rehearsal's lists lack what it has changed.
 */
export async function loadKnownUsers(
  { accounting }: { readonly accounting: Pick<Accounting, "query"> },
  source: SourceName,
  reread: readonly UserId[] = [],
): Promise<KnownUsers> {
  const known = new Map<string, KnownPerson>();
  const units = new SourceUnits();
  for (let after: UserId | undefined; ;) {
    const users = accounting.query({ name: "users-after", limit: usersPerYield, ...defined({ after }) });
    for (const listed of users) {
      const user =
        (reread.includes(listed.id) && accounting.query({ name: "user", id: listed.id })) || listed;
      const { id, login, name, sources, closed, leavingSince } = user;
      const link = sources?.find((each) => each.name === source);
      const isLeaving = !closed && leavingSince !== undefined;
      if (link)
        known.set(link.id, {
          user: id,
          login,
          name,
          digest: link.digest,
          isGone: closed || isLeaving,
          isLeaving,
          isClosedByHand: isClosedByHand(user, source),
        });
      if (link && !closed) units.add(user, link);
    }
    after = users.at(-1)?.id;
    if (users.length < usersPerYield || after === undefined) return { known, units };
    await yieldToEventLoop();
  }
}

/**
 * Hashes everything that a source provides about a user. Cards and codes are included only as HMACs, so the
 * hash cannot reveal their numbers.
 */
export function digestPerson(
  secrets: Pick<Secrets, "cardIndex" | "codeIndex">,
  { login, fields, cards, aliases, code, pin, credit }: FoundPerson,
): string {
  const parts: unknown[] = [
    login,
    fields,
    cards?.map((card) => secrets.cardIndex(card)),
    code && secrets.codeIndex(code),
  ];
  // PIN and credit are applied only once, so only their presence counts, not their values.
  if (pin !== undefined || credit !== undefined) parts.push(pin !== undefined, credit !== undefined);
  if (aliases?.length) parts.push(aliases);
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64url").slice(0, 16);
}
