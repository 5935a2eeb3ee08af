// Tests the sandbox for helper programs: limits on memory, CPU, files and network, and that they die with
// their parent.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import {
  buildConfinedCommand,
  findProgram,
  hasScratch,
  killGroup,
  type Limits,
  rateSandbox,
  type Sandbox,
  scratchFolder,
  startConfined,
} from "#runtime/sandbox.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { scratchFiles } from "#test/setup/scratch.ts";

const limits: Limits = { addressBytes: 200_000_000, cpuSeconds: 1, fileBytes: 1_000, openFiles: 32 };

const found = await machineSandbox();
const { bubblewrap, ...plain } = found;

/** Sandboxes to test: without bubblewrap, and with it if this machine supports it. */
const variants: readonly (readonly [string, Sandbox])[] = [
  ["wrappers", plain],
  ...(bubblewrap ? [["bubblewrap", found] as const] : []),
];

async function run(
  sandbox: Sandbox,
  script: string,
  more: { seen?: string } = {},
): Promise<{ ended: number | string | null; out: string }> {
  const sees = more.seen === undefined ? [] : [more.seen];
  const child = startConfined(sandbox, "/bin/sh", ["-c", script], {
    limits,
    stdio: ["ignore", "pipe", "ignore"],
    sees,
  });
  const out = child.stdout ? text(child.stdout) : Promise.resolve("");
  const [code, signal] = await once(child, "exit");
  return { ended: signal ?? code, out: await out };
}

test("the sandbox's protection level is reported as full only when bubblewrap is available", () => {
  const prlimit = "prlimit";
  const sandboxes = [{}, { prlimit }, { prlimit, network: ["unshare"] }, { prlimit, bubblewrap: "bwrap" }];
  assert.deepEqual(sandboxes.map(rateSandbox), ["none", "limits", "network", "full"]);
});

test("with a container's /proc, a sandboxed program sees its own entry but nothing private of the daemon", {
  skip: !bubblewrap,
}, async () => {
  const ours = ["environ", "mem", `root${import.meta.filename}`].map(
    (name) => `/proc/${process.pid}/${name}`,
  );
  const script = `for file in /proc/self/environ ${ours.join(" ")}; do (: < $file) && echo $file; done`;
  assert.equal((await run({ ...found, sharesProc: true }, script)).out, "/proc/self/environ\n");
});

test("without any sandbox tool installed, a program is started directly", () => {
  assert.deepEqual(buildConfinedCommand({}, "/bin/true", ["a"], { limits }), ["/bin/true", "a"]);
});

for (const [name, sandbox] of variants) {
  test(`${name}: the kernel kills a sandboxed program and its children first`, {
    skip: sandbox.choom === undefined,
  }, async () => {
    assert.equal(
      (await run(sandbox, "cat /proc/$$/oom_score_adj /proc/self/oom_score_adj")).out,
      "1000\n1000\n",
    );
  });

  test(`${name}: a sandboxed program's memory and CPU time are limited`, {
    skip: sandbox.prlimit === undefined,
  }, async () => {
    const memory = await run(sandbox, "head -c 300000000 /dev/zero | tail -c 300000000 >/dev/null; echo $?");
    assert.notEqual(memory.out.trim(), "0", "tail holds 300 MB in 200 MB of addresses");
    const processor = await run(sandbox, "while :; do :; done");
    // bubblewrap reports a signal as a shell does: 128 + SIGXCPU or SIGKILL.
    assert.ok(
      ["SIGKILL", "SIGXCPU", 152, 137].includes(processor.ended ?? ""),
      `ended by ${processor.ended}`,
    );
  });

  test(`${name}: a sandboxed program's file sizes are limited`, {
    skip: sandbox.prlimit === undefined,
  }, async () => {
    const { out } = await run(
      sandbox,
      "cd /dev/shm && f=quoin-sandbox-$$ && (head -c 5000 /dev/zero > $f; wc -c < $f; rm $f)",
    );
    assert.equal(out.trim(), "1000");
  });

  test(`${name}: a sandboxed program inherits no environment variable`, async () => {
    const { out } = await run(sandbox, "env");
    const names = out.split("\n").map((line) => line.split("=")[0]);
    assert.deepEqual(
      names.filter(
        (one) => one && !["PATH", "LANG", "HOME", "TMPDIR", "PWD", "OLDPWD", "SHLVL", "_"].includes(one),
      ),
      [],
    );
  });

  test(`${name}: a sandboxed program has no network`, {
    skip: !sandbox.network && !sandbox.bubblewrap,
  }, async () => {
    const { out } = await run(sandbox, "cat /proc/net/dev");
    const devices = out
      .split("\n")
      .slice(2)
      .map((line) => line.split(":")[0]?.trim());
    assert.deepEqual(devices.filter(Boolean), ["lo"]);
  });

  test(`${name}: a sandboxed program reads its given files, and under bubblewrap no others, read-only`, async () => {
    const directory = mkdtempSync(join(tmpdir(), "quoin-sandbox-"));
    try {
      for (const file of ["given", "kept"]) writeFileSync(join(directory, file), file);
      const { out } = await run(sandbox, `cd ${directory}; cat given kept; echo x >> given`, {
        seen: join(directory, "given"),
      });
      assert.equal(out, sandbox.bubblewrap ? "given" : "givenkept");
      if (sandbox.bubblewrap) assert.equal(readFileSync(join(directory, "given"), "utf8"), "given");
    } finally {
      rmSync(directory, { recursive: true });
    }
  });

  test(`${name}: a sandboxed program has a private, size-limited folder that is removed on exit`, {
    skip: !hasScratch(sandbox),
  }, async () => {
    const before = scratchFiles();
    const script = `ls -A ${scratchFolder}; cd ${scratchFolder}; for i in 1 2 3 4 5 6 7 8 9; do head -c 9000 /dev/zero > $i || exit 7; done`;
    const options = {
      limits: { ...limits, fileBytes: 10_000 },
      stdio: ["ignore", "pipe", "ignore"] as const,
      scratchBytes: 40_960,
    };
    const child = startConfined(sandbox, "/bin/sh", ["-c", script], {
      ...options,
      stdio: [...options.stdio],
    });
    const [[code], out] = await Promise.all([once(child, "exit"), child.stdout ? text(child.stdout) : ""]);
    assert.deepEqual({ code, out }, { code: 7, out: "" });
    assert.deepEqual(scratchFiles(), before);
  });

  test(`${name}: a sandboxed program can create sockets in /tmp for LibreOffice, and write nowhere else`, {
    skip: !sandbox.bubblewrap,
  }, async () => {
    const { out } = await run(
      sandbox,
      "for at in /tmp / /var /nonexistent; do (: > $at/file) 2>/dev/null && echo $at; done",
    );
    assert.equal(out.trim(), "/tmp");
  });

  test(`${name}: killing a sandboxed program also kills its children`, async () => {
    const word = uniqueSeconds();
    const child = startConfined(sandbox, "/bin/sh", ["-c", `sleep ${word} & wait`], {
      limits,
      stdio: "ignore",
    });
    await eventually(() => findProcesses(`sleep ${word}`, "starts").length > 0);
    killGroup(child);
    await once(child, "exit");
    await untilEqual("the processes that are left", () => findProcesses(word).length, 0);
  });

  test(`${name}: every process of a sandbox stays in the group that the box kills`, async () => {
    const word = uniqueSeconds();
    const child = startConfined(sandbox, "/bin/sleep", [word], { limits, stdio: "ignore" });
    await eventually(() => findProcesses(`/bin/sleep ${word}`, "starts").length > 0);
    // A kill would also reach them through their parents, but not while the sandbox is still starting.
    process.kill(-(child.pid ?? Number.NaN), "SIGSTOP");
    await untilEqual("the processes that still run", () => countRunning(word), 0);
    killGroup(child);
    await once(child, "exit");
  });

  test(`${name}: a sandboxed program dies when its parent is killed`, {
    skip: sandbox.setpriv === undefined,
  }, async () => {
    const word = uniqueSeconds();
    const starter = `
      import { startConfined } from ${JSON.stringify(new URL("../../../daemon/runtime/sandbox.ts", import.meta.url).href)};
      startConfined(${JSON.stringify(sandbox)}, "/bin/sleep", ["${word}"], { limits: ${JSON.stringify(limits)}, stdio: "ignore" });
    `;
    const parent = spawn(process.execPath, ["--input-type=module-typescript", "-e", starter], {
      stdio: "ignore",
    });
    await eventually(() => findProcesses(`/bin/sleep ${word}`, "starts").length > 0);
    parent.kill("SIGKILL");
    await untilEqual("the processes that are left", () => findProcesses(word).length, 0);
  });
}

test("a bubblewrap command line uses --die-with-parent, and no parent-death signal from setpriv", () => {
  const line = buildConfinedCommand({ setpriv: "setpriv", bubblewrap: "bwrap" }, "true", [], { limits });
  assert.deepEqual(line.slice(0, 3), ["setpriv", "--no-new-privs", "bwrap"]);
  assert.ok(line.includes("--die-with-parent"));
});

test("looking up a program that is not installed finds nothing", async () => {
  assert.equal(await findProgram("quoin-no-such-program"), undefined);
  assert.match((await findProgram("sh")) ?? "", /^\/.*\/sh$/);
});

let words = 0;
/** Returns a unique number of seconds, by which a test recognises its sleeping process. */
const uniqueSeconds = (): string => `3000.${process.pid}${++words}`;

/** Lists the ids of the processes whose command line contains this text, excluding zombies. */
function findProcesses(part: string, where: "starts" | "anywhere" = "anywhere"): string[] {
  return readdirSync("/proc").flatMap((entry) => {
    if (!/^\d+$/.test(entry) || Number(entry) === process.pid) return [];
    try {
      const command = readFileSync(`/proc/${entry}/cmdline`, "latin1").replaceAll("\0", " ");
      return (where === "starts" ? command.startsWith(part) : command.includes(part)) ? [entry] : [];
    } catch {
      return []; // the process has exited meanwhile
    }
  });
}

const countRunning = (part: string): number =>
  findProcesses(part).filter((pid) => !/^State:\s+T/m.test(readFileSync(`/proc/${pid}/status`, "utf8")))
    .length;

async function eventually(isMet: () => boolean): Promise<void> {
  while (!isMet()) await new Promise((resolve) => setImmediate(resolve));
}
