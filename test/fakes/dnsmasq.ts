// Runs dnsmasq as a site's DNS server, with the records of one domain and no upstream. Needs Debian's
// dnsmasq-base.
import { spawn } from "node:child_process";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { toolPath } from "#test/setup/tools.ts";
import { freePort } from "./free-port.ts";

/** Keeps dnsmasq on loopback, and from the machine's own settings. */
export const dnsmasqOptions = [
  "--no-daemon",
  "--conf-file=/dev/null",
  "--no-resolv",
  "--no-hosts",
  "--listen-address=127.0.0.1",
  "--bind-interfaces",
];

/** Starts the server and returns its address. It stops when the test ends. */
export async function startNameServer(
  t: { after(end: () => Promise<void>): void },
  domain: string,
  ...records: readonly string[]
): Promise<string> {
  const port = await freePort();
  const child = spawn(
    toolPath("dnsmasq") ?? "",
    [...dnsmasqOptions, `--port=${port}`, `--local=/${domain}/`, ...records],
    { stdio: "ignore" },
  );
  const ended = once(child, "exit");
  t.after(async () => {
    child.kill("SIGTERM");
    await ended;
  });
  const resolver = new Resolver({ timeout: 200, tries: 1 });
  resolver.setServers([`127.0.0.1:${port}`]);
  for (;;) {
    const code = await resolver.resolve4(domain).catch((error: NodeJS.ErrnoException) => error.code);
    if (code === "ENOTFOUND" || code === "ENODATA") return `127.0.0.1:${port}`;
    if (child.exitCode !== null) throw new Error("dnsmasq ended");
    await sleep(50);
  }
}
