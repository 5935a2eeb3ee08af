// Runs the test in a network namespace with only loopback, so that the virtual machine cannot reach anything
// outside.
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dnsmasqOptions } from "#test/fakes/dnsmasq.ts";

const inside = "QUOIN_VM_NETWORK";

/** Re-executes this program in a network namespace that has only loopback, and exits when that run does. */
export function rerunInPrivateNetwork(args: readonly string[] = process.argv.slice(2)): void {
  if (process.env[inside] !== undefined) return;
  const file = join(mkdtempSync(join(tmpdir(), "quoin-vm-names-")), "resolv.conf");
  writeFileSync(file, "nameserver 127.0.0.1\n");
  const line = `ip link set lo up && mount --bind ${file} "$(readlink -f /etc/resolv.conf)" && exec "$0" "$@"`;
  const { status } = spawnSync(
    "unshare",
    ["--net", "--mount", "sh", "-c", line, process.execPath, process.argv[1] ?? "", ...args],
    {
      stdio: "inherit",
      env: { ...process.env, [inside]: "1" },
    },
  );
  process.exit(status ?? 1);
}

/**
 * Runs dnsmasq with these names and their addresses. It denies all others: without any response, the machine
 * would retry constantly and use a whole emulated CPU.
 */
export function serveNames(known: Readonly<Record<string, string>> = {}): void {
  const records = Object.entries(known).map(([name, address]) => `--host-record=${name},${address}`);
  const options = [...dnsmasqOptions, "--address=/#/", ...records];
  const server = spawn("/usr/sbin/dnsmasq", options, { stdio: "ignore" });
  server.unref();
  process.once("exit", () => server.kill());
}
