// Runs the test in a network namespace with only loopback, so that the virtual machine cannot reach anything
// outside.
import { spawnSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const inside = "QUOIN_VM_NETWORK";
const names = { address: "127.0.0.1", port: 53 };

/** Re-executes this program in a network namespace that has only loopback, and exits when that run does. */
export function rerunInPrivateNetwork(args: readonly string[] = process.argv.slice(2)): void {
  if (process.env[inside] !== undefined) return;
  const file = join(mkdtempSync(join(tmpdir(), "quoin-vm-names-")), "resolv.conf");
  writeFileSync(file, `nameserver ${names.address}\n`);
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
 * Runs a DNS server that knows no names. Without any response, the machine would retry constantly and use a
 * whole emulated CPU.
 */
export function serveNames(): void {
  const socket = createSocket("udp4");
  socket.on("message", (question, from) => {
    const nameEnd = question.indexOf(0, 12);
    const head = Buffer.from([question[0] ?? 0, question[1] ?? 0, 0x81, 0x83, 0, 1, 0, 0, 0, 0, 0, 0]);
    socket.send(Buffer.concat([head, question.subarray(12, nameEnd + 5)]), from.port, from.address);
  });
  socket.bind(names.port, names.address);
  socket.unref();
}
