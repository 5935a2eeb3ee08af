// Writes audit rows for what an operator does outside the replicated state: settings, certificates, exports.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isRefusal } from "#domain/refusal.ts";
import { waitAtMost } from "#runtime/clock.ts";
import type { OutsideAct } from "#state/commands.ts";
import type { Call } from "./handler.ts";
import type { PathParams, Route } from "./route.ts";

/** How long the answer waits for the row. A box that is cut off must still be able to change its network. */
const maxWaitMs = 2_000;

/** Records acts in the ledger. If it cannot take them, as at a box that is cut off, they go to the log. */
export async function recordOutsideActs(
  { accounting, clock, log }: Core,
  by: Actor,
  acts: readonly OutsideAct[],
): Promise<void> {
  if (acts.length === 0) return;
  const logInstead = (why: object): void => {
    for (const act of acts) log.warn("a change is not in the ledger", { ...act, by: by.name, ...why });
  };
  const recording = accounting.execute({ name: "record-acts", by, acts }).then(
    (outcome) => (isRefusal(outcome) ? logInstead({ refused: outcome.refused }) : undefined),
    (error: unknown) => logInstead({ error }),
  );
  await waitAtMost(clock, maxWaitMs, recording);
}

/** Runs a route's handler, and records the act that the route declares as `audit`. */
export async function handleAndAudit<Answer>(
  core: Core,
  { audit }: Route,
  call: Call<Route>,
  handle: () => Answer | Promise<Answer>,
): Promise<Answer> {
  if (audit === undefined) return handle();
  const [subject = ""] = Object.values((call.params ?? {}) as PathParams);
  const record = (): Promise<void> => recordOutsideActs(core, call.by, [{ act: audit.act, subject }]);
  if (audit.when === "before") await record();
  const answer = await handle();
  if (audit.when === "after" && !isRefusal(answer)) await record();
  return answer;
}
