// An HTTP client for cloud storage that turns network errors into refusals for the user.
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { HttpClient, HttpRequest, HttpStream } from "#runtime/outgoing/http-client.ts";

export interface CloudClientParts {
  readonly http: HttpClient;
  readonly log: Pick<Log, "warn">;
}

export type CloudClient = (address: string, request: HttpRequest) => Promise<HttpStream | Refusal>;

/** A cloud that does not respond within this time counts as unreachable. */
const timeoutMs = 20_000;

export const createCloudClient =
  ({ http, log }: CloudClientParts): CloudClient =>
  (address, request) =>
    http.open(address, { ...request, timeoutMs }).catch((error: NodeJS.ErrnoException) => {
      const isBlockedAddress = error.code === "ERR_IP_BLOCKED";
      const { hostname: host } = new URL(address);
      log.warn(
        isBlockedAddress ? "the cloud's address is not one to connect to" : "the cloud cannot be reached",
        {
          host,
          error,
        },
      );
      return refuse(isBlockedAddress ? "cloud-address" : "cloud-silent");
    });
