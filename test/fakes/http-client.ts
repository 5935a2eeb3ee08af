// The product's HTTP client for tests of its users: on the real clock, with a guard that knows no box.
import {
  createHttpClient,
  type HttpClient,
  type HttpClientParts,
} from "../../daemon/runtime/outgoing/http-client.ts";
import { Guard } from "../../daemon/runtime/outgoing/guard.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";

export const testHttpClient = (parts: Partial<HttpClientParts> = {}, guard = new Guard()): HttpClient =>
  createHttpClient({
    clock: systemClock,
    settings: () => ({ withoutProxy: [] }),
    closedAt: (port) => guard.atWeb(port),
    ...parts,
  });
