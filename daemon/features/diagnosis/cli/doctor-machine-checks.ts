// Read-only checks of the local machine for `quoin doctor`. Each check returns a list of findings.
import { execFile } from "node:child_process";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Context, Settings } from "#cli/declare.ts";
import { findProgram, findSandbox, rateSandbox } from "#runtime/sandbox.ts";
import type { Key } from "#words/en.ts";
import { formatDate } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import { fill } from "#words/say.ts";
import { checkDataDirectory } from "../findings/data-directory.ts";
import type { FindingFacts } from "../findings/finding.ts";
import { checkOfficePackages } from "../findings/machine.ts";
import type { FindingView } from "../routes/status.ts";

/** Node version that the code is written for. */
const requiredNodeMajor = 26;

/**
 * The range of plausible times. Quoin did not exist earlier and no box will last longer, so a clock outside
 * it is wrong.
 */
const earliestPlausibleMs = 1_767_225_600_000; // Start of 2026
const latestPlausibleMs = 2_524_608_000_000; // Start of 2050

export async function checkMachine(
  context: Context,
  { listens, problems, keepFreeBytes = 0 }: Settings,
  box: "answers" | "silent" | "absent",
): Promise<FindingView[]> {
  const { data, io, language } = context;
  const findings = [
    ...checkNodeVersion(io.nodeVersion),
    ...(await checkClock(io.clock.now(), language)),
    ...(box === "answers" ? [] : await checkDataDirectory(data, keepFreeBytes)),
  ];
  for (const problem of problems)
    findings.push({ level: "needs", code: "config-invalid", facts: { problem } });
  if (box === "silent")
    findings.push({ level: "needs", code: "no-answer", facts: { socket: join(data, "quoin.sock") } });
  // A running box checks for itself that the external programs and network ports it needs are available. If
  // the box is not running, check them here instead, to show what the box would find when it starts.
  if (box === "absent")
    findings.push(
      { level: "needs", code: "not-running", facts: { data } },
      ...(await checkTools()),
      ...(await checkPorts(listens)),
    );
  return findings.map(({ level, code, facts = {} }) => ({
    level,
    code,
    sentence: fill(language, `doctor.${code}`, facts),
    remedy: fill(language, `doctor.${code}.remedy` as Key, facts),
  }));
}

const checkNodeVersion = (version: string): FindingFacts[] =>
  Number(version.replace(/^v/, "").split(".")[0]) >= requiredNodeMajor
    ? []
    : [{ level: "advice", code: "node-old", facts: { version, needed: String(requiredNodeMajor) } }];

/**
 * Checks the system clock, because accounting depends on the order of events, and receipts and quotas on the
 * correct date.
 */
async function checkClock(now: number, language: Language): Promise<FindingFacts[]> {
  if (now < earliestPlausibleMs || now > latestPlausibleMs)
    return [{ level: "needs", code: "clock-wrong", facts: { date: formatDate(language, now) } }];
  const synchronised = await readProgramOutput("timedatectl", [
    "show",
    "--property=NTPSynchronized",
    "--value",
  ]);
  return synchronised?.trim() === "no" ? [{ level: "advice", code: "clock-unsynchronised" }] : [];
}

async function checkTools(): Promise<FindingFacts[]> {
  const findings = await checkOfficePackages();
  if ((await findProgram("pdftops")) === undefined) findings.push({ level: "advice", code: "no-poppler" });
  const level = rateSandbox(await findSandbox());
  if (level !== "full") findings.push({ level: "advice", code: `sandbox-${level}` });
  return findings;
}

/** Checks that the box's ports are free by listening on each for a moment. */
async function checkPorts(listens: Settings["listens"]): Promise<FindingFacts[]> {
  const findings: FindingFacts[] = [];
  for (const { option, host, port } of listens) {
    if (port !== 0 && !(await isPortFree(host, port)))
      findings.push({ level: "needs", code: "port-taken", facts: { address: `${host}:${port}`, option } });
  }
  return findings;
}

const isPortFree = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
  });

/** Timeout for the system programs that the checks run. A healthy one answers at once. */
const programTimeoutMs = 3_000;
const run = promisify(execFile);

const readProgramOutput = (program: string, args: readonly string[]): Promise<string | undefined> =>
  run(program, [...args], { timeout: programTimeoutMs }).then(
    ({ stdout }) => stdout,
    () => undefined,
  );
