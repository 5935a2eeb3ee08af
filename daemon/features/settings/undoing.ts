// Undoes an operator's act, portion by portion.
import type { Core } from "#core.ts";
import { type Actor, identityOf } from "#domain/access/actor.ts";
import { isSafeguardRefusal } from "#domain/access/safeguards.ts";
import { badInput, isRefusal, isRefusedAs, type Refusal, refuse } from "#domain/refusal.ts";
import { isLargeAct, type KeptAct } from "#domain/undo.ts";
import { isObserver } from "#http/change-settings.ts";
import type { Call } from "#http/handler.ts";
import { runResumably } from "#http/long-requests/resumable.ts";
import { rehearse } from "#http/previews.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { undoRoutes } from "./routes/undo.ts";

const route = "POST /api/v1/undo";

export async function undoAct(
  core: Core,
  call: Call<(typeof undoRoutes)[typeof route]>,
): Promise<{ done: true } | Refusal> {
  const { body, by } = call;
  const act = body.act ?? core.lastActs.get(identityOf(by));
  if (act === undefined) return refuse("cannot-undo");
  const findKept = (): KeptAct | undefined => core.accounting.query({ name: "kept-act", act });
  const kept = findKept();
  const undo = async (context: Core): Promise<Refusal | undefined> =>
    (await checkLargeUndo(context, by, act, kept)) ?? undoPortions(context, by, act, kept?.steps ?? 0);
  const refused = await (kept && kept.steps > 1
    ? runResumably(core, route, { ...call, body: { act } }, undo)
    : undo(core));
  if (!refused) return { done: true };
  // A request that waits for an approval must name its act, because the last one may be another by then.
  if (body.act === undefined && isRefusedAs(refused, "approval-separate")) return badInput("act", "missing");
  const isBegun = findKept()?.undoneSteps !== undefined;
  // With a password or an approval, the same request still finishes it.
  return isBegun && !isSafeguardRefusal(refused) ? refuse("cannot-undo", { partly: 1 }) : refused;
}

/**
 * No single decision can try all portions of a large act, so they are rehearsed. An observer lacks the kept steps,
 * and meets an obstacle only when it gets there.
 */
async function checkLargeUndo(
  core: Core,
  by: Actor,
  act: string,
  kept: KeptAct | undefined,
): Promise<Refusal | undefined> {
  if (!kept || !isLargeAct(kept) || kept.undoneSteps || isObserver(core)) return undefined;
  // Nothing is done yet, but each report lets the work be stopped.
  const onProgress = (_: number, total: number): void => core.onProgress?.(0, total);
  return undoPortions({ ...rehearse(core), onProgress }, by, act, kept.steps);
}

async function undoPortions(core: Core, by: Actor, act: string, steps: number): Promise<Refusal | undefined> {
  for (;;) {
    const outcome = await core.accounting.execute({ name: "undo-act", by, act });
    if (isRefusal(outcome)) return outcome;
    if (outcome.stepsLeft === 0) return undefined;
    core.onProgress?.(steps - outcome.stepsLeft, steps);
    await yieldToEventLoop();
  }
}
