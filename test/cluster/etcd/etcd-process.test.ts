// Tests the supervision of etcd: it is restarted after any exit, its disk failures are reported, and two
// never run on one directory.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findDebianMirror, isSupportedEtcdVersion } from "#cluster/etcd/etcd-binary.ts";
import { diagnoseEtcdExit, parseEtcdLogLine } from "#cluster/etcd/etcd-log.ts";
import { buildEtcdFlags } from "#cluster/etcd/etcd-member.ts";
import { runEtcd } from "#cluster/etcd/etcd-process.ts";
import { StoreUnavailable } from "#cluster/index.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { killProcess, startEtcd } from "#test/fakes/etcd.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { commitWrites, put } from "../conformance/engine.ts";
import { until } from "../until.ts";

const skip = needs("etcd");
const quiet = { info: () => undefined, warn: () => undefined, error: () => undefined };

const pidOf = async (directory: string): Promise<number> =>
  Number(await readFile(join(directory, "etcd.pid"), "utf8"));

test("a killed etcd is restarted on the same data, in a private directory", {
  skip,
  timeout: 60_000,
}, async (t) => {
  const etcd = await startEtcd();
  t.after(() => etcd.stop());
  const store = await etcd.open();
  await commitWrites(store, put("a", "1"));
  assert.equal((await stat(etcd.member.directory)).mode & 0o777, 0o700);
  process.kill(await pidOf(etcd.member.directory), "SIGKILL");
  await untilEqual("a second start", () => etcd.process.state().starts, 2);
  assert.equal(etcd.process.state().ended?.why, "other");
  const again = await etcd.open();
  assert.equal((await again.get("a"))?.value, "1");
  await Promise.all([store.close(), again.close()]);
});

test("an orphaned etcd is stopped before a new one starts", { skip, timeout: 60_000 }, async (t) => {
  const etcd = await startEtcd();
  t.after(() => etcd.stop());
  await (await etcd.open()).close();
  const orphan = await pidOf(etcd.member.directory);
  // Start a second supervisor on the same directory, as happens after the daemon is killed.
  await assertEnds(orphan, async () => {
    const second = runEtcd({
      binary: `/proc/${orphan}/exe`,
      member: etcd.member,
      kill: killProcess,
      clock,
      log: quiet,
    });
    t.after(() => second.stop());
  });
});

async function assertEnds(pid: number, act: () => Promise<void>): Promise<void> {
  await act();
  await until(
    "the end of the orphan",
    async () => !(await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "")).includes("--data-dir"),
  );
}

test("a disk write failure stops etcd and is reported as the cause", {
  skip: skip || needs("strace"),
  timeout: 60_000,
}, async (t) => {
  const etcd = await startEtcd();
  t.after(() => etcd.stop());
  const store = await etcd.open();
  await commitWrites(store, put("a", "1"));
  const pid = await pidOf(etcd.member.directory);
  const strace = spawn(
    toolPath("strace") ?? "strace",
    ["-f", "-qq", "-p", `${pid}`, "-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"],
    { stdio: "ignore" },
  );
  const gone = once(strace, "exit");
  await untilEqual(
    "the disk's failure",
    async () => {
      await commitWrites(store, put("b", "2")).catch(() => undefined);
      return etcd.process.state().ended?.why;
    },
    "disk",
  );
  await gone;
  const again = await etcd.open();
  assert.equal((await again.get("a"))?.value, "1", "what was acknowledged stands");
  await Promise.all([store.close(), again.close()]);
});

test("etcd with damaged data is not restarted in a loop, and the cause is reported", {
  skip,
  timeout: 60_000,
}, async (t) => {
  const etcd = await startEtcd();
  t.after(() => etcd.stop());
  const store = await etcd.open();
  await commitWrites(store, put("a", "1"));
  await store.close();
  for (const [file, at, words] of [
    ["snap/db", [0, 4096], /invalid database/],
    ["wal/0000000000000000-0000000000000000.wal", [400], /crc mismatch/],
  ] as const) {
    await etcd.process.stop();
    const path = join(etcd.member.directory, "data/member", file);
    const sound = await readFile(path);
    const corrupted = Buffer.from(sound);
    for (const from of at) corrupted.fill(0xff, from, from + 64);
    await writeFile(path, corrupted);
    const ends: unknown[] = [];
    const damaged = runEtcd({
      binary: etcdBinary() ?? "",
      member: etcd.member,
      kill: killProcess,
      ended: (end) => ends.push(end.why),
      clock,
      log: quiet,
    });
    await until("its end", () => ends.length > 0);
    assert.deepEqual(ends, ["damaged"]);
    assert.match(damaged.state().ended?.said ?? "", words);
    await damaged.stop();
    assert.equal(damaged.state().starts, 1);
    await writeFile(path, sound);
  }
  await etcd.restart();
  const again = await etcd.open();
  assert.equal((await again.get("a"))?.value, "1");
  await again.close();
});

test("etcd's last log lines are mapped to the cause of its exit", () => {
  const lines = (...logLines: string[]) => logLines.flatMap((line) => parseEtcdLogLine(line) ?? []);
  const why = (...logLines: string[]) => diagnoseEtcdExit(lines(...logLines), "exit 1").why;
  assert.equal(why('{"level":"warn","msg":"slow fdatasync","took":"1.2s"}'), "other");
  assert.equal(
    why('{"level":"fatal","msg":"failed to save Raft hard state","error":"input/output error"}'),
    "disk",
  );
  assert.equal(
    why(
      '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}',
    ),
    "removed",
  );
  assert.equal(
    why('{"level":"warn","msg":"failed to dial: the member has been permanently removed from the cluster"}'),
    "other",
  );
  assert.deepEqual(diagnoseEtcdExit([], "exit SIGKILL"), { why: "other", said: "exit SIGKILL" });
  assert.equal(
    diagnoseEtcdExit(lines("panic: one", "", "goroutine 1 [running]:", "\tmain.go:1"), "").said,
    "panic: one",
  );
  assert.deepEqual(
    lines(
      '{"level":"info","msg":"ready"}',
      '{"level":"warn","msg":"simple token is not cryptographically signed"}',
    ),
    [],
  );
});

test("an invalid, too old or too new etcd binary is refused with an explanation", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-etcd-"));
  t.after(() => rm(directory, { recursive: true }));
  const old = join(directory, "old");
  const tooNew = join(directory, "new");
  for (const [file, version] of [
    [old, "3.4.23"],
    [tooNew, "3.7.1"],
  ] as const) {
    await writeFile(file, `#!/bin/sh\necho 'etcd Version: ${version}'\n`);
    await chmod(file, 0o755);
  }
  const peer = { listen: "http://127.0.0.1:1", advertised: "http://127.0.0.1:1" };
  const member = {
    name: "a",
    directory,
    client: "http://127.0.0.1:2",
    peer,
    members: {},
    joins: false,
    token: "t",
  };
  for (const [binary, expected] of [
    [old, /is etcd 3\.4\.23; Quoin needs 3\.5\.14 or later, below 3\.7\.0/],
    [tooNew, /is etcd 3\.7\.1; Quoin needs 3\.5\.14 or later, below 3\.7\.0/],
    [join(directory, "none"), /is not etcd, or does not run here/],
  ] as const)
    assert.throws(
      () => runEtcd({ binary, member, kill: killProcess, clock, log: quiet }),
      (error) => error instanceof StoreUnavailable && expected.test(error.message),
    );
});

test("etcd versions are compared numerically against the supported range", () => {
  const versions = [
    "0",
    "2.9.99",
    "3.4.23",
    "3.5.9",
    "3.5.13",
    "3.5.14",
    "3.5.16",
    "3.6.0",
    "3.6.17",
    "3.7.0",
    "4.0.0",
  ];
  assert.deepEqual(versions.filter(isSupportedEtcdVersion), ["3.5.14", "3.5.16", "3.6.0", "3.6.17"]);
});

test("each etcd version is started only with flags that it supports", () => {
  const peer = { listen: "http://127.0.0.1:1", advertised: "http://127.0.0.1:1" };
  const member = {
    name: "a",
    directory: "/d",
    client: "http://127.0.0.1:2",
    peer,
    members: {},
    joins: false,
    token: "t",
  };
  const older = buildEtcdFlags(member, "3.5.16");
  const newer = buildEtcdFlags(member, "3.6.0");
  assert.deepEqual(
    older.filter((flag) => !newer.includes(flag)),
    [
      "--experimental-snapshot-catchup-entries=500",
      "--experimental-initial-corrupt-check=true",
      "--experimental-peer-skip-client-san-verification=true",
    ],
  );
  assert.deepEqual(
    newer.filter((flag) => !older.includes(flag)),
    [
      "--snapshot-catchup-entries=500",
      "--feature-gates=InitialCorruptCheck=true",
      "--peer-skip-client-san-verification=true",
    ],
  );
});

test("etcd is downloaded from the Debian mirror that apt uses on this machine", () => {
  const targets =
    "http://one.example/debian bookworm-updates main\nhttp://two.example/debian bookworm contrib\nhttp://three.example/debian bookworm main\n";
  assert.equal(findDebianMirror(targets, "bookworm"), "http://three.example/debian");
  assert.equal(findDebianMirror(targets, "sid"), undefined);
});
