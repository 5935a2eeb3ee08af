// What the removals share in which a successor takes over from the removed thing.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Replaced } from "#state/decide/references/successors.ts";
import { rehearse } from "./previews.ts";

/** Carries out a request of several commands only if all of them pass in a rehearsal. */
export async function runIfAllPass<Answer>(
  core: Core,
  by: Actor,
  run: (core: Core, by: Actor) => Promise<Answer | Refusal>,
): Promise<Answer | Refusal> {
  if ("isRehearsal" in core) return run(core, by);
  // The request's undo and safeguards are tied to the actor object.
  const tried = await run(rehearse(core), { ...by });
  return isRefusal(tried) ? tried : run(core, by);
}

/** Puts the successor, if there is one, wherever the table of references says so. Then `remove` does the rest. */
export function removeWithSuccessor<Answer>(
  core: Core,
  named: Replaced,
  successor: string | undefined,
  by: Actor,
  remove: (core: Core, by: Actor) => Promise<Answer | Refusal>,
): Promise<Answer | Refusal> {
  if (successor === undefined) return remove(core, by);
  return runIfAllPass(
    core,
    by,
    async (core, by) => (await passToSuccessor(core, named, successor, by)) ?? remove(core, by),
  );
}

async function passToSuccessor(
  { accounting }: Core,
  named: Replaced,
  successor: string,
  by: Actor,
): Promise<Refusal | undefined> {
  for (;;) {
    const outcome = await accounting.execute({ name: "pass-to-successor", by, named, successor });
    if (isRefusal(outcome)) return outcome;
    if (outcome.passed === 0) return undefined;
    await yieldToEventLoop();
  }
}
