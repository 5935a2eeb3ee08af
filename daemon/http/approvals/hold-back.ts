// Holds back acts above the limits of the approval rule, until another administrator approves them.
import { hash } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { isOverLimit } from "../../domain/approval.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { listBytes } from "../../runtime/sheets/sheet-reader.ts";
import { makeDirectory, replaceFile, syncDirectory } from "../../runtime/files.ts";
import { uuidv7 } from "../../runtime/random.ts";
import type { Route } from "../route.ts";
import type { Call, Endpoint } from "../handler.ts";
import type { ActSize } from "./act-size.ts";
import type { Core } from "../../core.ts";

/** Request of an act that waits, as this box keeps it. */
export interface KeptAct {
  readonly name: string;
  readonly call: Omit<Call<Route>, "signal" | "browser">;
}

const directoryOf = ({ data }: Pick<Core, "data">): string => join(data, "approvals");
const fileOf = (deps: Pick<Core, "data">, act: string): string => join(directoryOf(deps), `${act}.sealed`);

/** Acts whose files are there, and which the state does not know yet. */
const beingAsked = new Set<string>();
/** Says whether the request for the act's approval is still on its way to the state: its file must be kept. */
export const isBeingAsked = (act: string): boolean => beingAsked.has(act);

/** Answers the request as it can be carried out now, or the refusal that says that it waits. */
export async function heldBack(
  deps: Core,
  name: string,
  { measure }: Endpoint,
  call: Call<Route>,
): Promise<Call<Route> | Refusal> {
  const rule = deps.accounting.query({ name: "approval-rule" });
  if (rule.amount === undefined && rule.people === undefined) return call;
  if (!measure) return call;
  const list = "document" in call ? await listBytes(call.document as AsyncIterable<Uint8Array>) : undefined;
  if (list === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
  const again = (): Call<Route> => (list ? Object.assign({}, call, { document: once(list) }) : call);
  const size = await measure(deps, again());
  if (size?.kind === "rule") return keep(deps, { name, call }, size);
  if (!size || !isOverLimit(rule, size)) return again();
  // Approved and carried out: the handler repeats its answer.
  const id = idOf({ name, call });
  const isDone = deps.accounting
    .query({ name: "large-acts" })
    .some((act) => act.id === id && act.state === "done");
  return isDone ? again() : keep(deps, { name, call, list }, size);
}

interface Request {
  readonly name: string;
  readonly call: object;
  readonly list?: Uint8Array | undefined;
}

/** A repeated request is the same act; another one under its key is not: who approves has seen the first. undefined: it has no key. */
function idOf({ name, call }: Request): string | undefined {
  const { by, id, params, query, body } = call as Call<Route> & { readonly id?: string };
  return id === undefined
    ? undefined
    : hash("sha256", JSON.stringify([name, by, id, params, query, body]), "hex").slice(0, 32);
}

async function keep(deps: Core, request: Request, size: ActSize): Promise<Refusal> {
  const { name, call, list } = request;
  const { by, id: command, language, params, query, body } = call as Call<Route> & { readonly id?: string };
  const id = idOf(request) ?? uuidv7(deps.clock.now(), deps.random);
  const kept = { name, call: { by, language, ...defined({ id: command, params, query, body }) } };
  // Sealed: lists hold PINs and numbers of cards.
  const text = JSON.stringify({ ...kept, ...(list ? { list: Buffer.from(list).toString("base64") } : {}) });
  beingAsked.add(id);
  try {
    await makeDirectory(directoryOf(deps));
    await replaceFile(fileOf(deps, id), deps.secrets.seal(text));
    const asked = await deps.accounting.execute({
      name: "ask-approval",
      by,
      act: { id, box: deps.box, ...size },
    });
    return isRefusal(asked) ? asked : refuse("approval-needed");
  } finally {
    beingAsked.delete(id);
  }
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/** undefined: its file is gone. */
export async function keptAct(
  deps: Pick<Core, "data" | "secrets">,
  act: string,
): Promise<KeptAct | undefined> {
  const sealed = await readFile(fileOf(deps, act), "utf8").catch(() => "");
  const text = deps.secrets.unseal(sealed);
  if (text === undefined) return undefined;
  const { name, call, list } = JSON.parse(text) as KeptAct & { readonly list?: string };
  return {
    name,
    call: list === undefined ? call : Object.assign(call, { document: once(Buffer.from(list, "base64")) }),
  };
}

/** Durable when it resolves. */
export async function forgetAct(deps: Pick<Core, "data">, act: string): Promise<void> {
  await rm(fileOf(deps, act), { force: true });
  await syncDirectory(directoryOf(deps));
}
