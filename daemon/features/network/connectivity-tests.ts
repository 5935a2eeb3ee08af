// Connectivity tests for the console's network page: name server and time server. Each returns its
// result within seconds.
import { lookup, Resolver } from "node:dns/promises";
import type { Clock } from "#runtime/clock.ts";
import { type NetworkTestResult, parseHostAndPort } from "#runtime/network/network-test.ts";
import { type NtpAnswer, queryTimeServer } from "./sntp.ts";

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
    const unknown = name.includes(".") || server !== undefined ? "name-unknown" : "name-short";
    return { ok: false, code: silent ? "name-silent" : unknown, facts: { name } };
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

/** What the program that sets this machine's clock demands of a server. */
export interface TimeService {
  readonly maxRootDistanceMs: number;
  readonly takesPort: boolean;
}

/** systemd-timesyncd, as the disk image configures it. */
export const applianceTimeService: TimeService = { maxRootDistanceMs: 30_000, takesPort: false };

/** A Windows domain's name has the address of each controller, and a pool's has four. */
const maxTimeAddresses = 8;

/**
 * Asks a time server, and says how far this clock is off or why `service` would not take its time. One good
 * address is enough, because the service tries them all.
 */
export async function testTimeServer(
  server: string,
  clock: Clock,
  service: TimeService,
): Promise<NetworkTestResult> {
  const { host, port } = parseHostAndPort(server, 123);
  if (host !== server && !service.takesPort) return { ok: false, code: "time-port", facts: { name: host } };
  const found = await lookup(host, { all: true }).catch(() => []);
  if (found.length === 0) return { ok: false, code: "host-unknown", facts: { name: host } };
  const answers = await Promise.all(
    found
      .slice(0, maxTimeAddresses)
      .map(({ address }) => queryTimeServer(address, port, clock, timeoutMs).catch(() => undefined)),
  );
  const results = answers.flatMap((answer) => (answer ? judgeTimeAnswer(server, answer, service) : []));
  return results.find(({ ok }) => ok) ?? results[0] ?? { ok: false, code: "time-silent", facts: { server } };
}

const timeFailures = {
  "no-answer-to-this": "time-silent",
  "not-synchronised": "time-unsynchronised",
  "old-protocol": "time-old-protocol",
  refuses: "time-refuses",
} as const;

function judgeTimeAnswer(
  server: string,
  answer: NtpAnswer,
  { maxRootDistanceMs }: TimeService,
): NetworkTestResult {
  if ("wrong" in answer) return { ok: false, code: timeFailures[answer.wrong], facts: { server } };
  const { offsetMs, rootDistanceMs } = answer;
  if (rootDistanceMs > maxRootDistanceMs) {
    const facts = { server, declared: Math.ceil(rootDistanceMs / 1000), allowed: maxRootDistanceMs / 1000 };
    return { ok: false, code: "time-imprecise", facts };
  }
  const code = Math.abs(offsetMs) <= maxClockOffsetMs ? "time-right" : "time-off";
  return { ok: true, code, facts: { server, offset: offsetMs } };
}

const resolveAddress = (host: string): Promise<string | undefined> =>
  lookup(host).then(
    ({ address }) => address,
    () => undefined,
  );
