// Runs a handler under the two safeguards: re-authentication, so that a page left open is not enough, and a second
// administrator's approval. The whole request is judged first, and then each of its commands.
import type { Core } from "#core.ts";
import { asksApproval, isOverLimit } from "#domain/access/approval.ts";
import { maxWithoutProof, type Safeguards } from "#domain/access/safeguards.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import { badInput, isRefusedAs, type Refusal, refuse } from "#domain/refusal.ts";
import { readUploadBytes } from "#runtime/sheets/sheet-reader.ts";
import { guardRequest } from "#state/access/request-safeguards.ts";
import {
  holdRequest,
  holdUntilRepeated,
  toSingleChunk,
  useApproval,
  wasCarriedOut,
} from "./approvals/hold-back.ts";
import { type ActSize, sizeOfRefusedCommand } from "./approvals/request-size.ts";
import type { SessionChecks } from "./cookies-and-csrf.ts";
import type { Call, Endpoint } from "./handler.ts";
import { needsMainBox } from "./main-box-acts.ts";
import type { Route } from "./route.ts";

export interface RouteRequest {
  readonly name: string;
  readonly route: Route;
  readonly endpoint: Endpoint;
  /** Callers with a token or a key, and those on the socket, have no session and need no re-authentication. */
  readonly call: Call<Route> & { readonly session?: BrowserSession };
}

/** Returns the handler's answer, or the refusal that asks for re-authentication or an approval. */
export async function handleWithSafeguards(
  core: Core,
  { proofs }: Pick<SessionChecks, "proofs">,
  request: RouteRequest,
): Promise<unknown> {
  const { name, route, endpoint, call } = request;
  // Nobody is asked for a password on behalf of a request that this box cannot serve.
  if (needsMainBox(core, name, call)) return refuse("box-observes");
  const isStale = call.session !== undefined && !proofs.isRecent(call.session);
  const unproven = isStale ? await checkRouteProof(core, request) : undefined;
  if (unproven) return unproven;
  const rule = core.accounting.query({ name: "approval-rule" });
  const measure = isStale || asksApproval(rule) ? endpoint.measure : undefined;
  const list =
    measure && "document" in call
      ? await readUploadBytes(call.document as AsyncIterable<Uint8Array>)
      : undefined;
  if (list === "too-large") return badInput("file", "list-too-large");
  const replayCall = (): Call<Route> =>
    list ? Object.assign({}, call, { document: toSingleChunk(list) }) : call;
  const size = await measure?.(core, replayCall());
  const tooLarge = isStale && size ? checkSizeProof(size) : undefined;
  if (tooLarge) return tooLarge;
  const held = { name, route, call, list };
  const isLarge =
    size !== undefined && (size.kind === "rule" || size.kind === "restore" || isOverLimit(rule, size));
  // If the request was already approved and carried out, the idempotent handler repeats its answer.
  if (isLarge && !wasCarriedOut(core, held)) return holdRequest(core, held, size);
  const isApproved = route.approval === "then-repeat" && (await useApproval(core, held));
  const guarded = guardRequest(call.by, {
    ...(isStale && route.reauthentication !== "conditional" && route.reauthentication !== "in-request"
      ? { lacksProof: true }
      : {}),
    ...(isApproved ? {} : approvalSafeguardsOf(core, request)),
  });
  const answer = await endpoint.handle(core, replayCall());
  if (!isRefusedAs(answer, "approval-separate")) return answer;
  // Only a request that has done nothing yet, and whose upload was kept, can be carried out later.
  if (guarded.hasChanged || (route.document && !list)) return answer;
  const hold = route.approval === "then-repeat" ? holdUntilRepeated : holdRequest;
  return hold(core, held, sizeOfRefusedCommand(answer));
}

async function checkRouteProof(
  core: Core,
  { route, endpoint, call }: RouteRequest,
): Promise<Refusal | undefined> {
  if (route.reauthentication === "always" || endpoint.needsReauthentication?.(core, call))
    return refuse("proof-needed");
  return checkAmountProof((await endpoint.amount?.(core, call)) ?? 0);
}

const checkSizeProof = ({ kind, unlimited, needsProof, amount }: ActSize): Refusal | undefined =>
  kind === "rule" || unlimited || needsProof ? refuse("proof-needed") : checkAmountProof(amount ?? 0);

const checkAmountProof = (amount: number): Refusal | undefined =>
  Math.abs(amount) > maxWithoutProof ? refuse("proof-needed", { most: maxWithoutProof }) : undefined;

/** Says which effects of the request's commands need an approval. */
function approvalSafeguardsOf({ accounting }: Core, { route, call }: RouteRequest): Safeguards {
  const rule = accounting.query({ name: "approval-rule" });
  if (!asksApproval(rule) || route.who !== "operator" || call.by.kind !== "operator") return {};
  const amount =
    route.approval === "when-large" || route.approval === "as-scheduled" ? undefined : rule.amount;
  const { administrators, isAlone } = accounting.query({ name: "approvers", by: call.by });
  const sources = [...new Set(administrators.flatMap((user) => user.sources?.map(({ name }) => name) ?? []))];
  return defined({ amount, administrators: isAlone ? undefined : { sources } });
}
