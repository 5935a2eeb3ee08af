// Records the IPP operations that are refused for want of a right.

import { WatchedRequest } from "#access/refusal-events.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { Call, IppContext } from "./request-validation.ts";

const reasonByStatus: ReadonlyMap<number, string> = new Map([
  [statuses.forbidden, "not-authorized"],
  [statuses.notAuthenticated, "not-authenticated"],
  [statuses.notAuthorized, "not-authorized"],
  [statuses.accountAuthorizationFailed, "account-authorization-failed"],
]);

const operationNames = new Map<number, string>(
  Object.entries(operations).map(([name, code]) => [code, name]),
);

/** Runs an operation and records a refusal. The name that a client merely claims is not recorded. */
export async function watchOperation<Response extends { readonly status: number }>(
  { message, connection, proven, queue }: Call,
  { recordSecurityEvent }: IppContext,
  run: () => Promise<Response>,
): Promise<Response> {
  const request = new WatchedRequest(recordSecurityEvent, {
    way: "ipp",
    user: proven,
    address: connection.address,
    place: queue?.name,
    what: operationNames.get(message.code),
  });
  const response = await request.serve(run);
  const reason = reasonByStatus.get(response.status);
  if (reason !== undefined && !request.wasRefused) request.recordRefusal(reason);
  return response;
}
