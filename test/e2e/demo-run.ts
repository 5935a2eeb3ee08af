// Runs `npm run -s demo -- --once --json` in a checkout, and searches for processes and files that it left behind.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";

/** The demo itself waits two minutes at most for each thing it waits for. */
export const demoTimeoutMs = 180_000;

export interface DemoReport {
  readonly job: string;
  readonly impressions: number;
  readonly color: number;
  readonly charged: number;
  readonly balanceBefore: number;
  readonly balanceAfter: number;
  readonly file: string;
}

/** Processes that the demonstration left behind: all inherit its TMPDIR in their environment. */
export async function leftBehind(directory: string): Promise<string[]> {
  const left: string[] = [];
  for (const pid of (await readdir("/proc")).filter((name) => /^\d+$/.test(name))) {
    const environment = await readFile(`/proc/${pid}/environ`, "utf8").catch(() => ""); // ended meanwhile, or another user's
    if (environment.split("\0").includes(`TMPDIR=${directory}`))
      left.push(await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => pid));
  }
  return left;
}

/** Runs the demonstration with its temporary files, and its prints, in `directory`. `under`: command words before npm. */
export async function runDemo(
  checkout: string,
  directory: string,
  under: readonly string[] = [],
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  const { NODE_TEST_CONTEXT: _outer, ...env } = process.env;
  const [program = "npm", ...args] = [...under, "npm", "run", "-s", "demo", "--", "--once", "--json"];
  const child = spawn(program, args, {
    cwd: checkout,
    env: { ...env, TMPDIR: directory },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const said = { stdout: "", stderr: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (said.stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (said.stderr += text));
  const [code] = (await once(child, "close")) as [number | null];
  return { code, ...said };
}
