// Creates the product's HTTP client for tests, with the real clock. Its address guard, which refuses requests
// to the box's own addresses, is given no such addresses.

import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { createHttpClient, type HttpClient, type HttpClientParts } from "#runtime/outgoing/http-client.ts";

export const testHttpClient = (parts: Partial<HttpClientParts> = {}, guard = new Guard()): HttpClient =>
  createHttpClient({
    clock: systemClock,
    settings: () => ({ withoutProxy: [] }),
    closedAt: (port) => guard.atWeb(port),
    ...parts,
  });
