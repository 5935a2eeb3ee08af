// Tests one service of the site's network for a page: a name server, a time server, a proxy. Each answers in seconds, with what was heard.
import { lookup, Resolver } from "node:dns/promises";
import { request } from "node:http";
import type { Clock } from "../../runtime/clock.ts";
import { askTime } from "./sntp.ts";
import { hostAndPort, type NetworkTestResult } from "../../runtime/network-test.ts";

/** Time limit while a page waits. */
const limitMs = 5_000;

/** Looks a name up by this name server, or by the machine's own where none is named. */
export async function tryName(name: string, server: string | undefined): Promise<NetworkTestResult> {
  try {
    const addresses =
      server === undefined
        ? (await lookup(name, { all: true })).map(({ address }) => address)
        : await resolveAt(server, name);
    return addresses.length > 0
      ? { ok: true, said: "name-found", facts: { name, address: addresses.slice(0, 3).join(", ") } }
      : { ok: false, said: "name-unknown", facts: { name } };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const silent =
      code === "ETIMEOUT" ||
      code === "ECONNREFUSED" ||
      code === "EAI_AGAIN" ||
      code === "ESERVFAIL" ||
      code === "EREFUSED";
    return { ok: false, said: silent ? "name-silent" : "name-unknown", facts: { name } };
  }
}

/** Tests a name that people are to reach the boxes by. `hosts`: addresses or names of all boxes. */
export async function tryBoxName(name: string, hosts: readonly string[]): Promise<NetworkTestResult> {
  const found = await lookup(name, { all: true }).catch(() => undefined);
  if (found === undefined) return { ok: false, said: "name-unknown", facts: { name } };
  const ours = new Set(await Promise.all(hosts.map(addressOf)));
  const addresses = found.map(({ address }) => address);
  const ok = addresses.some((address) => ours.has(address));
  return {
    ok,
    said: ok ? "name-of-box" : "name-elsewhere",
    facts: { name, address: addresses.slice(0, 3).join(", ") },
  };
}

async function resolveAt(server: string, name: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: limitMs / 2, tries: 2 });
  resolver.setServers([server]);
  return resolver.resolve4(name).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENODATA") return resolver.resolve6(name);
    throw error;
  });
}

/** Largest offset that counts as right: beyond it, the times in the ledger would look wrong to a reader. */
const rightMs = 2_000;

/** Asks a time server, and says how far this clock is off or why the server did not help. */
export async function tryTime(server: string, clock: Clock): Promise<NetworkTestResult> {
  const { host, port } = hostAndPort(server, 123);
  const facts = { server };
  const address = await addressOf(host);
  if (address === undefined) return { ok: false, said: "host-unknown", facts: { name: host } };
  const answer = await askTime(address, port, clock, limitMs).catch(() => undefined);
  if (answer === undefined) return { ok: false, said: "time-silent", facts };
  if ("wrong" in answer)
    return { ok: false, said: answer.wrong === "refuses" ? "time-refuses" : "time-unsynchronised", facts };
  const { offsetMs } = answer;
  return {
    ok: true,
    said: Math.abs(offsetMs) <= rightMs ? "time-right" : "time-off",
    facts: { ...facts, offset: offsetMs },
  };
}

/** Asks it for a page of `target`; that it answers at all is what counts, also where the page is not to be had. */
export async function tryProxy(proxy: string, target: string, clock: Clock): Promise<NetworkTestResult> {
  const { host, port } = hostAndPort(proxy.replace(/^https?:\/\//i, "").replace(/\/.*$/s, ""), 80);
  const facts = { proxy: `${host}:${port}` };
  if ((await addressOf(host)) === undefined)
    return { ok: false, said: "host-unknown", facts: { name: host } };
  const status = await new Promise<number | undefined>((resolve) => {
    const asked = request({
      host,
      port,
      method: "HEAD",
      path: `http://${target}/`,
      headers: { host: target },
      signal: clock.timeout(limitMs),
    });
    asked.once("response", (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    asked.once("error", () => resolve(undefined));
    asked.end();
  });
  if (status === undefined) return { ok: false, said: "proxy-silent", facts };
  if (status === 407) return { ok: false, said: "proxy-password", facts };
  // A proxy answers for pages it cannot reach with 502 or 504; a web server that is none, with 400 or 405.
  if (status === 400 || status === 405 || status === 501)
    return { ok: false, said: "proxy-refuses", facts: { ...facts, status: String(status) } };
  return { ok: true, said: "proxy-answers", facts };
}

const addressOf = (host: string): Promise<string | undefined> =>
  lookup(host).then(
    ({ address }) => address,
    () => undefined,
  );
