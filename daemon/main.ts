#!/usr/bin/env node
// The entry point: `quoin run` starts a box, everything else is the command line. Exit codes: 0 done, 1
// refused, 2 usage, 3 fault.
import { enableCompileCache, flushCompileCache } from "node:module";
import { join } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { readEnvironment } from "#config/environment.ts";
import type { Listen } from "#config/index.ts";
import about from "#package.json" with { type: "json" };
import type { Box, BoxOptions } from "./box.ts";
import type { Settings } from "./cli/context.ts";
import { defined } from "./domain/defined.ts";
import { errorMessage } from "./domain/error-message.ts";
import { systemClock } from "./runtime/clock.ts";
import { isFault } from "./runtime/faults.ts";
import { systemRandom } from "./runtime/random.ts";

const usage =
  "Usage: quoin run --data DIR [--config FILE] [--http HOST:PORT] [--https HOST:PORT] [--ipp HOST:PORT] [--ipps HOST:PORT]";

/** Longer than any normal shutdown, since every shutdown step has its own timeout. */
const stopTimeoutMs = 60_000;

const cacheFolder = join(import.meta.dirname, "../node_modules/.cache");

// Cache compiled code, so that Node need not strip the TypeScript types at every start. That saves 35 MB and
// 115 ms. Node executes what is in the cache, so it is kept in Quoin's own folder. This file itself is cached
// only if NODE_COMPILE_CACHE is set, as setup.mjs does.
enableCompileCache(join(cacheFolder, "node"));
// A closed pipe (as with `| head`) is not a failure.
process.stdout.on("error", (error: NodeJS.ErrnoException) => process.exit(error.code === "EPIPE" ? 0 : 3));
// An uncaught exception exits with code 3 (fault) rather than Node's default 1, which here means "refused".
process.on("uncaughtException", (error) => {
  process.stderr.write(`quoin: ${error.stack ?? error.message}\n`);
  process.exit(3);
});

// Create files that only this Unix account can read, no matter which account created the data directory. The
// store and the ledger contain users' names and job titles.
process.umask(0o077);

const argv = process.argv.slice(2);
const command = findCommandIndex(argv);
if (argv[command] === "run") await runBox(argv.toSpliced(command, 1));
else process.exitCode = await runCommandLine(argv);

/** Finds the index of the command among the arguments: options may come before it, each with its value. */
function findCommandIndex(args: readonly string[]): number {
  const flags = new Set(["--", "--json", "--help", "--version"]);
  let at = 0;
  while (args[at]?.startsWith("-")) at += flags.has(args[at] ?? "") || args[at]?.includes("=") ? 1 : 2;
  return at;
}

async function runBox(args: readonly string[]): Promise<void> {
  if (args.includes("--help")) return void process.stdout.write(`${usage}\n`);
  const options = await parseRunOptions(args);
  if (typeof options === "string") {
    process.stderr.write(`quoin: ${options} ${usage}\n`);
    process.exitCode = 2;
    return;
  }
  const stopRequested = new Promise<"stop">((resolve) => {
    for (const signal of ["SIGTERM", "SIGINT"] as const) {
      let isStopping = false;
      process.on(signal, () => {
        if (isStopping) process.exit(3);
        isStopping = true;
        resolve("stop");
      });
    }
  });
  try {
    const { startBox } = await import("./box.ts");
    let box = await startBox(options);
    process.stdout.write(`${JSON.stringify({ ready: true, ...box.ready })}\n`);
    printNotice(box);
    // Flush now: Node writes the compile cache only on a clean exit, and boxes are usually just unplugged.
    flushCompileCache();
    let end = await waitForEnd(box, stopRequested);
    // Restart within this process, so that the supervisor sees no exit and the web console reconnects by
    // itself.
    while (end === "restart") {
      await stopBox(box);
      box = await startBox(options, box.before);
      printNotice(box);
      end = await waitForEnd(box, stopRequested);
    }
    await stopBox(box);
    const failure = end instanceof Error ? end : undefined;
    const disk = isFault(failure, "data-damaged")
      ? ""
      : "the disk failed, and nothing more can be promised until the box starts again: ";
    if (failure) process.stderr.write(`quoin: ${disk}${failure.message}\n`);
    process.exit(failure ? 3 : 0);
  } catch (error) {
    // The error message already explains why the box cannot run, such as a bad setting or a locked data
    // directory.
    process.stderr.write(`quoin: ${errorMessage(error)}\n`);
    if (!isFault(error) && error instanceof Error) process.stderr.write(`${error.stack ?? ""}\n`);
    process.exit(3);
  }
}

/** Writes the box's startup notice to stderr, which an appliance shows on its screen. */
function printNotice({ notice }: Box): void {
  if (notice !== undefined) process.stderr.write(`quoin: ${notice}\n`);
}

function waitForEnd(box: Box, stopRequested: Promise<"stop">): Promise<"stop" | "restart" | Error> {
  return Promise.race([stopRequested, box.failed, box.restartAsked.then(() => "restart" as const)]);
}

function stopBox(box: Box): Promise<void> {
  const late = systemClock
    .sleep(stopTimeoutMs)
    .then(() => Promise.reject(new Error("the box did not stop in time")));
  return Promise.race([box.stop(), late]);
}

/** Parses the options of `quoin run`. Returns an error message if they are invalid. */
async function parseRunOptions(args: readonly string[]): Promise<BoxOptions | string> {
  const { parseListen } = await import("#config/index.ts");
  const text = { type: "string" } as const;
  try {
    const { values } = parseArgs({
      args: [...args],
      strict: true,
      allowPositionals: false,
      options: { data: text, config: text, http: text, https: text, ipp: text, ipps: text },
    });
    const listens: Record<string, Listen> = {};
    for (const name of ["http", "https", "ipp", "ipps"] as const) {
      const value = values[name];
      if (value === undefined) continue;
      const listen = parseListen(value);
      if (!listen) return `--${name} needs an address such as 127.0.0.1:8080, not "${value}".`;
      listens[name] = listen;
    }
    return {
      data: values.data ?? readEnvironment().dataDirectory,
      ...defined({ config: values.config }),
      ...listens,
    };
  } catch (error) {
    return error instanceof Error ? (error.message.split(". ")[0] ?? "").replace(/\.?$/, ".") : String(error);
  }
}

async function runCommandLine(args: readonly string[]): Promise<number> {
  // The version needs neither the commands nor their texts, which take most of a command's time to load.
  if (args.length === 1 && args[0] === "--version") {
    process.stdout.write(`${about.version}\n`);
    return 0;
  }
  // A package has its texts bundled already.
  if (/\.ts$/.test(process.argv[1] ?? ""))
    await (await import("./cli/cached-texts.ts")).loadTextsThroughCache(join(cacheFolder, "texts.json"));
  const { runCli } = await import("./cli/index.ts");
  return runCli(args, {
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    clock: systemClock,
    random: systemRandom,
    locale: detectLocale(),
    version: about.version,
    nodeVersion: process.version,
    dataDirectory: async () => readEnvironment().dataDirectory,
    settings: loadSettings,
    restore: async (file, data, options) => (await import("./box.ts")).restoreBox(file, data, options),
  });
}

/**
 * Detects the user's locale. Node uses the first of LC_ALL, LC_MESSAGES and LANG that is set, and yields
 * "und" if that one is empty.
 */
function detectLocale(): string {
  const { locale } = Intl.DateTimeFormat().resolvedOptions();
  return locale === "und" ? readEnvironment().locale : locale;
}

/** Loads the settings that the box would start with, for `quoin doctor`. */
async function loadSettings(file: string | undefined, data: string): Promise<Settings> {
  const [{ defaultConfig }, { listDeviceProblems, listDriverNames }, { readSettings }] = await Promise.all([
    import("#config/index.ts"),
    import("./terminals/device-plan.ts"),
    import("./settings/layered-settings.ts"),
  ]);
  const request = { data, ...defined({ file }), flags: {}, judge: () => [] };
  const loaded = await readSettings(request).catch((error: unknown) => {
    if (isFault(error, "config-invalid")) return error.message.split("\n");
    throw error;
  });
  if (Array.isArray(loaded))
    return { listens: [], problems: loaded, drivers: listDriverNames(defaultConfig) };
  const { listen } = loaded.config;
  const listens = (["http", "https", "ipp", "ipps"] as const).flatMap((option) => {
    const at = listen[option];
    return at === undefined ? [] : [{ option, host: at.host, port: at.port }];
  });
  return {
    listens,
    problems: listDeviceProblems(loaded.config),
    drivers: listDriverNames(loaded.config),
    keepFreeBytes: loaded.config.spool.keepFreeBytes,
  };
}
