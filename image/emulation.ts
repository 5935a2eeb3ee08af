// Lets a command start arm64 programs on an x86-64 machine. QEMU is registered for them in a private user
// namespace, which has its own binfmt_misc table since Linux 6.7. The machine's table stays as it is.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";

/** The ELF header of an arm64 program and its mask, in binfmt_misc syntax. */
const magic = String.raw`\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x02\x00\xb7\x00`;
const mask = String.raw`\xff\xff\xff\xff\xff\xff\xff\x00\xff\xff\xff\xff\xff\xff\xff\xff\xfe\xff\xff\xff`;

/** Shell lines for the root of a new user and mount namespace. With the flag F, QEMU is also found in a chroot. */
export const registerEmulator = `mount -t binfmt_misc none /proc/sys/fs/binfmt_misc ||
  { echo "quoin: emulating arm64 needs Linux 6.7 or later, with binfmt_misc" >&2; exit 1; }
printf %s ':arm64:M::${magic}:${mask}:/usr/bin/qemu-aarch64-static:F' > /proc/sys/fs/binfmt_misc/register`;

/** Runs a program as root in such a namespace, in which the first 65,536 users keep their ids. It has no network. */
export async function runWithEmulator(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<void> {
  // Only a process outside the namespace may map several ids. The first shell waits for that, and the second
  // starts as root.
  const waitForIds = ["sh", "-ec", 'echo; read -r _; exec "$@" >&2', "sh"];
  const register = ["sh", "-ec", `${registerEmulator}\nexec "$@"`, "sh"];
  // /proc and /sys can be mounted only by the owner of the processes and of the network.
  const namespaces = ["--user", "--mount", "--net", "--pid", "--kill-child", "--mount-proc"];
  const child = spawn("unshare", [...namespaces, ...waitForIds, ...register, program, ...args], {
    // QEMU's default processor authenticates pointers, which is slow to emulate.
    env: { ...env, QEMU_CPU: "cortex-a72" },
    stdio: ["pipe", "pipe", "inherit"],
  });
  child.stdout.once("data", () => {
    for (const map of ["uid_map", "gid_map"]) writeFileSync(`/proc/${child.pid}/${map}`, "0 0 65536\n");
    child.stdin.end("\n");
  });
  const [code] = await once(child, "exit");
  if (code !== 0) throw new Error(`${program} failed, for the reason above`);
}
