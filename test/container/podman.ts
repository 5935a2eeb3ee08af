// Runs containers with Podman and runc. Their images, volumes and network lie in one folder, apart from the
// machine's own.
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { until } from "#test/e2e/support/box-process.ts";

/** The two ends of the cable between the test and the container (RFC 1918, in namespaces of their own). */
export const addresses = { host: "10.77.0.1", container: "10.77.0.2" } as const;
/** Generous, for a busy machine. */
export const maxWaitMs = 5 * 60_000;

export async function run(program: string, ...args: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, {
    timeout: 2 * maxWaitMs,
    maxBuffer: 1 << 26,
  });
  return stdout.trim();
}

const plugCable = `set -e
touch "$0"
unshare --net="$0" ip link add eth0 type veth peer name cable netns $$
ip address add ${addresses.host}/24 dev cable
ip link set cable up
nsenter --net="$0" sh -ec 'ip link set lo up; ip address add ${addresses.container}/24 dev eth0; ip link set eth0 up'`;

/** Podman with one container at a time, named `box`. */
export class Podman {
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async open(folder: string): Promise<Podman> {
    await run("sh", "-c", plugCable, join(folder, "network"));
    // Without this Podman raises the limits of files and processes, which not every machine lets root do.
    await writeFile(
      join(folder, "containers.conf"),
      '[containers]\ndefault_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]\n',
    );
    return new Podman(folder);
  }

  call(...args: readonly string[]): Promise<string> {
    const places = ["root", "runroot", "tmpdir", "network-config-dir"].map(
      (name) => `--${name}=${join(this.#folder, name)}`,
    );
    const options = ["--runtime=runc", "--cgroup-manager=cgroupfs", "--events-backend=none", ...places];
    return run(
      "env",
      `CONTAINERS_CONF=${join(this.#folder, "containers.conf")}`,
      "podman",
      ...options,
      ...args,
    );
  }

  /** Starts a new container on the volume of the former ones, and waits until its box is ready. */
  async start(image: string, ...options: readonly string[]): Promise<void> {
    const usual = [
      "--detach",
      "--name=box",
      "--pull=never",
      "--log-driver=k8s-file",
      "--http-proxy=false",
      "--stop-timeout=70",
      "--shm-size=1g",
      "--security-opt=apparmor=unconfined",
      "--volume=quoin:/var/lib/quoin",
    ];
    await this.call("run", ...usual, `--network=ns:${join(this.#folder, "network")}`, ...options, image);
    await until(
      "the box in the container",
      async () => (await this.call("logs", "box")).includes('"ready":true') || undefined,
      maxWaitMs,
    );
  }

  exec(...command: readonly string[]): Promise<string> {
    return this.call("exec", "box", ...command);
  }

  /** Stops or kills the container, removes it, and returns its exit code. */
  async end(how: "stop" | "kill"): Promise<number> {
    await this.call(how, "box");
    const code = await this.call("wait", "box");
    await this.call("rm", "box");
    return Number(code);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.call("rm", "--force", "--ignore", "--time=0", "box");
    await run("umount", join(this.#folder, "network"));
  }
}
