// Takes the names of things that no longer exist out of the records that still have them.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { Named } from "#domain/references.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";

/** Returns the number of records that were changed or removed. */
export async function dropDanglingNames(
  { accounting }: Pick<Core, "accounting">,
  names: readonly Named[],
  by: Actor,
): Promise<{ dropped: number } | Refusal> {
  let dropped = 0;
  for (const named of new Map(names.map(({ kind, name }) => [`${kind} ${name}`, { kind, name }])).values())
    for (let isDone = false; !isDone;) {
      const outcome = await accounting.execute({ name: "drop-dangling-name", by, named });
      if (isRefusal(outcome)) return outcome;
      dropped += outcome.dropped;
      isDone = outcome.dropped === 0;
    }
  return { dropped };
}
