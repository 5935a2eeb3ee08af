// Runs `npm run -s demo -- --once --json` in a checkout, and searches for processes and files that it left
// behind.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";

/** Longer than the two minutes that the demo itself waits for any one step. */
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

/** Lists the processes that the demo left running. They are recognised by the TMPDIR that they inherit. */
export async function findLeftoverProcesses(directory: string): Promise<string[]> {
  const left: string[] = [];
  for (const pid of (await readdir("/proc")).filter((name) => /^\d+$/.test(name))) {
    // the process has exited, or belongs to another user
    const environment = await readFile(`/proc/${pid}/environ`, "utf8").catch(() => "");
    if (environment.split("\0").includes(`TMPDIR=${directory}`))
      left.push(await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => pid));
  }
  return left;
}

/**
 * Runs the demo, which puts its temporary files and its printed pages in `directory`. `under` is a wrapper
 * command, with its arguments, through which `npm` is run.
 */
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
  const output = { stdout: "", stderr: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output.stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (output.stderr += text));
  const [code] = (await once(child, "close")) as [number | null];
  return { code, ...output };
}
