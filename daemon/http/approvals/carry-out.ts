// Carries out large acts once another administrator approved them, and forgets those that were refused or expired.
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { isAwaited } from "../../domain/approval.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import type { Browser } from "../browsers.ts";
import { type Handler, type HandlerTable, toEndpoint } from "../handler.ts";
import type { Route } from "../route.ts";
import { forgetAct, isBeingAsked, keptAct } from "./hold-back.ts";
import type { Core } from "../../core.ts";

const lookEveryMs = 2_000;

/** Starts the task that carries out approved acts every two seconds. */
export const carryOutApproved = (deps: Core, handlers: HandlerTable): ScheduledTask =>
  every(lookEveryMs, "carry out large acts", () => carryOutDue(deps, handlers), deps);

/** Acts that wait came from a browser that is gone. */
const noBrowser: Browser = {
  address: "",
  origin: undefined,
  agent: "",
  remember: () => undefined,
  shown: () => undefined,
  forget: () => undefined,
};

/** Carries out the approved acts that this box keeps, records how each ended, and deletes the files of acts that are over. */
export async function carryOutDue(deps: Core, handlers: HandlerTable): Promise<void> {
  const { accounting, box, clock, log, data } = deps;
  // Looked for first: the act of each is known by the end, or still being asked for.
  const files = await readdir(join(data, "approvals")).catch(() => []);
  const approved = accounting
    .query({ name: "large-acts" })
    .filter((each) => each.state === "approved" && each.box === box);
  for (const { id: act } of approved) {
    const outcome = await carryOut(deps, handlers, act).catch(
      (error: unknown) => void log.warn("an approved act is tried again", { act, error }),
    );
    if (outcome === undefined) continue;
    if (isRefusal(outcome)) log.warn("an approved act was refused", { act, outcome });
    const failed = isRefusal(outcome) ? { failed: true as const } : {};
    await accounting.execute({ name: "end-act", by: { kind: "box", name: box }, act, box, ...failed });
  }
  const acts = accounting.query({ name: "large-acts" });
  const open = new Set(
    acts.filter((act) => act.state === "approved" || isAwaited(act, clock.now())).map(({ id }) => id),
  );
  for (const act of new Set(files.map((file) => file.replace(/\..*$/, ""))))
    if (!open.has(act) && !isBeingAsked(act)) await forgetAct(deps, act);
}

async function carryOut(deps: Core, handlers: HandlerTable, act: string): Promise<object | Refusal> {
  const kept = await keptAct(deps, act);
  if (!kept) return refuse("no-such-thing", { kind: "large-act", name: act });
  // Without an id of its own a request would be done twice by a box that stops in its middle: it is done once, or fails.
  if (!("id" in kept.call)) await forgetAct(deps, act);
  const { handle } = toEndpoint(handlers[kept.name]!);
  const call = { ...kept.call, browser: noBrowser, signal: new AbortController().signal };
  await deps.catchUp();
  return (await handle(deps, call as unknown as Parameters<Handler<Route>>[1])) as object | Refusal;
}
