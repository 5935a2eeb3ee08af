// Requests to clouds, whose failures become refusals that a person can read.
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { HttpClient, HttpRequest, HttpStream } from "../../../runtime/outgoing/http-client.ts";
import type { Log } from "../../../runtime/log.ts";

export interface CloudClientParts {
  readonly http: HttpClient;
  readonly log: Pick<Log, "warn">;
}

export type CloudClient = (address: string, request: HttpRequest) => Promise<HttpStream | Refusal>;

/** A cloud that is silent for longer is away. */
const timeoutMs = 20_000;

export const cloudClient =
  ({ http, log }: CloudClientParts): CloudClient =>
  (address, request) =>
    http.open(address, { ...request, timeoutMs }).catch((error: NodeJS.ErrnoException) => {
      const isOwn = error.code === "ERR_IP_BLOCKED";
      const { hostname: host } = new URL(address);
      log.warn(isOwn ? "the cloud's address is not one to connect to" : "the cloud cannot be reached", {
        host,
        error,
      });
      return refuse(isOwn ? "cloud-address" : "cloud-silent");
    });
