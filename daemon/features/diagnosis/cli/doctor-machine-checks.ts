// Read-only checks of the local machine for `quoin doctor`. Each check returns a list of findings.
import { execFile } from "node:child_process";
import { constants } from "node:fs";
import { access, lstat, readdir, statfs } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Context, Settings } from "../../../cli/declare.ts";
import { findProgram, findSandbox, rateSandbox } from "../../../runtime/sandbox.ts";
import type { Key } from "../../../words/en.ts";
import { formatDate } from "../../../words/format.ts";
import type { Language } from "../../../words/index.ts";
import { fill } from "../../../words/say.ts";
import type { FindingView } from "../routes/status.ts";

type Facts = Readonly<Record<string, string | number>>;
type MachineFinding = { readonly level: FindingView["level"]; readonly code: string; readonly facts: Facts };

const urgentFinding = (code: string, facts: Facts = {}): MachineFinding => ({ level: "needs", code, facts });
const adviceFinding = (code: string, facts: Facts = {}): MachineFinding => ({ level: "advice", code, facts });

/** With less free disk space than this, the spool refuses new documents. */
const minFreeMb = 200;

/** Node version that the code is written for. */
const requiredNodeMajor = 24;

/**
 * The range of plausible times. Quoin did not exist earlier and no box will last longer, so a clock outside
 * it is wrong.
 */
const earliestPlausibleMs = 1_767_225_600_000; // Start of 2026
const latestPlausibleMs = 2_524_608_000_000; // Start of 2050

/** Matches the name of a store file that was moved aside (quarantined). */
const quarantinePattern = /^quarantine-\d+$/;

export async function checkMachine(
  context: Context,
  { listens, problems }: Settings,
  box: "answers" | "silent" | "absent",
): Promise<FindingView[]> {
  const { data, io, language } = context;
  const findings = [
    ...checkNodeVersion(io.nodeVersion),
    ...(await checkClock(io.clock.now(), language)),
    ...(await checkDataDirectory(data)),
  ];
  for (const problem of problems) findings.push(urgentFinding("config-invalid", { problem }));
  if (box === "silent") findings.push(urgentFinding("no-answer", { socket: join(data, "quoin.sock") }));
  // A running box checks for itself that the external programs and network ports it needs are available. If
  // the box is not running, check them here instead, to show what the box would find when it starts.
  if (box === "absent")
    findings.push(
      urgentFinding("not-running", { data }),
      ...(await checkTools()),
      ...(await checkPorts(listens)),
    );
  return findings.map(({ level, code, facts }) => ({
    level,
    code,
    sentence: fill(language, `doctor.${code}` as Key, facts),
    remedy: fill(language, `doctor.${code}.remedy` as Key, facts),
  }));
}

const checkNodeVersion = (version: string): MachineFinding[] =>
  Number(version.replace(/^v/, "").split(".")[0]) === requiredNodeMajor
    ? []
    : [adviceFinding("node-old", { version, needed: String(requiredNodeMajor) })];

/**
 * Checks the system clock, because accounting depends on the order of events, and receipts and quotas on the
 * correct date.
 */
async function checkClock(now: number, language: Language): Promise<MachineFinding[]> {
  if (now < earliestPlausibleMs || now > latestPlausibleMs)
    return [urgentFinding("clock-wrong", { date: formatDate(language, now) })];
  const synchronised = await readProgramOutput("timedatectl", [
    "show",
    "--property=NTPSynchronized",
    "--value",
  ]);
  return synchronised?.trim() === "no" ? [adviceFinding("clock-unsynchronised")] : [];
}

async function checkDataDirectory(data: string): Promise<MachineFinding[]> {
  const stats = await lstat(data).catch(() => undefined);
  if (!stats) return [];
  const findings: MachineFinding[] = [];
  if (!(await canAccess(data, constants.R_OK | constants.X_OK)))
    return [urgentFinding("data-unreadable", { data })];
  if (!(await canAccess(data, constants.W_OK))) findings.push(urgentFinding("data-readonly", { data }));
  for (const file of [data, join(data, "secrets"), join(data, "secrets", "api-token")]) {
    const mode = (await lstat(file).catch(() => undefined))?.mode ?? 0;
    if ((mode & 0o077) !== 0) findings.push(urgentFinding("data-open", { file }));
  }
  const { bavail, bsize } = await statfs(data);
  const free = Math.floor((bavail * bsize) / 1e6);
  if (free < minFreeMb) findings.push(urgentFinding("disk-low", { free, least: minFreeMb, data }));
  for (const subdirectory of ["", ...(await listDirectory(data))]) {
    for (const name of await listDirectory(join(data, subdirectory)))
      if (quarantinePattern.test(name))
        findings.push(urgentFinding("store-quarantined", { file: join(data, subdirectory, name) }));
  }
  return findings;
}

async function checkTools(): Promise<MachineFinding[]> {
  const findings: MachineFinding[] = [];
  if ((await findProgram("pdftoppm")) === undefined) findings.push(adviceFinding("no-poppler"));
  const level = rateSandbox(await findSandbox());
  if (level !== "full") findings.push(adviceFinding(`sandbox-${level}`));
  return findings;
}

/** Checks that the box's ports are free by listening on each for a moment. */
async function checkPorts(listens: Settings["listens"]): Promise<MachineFinding[]> {
  const findings: MachineFinding[] = [];
  for (const { option, host, port } of listens) {
    if (port !== 0 && !(await isPortFree(host, port)))
      findings.push(urgentFinding("port-taken", { address: `${host}:${port}`, option }));
  }
  return findings;
}

const isPortFree = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
  });

const canAccess = (path: string, mode: number): Promise<boolean> =>
  access(path, mode).then(
    () => true,
    () => false,
  );

const listDirectory = (directory: string): Promise<string[]> => readdir(directory).catch(() => []);

/** Timeout for the system programs that the checks run. A healthy one answers at once. */
const programTimeoutMs = 3_000;
const run = promisify(execFile);

const readProgramOutput = (program: string, args: readonly string[]): Promise<string | undefined> =>
  run(program, [...args], { timeout: programTimeoutMs }).then(
    ({ stdout }) => stdout,
    () => undefined,
  );
