// Connects the product's HTTP client to the simulated clouds through their proxy, without any name lookup.
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import { testHttpClient } from "../http-client.ts";
import type { Clouds } from "./clouds.ts";

export function clientOfClouds({ proxy, tls }: Pick<Clouds, "proxy" | "tls">): HttpClient {
  const { open, send } = testHttpClient({
    settings: () => ({ proxy, withoutProxy: [] }),
    resolve: async () => [],
  });
  return {
    open: (address, request) => open(address, { ...request, authority: tls.cert }),
    send: (address, request) => send(address, { ...request, authority: tls.cert }),
  };
}
