// Lets a request of many commands outlive a crash. It is stored while it runs, and what a crash or a fault has cut is
// sent to its handler again. That handler must therefore do nothing twice.
import { hash } from "node:crypto";
import type { Core } from "#core.ts";
import { identityOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { undoWithinMs } from "#domain/undo.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { createInterruptedFault, isFault } from "#runtime/faults.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { allowLargeAct, endAct } from "#state/access/request-acts.ts";
import { guardRequest, safeguardsOf } from "#state/access/request-safeguards.ts";
import { isObserver } from "../change-settings.ts";
import { type Call, type HandlerTable, toEndpoint } from "../handler.ts";
import { restrictToReach } from "../operator-scope.ts";
import type { Route } from "../route.ts";
import type { BulkResultView } from "../schemas/bulk-actions.ts";
import { handleAsAct } from "../undo-offers.ts";
import { withProgress } from "./progress.ts";
import {
  abandonRequest,
  deleteRequest,
  listRequestFiles,
  loadRequest,
  type RequestFile,
  type StoredRequest,
  saveRequest,
} from "./request-files.ts";

const checkIntervalMs = 2_000;
/** How long an interrupted request that could not be resumed is listed among the console's tasks. */
const abandonedTaskMs = 7 * dayMs;

const answersUnderWay = new Map<string, Promise<unknown>>();

const keyOf = ({ data }: Pick<Core, "data">, id: string): string => `${data} ${id}`;

/** Runs `work` for a request to the route `name`. A repeat that comes while it runs gets the same answer. */
export async function runResumably<Context extends Core, Answer>(
  core: Context,
  name: string,
  { by, id: key, language, body }: StoredRequest["call"],
  work: (core: Context) => Promise<Answer>,
): Promise<Answer> {
  // Parsing a body with thousands of ids has used up this turn.
  await yieldToEventLoop();
  const id = hash("sha256", JSON.stringify([name, identityOf(by), key, body]), "hex").slice(0, 32);
  const earlier = listRequestFiles(core).find((file) => file.id === id);
  const file: RequestFile = { id, at: earlier?.at ?? core.clock.now(), state: "begun" };
  // All attempts make one act. If its first steps have expired, an undo would restore only the others.
  if (core.clock.now() - file.at < undoWithinMs) allowLargeAct(core.accounting, by, id);
  else endAct(by);
  const underWay = answersUnderWay.get(keyOf(core, id));
  if (underWay) return underWay as Promise<Answer>;
  const { operator, reach, permission } = core.scope ?? {};
  const scope = operator && reach && permission ? { operator, reach, permission } : undefined;
  const call = { by, language, body, ...defined({ id: key }) };
  const request = { name, call, ...defined({ safeguards: safeguardsOf(by), scope }) };
  const answer = runStored(core, request, { file, earlier }, work);
  answersUnderWay.set(keyOf(core, id), answer);
  return answer.finally(() => answersUnderWay.delete(keyOf(core, id)));
}

async function runStored<Context extends Core, Answer>(
  core: Context,
  request: StoredRequest,
  { file, earlier }: { readonly file: RequestFile; readonly earlier: RequestFile | undefined },
  work: (core: Context) => Promise<Answer>,
): Promise<Answer> {
  await saveRequest(core, file, request);
  if (earlier?.state === "abandoned") await deleteRequest(core, earlier);
  let isBegun = earlier !== undefined;
  const onProgress = (done: number, total: number): void => {
    isBegun ||= done > 0;
    core.onProgress?.(done, total);
  };
  const { by } = request.call;
  const answer = await withProgress({ ...core, onProgress }, { by }, work).catch(async (error: unknown) => {
    if (isBegun && isFault(error)) throw createInterruptedFault(error);
    // A caller who is told to try again may do so with a new key, so the box must not go on by itself.
    await (isBegun ? abandonRequest : deleteRequest)(core, file);
    throw error;
  });
  await deleteRequest(core, file);
  return answer;
}

/** Lists the requests that were cut, oldest first. */
export const listInterruptedRequests = (core: Pick<Core, "data">): RequestFile[] =>
  listRequestFiles(core).filter(({ id }) => !answersUnderWay.has(keyOf(core, id)));

/** Starts the task that finishes the requests that were cut. Stopping it cuts them again. */
export function scheduleInterruptedRequests(core: Core, handlers: HandlerTable): Pick<ScheduledTask, "stop"> {
  let isStopping = false;
  const onProgress = (): void => {
    if (isStopping) throw createInterruptedFault("the box stops");
  };
  const finish = () => finishInterruptedRequests({ ...core, onProgress }, handlers);
  const task = runEvery(checkIntervalMs, "finish interrupted requests", finish, core);
  return {
    stop: () => {
      isStopping = true;
      return task.stop();
    },
  };
}

export async function finishInterruptedRequests(core: Core, handlers: HandlerTable): Promise<void> {
  const { clock, cutOff, log } = core;
  for (const file of listInterruptedRequests(core)) {
    if (file.state === "abandoned") {
      if (clock.now() - file.at > abandonedTaskMs) await deleteRequest(core, file);
      continue;
    }
    if (cutOff.since() !== undefined) continue;
    // A non-voting box cannot resume: it needs the caller's session token, which is never saved.
    const isWhole = !isObserver(core) && (await sendAgain(core, handlers, file));
    if (isWhole === undefined) continue;
    log.info(isWhole ? "an interrupted request was finished" : "an interrupted request stays unfinished", {
      request: file.id,
    });
    await (isWhole ? deleteRequest : abandonRequest)(core, file);
  }
}

/** Says whether the request has now reached everybody. Undefined if it is to be tried again. */
async function sendAgain(
  core: Core,
  handlers: HandlerTable,
  file: RequestFile,
): Promise<boolean | undefined> {
  await Promise.all([core.indexed, core.catchUp()]);
  const request = await loadRequest(core, file);
  const handler = request && handlers[request.name];
  // Its sender's own repeat may have finished it meanwhile.
  if (!request || !handler)
    return listInterruptedRequests(core).some(({ id }) => id === file.id) ? false : undefined;
  const { call, safeguards = {}, scope } = request;
  guardRequest(call.by, safeguards);
  const context = scope ? restrictToReach(core, scope) : core;
  const handle = async () => toEndpoint(handler).handle(context, call as unknown as Call<Route>);
  try {
    const { answer } = await handleAsAct(core, { who: "operator" }, call.by, handle);
    return !isRefusal(answer) && !(answer as Partial<BulkResultView>).failed?.length;
  } catch (error) {
    if (isFault(error)) return undefined;
    core.log.error("an interrupted request met a bug", { request: file.id, error });
    return false;
  }
}
