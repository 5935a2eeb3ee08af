// Records the requests that are refused for want of a right, whichever check or route refused them.
import type { FastifyInstance, FastifyRequest } from "fastify";
import { isRefusalOfRight, type Requester, WatchedRequest } from "#access/refusal-events.ts";
import type { Core } from "#core.ts";
import { actorOfKey } from "#domain/access/actor.ts";
import { clientAddressOf } from "#runtime/network/client-address.ts";
import type { Principal } from "./caller-authentication.ts";
import { accessProblemStatus, type Problem } from "./error-responses.ts";

/** What is known of a request so far. */
interface Notes {
  principal?: Principal;
  /** The caller is limited to some sites or departments. */
  isScoped?: boolean;
  problem?: Problem;
  watched?: WatchedRequest;
}

const notesByRequest = new WeakMap<FastifyRequest, Notes>();

/** Notes who sent a request, or how it is answered. */
export function noteRequest(request: FastifyRequest, notes: Notes): void {
  notesByRequest.set(request, { ...notesByRequest.get(request), ...notes });
}

function describeCaller(principal: Principal | undefined): Partial<Requester> {
  switch (principal?.kind) {
    case "person":
      return { proof: "session", user: principal.user };
    case "key":
      return { proof: "api-key", by: actorOfKey(principal.key.name) };
    case "operator":
      return { proof: "token", by: "api" };
    case "owner":
      return { way: "socket", by: "cli", address: undefined };
    case "kiosk":
      return { way: "terminal", place: principal.terminal };
    default:
      return {};
  }
}

/** Returns the watch of a request. It names the route's pattern, because a path may hold a token. */
export function watchRequest(core: Core, request: FastifyRequest): WatchedRequest {
  const notes = notesByRequest.get(request);
  if (notes?.watched) return notes.watched;
  const watched = new WatchedRequest(core.recordSecurityEvent, {
    way: "web",
    address: clientAddressOf(request.raw, core.config.network.reverseProxies),
    what: `${request.method} ${request.routeOptions.url?.replaceAll(/:(\w+)/g, "{$1}") ?? ""}`.trim(),
    ...describeCaller(notes?.principal),
  });
  noteRequest(request, { watched });
  return watched;
}

/** Returns the reason to record for an answer, or undefined if it is not an access denial. */
function findReason({ method }: FastifyRequest, { problem, isScoped, principal }: Notes): string | undefined {
  if (problem === undefined) return undefined;
  const { code, status } = problem;
  // What lies outside a caller's sites is answered as if it did not exist, so the two cannot be told apart.
  if (status === 404) return isScoped ? "not-found-in-scope" : undefined;
  // A page whose session has ended goes on reading until it notices, which is not an attempt to break in.
  if (code === "not-authenticated")
    return method === "GET" && principal?.kind === "anonymous" ? undefined : code;
  return isRefusalOfRight(code) || (status === 403 && code in accessProblemStatus) ? code : undefined;
}

/** Makes a server record each access denial, before the answer is sent. */
export function recordRefusedRequests(app: FastifyInstance, core: Core): void {
  app.addHook("onSend", async (request) => {
    const reason = findReason(request, notesByRequest.get(request) ?? {});
    if (reason !== undefined) watchRequest(core, request).recordRefusal(reason);
  });
}
