// Handles API requests that were held back because they need a second administrator's approval (the code
// calls them large acts). Executes those that were approved, and deletes those that were refused or have
// expired.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isAwaitingApproval, type LargeAct, requesterOf } from "#domain/access/approval.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import type { Browser } from "../cookies-and-csrf.ts";
import { type Call, type HandlerTable, toEndpoint } from "../handler.ts";
import type { Route } from "../route.ts";
import {
  deleteStoredAct,
  isActBeingSubmitted,
  listActFiles,
  loadStoredAct,
  type StoredAct,
} from "./hold-back.ts";
import { recheckApprovedAct } from "./recheck.ts";

const checkIntervalMs = 2_000;

/**
 * Starts the task that runs every two seconds and executes the requests that a second administrator has
 * approved.
 */
export const scheduleApprovedActs = (core: Core, handlers: HandlerTable): ScheduledTask =>
  runEvery(checkIntervalMs, "carry out large acts", () => executeApprovedActs(core, handlers), core);

/** A stand-in for the browser, because an approved request runs after its HTTP request has ended. */
const noBrowser: Browser = {
  address: "",
  addressBehind: () => "",
  origin: undefined,
  agent: "",
  remember: () => undefined,
  shown: () => undefined,
  forget: () => undefined,
};

/**
 * Executes the approved requests stored on this box, records each outcome, and deletes the files of requests
 * that are no longer open.
 */
export async function executeApprovedActs(core: Core, handlers: HandlerTable): Promise<void> {
  const { accounting, box, clock, log } = core;
  // Each request that awaits approval has a file on this box. List those files before reading the replicated
  // state. Each listed request is then either in the state already or still being submitted, so no file is
  // deleted too early.
  const files = listActFiles(core);
  const approved = accounting
    .query({ name: "large-acts" })
    .filter((each) => each.state === "approved" && each.box === box && each.kind !== "key");
  for (const each of approved) {
    const act = each.id;
    const outcome = await executeAct(core, handlers, each).catch(
      (error: unknown) => void log.warn("an approved act is tried again", { act, error }),
    );
    if (outcome === undefined) continue;
    if (isRefusal(outcome)) log.warn("an approved act was refused", { act, outcome });
    const failed = isRefusal(outcome) ? { failed: true as const } : {};
    await accounting.execute({ name: "end-act", by: { kind: "box", name: box }, act, box, ...failed });
  }
  const acts = accounting.query({ name: "large-acts" });
  const openIds = new Set(
    acts
      .filter((act) => act.state === "approved" || isAwaitingApproval(act, clock.now()))
      .map(({ id }) => id),
  );
  for (const act of new Set(files.map((file) => file.replace(/\..*$/, ""))))
    if (!openIds.has(act) && !isActBeingSubmitted(act)) await deleteStoredAct(core, act);
}

async function executeAct(core: Core, handlers: HandlerTable, act: LargeAct): Promise<object | Refusal> {
  // An uploaded file can be read only once, so measuring takes a copy of its own.
  const [measured, stored] = await Promise.all([loadStoredAct(core, act.id), loadStoredAct(core, act.id)]);
  if (!measured || !stored) return notFound("large-act", act.id);
  const { handle, measure } = toEndpoint(handlers[stored.name]!);
  await core.catchUp();
  const by = core.accounting.query({ name: "present-actor", by: requesterOf(act) });
  const refused = recheckApprovedAct(core, act, stored, await measure?.(core, toCall(measured, by)));
  if (refused) return refused;
  // A request without an idempotency key would run twice if the box crashed while executing it. So delete the
  // stored request before executing it, which makes it run at most once.
  if (!("id" in stored.call)) await deleteStoredAct(core, act.id);
  return (await handle(core, toCall(stored, by))) as object | Refusal;
}

const toCall = ({ call }: StoredAct, by: Actor): Call<Route> =>
  ({ ...call, by, browser: noBrowser, signal: new AbortController().signal }) as Call<Route>;
