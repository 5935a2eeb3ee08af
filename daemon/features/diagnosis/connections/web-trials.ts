// Tests the proxy and the trusted authorities with real requests of the HTTP client that all features use.
import { proxyPattern } from "#config/index.ts";
import { type NetworkTestResult, toFailedTest } from "#runtime/network/network-test.ts";
import { findBlockPage } from "#runtime/outgoing/block-page.ts";
import { createHttpClient, type HttpClient, readText } from "#runtime/outgoing/http-client.ts";
import { proxyAddressOf } from "#runtime/outgoing/proxy-routing.ts";
import type { DiagnosisContext } from "../service.ts";
import { goesThroughProxy, listDestinations, routePartsOf } from "./destinations.ts";

/** It is tried while no feature uses the proxy. The name is reserved for examples (RFC 2606). */
const fallbackProbe = "https://example.org/";
/** This much of an answer is read, which is enough to tell a server's data from a web filter's block page. */
const maxProbeBytes = 64 * 1024;
/** Proxies refuse with these statuses, but so do servers. */
const doubtfulStatuses: readonly number[] = [403, 451, 502, 503, 504, 511];

/** Requests every web server in use that would be reached through this proxy. Returns the failures, or one success. */
export async function testProxy(context: DiagnosisContext, typed: string): Promise<NetworkTestResult[]> {
  if (!proxyPattern.test(typed)) return [{ ok: false, code: "proxy-malformed" }];
  const saved = context.config.network;
  const proxy = proxyAddressOf({ proxy: typed }) ?? typed;
  // The saved password goes only to the proxy for which it was typed.
  const settings =
    proxy === proxyAddressOf(saved) ? saved : { ...saved, proxy, proxyUser: "", proxyPassword: "" };
  const parts = routePartsOf(context, settings);
  const destinations = await listDestinations(context);
  const proxied = await Promise.all(destinations.map((each) => goesThroughProxy(parts, each)));
  const inUse = new Set(
    destinations.flatMap(({ probe }, index) => (probe && proxied[index] ? probe.href : [])),
  );
  const probes = (inUse.size > 0 ? [...inUse] : [fallbackProbe]).map((address) => new URL(address));
  // The fallback must not bypass the proxy, whatever the site's name server or settings say of it.
  const http = createHttpClient(
    inUse.size > 0
      ? parts
      : { ...routePartsOf(context, { ...settings, withoutProxy: [] }), resolve: async () => [] },
  );
  const failures = (await Promise.all(probes.map((probe) => findFailure(http, probe)))).filter(
    (each) => each !== undefined,
  );
  const hosts = [...new Set(probes.map(({ host }) => host))].join(", ");
  return failures.length > 0 ? failures : [{ ok: true, code: "proxy-works", facts: { proxy, hosts } }];
}

/** Tests whether the box reaches a web server over TLS and trusts its certificate. */
export async function testAuthority({ http }: DiagnosisContext, typed: string): Promise<NetworkTestResult> {
  const url = URL.parse(typed.includes("://") ? typed : `https://${typed}`);
  if (url?.protocol !== "https:") return { ok: false, code: "authority-malformed" };
  return (
    (await findFailure(http, new URL(url.origin))) ?? {
      ok: true,
      code: "authority-trusted",
      facts: { name: url.host },
    }
  );
}

async function findFailure(http: HttpClient, probe: URL): Promise<NetworkTestResult | undefined> {
  try {
    const answer = await http.open(probe.href, { method: "GET" });
    const text = (await readText(answer, maxProbeBytes)) ?? "";
    const blocked = probe.pathname !== "/" && findBlockPage(probe.href, { ...answer, text });
    if (blocked) return toFailedTest(blocked, probe.host);
    if (!doubtfulStatuses.includes(answer.status) || text.trimStart().startsWith("{")) return undefined;
    return { ok: false, code: "web-doubtful", facts: { name: probe.host, status: String(answer.status) } };
  } catch (error) {
    return toFailedTest(error, probe.host);
  }
}
