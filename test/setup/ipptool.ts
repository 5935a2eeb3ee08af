// Runs Debian's IPP conformance suites with ipptool and counts the results. The suites come without
// documents, so these are generated here.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { fixture, generatedFolder } from "#test/fixtures/make.ts";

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

/**
 * Prepares the folder that a suite runs in. One raster document is linked under all 144 names that
 * ipp-everywhere uses, because a missing file ends the suite.
 */
async function prepareSuiteFolder(): Promise<string> {
  for (const name of documents) await fixture(name);
  const { path } = await fixture("gray.pwg");
  const text = await readFile(join(suites, "ipp-everywhere.test"), "utf8");
  for (const [, name = ""] of text.matchAll(/^\s*FILE (pwg-raster-\S+)/gm)) {
    const link = join(generatedFolder, name);
    if (existsSync(link)) continue;
    await mkdir(dirname(link), { recursive: true });
    // A concurrent run may have created the link already.
    await symlink(path, link).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EEXIST") throw error;
    });
  }
  return generatedFolder;
}

export interface Score {
  readonly pass: number;
  readonly skip: number;
  readonly failed: readonly string[];
}

export interface SuiteOptions {
  readonly version?: "1.1" | "2.0" | "2.1" | "2.2";
  /**
   * ipptool variables to define, which switch tests on or off. Without them, some ipp-1.1 tests look for
   * attributes that no printer has.
   */
  readonly define?: Readonly<Record<string, string>>;
  readonly withinMs?: number;
}

/**
 * Runs a suite, given by its Debian name or its path. Results are counted line by line, because ipptool
 * prints no summary for a suite that includes others.
 */
export async function runSuite(uri: string, suite: string, options: SuiteOptions = {}): Promise<Score> {
  const { version = "2.0", define = {}, withinMs = 60_000 } = options;
  const defined = Object.entries(define).flatMap(([name, value]) => ["-d", `${name}=${value}`]);
  const { stdout } = await run(
    "ipptool",
    ["-V", version, "-tI", "-T", "30", ...defined, "-f", "document-a4.pdf", uri, suite],
    {
      cwd: await prepareSuiteFolder(),
      timeout: withinMs,
    },
  ).catch((error: { stdout?: string; killed?: boolean }) => {
    if (error.killed)
      throw new Error(`${suite} was not through within ${withinMs / 1000} s`, { cause: error });
    // A non-zero exit only means that some tests failed, which is a valid result.
    return { stdout: error.stdout ?? "" };
  });
  const marked = (mark: string): readonly string[] =>
    stdout
      .split("\n")
      .filter((line) => line.endsWith(`[${mark}]`))
      .map((line) => line.slice(0, -mark.length - 2).trim());
  return { pass: marked("PASS").length, skip: marked("SKIP").length, failed: marked("FAIL") };
}

/**
 * Name of a test that is wrong as shipped: it requests 'all' instead of 'media-col-database', and so
 * contradicts another test that sends the same request.
 */
export const wrongTest = "Get-Printer-Attributes (requested-attributes='media-col-database')";

/**
 * Writes a copy of ipptool's get-printer-attributes-suite in which the test named by `wrongTest` is
 * corrected, and returns its path.
 */
export async function writeCorrectedAttributesSuite(): Promise<string> {
  const text = await readFile(join(suites, "get-printer-attributes-suite.test"), "utf8");
  const shipped = "requested-attributes 'all'";
  const meant = "requested-attributes 'media-col-database'";
  const at = text.indexOf(shipped, text.indexOf(`NAME "${wrongTest}"`));
  assert.ok(text.includes(wrongTest) && at > 0, "the suite is another than the one that is mended here");
  const file = join(await prepareSuiteFolder(), `mended-${process.pid}.test`);
  await writeFile(file, text.slice(0, at) + meant + text.slice(at + shipped.length));
  return file;
}
