// Runs Debian's conformance suites for IPP servers with ipptool, and counts. Their documents are made here: none come with them.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { fixture, generated } from "../fixtures/make.ts";

const run = promisify(execFile);
const suites = "/usr/share/cups/ipptool";

const documents = [
  "document-a4.pdf",
  "document-letter.pdf",
  "document-a4.ps",
  "document-letter.ps",
  "onepage-a4.pdf",
  "onepage-letter.pdf",
  "color.jpg",
  "gray.jpg",
];

/** The folder a suite runs in. Of raster there is one document under the 144 names that ipp-everywhere has for it: each must be there, or the suite ends. */
async function folder(): Promise<string> {
  for (const name of documents) await fixture(name);
  const { path } = await fixture("gray.pwg");
  const text = await readFile(join(suites, "ipp-everywhere.test"), "utf8");
  for (const [, name = ""] of text.matchAll(/^\s*FILE (pwg-raster-\S+)/gm)) {
    const link = join(generated, name);
    if (existsSync(link)) continue;
    await mkdir(dirname(link), { recursive: true });
    // Another run may be quicker.
    await symlink(path, link).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EEXIST") throw error;
    });
  }
  return generated;
}

export interface Score {
  readonly pass: number;
  readonly skip: number;
  readonly failed: readonly string[];
}

export interface SuiteOptions {
  readonly version?: "1.1" | "2.0" | "2.1" | "2.2";
  /** Variables that switch tests on: some of ipp-1.1 look for attributes that no printer has. */
  readonly define?: Readonly<Record<string, string>>;
  readonly withinMs?: number;
}

/** `suite`: a name of Debian's, or a path. Where a suite includes others ipptool prints no summary, so its marks are counted. */
export async function runSuite(uri: string, suite: string, options: SuiteOptions = {}): Promise<Score> {
  const { version = "2.0", define = {}, withinMs = 60_000 } = options;
  const defined = Object.entries(define).flatMap(([name, value]) => ["-d", `${name}=${value}`]);
  const { stdout } = await run(
    "ipptool",
    ["-V", version, "-tI", "-T", "30", ...defined, "-f", "document-a4.pdf", uri, suite],
    {
      cwd: await folder(),
      timeout: withinMs,
    },
  ).catch((error: { stdout?: string; killed?: boolean }) => {
    if (error.killed)
      throw new Error(`${suite} was not through within ${withinMs / 1000} s`, { cause: error });
    // Some of it failed: that is an answer.
    return { stdout: error.stdout ?? "" };
  });
  const marked = (mark: string): readonly string[] =>
    stdout
      .split("\n")
      .filter((line) => line.endsWith(`[${mark}]`))
      .map((line) => line.slice(0, -mark.length - 2).trim());
  return { pass: marked("PASS").length, skip: marked("SKIP").length, failed: marked("FAIL") };
}

/** Test that asks, as shipped, for 'all' under the name of 'media-col-database': the very request that another wants answered otherwise. */
export const wrongTest = "Get-Printer-Attributes (requested-attributes='media-col-database')";

/** get-printer-attributes-suite with its one wrong request asking what its name says; the path of a file. */
export async function mendedAttributesSuite(): Promise<string> {
  const text = await readFile(join(suites, "get-printer-attributes-suite.test"), "utf8");
  const asked = "requested-attributes 'all'";
  const meant = "requested-attributes 'media-col-database'";
  const at = text.indexOf(asked, text.indexOf(`NAME "${wrongTest}"`));
  assert.ok(text.includes(wrongTest) && at > 0, "the suite is another than the one that is mended here");
  const file = join(await folder(), `mended-${process.pid}.test`);
  await writeFile(file, text.slice(0, at) + meant + text.slice(at + asked.length));
  return file;
}
