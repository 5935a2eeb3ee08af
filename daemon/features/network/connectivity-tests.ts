// Connectivity tests for the console's network page: name server, time server and proxy. Each returns its
// result within seconds.
import { lookup, Resolver } from "node:dns/promises";
import { request } from "node:http";
import type { Clock } from "../../runtime/clock.ts";
import { type NetworkTestResult, parseHostAndPort } from "../../runtime/network-test.ts";
import { queryTimeServer } from "./sntp.ts";

/** The timeout per test, kept short because an administrator is waiting. */
const timeoutMs = 5_000;

/** Tests a DNS lookup with the given name server, or with the system's resolver if none is given. */
export async function testNameLookup(name: string, server: string | undefined): Promise<NetworkTestResult> {
  try {
    const addresses =
      server === undefined
        ? (await lookup(name, { all: true })).map(({ address }) => address)
        : await resolveAt(server, name);
    return addresses.length > 0
      ? { ok: true, code: "name-found", facts: { name, address: addresses.slice(0, 3).join(", ") } }
      : { ok: false, code: "name-unknown", facts: { name } };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const silent =
      code === "ETIMEOUT" ||
      code === "ECONNREFUSED" ||
      code === "EAI_AGAIN" ||
      code === "ESERVFAIL" ||
      code === "EREFUSED";
    return { ok: false, code: silent ? "name-silent" : "name-unknown", facts: { name } };
  }
}

/**
 * Tests whether a host name resolves to one of the boxes. `hosts` are the addresses or names of all boxes.
 */
export async function testBoxName(name: string, hosts: readonly string[]): Promise<NetworkTestResult> {
  const found = await lookup(name, { all: true }).catch(() => undefined);
  if (found === undefined) return { ok: false, code: "name-unknown", facts: { name } };
  const boxAddresses = new Set(await Promise.all(hosts.map(resolveAddress)));
  const addresses = found.map(({ address }) => address);
  const ok = addresses.some((address) => boxAddresses.has(address));
  return {
    ok,
    code: ok ? "name-of-box" : "name-elsewhere",
    facts: { name, address: addresses.slice(0, 3).join(", ") },
  };
}

async function resolveAt(server: string, name: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: timeoutMs / 2, tries: 2 });
  resolver.setServers([server]);
  return resolver.resolve4(name).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENODATA") return resolver.resolve6(name);
    throw error;
  });
}

/** The largest acceptable clock offset. Beyond it, ledger timestamps would look wrong. */
const maxClockOffsetMs = 2_000;

/** Asks a time server, and says how far this clock is off or why the server did not help. */
export async function testTimeServer(server: string, clock: Clock): Promise<NetworkTestResult> {
  const { host, port } = parseHostAndPort(server, 123);
  const facts = { server };
  const address = await resolveAddress(host);
  if (address === undefined) return { ok: false, code: "host-unknown", facts: { name: host } };
  const answer = await queryTimeServer(address, port, clock, timeoutMs).catch(() => undefined);
  if (answer === undefined) return { ok: false, code: "time-silent", facts };
  if ("wrong" in answer)
    return { ok: false, code: answer.wrong === "refuses" ? "time-refuses" : "time-unsynchronised", facts };
  const { offsetMs } = answer;
  return {
    ok: true,
    code: Math.abs(offsetMs) <= maxClockOffsetMs ? "time-right" : "time-off",
    facts: { ...facts, offset: offsetMs },
  };
}

/**
 * Tests a proxy by requesting a page of `target` through it. Any proxy response counts as success, even if
 * the page is unavailable.
 */
export async function testProxy(proxy: string, target: string, clock: Clock): Promise<NetworkTestResult> {
  const { host, port } = parseHostAndPort(proxy.replace(/^https?:\/\//i, "").replace(/\/.*$/s, ""), 80);
  const facts = { proxy: `${host}:${port}` };
  if ((await resolveAddress(host)) === undefined)
    return { ok: false, code: "host-unknown", facts: { name: host } };
  const status = await new Promise<number | undefined>((resolve) => {
    const proxyRequest = request({
      host,
      port,
      method: "HEAD",
      path: `http://${target}/`,
      headers: { host: target },
      signal: clock.timeout(timeoutMs),
    });
    proxyRequest.once("response", (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    proxyRequest.once("error", () => resolve(undefined));
    proxyRequest.end();
  });
  if (status === undefined) return { ok: false, code: "proxy-silent", facts };
  if (status === 407) return { ok: false, code: "proxy-password", facts };
  // A real proxy returns 502 or 504 for unreachable pages; an ordinary web server returns 400, 405 or 501.
  if (status === 400 || status === 405 || status === 501)
    return { ok: false, code: "proxy-refuses", facts: { ...facts, status: String(status) } };
  return { ok: true, code: "proxy-answers", facts };
}

const resolveAddress = (host: string): Promise<string | undefined> =>
  lookup(host).then(
    ({ address }) => address,
    () => undefined,
  );
