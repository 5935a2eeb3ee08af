// Runs an operator's request as one act, and offers its undo if the box has kept all that it changed.
import type { Core } from "#core.ts";
import { type Actor, identityOf } from "#domain/access/actor.ts";
import { isRefusal } from "#domain/refusal.ts";
import { uuidv7 } from "#runtime/random.ts";
import { beginAct, endAct } from "#state/access/request-acts.ts";
import type { Route } from "./route.ts";

/** The header of an answer that names the act to undo. */
export const undoHeader = "quoin-undo";

const provingRoutes: readonly (Route["reauthentication"] | undefined)[] = [
  "always",
  "conditional",
  "in-request",
];

/** Returns the answer of `handle`, with the act's id if it can be undone. */
export async function handleAsAct(
  { accounting, clock, random, lastActs }: Core,
  route: Pick<Route, "who"> & Partial<Pick<Route, "reauthentication">>,
  by: Actor,
  handle: () => Promise<unknown>,
): Promise<{ readonly answer: unknown; readonly act?: string }> {
  if (route.who !== "operator") return { answer: await handle() };
  const needsProof = provingRoutes.includes(route.reauthentication);
  const request = beginAct(by, { id: uuidv7(clock.now(), random), ...(needsProof && { needsProof }) });
  const answer = await handle().finally(() => endAct(by));
  const { id } = request.mark;
  const state = request.isPartial ? "partial" : accounting.query({ name: "kept-act", act: id })?.state;
  if (state === "kept") lastActs.set(identityOf(by), id);
  else if (state && !isRefusal(answer)) lastActs.delete(identityOf(by));
  return state === "kept" ? { answer, act: id } : { answer };
}
