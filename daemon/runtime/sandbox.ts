// Starts helper programs with limits on memory, CPU, files and network, using whichever tools the machine
// has.
import { type ChildProcess, execFile, type StdioOptions, spawn } from "node:child_process";
import { readlinkSync, realpathSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { setPriority } from "node:os";
import { delimiter, join } from "node:path";

/**
 * The CPU time of a helper that starts programs. Those cannot have more, because a process may not raise the limit that
 * it inherited.
 */
export const maxNestedCpuSeconds = 3_600;

export interface Limits {
  /** RLIMIT_AS, bytes of address space. For ordinary programs. */
  readonly addressBytes?: number;
  /**
   * RLIMIT_DATA, bytes of private writable memory. For programs such as Node that reserve far more address
   * space than they use.
   */
  readonly dataBytes?: number;
  /** RLIMIT_CPU, total CPU seconds before the process is killed. */
  readonly cpuSeconds: number;
  /** RLIMIT_FSIZE: the largest file it may write. Pipes do not count. */
  readonly fileBytes: number;
  /** RLIMIT_NOFILE: the most files that the process can have open at once. */
  readonly openFiles: number;
}

/**
 * The confinement tools found on this machine. JSON-safe, so it can be passed to a child that starts its own
 * helpers.
 */
export interface Sandbox {
  /** Path of util-linux prlimit, which sets resource limits. */
  readonly prlimit?: string;
  /** Path of util-linux setpriv, which makes a helper die with its parent and blocks new privileges. */
  readonly setpriv?: string;
  /** Path of util-linux choom, which has the kernel kill a helper and its programs first when memory runs out. */
  readonly choom?: string;
  /** The util-linux unshare command line that gives an empty network namespace on this machine. */
  readonly network?: readonly string[];
  /**
   * Like `network`, a command prefix that cuts a helper program off from the network. This one also mounts a
   * private tmpfs, whose size is set in `buildConfinedCommand`. Undefined if the kernel allows no such mount.
   */
  readonly scratch?: readonly string[];
  /**
   * Path of bubblewrap, which hides the network, other processes, and all files except the system's and those
   * listed.
   */
  readonly bubblewrap?: string;
  /**
   * Set where the kernel refuses bubblewrap a new /proc because parts of ours are covered, as in a container.
   * Helpers then get ours, read-only. It shows them command lines; their user namespace keeps them from the files,
   * memory and environment of other processes.
   */
  readonly sharesProc?: boolean;
}

export interface ConfinedOptions {
  readonly limits: Limits;
  readonly stdio: StdioOptions;
  /**
   * True if the helper is started by an already confined process, so network and files need no further
   * isolation.
   */
  readonly nested?: boolean;
  /** The files and folders that the helper may read under bubblewrap, which hides all others. */
  readonly sees?: readonly string[];
  /** Size of the helper's private tmpfs at `scratchFolder`, which disappears when it exits. */
  readonly scratchBytes?: number;
  /** True for long work that nobody stands and waits for: it gets the lowest priority, and one thread. */
  readonly isBackground?: boolean | undefined;
  /** Further environment variables. Unlike arguments, they are hidden from other users and other sandboxes. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

/** Helpers' temporary files hold unencrypted documents, so they stay in memory. */
export const scratchFolder = "/dev/shm";

/**
 * Whether helpers get a private, size-limited scratch folder, as programs that write arbitrary files need.
 */
export const hasScratch = ({ scratch, setpriv, bubblewrap }: Sandbox): boolean =>
  bubblewrap !== undefined || (scratch !== undefined && setpriv !== undefined);

/**
 * Helpers run at lower priority than everything that users wait for: the daemon, the database and the
 * terminal.
 */
export const niceness = 10;
const backgroundNiceness = 19;

/** The highest `oom_score_adj`, which a helper's own programs inherit. */
const killedFirst = ["-n", "1000", "--"];

/** A helper that has used up its time ends by SIGXCPU, which tells it from one that was killed for memory. */
const cpuGraceSeconds = 5;

/**
 * RLIMIT_STACK, fixed at the Linux default. Thread stacks count as memory, so larger ones would push programs
 * over their limit.
 */
const stackBytes = 8 * 1024 * 1024;

/**
 * The helpers' whole environment, since the daemon's may hold secrets. HOME does not exist, so there are no
 * caches or settings files.
 */
const helperEnvironment = {
  PATH: "/usr/local/bin:/usr/bin:/bin",
  LANG: "C.UTF-8",
  HOME: "/nonexistent",
  TMPDIR: scratchFolder,
};

/** Path of the running Node binary, for helpers written in TypeScript. */
export const ownNode = process.execPath;

/**
 * Timeout for testing whether a confinement tool works. The test normally takes milliseconds. The timeout is
 * long because the test can be slow on an SD card after a power cut, and a failed test is not repeated until
 * the next restart.
 */
const probeTimeoutMs = 20_000;

const succeeds = (command: string, args: readonly string[]): Promise<boolean> =>
  new Promise((resolve) =>
    execFile(command, args, { timeout: probeTimeoutMs, env: helperEnvironment }, (error) =>
      resolve(error === null),
    ),
  );

/** The full path of an installed program, or undefined. */
export async function findProgram(name: string): Promise<string | undefined> {
  for (const directory of [...(process.env.PATH ?? "").split(delimiter), "/usr/bin", "/bin", "/usr/sbin"]) {
    if (!directory.startsWith("/")) continue;
    const path = join(directory, name);
    const found = await access(path, constants.X_OK).then(
      () => true,
      () => false,
    );
    if (found) return path;
  }
  return undefined;
}

/** System files that programs need: code, fonts and their caches, never /etc as a whole, homes or data. */
const systemFiles = [
  "/usr",
  "/etc/fonts",
  "/etc/libreoffice",
  "/etc/ld.so.cache",
  "/etc/alternatives",
  "/var/cache/fontconfig",
  "/var/lib/ghostscript",
];

/** Size of /tmp. LibreOffice's launcher creates a socket there regardless of TMPDIR. */
const socketBytes = 64 * 1024;

/** These are symlinks into /usr on Debian, and real folders elsewhere. */
const systemLinks = ["/bin", "/sbin", "/lib", "/lib32", "/lib64"];

function buildBubblewrapCommand(
  bubblewrap: string,
  { sharesProc }: Sandbox,
  visiblePaths: readonly string[],
  scratchBytes = 1024 * 1024,
): string[] {
  const isolationFlags = ["--unshare-user-try", "--unshare-ipc", "--unshare-pid", "--unshare-net"];
  // `--new-session` is left out, since `startConfined` has already left the terminal's session. A second session would
  // take the sandbox out of the process group that `killGroup` kills, before `--die-with-parent` applies to it.
  const line = [
    bubblewrap,
    ...isolationFlags,
    "--die-with-parent",
    ...(sharesProc ? ["--unshare-user", "--ro-bind", "/proc", "/proc"] : ["--proc", "/proc"]),
    "--dev",
    "/dev",
  ];
  line.push(
    "--size",
    String(scratchBytes),
    "--tmpfs",
    scratchFolder,
    "--size",
    String(socketBytes),
    "--tmpfs",
    "/tmp",
  );
  for (const path of systemFiles) line.push("--ro-bind-try", path, path);
  for (const path of systemLinks) {
    const target = linkTarget(path);
    line.push(...(target === undefined ? ["--ro-bind-try", path, path] : ["--symlink", target, path]));
  }
  for (const path of new Set(visiblePaths.flatMap((visiblePath) => [visiblePath, realPath(visiblePath)])))
    line.push("--ro-bind-try", path, path);
  return [...line, "--remount-ro", "/"]; // the root is a tmpfs too, without a size limit
}

const linkTarget = (path: string): string | undefined => {
  try {
    return readlinkSync(path);
  } catch {
    return undefined; // not a symlink, or missing
  }
};

const realPath = (path: string): string => {
  try {
    return realpathSync(path);
  } catch {
    return path; // the path does not exist
  }
};

/** Shell script that mounts a tmpfs of $0 bytes in the private mount namespace and then execs the program. */
const mountScratch = `mount -t tmpfs -o "size=$0,mode=1777,nosuid,nodev" quoin ${scratchFolder} && exec "$@"`;

let sandboxProbe: Promise<Sandbox> | undefined;

/** Returns this machine's confinement tools, probed once per process. */
export const findSandbox = (): Promise<Sandbox> => (sandboxProbe ??= probeSandbox());

async function probeBubblewrap(bubblewrap: string): Promise<Sandbox> {
  for (const sandbox of [{ bubblewrap }, { bubblewrap, sharesProc: true }]) {
    const [, ...args] = buildBubblewrapCommand(bubblewrap, sandbox, []);
    if (await succeeds(bubblewrap, [...args, "true"])) return sandbox;
  }
  return {};
}

/** How far helpers are confined: not at all, by limits, also from the network, or also from the box's files. */
export type SandboxLevel = "none" | "limits" | "network" | "full";

export function rateSandbox({ prlimit, network, bubblewrap }: Sandbox): SandboxLevel {
  if (prlimit === undefined) return "none";
  if (bubblewrap !== undefined) return "full";
  return network === undefined ? "limits" : "network";
}

/** Probes each confinement tool, which takes a few ms each. */
async function probeSandbox(): Promise<Sandbox> {
  const programs = ["prlimit", "setpriv", "unshare", "bwrap", "choom"].map(findProgram);
  const [prlimit, setpriv, unshare, bwrap, choom] = await Promise.all(programs);
  const limits =
    prlimit !== undefined &&
    (await succeeds(prlimit, ["--core=0", `--stack=${stackBytes}`, "--nofile=64", "true"]));
  const ends =
    setpriv !== undefined && (await succeeds(setpriv, ["--pdeathsig", "KILL", "--no-new-privs", "true"]));
  // Root needs only a network namespace; other users need a user namespace first, where the kernel allows it.
  let network: readonly string[] | undefined;
  if (unshare !== undefined) {
    for (const flags of [["--net"], ["--map-current-user", "--net"]]) {
      if (network === undefined && (await succeeds(unshare, [...flags, "true"])))
        network = [unshare, ...flags];
    }
  }
  let scratch: readonly string[] | undefined;
  for (const flags of [["--net"], ["--map-current-user", "--keep-caps", "--net"]]) {
    const line = unshare === undefined ? [] : [unshare, ...flags, "--mount", "/bin/sh", "-c", mountScratch];
    if (scratch === undefined && (await succeeds(line[0] ?? "false", [...line.slice(1), "4096", "true"])))
      scratch = line;
  }
  return {
    ...(bwrap === undefined ? {} : await probeBubblewrap(bwrap)),
    ...(limits ? { prlimit } : {}),
    ...(ends ? { setpriv } : {}),
    ...(choom !== undefined && (await succeeds(choom, [...killedFirst, "true"])) ? { choom } : {}),
    ...(network ? { network } : {}),
    ...(scratch ? { scratch } : {}),
  };
}

/**
 * Builds the command line that runs `program` within `limits`. The command line is a chain of confinement
 * tools. Each tool except bubblewrap replaces itself (exec) with the next.
 */
export function buildConfinedCommand(
  sandbox: Sandbox,
  program: string,
  args: readonly string[],
  options: Pick<ConfinedOptions, "limits" | "nested" | "sees" | "scratchBytes">,
): string[] {
  const { limits, scratchBytes } = options;
  const line = sandbox.choom && !options.nested ? [sandbox.choom, ...killedFirst] : [];
  const usesBubblewrap = sandbox.bubblewrap !== undefined && !options.nested;
  const mounts = scratchBytes !== undefined && sandbox.scratch !== undefined && sandbox.setpriv !== undefined;
  if (!options.nested && !usesBubblewrap)
    line.push(...(mounts ? [...sandbox.scratch, String(scratchBytes)] : (sandbox.network ?? [])));
  // setpriv sets the signal that kills the helper when its parent dies (prctl(2), PR_SET_PDEATHSIG). It must
  // come after unshare, because a new user namespace clears that signal. With bubblewrap, setting the signal
  // is left to bubblewrap, which does so later. If bubblewrap were killed earlier, while creating its
  // namespaces, it would leave a child that waits for ever.
  if (sandbox.setpriv)
    line.push(sandbox.setpriv, ...(usesBubblewrap ? [] : ["--pdeathsig", "KILL"]), "--no-new-privs");
  // drop the capabilities that mounting needed
  if (mounts) line.push("--inh-caps=-all", "--ambient-caps=-all");
  if (sandbox.prlimit) {
    const cpuSeconds = options.nested ? Math.min(limits.cpuSeconds, maxNestedCpuSeconds) : limits.cpuSeconds;
    line.push(
      sandbox.prlimit,
      "--core=0",
      `--stack=${stackBytes}`,
      `--cpu=${cpuSeconds}:${cpuSeconds + cpuGraceSeconds}`,
    );
    line.push(`--fsize=${limits.fileBytes}`, `--nofile=${limits.openFiles}`);
    if (limits.addressBytes !== undefined) line.push(`--as=${limits.addressBytes}`);
    if (limits.dataBytes !== undefined) line.push(`--data=${limits.dataBytes}`);
  }
  if (sandbox.bubblewrap !== undefined && usesBubblewrap)
    line.push(...buildBubblewrapCommand(sandbox.bubblewrap, sandbox, options.sees ?? [], scratchBytes));
  return [...line, program, ...args];
}

/** Starts a helper in its own process group, with low priority, without the daemon's environment. */
export function startConfined(
  sandbox: Sandbox,
  program: string,
  args: readonly string[],
  options: ConfinedOptions,
): ChildProcess {
  const [command = program, ...rest] = buildConfinedCommand(sandbox, program, args, options);
  const child = spawn(command, rest, {
    stdio: options.stdio,
    env: { ...helperEnvironment, ...(options.isBackground && { OMP_THREAD_LIMIT: "1" }), ...options.env },
    cwd: "/",
    detached: true,
  });
  if (child.pid !== undefined) {
    try {
      setPriority(child.pid, options.isBackground ? backgroundNiceness : niceness);
    } catch {
      // The child has already exited; its exit handler reports why.
    }
  }
  return child;
}

const killedByBox = new WeakSet<ChildProcess>();
/** How bubblewrap and shells report that their child got SIGKILL. */
const killedExitCode = 137;

/** Says whether a helper ended by a SIGKILL that the box did not send, as the kernel does when memory runs out. */
export const wasKilledForMemory = (child: ChildProcess): boolean =>
  !killedByBox.has(child) && (child.signalCode === "SIGKILL" || child.exitCode === killedExitCode);

/** Kills a helper and all its child processes with SIGKILL. */
export function killGroup(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  killedByBox.add(child);
  try {
    process.kill(-child.pid, "SIGKILL");
  } catch {
    child.kill("SIGKILL");
  }
}
