// Holds back an API request that exceeds the limits set in the approval rule, until a second administrator
// approves it. The code calls such a request a large act.

import { hash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Core } from "#core.ts";
import { type Actor, isSameActor } from "#domain/access/actor.ts";
import { approvalTimeoutMs, type LargeAct, requesterOf } from "#domain/access/approval.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { makeDirectory, replaceFile, syncDirectory } from "#runtime/files.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { Call } from "../handler.ts";
import { type Route, requiredPermission } from "../route.ts";
import type { ActSize } from "./request-size.ts";

/** An API request that waits for a second administrator's approval, as this box stores it. */
export interface StoredAct {
  readonly name: string;
  /** What the route demands of its caller. Earlier releases did not store this. */
  readonly permission?: Permission;
  readonly call: Omit<Call<Route>, "signal" | "browser">;
}

const approvalsDirectory = ({ data }: Pick<Core, "data">): string => join(data, "approvals");
const actFilePath = (context: Pick<Core, "data">, act: string): string =>
  join(approvalsDirectory(context), `${act}.sealed`);

/** Lists the few files of waiting requests. It is synchronous, so that an idle box wakes no other thread for it. */
export function listActFiles(context: Pick<Core, "data">): string[] {
  const directory = approvalsDirectory(context);
  return existsSync(directory) ? readdirSync(directory) : [];
}

/**
 * Ids of the requests awaiting approval that are already saved to a file on this box, but not yet recorded in
 * the cluster's shared state.
 */
const submittingActs = new Set<string>();
/**
 * Checks whether a held-back request is still being submitted to the replicated state. If so, its file must
 * not be deleted.
 */
export const isActBeingSubmitted = (act: string): boolean => submittingActs.has(act);

interface HeldRequest {
  readonly name: string;
  readonly route: Route;
  readonly call: object;
  readonly list?: Uint8Array | undefined;
}

const isDone = ({ accounting }: Core, id: string | undefined): boolean =>
  accounting.query({ name: "large-acts" }).some((act) => act.id === id && act.state === "done");

/**
 * Whether this very request was approved and carried out, so that its handler only repeats the answer. On a
 * route that ignores the idempotency key, the handler would act again, which needs a new approval.
 */
export const wasCarriedOut = (core: Core, request: HeldRequest): boolean =>
  request.route.repeat === "by-key" && isDone(core, deriveActId(request));

/**
 * Derives the id of a request that is held back for approval from its route, caller, idempotency key,
 * parameters, JSON body and uploaded file. A retry thus gets the same id, but a changed request needs its own
 * approval. Returns undefined if the request has no idempotency key.
 */
function deriveActId({ name, call, list }: HeldRequest): string | undefined {
  const { by, id, params, query, body } = call as Call<Route> & { readonly id?: string };
  const file = list ? [hash("sha256", list, "hex")] : [];
  // Boxes of every version must derive the same id.
  const caller = { kind: by.kind, name: by.name };
  return id === undefined ? undefined : hashToActId([name, caller, id, params, query, body, ...file]);
}

const hashToActId = (parts: unknown): string => hash("sha256", JSON.stringify(parts), "hex").slice(0, 32);

/** Retries of a request share one approval, until it has been carried out. */
function chooseActId(core: Core, request: HeldRequest): string {
  let id = deriveActId(request) ?? uuidv7(core.clock.now(), core.random);
  while (isDone(core, id)) id = hashToActId(id);
  return id;
}

/** The disk space of the requests that wait for approval at one box, beyond which no list is added. */
const maxWaitingBytes = 256 * 1024 ** 2;

/** Adds up the files of the waiting requests, without that of `act`, which a retry replaces. */
async function measureOtherRequests(core: Core, act: string): Promise<number> {
  const directory = approvalsDirectory(core);
  let bytes = 0;
  for (const name of listActFiles(core)) {
    const file = join(directory, name);
    if (file !== actFilePath(core, act)) bytes += (await stat(file).catch(() => undefined))?.size ?? 0;
  }
  return bytes;
}

/** Stores a request until a second administrator approves it, and returns the refusal that says so. */
export async function holdRequest(core: Core, request: HeldRequest, size: ActSize): Promise<Refusal> {
  const { name, route, call, list } = request;
  const { by, id: key, language, params, query, body } = call as Call<Route> & { readonly id?: string };
  const { me } = call as { readonly me?: User };
  const id = chooseActId(core, request);
  const command = route.repeat === "by-key" ? key : undefined;
  const stored = {
    name,
    permission: requiredPermission(route, params ?? {}, me),
    call: { by, language, ...defined({ id: command, params, query, body }) },
  };
  // The file is encrypted, because uploaded lists contain PINs and card numbers.
  const text = JSON.stringify({ ...stored, ...(list ? { list: Buffer.from(list).toString("base64") } : {}) });
  if (list && (await measureOtherRequests(core, id)) + text.length > maxWaitingBytes)
    return refuse("waiting-lists-full");
  submittingActs.add(id);
  try {
    await makeDirectory(approvalsDirectory(core));
    await replaceFile(actFilePath(core, id), core.secrets.encrypt(text));
    return (await askApproval(core, request, id, size)) ?? refuse("approval-needed");
  } finally {
    submittingActs.delete(id);
  }
}

async function askApproval(
  { accounting, box }: Core,
  request: HeldRequest,
  id: string,
  { unlimited: _unlimited, needsProof: _proof, ...size }: ActSize,
): Promise<Refusal | undefined> {
  const by = senderOf(request);
  const outcome = await accounting.execute({ name: "ask-approval", by, act: { id, box, ...size } });
  return isRefusal(outcome) ? outcome : undefined;
}

/** The start of the ids of all approvals that were asked for the same request under the same name. */
const repeatPrefixOf = (request: HeldRequest, by: Actor): string =>
  deriveActId({ ...request, call: { ...request.call, by, id: "" } })!.slice(0, 24);

const senderOf = ({ call }: HeldRequest): Actor => (call as Call<Route>).by;

const findRepeatable = (core: Core, request: HeldRequest, state: LargeAct["state"]): LargeAct | undefined =>
  core.accounting
    .query({ name: "large-acts" })
    .find(
      (act) =>
        act.state === state &&
        isSameActor(requesterOf(act), senderOf(request)) &&
        act.id.startsWith(repeatPrefixOf(request, requesterOf(act))) &&
        core.clock.now() < act.at + approvalTimeoutMs,
    );

/**
 * Asks for approval of a new key. The box does not carry this request out itself, since nobody would see the
 * key's token: the caller sends it again once it is approved.
 */
export async function holdUntilRepeated(core: Core, request: HeldRequest, size: ActSize): Promise<Refusal> {
  const id =
    findRepeatable(core, request, "waiting")?.id ??
    `${repeatPrefixOf(request, senderOf(request))}-${uuidv7(core.clock.now(), core.random)}`;
  return (await askApproval(core, request, id, { ...size, kind: "key" })) ?? refuse("approval-then-repeat");
}

/** Uses up the approval of a request that its caller had to repeat. Returns false if there is none. */
export async function useApproval(core: Core, request: HeldRequest): Promise<boolean> {
  const act = findRepeatable(core, request, "approved");
  if (!act) return false;
  const by = { kind: "box", name: core.box } as const;
  return !isRefusal(await core.accounting.execute({ name: "end-act", by, act: act.id, box: act.box }));
}

export async function* toSingleChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/** Loads a stored request. Returns undefined if its file is missing or cannot be decrypted. */
export async function loadStoredAct(
  context: Pick<Core, "data" | "secrets">,
  act: string,
): Promise<StoredAct | undefined> {
  const sealed = await readFile(actFilePath(context, act), "utf8").catch(() => "");
  const text = context.secrets.decrypt(sealed);
  if (text === undefined) return undefined;
  const { call, list, ...rest } = JSON.parse(text) as StoredAct & { readonly list?: string };
  return {
    ...rest,
    call:
      list === undefined
        ? call
        : Object.assign(call, { document: toSingleChunk(Buffer.from(list, "base64")) }),
  };
}

/** Deletes a stored request. The deletion is on disk when this resolves. */
export async function deleteStoredAct(context: Pick<Core, "data">, act: string): Promise<void> {
  await rm(actFilePath(context, act), { force: true });
  await syncDirectory(approvalsDirectory(context));
}
