// Creates a private network for one test: a virtual cable with a box at one end and a neighbour that runs
// Avahi at the other. Needs root.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { busConfig } from "./printers/ippeveprinter.ts";

const run = promisify(execFile);
/** Addresses for documentation (RFC 5737). */
const address = "192.0.2.77";
const neighbour = "192.0.2.78";

export interface Neighbour {
  readonly address: string;
  /** Command prefix that runs a program in the box's network namespace, whose IP address is `address`. */
  readonly under: readonly string[];
  /**
   * Command prefix that runs a program in the namespace of the other machine on the test network, the one
   * that runs Avahi.
   */
  readonly beside: readonly string[];
  /**
   * Runs an Avahi command at the neighbour and returns its output. The exit code is ignored, because it is
   * not meaningful.
   */
  runAvahi(program: "avahi-browse" | "avahi-resolve", ...args: string[]): Promise<string>;
}

const avahiConfig = `[server]
host-name=neighbour
use-ipv6=no
[publish]
publish-workstation=no
`;

export async function startNeighbour(t: TestContext): Promise<Neighbour> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-neighbour-"));
  const children: ChildProcess[] = [];
  t.after(async () => {
    for (const child of children.reverse()) {
      child.kill("SIGKILL");
      if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
    }
    await rm(directory, { recursive: true, force: true });
  });
  const bus = `unix:path=${join(directory, "bus")}`;
  const env = { ...process.env, DBUS_SYSTEM_BUS_ADDRESS: bus };
  const start = async (program: string, args: readonly string[], ready: RegExp): Promise<number> => {
    const child = spawn(program, args, { env, stdio: ["ignore", "pipe", "pipe"] });
    children.push(child);
    let output = "";
    await new Promise<void>((resolve, reject) => {
      const onOutput = (chunk: Buffer): void => {
        output += String(chunk);
        if (ready.test(output)) resolve();
      };
      child.stdout.on("data", onOutput);
      child.stderr.on("data", onOutput);
      child.once("error", reject);
      child.once("exit", (code) => reject(new Error(`${program} ended with ${code}: ${output}`)));
    });
    return child.pid as number;
  };
  const file = async (name: string, text: string): Promise<string> => {
    await writeFile(join(directory, name), text);
    return join(directory, name);
  };
  const up = (name: string, at: string): string =>
    `ip link set lo up && ip addr add ${at}/24 dev ${name} && ip link set ${name} up && ip route add default dev ${name}`;
  const there = await start("unshare", ["-n", "sh", "-c", "echo up && exec sleep infinity"], /up/);
  const cable = `ip link add quoin0 type veth peer name quoin1 netns ${there}`;
  const here = await start(
    "unshare",
    ["-n", "sh", "-c", `${cable} && ${up("quoin0", address)} && echo up && exec sleep infinity`],
    /up/,
  );
  const inside = (pid: number): string[] => ["nsenter", `--net=/proc/${pid}/ns/net`];
  const [enter = "", ...beside] = inside(there);
  await run(enter, [...beside, "sh", "-c", up("quoin1", neighbour)]);
  await start(
    "dbus-daemon",
    [
      `--config-file=${await file("bus.conf", busConfig(bus))}`,
      "--nofork",
      "--nopidfile",
      "--print-address=1",
    ],
    /unix:/,
  );
  const avahi = `mkdir -p /run/avahi-daemon && mount -t tmpfs none /run/avahi-daemon && exec avahi-daemon -f ${await file("avahi.conf", avahiConfig)} --no-drop-root --no-chroot --no-rlimits`;
  await start(enter, [...beside, "unshare", "-m", "sh", "-c", avahi], /Server startup complete/);
  return {
    address,
    under: inside(here),
    beside: inside(there),
    runAvahi: async (program, ...args) => {
      const { stdout } = await run(program, args, { env, timeout: 10_000 }).catch(
        (error: { stdout?: string }) => ({
          stdout: error.stdout ?? "",
        }),
      );
      return stdout;
    },
  };
}
