// Runs a private CUPS server without queues: on loopback, in a directory of its own. Needs root and Debian's
// cups and cups-client.
import { execFile, spawn } from "node:child_process";
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { freePort } from "../free-port.ts";

export interface CupsServer {
  /** Returns the path of a file in the server's directory. */
  readonly at: (name: string) => string;
  readonly port: number;
  readonly pid: number;
  /** Kills the server, as a power cut would. */
  kill(): Promise<void>;
  /** Starts again on the same files, with these variables added to its environment. */
  restart(variables?: Readonly<Record<string, string>>): Promise<void>;
  close(): Promise<void>;
}

/** CUPS policy that allows everything to everyone. */
export const openPolicy = ["<Policy default>", "<Limit All>", "Allow all", "</Limit>", "</Policy>"];

/** Debian's CUPS policy: administration is limited to root, and to lpadmin members with a password. */
export const debianPolicy = [
  "<Policy default>",
  "<Limit CUPS-Add-Modify-Printer CUPS-Delete-Printer CUPS-Set-Default CUPS-Get-Devices>",
  "AuthType Default",
  "Require user @SYSTEM",
  "</Limit>",
  "<Limit All>",
  "Order deny,allow",
  "</Limit>",
  "</Policy>",
];

/** `under` is a command prefix, such as one that enters a network namespace. */
export async function startCupsServer(
  policy: readonly string[] = openPolicy,
  under: readonly string[] = [],
): Promise<CupsServer> {
  const directory = await mkdtemp(path.join(tmpdir(), "quoin-cupsd-"));
  const at = (name: string): string => path.join(directory, name);
  // cupsd runs its filters as user lp, who needs access to the directory.
  await chmod(directory, 0o755);
  for (const name of ["etc", "spool", "cache", "state", "tmp"]) await mkdir(at(name));
  await chmod(at("tmp"), 0o1777);
  await linkPrograms(at("bin"));
  const port = await freePort();
  const files = [
    `ServerRoot ${at("etc")}`,
    `ServerBin ${at("bin")}`,
    `RequestRoot ${at("spool")}`,
    `CacheDir ${at("cache")}`,
    `StateDir ${at("state")}`,
    `TempDir ${at("tmp")}`,
    `AccessLog ${at("access")}`,
    `ErrorLog ${at("error")}`,
    `PageLog ${at("page")}`,
    "Sandboxing relaxed",
  ];
  await writeFile(at("etc/cups-files.conf"), `${files.join("\n")}\n`);
  const server = [
    `Listen 127.0.0.1:${port}`,
    `Listen ${at("socket")}`,
    "Browsing No",
    policy === openPolicy ? "DefaultAuthType None" : "DefaultAuthType Basic",
    "MaxJobs 0", // keep an unlimited number of jobs
    "DirtyCleanInterval 1",
    "<Location />",
    "Allow all",
    "</Location>",
    "<Location /admin>",
    "Allow all",
    "</Location>",
    ...policy,
  ];
  await writeFile(at("etc/cupsd.conf"), `${server.join("\n")}\n`);
  const start = (variables = {}) => {
    const line = [
      ...under,
      "/usr/sbin/cupsd",
      "-f",
      "-c",
      at("etc/cupsd.conf"),
      "-s",
      at("etc/cups-files.conf"),
    ];
    const child = spawn(line[0] as string, line.slice(1), {
      stdio: "ignore",
      env: { ...process.env, ...variables },
    });
    return { child, ended: new Promise((resolve) => child.once("exit", resolve)) };
  };
  let running = start();
  const kill = async (): Promise<void> => {
    running.child.kill("SIGKILL");
    await running.ended;
  };
  const restart: CupsServer["restart"] = async (variables) => {
    running = start(variables);
    await retryUntilSuccess("lpstat", ["-h", at("socket"), "-r"], /is running/);
  };
  const close = async (): Promise<void> => {
    running.child.kill("SIGTERM");
    await Promise.race([running.ended, sleep(2_000, undefined, { ref: false })]);
    await kill();
    await rm(directory, { recursive: true, force: true });
  };
  return { at, port, pid: running.child.pid ?? 0, kill, restart, close };
}

/** Links CUPS's programs into a directory to which a test can add a backend. */
async function linkPrograms(to: string): Promise<void> {
  const from = "/usr/lib/cups";
  await mkdir(path.join(to, "backend"), { recursive: true });
  const others = (await readdir(from)).filter((name) => name !== "backend");
  const backends = (await readdir(path.join(from, "backend"))).map((name) => path.join("backend", name));
  for (const name of [...others, ...backends]) await symlink(path.join(from, name), path.join(to, name));
}

/**
 * Reruns the program until it succeeds with matching output. Used to wait for servers that do not report when
 * they are ready.
 */
export async function retryUntilSuccess(
  program: string,
  args: readonly string[],
  expectedOutput = /^/,
): Promise<void> {
  for (let tries = 0; ; tries++) {
    const { stdout, error } = await promisify(execFile)(program, args).then(
      (done) => ({ ...done, error: undefined }),
      (error: unknown) => ({ stdout: "", error }),
    );
    if (error === undefined && expectedOutput.test(stdout)) return;
    if (tries > 100) throw error ?? new Error(`${program} said: ${stdout}`);
    await sleep(50);
  }
}

export interface QueueToMake {
  readonly name: string;
  readonly device: string;
  /** Driver name as `lpadmin -m` takes it; a raw queue by default. */
  readonly model?: string;
  /** Extra arguments for lpadmin. */
  readonly more?: readonly string[];
}

/** Starts a CUPS server that already has the given queues. */
export async function startPrintServer(queues: readonly QueueToMake[]): Promise<CupsServer> {
  const server = await startCupsServer(debianPolicy);
  try {
    await retryUntilSuccess("lpstat", ["-h", server.at("socket"), "-r"], /is running/);
    for (const { name, device, model = "raw", more = [] } of queues)
      await promisify(execFile)("lpadmin", [
        "-h",
        server.at("socket"),
        "-p",
        name,
        "-E",
        "-v",
        device,
        "-m",
        model,
        ...more,
      ]);
    return server;
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** Waits until the server has written its printers.conf, and returns the file without timestamps. */
export async function readSavedQueues({ at }: CupsServer): Promise<string> {
  const read = (): Promise<string> => readFile(at("etc/printers.conf"), "utf8");
  for (let before = ""; ;) {
    await sleep(2_500);
    const now = await read();
    if (now === before) return withoutTimes(now);
    before = now;
  }
}

export const withoutTimes = (conf: string): string => conf.replaceAll(/^(StateTime|ConfigTime) .*$/gm, "$1");

/** Removes from a printers.conf the lines that CUPS changes when a queue prints or is enabled. */
export const withoutPrints = (conf: string): string =>
  conf.replaceAll(/^(?:State|StateMessage|Reason|Attribute marker-\S+|AuthInfoRequired none).*\n/gm, "");
