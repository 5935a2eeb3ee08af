// Runs the demonstration, once or for the length of a test, and searches for what it left behind.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { TestContext } from "node:test";
import { newDirectory, removeDirectory } from "./box-process.ts";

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

/** Starts a demonstration that ends with the test, and returns what it printed until it was ready. */
export async function startDemo(t: TestContext, ...options: string[]): Promise<string> {
  const directory = await newDirectory();
  const { NODE_TEST_CONTEXT: _outer, ...env } = process.env;
  const demo = spawn(process.execPath, [join(import.meta.dirname, "../../../daemon/demo.ts"), ...options], {
    env: { ...env, TMPDIR: directory },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(demo, "exit");
  t.after(async () => {
    demo.kill("SIGINT");
    await exited;
    await removeDirectory(directory);
  });
  let output = "";
  for await (const line of createInterface({ input: demo.stdout })) {
    output += `${line}\n`;
    if (line.startsWith("Its queue is")) break;
  }
  return output;
}

/** Reads the address of a page from the demonstration's output, with the login and password beside it. */
export function readDemoLink(output: string, page: string): Record<"link" | "login" | "password", string> {
  const [, link = "", login = "", password = ""] =
    new RegExp(`^ +${page} +(\\S+)(?: +\\((\\S+), (\\S+)\\))?`, "m").exec(output) ?? assert.fail(output);
  return { link, login, password };
}
