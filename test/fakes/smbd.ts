// Runs a real Samba server with one share. Tests can stop it, fill its disk and change its password. Needs
// root.
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { toolPath } from "#test/setup/tools.ts";
import { freePort } from "./free-port.ts";

export interface FileServer extends AsyncDisposable {
  /** `//127.0.0.1:PORT/people` */
  readonly share: string;
  /** Folder of the share on this machine. */
  readonly folder: string;
  readonly user: string;
  start(): Promise<void>;
  /** Kills the server and its connections, as a power cut would. */
  stop(): Promise<void>;
  setPassword(password: string): void;
}

const startMs = 20_000;

/** Starts the server. `maxKiB` is the size of the share's disk. */
export async function startFileServer({
  password,
  maxKiB,
}: {
  readonly password: string;
  readonly maxKiB?: number;
}): Promise<FileServer> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-smbd-"));
  const port = await freePort();
  const user = "nobody";
  const folder = join(directory, "people");
  const config = join(directory, "smb.conf");
  await mkdir(folder);
  if (maxKiB !== undefined) runOrThrow("mount", ["-t", "tmpfs", "-o", `size=${maxKiB}k`, "tmpfs", folder]);
  const places = ["pid", "lock", "state", "cache", "private", "ncalrpc"];
  for (const place of places) await mkdir(join(directory, place));
  await writeFile(
    config,
    `[global]
server role = standalone server
interfaces = 127.0.0.1
bind interfaces only = yes
smb ports = ${port}
disable netbios = yes
${places.map((place) => `${place === "private" || place === "ncalrpc" ? `${place} dir` : `${place} directory`} = ${join(directory, place)}`).join("\n")}
passdb backend = tdbsam:${join(directory, "private", "passdb.tdb")}
log file = ${join(directory, "log")}
load printers = no
printing = bsd
disable spoolss = yes
[people]
path = ${folder}
read only = no
force user = root
`,
  );
  const setPassword = (text: string): void =>
    runOrThrow("smbpasswd", ["-c", config, "-s", "-a", user], `${text}\n${text}\n`);
  setPassword(password);
  let running: ChildProcess | undefined;
  const start = async (): Promise<void> => {
    // Start smbd in its own process group, because it forks a process for each connection.
    running = spawn(
      toolPath("smbd") ?? "smbd",
      ["--foreground", "--no-process-group", `--configfile=${config}`],
      {
        stdio: "ignore",
        detached: true,
      },
    );
    const until = Date.now() + startMs;
    while (!(await isListening(port))) {
      if (Date.now() > until) throw new DeadlineError("smbd does not answer");
      await systemClock.sleep(50);
    }
  };
  const stop = async (): Promise<void> => {
    const server = running;
    running = undefined;
    if (server?.pid === undefined || server.exitCode !== null) return;
    const gone = once(server, "exit");
    process.kill(-server.pid, "SIGKILL");
    await gone;
  };
  await start();
  return {
    share: `//127.0.0.1:${port}/people`,
    folder,
    user,
    start,
    stop,
    setPassword,
    [Symbol.asyncDispose]: async () => {
      await stop();
      if (maxKiB !== undefined) runOrThrow("umount", ["-l", folder]);
      await rm(directory, { recursive: true, force: true });
    },
  };
}

function runOrThrow(program: string, args: readonly string[], input = ""): void {
  const { status, stderr, error } = spawnSync(toolPath(program) ?? program, args, {
    input,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`${program} failed: ${error?.message ?? stderr}`);
}

const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("connect", () => resolve(true)).once("error", () => resolve(false));
    socket.once("connect", () => socket.destroy());
  });
